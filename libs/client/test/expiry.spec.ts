import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { z } from 'zod';
import { defineJobs, Worker, type Handlers, type NewTask, type WorkerBehaviour } from '../src/index.js';
import { MemorySpool } from '../src/testing/memory-spool.js';

jest.setTimeout(30_000);

let memory: MemorySpool;
let worker: Worker | undefined;

beforeEach(() => {
  memory = new MemorySpool({ queues: { codes: {}, late: { ttlMs: 1_000 } }, now: new Date(0) });
});
afterEach(async () => {
  await worker?.stop({ graceMs: 0 });
  jest.restoreAllMocks();
});

const configure = (configuration: Parameters<MemorySpool['client']['queues']['put']>[1]) =>
  memory.client.queues.put('codes', configuration);
const enqueue = async (...tasks: Partial<NewTask>[]) => {
  const batch = tasks.map((task, payload) => ({ payload, ...task }));
  return (await memory.client.tasks.enqueueBatch('codes', batch)).tasks.map(({ id }) => id);
};
const dequeue = async (lookahead = 0) => {
  const [task] = (await memory.client.tasks.dequeue('codes', { workerId: 'w', lookahead })).tasks;
  if (task === undefined) throw new Error('No task is ready.');
  return task;
};
const work = async (handlers: Handlers, more: Partial<WorkerBehaviour> = {}): Promise<void> => {
  worker = new Worker({ client: memory.client, queue: 'codes', handlers, ...more });
  await worker.start();
  await memory.drain({ queue: 'codes' });
};
const outcomes = () =>
  memory.tasks('codes').map(({ state, error }) => (state === 'DEAD' ? error?.type : state));
const expiries = (queue = 'codes') =>
  memory.tasks(queue).map(({ expiresAt }) => (expiresAt === undefined ? null : Date.parse(expiresAt)));

describe('Expiry in memory', () => {
  it.each(['die', 'cancel'] as const)('marks and lists the tasks that expired with %s', async (onExpiry) => {
    await configure({ onExpiry });
    const [late, other] = await enqueue({ ttlMs: 1 }, {});
    memory.advance(1);
    expect((await memory.client.tasks.list({ expired: true })).items).toMatchObject([
      { id: late, expired: true },
    ]);
    expect((await memory.client.tasks.list({ expired: false })).items).toMatchObject([{ id: other }]);
  });

  it('counts from the time at which a task is first due, with the default of its queue', async () => {
    await enqueue({});
    await configure({ ttlMs: 500 });
    memory.advance(100);
    await enqueue(
      {},
      { ttlMs: 50, delayMs: 1_000 },
      { ttlMs: 50, scheduledAt: new Date(0) },
      { expiresAt: new Date(9_000) },
    );
    expect(expiries()).toEqual([null, 600, 1_150, 150, 9_000]);
    await expect(enqueue({ ttlMs: Infinity })).rejects.toThrow(RangeError);
    await expect(enqueue({ expiresAt: new Date(Number.NaN) })).rejects.toThrow(RangeError);
    await expect(enqueue({ ttlMs: 1, expiresAt: new Date(1) })).rejects.toMatchObject({ status: 400 });
  });

  it('ends waiting tasks on time, also in a paused queue and a held thread, but no running task', async () => {
    await enqueue(
      { ttlMs: 100 },
      { ttlMs: 100 },
      { ttlMs: 100, threadId: 'ann' },
      { expiresAt: new Date(0) },
    );
    const { id, leaseToken } = await dequeue();
    await memory.client.queues.pause('codes');
    await memory.client.threads.hold('ann', { reason: 'Audit.' });
    memory.advance(99);
    expect(outcomes()).toEqual(['IN_PROGRESS', 'ENQUEUED', 'ENQUEUED', 'EXPIRED']);
    memory.advance(1);
    await memory.client.tasks.complete(id, { leaseToken });
    expect(outcomes()).toEqual(['COMPLETED', 'EXPIRED', 'EXPIRED', 'EXPIRED']);
    expect(memory.tasks()[1]).toMatchObject({ attempt: 0, history: [] });
  });

  it('ends a task that waits for its retry, and keeps its failures', async () => {
    await enqueue({ ttlMs: 100 });
    await work(() => Promise.reject(new Error('Busy.')));
    memory.advance(60_000);
    await memory.drain();
    expect(memory.tasks()).toMatchObject([
      { attempt: 1, error: { type: 'EXPIRED' }, history: [{ error: { message: 'Busy.' } }] },
    ]);
  });

  it('cancels where the queue says so, which blocks a join', async () => {
    await configure({ onExpiry: 'cancel', onDeath: 'hold', retention: { completedMs: 0 } });
    const batch = [{ payload: 1, ttlMs: 100, threadId: 'ann' }];
    const { join } = await memory.client.tasks.enqueueJoin('codes', batch, {
      task: { payload: 2, ttlMs: 5_000 },
    });
    memory.advance(1_000);
    expect(outcomes()).toEqual(['CANCELLED']);
    await memory.client.joins.close(join.id);
    expect([outcomes(), expiries()]).toEqual([
      ['CANCELLED', 'ENQUEUED'],
      [100, 6_000],
    ]);
    expect(memory.tasks()[1]?.join?.counts).toMatchObject({ removed: 1, dead: 0 });
  });

  it('lets a task die only as the head of a thread that its death holds', async () => {
    await configure({ onDeath: 'hold' });
    await enqueue({ threadId: 'ann' }, { threadId: 'ann', ttlMs: 100 }, { threadId: 'ann', ttlMs: 100 });
    const { id, leaseToken } = await dequeue();
    memory.advance(200);
    expect(outcomes()).toEqual(['IN_PROGRESS', 'ENQUEUED', 'ENQUEUED']);
    const { tasks } = await memory.client.tasks.exchange('codes', {
      complete: [{ id, leaseToken }],
      dequeue: { workerId: 'w' },
    });
    expect([tasks, outcomes()]).toEqual([[], ['COMPLETED', 'EXPIRED', 'ENQUEUED']]);
    await expect(memory.client.threads.release('ann')).rejects.toMatchObject({ code: 'conflict' });
    await memory.client.threads.resolve('ann', { action: 'skip' });
    expect(outcomes()).toEqual(['COMPLETED', 'EXPIRED', 'EXPIRED']);
  });

  it('reserves no member that could expire, and passes over those that a lease lists', async () => {
    await configure({ lookahead: 10 });
    await enqueue(...[9_000, 9_000, 500, 9_000].map((ttlMs) => ({ ttlMs, threadId: 'ann' })));
    const { id, leaseToken, reservation } = await dequeue(10);
    expect(reservation).toMatchObject([{ payload: 1, expiresAt: new Date(9_000).toISOString() }]);
    memory.advance(9_000);
    expect(outcomes()).toEqual(['IN_PROGRESS', 'ENQUEUED', 'EXPIRED', 'EXPIRED']);
    await memory.client.tasks.release(id, { leaseToken });
    expect(outcomes()).toEqual(['EXPIRED', 'EXPIRED', 'EXPIRED', 'EXPIRED']);
  });

  it('is not given to a restarted or forwarded task, and is set anew by a replacement', async () => {
    await configure({ ttlMs: 100 });
    const ids = await enqueue({ expiresAt: new Date(100) });
    memory.advance(100);
    await memory.client.deadTasks.restart({ ids });
    await configure({ ttlMs: 100, deadLetter: { mode: 'forward', queue: 'late' } });
    await enqueue({ dedupKey: 'a', dedupMode: 'replace' });
    memory.advance(50);
    await enqueue({ dedupKey: 'a', dedupMode: 'replace' });
    expect(expiries()).toEqual([100, null, 250]);
    memory.advance(100);
    expect(expiries('late')).toEqual([null]);
    expect(memory.tasks('late')[0]?.deadLetter?.error.type).toBe('EXPIRED');
  });
});

describe('A worker and expiry', () => {
  it('runs a task in its last millisecond by Spool’s clock, and passes expiries on', async () => {
    const jobs = defineJobs({ send: { payload: z.null() } });
    await jobs.queue(memory.client, 'codes').enqueue('send', null, { ttlMs: 300_000 });
    memory.advance(299_999);
    await work(
      jobs.handlers({
        send: (task) => task.followUp({ queue: 'late', payload: null, expiresAt: task.expiresAt }),
      }),
    );
    expect([outcomes(), expiries('late')]).toEqual([['COMPLETED'], [300_000]]);
  });

  it.each([
    { clock: 'far ahead', wallMs: 1e12, configuration: {} },
    { clock: 'far behind', wallMs: -1e12, configuration: {} },
    { clock: 'right, and maxRunMs shortens leases', wallMs: 0, configuration: { maxRunMs: 5_000 } },
  ])(
    'starts no task that has expired in its hands, with a clock that is $clock',
    async ({ wallMs, configuration }) => {
      let elapsedMs = 0;
      jest.spyOn(performance, 'now').mockImplementation(() => elapsedMs);
      jest.spyOn(Date, 'now').mockImplementation(() => wallMs + elapsedMs);
      await configure(configuration);
      await enqueue({}, { ttlMs: 300 }, { ttlMs: 900 });
      const ran: unknown[] = [];
      await work(({ payload }) => {
        ran.push(payload);
        if (payload !== 0) return;
        // A handler that computes keeps the other tasks of its response waiting.
        elapsedMs += 300;
        memory.advance(300);
      });
      expect([ran, outcomes()]).toEqual([
        [0, 2],
        ['COMPLETED', 'EXPIRED', 'COMPLETED'],
      ]);
      expect(memory.tasks().map(({ attempt }) => attempt)).toEqual([1, 0, 1]);
    },
  );
});

describe('The outbox of a MemorySpool', () => {
  it('counts a ttlMs on the clock of the MemorySpool', async () => {
    memory = new MemorySpool({ queues: { codes: {} }, now: new Date('2040-01-01T00:00:00Z') });
    await memory.outbox.enqueue({}, 'codes', { payload: 1, ttlMs: 1_000 });
    expect(memory.tasks()).toMatchObject([{ state: 'ENQUEUED', expiresAt: '2040-01-01T00:00:01.000Z' }]);
  });
});
