// @nightly It waits for real timeouts.
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { connect, type Socket } from 'node:net';
import { describe, expect, it } from '@jest/globals';
import { newTask, type Problem } from '@spool/contracts';
import type { ApiResponse, Call } from '@spool/test-bed/caller.js';
import { callerForQueues } from '@spool/test-bed/support/callers.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { FrozenTransactions } from '@spool/test-bed/support/database-faults.js';
import { eventually, sweepOnce, until } from '@spool/test-bed/support/eventually.js';
import { setUpProcesses } from '@spool/test-bed/support/replicas.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { repeat, TaskCalls, untilWaiting } from '@spool/test-bed/support/task-calls.js';
import { enqueueServiceOver } from '../support/enqueue-service.js';
import { LoadShedder } from '../../src/http/load-shedder.js';
import { testAuditContext } from '../support/test-caller.js';
import { openRaw, rawPost } from '../support/fuzz-requests.js';

const spool = setUpSpool({ atEnd: expectConsistent });
const tasks = new TaskCalls(spool.call);

const dequeueBytes = (queue: string): string =>
  rawPost(
    spool.apiKey,
    `/v1/queues/${queue}/dequeue`,
    JSON.stringify({ workerId: 'pipelined', waitMs: 20_000 }),
  );

const load = (): LoadShedder => spool.application.app.get(LoadShedder);

const untilOpen = (requests: number): Promise<true> =>
  until(`${requests} open requests`, () => load().openRequests === requests);

/** Collects the text that a socket receives; returns its getter. */
const collect = (socket: Socket): (() => string) => {
  let text = '';
  socket.on('data', (chunk) => (text += chunk.toString('utf8')));
  return () => text;
};

const statesIn = async (queue: string) =>
  (await tasks.tasks({ queue })).map(({ state, attempt }) => [state, attempt]);

describe('A request', () => {
  it('releases the bytes of its body after the response', async () => {
    await tasks.makeQueue();
    await untilOpen(0);
    expect(load().heldBytes).toBe(0);
  });
});

describe('A dequeue behind another one on its connection', () => {
  it('gets nothing when the connection has died, and leaves nothing behind', async () => {
    const [first, second] = [await tasks.makeQueue(), await tasks.makeQueue({ maxAttempts: 1 })];
    const socket = openRaw(spool.url, dequeueBytes(first) + dequeueBytes(second) + dequeueBytes(second));
    await untilWaiting(spool, first);
    await untilOpen(3);
    socket.destroy();
    await untilOpen(0);
    await tasks.enqueue(second);
    expect(await statesIn(second)).toEqual([['ENQUEUED', 0]]);
    expect(await tasks.dequeue(second, { max: 1 })).toHaveLength(1);
  });

  it('claims nothing before its response can be sent', async () => {
    const [first, second] = [await tasks.makeQueue(), await tasks.makeQueue()];
    await tasks.enqueue(second);
    const socket = openRaw(spool.url, dequeueBytes(first) + dequeueBytes(second));
    const received = collect(socket);
    await untilWaiting(spool, first);
    await untilOpen(2);
    expect(await statesIn(second)).toEqual([['ENQUEUED', 0]]);
    await tasks.enqueue(first, { payload: 'of the first' });
    await until(
      'both responses',
      () => received().split('HTTP/1.1 200 OK').length === 3 && received().includes('of the first'),
    );
    expect(await statesIn(second)).toEqual([['IN_PROGRESS', 1]]);
    socket.destroy();
  });
});

describe('One connection', () => {
  it('has one waiting place, and sixteen requests open at once; more get 429', async () => {
    const queue = await tasks.makeQueue();
    const socket = openRaw(spool.url, dequeueBytes(queue).repeat(18));
    const received = collect(socket);
    await untilWaiting(spool, queue);
    await untilOpen(16);
    await tasks.enqueueBatch(queue, repeat(16));
    await eventually('every response', () => (received().split('HTTP/1.1 ').length === 19 ? true : null));
    expect(received().split('HTTP/1.1 200 ')).toHaveLength(17);
    expect(received().split('HTTP/1.1 429 ')).toHaveLength(3);
    expect(received()).toContain('One connection may have 16 requests without a response');
    socket.destroy();
    await untilOpen(0);
  });
});

const answersTo = <Body>(
  times: number,
  attempt: () => Promise<ApiResponse<Body>>,
): Promise<ApiResponse<Body>[]> => Promise.all(Array.from({ length: times }, attempt));

const tryOften = async (times: number, attempt: () => Promise<ApiResponse<unknown>>): Promise<number[]> =>
  (await answersTo(times, attempt)).map(({ status }) => status);

const refusedOf = (statuses: readonly number[]): number => statuses.filter((status) => status === 429).length;

const settle = (call: Call) => () =>
  call('POST', '/v1/tasks/complete', { items: [{ id: '1', leaseToken: '1' }] });

describe('A limit of requests a second', () => {
  const perCaller = setUpSpool({ environment: { SPOOL_REQUESTS_PER_CALLER: '2' } });
  const perAddress = setUpSpool({ environment: { SPOOL_REQUESTS_PER_ADDRESS: '2' } });

  it('of a caller rejects only that caller, with Retry-After, and not its settling', async () => {
    const eager = await callerForQueues(perCaller, ['*']);
    const answers = await answersTo(60, () => eager<Problem>('GET', '/v1/queues'));
    const [refused] = answers.filter(({ status }) => status === 429);
    expect(refused?.body.code).toBe('rate_limited');
    expect(refused?.body.detail).toContain('2 requests per second');
    expect(Number(refused?.headers.get('retry-after'))).toBeGreaterThanOrEqual(1);
    expect(Object.fromEntries(refused?.headers ?? [])).toMatchObject({
      'ratelimit-limit': '2',
      'ratelimit-remaining': '0',
      'ratelimit-reset': '1',
    });
    expect(answers.map(({ headers }) => headers.get('ratelimit-remaining'))).toContain('1');
    expect(await tryOften(2, settle(eager))).toEqual([200, 200]);
    expect((await perCaller.call('GET', '/v1/queues')).status).toBe(200);
  });

  it('of an address counts anonymous requests, but not the health probes', async () => {
    const statuses = await tryOften(60, () => perAddress.callAnonymously('GET', '/v1/queues'));
    expect(refusedOf(statuses)).toBeGreaterThan(0);
    expect(new Set(statuses)).toEqual(new Set([401, 429]));
    expect(refusedOf(await tryOften(60, () => perAddress.call('GET', '/v1/queues')))).toBeGreaterThan(0);
    const probes = await tryOften(60, () => perAddress.callAnonymously('GET', '/health/live'));
    expect(refusedOf(probes)).toBe(0);
    expect(await tryOften(2, settle(perAddress.call))).toEqual([200, 200]);
  });

  it('is off by default', async () => {
    expect(refusedOf(await tryOften(300, () => spool.call('GET', '/v1/workers')))).toBe(0);
  });
});

describe('A replica whose connections are all in use', () => {
  const poolSize = 2;
  const workers = 200;
  const small = setUpSpool({
    atEnd: expectConsistent,
    environment: { SPOOL_DATABASE_POOL_SIZE: String(poolSize) },
  });
  const here = new TaskCalls(small.call);

  /** Begins a batch that keeps its connection until the returned function is called. */
  const beginSlowBatch = async (queue: string): Promise<() => Promise<unknown>> => {
    const transactions = new FrozenTransactions(small);
    const batch = [1, 2].map((payload) => newTask.parse({ payload }));
    const enqueued = enqueueServiceOver(transactions).enqueue(queue, batch, testAuditContext());
    await transactions.freeze.received;
    return () => {
      transactions.thaw.send();
      return enqueued;
    };
  };

  it('accepts the keepalives of 200 workers, so that no lease lapses', async () => {
    const queue = await here.makeQueue({ keepaliveTimeoutMs: 600_000 });
    await here.enqueueBatch(queue, repeat(workers));
    const held = await here.dequeue(queue, { max: workers });
    // No cache has this key yet.
    const worker = new TaskCalls(await callerForQueues(small, [queue], ['work']));
    const slowQueues = await Promise.all(Array.from({ length: poolSize }, () => here.makeQueue()));
    const endings = await Promise.all(slowQueues.map(beginSlowBatch));

    const beats = held.map((lease) => worker.keepalive([lease], { extendMs: 3_600_000 }));
    const results = await Promise.all(beats).finally(() => Promise.all(endings.map((end) => end())));
    expect(results.flat().map(({ status }) => status)).toEqual(Array(workers).fill('ok'));

    // The leases of the dequeue end in this time.
    await small.database.write((sql) =>
      sql.change('UPDATE leases SET expires_at = expires_at - INTERVAL 11 MINUTE'),
    );
    await sweepOnce(small);
    expect((await here.complete(held)).map(({ status }) => status)).toEqual(Array(workers).fill('ok'));
  });
});

describe('A thousand callers that connect while a replica is stopped', () => {
  const startProcess = setUpProcesses(spool);

  it('are accepted, and get their responses later', async () => {
    const mostOfTheSystem = Number(await readFile('/proc/sys/net/core/somaxconn', 'utf8'));
    const replica = await startProcess();
    replica.signal('SIGSTOP');
    const sockets = Array.from({ length: Math.min(1_000, mostOfTheSystem) }, () =>
      connect(replica.port, '127.0.0.1'),
    );
    await Promise.all(sockets.map((socket) => once(socket, 'connect')));
    replica.signal('SIGCONT');
    const answers = sockets.map(async (socket) => {
      socket.write('GET /health/live HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n');
      const [answer] = await once(socket, 'data');
      return String(answer).slice(0, 'HTTP/1.1 200'.length);
    });
    expect(new Set(await Promise.all(answers))).toEqual(new Set(['HTTP/1.1 200']));
    for (const socket of sockets) socket.destroy();
  });
});
