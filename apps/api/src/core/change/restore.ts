import { TransactionConflict } from '../../database/database-error.js';
import { idsOf } from '../../shared/collections.js';
import { deleteAwaitedOutcomes } from '../../store/tasks/awaited-outcomes.js';
import {
  type CancelledTask,
  deleteFinished,
  insertRestored,
  lockFinished,
  readCancelled,
} from '../../store/tasks/finished-tasks.js';
import { lockJoinsOfFinalTasks, noteReturns } from '../../store/joins/final-tasks.js';
import { keepJoinsOpen } from '../../store/joins/joins.js';
import { lockQueuesShared } from '../../store/queues/queues.js';
import { deleteTaskEvents, memberIdsOf } from '../../store/threads/task-events.js';
import { lockOrCreateThreads } from '../../store/threads/threads.js';
import { loadLockedTasks, type LockedTasks } from './locked-tasks.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import { changeTasks } from './change-tasks.js';
import { threadIn } from './insert.js';

export interface Restoration {
  readonly restoredIds: ReadonlySet<string>;
  /** The tasks that stay cancelled, because newer tasks supersede them. */
  readonly supersededIds: ReadonlySet<string>;
}

/**
 * Restores cancelled tasks to ENQUEUED with their old ids, times and attempts (R26). A task is skipped unless it is in
 * the queue that `queueIdOfTask` gives. A superseded task is skipped unless the tasks `areNamed` (D5). Throws
 * {@link TransactionConflict} if another transaction restores, supersedes or deletes a task before it is locked.
 */
export const restoreCancelled = async (
  transaction: TaskTransaction,
  queueIdOfTask: ReadonlyMap<string, number>,
  { areNamed }: { readonly areNamed: boolean },
): Promise<Restoration> => {
  const { sql, counters } = transaction;
  const found = (await readCancelled(sql, [...queueIdOfTask.keys()])).filter(
    ({ id, queueId }) => queueIdOfTask.get(id) === queueId,
  );
  const supersededIds = new Set(areNamed ? [] : idsOf(found.filter(({ isSuperseded }) => isSuperseded)));
  const cancelled = found.filter(({ id }) => !supersededIds.has(id));
  const pinnedIds = new Set(idsOf(cancelled.filter(({ wasPinned }) => wasPinned)));
  const ids = await insertAsWaiting(transaction, cancelled);
  if (ids.length === 0) return { restoredIds: new Set(), supersededIds };
  const locked = await loadLockedTasks(transaction, ids, { areLeased: false });
  const tasks = [...locked.tasks.values()];
  for (const { queueId, joinId } of tasks) {
    transaction.joins.add({ joinId }, { removed: -1, live: 1 });
    counters.add(queueId, 'live', 1);
    counters.add(queueId, 'waiting', 1);
  }
  await changeTasks(
    transaction,
    withTasksCounted(locked),
    tasks.map(({ id, scheduledAtMs, attempt }) => ({
      kind: 'returned',
      id,
      scheduledAtMs,
      attempt,
      takesFront: pinnedIds.has(id),
    })),
  );
  // Lock the CANCELLED records only now, because `finished_tasks` comes after `tasks` in the lock order.
  const finished = await lockFinished(sql, ids);
  for (const { id, isSuperseded } of cancelled.filter((task) => ids.includes(task.id))) {
    const record = finished.get(id);
    if (
      !locked.tasks.has(id) ||
      record?.state !== 'CANCELLED' ||
      (record.supersededBy !== null) !== isSuperseded
    )
      throw new TransactionConflict('A task to be restored changed meanwhile.');
  }
  deleteAwaitedOutcomes(sql, ids);
  deleteTaskEvents(sql, memberIdsOf(tasks));
  await deleteFinished(sql, ids);
  return { restoredIds: new Set(ids), supersededIds };
};

/**
 * Reinserts cancelled tasks as not yet eligible, and returns their ids. Their thread keys are recomputed from the
 * queue's current `threadScope`.
 */
const insertAsWaiting = async (
  { sql }: TaskTransaction,
  cancelled: readonly CancelledTask[],
): Promise<string[]> => {
  const queues = await lockQueuesShared(
    sql,
    cancelled.map(({ queueId }) => queueId),
  );
  lockJoinsOfFinalTasks(sql, cancelled);
  noteReturns(
    sql,
    cancelled.map((task) => ({ newId: task.id, ...task })),
  );
  const openJoins = await keepJoinsOpen(sql, cancelled);
  const tasks = cancelled.flatMap(({ id, queueId, threadId, joinId }) => {
    const queue = queues.get(queueId);
    if (queue === undefined) return [];
    const thread = threadIn(queue, threadId);
    return {
      id,
      thread,
      threadKey: thread?.key ?? null,
      joinId: openJoins.has(joinId ?? '') ? joinId : null,
    };
  });
  const threads = tasks.flatMap(({ thread }) => thread ?? []);
  if (threads.length > 0) lockOrCreateThreads(sql, threads);
  if (tasks.length > 0) insertRestored(sql, tasks);
  return idsOf(tasks);
};

/** Adds the restored tasks to their threads' sizes, because the stored thread rows do not include them yet. */
const withTasksCounted = (locked: LockedTasks): LockedTasks => {
  const members = Map.groupBy(locked.tasks.values(), ({ threadKey }) => threadKey);
  const threads = new Map(locked.threads);
  for (const [key, thread] of locked.threads)
    threads.set(key, { ...thread, size: thread.size + (members.get(key)?.length ?? 0) });
  return { ...locked, threads };
};
