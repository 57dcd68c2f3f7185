// @slow It builds both libraries in a fresh clone.
import { mkdir, writeFile } from 'node:fs/promises';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { codeBlocksOf, codeOf } from '@spool/test-bed/support/manual.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import {
  failingPayload,
  javaWorker,
  pythonWorker,
  sampleTypeOf,
} from '@spool/admin/src/pages/overview/sample-workers.ts';
import { buildTimeoutMs, quickStart, run } from './java/maven.js';
import { setUpProcesses } from './java/processes.js';
import { copySources } from './support/clone.js';

const spool = setUpSpool();
const start = setUpProcesses();

const makeClient = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
const linesOf = (commands: string): string[] => commands.trim().split('\n');
const buildOf = (commands: string): string => linesOf(commands).slice(0, -1).join('\n');

describe.each([
  ['java', javaWorker, 'Shop.java'],
  ['python', pythonWorker, 'orders.py'],
])('The first steps in %s', (language, { file, sourceOf, commands }, fileOfPage) => {
  const clone = setUpFolder();

  // The build may download for longer than a test waits for a task, so it runs first.
  beforeAll(async () => {
    await copySources(`sdks/${language}`, clone());
    await mkdir(`${clone()}/.data`);
    await writeFile(`${clone()}/.data/first-credentials.json`, JSON.stringify({ apiKey: spool.apiKey }));
    await run(clone(), ['bash', '-ec', buildOf(commands)]);
  }, buildTimeoutMs);

  const startLastLine = (script: string) => {
    const lines = linesOf(script);
    const assignments = lines.filter((line) => line.includes('=')).join('\n');
    return start(['bash', '-ec', `cd "$0"; ${assignments}; exec ${lines.at(-1)}`, clone()], {
      JDK_JAVA_OPTIONS: quickStart.join(' '),
    });
  };

  it("fail the console's sample task, and complete it after a restart", async () => {
    const client = makeClient();
    await client.queues.put(language, { maxAttempts: 1 });
    const { id } = await client.tasks.enqueue(language, {
      type: sampleTypeOf('ship'),
      payload: failingPayload,
    });
    await writeFile(`${clone()}/${file}`, sourceOf(spool.url, language));
    const worker = startLastLine(commands);
    await worker.until('the failure', async () => (await client.tasks.get(id)).state === 'DEAD');
    expect((await client.tasks.get(id)).error?.message).toContain('The first try fails.');
    const { results } = await client.deadTasks.restart({ ids: [id] });
    const [{ newId = '' }] = results;
    await worker.untilPrinted(`Task ${newId}: ${failingPayload}`);
    await worker.end('SIGINT');
    expect((await client.tasks.get(newId)).state).toBe('COMPLETED');
  });

  it("run the manual's first program, which needs the same build", async () => {
    const page = `docs/guides/${language}.md`;
    const [source, script] = codeBlocksOf(page).map(({ code }) => code);
    const address = 'export SPOOL_URL=http://127.0.0.1:3000';
    expect(buildOf(script)).toBe(`${address}\n${buildOf(commands)}`);
    await writeFile(`${clone()}/${fileOfPage}`, source);
    const program = startLastLine(script.replace(address, `export SPOOL_URL=${spool.url}`));
    expect(await program.ended()).toContain(codeOf(page, 'text'));
    const { items } = await makeClient().tasks.list({ queue: 'orders' });
    expect(new Set(items.map(({ state }) => state))).toEqual(new Set(['COMPLETED']));
  });
});
