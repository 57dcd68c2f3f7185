import { TransactionConflict } from '../../database/database-error.js';
import { idsOf } from '../../shared/collections.js';
import { type DeadTaskRecord, deleteDead, lockDead, readDead } from '../../store/dead-tasks/dead-tasks.js';
import { noteUnquotes } from '../../store/dead-tasks/error-group-changes.js';
import {
  deleteFinished,
  type FinishedRecord,
  lockFinished,
  readFinished,
} from '../../store/tasks/finished-tasks.js';
import { deleteRemains } from '../../store/tasks/task-remains.js';
import { locateTasks } from '../../store/tasks/tasks.js';
import { insertDeletions, memberIdsOf, type TaskEvent } from '../../store/threads/task-events.js';
import { loadLockedTasks, type LockedTasks } from './locked-tasks.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import { changeTasks } from './change-tasks.js';
import type { Promotions } from './changes.js';
import { noteDeleted } from './note-deleted.js';

/** Live, dead and finished tasks that are locked for deletion. */
export interface DeletableTasks {
  readonly locked: LockedTasks;
  readonly dead: ReadonlyMap<string, DeadTaskRecord>;
  readonly finished: ReadonlyMap<string, FinishedRecord>;
}

/**
 * Locks tasks in any state. Throws {@link TransactionConflict} if a task moves to another table before it is locked.
 */
export const lockDeletable = async (
  transaction: TaskTransaction,
  ids: readonly string[],
): Promise<DeletableTasks> => {
  const { sql } = transaction;
  const seenDead = await readDead(sql, ids);
  const dead = await lockDead(sql, [...seenDead.keys()]);
  const seenLive = await locateTasks(sql, ids);
  const liveIds = idsOf(seenLive);
  const locked = await loadLockedTasks(transaction, liveIds, { areLeased: false });
  const seenFinished = await readFinished(sql, ids);
  const finished = await lockFinished(sql, [...seenFinished.keys()]);
  // A task that moves to another table between the reads above can be missed by all of them. That happens if it dies or
  // is restored, so look for the missing tasks again.
  const missing = ids.filter((id) => !dead.has(id) && !locked.tasks.has(id) && !finished.has(id));
  const hasMoved =
    dead.size < seenDead.size ||
    locked.tasks.size < seenLive.length ||
    finished.size < seenFinished.size ||
    (await readDead(sql, missing)).size > 0 ||
    (await locateTasks(sql, missing)).length > 0;
  if (hasMoved) throw new TransactionConflict('A task to be deleted moved meanwhile.');
  return { locked, dead, finished };
};

/**
 * Deletes the locked tasks with these ids (R8). A live task leaves its thread, and the next member is promoted. The
 * deleted task's lease ends, so further calls from its worker are refused. Without an `event`, the histories of the
 * threads do not learn of the deletion.
 */
export const deleteLocked = async (
  transaction: TaskTransaction,
  { locked, dead, finished }: DeletableTasks,
  ids: readonly string[],
  event: TaskEvent | null,
): Promise<Promotions> => {
  const { sql, counters } = transaction;
  const promotions = await changeTasks(
    transaction,
    locked,
    ids.filter((id) => locked.tasks.has(id)).map((id) => ({ kind: 'deleted', id, event })),
  );
  const deadIds = ids.filter((id) => dead.has(id));
  const finishedIds = ids.filter((id) => finished.has(id));
  const ended = ids.flatMap((id) => dead.get(id) ?? finished.get(id) ?? []);
  if (event !== null) {
    insertDeletions(sql, 'dead_tasks', memberIdsOf(ended.filter(({ id }) => dead.has(id))), event);
    insertDeletions(sql, 'finished_tasks', memberIdsOf(ended.filter(({ id }) => finished.has(id))), event);
  }
  await noteDeleted(transaction, ended);
  await deleteDead(sql, deadIds);
  await deleteFinished(sql, finishedIds);
  noteUnquotes(
    sql,
    ended.filter(({ id }) => finished.get(id)?.state === 'RESTARTED'),
  );
  deleteRemains(sql, ended);
  countDeletedDead(
    transaction,
    deadIds.flatMap((id) => dead.get(id) ?? []),
  );
  for (const id of finishedIds) {
    const record = finished.get(id);
    if (record?.state === 'COMPLETED') counters.add(record.queueId, 'completed', -1);
  }
  return promotions;
};

/** Deletes locked dead tasks with their failed attempts. */
export const deleteDeadTasks = async (
  transaction: TaskTransaction,
  dead: readonly DeadTaskRecord[],
  event: TaskEvent,
): Promise<void> => {
  const { sql } = transaction;
  const ids = idsOf(dead);
  insertDeletions(sql, 'dead_tasks', memberIdsOf(dead), event);
  await noteDeleted(transaction, dead);
  await deleteDead(sql, ids);
  deleteRemains(sql, dead);
  countDeletedDead(transaction, dead);
};

const countDeletedDead = ({ counters, joins }: TaskTransaction, dead: readonly DeadTaskRecord[]): void => {
  for (const task of dead) {
    counters.add(task.queueId, 'dead', -1);
    joins.add(task, { dead: -1, inDlq: -1, removed: 1, deletedDead: 1 });
  }
};
