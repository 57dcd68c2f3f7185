import type { FirstRun, Member } from '@spool/thread-engine';
import { TransactionConflict } from '../../database/database-error.js';
import type { Sql } from '../../database/pipelined-session.js';
import type { Cause } from '../../shared/caller.js';
import { idsOf } from '../../shared/collections.js';
import {
  type DeadTaskRecord,
  deleteDead,
  lockDead,
  readDead,
  readDeadQueueIds,
} from '../../store/dead-tasks/dead-tasks.js';
import {
  deleteFinished,
  type FinishedRecord,
  insertRestarted,
  lockFinished,
  readFinished,
  returnToDead,
} from '../../store/tasks/finished-tasks.js';
import { readFirstTokens } from '../../store/dead-tasks/first-runs.js';
import { lockJoinsOfFinalTasks, noteReturns } from '../../store/joins/final-tasks.js';
import { keepJoinsOpen } from '../../store/joins/joins.js';
import { type CoveredTask, storeUndone } from '../../store/operations/operation-tasks.js';
import { lockQueuesShared, type QueueRecord } from '../../store/queues/queues.js';
import { readDeadPayloads } from '../../store/tasks/payloads.js';
import { markRestarted } from '../../store/tasks/superseded-tasks.js';
import { idempotencyKeyOf } from '../../store/tasks/task-attributes.js';
import { knownIds } from '../../store/tasks/task-inserts.js';
import { insertHoldEvents } from '../../store/threads/hold-events.js';
import { deleteTaskEvents, insertRestarts, memberIdsOf } from '../../store/threads/task-events.js';
import type { HoldRecord } from '../../store/threads/thread-holds.js';
import { loadLockedTasks, type LockedTask, type LockedTasks } from './locked-tasks.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import { changeTasks, holdOfDeath } from './change-tasks.js';
import { type Arrival, joinThreads, type Placement, placeTasks, threadIn } from './insert.js';
import { insertCopies } from './task-copies.js';

export type RestartableTask = DeadTaskRecord & FirstRun;

/** Dead tasks that are about to be restarted, locked with their queues. */
export interface LockedDead {
  readonly dead: ReadonlyMap<string, RestartableTask>;
  readonly queues: ReadonlyMap<number, QueueRecord>;
}

/** Locks dead tasks and their queues for a restart. The result leaves out tasks that are no longer dead. */
export const lockForRestart = async (sql: Sql, ids: readonly string[]): Promise<LockedDead> => {
  const [queueIds, firstTokens] = await Promise.all([readDeadQueueIds(sql, ids), readFirstTokens(sql, ids)]);
  const [queues, locked] = await Promise.all([
    lockQueuesShared(sql, queueIds.values()),
    lockDead(sql, [...queueIds.keys()]),
  ]);
  const dead = new Map<string, RestartableTask>();
  for (const [id, task] of locked) dead.set(id, { firstToken: firstTokens.get(id) ?? null, ...task });
  // Lock the joins now: they come before threads in the lock order, and the caller may lock threads next.
  lockJoinsOfFinalTasks(sql, [...dead.values()]);
  await keepJoinsOpen(sql, [...dead.values()]);
  return { dead, queues };
};

/**
 * Reads the finished records of tasks that were not found in the DLQ. Throws {@link TransactionConflict} if one of the
 * tasks is back in the DLQ, which happens when its restart is undone.
 */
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
  readonly cause: Cause;
}

export interface RestartedTask {
  readonly id: string;
  readonly newId: string;
  readonly scheduledAtMs: number;
}

/**
 * Restarts locked dead tasks in the given order (R9). Each leaves the DLQ and becomes a new task with a new id and no
 * attempts. The new task is due now or later. If a task's death put its thread on hold, the task returns to the front
 * of that thread and the hold ends (R23).
 */
export const restartDead = async (
  transaction: TaskTransaction,
  dead: readonly RestartableTask[],
  queues: ReadonlyMap<number, QueueRecord>,
  options: RestartOptions,
): Promise<RestartedTask[]> => {
  const { sql, counters, joins } = transaction;
  const openJoins = await keepJoinsOpen(sql, dead);
  const returning = dead.map((task) =>
    task.joinId === null || openJoins.has(task.joinId) ? task : { ...task, joinId: null },
  );
  for (const task of returning) joins.add(task, { dead: -1, inDlq: -1 });
  const placement = await placeTasks(
    transaction,
    returning.map((task) => arrivalOfDead(task, queues, options)),
  );
  const edited = options.payload === null ? {} : { payload: options.payload };
  const copies = placement.tasks.map(({ arrival, row }) => ({
    sourceId: arrival.dead.id,
    isParked: transaction.parks(arrival.queue, row.attributes, row.eligibleAtMs, placement.schedule.nowMs),
    ...row,
    ...edited,
  }));
  const ids = await insertCopies(transaction, copies, readDeadPayloads);
  passMarks(sql, dead, placement, ids);
  noteReturns(
    sql,
    dead.map(({ id, endedJoin }, index) => ({ id, endedJoin, newId: ids[index] ?? '' })),
  );
  await joinThreads(transaction, placement, knownIds(ids));
  const restarted = copies.map(({ sourceId: id, scheduledAtMs }, index) => ({
    id,
    newId: ids[index] ?? '',
    firstToken: dead[index]?.firstToken ?? null,
    scheduledAtMs,
  }));
  recordRestarts(sql, placement, ids, options.cause);
  await insertRestarted(sql, restarted, placement.schedule.nowMs);
  await deleteDead(sql, idsOf(dead));
  for (const { queueId } of dead) counters.add(queueId, 'dead', -1);
  return restarted;
};

/** Adds the restarts, and the ends of the holds of their deaths, to the histories of their threads (R35). */
const recordRestarts = (
  sql: Sql,
  { tasks, threads, schedule }: Placement<Arrival & { readonly dead: Member }>,
  newIds: readonly string[],
  cause: Cause,
): void => {
  const members = tasks.flatMap(({ arrival: { dead, thread, queue } }, index) =>
    thread === null ? [] : { id: dead.id, newId: newIds[index] ?? '', key: thread.key, queueId: queue.id },
  );
  insertRestarts(sql, members, cause, schedule.nowMs);
  const ends = members
    .filter(({ id, key }) => threads.get(key)?.deadTaskId === id)
    .map(({ id, key, queueId }) => ({ key, queueId, deadTaskId: id, untilMs: null }));
  insertHoldEvents(
    sql,
    ends.map((hold) => ({ kind: 'released', hold, ...cause })),
    schedule.nowMs,
  );
};

/**
 * Keeps a superseded task superseded through its restart (D5). If the restart ends a hold, the newer task waits behind
 * it, and would pass it during a backoff unless the retry blocks the thread. Such a restart is not retried.
 */
const passMarks = (
  sql: Sql,
  dead: readonly DeadTaskRecord[],
  { tasks, threads }: Placement<Arrival>,
  newIds: readonly string[],
): void =>
  markRestarted(
    sql,
    tasks.flatMap(({ arrival: { thread, queue } }, index) => {
      const { id, supersededBy: newerId = null } = dead[index] ?? {};
      if (newerId === null) return [];
      const endsHold = threads.get(thread?.key ?? '')?.deadTaskId === id;
      return {
        id: newIds[index] ?? '',
        newerId,
        hasOneAttempt: endsHold && queue.configuration.retryOrder !== 'block',
      };
    }),
  );

const arrivalOfDead = (
  dead: DeadTaskRecord,
  queues: ReadonlyMap<number, QueueRecord>,
  { requestedAtMs, payload }: RestartOptions,
): Arrival & { readonly dead: Member } => {
  const queue = queues.get(dead.queueId);
  if (queue === undefined) throw new Error(`Dead task ${dead.id} has no queue.`);
  return {
    queue,
    thread: threadIn(queue, dead.threadId),
    type: dead.type,
    maxAttempts: dead.maxAttempts,
    payloadBytes: payload === null ? dead.payloadBytes : Buffer.byteLength(payload),
    attributes: {
      ...dead,
      restartedFrom: dead.id,
      expiresAtMs: null,
      inheritedKey: idempotencyKeyOf(dead, dead),
    },
    dead: { id: dead.id, scheduledAtMs: dead.scheduledAtMs },
    requestedAtMs,
    delayMs: null,
    ttlMs: null,
  };
};

const hasNotStarted = (task: LockedTask | undefined): boolean =>
  task !== undefined && task.attempt === 0 && task.lease === null;

/** The thread of a restarted task, if the restart ended its hold and so pinned the task (R23). */
const threadPinnedTo = (locked: LockedTasks, newId: string) => {
  const thread = locked.threads.get(locked.tasks.get(newId)?.threadKey ?? '');
  return thread?.currentId === newId && thread.isPinned ? thread : undefined;
};

/** Returns the hold to put back on a thread when a restart is undone. Null if the restart ended no hold (R23). */
const holdAfterUndo = (
  locked: LockedTasks,
  { taskId, newId, group }: CoveredTask & { readonly newId: string },
  errorType: string | null,
): HoldRecord | null => {
  const task = locked.tasks.get(newId);
  if (task === undefined || threadPinnedTo(locked, newId) === undefined) return null;
  return holdOfDeath(locked, task, { id: taskId, type: errorType, group });
};

/** Reads the RESTARTED records, and locks the joins of final tasks among them, which come before threads. */
const lockJoinsOfOriginals = async (
  sql: Sql,
  restarted: readonly CoveredTask[],
): Promise<Map<string, FinishedRecord>> => {
  const originals = await readFinished(
    sql,
    restarted.map(({ taskId }) => taskId),
  );
  lockJoinsOfFinalTasks(sql, [...originals.values()]);
  return originals;
};

/**
 * Undoes the restarts of tasks that have not started (R9). Each dead task returns to the DLQ with its old id and
 * history, and the new task is deleted. A restart stays if the new task has started or was moved, or if the old record
 * is past its retention. It also stays if the hold of its death would replace a newer hold. Returns the number of
 * undone restarts.
 */
export const undoRestarts = async (
  transaction: TaskTransaction,
  covered: readonly CoveredTask[],
  cause: Cause,
): Promise<number> => {
  const { sql, counters } = transaction;
  const restarted = covered.flatMap(({ newId, ...task }) => (newId === null ? [] : { ...task, newId }));
  const originals = await lockJoinsOfOriginals(sql, restarted);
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
    if (threadPinnedTo(locked, newId)?.isHeld === true) return false;
    return record?.successorId === newId && record.queueId === locked.tasks.get(newId)?.queueId;
  });
  await returnToDead(
    sql,
    returning.map(({ taskId, newId, sinceMs, group }) => ({
      id: taskId,
      diedAtMs: sinceMs,
      group,
      supersededBy: locked.tasks.get(newId)?.supersededBy ?? null,
    })),
  );
  await deleteFinished(
    sql,
    returning.map(({ taskId }) => taskId),
  );
  storeUndone(sql, returning);
  noteReturns(
    sql,
    returning.map(({ taskId, newId }) => ({
      id: newId,
      newId: taskId,
      endedJoin: originals.get(taskId)?.endedJoin ?? null,
    })),
  );
  const members = returning.map(({ taskId, threadId }) => ({ id: taskId, threadId }));
  deleteTaskEvents(sql, memberIdsOf(members), 'restarted');
  for (const task of returning.flatMap(({ newId }) => locked.tasks.get(newId) ?? [])) {
    counters.add(task.queueId, 'dead', 1);
    // Deleting the new task below adds 1 to the join's `removed` count. The -1 here offsets that.
    transaction.joins.add(task, { removed: -1, dead: 1, inDlq: 1 });
  }
  const newHolds = returning.flatMap(
    (one) => holdAfterUndo(locked, one, finished.get(one.taskId)?.errorType ?? null) ?? [],
  );
  insertHoldEvents(
    sql,
    newHolds.map((hold) => ({ ...cause, kind: 'held', hold })),
    locked.nowMs,
  );
  await changeTasks(
    transaction,
    locked,
    returning.map(({ newId }) => ({ kind: 'deleted', id: newId, event: null })),
    { newHolds },
  );
  return returning.length;
};
