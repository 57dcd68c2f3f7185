import { describe, expect, it } from '@jest/globals';
import { Notifier } from '../../src/core/notifier.js';
import { QueueStatsRecorder, TaskTransactions } from '../../src/core/task-transactions.js';
import type { Database } from '../../src/database/database.js';
import type { Sql } from '../../src/database/pipelined-session.js';
import { DeadTasksService } from '../../src/dead-tasks/dead-tasks.service.js';
import { Cursors } from '../../src/http/cursor.js';
import { Redaction } from '../../src/http/redaction.js';
import { WorkersSeen } from '../../src/store/workers.js';
import { TasksService } from '../../src/tasks/tasks.service.js';
import { ThreadsService } from '../../src/threads/threads.service.js';
import { testAuditContext, testCaller } from '../support/callers.js';
import { happeningAfter } from '../support/interruptions.js';
import { OperationCalls } from '../support/operation-calls.js';
import { freshName, setUpSpool } from '../support/spool.js';
import { TaskCalls } from '../support/task-calls.js';

const spool = setUpSpool();
const calls = new TaskCalls(spool.call);
const everyone = testCaller(['read']);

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

const threadsOf = (database: Database): ThreadsService =>
  new ThreadsService(database, spool.application.app.get(Cursors));

const lookAtLive = /FROM tasks t/;

/** A queue with a task IN_PROGRESS. */
const setUpHeld = async (threadId?: string) => {
  const queue = freshName('queue');
  await calls.putQueue(queue, { backoff: { type: 'fixed', initialMs: 0 } });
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
      const { items } = await tasksOf(overtaken(lookAtLive, end)).list(query, everyone);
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
    const threads = (moment: RegExp) => threadsOf(overtaken(moment, fail));
    const history = await threads(/FROM leases l/).listHistory({ threadId, limit: 50 }, everyone);
    expect(history.items.map(({ attempt, outcome }) => [attempt, outcome])).toEqual([[1, null]]);
    const again = await calls.takeOne(held.queue);
    const end = async () => await calls.complete([again]);
    const listing = threadsOf(overtaken(/FROM threads t/, end));
    const { items } = await listing.list({ threadId, sort: 'oldest', limit: 50 }, everyone);
    expect(items).toEqual([
      expect.objectContaining({ inProgress: expect.objectContaining({ id: held.id }) }),
    ]);
  });
});

describe('A task that an undo brings back between the reads of two tables', () => {
  const operations = new OperationCalls(spool.call);

  /** Carries an action out. Returns the parts of a service in whose transaction it is undone. */
  const undoneAfter = async (moment: RegExp, action: 'restart' | 'cancel', queue: string) => {
    const { id } = await operations.create({ action, filter: { queue } });
    await operations.untilState(id, 'completed');
    const undo = async () => {
      await operations.command(id, 'undo');
      await operations.until(id, 'undone', ({ undone }) => undone === 1);
    };
    let undoing: Promise<void> | undefined;
    const database = overtaken(moment, () => (undoing ??= undo()));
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
    const service = new DeadTasksService(spool.database, transactions, app.get(Redaction), app.get(Cursors));
    expect(await service.restart({ ids: [held.id] }, testAuditContext())).toMatchObject([{ status: 'ok' }]);
  });

  it('R8: is found by a deletion', async () => {
    const { id, queue } = await calls.enqueue(await calls.makeQueue());
    const { app, transactions } = await undoneAfter(lookAtLive, 'cancel', queue);
    const service = new TasksService(spool.database, transactions, app.get(WorkersSeen), app.get(Cursors));
    expect(await service.deleteMany([id], testAuditContext())).toEqual([{ id, status: 'ok' }]);
  });
});
