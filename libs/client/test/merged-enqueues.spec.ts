import { AsyncLocalStorage } from 'node:async_hooks';
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { SpoolClient, SpoolConnectionError, SpoolProblem, SpoolTimeoutError } from '../src/index.js';
import { MemorySpool } from '../src/testing/memory-spool.js';
import {
  json,
  startRecordingServer,
  type RecordedRequest,
  type RecordingServer,
  type Reply,
} from './recording-server.js';

let server: RecordingServer;

const tasksOf = ({ body }: RecordedRequest) => body.tasks ?? [body];
const isBatch = ({ url }: RecordedRequest): boolean => url.endsWith('/batch');
const sent = () => server.requests.map((request) => tasksOf(request).map(({ payload }) => payload));

const store: Reply = (response, request) => {
  const tasks = tasksOf(request).map(({ payload, threadId = null }) => {
    return { id: '1', queue: 'orders', threadId, state: 'ENQUEUED', maxAttempts: 1, payload };
  });
  json(201, isBatch(request) ? { tasks } : tasks[0])(response, request);
};
const refuse = (status: number, code: string): Reply =>
  json(status, { type: 'about:blank', title: code, status, code, detail: code, requestId: 'r' });
const lose: Reply = (response) => void response.destroy();
const ignore: Reply = () => undefined;

/** Gives batches these replies in turn, and stores everything else. */
const replyToBatches = (...replies: Reply[]): void =>
  server.respondWith((response, request) =>
    ((isBatch(request) && replies.shift()) || store)(response, request),
  );

beforeEach(async () => {
  server = await startRecordingServer();
  server.respondWith(store);
});
afterEach(() => {
  jest.restoreAllMocks();
  return server.stop();
});

const quick = { initialDelayMs: 1 };
const clientWith = (options = {}) => new SpoolClient({ url: server.url, retry: quick, ...options });
const range = (count: number): number[] => Array.from({ length: count }, (_, index) => index);

/** Makes calls in one turn; returns the payload of each result, or the error. */
const burst = (client: SpoolClient, count: number, fieldsOf = (_index: number) => ({})) =>
  Promise.all(
    range(count).map((payload) =>
      client.tasks.enqueue('orders', { payload, ...fieldsOf(payload) }).then(
        (task) => task.payload,
        (error) => error,
      ),
    ),
  );
const inThread = () => ({ threadId: 't' });

describe('Concurrent enqueues', () => {
  it('are refused together by a full queue, also after a lost response', async () => {
    replyToBatches(lose, refuse(409, 'queue_full'));
    expect(await burst(clientWith({ retry: { ...quick, idempotencyKeys: true } }), 3)).toMatchObject([
      0,
      { code: 'queue_full' },
      { code: 'queue_full' },
    ]);
    expect(sent()).toEqual([[0], [1, 2], [1, 2]]);
  });

  it('share a request, and each gets its own result in its own context', async () => {
    const client = clientWith();
    const context = new AsyncLocalStorage<number>();
    const results = range(5).map((payload) =>
      context.run(payload, async () => [
        (await client.tasks.enqueue('orders', { payload })).payload,
        context.getStore(),
      ]),
    );
    expect(await Promise.all(results)).toEqual(range(5).map((index) => [index, index]));
    expect(server.requests).toHaveLength(2);
  });

  it('are separate requests when each waits for the one before, or has a queue of its own', async () => {
    const { tasks } = clientWith();
    for (const payload of range(3)) await tasks.enqueue('orders', { payload });
    await Promise.all(range(4).map((payload) => tasks.enqueue(`queue-${payload}`, { payload })));
    expect(server.requests.map(isBatch)).toEqual(range(7).map(() => false));
  });

  it('send each task as it was at its call, and refuse what JSON loses alone', async () => {
    const { tasks } = clientWith();
    const task = { payload: { count: 0 }, threadId: 't' };
    const calls = [0, 1, Number.NaN, 3].map((count) => {
      task.payload.count = count;
      return tasks.enqueue('orders', task).catch((error) => error.path);
    });
    task.payload.count = 9;
    expect((await Promise.all(calls))[2]).toBe('/payload/count');
    expect(sent()).toEqual([[{ count: 0 }], [{ count: 1 }, { count: 3 }]]);
  });

  it('fill a request with 100 calls or 256 KiB at most', async () => {
    await burst(clientWith(), 251, inThread);
    expect(sent().map(({ length }) => length)).toEqual([1, 100, 100, 50]);
    expect(sent().flat()).toEqual(range(251));
    server.requests.length = 0;
    const sizes = [0, 60_000, 80_000, 50_000, 30_000, 1_100_000, 0, 0];
    const results = await burst(clientWith(), 8, (index) => ({
      payload: 'é'.repeat(sizes[index]),
      ...inThread(),
    }));
    expect(results[5]).toMatchObject({ code: 'payload_too_large' });
    expect(sent().map(({ length }) => length)).toEqual([1, 1, 1, 2, 2]);
  });

  it('divide themselves between two requests, unless they are of one thread', async () => {
    await burst(clientWith(), 64);
    expect(
      sent()
        .map(({ length }) => length)
        .sort((left, right) => left - right),
    ).toEqual([1, 31, 32]);
    server.requests.length = 0;
    await burst(clientWith(), 64, inThread);
    expect(sent().map(({ length }) => length)).toEqual([1, 63]);
  });

  it('keep the order of a thread across calls that are not merged, and across rights to a retry', async () => {
    const { tasks } = clientWith();
    const task = (payload: number, more = {}) => ({ payload, threadId: 't', ...more });
    await Promise.all([
      tasks.enqueue('orders', task(0)),
      tasks.enqueue('orders', task(1)),
      tasks.enqueue('orders', task(2), { headers: { 'x-request-id': 'mine' } }),
      tasks.enqueue('orders', task(3)),
      tasks.enqueue('orders', task(4, { dedupKey: 'a' })),
      tasks.enqueue('orders', task(5, { dedupKey: 'b' })),
      tasks.enqueue('orders', task(6, { dedupKey: 'b', dedupMode: 'replace' })),
      tasks.enqueue('orders', task(7)),
    ]);
    expect(sent()).toEqual([[0], [1], [2], [3], [4, 5], [6], [7]]);
    expect(server.requests[2]?.headers['x-request-id']).toBe('mine');
  });

  it('pass requests that hang, except in their threads, where they can be aborted', async () => {
    const { tasks } = clientWith();
    server.respondWith((response, request) =>
      (request.body.payload === 'hangs' ? ignore : store)(response, request),
    );
    for (const threadId of ['a', 'b'])
      void tasks.enqueue('orders', { payload: 'hangs', threadId }).catch(() => undefined);
    const controller = new AbortController();
    const behind = tasks.enqueue(
      'orders',
      { payload: 'behind', threadId: 'a' },
      { signal: controller.signal },
    );
    const late = tasks
      .enqueue('orders', { payload: 'late', threadId: 'a' }, { timeoutMs: 1 })
      .catch((error) => error);
    await tasks.enqueue('orders', { payload: 'passes', threadId: 'c' });
    controller.abort('enough');
    await expect(behind).rejects.toBe('enough');
    expect(await late).toBeInstanceOf(SpoolTimeoutError);
    expect(sent().flat()).toEqual(['hangs', 'hangs', 'passes']);
  });

  it('each time out with an error of their own', async () => {
    replyToBatches(ignore);
    const [, ...errors] = await burst(clientWith({ timeoutMs: 500 }), 4);
    expect(errors.map((error) => error instanceof SpoolTimeoutError && error.timeoutMs)).toEqual([
      500, 500, 500,
    ]);
    expect(new Set(errors).size).toBe(3);
  });
});

describe('A merged request', () => {
  const withKeys = { retry: { ...quick, idempotencyKeys: true } };

  it.each([400, 403, 404, 405, 406, 409, 413, 418, 422, 451, 499])(
    'is sent again as separate calls, in order, after a page of status %i',
    async (status) => {
      replyToBatches(json(status, 'A gateway refuses this.'));
      expect(await burst(clientWith(), 4, inThread)).toEqual(range(4));
      expect(sent()).toEqual([[0], [1, 2, 3], [1], [2], [3]]);
    },
  );

  it.each([
    [lose, SpoolConnectionError],
    [refuse(503, 'unavailable'), SpoolProblem],
    [refuse(500, 'internal_error'), SpoolProblem],
    [refuse(401, 'unauthenticated'), SpoolProblem],
    [json(201, { tasks: [] }), SpoolProblem],
  ])(
    'is not repeated after another failure, and each call gets a copy of the error (%#)',
    async (reply, errorClass) => {
      replyToBatches(reply);
      const [, first, second] = await burst(clientWith(), 3, inThread);
      expect([first, second]).toEqual([expect.any(errorClass), expect.any(errorClass)]);
      expect(first).not.toBe(second);
      expect(sent()).toEqual([[0], [1, 2]]);
    },
  );

  it.each([200, 401, 408, 429, 500, 502, 503])(
    'with dedup keys fails only the call whose body keeps getting a %i',
    async (status) => {
      server.respondWith((response, request) =>
        (tasksOf(request).some(({ payload }) => payload === 2) ? json(status, 'No.') : store)(
          response,
          request,
        ),
      );
      const client = clientWith({ retry: { ...quick, retries: 5 } });
      const results = await burst(client, 4, (index) => ({ dedupKey: `k${index}`, ...inThread() }));
      expect(results).toMatchObject([0, 1, { status }, 3]);
      expect(server.requests.filter(isBatch).length).toBeLessThanOrEqual(3);
    },
  );

  it('is repeated after a rate limit, and may be separated then', async () => {
    replyToBatches(refuse(429, 'rate_limited'), refuse(404, 'not_found'));
    expect(await burst(clientWith(), 3, inThread)).toEqual(range(3));
    expect(sent()).toEqual([[0], [1, 2], [1, 2], [1], [2]]);
  });

  it('leaves out a call whose time ends before the rate limit does', async () => {
    const { tasks } = clientWith({ timeoutMs: 30_000 });
    const first = new Promise<() => void>((resolve) => {
      server.respondWith((response, request) => resolve(() => store(response, request)));
    });
    const calls = range(2).map((payload) =>
      tasks.enqueue('orders', { payload, ...inThread() }).catch((error) => error.code),
    );
    const respond = await first;
    const now = performance.now.bind(performance);
    jest.spyOn(performance, 'now').mockImplementation(() => now() + 30_000);
    const later = tasks.enqueue('orders', { payload: 2, ...inThread() });
    replyToBatches(refuse(429, 'rate_limited'));
    respond();
    expect([await calls[1], (await later).payload]).toEqual(['rate_limited', 2]);
    expect(sent()).toEqual([[0], [1, 2], [2]]);
  });

  it('has one Idempotency-Key for all its sendings', async () => {
    replyToBatches(lose, lose);
    expect(await burst(clientWith(withKeys), 3, inThread)).toEqual(range(3));
    const [alone, ...keys] = server.requests.map(({ headers }) => headers['idempotency-key']);
    expect(keys).toEqual([keys[0], keys[0], keys[0]]);
    expect(keys[0]).not.toBe(alone);
  });

  it.each([
    [refuse(400, 'validation_failed'), { name: 'SpoolConnectionError' }],
    [json(413, 'A gateway refuses this.'), { name: 'SpoolConnectionError' }],
    [refuse(403, 'forbidden'), { code: 'forbidden' }],
    [refuse(404, 'queue_not_found'), { code: 'queue_not_found' }],
  ])('is not separated when an earlier sending may have been stored (%#)', async (reply, error) => {
    replyToBatches(lose, reply);
    expect(await burst(clientWith(withKeys), 3, inThread)).toMatchObject([0, error, error]);
    expect(sent()).toEqual([[0], [1, 2], [1, 2]]);
  });
});

describe('The option mergeEnqueues', () => {
  const middleware = [(_call, next) => next()];
  const ownFetch: typeof fetch = (address, init) => fetch(address, init);

  it.each([
    [{ mergeEnqueues: false }, false],
    [{ middleware }, false],
    [{ fetch: ownFetch }, false],
    [{ headers: { 'Idempotency-Key': 'mine' }, mergeEnqueues: true }, false],
    [{ headers: { 'x-tenant': 'a' } }, true],
    [{ middleware, mergeEnqueues: true }, true],
    [{ fetch: ownFetch, mergeEnqueues: true }, true],
  ])('with %j merges: %s', async (options, merges) => {
    expect(await burst(clientWith().child(options), 5)).toEqual(range(5));
    expect(server.requests.some(isBatch)).toBe(merges);
  });

  it('shows middleware the batch, and works with a MemorySpool', async () => {
    const memory = new MemorySpool({ queues: { orders: {} } });
    const bodies: unknown[] = [];
    const client = memory.client.child({
      mergeEnqueues: true,
      middleware: [({ body }, next) => (bodies.push(body), next())],
    });
    const results = await burst(client, 4, (index) => ({ threadId: 't', priority: index === 2 ? 10 : 1 }));
    expect(results).toMatchObject([0, 1, { errors: [{ path: '/priority' }] }, 3]);
    expect(bodies[1]).toMatchObject({ tasks: [{ payload: 1 }, { payload: 2 }, { payload: 3 }] });
    expect(memory.tasks().map(({ payload }) => payload)).toEqual([0, 1, 3]);
  });
});
