// @slow It builds the library, and installs it into a new project.
import { writeFile } from 'node:fs/promises';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { codeBlocksOf, codeOf } from '@spool/test-bed/support/manual.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { buildTimeoutMs, run } from '../java/maven.js';
import { setUpProcesses } from '../java/processes.js';
import { guide, shown } from './guide.js';
import { inVenv, pythonEnvironment } from './venv.js';
import { copySources } from '../support/clone.js';

const spool = setUpSpool({ atEnd: expectConsistent });
// The other tests leave tasks that have no handler, and so never drain.
const testSpool = setUpSpool({ atEnd: expectConsistent });
const clone = setUpFolder();
const project = setUpFolder();
const start = setUpProcesses();
const variables = () => ({
  SPOOL_URL: spool.url,
  SPOOL_API_KEY: spool.apiKey,
  REPOSITORY: `file://${clone()}`,
  PIP_REQUIRE_VIRTUALENV: '1',
});
/** The script activates the environment itself, because the startup files of bash can change PATH. */
const activated = (script: string) =>
  ['bash', '-ec', `. '${project()}/.venv/bin/activate'\n${script}`] as const;
const shell = (folder: string, script: string) => run(folder, activated(script), variables());

beforeAll(async () => {
  await Promise.all([
    pythonEnvironment(),
    copySources('sdks/python', clone()),
    run(project(), ['python3', '-m', 'venv', '.venv']),
  ]);
  await shell(
    clone(),
    'git init -q; git add .; git -c user.name=a -c user.email=a@example.com -c commit.gpgsign=false commit -qm a',
  );
  await shell(
    clone(),
    codeBlocksOf('docs/install.md').find(({ code }) => code.includes('pip install ./sdks')).code,
  );
  await writeFile(`${project()}/orders.py`, shown('def place(client'));
}, buildTimeoutMs);

describe('The guide to Python', () => {
  it('has programs that run with only the wheel installed', async () => {
    const program = [
      ...['def place(client', 'type="mail"', 'def buy', 'def pack', 'def label'].map(shown),
      ...['paid: set', 'paid.add', 'client.declare(declarations)'].map(shown),
      `import asyncio, importlib.resources, spool.outbox
assert "/.venv/" in spool.__file__
assert importlib.resources.files("spool").joinpath("py.typed").is_file()
assert not client.delete_task(reminder.id)
assert client.delete_schedule(NIGHTLY.name)
with worker:
    assert client.enqueue_and_wait(REMIND.queue, REMIND.task(order), timeout=30) == "Already paid"
    print(asyncio.run(buy(AsyncClient(), order)))
    for step in ["pack", "label"]:
        client.enqueue_and_wait("orders", NewTask(order, type=step), timeout=30)`,
    ];
    await writeFile(`${project()}/everything.py`, program.join('\n'));
    expect(await shell(project(), 'python everything.py')).toBe(codeOf(guide, 'text').repeat(2));
  });

  it('has tests that pass without a server', async () => {
    await writeFile(`${project()}/test_orders.py`, shown('FakeClient()'));
    expect(await run(project(), [inVenv('pytest')])).toContain('2 passed');
  });

  it('has a test that passes with a real Spool', async () => {
    await writeFile(`${project()}/real.py`, shown('RealSpool'));
    const access = { TEST_SPOOL_URL: testSpool.url, TEST_SPOOL_KEY: testSpool.apiKey };
    expect(await run(project(), [inVenv('pytest'), 'real.py'], access)).toContain('1 passed');
  });

  it(
    'installs the library from git, with the command that runs a worker',
    async () => {
      await shell(project(), `pip uninstall -y spool-client\n${shown('git+')}`);
      const { queues, tasks } = new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
      await queues.put('orders');
      const { id } = await tasks.enqueue('orders', {
        type: 'charge',
        payload: { id: 1, customer: 'bob', total: 2 },
      });
      const worker = start(activated(`cd '${project()}'; exec ${shown('spool-worker')}`), variables());
      await worker.until('the charge', async () => (await tasks.get(id)).state === 'COMPLETED');
      expect((await tasks.get(id)).result).toBe('Charged 2 for order 1');
    },
    buildTimeoutMs,
  );
});
