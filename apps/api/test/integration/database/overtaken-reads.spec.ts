// @slow It stages rare races.
import { afterEach, describe, expect, it } from '@jest/globals';
import { limits } from '@spool/contracts';
import { setUpStore, sharesOf } from '@spool/test-bed/support/bare-store.js';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { OperationCalls } from '@spool/test-bed/support/operation-calls.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';
import { idsOf, noBackoff, TaskCalls } from '@spool/test-bed/support/task-calls.js';
import { deleteLocked, lockDeletable } from '../../../src/core/change/delete.js';
import { applyReports } from '../../../src/core/change/report.js';
import { claimTasks } from '../../../src/core/claim/claim.js';
import { QueueBookmark } from '../../../src/store/bookmarks/bookmarks.js';
import { Notifier } from '../../../src/core/transaction/notifier.js';
import { QueueStatsRecorder } from '../../../src/core/statistics/stats-recorder.js';
import { TaskTransaction, TaskTransactions } from '../../../src/core/transaction/task-transactions.js';
import { TypeFilter } from '../../../src/core/claim/type-filter.js';
import type { Database } from '../../../src/database/database.js';
import type { Sql } from '../../../src/database/pipelined-session.js';
import { DeadTasksService } from '../../../src/features/dead-tasks/dead-tasks.service.js';
import { TasksService } from '../../../src/features/tasks/tasks.service.js';
import { ThreadHistoryService } from '../../../src/features/threads/thread-history.service.js';
import { ThreadsService } from '../../../src/features/threads/threads.service.js';
import { Redaction } from '../../../src/http/redaction.js';
import { Cursors } from '../../../src/shared/cursor.js';
import { selectDeadById } from '../../../src/store/dead-tasks/dead-tasks.js';
import { findQueue } from '../../../src/store/queues/queues.js';
import { readWholeTask } from '../../../src/store/tasks/task-views.js';
import { WorkersSeen } from '../../../src/store/leases/workers.js';
import { testAuditContext, testCaller } from '../../support/test-caller.js';

const spool = setUpSpool();
const store = setUpStore();
const calls = new TaskCalls(spool.call);
const everyone = testCaller(['read']);

afterEach(() => expectConsistent(store));

/** Runs `happen` right after the first read that `isMoment` selects. */
const happeningAfter = (
  sql: Sql,
  isMoment: (statement: string) => boolean,
  happen: () => Promise<unknown>,
): Sql => {
  let isOver = false;
  return {
    manager: sql.manager,
    marker: sql.marker,
    serverKind: sql.serverKind,
    noteUserChange: () => sql.noteUserChange(),
    wakesOnly: (readWoken) => sql.wakesOnly(readWoken),
    changeAtEnd: (statement, parameters) => sql.changeAtEnd(statement, parameters),
    rowsAtEnd: (statement, parameters) => sql.rowsAtEnd(statement, parameters),
    change: (statement, parameters) => sql.change(statement, parameters),
    defer: (statement, parameters) => sql.defer(statement, parameters),
    rows: async <Row>(statement: string, parameters?: readonly unknown[]) => {
      const rows = await sql.rows<Row>(statement, parameters);
      if (!isOver && isMoment(statement)) {
        isOver = true;
        await happen();
      }
      return rows;
    },
  };
};

/** The database, in which something happens after the first statement that matches. */
const overtaken = (moment: RegExp, happen: () => Promise<unknown>): Database =>
  new Proxy(spool.database, {
    get: (target, name) => {
      if (name !== 'read' && name !== 'readSnapshot' && name !== 'write') return Reflect.get(target, name);
      return (work: (sql: Sql) => Promise<unknown>) =>
        target[name]((sql) => work(happeningAfter(sql, (statement) => moment.test(statement), happen)));
    },
  });

const tasksOf = (database: Database): TasksService => {
  const { app } = spool.application;
  return new TasksService(database, app.get(TaskTransactions), app.get(WorkersSeen), app.get(Cursors));
};

const lookAtLive = /FROM tasks t/;

/** A queue with a task IN_PROGRESS. */
const setUpHeld = async (threadId?: string) => {
  const queue = await calls.makeQueue({ backoff: noBackoff });
  await calls.enqueue(queue, threadId === undefined ? {} : { threadId });
  const held = await calls.takeOne(queue);
  return { queue, held };
};

describe('A read of several tables', () => {
  it.each(['all tasks', 'the tasks of a queue'])(
    'lists a task once that ends while %s are read',
    async (what) => {
      const { queue, held } = await setUpHeld();
      const end = async () => await calls.complete([held]);
      const query = { limit: 200, ...(what === 'all tasks' ? {} : { queue }) };
      const { items } = await spool.application.app
        .get(TasksService)
        .list(query, everyone, overtaken(lookAtLive, end));
      const found = items.filter(({ id }) => id === held.id);
      expect(found.map(({ state }) => state)).toEqual(['IN_PROGRESS']);
      expect((await calls.task(held.id)).state).toBe('COMPLETED');
    },
  );

  it('shows a running attempt once that fails during the read', async () => {
    const { held } = await setUpHeld();
    const fail = async () => await calls.fail([held]);
    const { state, history } = await tasksOf(overtaken(lookAtLive, fail)).get(held.id, everyone);
    expect([state, history.map(({ attempt, outcome }) => [attempt, outcome])]).toEqual([
      'IN_PROGRESS',
      [[1, null]],
    ]);
  });

  it('shows the runs of a thread once, and its member in progress, though it ends during the read', async () => {
    const threadId = freshName('thread');
    const { held } = await setUpHeld(threadId);
    const fail = async () => await calls.fail([held]);
    const threads = spool.application.app.get(ThreadsService);
    const history = await spool.application.app
      .get(ThreadHistoryService)
      .list({ threadId, limit: 50 }, everyone, overtaken(/FROM leases l/, fail));
    expect(history.items.map(({ attempt, outcome }) => [attempt, outcome])).toEqual([[1, null]]);
    const again = await calls.takeOne(held.queue);
    const end = async () => await calls.complete([again]);
    const listing = overtaken(/FROM threads t/, end);
    const { items } = await threads.list({ threadId, sort: 'oldest', limit: 50 }, everyone, listing);
    expect(items).toEqual([
      expect.objectContaining({ inProgress: expect.objectContaining({ id: held.id }) }),
    ]);
  });
});

describe('A task that an undo brings back between the reads of two tables', () => {
  const operations = new OperationCalls(spool.call);

  /** Carries an action out. Returns the parts of a service in whose transaction it is undone. */
  const undoneAfter = async (moment: RegExp, action: 'restart' | 'cancel', queue: string) => {
    const { id } = await operations.run({ action, filter: { queue } });
    let undoing: Promise<unknown> | undefined;
    const database = overtaken(moment, () => (undoing ??= operations.undo(id)));
    const { app } = spool.application;
    return {
      app,
      transactions: new TaskTransactions(database, app.get(Notifier), app.get(QueueStatsRecorder)),
    };
  };

  it('R9: is found by a restart', async () => {
    const { queue, held } = await setUpHeld();
    await calls.fail([held], { retryable: false });
    const { app, transactions } = await undoneAfter(/dead_tasks d/, 'restart', queue);
    const service = new DeadTasksService(transactions, app.get(Redaction), app.get(Cursors));
    expect(await service.restart({ ids: [held.id] }, testAuditContext())).toMatchObject([{ status: 'ok' }]);
  });

  it('R8: is found by a deletion', async () => {
    const { id, queue } = await calls.enqueue(await calls.makeQueue());
    const { app, transactions } = await undoneAfter(lookAtLive, 'cancel', queue);
    const service = new TasksService(spool.database, transactions, app.get(WorkersSeen), app.get(Cursors));
    expect(await service.deleteMany({ ids: [id] }, testAuditContext())).toEqual([{ id, status: 'ok' }]);
  });
});

describe('A reschedule of a task that leaves between its read and its lock', () => {
  const rescheduleAfter = (id: string, leave: () => Promise<unknown>) => {
    const { app } = spool.application;
    let leaving: Promise<unknown> | undefined;
    const database = overtaken(lookAtLive, () => (leaving ??= leave()));
    const transactions = new TaskTransactions(database, app.get(Notifier), app.get(QueueStatsRecorder));
    const service = new TasksService(spool.database, transactions, app.get(WorkersSeen), app.get(Cursors));
    return service.reschedule(id, { scheduledAt: 0 }, testAuditContext());
  };

  it('R8: does not find a task that was deleted', async () => {
    const { id } = await calls.enqueue(await calls.makeQueue());
    const rescheduling = rescheduleAfter(id, () => spool.call('DELETE', `/v1/tasks/${id}`));
    await expect(rescheduling).rejects.toMatchObject({ code: 'task_not_found' });
  });

  it('names the state of a task that has ended', async () => {
    const { held } = await setUpHeld();
    const rescheduling = rescheduleAfter(held.id, () => calls.complete([held]));
    await expect(rescheduling).rejects.toThrow(`Task ${held.id} is COMPLETED`);
  });
});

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
        await deleteLocked(transaction, deletable, [id], null);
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
      await claimTasks(transaction, [{ queueName: 'orders', requests: [request] }]);
      return await store.take(ids.length);
    });
    expect(idsOf(meanwhile)).toEqual(ids.slice(31));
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
      return await claimTasks(new TaskTransaction(watched), [{ queueName: 'orders', requests: [demand] }]);
    });
    expect(sharesOf(await taking)).toEqual([[]]);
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
      const claim = await store.transactions.run({ kind: 'exchange' }, async (transaction) => {
        await applyReports(transaction, { items, running: [] });
        return await claimTasks(transaction, [
          { queueName: 'orders', requests: [{ max: 10, workerId: 'worker-1', keepaliveTimeoutMs: null }] },
        ]);
      });
      expect(sharesOf(claim)).toMatchObject([[{ id: nextId, attempt: 1 }]]);
      expect(await store.database.read((sql) => readWholeTask(sql, nextId))).toMatchObject({
        task: { attempt: 1 },
      });
      await store.complete([nextId]);
    },
  );
});

it.each([
  { walk: 'by pages', configuration: {}, filter: {} },
  { walk: 'for types', configuration: {}, filter: { types: new TypeFilter(['mail']) } },
  { walk: 'within limits', configuration: { limits: { maxInProgress: 9 } }, filter: {} },
])(
  'A claim $walk takes a task once that moves to its next page before the lock',
  async ({ configuration, filter }) => {
    const queue = await calls.makeQueue(configuration);
    const task = { type: 'mail', scheduledAt: '2001-01-01T00:00:00.000Z' };
    const [moved = '', gone = ''] = idsOf(await calls.enqueueBatch(queue, [task, task]));
    const last = await calls.enqueue(queue, { type: 'mail', priority: limits.leastUrgentPriority });
    const overtake = async (): Promise<void> => {
      await calls.call('PATCH', `/v1/tasks/${moved}`, { scheduledAt: '2002-01-01T00:00:00.000Z' });
      await calls.delete([gone]);
    };
    const database = overtaken(/ ready_priority, ready_at, id, payload_bytes/, overtake);
    const transactions = new TaskTransactions(database, new Notifier(), new QueueStatsRecorder(database));
    // From a bookmark, the read and the lock are two statements on every server.
    const record = await spool.database.read((sql) => findQueue(sql, queue));
    transactions.bookmarks.byQueue.set(record?.id ?? 0, new QueueBookmark());
    const request = { max: 2, workerId: 'worker-1', keepaliveTimeoutMs: null, ...filter };
    const claim = await transactions.run({ kind: 'dequeue' }, (transaction) =>
      claimTasks(transaction, [{ queueName: queue, requests: [request] }]),
    );
    expect(idsOf(sharesOf(claim).flat())).toEqual([moved, last.id]);
  },
);
