import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import type { LeasedTask, LeaseTerms } from '@spool/contracts';
import { until } from '@spool/test-bed/support/eventually.js';
import { setUpReplicas } from '@spool/test-bed/support/task-calls.js';
import { LongPollQueues } from '../../../src/core/long-poll/long-poll-queues.js';
import { readClock } from '../../../src/store/sql/clock.js';

const { spool, here } = setUpReplicas();
const calls = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey }).tasks;
const worker = { workerId: 'w' };
const untilWaiting = (queue: string, count: number) =>
  until('the waits', () => spool.application.app.get(LongPollQueues).find(queue)?.waitingCount === count);

/** Checks the promise of a call against its leases. The database has the clock of this machine. */
const checked = async <Response extends LeaseTerms & { tasks: LeasedTask[] }>(
  call: () => Promise<Response>,
) => {
  // seekdb copies the machine's clock only every 10 ms.
  const isCoarse = process.env['SPOOL_TEST_SERVER'] === 'oceanbase';
  const sentAtMs = isCoarse ? await spool.database.read(readClock) : Date.now();
  const response = await call();
  const { tasks, leaseMs = NaN, receivedAt = '' } = response;
  expect(tasks).not.toEqual([]);
  for (const { leaseExpiresAt } of tasks)
    expect(sentAtMs + leaseMs).toBeLessThanOrEqual(Date.parse(leaseExpiresAt));
  expect(Date.parse(receivedAt)).toBeGreaterThanOrEqual(sentAtMs);
  expect(Date.parse(receivedAt)).toBeLessThanOrEqual(Date.now() + 2);
  return { ...response, leaseMs };
};

describe('R31: the times beside the tasks of a response', () => {
  it('are absent without tasks', async () => {
    const queue = await here.makeQueue({ maxRunMs: 60_000 });
    expect(await calls().dequeue(queue, worker)).toEqual({ tasks: [] });
    expect(await calls().exchange(queue, { dequeue: worker })).toEqual({ complete: [], fail: [], tasks: [] });
  });

  it('have the wait and the timeout of each caller of a shared claim, and the maxRunMs of that moment', async () => {
    const queue = await here.makeQueue({ keepaliveTimeoutMs: 600_000 });
    const request = { ...worker, waitMs: 30_000 };
    const first = checked(() => calls().dequeue(queue, request));
    await untilWaiting(queue, 1);
    await pause(250);
    const second = checked(() =>
      calls().exchange(queue, { dequeue: { ...request, keepaliveTimeoutMs: 40_000 } }),
    );
    await untilWaiting(queue, 2);
    await spool.call('PATCH', `/v1/queues/${queue}`, { maxRunMs: 100_000 });
    await here.enqueueBatch(queue, [{ payload: 1 }, { payload: 2 }]);
    const [capped, own] = await Promise.all([first, second]);
    expect(capped.leaseMs).toBeGreaterThan(100_200);
    expect(capped).toMatchObject({ keepaliveTimeoutMs: 600_000, maxLeaseMs: capped.leaseMs });
    expect(own.leaseMs).toBeGreaterThanOrEqual(39_999);
    expect(own).toMatchObject({ keepaliveTimeoutMs: 40_000, maxLeaseMs: own.leaseMs + 60_000 });
  });

  it('describe the successor that an exchange takes, and the new lease of a repeated exchange', async () => {
    const queue = await here.makeQueue();
    await here.enqueueBatch(
      queue,
      [1, 2].map((payload) => ({ payload, threadId: queue })),
    );
    const { id, leaseToken } = await here.takeOne(queue);
    const exchange = () => calls().exchange(queue, { complete: [{ id, leaseToken }], dequeue: worker });
    const first = await checked(exchange);
    expect(first.leaseMs).toBeGreaterThanOrEqual(29_999);
    expect(first).not.toHaveProperty('maxLeaseMs');
    await here.enqueue(queue, { payload: 3 });
    expect(await checked(exchange)).toMatchObject({
      complete: [{ code: 'already_settled' }],
      tasks: [{ payload: 3 }],
    });
  });

  it('describe a lease with reserved tasks, which has asked for the timeout of its queue', async () => {
    const queue = await here.makeQueue({ lookahead: 5, keepaliveTimeoutMs: 50_000 });
    await here.enqueueBatch(
      queue,
      [1, 2].map((payload) => ({ payload, threadId: queue })),
    );
    const request = { ...worker, lookahead: 5, keepaliveTimeoutMs: 90_000 };
    const headers = { 'Spool-Keepalive-Timeout': 'queue' };
    expect(await checked(() => calls().dequeue(queue, request, { headers }))).toMatchObject({
      keepaliveTimeoutMs: 50_000,
      tasks: [{ keepaliveTimeoutMs: 50_000, reservation: [{ payload: 2 }] }],
    });
  });
});
