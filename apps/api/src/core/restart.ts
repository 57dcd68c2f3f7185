import { TransactionConflict } from '../database/database-error.js';
import type { Sql } from '../database/pipelined-session.js';
import {
  type DeadTaskRecord,
  deleteDead,
  lockDead,
  readDead,
  readDeadPayloads,
} from '../store/dead-tasks.js';
import {
  deleteFinished,
  insertRestarted,
  type FinishedRecord,
  lockFinished,
  readFinished,
  returnToDead,
} from '../store/finished-tasks.js';
import { type CoveredTask, storeUndone } from '../store/operation-tasks.js';
import { lockQueueShared, type QueueRecord, readQueues, threadScopeOf } from '../store/queues.js';
import { idsOf } from '../store/sql.js';
import { knownIds } from '../store/tasks.js';
import type { HoldRecord } from '../store/thread-holds.js';
import { threadKeyOf } from '../store/threads.js';
import { changeTasks, holdOfDeath } from './change-tasks.js';
import { insertCopies, insertTasks, type Placement, type TaskCopy, type ThreadInsert } from './insert.js';
import { type LockedTask, loadLockedTasks, type LockedTasks } from './locked-tasks.js';
import type { TaskTransaction } from './task-transactions.js';

/** Dead tasks that are about to be restarted, locked with their queues. */
export interface LockedDead {
  readonly dead: ReadonlyMap<string, DeadTaskRecord>;
  readonly queues: ReadonlyMap<number, QueueRecord>;
}

/** Locks dead tasks and their queues for a restart. A task that is not returned is not dead any more. */
export const lockForRestart = async (sql: Sql, ids: readonly string[]): Promise<LockedDead> => {
  const seen = await readDead(sql, ids);
  const records = await readQueues(
    sql,
    [...seen.values()].map(({ queueId }) => queueId),
  );
  const queues = new Map<number, QueueRecord>();
  for (const { name } of [...records.values()].toSorted((left, right) => left.id - right.id)) {
    const queue = await lockQueueShared(sql, name);
    if (queue !== null) queues.set(queue.id, queue);
  }
  return { dead: await lockDead(sql, [...seen.keys()]), queues };
};

/** Reads what became of tasks that were not in the DLQ. Throws {@link TransactionConflict} when an undo has returned one. */
export const readDeparted = async (
  sql: Sql,
  ids: readonly string[],
): Promise<Map<string, FinishedRecord>> => {
  const finished = await readFinished(sql, ids);
  const returned = await readDead(
    sql,
    ids.filter((id) => !finished.has(id)),
  );
  if (returned.size > 0) throw new TransactionConflict('A task entered the DLQ meanwhile.');
  return finished;
};

/** The changes that a restart makes to a task (R9). */
export interface RestartOptions {
  readonly requestedAtMs: number | null;
  /** Replaces the payload, as JSON text; null keeps it. */
  readonly payload: string | null;
}

/** The new ids and times, by position. */
export interface RestartResult {
  readonly ids: readonly string[];
  readonly placements: readonly Placement[];
}

/**
 * Restarts locked dead tasks, in the order given: each becomes a new arrival with a new id, attempt 0, not before now,
 * and leaves the DLQ (R9). One whose death holds its thread returns to the front, and the hold ends (R23).
 */
export const restartDead = async (
  transaction: TaskTransaction,
  dead: readonly DeadTaskRecord[],
  queues: ReadonlyMap<number, QueueRecord>,
  options: RestartOptions,
): Promise<RestartResult> => {
  const { sql, counters } = transaction;
  const inserts = dead.map((task) => threadInsertOf(task, queues, options));
  const inserted = await insertTasks(transaction, inserts, async (placements) => {
    const copies = dead.map((task, index): TaskCopy => {
      const placement = placements[index];
      if (placement === undefined) throw new Error(`Dead task ${task.id} has no placement.`);
      return { ...copyOf(task, options), ...placement, threadKey: inserts[index]?.thread?.key ?? null };
    });
    return knownIds(await insertCopies(sql, copies, readDeadPayloads));
  });
  const ids = await inserted.ids.all();
  const nowMs = inserted.placements[0]?.enqueuedAtMs ?? 0;
  const restarted = dead.map(({ id }, index) => ({ id, newId: ids[index] ?? '' }));
  await insertRestarted(sql, restarted, nowMs);
  await deleteDead(sql, idsOf(dead));
  for (const { queueId } of dead) counters.add(queueId, 'dead', -1);
  return { ids, placements: inserted.placements };
};

const threadInsertOf = (
  { id, scheduledAtMs, queueId, threadId, type, priority, limitKey }: DeadTaskRecord,
  queues: ReadonlyMap<number, QueueRecord>,
  { requestedAtMs }: RestartOptions,
): ThreadInsert => {
  const queue = queues.get(queueId);
  if (queue === undefined) throw new Error(`Dead task ${id} has no queue.`);
  const scopeQueueId = threadScopeOf(queue);
  return {
    queue,
    type,
    priority,
    limitKey,
    thread: threadId === null ? null : { key: threadKeyOf(scopeQueueId, threadId), threadId, scopeQueueId },
    kind: 'restart',
    dead: { id, scheduledAtMs },
    requestedAtMs,
    delayMs: null,
  };
};

const copyOf = (dead: DeadTaskRecord, { payload }: RestartOptions) => ({
  sourceId: dead.id,
  ...(payload === null ? {} : { payload }),
  queueId: dead.queueId,
  threadId: dead.threadId,
  type: dead.type,
  attempt: 0,
  maxAttempts: dead.maxAttempts,
  backoff: dead.backoff,
  payloadBytes: payload === null ? dead.payloadBytes : Buffer.byteLength(payload),
  traceparent: dead.traceparent,
  restartedFrom: dead.id,
  deadLetter: dead.deadLetter,
  schedule: dead.schedule,
  priority: dead.priority,
  limitKey: dead.limitKey,
  tags: dead.tags,
});

const hasNotStarted = (task: LockedTask | undefined): boolean =>
  task !== undefined && task.attempt === 0 && task.lease === null;

/** A death holds its thread again when its retry in front is undone (R23). */
const holdAfterUndo = (
  locked: LockedTasks,
  { taskId, newId, group }: CoveredTask & { readonly newId: string },
  errorType: string | null,
): HoldRecord | null => {
  const task = locked.tasks.get(newId);
  const thread = locked.threads.get(task?.threadKey ?? '');
  if (task === undefined || thread?.currentId !== newId || !thread.isPinned) return null;
  return holdOfDeath(locked, task, { id: taskId, type: errorType, group });
};

/**
 * Returns restarted tasks that have not started to the DLQ (R9): each is the dead task that it was, with its id, its
 * death and its history, and its restart is deleted. A task that has started or was moved, or whose old record is past its
 * retention, stays as it is. Returns how many were returned.
 */
export const undoRestarts = async (
  transaction: TaskTransaction,
  covered: readonly CoveredTask[],
): Promise<number> => {
  const { sql, counters } = transaction;
  const restarted = covered.flatMap(({ newId, ...task }) => (newId === null ? [] : { ...task, newId }));
  const locked = await loadLockedTasks(
    transaction,
    restarted.map(({ newId }) => newId),
    { areLeased: false },
  );
  const notStarted = restarted.filter(({ newId }) => hasNotStarted(locked.tasks.get(newId)));
  const finished = await lockFinished(
    sql,
    notStarted.map(({ taskId }) => taskId),
  );
  const returning = notStarted.filter(({ taskId, newId }) => {
    const record = finished.get(taskId);
    return record?.successorId === newId && record.queueId === locked.tasks.get(newId)?.queueId;
  });
  await returnToDead(
    sql,
    returning.map(({ taskId, sinceMs, group }) => ({ id: taskId, diedAtMs: sinceMs, group })),
  );
  await deleteFinished(
    sql,
    returning.map(({ taskId }) => taskId),
  );
  storeUndone(sql, returning);
  for (const { newId } of returning) counters.add(locked.tasks.get(newId)?.queueId ?? 0, 'dead', 1);
  const newHolds = returning.flatMap(
    (one) => holdAfterUndo(locked, one, finished.get(one.taskId)?.errorType ?? null) ?? [],
  );
  await changeTasks(
    transaction,
    locked,
    returning.map(({ newId }) => ({ kind: 'deleted', id: newId })),
    { newHolds },
  );
  return returning.length;
};
