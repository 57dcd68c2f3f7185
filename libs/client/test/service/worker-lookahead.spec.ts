// @slow The tests in memory cover the same feature quickly.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { describe, expect, it } from '@jest/globals';
import { RetryAfterError, type Handler } from '@spool/client';
import { byHand } from '@spool/test-bed/support/database-faults.js';
import { sweepOnce, until } from '@spool/test-bed/support/eventually.js';
import { setUpWorkers, startWorkerProcess } from '@spool/test-bed/support/worker-processes.js';

const { spool, here, makeClient, startWorker } = setUpWorkers();

const retention = { completedMs: 3_600_000 };
const numbers = (count: number): number[] => Array.from({ length: count }, (_, index) => index);
const untilEmpty = (queue: string) =>
  until('the end of every task', async () => {
    const { items } = await makeClient().tasks.list({ queue, state: ['ENQUEUED', 'IN_PROGRESS'], limit: 1 });
    return items.length === 0;
  });
const attemptsOf = async (queue: string): Promise<Map<string, number>> => {
  const attempts = new Map<string, number>();
  for await (const { id, attempt } of makeClient().tasks.list({ queue, limit: 200 }))
    attempts.set(id, attempt);
  return attempts;
};

describe('Workers on one thread with lookahead', () => {
  it.each([{}, { maxInProgress: 1, rate: { tasks: 500, perMs: 1_000, burst: 30 } }])(
    'keep order and single flight through failures, deletes and holds, with the limits %j',
    async (limits) => {
      const queue = await here.makeQueue({ lookahead: 20, retryOrder: 'block', retention, limits });
      const members = numbers(200).map((payload) => ({ payload, threadId: queue }));
      const ids = (await here.enqueueBatch(queue, members)).map(({ id }) => id);
      const { tasks, threads } = makeClient();
      const began: number[] = [];
      let [running, overlaps] = [0, 0];
      const handle: Handler = async ({ id, payload, attempt }) => {
        const number = Number(payload);
        began.push(number);
        overlaps += running;
        running += 1;
        await nextTurn();
        if (number % 50 === 10) await tasks.delete(ids[number + 30] ?? id);
        if (number % 50 === 20)
          await threads.hold(queue, { reason: 'Look.', until: new Date(Date.now() + 60_000) });
        if (number % 50 === 20) await threads.release(queue);
        running -= 1;
        if (number % 50 === 33 && attempt === 1) throw new RetryAfterError(0);
      };
      const records = numbers(3).map(() => startWorker(queue, handle).record);
      await untilEmpty(queue);

      // A deleted member may have been started within 100 ms of its deletion (A5).
      const isKept = (number: number): boolean => number % 50 !== 40;
      const runsOf = (number: number): number => (number % 50 === 33 ? 2 : 1);
      const kept = numbers(200).filter(isKept);
      expect(began.filter(isKept)).toEqual(
        kept.flatMap((number) => numbers(runsOf(number)).map(() => number)),
      );
      expect(await attemptsOf(queue)).toEqual(new Map(kept.map((number) => [ids[number], runsOf(number)])));
      const lost = records.flatMap(({ leaseLost }) => leaseLost.map(({ task }) => Number(task.payload)));
      expect([overlaps, lost.filter(isKept), records.flatMap(({ error }) => error)]).toEqual([0, [], []]);
    },
  );

  it('use it once the queue has it, and fail only the members that threw', async () => {
    const queue = await here.makeQueue({ maxAttempts: 1, retention });
    const tokens: string[] = [];
    const { record } = startWorker(queue, ({ leaseToken, payload }) => {
      tokens.push(leaseToken);
      if (payload === 2) throw new Error('No.');
    });
    const burst = async (): Promise<boolean> => {
      const members = numbers(10).map((index) => ({
        payload: index >> 1,
        threadId: `${queue}-${index % 2}`,
      }));
      await here.enqueueBatch(queue, members);
      await untilEmpty(queue);
      return new Set(tokens).size < tokens.length;
    };
    expect(await burst()).toBe(false);
    await makeClient().queues.patch(queue, { lookahead: 100 });
    await until('members that share a lease', burst);
    await until('every result', () => record.settled.length === tokens.length);
    for (const { task, outcome } of record.settled)
      expect(outcome).toBe(task.payload === 2 ? 'dead' : 'completed');
  });

  it('lose no member and no attempt of a neighbour when one is killed in a reservation', async () => {
    const queue = await here.makeQueue({
      lookahead: 100,
      retention,
      retryOrder: 'block',
      backoff: { type: 'fixed', initialMs: 0 },
    });
    const members = numbers(400).map(() => ({ type: 'slow', payload: 2, threadId: queue }));
    const ids = (await here.enqueueBatch(queue, members)).map(({ id }) => id);
    const killed = startWorkerProcess({ url: spool.url, apiKey: spool.apiKey, queue, workerId: 'killed' });
    await killed.untilPrinted(`began ${ids[20]}`).finally(() => killed.signal('SIGKILL'));
    await killed.ended();

    const ran: string[] = [];
    const { record } = startWorker(queue, ({ id }) => void ran.push(id), { workerId: 'successor' });
    // The last request of the killed worker may still be under way, and lease again.
    await until('the successor', async () => {
      // By worker, not by task: the successor may have the same task by now.
      await byHand(
        spool,
        `UPDATE leases SET expires_at = NOW(3) - INTERVAL 1 SECOND WHERE worker_id = 'killed'`,
      );
      await sweepOnce(spool);
      return ran.length > 0;
    });
    await untilEmpty(queue);

    const resumedAt = ids.length - ran.length;
    expect([ran, record.error]).toEqual([ids.slice(resumedAt), []]);
    expect(killed.lines()).toEqual(expect.arrayContaining(ids.slice(0, resumedAt).map((id) => `ran ${id}`)));
    const attempts = await attemptsOf(queue);
    // The task in progress pays for the lapse if no member was behind it (R7).
    expect(ids.filter((id, place) => attempts.get(id) !== 1 && place !== resumedAt)).toEqual([]);
  });
});
