import { batchesWithin } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { HexBytes } from '../../database/statement-text.js';
import { sqlTime } from '../../shared/time.js';
import { idList, idTable, idValues } from '../sql/key-lists.js';

/** A failed attempt, as the history shows it. */
export interface FailedAttempt {
  readonly taskId: string;
  readonly attempt: number;
  readonly token: string;
  /** True when the lease lapsed and no worker reported the failure (R7). */
  readonly lapsed: boolean;
  readonly workerId: string;
  readonly startedAtMs: number;
  readonly endedAtMs: number;
  readonly errorType: string | null;
  readonly errorMessage: string;
  readonly errorStack: string | null;
}

/** A failed attempt to insert. `threadKey` is stored so that the attempt appears in its thread's history. */
export interface FailedAttemptRecord extends FailedAttempt {
  readonly queueId: number;
  readonly threadKey: string | null;
}

interface FailedAttemptRow {
  task_id: string;
  attempt: number;
  token: string;
  lapsed: number;
  worker_id: Buffer;
  started_at: Date;
  ended_at: Date;
  error_type: string | null;
  error_message: string;
  error_stack: string | null;
}

const columns =
  'task_id, attempt, token, lapsed, worker_id, started_at, ended_at, error_type, error_message, error_stack';
const insertAttempts = `INSERT INTO failed_attempts (${columns}, queue_id, thread_key) VALUES ?`;
const selectByTask = `SELECT ${columns} FROM failed_attempts WHERE task_id = ? ORDER BY attempt`;
const joinByTask = `${idTable} j STRAIGHT_JOIN failed_attempts a FORCE INDEX (PRIMARY) ON a.task_id = j.id`;
const selectByTasks = `SELECT ${columns} FROM failed_attempts FORCE INDEX (PRIMARY) WHERE task_id IN (?) ORDER BY task_id, attempt`;
const selectTokensByTask = `SELECT a.task_id, a.attempt, a.token FROM ${joinByTask} WHERE a.lapsed = 0`;
const selectQueuesByTask = `SELECT DISTINCT a.queue_id FROM ${joinByTask} WHERE a.queue_id IS NOT NULL`;
const selectLatestByTask = (stack = ''): string => `
  SELECT a.task_id, a.error_type, a.error_message${stack} FROM ${joinByTask}
  WHERE a.attempt = (SELECT MAX(b.attempt) FROM failed_attempts b WHERE b.task_id = j.id)`;
const deleteAttemptsByTask = `
  DELETE /* any order */ a, g FROM ${idTable} j
  LEFT JOIN task_logs g FORCE INDEX (PRIMARY) ON g.task_id = j.id
  LEFT JOIN failed_attempts a FORCE INDEX (PRIMARY) ON a.task_id = j.id`;

const attemptOf = (row: FailedAttemptRow): FailedAttempt => ({
  taskId: row.task_id,
  attempt: row.attempt,
  token: row.token,
  lapsed: row.lapsed === 1,
  workerId: row.worker_id.toString('utf8'),
  startedAtMs: row.started_at.getTime(),
  endedAtMs: row.ended_at.getTime(),
  errorType: row.error_type,
  errorMessage: row.error_message,
  errorStack: row.error_stack,
});

const statementBytes = 1024 * 1024;
const bytesOf = (record: FailedAttemptRecord): number =>
  Buffer.byteLength(record.errorMessage) + Buffer.byteLength(record.errorStack ?? '') + 500;

const valuesOf = (record: FailedAttemptRecord): unknown[] => [
  record.taskId,
  record.attempt,
  record.token,
  record.lapsed ? 1 : 0,
  record.workerId,
  sqlTime(record.startedAtMs),
  sqlTime(record.endedAtMs),
  record.errorType,
  record.errorMessage,
  record.errorStack,
  record.queueId,
  record.threadKey === null ? null : new HexBytes(record.threadKey),
];

export const insertFailedAttempts = (sql: Sql, records: readonly FailedAttemptRecord[]): void => {
  for (const batch of batchesWithin(records, statementBytes, bytesOf))
    sql.defer(insertAttempts, [batch.map(valuesOf)]);
};

/** The failed attempts of one task, first to last. */
export const readFailedAttempts = async (sql: Sql, taskId: string): Promise<FailedAttempt[]> =>
  (await sql.rows<FailedAttemptRow>(selectByTask, [taskId])).map(attemptOf);

/** Reads the failed attempts of several tasks, sorted by task id and attempt number. */
export const readFailedAttemptsOfTasks = async (
  sql: Sql,
  taskIds: readonly string[],
): Promise<FailedAttempt[]> =>
  (await sql.rows<FailedAttemptRow>(selectByTasks, [idValues(taskIds)])).map(attemptOf);

/** Returns `<task id>:<lease token>` for each failure that a worker reported for these tasks. Lapses are left out. */
export const readFailureTokens = async (sql: Sql, taskIds: readonly string[]): Promise<Set<string>> => {
  if (taskIds.length === 0) return new Set();
  const rows = await sql.rows<FailedAttemptRow>(selectTokensByTask, [idList(taskIds)]);
  return new Set(rows.map((row) => `${row.task_id}:${row.token}`));
};

/** The error of the last failed attempt, by task id. */
export const readLatestErrors = async (
  sql: Sql,
  taskIds: readonly string[],
): Promise<Map<string, { type: string | null; message: string }>> => {
  if (taskIds.length === 0) return new Map();
  const rows = await sql.rows<FailedAttemptRow>(selectLatestByTask(), [idList(taskIds)]);
  return new Map(rows.map((row) => [row.task_id, { type: row.error_type, message: row.error_message }]));
};

/** Like {@link readLatestErrors}, with the stack trace of each error. */
export const readLatestTraces = async (
  sql: Sql,
  taskIds: readonly string[],
): Promise<Map<string, { type: string | null; message: string; stack: string | null }>> => {
  if (taskIds.length === 0) return new Map();
  const rows = await sql.rows<FailedAttemptRow>(selectLatestByTask(', a.error_stack'), [idList(taskIds)]);
  return new Map(
    rows.map((row) => [
      row.task_id,
      { type: row.error_type, message: row.error_message, stack: row.error_stack },
    ]),
  );
};

/** The ids of the queues in which these tasks have failed. */
export const readQueuesOfFailures = async (sql: Sql, taskIds: readonly string[]): Promise<number[]> =>
  (await sql.rows<{ queue_id: number }>(selectQueuesByTask, [idList(taskIds)])).map((row) => row.queue_id);

/** Deletes the tasks' failed attempts and logs in one statement. */
export const deleteFailedAttempts = (sql: Sql, taskIds: readonly string[]): void => {
  if (taskIds.length > 0) sql.defer(deleteAttemptsByTask, [idList(taskIds)]);
};
