import type { FirstRun } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { sqlTime, sqlTimeOrNull } from '../../shared/time.js';
import { noteReturns } from '../dead-tasks/error-group-changes.js';
import { leaseKeyOfTask } from '../leases/leases.js';
import { textOrNull } from '../sql/column-values.js';
import { deferRows, idList, idTable, idValues, rowLists, rowTable } from '../sql/key-lists.js';
import { byIds, lockOldest } from '../sql/pruning.js';
import { removedColumns, type RemovedTask } from './task-remains.js';
import { carriedColumns, carriedFrom, carriedInto, supersederOfEnded } from './tasks.js';

/** Map from a finished task's state to the number stored in `finished_tasks.state`. */
export const finishedState = { COMPLETED: 1, RESTARTED: 2, FORWARDED: 3, CANCELLED: 4 } as const;
export type FinishedState = keyof typeof finishedState;

/** The state that a stored number stands for. */
export const finishedStateOf = (stored: number): FinishedState => {
  if (stored === finishedState.COMPLETED) return 'COMPLETED';
  if (stored === finishedState.CANCELLED) return 'CANCELLED';
  return stored === finishedState.RESTARTED ? 'RESTARTED' : 'FORWARDED';
};

/** The outcome to store for a task that completed, or that died and was forwarded. */
export interface FinishedInsert {
  readonly id: string;
  readonly state: 'COMPLETED' | 'FORWARDED';
  readonly endedAtMs: number;
  /** The result as JSON text. */
  readonly result: string | null;
  readonly workerId: string;
  readonly startedAtMs: number;
  readonly token: string | null;
  readonly successorId: string | null;
  readonly errorType: string | null;
  /** The error of a forwarded task, or the reason why a completed task has no result. */
  readonly errorMessage: string | null;
}

const finishedColumns = {
  id: 'BIGINT',
  state: 'INT',
  ended: 'DATETIME(3)',
  result: 'MEDIUMTEXT CHARACTER SET utf8mb4',
  worker: 'TEXT CHARACTER SET utf8mb4',
  started: 'DATETIME(3)',
  token: 'BIGINT',
  successor: 'BIGINT',
  error_type: 'VARCHAR(200) CHARACTER SET utf8mb4',
  error_message: 'TEXT CHARACTER SET utf8mb4',
} as const;
/**
 * SQL for `finished_hour`, the hours since 1970. The thread index starts with this column, so that new completions are
 * written to only a few index pages (ADR 53).
 */
const hourOf = (time: string): string => `TIMESTAMPDIFF(HOUR, '1970-01-01', ${time})`;
const ownColumns =
  'state, finished_at, finished_hour, result, worker_id, started_at, settled_token, successor_id, error_type, error_message';
/**
 * The columns to copy from `tasks`, with `attempt` raised to at least 1. A task that a worker has reserved through
 * lookahead can complete before its first attempt was counted (A3).
 */
const carriedWithAttempt = carriedColumns
  .map((name) => (name === 'attempt' ? 'GREATEST(t.attempt, 1)' : `t.${name}`))
  .join(', ');
const copyLiveToFinished = `
  INSERT INTO finished_tasks (id, ${carriedInto}, ${ownColumns})
  SELECT /* any order */ t.id, ${carriedWithAttempt}, j.state, j.ended, ${hourOf('j.ended')}, j.result, j.worker,
    j.started, j.token, j.successor, j.error_type, j.error_message
  FROM ${rowTable(finishedColumns)} j STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = j.id`;
/** Copies tasks that completed without a result. The worker, start time and token come from each task's lease. */
const copyCompletedToFinished = `
  INSERT INTO finished_tasks (id, ${carriedInto}, state, finished_at, finished_hour, worker_id, started_at, settled_token)
  SELECT /* any order */ t.id, ${carriedWithAttempt}, ${finishedState.COMPLETED}, ?, ${hourOf('?')}, l.worker_id,
    IF(l.task_id = t.id, l.started_at, ?), l.token
  FROM tasks t FORCE INDEX (PRIMARY) STRAIGHT_JOIN leases l FORCE INDEX (PRIMARY)
    ON l.slot = ${leaseKeyOfTask('t')}
  WHERE t.id IN (?)`;
const copyDeadToFinished = `
  INSERT INTO finished_tasks (id, ${carriedInto}, ${ownColumns}, first_token, superseded_by)
  SELECT d.id, ${carriedFrom('d')}, ${finishedState.RESTARTED}, j.ended, ${hourOf('j.ended')}, NULL, NULL, NULL,
    d.settled_token, j.successor, d.error_type, d.error_message, j.token, d.superseded_by
  FROM ${rowTable({ id: 'BIGINT', ended: 'DATETIME(3)', successor: 'BIGINT', token: 'BIGINT' })} j
  STRAIGHT_JOIN dead_tasks d FORCE INDEX (PRIMARY) ON d.id = j.id`;
const joinById = `${idTable} j STRAIGHT_JOIN finished_tasks f FORCE INDEX (PRIMARY) ON f.id = j.id`;
const selectFinishedById = `
  SELECT f.id, f.queue_id, f.thread_id, f.state, f.settled_token, f.successor_id, f.error_type, f.tags, f.payload_bytes, f.superseded_by, f.ended_join FROM ${joinById}`;
const lockFinishedById = `${selectFinishedById} FOR UPDATE`;
const copyFinishedToDead = `
  INSERT INTO dead_tasks (id, ${carriedInto}, died_at, error_type, error_message, error_group, settled_token, superseded_by)
  SELECT f.id, ${carriedFrom('f')}, j.died, f.error_type, f.error_message, UNHEX(j.grouped), f.settled_token,
    COALESCE(j.newer, f.superseded_by)
  FROM ${rowTable({ id: 'BIGINT', died: 'DATETIME(3)', grouped: 'CHAR(16) CHARACTER SET ascii', newer: 'BIGINT' })} j
  STRAIGHT_JOIN finished_tasks f FORCE INDEX (PRIMARY) ON f.id = j.id`;
const deleteFinishedById = `DELETE f FROM ${joinById}`;
const isExpired = 'queue_id = ? AND state = ? AND finished_at < ?';
const selectExpiredFinished = `
  SELECT id FROM finished_tasks FORCE INDEX (finished_tasks_by_end) WHERE ${isExpired} ORDER BY finished_at LIMIT ?`;
const selectExpiredById = `SELECT ${removedColumns} FROM finished_tasks FORCE INDEX (PRIMARY) WHERE id IN (?) AND ${isExpired}`;

/** A finished task. If it was restarted or forwarded, `successorId` is the id of the new task. */
export interface FinishedRecord extends RemovedTask {
  readonly queueId: number;
  readonly threadId: string | null;
  readonly state: FinishedState;
  readonly settledToken: string | null;
  readonly successorId: string | null;
  readonly errorType: string | null;
  readonly supersededBy: string | null;
  readonly endedJoin: string | null;
}

interface FinishedRow {
  id: string;
  queue_id: number;
  thread_id: Buffer | null;
  state: number;
  settled_token: string | null;
  successor_id: string | null;
  error_type: string | null;
  tags: string | null;
  payload_bytes: number;
  superseded_by: string | null;
  ended_join: string | null;
}

const byId = (rows: readonly FinishedRow[]): Map<string, FinishedRecord> =>
  new Map(
    rows.map((row) => [
      row.id,
      {
        id: row.id,
        queueId: row.queue_id,
        threadId: textOrNull(row.thread_id),
        state: finishedStateOf(row.state),
        settledToken: row.settled_token,
        successorId: row.successor_id,
        errorType: row.error_type,
        tags: row.tags,
        payloadBytes: row.payload_bytes,
        supersededBy: row.superseded_by,
        endedJoin: row.ended_join,
      },
    ]),
  );

/** Copies tasks that completed without a result into `finished_tasks`. Their leases must still exist. */
export const insertCompletedWithoutResult = (sql: Sql, ids: readonly string[], nowMs: number): void => {
  if (ids.length === 0) return;
  const now = sqlTime(nowMs);
  sql.defer(copyCompletedToFinished, [now, now, now, idValues(ids)]);
};

/** Copies completed or forwarded tasks into `finished_tasks`. The payloads are copied inside the database. */
export const insertFinished = async (sql: Sql, tasks: readonly FinishedInsert[]): Promise<void> => {
  const rows = tasks.map((task) => ({
    id: task.id,
    state: finishedState[task.state],
    ended: sqlTime(task.endedAtMs),
    result: task.result,
    worker: task.workerId,
    started: sqlTimeOrNull(task.startedAtMs),
    token: task.token,
    successor: task.successorId,
    error_type: task.errorType,
    error_message: task.errorMessage,
  }));
  await deferRows(sql, copyLiveToFinished, rows);
};

/** Copies dead tasks into `finished_tasks` as RESTARTED, each with the id of its restart (R9). */
export const insertRestarted = async (
  sql: Sql,
  restarted: readonly (FirstRun & { readonly newId: string })[],
  nowMs: number,
): Promise<void> => {
  const rows = restarted.map(({ id, newId, firstToken }) => ({
    id,
    ended: sqlTime(nowMs),
    successor: newId,
    token: firstToken,
  }));
  await deferRows(sql, copyDeadToFinished, rows);
};

/**
 * Returns restarted tasks to the DLQ as they were, with their time of death and their error group. `supersededBy` is the
 * mark that the restart has got meanwhile.
 */
export const returnToDead = async (
  sql: Sql,
  returning: readonly {
    readonly id: string;
    readonly diedAtMs: number;
    readonly group: string | null;
    readonly supersededBy: string | null;
  }[],
): Promise<void> => {
  if (returning.length === 0) return;
  const rows = returning.map(({ id, diedAtMs, group, supersededBy }) => ({
    id,
    died: sqlTime(diedAtMs),
    grouped: group,
    newer: supersededBy ?? undefined,
  }));
  for (const list of rowLists(rows)) await sql.change(copyFinishedToDead, [list]);
  noteReturns(sql, idsOf(returning));
};

/** Reads finished tasks without a lock. */
export const readFinished = async (sql: Sql, ids: readonly string[]): Promise<Map<string, FinishedRecord>> =>
  ids.length === 0 ? new Map() : byId(await sql.rows<FinishedRow>(selectFinishedById, [idList(ids)]));

/** Locks finished tasks in the order of their ids. */
export const lockFinished = async (sql: Sql, ids: readonly string[]): Promise<Map<string, FinishedRecord>> =>
  ids.length === 0 ? new Map() : byId(await sql.rows<FinishedRow>(lockFinishedById, [idList(ids)]));

export const deleteFinished = async (sql: Sql, ids: readonly string[]): Promise<number> =>
  ids.length === 0 ? 0 : (await sql.change(deleteFinishedById, [idList(ids)])).affectedRows;

/** Locks the oldest finished tasks whose retention has ended, and skips locked ones. */
export const lockExpiredFinished = async (
  sql: Sql,
  which: {
    readonly queueId: number;
    readonly state: FinishedState;
    readonly beforeMs: number;
    readonly limit: number;
  },
): Promise<RemovedTask[]> => {
  const values = [which.queueId, finishedState[which.state], new Date(which.beforeMs)];
  return await lockOldest<{ readonly id: string }, RemovedTask>(
    sql,
    [selectExpiredFinished, values],
    byIds(selectExpiredById, ...values),
    which.limit,
  );
};

/** Finds deleted queues by reading only the first index entry of each queue, and then looking the queue up. */
const selectDeletedQueues = `
  SELECT f.queue_id FROM (SELECT DISTINCT queue_id FROM finished_tasks) f
  LEFT JOIN queues q ON q.id = f.queue_id WHERE q.id IS NULL`;

/** The deleted queues that still have finished tasks. */
export const deletedQueuesOfFinished = async (sql: Sql): Promise<number[]> =>
  (await sql.rows<{ queue_id: number }>(selectDeletedQueues)).map((row) => row.queue_id);

/** The fields needed to restore a cancelled task. */
export interface CancelledTask {
  readonly id: string;
  readonly queueId: number;
  readonly threadId: string | null;
  /** Whether the task was pinned: first in its thread regardless of its scheduled time (R23, R24). */
  readonly wasPinned: boolean;
  readonly joinId: string | null;
  readonly endedJoin: string | null;
  readonly isSuperseded: boolean;
}

/** An SQL condition that is true if the live task `t` is pinned to the front of its thread. */
export const isPinnedTask = `(
  SELECT h.pinned AND h.front_task_id = t.id FROM threads h FORCE INDEX (PRIMARY) WHERE h.thread_key = t.thread_key) IS TRUE`;
const copyLiveToCancelled = `
  INSERT INTO finished_tasks (id, ${carriedInto}, state, finished_at, finished_hour, pinned, superseded_by, settled_token)
  SELECT t.id, ${carriedFrom('t')}, ${finishedState.CANCELLED}, ?, ${hourOf('?')}, ${isPinnedTask},
    ${supersederOfEnded}, j.token
  FROM ${rowTable({ id: 'BIGINT', token: 'BIGINT' })} j STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = j.id`;
const joinCancelled = `
  STRAIGHT_JOIN finished_tasks f FORCE INDEX (PRIMARY) ON f.id = j.id WHERE f.state = ${finishedState.CANCELLED}`;
const selectCancelled = `SELECT f.id, f.queue_id, f.thread_id, f.pinned, f.join_id, f.ended_join, f.superseded_by FROM ${idTable} j ${joinCancelled}`;
const changedByRestore: Readonly<Record<string, string>> = {
  thread_key: 'UNHEX(j.hex)',
  join_id: 'j.joined',
  expiry: 'NULL',
};
const restoredColumns = carriedColumns.map((name) => changedByRestore[name] ?? `f.${name}`);
const copyCancelledToLive = `
  INSERT INTO tasks (id, ${carriedInto}, ready_priority, outdated_by)
  SELECT f.id, ${restoredColumns.join(', ')}, f.priority, f.superseded_by
  FROM ${rowTable({ id: 'BIGINT', hex: 'CHAR(32) CHARACTER SET ascii', joined: 'BIGINT' })} j ${joinCancelled}
  ON DUPLICATE KEY UPDATE tasks.id = tasks.id`;

/**
 * Copies live tasks into `finished_tasks` as CANCELLED. The payloads are copied inside the database. `token` is the
 * lease token with which a worker reported the failure of a superseded task.
 */
export const insertCancelled = (
  sql: Sql,
  tasks: readonly { readonly id: string; readonly token: string | null }[],
  nowMs: number,
): void => {
  const now = new Date(nowMs);
  if (tasks.length > 0) sql.defer(copyLiveToCancelled, [now, now, JSON.stringify(tasks)]);
};

/** Reads cancelled tasks in the order of their ids, without a lock. */
export const readCancelled = async (sql: Sql, ids: readonly string[]): Promise<CancelledTask[]> => {
  const rows = await sql.rows<{
    id: string;
    queue_id: number;
    thread_id: Buffer | null;
    pinned: number;
    join_id: string | null;
    ended_join: string | null;
    superseded_by: string | null;
  }>(selectCancelled, [idList(ids)]);
  return rows.map((row) => ({
    id: row.id,
    queueId: row.queue_id,
    threadId: textOrNull(row.thread_id),
    wasPinned: row.pinned === 1,
    joinId: row.join_id,
    endedJoin: row.ended_join,
    isSuperseded: row.superseded_by !== null,
  }));
};

/** Copies cancelled tasks back into `tasks`, not yet eligible to run. A task that is already live is left unchanged. */
export const insertRestored = (
  sql: Sql,
  tasks: readonly {
    readonly id: string;
    readonly threadKey: string | null;
    readonly joinId: string | null;
  }[],
): void => {
  sql.defer(copyCancelledToLive, [
    JSON.stringify(
      tasks.map(({ id, threadKey, joinId }) => ({ id, hex: threadKey, joined: joinId ?? undefined })),
    ),
  ]);
};
