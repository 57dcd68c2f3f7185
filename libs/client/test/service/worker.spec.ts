import { once } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { describe, expect, it } from '@jest/globals';
import {
  type Handlers,
  HandlerTimeoutError,
  LeaseLostError,
  NonRetryableError,
  RetryAfterError,
  SpoolClient,
  Worker,
  type WorkerMetric,
  WorkerStoppedError,
} from '@spool/client';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { eventually, makeSignal, until } from '@spool/test-bed/support/eventually.js';
import { repeat } from '@spool/test-bed/support/task-calls.js';
import { setUpWorkers, untilSettled } from '@spool/test-bed/support/worker-processes.js';

const { spool, here, makeClient, startWorker } = setUpWorkers();

describe('A worker', () => {
  it('runs tasks and stores their results', async () => {
    const queue = await here.makeQueue();
    const { record } = startWorker(queue, (task) => ({ twice: Number(task.payload) * 2 }));
    const { id } = await here.enqueue(queue, { payload: 21 });

    await untilSettled(record, 1);

    expect(await here.task(id)).toMatchObject({ state: 'COMPLETED', attempt: 1, result: { twice: 42 } });
    expect(record).toMatchObject({ failed: [], leaseLost: [], error: [] });
  });

  it('runs two thousand tasks of fifty threads, each thread in single file and in order @nightly', async () => {
    const queue = await here.makeQueue();
    const threads = 50;
    const tasks = Array.from({ length: 2_000 }, (_, index) => ({
      threadId: `${queue}-${index % threads}`,
      payload: index,
    }));
    for (let first = 0; first < tasks.length; first += 1_000)
      await here.enqueueBatch(queue, tasks.slice(first, first + 1_000));
    const running = new Set<string | null>();
    const seen = new Map<string | null, number[]>();
    const metrics: WorkerMetric[] = [];
    let overlaps = 0;
    const handle: Handlers = async ({ threadId, payload }) => {
      if (running.has(threadId)) overlaps += 1;
      running.add(threadId);
      seen.set(threadId, [...(seen.get(threadId) ?? []), Number(payload)]);
      await Promise.resolve();
      running.delete(threadId);
    };

    const workers = [1, 2].map(() =>
      startWorker(queue, handle, { concurrency: 40, onMetric: (metric) => metrics.push(metric) }),
    );
    await until(
      'all settled',
      () => workers.reduce((sum, { record }) => sum + record.settled.length, 0) >= tasks.length,
    );

    expect(overlaps).toBe(0);
    expect(seen.size).toBe(threads);
    for (const order of seen.values()) expect(order).toEqual(order.toSorted((a, b) => a - b));
    expect([...seen.values()].flat()).toHaveLength(tasks.length);
    const exchanges = metrics.filter(({ name }) => name === 'exchange');
    expect(exchanges.length).toBeLessThan(tasks.length / 4);
  });

  it('runs a thread with one round trip a task', async () => {
    const queue = await here.makeQueue();
    const length = 40;
    await here.enqueueBatch(queue, repeat(length, { threadId: queue }));
    const metrics: WorkerMetric[] = [];
    const { record } = startWorker(queue, () => undefined, { onMetric: (metric) => metrics.push(metric) });

    await untilSettled(record, length);

    const exchanges = metrics.flatMap((metric) => (metric.name === 'exchange' ? [metric] : []));
    expect(exchanges).toHaveLength(length);
    expect(exchanges.reduce((sum, { settled }) => sum + settled, 0)).toBe(length);
    // The first task came by a poll, all others with the settling of the one before.
    expect(exchanges.reduce((sum, { taken }) => sum + taken, 0)).toBe(length - 1);
  });

  it('runs no more tasks than its concurrency', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, repeat(30));
    let running = 0;
    let most = 0;
    const { record } = startWorker(
      queue,
      async () => {
        running += 1;
        most = Math.max(most, running);
        await pause(2);
        running -= 1;
      },
      { concurrency: 3 },
    );

    await untilSettled(record, 30);

    expect(most).toBe(3);
  });

  it('keeps a type within its own concurrency, and runs other types past its backlog', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(queue, [...repeat(12, { type: 'video' }), ...repeat(5, { type: 'mail' })]);
    const { received: gate, send: open } = makeSignal();
    const handlers = { video: { handle: () => gate, concurrency: 2 }, mail: () => undefined };
    const { worker, record } = startWorker(queue, handlers, { concurrency: 4 });

    await untilSettled(record, 5);
    await eventually('running videos', () => worker.counts.running >= 2 || null);
    expect(worker.counts).toMatchObject({ running: 2, waiting: 0 });

    const other = startWorker(queue, { ...handlers, '*': () => undefined }, { concurrency: 4 });
    await eventually('taken videos', () => other.record.taken[0] ?? null);
    expect(other.worker.counts).toMatchObject({ running: 2, waiting: 2 });
    open();
    await other.worker.stop();
    await untilSettled(record, 17 - other.record.completed.length);
  });

  it('emits idle once', async () => {
    const queue = await here.makeQueue();
    const { record } = startWorker(queue, () => undefined);
    await here.enqueue(queue);
    await untilSettled(record, 1);

    await eventually('idleness', () => record.idle[0] ?? null);

    expect(record.idle).toEqual([{ queue }]);
  });
});

describe('A handler', () => {
  it('that throws fails the attempt with the type, message and stack of its error', async () => {
    const queue = await here.makeQueue({ backoff: { type: 'fixed', initialMs: 0 } });
    class NoRoute extends Error {}
    const { id } = await here.enqueue(queue, { maxAttempts: 2 });
    const { record } = startWorker(queue, ({ attempt }) => {
      if (attempt === 1) throw new NoRoute('The road is closed.');
    });

    await untilSettled(record, 2);

    const { state, history } = await here.task(id);
    expect(state).toBe('COMPLETED');
    expect(history[0]).toMatchObject({
      attempt: 1,
      error: {
        type: 'NoRoute',
        message: 'The road is closed.',
        stack: expect.stringContaining('worker.spec'),
      },
    });
    expect(record.settled.map(({ outcome }) => outcome)).toEqual(['retrying', 'completed']);
  });

  it('that throws a NonRetryableError lets the task die at once', async () => {
    const queue = await here.makeQueue();
    const { id } = await here.enqueue(queue, { maxAttempts: 5 });
    const { record } = startWorker(queue, () => {
      throw new NonRetryableError('There is no such order.');
    });

    await untilSettled(record, 1);

    expect(record.settled).toMatchObject([{ outcome: 'dead' }]);
    expect(await here.task(id)).toMatchObject({ state: 'DEAD', attempt: 1 });
  });

  it('that throws a RetryAfterError sets the time of the next attempt', async () => {
    const queue = await here.makeQueue();
    const { id } = await here.enqueue(queue);
    const { record } = startWorker(queue, () => {
      throw new RetryAfterError(3_600_000, 'The receiver is closed for an hour.');
    });

    await untilSettled(record, 1);

    const { scheduledAt, phase } = await here.task(id);
    expect(phase).toBe('backoff');
    expect(Date.parse(scheduledAt) - Date.now()).toBeGreaterThan(3_500_000);
  });

  it('is selected by the task’s type; tasks of other types stay in the queue', async () => {
    const queue = await here.makeQueue({ maxAttempts: 1 });
    const others = await here.enqueueBatch(queue, [{ type: 'fax' }, { type: null }]);
    const mails = await here.enqueueBatch(queue, repeat(30, { type: 'mail' }));
    const { record } = startWorker(queue, { mail: () => 'sent' });

    await untilSettled(record, 30);
    await eventually('idleness', () => record.idle[0] ?? null);

    for (const { id } of mails)
      expect(await here.task(id)).toMatchObject({ state: 'COMPLETED', result: 'sent' });
    for (const { id } of others)
      expect(await here.task(id)).toMatchObject({ state: 'ENQUEUED', phase: 'ready', attempt: 0 });
    expect((await here.explain(others[0]?.id ?? '')).causes).toMatchObject([{ code: 'no_worker_for_type' }]);
    expect(record.failed).toEqual([]);

    // A worker of a newer release has a handler.
    const newer = startWorker(queue, { fax: () => 'faxed', '*': () => 'whatever' });
    await untilSettled(newer.record, 2);
    expect(await here.task(others[0]?.id ?? '')).toMatchObject({ attempt: 1, result: 'faxed' });
    expect(await here.task(others[1]?.id ?? '')).toMatchObject({ attempt: 1, result: 'whatever' });
  });

  it('whose result is no JSON completes without it', async () => {
    const queue = await here.makeQueue();
    const { id: bad } = await here.enqueue(queue, { payload: 'bad' });
    const { id: good } = await here.enqueue(queue, { payload: 'good' });
    const { record } = startWorker(queue, ({ payload }) => (payload === 'bad' ? { n: 2n } : payload));

    await untilSettled(record, 2);

    expect(await here.task(bad)).toMatchObject({
      state: 'COMPLETED',
      attempt: 1,
      resultError: expect.stringContaining('bigint'),
    });
    expect(record.resultDropped).toMatchObject([{ task: { id: bad } }]);
    expect(await here.task(good)).toMatchObject({ state: 'COMPLETED', result: 'good' });
  });

  it('reports its progress while it runs', async () => {
    const queue = await here.makeQueue();
    const { id } = await here.enqueue(queue);
    const { received: finished, send: finish } = makeSignal();
    const { record } = startWorker(queue, async (task) => {
      expect(() => task.progress({ share: Number.NaN })).toThrow(TypeError);
      task.progress({ sent: 1 });
      task.progress({ sent: 2 });
      await finished;
    });

    await until('the latest progress', async () => {
      const { lease } = await here.task(id);
      return isDeepStrictEqual(lease?.progress, { sent: 2 });
    });
    finish();
    await untilSettled(record, 1);

    expect(record.failed).toEqual([]);
  });
});

describe('A stop', () => {
  it('just after an enqueue runs the task or releases it', async () => {
    const queue = await here.makeQueue({ maxAttempts: 1 });
    const client = makeClient();
    for (let delayMs = 0; delayMs < 8; delayMs += 1) {
      const worker = new Worker({ client, queue, handlers: () => undefined });
      await worker.start();
      const enqueued = here.enqueue(queue);
      await pause(delayMs);
      await worker.stop();
      const { state, attempt } = await here.task((await enqueued).id);
      expect(['COMPLETED 1', 'ENQUEUED 0']).toContain(`${state} ${attempt}`);
    }
  });
});

/** The first keepalive comes after 3 s, and a busy machine has 6 s to get it through. */
const shortLease = { keepaliveTimeoutMs: 9_000 };

describe('A lease', () => {
  it('that Spool rejects aborts the signal, and the late completion is rejected', async () => {
    const queue = await here.makeQueue();
    const { id } = await here.enqueue(queue);
    const ends: unknown[] = [];
    const { record } = startWorker(queue, async ({ signal, leaseToken }) => {
      await once(signal, 'abort');
      const [late] = (await makeClient().tasks.completeBatch([{ id, leaseToken }])).results;
      ends.push(signal.reason, late);
    });
    await eventually('the task', () => record.taken[0] ?? null);

    await here.delete([id]);

    await until('the run’s end', () => ends.length > 0);
    expect(ends[0]).toBeInstanceOf(LeaseLostError);
    expect(ends[1]).toMatchObject({ status: 'error', code: 'task_not_found' });
    expect(record).toMatchObject({ leaseLost: [{ loss: 'refused' }], settled: [], completed: [] });
  });

  it('that another worker has now rejects the late completion', async () => {
    const queue = await here.makeQueue({
      keepaliveTimeoutMs: 1_000,
      backoff: { type: 'fixed', initialMs: 0 },
    });
    const { id } = await here.enqueue(queue);
    // It can claim, but its keepalives fail.
    const withoutKeepalives: typeof fetch = (address, init) =>
      typeof address === 'string' && address.includes('/v1/queues/')
        ? fetch(address, init)
        : Promise.reject(new TypeError('The network is down.'));
    const cutOff = new SpoolClient({
      url: spool.url,
      apiKey: spool.apiKey,
      fetch: withoutKeepalives,
      retry: false,
    });
    const { worker, record } = startWorker(queue, async ({ signal }) => await once(signal, 'abort'), {
      client: cutOff,
    });
    // A later stop would let this worker claim the task again.
    worker.on('leaseLost', () => void worker.stop({ graceMs: 0 }));
    const taken = await eventually('the task', () => record.taken[0]?.tasks[0] ?? null);

    const lost = await eventually('the loss', () => record.leaseLost[0] ?? null);
    const again = await eventually(
      'the second lease',
      async () => (await here.dequeue(queue, { keepaliveTimeoutMs: 60_000 }))[0] ?? null,
    );
    const [late] = await here.complete([taken]);

    expect(lost.loss).toBe('lapsed');
    expect(again).toMatchObject({ id, attempt: 2 });
    expect(late).toMatchObject({ status: 'error', code: 'lease_lost' });
    expect(record.settled).toEqual([]);
    await here.complete([again]);
  });

  it('is extended for a running handler and for prefetched tasks', async () => {
    const queue = await here.makeQueue(shortLease);
    await here.enqueueBatch(queue, [{}, {}, {}]);
    const { received: finished, send: finish } = makeSignal();
    const { record } = startWorker(queue, () => finished);
    const taken = () => record.taken.flatMap(({ tasks }) => tasks);
    await until('three leases', () => taken().length === 3);

    for (const { id, leaseExpiresAt } of taken())
      await until(
        'the extension',
        async () => ((await here.task(id)).lease?.expiresAt ?? '') > leaseExpiresAt,
      );
    finish();
    await untilSettled(record, 3);

    expect(record.leaseLost).toEqual([]);
    expect(record.settled.map(({ outcome }) => outcome)).toEqual(['completed', 'completed', 'completed']);
  });
});

describe('A hung handler', () => {
  it('is aborted at its timeout: the signal fires, the attempt fails, and the slot is free once it returns', async () => {
    const queue = await here.makeQueue({ backoff: { type: 'fixed', initialMs: 3_600_000 } });
    const { id: hung } = await here.enqueue(queue, { type: 'hangs' });
    const { id: next } = await here.enqueue(queue, { type: 'works' });
    const reasons: unknown[] = [];
    const { received: hang, send: end } = makeSignal();
    const { record } = startWorker(
      queue,
      {
        hangs: {
          timeoutMs: 50,
          handle: ({ signal }) => {
            signal.addEventListener('abort', () => reasons.push(signal.reason));
            return hang;
          },
        },
        works: () => 'done',
      },
      { concurrency: 1, keepaliveTimeoutMs: 3_000 },
    );

    await untilSettled(record, 1);
    expect(reasons).toEqual([expect.any(HandlerTimeoutError)]);
    expect(await here.task(hung)).toMatchObject({ phase: 'backoff', error: { type: 'HANDLER_TIMEOUT' } });
    expect(record.overdue).toMatchObject([{ task: { id: hung } }]);
    expect((await here.task(next)).state).not.toBe('COMPLETED');

    end();
    await untilSettled(record, 2);
    expect(record.returnedLate).toMatchObject([{ task: { id: hung } }]);
    expect(await here.task(next)).toMatchObject({ state: 'COMPLETED' });
  });

  it('without a timeout loses its lease at maxRunMs, and the slot is free once it returns', async () => {
    const queue = await here.makeQueue({ ...shortLease, maxRunMs: 600_000, maxAttempts: 1 });
    const { id: hung } = await here.enqueue(queue, { type: 'hangs' });
    const { id: next } = await here.enqueue(queue, { type: 'works' });
    const { received: hang, send: end } = makeSignal();
    const { record } = startWorker(
      queue,
      { hangs: () => hang, works: () => 'done' },
      { concurrency: 1, prefetch: 0 },
    );

    await until('the run', () => record.taken.length > 0);
    await byHand(spool, 'UPDATE leases SET started_at = started_at - INTERVAL 10 MINUTE WHERE task_id = ?', [
      hung,
    ]);

    await until('an overdue handler', () => record.overdue.length > 0);
    expect(record.leaseLost).toMatchObject([{ task: { id: hung }, loss: 'lapsed' }]);
    await until('the lapse', async () => (await here.task(hung)).state !== 'IN_PROGRESS');
    expect(await here.task(hung)).toMatchObject({ state: 'DEAD', error: { type: 'KEEPALIVE_LAPSED' } });
    expect(await here.task(next)).toMatchObject({ state: 'ENQUEUED' });

    end();
    await untilSettled(record, 1);
    expect(await here.task(next)).toMatchObject({ state: 'COMPLETED' });
  });
});

describe('A stop', () => {
  it('releases prefetched tasks without an attempt, and finishes the running one', async () => {
    const queue = await here.makeQueue();
    const { received: finished, send: finish } = makeSignal();
    const { worker, record } = startWorker(
      queue,
      { quick: () => undefined, slow: () => finished },
      { concurrency: 1, prefetch: 5 },
    );
    // The worker prefetches after quick runs.
    await here.enqueue(queue, { type: 'quick' });
    await untilSettled(record, 1);
    const [first, ...others] = await here.enqueueBatch(queue, repeat(4, { type: 'slow' }));
    await until('prefetched tasks', () => worker.counts.waiting === 3);

    const stopped = worker.stop({ graceMs: 60_000 });
    await untilSettled(record, 4);
    // The open poll can take a released task once more, before its cancel arrives.
    for (const { id } of others)
      await until(`the release of task ${id}`, async () => (await here.task(id)).state === 'ENQUEUED');
    finish();
    await stopped;

    for (const { id } of others)
      expect(await here.task(id)).toMatchObject({ state: 'ENQUEUED', phase: 'ready', attempt: 0 });
    expect(await here.task(first?.id ?? '')).toMatchObject({ state: 'COMPLETED', attempt: 1 });
    expect(worker.counts).toEqual({ waiting: 0, running: 0, unsettled: 0, overdue: 0 });
  });

  it('aborts running handlers after the grace, and releases their tasks whatever they return', async () => {
    const queue = await here.makeQueue();
    const { id } = await here.enqueue(queue);
    let reason: unknown;
    const { worker, record } = startWorker(queue, async ({ signal }) => {
      await once(signal, 'abort');
      reason = signal.reason;
      return { sent: 12 };
    });
    await until('the run', () => worker.counts.running === 1);

    await worker.stop({ graceMs: 0 });

    expect(reason).toBeInstanceOf(WorkerStoppedError);
    expect(record.settled).toMatchObject([{ outcome: 'released' }]);
    expect(await here.task(id)).toMatchObject({ state: 'ENQUEUED', attempt: 0 });
  });

  it('ends at once without tasks, and the worker cannot start again', async () => {
    const worker = new Worker({
      client: makeClient(),
      queue: await here.makeQueue(),
      handlers: () => undefined,
    });
    void worker.start();
    await Promise.all([worker.stop(), worker.stop()]);
    expect(() => worker.start()).toThrow('create a new one');
  });
});

describe('A running handler', () => {
  it('gets its signal after a deletion without a keepalive, also in a worker that waits for no task', async () => {
    const queue = await here.makeQueue({ keepaliveTimeoutMs: 3_600_000 });
    const handle: Handlers = async (task) => {
      task.log('begun');
      await once(task.signal, 'abort');
    };
    const { record } = startWorker(queue, handle, { concurrency: 1, prefetch: 0 });
    const { id } = await here.enqueue(queue);
    await until('a line of the run', async () => (await makeClient().tasks.logs(id)).lines.length > 0);

    await here.delete([id]);

    await until('the lost lease', () => record.leaseLost.length > 0);
    expect(record).toMatchObject({ leaseLost: [{ task: { id }, loss: 'refused' }], settled: [] });
  });

  it('has its last lines in the log, in order, when its task is settled', async () => {
    const queue = await here.makeQueue({ maxAttempts: 1 });
    const lines = Array.from({ length: 150 }, (_, index) => ({ message: String(index), level: 'warn' }));
    const { record } = startWorker(queue, (task) => {
      for (const { message } of lines) task.log(message, 'warn');
      throw new Error('broken');
    });
    const { id } = await here.enqueue(queue);

    await untilSettled(record, 1);

    expect(await makeClient().tasks.logs(id)).toMatchObject({ lines });
  });
});
