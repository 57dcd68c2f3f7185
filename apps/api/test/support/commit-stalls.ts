import { expect } from '@jest/globals';
import { signInAdmin } from '@spool/test-bed/support/callers.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { adminPassword, type TestSpool } from '@spool/test-bed/support/spool.js';
import { idsOf, leasesOf, TaskCalls } from '@spool/test-bed/support/task-calls.js';

/** Makes commits hang, until `end` is called. */
export type Stall = () => Promise<{ end(): Promise<void> }>;

const saysStall = {
  status: 503,
  body: { code: 'unavailable', detail: expect.stringMatching(/does not commit.+a majority of its/) },
};

const readsOf = (queue: string, id: string): string[] => [
  '/v1/session',
  '/v1/queues',
  `/v1/queues/${queue}`,
  `/v1/tasks/${id}`,
  `/v1/tasks/${id}/explain`,
  '/v1/workers',
  '/v1/statistics',
  '/v1/statistics/queues',
  '/v1/dead-tasks/groups',
  '/v1/problems',
];

const expectReported = async (spool: TestSpool, isStalled: boolean): Promise<void> => {
  const words = expect.stringContaining('does not commit');
  expect(await spool.call('GET', '/health/ready')).toMatchObject({
    status: 200,
    body: { checks: { database: isStalled ? words : 'ok' } },
  });
  const { body: problems } = await spool.call('GET', '/v1/problems');
  expect(problems.commitStall).toEqual(isStalled ? { since: expect.any(String), message: words } : undefined);
  const scrape = await fetch(`${spool.url}/metrics`, {
    headers: { authorization: `Bearer ${spool.apiKey}` },
  });
  expect(await scrape.text()).toContain(`\nspool_database_stalled ${Number(isStalled)}\n`);
};

/** Stalls an installation with more writes than it has connections, and checks what it says until it has recovered. */
export const expectStallToBeReported = async (spool: TestSpool, stall: Stall): Promise<void> => {
  const here = new TaskCalls(spool.call);
  const queue = await here.makeQueue({ keepaliveTimeoutMs: 600_000 });
  await here.enqueue(queue);
  const held = await here.takeOne(queue);
  const single = await here.makeQueue();
  const { id: claimedId } = await here.enqueue(single, { maxAttempts: 1 });
  const operator = await signInAdmin(spool);
  await byHand(spool, 'UPDATE sessions SET last_used_at = NOW(3) - INTERVAL 2 MINUTE');
  const enqueue = (payload: string) => spool.call('POST', `/v1/queues/${queue}/tasks`, { payload });

  const stalled = await stall();
  let hasTakenNoEffect: boolean;
  try {
    const open = [
      enqueue('open'),
      spool.call('POST', `/v1/queues/${single}/dequeue`, { workerId: 'w', keepaliveTimeoutMs: 600_000 }),
      spool.call('POST', '/v1/tasks/keepalive', { items: leasesOf([held]) }),
    ] as const;
    await until('the first writes hold connections', () => spool.database.pool.usage.inUse >= 2);
    const further = Array.from({ length: 15 }, (_, n) => spool.call('PUT', `/v1/queues/${queue}-${n}`, {}));
    // The connections of credentials stay free, before the stall is noticed too.
    for (const { status } of await Promise.all([1, 2, 3, 4].map(() => operator.call('GET', '/health/ready'))))
      expect(status).toBe(200);
    await until('the stall is noticed', () => spool.database.stalledSinceMs !== null);
    for (const { status } of await Promise.all([...open, ...further])) expect(status).toBe(503);
    hasTakenNoEffect = (await open[0]).body.mayHaveTakenEffect === false;

    const refused = await enqueue('refused');
    expect(refused).toMatchObject(saysStall);
    expect(refused.body.mayHaveTakenEffect).toBe(false);
    const credentials = { username: 'admin', password: adminPassword };
    expect(await spool.callAnonymously('POST', '/v1/session', credentials)).toMatchObject(saysStall);
    for (const path of readsOf(queue, held.id))
      expect([path, (await operator.call('GET', path)).status]).toEqual([path, 200]);
    await expectReported(spool, true);
  } finally {
    await stalled.end();
  }

  await until('the stall has ended', () => spool.database.stalledSinceMs === null);
  await expectReported(spool, false);
  expect(idsOf(await here.complete([held]))).toEqual([held.id]);
  expect((await enqueue('later')).status).toBe(201);
  const payloads = (await here.dequeue(queue, { max: 10 })).map(({ payload }) => payload);
  expect(payloads.filter((payload) => hasTakenNoEffect || payload !== 'open')).toEqual(['later']);
  expect(await here.dequeue(single, { waitMs: 20_000 })).toMatchObject([{ id: claimedId, attempt: 1 }]);
  await expectConsistent(spool);
};
