// @slow It starts database servers, a relay and workers.
// @builds @spool/cli
import { readFile, writeFile } from 'node:fs/promises';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { findFreePort } from '@spool/test-bed/replica.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { codeBlocksOf, inRepository } from '@spool/test-bed/support/manual.js';
import { shopKinds, startShopServer } from '@spool/test-bed/support/shop-server.js';
import { forAllTests, setUpSpool } from '@spool/test-bed/support/spool.js';
import { buildTimeoutMs, run } from '../java/maven.js';
import { setUpProcesses } from '../java/processes.js';
import { lastRelease, unpack } from '../support/releases.js';
import { hasOldestLibraries, inVenv, pythonEnvironment, pythonRoot } from './venv.js';

beforeAll(pythonEnvironment, buildTimeoutMs);
const start = setUpProcesses();
const example = inRepository('examples/django-shop');
const checks = `${pythonRoot}/tests/django_project`;
const manage = [inVenv('python'), `${example}/manage.py`] as const;
// outbox.spec.ts runs the code for a project without the app.
const blocks = codeBlocksOf('docs/guides/django.md')
  .map(({ code }) => code)
  .filter((code) => !/spool\.outbox\.django|django\.setup/.test(code));
const isCommand = (code: string) => code.startsWith('python manage.py');

const expectTestsToPass = async (spool: { url: string; apiKey: string }, variables: object) => {
  const access = { TEST_SPOOL_URL: spool.url, TEST_SPOOL_KEY: spool.apiKey, SENTRY_DSN: '' };
  const output = await run(example, [...manage, 'test', 'shop', 'checks'], { ...access, ...variables });
  expect(output).toContain('Found 14 test(s)');
};

describe('The shop on Django', () => {
  const spool = setUpSpool({ atEnd: expectConsistent });

  it('has all the code of the guide', async () => {
    const files = 'settings shop/tasks shop/orders shop/views shop/test_unit shop/test_integration';
    const sources = await Promise.all(
      files.split(' ').map((file) => readFile(`${example}/${file}.py`, 'utf8')),
    );
    for (const code of blocks.filter((block) => !isCommand(block))) expect(sources.join('')).toContain(code);
  });

  it(
    'passes ruff and strict mypy, with the versions that it requires',
    async () => {
      const style = ['--no-cache', '--config', `${pythonRoot}/pyproject.toml`];
      await run(example, [inVenv('ruff'), 'check', ...style]);
      await run(example, [inVenv('ruff'), 'format', '--check', ...style]);
      await run(example, [inVenv('mypy'), '--strict', `--cache-dir=${pythonRoot}/.mypy_cache/django`, '.']);
      // The shop requires the newest Django.
      if (hasOldestLibraries) return;
      const install = [inVenv('pip'), 'install', '--dry-run', '--no-index', '-r', 'requirements.txt'];
      expect(await run(example, install)).not.toContain('Would install');
    },
    buildTimeoutMs,
  );

  it('passes its tests on SQLite', () => expectTestsToPass(spool, { PYTHONPATH: checks }));
});

describe.each(shopKinds)('The shop on Django and %s', (kind) => {
  const spool = setUpSpool({ atEnd: expectConsistent });
  const folder = setUpFolder();
  const database = forAllTests(
    () => startShopServer(kind),
    (server) => server.close(),
  );
  const url = () => database().url.replace('relay@localhost', 'root@127.0.0.1');
  const project = () => ({ DJANGO_SETTINGS_MODULE: 'current', PYTHONPATH: `${folder()}:${checks}` });

  beforeAll(async () => {
    const { hostname: HOST, port: PORT, username: USER, pathname } = new URL(url());
    const ENGINE = `django.db.backends.${kind === 'postgres' ? 'postgresql' : 'mysql'}`;
    const shop = { ENGINE, HOST, PORT, USER, NAME: pathname.slice(1), CONN_MAX_AGE: 600 };
    const settings = `from settings import *
import pymysql
pymysql.install_as_MySQLdb()
DATABASES = {"default": ${JSON.stringify(shop)}}
`;
    await writeFile(`${folder()}/current.py`, settings);
    await writeFile(`${folder()}/released.py`, `${settings}INSTALLED_APPS = []`);
  });

  it('passes its tests', () => expectTestsToPass(spool, project()));

  it('adopts a table that the last release has created without the app, and runs its task with the commands of the guide', async () => {
    const released = await unpack(lastRelease.name, 'python', `${folder()}/release`);
    const write = `import spool
from django.db import connection, transaction
from spool.outbox.django import *
assert spool.__file__.startswith("${released}")
with connection.schema_editor(atomic=False) as editor:
    CreateOutboxTable().database_forwards("shop", editor, None, None)
with transaction.atomic():
    DjangoOutbox().enqueue("shop", spool.NewTask(None, type="report", tags=["old"]))`;
    await run(example, [...manage, 'shell', '--settings=released', '-c', write], {
      PYTHONPATH: `${released}/src:${folder()}`,
    });

    const port = await findFreePort();
    const variables = { SPOOL_URL: spool.url, SPOOL_API_KEY: spool.apiKey, ...project() };
    const [migrate, work] = blocks
      .filter(isCommand)
      .join('')
      .replace('8081', `${port}`)
      .split('\n')
      .map((line) => line.split(' ').slice(2));
    await run(example, [...manage, ...migrate], variables);
    const worker = start([...manage, ...work, '--health-host=127.0.0.1'], variables);
    await worker.untilPrinted('has started');
    start([process.execPath, inRepository('apps/cli/bin/spool.js'), 'relay'], {
      SPOOL_OUTBOX_DATABASE_URL: url(),
      ...variables,
    });

    const { tasks } = new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
    await worker.until('the report', async () => {
      for await (const { state } of tasks.list({ tag: 'old' })) if (state === 'COMPLETED') return true;
      return false;
    });
    await worker.until(
      'both processes',
      async () => (await fetch(`http://127.0.0.1:${port}/health/ready`)).ok,
    );
    expect((await worker.end('SIGTERM')).match(/is stopping/g)).toHaveLength(2);
  });
});
