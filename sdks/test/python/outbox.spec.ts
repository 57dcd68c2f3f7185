// @slow It starts database servers, relays and web applications.
// @builds @spool/cli
import { once } from 'node:events';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { type JsonText, SpoolClient } from '@spool/client';
import { Outbox } from '@spool/client/outbox';
import { findFreePort } from '@spool/test-bed/replica.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { inRepository } from '@spool/test-bed/support/manual.js';
import { shopKinds, startShopServer } from '@spool/test-bed/support/shop-server.js';
import { forAllTests, setUpSpool } from '@spool/test-bed/support/spool.js';
import { buildTimeoutMs, run } from '../java/maven.js';
import { setUpProcesses } from '../java/processes.js';
import { expectNewestVersions } from '../support/outbox-versions.js';
import { shown } from './guide.js';
import { inVenv, pythonEnvironment, pythonRoot } from './venv.js';

beforeAll(pythonEnvironment, buildTimeoutMs);
const start = setUpProcesses();
const example = inRepository('examples/fastapi-shop');
const pytest = [inVenv('pytest'), '-q', '--tb=short', '-p', 'no:cacheprovider'];

describe('The shop on FastAPI', () => {
  it('is shown in the guide, and passes its own test without a server', async () => {
    expect(shown('FastAPI(')).toBe(await readFile(`${example}/shop.py`, 'utf8'));
    expect(shown('TestClient(')).toBe(await readFile(`${example}/test_shop.py`, 'utf8'));
    expect(await run(example, pytest)).toContain('1 passed');
  });

  it('follows the style of the library', async () => {
    const ruff = (...words: string[]) =>
      run(example, [inVenv('ruff'), ...words, '--no-cache', '--config', `${pythonRoot}/pyproject.toml`]);
    expect(await ruff('check')).toContain('All checks passed');
    expect(await ruff('format', '--check')).toContain('already formatted');
  });

  it(
    'passes strict mypy',
    async () => {
      const cache = `--cache-dir=${pythonRoot}/.mypy_cache/shop`;
      expect(await run(example, [inVenv('mypy'), '--strict', cache, '.'])).toContain('no issues found');
    },
    buildTimeoutMs,
  );

  it('requires the versions with which it is tested', () =>
    run(example, [inVenv('pip'), 'install', '--dry-run', '--no-index', '-r', 'requirements.txt']).then(
      (output) => expect(output).not.toContain('Would install'),
    ));
});

describe.each(shopKinds.filter((kind, index) => index === 0 || kind === 'postgres'))(
  'Python on %s',
  (kind) => {
    const [dialect, driver] = kind === 'postgres' ? ['postgresql', 'psycopg'] : ['mysql', 'pymysql'];
    const spool = setUpSpool({ atEnd: expectConsistent });
    const folder = setUpFolder();
    const database = forAllTests(
      () => startShopServer(kind),
      (server) => server.close(),
    );
    const sql = (statement: string) => database().driver.read(statement);
    const url = () => database().url.replace('relay@localhost', 'root@127.0.0.1');
    const variables = () => ({
      SPOOL_URL: spool.url,
      SPOOL_API_KEY: spool.apiKey,
      SPOOL_OUTBOX_DATABASE_URL: url(),
      DATABASE_URL: url().replace(/^\w+/, `${dialect}+${driver}`),
    });
    const client = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
    const startRelay = () =>
      start(
        [process.execPath, inRepository('apps/cli/bin/spool.js'), 'relay', '--poll', '10ms'],
        variables(),
      );
    const tasksOf = async (queue: string) => {
      const found = [];
      for await (const { id } of client().tasks.list({ queue }))
        found.unshift(await client().child({ json: 'text' }).tasks.get(id));
      return found;
    };
    const begin = async (queue: string, settings = {}) => {
      await sql('DROP TABLE IF EXISTS spool_outbox');
      await client().queues.put(queue, settings);
    };

    /** Runs the guide's commands for the web server and the worker. */
    const startShop = async () => {
      const port = await findFreePort();
      const startShown = (program: string) => {
        const [command] = new RegExp(`${program} [^&\\n]*`).exec(shown('uvicorn'));
        const script = `cd '${example}'; exec ${inVenv(command.replace('8000', `${port}`))}`;
        return start(['bash', '-c', script], variables());
      };
      const [web, worker] = ['uvicorn', 'spool-worker'].map(startShown);
      await Promise.all([web.untilPrinted('Uvicorn running'), worker.untilPrinted('has started')]);
      return { port, web, worker };
    };

    it(
      'relays exactly the committed tasks of each writer, in order',
      async () => {
        await begin('written');
        const outbox = new Outbox(database().driver);
        await sql(outbox.tableDefinition);
        const relay = startRelay();
        await run(pythonRoot, [...pytest, 'tests/test_outbox.py'], variables());
        await relay.until('an empty table', async () => (await outbox.status()).pending === 0);

        const text = String.raw`[9007199254740993,19.90,"%s :a ' \\ 🧵"]`;
        const types = 'dbapi begin session async django twice once twice codec codec codec'.split(' ');
        expect(
          (await tasksOf('written')).map(({ type, threadId, payload }) => [
            type,
            threadId,
            (payload as JsonText).text,
          ]),
        ).toEqual(types.map((type) => [type, 'Zoë 🧵', text]));
        for (const writer of ['dbapi', 'sqlalchemy', 'async', 'django'])
          await expectNewestVersions(client(), `by-${writer}`);
      },
      buildTimeoutMs,
    );

    it('charges an order of the shop beyond a lease and during its stop', async () => {
      await begin('orders', { keepaliveTimeoutMs: 2_000 });
      const { port, worker } = await startShop();
      const place = () => run(folder(), ['bash', '-c', shown('curl').replace('8000', `${port}`)]);
      expect([await place(), await place()]).toEqual(['null', 'Internal Server Error']);
      startRelay();
      await worker.until('the handler', async () => (await tasksOf('orders'))[0]?.state === 'IN_PROGRESS');
      // A task that has not reached its handler is released at a stop. A keepalive shows that it has.
      const leaseEnd = async () => (await tasksOf('orders'))[0]?.lease?.expiresAt;
      const first = await leaseEnd();
      await worker.until('a keepalive', async () => (await leaseEnd()) !== first);

      expect(await worker.end('SIGTERM')).toContain('is stopping');
      expect(await tasksOf('orders')).toMatchObject([
        { state: 'COMPLETED', attempt: 1, result: { text: '"Charged 19.90"' } },
      ]);
      expect(await sql('SELECT charged FROM orders')).toEqual([{ charged: '19.90' }]);
    });

    it('takes no task of the shop after SIGTERM, although a request is still open', async () => {
      await begin('orders');
      const { port, web, worker } = await startShop();
      const request = connect(port, '127.0.0.1').on('error', () => {});
      request.write(
        'POST /orders HTTP/1.1\r\nHost: shop\r\nContent-Length: 9\r\nExpect: 100-continue\r\n\r\n',
      );
      await once(request, 'data');

      const webEnded = web.end('SIGTERM');
      await Promise.all([worker.end('SIGTERM'), web.untilPrinted('Waiting for connections to close')]);
      const payload = { id: 8, customer: 'bob', total: 1 };
      const { id } = await client().tasks.enqueue('orders', { type: 'charge', payload });
      // A worker inside the web server would take the task during this wait.
      const task = await fetch(`${spool.url}/v1/tasks/${id}?waitMs=1000`, {
        headers: { authorization: `Bearer ${spool.apiKey}` },
      });
      expect(await task.json()).toMatchObject({ state: 'ENQUEUED' });
      request.destroy();
      expect(await webEnded).toContain('Application shutdown complete');
    });

    it("runs the guide's code for Django and the DB-API", async () => {
      await begin('users');
      const { hostname: HOST, port: PORT, username: USER, pathname } = new URL(url());
      const shop = { ENGINE: `django.db.backends.${dialect}`, HOST, PORT, USER, NAME: pathname.slice(1) };
      await mkdir(`${folder()}/shop/migrations`, { recursive: true });
      const files = {
        'settings.py': `import pymysql
pymysql.install_as_MySQLdb()
INSTALLED_APPS = ["django.contrib.contenttypes", "django.contrib.auth", "shop"]
DATABASES = {"default": ${JSON.stringify(shop)}}`,
        'shop/__init__.py': '',
        'shop/migrations/__init__.py': '',
        'shop/migrations/0001_outbox.py': shown('CreateOutboxTable'),
        'jobs.py': shown('django.setup'),
        'main.py': `import django.core.management
django.setup()
django.core.management.call_command("migrate")
${shown('def sign_up')}
sign_up("ann")
transaction.set_autocommit(False)
connection = django.db.connection.connection
${shown('create_table_sql').replace('postgresql', dialect)}`,
      };
      for (const [file, text] of Object.entries(files)) await writeFile(`${folder()}/${file}`, text);
      const project = { ...variables(), DJANGO_SETTINGS_MODULE: 'settings', PYTHONPATH: folder() };
      const worker = start([inVenv('spool-worker'), 'jobs:worker'], project);
      await run(folder(), [inVenv('python'), 'main.py'], project);
      startRelay();

      await worker.until(
        'both tasks',
        async () => (await tasksOf('users')).filter(({ state }) => state === 'COMPLETED').length === 2,
      );
      const welcomed = { attempt: 1, result: { text: '"Welcome, ann"' } };
      expect(await tasksOf('users')).toMatchObject([welcomed, welcomed]);
    });
  },
);
