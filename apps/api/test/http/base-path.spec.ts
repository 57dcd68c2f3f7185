import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { brotliCompressSync, gzipSync } from 'node:zlib';
import { afterAll, describe, expect, it } from '@jest/globals';
import { callerOf } from '@spool/test-bed/caller.js';
import { callerForQueues, signIn } from '@spool/test-bed/support/callers.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { eventually } from '@spool/test-bed/support/eventually.js';
import { startHttpServer } from '@spool/test-bed/support/http-servers.js';
import { makeDead } from '@spool/test-bed/support/operation-calls.js';
import { loopbackAllowed } from '@spool/test-bed/support/push-receiver.js';
import { adminPassword, setUpSpool } from '@spool/test-bed/support/spool.js';
import { TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { sendRaw } from '../support/fuzz-requests.js';

const base = '/tools/spool.eu';
const publicUrl = `https://tools.example${base}`;
const pageAt = (root: string): string =>
  `<meta name="spool-root" content="${root}/" /><meta name="robots" content="noindex" /><script src="${root}/assets/a.js"></script>`;

const consoleFolder = mkdtempSync(path.join(tmpdir(), 'spool-console-'));
writeFileSync(path.join(consoleFolder, 'index.html'), pageAt(''));
writeFileSync(path.join(consoleFolder, 'index.html.br'), brotliCompressSync(pageAt('')));
writeFileSync(path.join(consoleFolder, 'index.html.gz'), gzipSync(pageAt('')));
writeFileSync(path.join(consoleFolder, 'icon.svg'), '<svg />');
afterAll(() => rmSync(consoleFolder, { recursive: true }));

const spool = setUpSpool({
  environment: { ...loopbackAllowed, SPOOL_PUBLIC_URL: `${publicUrl}/`, SPOOL_CONSOLE_DIR: consoleFolder },
  atEnd: expectConsistent,
});
const tasks = new TaskCalls(spool.call);

const getPage = (target: string, headers = {}) =>
  spool.callAnonymously<string>('GET', target, undefined, { accept: 'text/html', ...headers });

/** The status of a GET whose target is sent as it is written. A URL parser would resolve `..` first. */
const statusOf = async (target: string, apiKey: string | null): Promise<number> => {
  const credentials = apiKey === null ? '' : `authorization: Bearer ${apiKey}\r\n`;
  const head = `GET ${target} HTTP/1.1\r\nhost: spool\r\n${credentials}connection: close\r\n\r\n`;
  return Number((await sendRaw(spool.url, head)).split(' ', 2)[1]);
};

describe.each([
  ['with', base],
  ['without', ''],
])('A request %s the path', (_, prefix) => {
  it.each(['/health/live', '/health/ready', '/metrics', '/v1/queues?limit=1', '/icon.svg', '/docs/start.js'])(
    'reaches %s',
    async (target) => {
      expect((await spool.call('GET', `${prefix}${target}`)).status).toBe(200);
    },
  );

  it('gets a Location under the path, and keeps the slash of a thread', async () => {
    const queue = await tasks.makeQueue();
    const task = { payload: 1, threadId: `${queue}/7` };

    const { headers, body } = await spool.call('POST', `${prefix}/v1/queues/${queue}/tasks`, task);

    expect(headers.get('location')).toBe(`${base}/v1/tasks/${String(body['id'])}`);
    const thread = await spool.call('GET', `${prefix}/v1/threads/${queue}%2F7`);
    expect(thread).toMatchObject({ status: 200, body: { threadId: task.threadId } });
  });

  it.each(['/', '/index.html', '/queues/a?edit=yes'])('gets the moved page at %s', async (target) => {
    for (const encoding of ['br', 'gzip', 'identity']) {
      const { status, headers, body } = await getPage(`${prefix}${target}`, { 'accept-encoding': encoding });

      expect({ status, body }).toEqual({ status: 200, body: pageAt(base) });
      expect(headers.get('content-type')).toBe('text/html; charset=utf-8');
      expect(headers.get('cache-control')).toBe('no-cache');
      expect(headers.get('content-security-policy')).toContain("base-uri 'none'");
    }
  });

  it('gets API docs that stay under the path', async () => {
    const { body } = await getPage(`${prefix}/docs`);
    const addresses = [...body.matchAll(/(?:href|src)="([^"]*)"/g)].map(([, address]) => address);

    expect(addresses).toContain(`${base}/docs/start.js`);
    expect(addresses.filter((address) => !address.startsWith(`${base}/`))).toEqual([]);
    expect((await spool.call('GET', `${prefix}/openapi.json`)).body['servers']).toEqual([{ url: base }]);
  });

  it('gets no page for an unknown route of the API', async () => {
    expect((await getPage(`${prefix}/v1/nothing`)).status).toBe(401);
  });

  it('needs the permission of its route', async () => {
    const call = await callerForQueues(spool, ['*'], ['enqueue']);

    expect((await call('GET', `${prefix}/v1/api-keys`)).status).toBe(403);
    expect((await spool.callAnonymously('GET', `${prefix}/metrics`)).status).toBe(401);
  });

  it('has the usual cookie and the usual check of its origin', async () => {
    const { cookie, call } = await signIn(`${spool.url}${prefix}`, 'admin', adminPassword);
    const pause = `/v1/queues/${await tasks.makeQueue()}/pause`;

    expect(cookie).toMatch(/^__Host-/);
    expect((await call('POST', pause, {}, { origin: 'https://other.example' })).status).toBe(403);
    expect((await call('POST', pause, {}, { origin: 'https://tools.example' })).status).toBe(200);
  });
});

describe('The path', () => {
  it.each([base, `${base}?from=/v1/queues`])(
    'is the first page at %s, without a redirect',
    async (target) => {
      expect(await getPage(target, { accept: '*/*' })).toMatchObject({ status: 200, body: pageAt(base) });
    },
  );

  it.each([
    `${base}${base}/v1/queues`,
    `${base}v1/queues`,
    `${base}%2Fv1/queues`,
    `${base}//v1/queues`,
    `/${base}/v1/queues`,
    `${base}/../v1/queues`,
    `${base}/%2e%2e/v1/queues`,
    `${base}/health/../v1/queues`,
    `${base};/v1/queues`,
    `${base}/http://spool/v1/queues`,
    '/tools%2Fspool.eu/v1/queues',
    '/tools/%73pool.eu/v1/queues',
    '/tools/SPOOL.eu/v1/queues',
    '/tools/spool-eu/v1/queues',
    '/tools/v1/queues',
    `/v1${base}/queues`,
  ])('leads to no route in %s', async (target) => {
    expect([await statusOf(target, null), await statusOf(target, spool.apiKey)]).toEqual([401, 404]);
  });

  it.each([`${base}/%761/queues`, `http://spool${base}/v1/queues`])(
    'leads to the route and its permission in %s',
    async (target) => {
      expect([await statusOf(target, null), await statusOf(target, spool.apiKey)]).toEqual([401, 200]);
    },
  );

  it('does not make a repeated request a new one', async () => {
    const target = `/v1/queues/${await tasks.makeQueue()}/tasks`;
    const send = (prefix: string) =>
      spool.call('POST', `${prefix}${target}`, { payload: 1 }, { 'idempotency-key': 'once' });

    const [first, second] = [await send(base), await send('')];

    expect(first.status).toBe(201);
    expect(second.body['id']).toBe(first.body['id']);
  });

  it('is in no label of the metrics', async () => {
    await spool.call('GET', `${base}/v1/workers`);

    const { body } = await spool.call<string>('GET', '/metrics');

    expect(body).toContain('route="/v1/workers"');
    expect(body).not.toContain(base);
  });

  it('is in the links of an alert', async () => {
    const messages: string[] = [];
    const receiver = await startHttpServer(({ body, response }) => {
      messages.push(body.toString());
      response.end();
    });
    const queue = await tasks.makeQueue();
    await spool.call('PUT', '/v1/alert-channels/hook', {
      type: 'webhook',
      url: receiver.url,
      queues: [queue],
    });

    await makeDead(tasks, queue, [{}, {}]);

    const { data } = JSON.parse(await eventually('an alert', async () => messages[0] ?? null));
    receiver.close();
    expect(data).toMatchObject({
      url: `${publicUrl}/`,
      began: [{ url: `${publicUrl}/dlq?queue=${queue}&view=tasks` }],
    });
  });

  it('is in the first credentials', async () => {
    const file = path.join(spool.dataDirectory, 'first-credentials.json');

    expect(JSON.parse(await readFile(file, 'utf8'))).toMatchObject({ url: publicUrl });
  });
});

describe('The limit of requests', () => {
  const limited = setUpSpool({
    environment: { SPOOL_PUBLIC_URL: publicUrl, SPOOL_REQUESTS_PER_ADDRESS: '1' },
  });

  it('has one allowance for both forms of an address', async () => {
    const calls = [base, ''].map((prefix) => callerOf(`${limited.url}${prefix}`, limited.apiKey));

    const responses = await Promise.all(calls.map((call) => call('GET', '/v1/queues')));

    expect(new Set(responses.map(({ status }) => status))).toEqual(new Set([200, 429]));
  });
});
