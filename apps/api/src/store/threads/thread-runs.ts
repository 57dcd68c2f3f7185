import { compareTaskIds } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import {
  type CompletionSelection,
  readFinishedHours,
  selectCompletions,
} from '../search/finished-by-thread.js';
import { msOrNull, textOrNull } from '../sql/column-values.js';
import { idValues } from '../sql/key-lists.js';
import { taskTables } from '../tasks/task-views.js';
import type { ThreadPart } from './thread-scopes.js';

/** One attempt in a thread's history. `endedAtMs` and `outcome` are null while the attempt is running. */
export interface ThreadRunRecord {
  readonly taskId: string;
  readonly queueId: number;
  readonly attempt: number;
  readonly workerId: string;
  readonly startedAtMs: number;
  readonly endedAtMs: number | null;
  readonly outcome: 'completed' | 'failed' | 'lapsed' | null;
  readonly error: { readonly type: string | null; readonly message: string } | null;
  readonly stack: string | null;
}

/** A cursor in a thread's history, which is sorted by end time, newest first. */
export interface RunPosition {
  readonly endedAtMs: number;
  readonly taskId: string;
  readonly attempt: number;
}

/** A request for a page of ended runs. */
export interface RunSelection extends Pick<CompletionSelection, 'fromMs' | 'rows'> {
  readonly parts: readonly ThreadPart[];
  readonly before: RunPosition;
}

/** The cursor for the first page, which is later than any real run. */
export const latestRun: RunPosition = {
  endedAtMs: Date.parse('9999-12-31T23:59:59.999Z'),
  taskId: '9223372036854775807',
  attempt: 65_535,
};

interface RunRow {
  task_id: string;
  queue_id: number;
  attempt: number;
  worker_id: Buffer | null;
  started_at: Date | null;
  ended_at: Date | null;
  outcome: 'completed' | 'failed' | 'lapsed' | null;
  error_type: string | null;
  error_message: string | null;
  error_stack?: string | null;
}

const selectRunning = `
  SELECT l.task_id, l.queue_id, t.attempt, l.worker_id, l.started_at, NULL AS ended_at, NULL AS outcome,
    NULL AS error_type, NULL AS error_message
  FROM leases l STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = l.task_id
  WHERE l.slot = ? AND l.queue_id IN (?)`;

const selectFailed = `
  SELECT a.task_id, a.queue_id, a.attempt, a.worker_id, a.started_at, a.ended_at,
    IF(a.lapsed = 1, 'lapsed', 'failed') AS outcome, a.error_type, a.error_message, a.error_stack
  FROM failed_attempts a FORCE INDEX (failed_attempts_by_thread)
  WHERE a.thread_key = ? AND a.ended_at >= ? AND a.ended_at <= ?
    AND (a.ended_at < ? OR a.task_id < ? OR (a.task_id = ? AND a.attempt < ?)) AND a.queue_id IN (?)
  ORDER BY a.ended_at DESC, a.task_id DESC, a.attempt DESC LIMIT ?`;

const toRecord = (row: RunRow): ThreadRunRecord => ({
  taskId: row.task_id,
  queueId: row.queue_id,
  attempt: row.attempt,
  workerId: textOrNull(row.worker_id) ?? '',
  startedAtMs: row.started_at?.getTime() ?? 0,
  endedAtMs: msOrNull(row.ended_at),
  outcome: row.outcome,
  error: row.error_message === null ? null : { type: row.error_type, message: row.error_message },
  stack: row.error_stack ?? null,
});

/** The running attempt of a thread, or null. */
export const readRunning = async (
  sql: Sql,
  threadKey: string,
  queueIds: readonly number[],
): Promise<ThreadRunRecord | null> => {
  if (queueIds.length === 0) return null;
  const [row] = await sql.rows<RunRow>(selectRunning, [Buffer.from(threadKey, 'hex'), queueIds]);
  return row === undefined ? null : toRecord(row);
};

type Positioned = Pick<ThreadRunRecord, keyof RunPosition>;

/** The order of a thread's ended runs and its events. */
export const newestFirst = (left: Positioned, right: Positioned): number =>
  (right.endedAtMs ?? 0) - (left.endedAtMs ?? 0) ||
  compareTaskIds(right.taskId, left.taskId) ||
  right.attempt - left.attempt;

const selectRunsOfPart = async (
  sql: Sql,
  selection: RunSelection & ThreadPart,
): Promise<ThreadRunRecord[]> => {
  const { queueIds, before, rows } = selection;
  if (queueIds.length === 0) return [];
  const key = Buffer.from(selection.threadKey, 'hex');
  const from = new Date(selection.fromMs);
  const at = new Date(before.endedAtMs);
  const { taskId, attempt } = before;
  const failed = await sql.rows<RunRow>(selectFailed, [
    key,
    from,
    at,
    at,
    taskId,
    taskId,
    attempt,
    queueIds,
    rows,
  ]);
  const completed = (await selectCompletions(sql, await readFinishedHours(sql), selection)).map(
    ({ id, ...run }): ThreadRunRecord => ({
      taskId: id,
      outcome: 'completed',
      error: null,
      stack: null,
      ...run,
    }),
  );
  return [...failed.map(toRecord), ...completed];
};

/** Lists a page of a thread's ended runs, most recently ended first. */
export const selectThreadRuns = async (sql: Sql, selection: RunSelection): Promise<ThreadRunRecord[]> => {
  const runs = await Promise.all(
    selection.parts.map((part) => selectRunsOfPart(sql, { ...selection, ...part })),
  );
  return runs.flat().sort(newestFirst).slice(0, selection.rows);
};

const selectTasksOfRuns = taskTables
  .map((table) => `SELECT id, type, restarted_from FROM ${table} FORCE INDEX (PRIMARY) WHERE id IN (?)`)
  .join(' UNION ALL ');

/** The facts about a run's task that {@link ThreadRunRecord} lacks. */
export interface TaskOfRun {
  readonly type: string | null;
  /** The id of the dead task that this task restarts. */
  readonly restartedFrom: string | null;
}

export const readTasksOfRuns = async (sql: Sql, ids: readonly string[]): Promise<Map<string, TaskOfRun>> => {
  if (ids.length === 0) return new Map();
  const rows = await sql.rows<{ id: string; type: Buffer | null; restarted_from: string | null }>(
    selectTasksOfRuns,
    taskTables.map(() => idValues(ids)),
  );
  return new Map(
    rows.map((row) => [row.id, { type: textOrNull(row.type), restartedFrom: row.restarted_from }]),
  );
};
