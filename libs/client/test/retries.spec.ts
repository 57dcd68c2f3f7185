import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import {
  SpoolClient,
  type SpoolClientOptions,
  SpoolConnectionError,
  SpoolProblem,
  SpoolTimeoutError,
} from '../src/index.js';
import { jitteredDelayMs } from '../src/retry.js';
import { accept, json, startRecordingServer, type RecordingServer, type Reply } from './recording-server.js';

let server: RecordingServer;
let client: SpoolClient;
const quick = { initialDelayMs: 1, maxDelayMs: 2 };

beforeAll(async () => {
  server = await startRecordingServer();
  client = new SpoolClient({ url: server.url, retry: quick });
});

beforeEach(() => {
  server.requests.length = 0;
});

afterAll(() => server.stop());

const hangUp: Reply = (response) => void response.destroy();
const hangUpHalfway: Reply = (response) => {
  response.writeHead(200, { 'content-type': 'application/json', 'content-length': '100' });
  response.write('{"items":', () => response.destroy());
};
const refuse = (status: number, code = 'unavailable', headers: Record<string, string> = {}): Reply =>
  json(
    status,
    { type: 'about:blank', title: code, status, code, detail: 'Not now.', requestId: 'r-1' },
    headers,
  );
const succeed = accept();

/** Responds with each reply in turn, and then always with the last one. */
const respondInTurn = (...replies: [Reply, ...Reply[]]): void => {
  let asked = 0;
  server.respondWith((response, request) => {
    const reply = replies[asked] ?? replies.at(-1);
    asked += 1;
    reply?.(response, request);
  });
};

const held = { id: '1', leaseToken: '7' };

/** Calls that are retried. */
const idempotent: Record<string, () => Promise<unknown>> = {
  'a read': () => client.queues.list(),
  'a keepalive': () => client.tasks.keepaliveBatch([held]),
  'a single keepalive': () => client.tasks.keepalive('1', { leaseToken: '7' }),
  'a completion': () => client.tasks.completeBatch([held]),
  'a single completion': () => client.tasks.complete('1', { leaseToken: '7' }),
  'a failure': () => client.tasks.failBatch([{ ...held, error: { message: 'broken' } }]),
  'a single failure': () => client.tasks.fail('1', { leaseToken: '7', error: { message: 'broken' } }),
  'a release': () => client.tasks.releaseBatch([held]),
  'a single release': () => client.tasks.release('1', { leaseToken: '7' }),
  'a restart': () => client.deadTasks.restart({ ids: ['1'] }),
  'an enqueue with a dedupKey': () => client.tasks.enqueue('orders', { payload: 1, dedupKey: 'a' }),
  'a batch of tasks that all have one': () =>
    client.tasks.enqueueBatch('orders', [
      { payload: 1, dedupKey: 'a' },
      { payload: 2, dedupKey: 'b' },
    ]),
};

/** Calls that are not retried: they could take effect twice. */
const notIdempotent: Record<string, () => Promise<unknown>> = {
  'an enqueue without a dedupKey': () => client.tasks.enqueue('orders', { payload: 1 }),
  'a batch in which one task has none': () =>
    client.tasks.enqueueBatch('orders', [{ payload: 1, dedupKey: 'a' }, { payload: 2 }]),
  'a replacing enqueue': () =>
    client.tasks.enqueue('orders', { payload: 1, dedupKey: 'a', dedupMode: 'replace' }),
  'a dequeue': () => client.tasks.dequeue('orders', { workerId: 'w' }),
  'an exchange': () => client.tasks.exchange('orders', { complete: [held], dequeue: { workerId: 'w' } }),
  'a deletion': () => client.tasks.delete('1'),
};

describe('An idempotent call', () => {
  it.each(Object.entries(idempotent))('(%s) is retried after a lost connection', async (_, call) => {
    respondInTurn(hangUp, succeed);
    await call();
    expect(server.requests).toHaveLength(2);
    expect(server.requests[1]).toMatchObject({
      url: server.requests[0]?.url,
      body: server.requests[0]?.body,
    });
  });

  it('is retried after an incomplete response', async () => {
    respondInTurn(hangUpHalfway, succeed);
    await client.queues.list();
    expect(server.requests).toHaveLength(2);
  });

  it.each([408, 429, 502, 503, 504])('is retried after a %p', async (status) => {
    respondInTurn(refuse(status), refuse(status), succeed);
    await client.queues.list();
    expect(server.requests).toHaveLength(3);
  });

  it.each([400, 401, 403, 404, 409, 500])('is not retried after a %p', async (status) => {
    respondInTurn(refuse(status), succeed);
    await expect(client.queues.list()).rejects.toBeInstanceOf(SpoolProblem);
    expect(server.requests).toHaveLength(1);
  });

  it('waits as long as Retry-After asks', async () => {
    respondInTurn(refuse(503, 'unavailable', { 'retry-after': '1' }), succeed);
    const startedMs = performance.now();
    await client.queues.list();
    expect(performance.now() - startedMs).toBeGreaterThanOrEqual(999);
  });

  it('does not wait beyond its timeout', async () => {
    respondInTurn(refuse(503, 'unavailable', { 'retry-after': '60' }), succeed);
    await expect(client.queues.list({}, { timeoutMs: 5_000 })).rejects.toMatchObject({
      code: 'unavailable',
      retryAfterMs: 60_000,
    });
    expect(server.requests).toHaveLength(1);
  });

  it('fails with the last error after its retries', async () => {
    respondInTurn(hangUp);
    const limited = new SpoolClient({ url: server.url, retry: { ...quick, retries: 2 } });
    await expect(limited.queues.list()).rejects.toBeInstanceOf(SpoolConnectionError);
    expect(server.requests).toHaveLength(3);
  });

  it('ends at its timeout, retries included', async () => {
    respondInTurn(hangUp, () => undefined);
    await expect(client.queues.list({}, { timeoutMs: 2_000 })).rejects.toBeInstanceOf(SpoolTimeoutError);
    expect(server.requests).toHaveLength(2);
  });

  it('ends with the signal’s reason while it waits for a retry', async () => {
    const controller = new AbortController();
    respondInTurn((response) => {
      response.on('close', () => controller.abort(new Error('The program ends.')));
      response.destroy();
    });
    const slow = new SpoolClient({ url: server.url, retry: { initialDelayMs: 20_000, maxDelayMs: 20_000 } });
    await expect(slow.queues.list({}, { signal: controller.signal })).rejects.toThrow('The program ends.');
    expect(server.requests).toHaveLength(1);
  });

  it('is sent once when retries are off', async () => {
    respondInTurn(hangUp, succeed);
    const withoutRetries = new SpoolClient({ url: server.url, retry: false });
    await expect(withoutRetries.queues.list()).rejects.toBeInstanceOf(SpoolConnectionError);
    expect(server.requests).toHaveLength(1);
  });
});

describe('A call that is not idempotent', () => {
  it.each(Object.entries(notIdempotent))('(%s) is sent once', async (_, call) => {
    respondInTurn(hangUp, succeed);
    await expect(call()).rejects.toBeInstanceOf(SpoolConnectionError);
    expect(server.requests).toHaveLength(1);
  });
});

describe('An enqueue', () => {
  it('gets one generated key for all its attempts, on request and where it needs one', async () => {
    respondInTurn(hangUp, refuse(503), succeed);
    const { tasks } = client.child({ retry: { ...quick, idempotencyKeys: true } });
    await tasks.enqueue('orders', { payload: 1 });
    await tasks.enqueue('orders', { payload: 1 });
    await tasks.enqueue('orders', { payload: 1, dedupKey: 'a' });
    await tasks.enqueue('orders', { payload: 1 }, { headers: { 'Idempotency-Key': 'own' } });
    const [first, ...others] = server.requests.map(({ headers }) => headers['idempotency-key']);
    expect(others).toEqual([first, first, expect.any(String), undefined, 'own']);
    expect(others[2]).not.toBe(first);
  });

  it('is retried for as long as its timeout allows, also without a key while no connection is made', async () => {
    const gone = await startRecordingServer();
    await gone.stop();
    respondInTurn(succeed);
    let attempts = 0;
    const returning = client.child({
      fetch: (address, init) => fetch((attempts += 1) <= 8 ? gone.url : address, init),
    });
    await returning.tasks.enqueue('orders', { payload: 1 });
    expect([attempts, server.requests.length]).toEqual([9, 1]);
  });
});

describe('An enqueue with fetch', () => {
  const enqueue = (options: Partial<SpoolClientOptions> = {}, task = {}) =>
    client.child({ fetch, ...options }).tasks.enqueue('orders', { payload: 1, ...task });
  const keys = () => server.requests.map(({ headers }) => headers['idempotency-key']);

  it('is repeated at once with its key after a broken connection', async () => {
    respondInTurn(hangUp, hangUpHalfway, succeed);
    await enqueue({ retry: { initialDelayMs: 60_000, maxDelayMs: 60_000 } });
    expect(keys()).toEqual([expect.any(String), keys()[0], keys()[0]]);
  });

  it.each([
    [{}, 3, true],
    [{ retry: { retries: 1 } }, 2, true],
    [{ retry: { retries: 0 } }, 1, false],
    [{ retry: false }, 1, false],
    [{ retry: { idempotencyKeys: false } }, 1, false],
  ])('with %j gives up after %i breaks', async (options, requests, hasKey) => {
    respondInTurn(hangUp);
    await expect(enqueue(options)).rejects.toBeInstanceOf(SpoolConnectionError);
    expect(keys().map((key) => key !== undefined)).toEqual(Array.from({ length: requests }, () => hasKey));
  });

  it('is not repeated after a 503', async () => {
    respondInTurn(refuse(503), succeed);
    await expect(enqueue()).rejects.toMatchObject({ status: 503 });
  });

  it.each([refuse(429, 'rate_limited'), refuse(503)])(
    'reports the break if its repeat meets an outage',
    async (reply) => {
      respondInTurn(hangUp, reply, succeed);
      await expect(enqueue()).rejects.toBeInstanceOf(SpoolConnectionError);
    },
  );

  it('reports a refusal of its repeat', async () => {
    respondInTurn(hangUp, refuse(404, 'queue_not_found'));
    await expect(enqueue()).rejects.toMatchObject({ code: 'queue_not_found' });
  });

  it.each([
    [{ headers: { 'Idempotency-Key': 'own' } }, {}, 'own'],
    [{}, { dedupKey: 'a' }, undefined],
  ])('keeps all its retries with %j and %j', async (options, task, key) => {
    respondInTurn(hangUp, hangUp, hangUp, refuse(503), succeed);
    await enqueue(options, task);
    expect(keys()).toEqual([key, key, key, key, key]);
  });

  it('is still merged, and its batch has one key', async () => {
    respondInTurn(succeed, hangUp, succeed);
    const { tasks } = client.child({ fetch, mergeEnqueues: true });
    await Promise.all([1, 2, 3].map((payload) => tasks.enqueue('orders', { payload, threadId: 'ann' })));
    expect(server.requests.map(({ url }) => url.endsWith('/batch'))).toEqual([false, true, true]);
    expect(keys()).toEqual([expect.any(String), expect.any(String), keys()[1]]);
  });
});

describe('Connections', () => {
  it('carry 100 calls at once, and are reused', async () => {
    const callsAtOnce = 100;
    const waiting: (() => void)[] = [];
    const connections = new Set<unknown>();
    server.respondWith((response, request) => {
      connections.add(response.socket);
      waiting.push(() => succeed(response, request));
      if (waiting.length === callsAtOnce) for (const answer of waiting.splice(0)) answer();
    });
    for (let round = 0; round < 5; round += 1)
      await Promise.all(Array.from({ length: callsAtOnce }, () => client.queues.list()));
    // A call that is sent while the last response ends may open one more connection, once.
    expect(connections.size).toBeLessThanOrEqual(2 * callsAtOnce);
  }, 60_000);
});

describe('A jittered delay', () => {
  const growth = { initialMs: 100, maxMs: 1_000 };

  it.each([
    [1, 100],
    [2, 200],
    [3, 400],
    [5, 1_000],
    [2_000, 1_000],
  ])('after %p failures is at most %p ms and at least half of it', (failures, fullMs) => {
    expect(jitteredDelayMs(failures, growth, { random: 1 })).toBe(fullMs);
    expect(jitteredDelayMs(failures, growth, { random: 0 })).toBe(fullMs / 2);
  });

  it('is added to the delay that the server asked for', () => {
    expect(jitteredDelayMs(1, growth, { random: 0, retryAfterMs: 2_000 })).toBe(2_050);
  });
});
