import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { connect, type AddressInfo } from 'node:net';
import path from 'node:path';
import { beforeAll, describe, expect, it, jest } from '@jest/globals';
import { findFreePort } from '@spool/test-bed/replica.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { codeBlocksOf } from '@spool/test-bed/support/manual.js';
import { createTestDatabase, forAllTests, setUpSpool } from '@spool/test-bed/support/spool.js';
import { makeProject, packAll, root, run, userEnvironment } from './support.ts';

jest.setTimeout(600_000);

const spool = setUpSpool();
const database = forAllTests(createTestDatabase, (created) => created.drop());
const { devDependencies } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8'));
const packages = 'next@14.2.35 react@18.3.1 react-dom@18.3.1 drizzle-orm@0.45.4 mysql2@3.27.0 undici@7.30.5';
let folder: string;

const save = (file: string, text: string): void => {
  mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
  writeFileSync(path.join(folder, file), text);
};

const exampleOf = (page: string, word: string): string =>
  codeBlocksOf(page).find(({ code }) => code.includes(word))?.code ?? '';

const withClient = (code: string): string => `import { SpoolClient } from '@spool/client';
  const spool = new SpoolClient(${JSON.stringify({ url: spool.url, apiKey: spool.apiKey })});
  ${code}`;

beforeAll(async () => {
  folder = makeProject();
  const others = [...packages.split(' '), `@types/node@${devDependencies['@types/node']}`];
  await run(folder, 'npm', 'install', '--prefer-offline', (await packAll())('spool-client'), ...others);
});

describe('The client', () => {
  it('lets Next.js 14 build its pages, and no response is cached', async () => {
    await spool.call('PUT', '/v1/queues/pages', {});
    const enqueued = await spool.call<{ id: string }>('POST', '/v1/queues/pages/tasks', { payload: 1 });
    const state = `(await spool.tasks.get('${enqueued.body.id}')).state`;
    const page = `export default async function Page() { return <p>{${state}}</p>; }`;
    // Tracing the files of a deployment takes most of a build's time.
    save('site/next.config.mjs', 'export default { outputFileTracing: false };');
    save('site/app/layout.js', 'export default ({ children }) => <html><body>{children}</body></html>;');
    save('site/app/page/page.js', withClient(page));
    save('site/app/static/page.js', withClient(`export const dynamic = 'force-static'; ${page}`));
    save('site/app/route/route.js', withClient(`export const GET = async () => new Response(${state});`));
    save('site/app/[id]/route.js', withClient(`export const GET = async () => new Response(${state});`));
    const next = path.join(folder, 'node_modules/.bin/next');
    await run(folder, 'env', 'NEXT_TELEMETRY_DISABLED=1', 'NODE_ENV=production', next, 'build', 'site');

    const port = await findFreePort();
    const server = spawn(next, ['start', 'site', '--hostname', '127.0.0.1', '--port', String(port)], {
      cwd: folder,
      env: { ...userEnvironment, NEXT_TELEMETRY_DISABLED: '1', NODE_ENV: 'production' },
      stdio: ['ignore', 'ignore', 'inherit'],
    });
    const exit = once(server, 'exit');
    const stateAt = async (place: string) =>
      /ENQUEUED|IN_PROGRESS/.exec(await (await fetch(`http://127.0.0.1:${port}/${place}`)).text())?.[0];
    const states = () => Promise.all(['page', 'route', '7', 'static'].map(stateAt));
    try {
      await until('Next.js', () => stateAt('static').then(Boolean, () => false));
      expect(await states()).toEqual(['ENQUEUED', 'ENQUEUED', 'ENQUEUED', 'ENQUEUED']);
      await spool.call('POST', '/v1/queues/pages/dequeue', { workerId: 'test' });
      expect(await states()).toEqual(['IN_PROGRESS', 'IN_PROGRESS', 'IN_PROGRESS', 'ENQUEUED']);
    } finally {
      server.kill();
      await exit;
    }
  });

  it('goes through a forward proxy, as its README shows', async () => {
    const tunnels: unknown[] = [];
    const { hostname, port, host } = new URL(spool.url);
    const proxy = createServer().on('connect', ({ url }, socket) => {
      tunnels.push(url);
      const target = connect(Number(port), hostname, () => socket.write('HTTP/1.1 200 OK\r\n\r\n'));
      socket.on('error', () => target.destroy()).pipe(target);
      target.on('error', () => socket.destroy()).pipe(socket);
    });
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    const use = `await proxied.queues.put('proxied');
      console.log((await proxied.tasks.enqueue('proxied', { payload: 1 })).queue);`;
    save('proxy.mjs', withClient(exampleOf('libs/client/README.md', 'EnvHttpProxyAgent') + use));
    const address = `http_proxy=http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
    const output = await run(folder, 'env', address, 'no_proxy=', 'node', 'proxy.mjs').finally(() =>
      proxy.close(),
    );

    expect([output, new Set(tunnels)]).toEqual(['proxied\n', new Set([host])]);
  });

  it('relays a committed task and none that Drizzle rolled back, as the guide shows', async () => {
    const program = `import { drizzle } from 'drizzle-orm/mysql2';
      import { int, mysqlTable } from 'drizzle-orm/mysql-core';
      const db = drizzle(${JSON.stringify(database().url)});
      const orders = mysqlTable('orders', { id: int().primaryKey() });
      await db.execute('CREATE TABLE orders (id INT PRIMARY KEY)');
      ${exampleOf('docs/guides/outbox.md', 'drizzle-orm').replace("'spool/", "'@spool/")}
      const failure = await placeOrder(1).catch((error) => error.cause.code);
      await db.transaction((transaction) => outbox.enqueue(transaction, 'missing', { payload: "Why? It's \\\\ ž😀" }));
      await spool.queues.put('receipts');
      await outbox.relay({ client: spool }).flush();
      const { tasks } = await spool.tasks.dequeue('receipts', { workerId: 'test', max: 10 });
      const [{ pending }, refused] = [await outbox.status(), await outbox.refused()];
      process.stdout.write(JSON.stringify({ failure, tasks, pending, refused }), () => process.exit());`;
    save('drizzle.mts', withClient(program));
    const options = '--ignoreConfig --strict --skipLibCheck --module node20 --types node drizzle.mts';
    await run(folder, path.join(root, 'node_modules/.bin/tsc'), ...options.split(' '));

    expect(JSON.parse(await run(folder, 'node', 'drizzle.mjs'))).toMatchObject({
      failure: 'ER_DUP_ENTRY',
      tasks: [{ threadId: 'order-1', payload: { order: 1 } }],
      pending: 1,
      refused: [{ queue: 'missing', task: { payload: "Why? It's \\ ž😀" } }],
    });
  });
});
