// @nightly It sends thousands of requests.
import { setTimeout as pause } from 'node:timers/promises';
import { sharesOf } from '@spool/test-bed/support/bare-store.js';
import { describe, expect, it } from '@jest/globals';
import { newTask } from '@spool/contracts';
import { expectConsistent, readCounter } from '@spool/test-bed/support/consistency.js';
import {
  countRows,
  FrozenTransactions,
  holdOpen,
  prepareEveryUse,
  readRows,
} from '@spool/test-bed/support/database-faults.js';
import { idsOf, noBackoff, repeat, setUpReplicas, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { claimTasks } from '../../../src/core/claim/claim.js';
import { Database } from '../../../src/database/database.js';
import { enqueueServiceOver } from '../../support/enqueue-service.js';
import { testAuditContext } from '../../support/test-caller.js';
import { MixedTraffic } from '../../support/traffic.js';

const { spool, sibling, here, elsewhere } = setUpReplicas();

describe('Mixed traffic on one queue', () => {
  /** SPOOL_TEST_TRAFFIC_SECONDS=60 runs a whole minute. */
  const seconds = Number(process.env['SPOOL_TEST_TRAFFIC_SECONDS'] ?? 4);
  const [workers, producers] = [16, 8];
  const via = (number: number): TaskCalls => (number % 2 === 0 ? here : elsewhere);

  it(
    'returns no deadlock to a caller, completes each task once, and needs no repair',
    async () => {
      const crowd = new MixedTraffic(await here.makeQueue({ maxAttempts: 1_000, backoff: noBackoff }));
      const clients = [
        ...Array.from({ length: producers }, (_, number) => crowd.enqueueOn(via(number))),
        ...Array.from({ length: workers }, (_, number) => crowd.workOn(via(number), `worker-${number}`)),
      ];
      for (const end = performance.now() + seconds * 1_000; performance.now() < end;) {
        await pause(1_000);
        await expectConsistent(spool);
      }
      crowd.stopEnqueuing();
      await Promise.all(clients);

      expect(crowd.faults).toEqual([]);
      expect(crowd.accepted.size).toBeGreaterThan(producers * workers);
      expect(crowd.completions).toEqual(new Map([...crowd.accepted].map((id) => [id, 1])));
      await expectConsistent(spool, { acceptedIds: crowd.accepted });
      // With one order of locks, few transactions are retried.
      for (const replica of [spool, sibling])
        expect(await readCounter(replica, 'spool_transaction_retries_total')).toBeLessThan(
          crowd.accepted.size / 20,
        );
      for (const table of ['tasks', 'threads', 'leases']) expect(await countRows(spool, table)).toBe(0);
    },
    (seconds + 60) * 1_000,
  );
});

describe('The ids of a batch', () => {
  it('belong to their payloads in request order beside other traffic, with increments of three and one', async () => {
    const inThrees = await spool.startSibling();
    prepareEveryUse(inThrees.application.app.get(Database), 'SET SESSION auto_increment_increment = 3');
    const queue = await here.makeQueue();
    const enqueueAmidTraffic = async (calls: TaskCalls, number: number) => {
      const batch = Array.from({ length: 200 }, (_, index) => ({
        payload: `${number}/${index}`,
        threadId: index % 3 === 0 ? `${queue}-${index}` : null,
      }));
      const singles = Array.from({ length: 10 }, () => calls.enqueue(queue));
      const [tasks] = await Promise.all([calls.enqueueBatch(queue, batch), ...singles]);
      const ids = idsOf(tasks);
      const stored = await readRows(spool, 'SELECT id, payload FROM tasks WHERE id IN (?) ORDER BY id', [
        ids,
      ]);
      expect(stored).toEqual(
        batch.map(({ payload }, index) => ({ id: ids[index], payload: `"${payload}"` })),
      );
      return [...new Set(ids.slice(1).map((id, index) => Number(id) - Number(ids[index])))];
    };
    const replicas = [0, 1, 2].flatMap(() => [new TaskCalls(inThrees.call), here]);
    expect(await Promise.all(replicas.map(enqueueAmidTraffic))).toEqual([[3], [1], [3], [1], [3], [1]]);
    await inThrees.close();
  });
});

describe('A transaction that stalls', () => {
  it('of an enqueue is awaited by a complete, which then promotes the earlier task that it inserted', async () => {
    const { queue, threadId } = await here.makePair();
    const held = await here.takeOne(queue);

    const frozen = new FrozenTransactions(spool);
    const earlierTask = newTask.parse({ threadId, scheduledAt: '2001-01-01T00:00:00Z', payload: null });
    const enqueuing = enqueueServiceOver(frozen).enqueue(queue, [earlierTask], testAuditContext());
    await frozen.freeze.received;
    const witness = await holdOpen(spool, 'SELECT 1', []);
    const completing = here.complete([held]);
    await witness.untilBlocked('SELECT %.front_task_id');
    await witness.end();
    frozen.thaw.send();

    const [earlier] = await enqueuing;
    expect(await completing).toEqual([{ id: held.id, status: 'ok', promoted: earlier?.id }]);
    expect(idsOf(await here.dequeue(queue, { max: 10 }))).toEqual([earlier?.id]);
  });

  it('of a dequeue hides only its own tasks: other callers claim the next ones in order', async () => {
    const queue = await here.makeQueue();
    const enqueued: string[] = [];
    for (let batch = 0; batch < 10; batch += 1)
      enqueued.push(...idsOf(await here.enqueueBatch(queue, repeat(1_000))));

    const frozen = new FrozenTransactions(spool);
    const demand = { max: 500, workerId: 'frozen', keepaliveTimeoutMs: null };
    const taking = frozen.run({ kind: 'dequeue' }, (transaction) =>
      claimTasks(transaction, [{ queueName: queue, requests: [demand] }]),
    );
    await frozen.freeze.received;

    const one = await here.dequeue(queue, { max: 1 });
    const many = await elsewhere.dequeue(queue, { max: 500 });
    expect(idsOf([...one, ...many])).toEqual(enqueued.slice(500, 1_001));
    frozen.thaw.send();
    const taken = sharesOf(await taking).flat();
    expect(idsOf(taken)).toEqual(enqueued.slice(0, 500));
    for (const held of [one, many, taken]) await here.complete(held);
  });
});
