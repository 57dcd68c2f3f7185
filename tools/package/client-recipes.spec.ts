import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, describe, expect, it, jest } from '@jest/globals';
import { findFreePort } from '@spool/test-bed/replica.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { startHttpProxy } from '@spool/test-bed/support/http-servers.js';
import { codeBlocksOf } from '@spool/test-bed/support/manual.js';
import { createTestDatabase, forAllTests, setUpSpool } from '@spool/test-bed/support/spool.js';
import { makeProject, packAll, root, run, userEnvironment } from './support.ts';

jest.setTimeout(600_000);

const spool = setUpSpool();
const database = forAllTests(createTestDatabase, (created) => created.drop());
const { devDependencies } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8'));
const packages = [
  'next@16.5.3 react@19.3.1 react-dom@19.3.1 drizzle-orm@0.45.4 mysql2@3.27.0 esbuild@0.28.2 webpack@5.114.6',
  '@opentelemetry/api@1.10.0 @opentelemetry/instrumentation-http@0.303.0',
].join(' ');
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
  it('lets Next.js build its pages, and no response is cached', async () => {
    await spool.call('PUT', '/v1/queues/pages', {});
    const enqueued = await spool.call<{ id: string }>('POST', '/v1/queues/pages/tasks', { payload: 1 });
    const state = `(await spool.tasks.get('${enqueued.body.id}')).state`;
    const page = `export default async function Page() { return <p>{${state}}</p>; }`;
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
    const paths: string[] = [];
    const proxy = await startHttpProxy(spool.url, async ({ path: address, forward, send }) => {
      paths.push(address);
      send(await forward(new URL(address).pathname));
    });
    save('proxy.mjs', withClient("console.log((await spool.queues.put('proxied')).name);"));
    const variables = ['NODE_USE_ENV_PROXY=1', `http_proxy=${proxy.url}`, 'no_proxy=', 'NO_PROXY='];
    const output = await run(folder, 'env', ...variables, 'node', 'proxy.mjs').finally(proxy.close);

    expect([output, paths]).toEqual(['proxied\n', [`${spool.url}/v1/queues/proxied`]]);
  });

  it('works in the bundles of esbuild and webpack', async () => {
    save('entry.mjs', withClient('spool.health.live().then(({ status }) => console.log(status));'));
    const program = `import { build } from 'esbuild';
      import webpack from 'webpack';
      for (const [format, outfile] of [['esm', 'dist/esm.mjs'], ['cjs', 'dist/cjs.cjs']])
        await build({ entryPoints: ['entry.mjs'], bundle: true, minify: true, platform: 'node', format, outfile });
      const common = { entry: './entry.mjs', mode: 'none' };
      webpack(
        ['node', 'web'].map((target) => ({ ...common, target, output: { filename: target + '.cjs' } })),
        (error, stats) => process.stdout.write(error?.stack ?? stats.toString('errors-warnings')),
      );`;
    save('bundle.mjs', program);
    expect(await run(folder, 'node', 'bundle.mjs')).not.toMatch(/error|warning/i);

    for (const file of ['esm.mjs', 'cjs.cjs', 'node.cjs', 'web.cjs'])
      expect(await run(folder, 'node', `dist/${file}`)).toBe('ok\n');
  });

  it("gives each of three concurrent tasks its own trace under OpenTelemetry's instrumentation", async () => {
    const program = `import { propagation } from '@opentelemetry/api';
      import { HttpInstrumentation } from '@opentelemetry/instrumentation-http';
      let count = 0;
      const traceparent = () => '00-' + String(++count).repeat(32) + '-' + '1'.repeat(16) + '-01';
      propagation.setGlobalPropagator({ inject: (_, headers) => (headers.traceparent = traceparent()) });
      new HttpInstrumentation();
      await Promise.all([1, 2, 3].map((payload) => spool.tasks.enqueue('traced', { payload })));
      const { tasks } = await spool.tasks.dequeue('traced', { workerId: 'test', max: 3 });
      console.log(tasks.map((task) => task.payload + task.traceparent[3]).sort().join());`;
    await spool.call('PUT', '/v1/queues/traced', {});
    save('traced.mjs', withClient(program));
    expect(await run(folder, 'node', 'traced.mjs')).toBe('11,22,33\n');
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
