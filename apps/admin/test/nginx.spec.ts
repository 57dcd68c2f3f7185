// @slow It starts nginx, three replicas and a browser.
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { describe, expect, it } from '@jest/globals';
import { LongPollQueues } from '@spool/api/core/long-poll/long-poll-queues.js';
import { SpoolClient } from '@spool/client';
import { limits } from '@spool/contracts';
import { findFreePort } from '@spool/test-bed/machine.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { blockWith } from '@spool/test-bed/support/manual.js';
import { makeDeadTask } from '@spool/test-bed/support/picture.js';
import { adminPassword, forAllTests, startSpool } from '@spool/test-bed/support/spool.js';
import type { Page } from 'playwright-core';
import { enterCredentials, launchChromium, toast } from './support/console.js';
import { TestIdentityProvider } from './support/identity-provider.js';
import { startNginx } from './support/nginx.js';
import { expectShown } from './support/page-checks.js';

interface Layout {
  readonly title: string;
  readonly base: string;
  /** The part of `base` that reaches Spool. */
  readonly passedBase: string;
  readonly locationOf: (shipped: string) => string;
}

const atRoot: Layout = { title: 'at the root', base: '', passedBase: '', locationOf: (shipped) => shipped };
const underPath: Layout = {
  title: 'under a path',
  base: '/spool',
  passedBase: '/spool',
  locationOf: (shipped) => shipped.replace('location /', 'location /spool/'),
};
const stripping: Layout = {
  title: "with the manual's block that strips the path",
  base: '/spool',
  passedBase: '',
  locationOf: () => blockWith('deploy.md', 'nginx', '$request_uri'),
};

const browser = forAllTests(launchChromium, (started) => started.close());

const startStage = async ({ base, locationOf }: Layout) => {
  const port = await findFreePort();
  const url = `https://127.0.0.1:${port}${base}`;
  const redirectUri = `${url}/sign-in/answer`;
  const provider = await TestIdentityProvider.start({ redirectUri, claimsIn: 'id-token' });
  const spool = await startSpool({
    environment: { SPOOL_PUBLIC_URL: url, SPOOL_TRUSTED_PROXIES: '127.0.0.1', ...provider.environment },
  });
  const siblings = [await spool.startSibling(), await spool.startSibling()];
  const nginx = await startNginx({ port, locationOf, replicas: [spool, ...siblings].map((one) => one.url) });
  const headers = { authorization: `Bearer ${spool.apiKey}`, 'content-type': 'application/json' };

  const call = async (method: string, path: string, body?: string, signal?: AbortSignal) => {
    const response = await nginx.send({ method, path: base + path, headers, signal }, body);
    return { status: response.statusCode, body: await json(response) };
  };

  /** Uses a new profile, in which nothing may fail and no request may leave the public URL. */
  const inBrowser = async (path: string, use: (page: Page) => Promise<void>) => {
    const page = await browser().newPage({ ignoreHTTPSErrors: true, reducedMotion: 'reduce' });
    const faults: string[] = [];
    page.on('pageerror', (error) => faults.push(error.message));
    page.context().on('request', (request) => {
      const isExpected = [url, provider.issuer].some((start) => request.url().startsWith(`${start}/`));
      if (!isExpected) faults.push(`A request to ${request.url()}`);
    });
    try {
      await page.goto(url + path);
      await use(page);
      expect(faults).toEqual([]);
    } finally {
      await page.close();
    }
  };

  const client = new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
  return { url, provider, spool, siblings, nginx, client, call, inBrowser };
};

type Stage = Awaited<ReturnType<typeof startStage>>;

const endStage = async ({ nginx, provider, spool }: Stage) => {
  await nginx.close();
  await provider.stop();
  await expectConsistent(spool).finally(() => spool.close());
};

const hasPoll = ({ spool }: Stage, queue: string): boolean =>
  spool.applications().some(({ app }) => app.get(LongPollQueues).find(queue)?.waitingCount === 1);

const poll = JSON.stringify({ workerId: 'worker-1', waitMs: limits.waitMs });

describe.each([atRoot, underPath, stripping])('nginx $title', (layout) => {
  const stage = forAllTests(() => startStage(layout), endStage);

  it('lets an operator sign in, see a task die, export and restart it, and reload its thread', async () => {
    const { client, inBrowser, url } = stage();
    await client.queues.put('records', {});
    await inBrowser('/dlq?queue=records&view=tasks', async (page) => {
      const stream = page.waitForResponse((response) => response.url().startsWith(`${url}/v1/events`));
      await enterCredentials(page, 'admin', adminPassword);
      expect((await stream).status()).toBe(200);
      await expectShown(page.getByRole('status', { name: 'Live data' }).getByText('Live'));

      const item = { payload: 1, threadId: 'Patient/7' };
      const id = await makeDeadTask(client, 'records', item, { message: 'Refused' });
      const restart = page.getByRole('button', { name: `Restart ${id}` });
      await expectShown(restart);

      await page.getByRole('button', { name: 'Export', exact: true }).click();
      const download = page.waitForEvent('download');
      await page.getByRole('button', { name: /^CSV/ }).click();
      expect(await readFile(await (await download).path(), 'utf8')).toContain('Patient/7');

      await restart.click();
      await expectShown(toast(page, `Restarted task ${id} as`));

      await page.goto(`${url}/threads/line?threadId=Patient%2F7`);
      await page.reload();
      await expectShown(page.getByRole('heading', { name: 'Thread Patient/7' }));
    });
  });

  it("signs in at a provider, although the account's groups exceed nginx's buffer for headers", async () => {
    const { provider, inBrowser, url } = stage();
    const groups = ['on-call', ...Array.from({ length: 400 }, (_, index) => `department-${index}`)];
    provider.accounts.set('7', { name: 'ann', groups });
    await inBrowser('/queues', async (page) => {
      await page.getByRole('button', { name: /Example Login/ }).click();
      await page.getByLabel('Account').fill('7');
      await page.getByRole('button', { name: 'Continue' }).click();
      await expectShown(page.getByRole('button', { name: 'Account and display' }));
      expect(page.url()).toBe(`${url}/queues`);
    });
  });

  it('ends a long poll whose worker has left, and gives the task to the next one', async () => {
    const { call, client } = stage();
    await client.queues.put('polled', {});
    const leaving = new AbortController();
    const left = call('POST', '/v1/queues/polled/dequeue', poll, leaving.signal).catch(() => null);
    await until('the first poll', () => hasPoll(stage(), 'polled'));
    leaving.abort();
    await left;
    const leftAtMs = performance.now();
    await until('the end of the first poll', () => !hasPoll(stage(), 'polled'));
    expect(performance.now() - leftAtMs).toBeLessThan(limits.waitMs / 2);

    const waiting = call('POST', '/v1/queues/polled/dequeue', poll);
    await until('the second poll', () => hasPoll(stage(), 'polled'));
    await call('POST', '/v1/queues/polled/tasks', JSON.stringify({ payload: 'late' }));
    expect(await waiting).toMatchObject({ status: 200, body: { tasks: [{ payload: 'late', attempt: 1 }] } });
  });

  it('passes a batch of 16 MiB', async () => {
    const { call, client } = stage();
    await client.queues.put('large', {});
    const tasks = Array.from({ length: 1_000 }, () => ({ payload: 'x'.repeat(16_700) }));
    const body = JSON.stringify({ tasks }).padEnd(limits.requestBodyBytes);
    const response = await call('POST', '/v1/queues/large/tasks/batch', body);
    expect(response.status).toBe(201);
    expect(response.body).toHaveProperty('tasks.length', 1_000);
  });

  it.each(['Patient/8', 'https://shop.example/a?b=c#d', '50% + ü %2F'])(
    'finds the thread %s',
    async (threadId) => {
      const { call, client } = stage();
      await client.queues.put('threads', {});
      for (const payload of [1, 2])
        await call('POST', '/v1/queues/threads/tasks', JSON.stringify({ payload, threadId }));
      const thread = `/v1/threads/${encodeURIComponent(threadId)}`;
      expect(await call('GET', thread)).toMatchObject({ status: 200, body: { threadId } });
      expect((await call('GET', `${thread}/members?limit=1`)).body).toHaveProperty('items.length', 1);
    },
  );

  // Spool serves both forms, so no response shows whether nginx has stripped the path.
  it(`passes an address on under "${layout.passedBase}/", and changes nothing else`, async () => {
    const { call, spool } = stage();
    const received: string[] = [];
    for (const { app } of spool.applications())
      app.getHttpServer().prependOnceListener('request', ({ url }: { url: string }) => received.push(url));
    const address = '/v1/threads/a%2Fb%20c+d/members?after=%2F%26';
    await call('GET', address);
    expect(received).toEqual([layout.passedBase + address]);
  });

  it('serves the console at the public URL without a last slash, and keeps the port and the query', async () => {
    const { url } = stage();
    // Behind a container's published port, the browser's port is not the one on which nginx listens.
    const response = await stage().nginx.send({
      path: `${new URL(url).pathname}?queue=a`,
      headers: { accept: 'text/html' },
    });
    const { statusCode, headers } = response.resume();
    expect([statusCode, headers.location]).toEqual(
      layout.base === '' ? [200, undefined] : [301, '/spool/?queue=a'],
    );
  });
});

describe('nginx', () => {
  const stage = forAllTests(() => startStage(atRoot), endStage);

  it('waits for the longest poll @nightly', async () => {
    const { call, client } = stage();
    await client.queues.put('empty', {});
    const response = await call('POST', '/v1/queues/empty/dequeue', poll);
    expect(response).toMatchObject({ status: 200, body: { tasks: [] } });
  });

  it('passes on a filter of 100 long names', async () => {
    const queues = Array.from({ length: 100 }, (_, n) => `${n}`.padStart(100, 'q'));
    for (const queue of queues) await stage().client.queues.put(queue, {});
    expect((await stage().call('GET', `/v1/dead-tasks?queues=${queues.join()}`)).status).toBe(200);
  });

  it.each([
    ['GET', 3],
    ['PUT', 1],
    ['DELETE', 1],
    ['POST', 1],
  ])('sends a %s %i times if the replicas drop it, and logs no query', async (method, times) => {
    let received = 0;
    const servers = [0, 1, 2].map(() =>
      createServer((request, response) => {
        if (request.url !== '/dropped?q=s3cret') return void response.end();
        received += 1;
        request.socket.destroy();
      }).listen(0, '127.0.0.1'),
    );
    await Promise.all(servers.map((server) => once(server, 'listening')));
    const replicas = servers.map((server) => `http://127.0.0.1:${server.address().port}`);
    const nginx = await startNginx({ port: await findFreePort(), locationOf: atRoot.locationOf, replicas });
    try {
      const headers = { referer: 'https://spool.example/?q=s3cret' };
      const { statusCode } = await nginx.send({ method, path: '/dropped?q=s3cret', headers });
      expect([statusCode, received]).toEqual([502, times]);
      await until('the log', async () => (await nginx.readLogs()).includes(`${method} 502 replicas=`));
      expect(await nginx.readLogs()).not.toContain('s3cret');
    } finally {
      await nginx.close();
      for (const server of servers) server.close();
    }
  });

  it('turns to the replica that is left', async () => {
    const { call, client, siblings } = stage();
    await client.queues.put('orders', {});
    for (const sibling of siblings) await sibling.close();
    for (const payload of [1, 2, 3]) {
      const task = JSON.stringify({ payload, threadId: 'Patient/7' });
      expect((await call('POST', '/v1/queues/orders/tasks', task)).status).toBe(201);
      expect((await call('PUT', `/v1/queues/orders-${payload}`, '{}')).status).toBe(201);
      expect((await call('GET', '/v1/threads/Patient%2F7')).status).toBe(200);
    }
  });
});
