// @nightly It waits for real timeouts.
import { describe, expect, it } from '@jest/globals';
import { RetryAfterError } from '@spool/client';
import { until } from '@spool/test-bed/support/eventually.js';
import { setUpWorkers, untilSettled } from '@spool/test-bed/support/worker-processes.js';
import { endTimeToLive } from '@spool/test-bed/support/waits.js';

const { spool, here, makeClient, startWorker } = setUpWorkers();

const retention = { completedMs: 3_600_000 };

describe('A worker with tasks that expire', () => {
  it('does not start a task that has expired while it waited, and does not interrupt one that runs', async () => {
    const queue = await here.makeQueue({ retention });
    const { tasks } = makeClient();
    const ran: unknown[] = [];
    const { worker, record } = startWorker(queue, ({ payload, expiresAt = '' }) => {
      ran.push(payload);
      // A handler that computes keeps the other tasks of its response waiting.
      if (payload === 'slow')
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, Date.parse(expiresAt) - Date.now() + 10);
    });
    await worker.start();
    const batch = await tasks.enqueueBatch(queue, [
      { payload: 'slow', ttlMs: 5_000 },
      { payload: 'late', ttlMs: 5_000 },
      { payload: 'lasting', ttlMs: 60_000 },
    ]);
    expect(await Promise.all(batch.tasks.map(({ id }) => tasks.waitFor(id)))).toMatchObject([
      { state: 'COMPLETED' },
      { state: 'DEAD', attempt: 0, error: { type: 'EXPIRED' } },
      { state: 'COMPLETED' },
    ]);
    await untilSettled(record, 3);
    const released = record.settled.filter(({ outcome }) => outcome === 'released');
    expect([ran, released.map(({ task }) => task.payload)]).toEqual([['slow', 'lasting'], ['late']]);
  });

  it('goes on with a thread past expired members and an expired retry, with lookahead', async () => {
    const queue = await here.makeQueue({ lookahead: 50, retryOrder: 'block', onExpiry: 'cancel', retention });
    const { tasks } = makeClient();
    const numbers = Array.from({ length: 40 }, (_, index) => index);
    const isLate = (number: number): boolean => number % 10 === 5;
    const ran: unknown[] = [];
    const { worker, record } = startWorker(queue, ({ payload }) => {
      ran.push(payload);
      if (payload === 0) throw new RetryAfterError(3_600_000);
    });
    await worker.start();
    const batch = await tasks.enqueueBatch(
      queue,
      numbers.map((payload) => ({
        payload,
        threadId: queue,
        ...(isLate(payload) ? { expiresAt: new Date(Date.now() - 1) } : { ttlMs: 600_000 }),
      })),
    );
    const firstId = batch.tasks[0]?.id ?? '';
    await until('the backoff', async () => (await here.task(firstId)).phase === 'backoff');
    await endTimeToLive(spool, [firstId]);
    await until('the last member', () => ran.includes(39));
    expect([ran, record.error]).toEqual([numbers.filter((number) => !isLate(number)), []]);
    expect(await tasks.get(firstId)).toMatchObject({ state: 'CANCELLED', attempt: 1 });
  });
});
