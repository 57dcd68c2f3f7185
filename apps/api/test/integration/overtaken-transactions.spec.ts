import { afterEach, describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { selectDeadById } from '../../src/store/dead-tasks.js';
import { readWholeTask } from '../../src/store/task-views.js';
import { deleteLocked, lockDeletable } from '../../src/core/delete.js';
import { QueuePausedMeanwhile, claimTasks } from '../../src/core/claim.js';
import { exchangeTasks } from '../../src/core/exchange.js';
import { TaskTransaction } from '../../src/core/task-transactions.js';
import { expectConsistent } from '../support/consistency.js';
import { setUpStore } from '../support/bare-store.js';
import { testAuditContext } from '../support/callers.js';
import { happeningAfter } from '../support/interruptions.js';

const store = setUpStore();

afterEach(() => expectConsistent(store));

const failure = { type: null, message: 'broken', stack: null, group: '0123456789abcdef', lapsed: false };

describe('A deletion', () => {
  it.each(['dead', 'completed'] as const)(
    'R8: finds a task that becomes %s between its reads of two tables',
    async (kind) => {
      const [id = ''] = await store.enqueue([{ thread: 'overtaken' }]);
      await store.take(1);
      const end = () => store.settle([kind === 'dead' ? { kind, id, failure } : { kind, id, result: null }]);
      let isFirstTry = true;
      const found = await store.transactions.run({ kind: 'other' }, async (transaction) => {
        const { sql } = transaction;
        const watched = isFirstTry
          ? happeningAfter(sql, (statement) => statement === selectDeadById, end)
          : sql;
        isFirstTry = false;
        const deletable = await lockDeletable(new TaskTransaction(watched), [id]);
        await deleteLocked(transaction, deletable, [id]);
        return [deletable.locked.tasks.size, deletable.dead.size, deletable.finished.size];
      });
      expect(found).toEqual(kind === 'dead' ? [0, 1, 0] : [0, 0, 1]);
      await expectConsistent(store, { acceptedIds: [id], deletedIds: [id] });
    },
  );
});

describe('A read of a task', () => {
  it('finds its payload when the task moves between two reads', async () => {
    const [id = ''] = await store.enqueue([{ thread: 'overtaken' }]);
    await store.take(1);
    const looksAtLive = (statement: string): boolean => statement.includes('FROM tasks t');
    const whole = await store.database.read((sql) =>
      readWholeTask(
        happeningAfter(sql, looksAtLive, () => store.settle([{ kind: 'dead', id, failure }])),
        id,
      ),
    );
    expect(whole).toMatchObject({ task: { id, state: 'DEAD' }, texts: { payload: '{"plain":true}' } });
  });
});

describe('A dequeue', () => {
  it('locks no task behind a full response', async () => {
    const ids = await store.enqueue(Array.from({ length: 40 }, () => ({})));
    await store.byHand(`UPDATE tasks SET payload = REPEAT('1', ?), payload_bytes = ?`, [
      limits.payloadBytes,
      limits.payloadBytes,
    ]);
    const request = { max: ids.length, workerId: 'worker-1', keepaliveTimeoutMs: null };
    const meanwhile = await store.transactions.run({ kind: 'other' }, async (transaction) => {
      await claimTasks(transaction, 'orders', [request]);
      return await store.take(ids.length);
    });
    expect(meanwhile.map(({ id }) => id)).toEqual(ids.slice(31));
    await store.complete(ids);
  });

  it('R14: claims nothing when its queue is paused after its search', async () => {
    const [id = ''] = await store.enqueue([{ thread: 'overtaken' }]);
    const setPaused = (paused: 0 | 1) =>
      store.byHand('UPDATE queues SET paused = ? WHERE name = ?', [paused, 'orders']);
    const demand = { max: 10, workerId: 'worker-1', keepaliveTimeoutMs: null };
    const taking = store.transactions.run({ kind: 'other' }, async ({ sql }) => {
      const watched = happeningAfter(
        sql,
        (statement) => statement.includes('FROM queues'),
        () => setPaused(1),
      );
      return await claimTasks(new TaskTransaction(watched), 'orders', [demand]);
    });
    await expect(taking).rejects.toThrow(QueuePausedMeanwhile);
    expect(await store.take(10)).toEqual([]);
    await setPaused(0);
    const taken = await store.take(10);
    expect(taken).toMatchObject([{ id, attempt: 1 }]);
    await store.complete([id]);
  });
});

describe('An exchange', () => {
  it.each([{}, { thread: 'corrupt' }])(
    'claims only the next task, once, after a corruption made both ready: %j',
    async (task) => {
      const [, nextId = ''] = await store.enqueue([task, task]);
      const audit = testAuditContext();
      const items = (await store.take(1)).map(
        ({ id, leaseToken }) => ({ kind: 'complete', id, leaseToken, audit }) as const,
      );
      await store.byHand('UPDATE tasks SET ready_at = scheduled_at');
      const { claim } = await store.transactions.run({ kind: 'exchange' }, (transaction) =>
        exchangeTasks(transaction, 'orders', items, [
          { max: 10, workerId: 'worker-1', keepaliveTimeoutMs: null },
        ]),
      );
      expect(await claim.shares()).toMatchObject([[{ id: nextId, attempt: 1 }]]);
      expect(await store.database.read((sql) => readWholeTask(sql, nextId))).toMatchObject({
        task: { attempt: 1 },
      });
      await store.complete([nextId]);
    },
  );
});
