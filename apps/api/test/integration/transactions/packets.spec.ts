// @eachServer The servers differ in how they run, list and interrupt statements.
import { beforeAll, describe, expect, it } from '@jest/globals';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { startFaultyReplica } from '@spool/test-bed/support/replicas.js';
import { forAllTests, setUpSpool } from '@spool/test-bed/support/spool.js';
import { idsOf, leasesOf, TaskCalls } from '@spool/test-bed/support/task-calls.js';

const spool = setUpSpool();
const faulty = forAllTests(
  () => startFaultyReplica(spool),
  (replica) => replica.close(),
);
beforeAll(() => stopJobs(spool.application));

const noCut = { atStatement: Number.POSITIVE_INFINITY, side: 'after', keepsRefusing: false };

describe('A call on a warm replica', () => {
  const packetsOf = async <Result>(act: () => Promise<Result>): Promise<[number, Result]> => {
    const { statements } = faulty().proxy.arm(noCut);
    const result = await act();
    await faulty().proxy.heal();
    return [statements.length, result];
  };

  it.each([
    { kind: 'a hot thread', threads: ['a'] },
    { kind: 'a hot thread, by type', threads: ['a'], types: [null] },
    { kind: 'many threads', threads: Array.from({ length: 50 }, (_, index) => `${index}`) },
    { kind: 'free tasks', threads: Array.from({ length: 50 }, () => null) },
  ])(
    'takes two packets to enqueue, dequeue and complete $kind, and three to exchange beside a ready task',
    async ({ threads, types }) => {
      const calls = new TaskCalls(faulty().call);
      const queue = await calls.makeQueue({ threadScope: 'queue' });
      const batch = threads.map((threadId) => ({ threadId }));
      const wanted = { workerId: 'worker-1', max: batch.length };
      await calls.enqueueBatch(queue, [...batch, ...batch]);
      await calls.complete(await calls.dequeue(queue, wanted));

      const [enqueue, enqueued] = await packetsOf(() => calls.enqueueBatch(queue, [...batch, {}]));
      const [dequeue, taken] = await packetsOf(() => calls.dequeue(queue, wanted));
      const complete = leasesOf(taken);
      const [exchange, { tasks }] = await packetsOf(() =>
        calls.exchange(queue, { complete, dequeue: { ...wanted, types } }),
      );
      const [settling] = await packetsOf(() => calls.complete(tasks));
      expect(idsOf(tasks)).toEqual(idsOf(enqueued.slice(0, -1)));
      expect([enqueue, dequeue, exchange, settling]).toEqual([2, 2, 3, 2]);
    },
  );

  it.each([
    { keys: 'an Idempotency-Key', hasKey: true, hasDedupKey: false, packets: 3 },
    { keys: 'a dedupKey', hasKey: false, hasDedupKey: true, packets: 4 },
    { keys: 'both keys', hasKey: true, hasDedupKey: true, packets: 4 },
  ])('takes $packets packets to enqueue with $keys', async ({ hasKey, hasDedupKey, packets }) => {
    const queue = await new TaskCalls(faulty().call).makeQueue();
    const enqueue = (key: string, threadId: string | null) =>
      faulty().call(
        'POST',
        `/v1/queues/${queue}/tasks`,
        { payload: 1, threadId, dedupKey: hasDedupKey ? key : undefined },
        hasKey ? { 'idempotency-key': `${queue} ${key}` } : {},
      );
    await enqueue('first', queue);
    expect(await packetsOf(() => enqueue('member', queue))).toMatchObject([packets, { status: 201 }]);
    expect(await packetsOf(() => enqueue('free', null))).toMatchObject([packets, { status: 201 }]);
  });
});
