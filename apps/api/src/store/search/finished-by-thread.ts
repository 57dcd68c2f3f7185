/**
 * Finds a thread's finished tasks. The index for this starts with the hour in which a task finished, so a read needs
 * one lookup per hour (ADR 53).
 */
import { batchesWithin } from '@spool/contracts';
import { compareTaskIds } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { finishedState } from '../tasks/finished-tasks.js';
import { msOrNull, textOrNull } from '../sql/column-values.js';
import { keyList, keyTable } from '../sql/key-lists.js';
import type { Prepared } from '../sql/statements.js';

const byThread = 'FORCE INDEX (finished_tasks_by_thread)';
export const selectHours = `SELECT /* scan: one entry per hour */ DISTINCT finished_hour FROM finished_tasks ${byThread}`;

/**
 * Builds the FROM clause for the finished tasks of the given threads (alias `t`). The index starts with the hour in
 * which a task finished, so every hour is paired with every thread key. This is done with a join, because two long IN
 * lists would make the database fall back to a scan.
 */
export const finishedOfThreads = (threadKeys: readonly string[]): Prepared => [
  `(${selectHours}) hours STRAIGHT_JOIN ${keyTable} k
   STRAIGHT_JOIN finished_tasks t ${byThread} ON t.finished_hour = hours.finished_hour AND t.thread_key = UNHEX(k.hex)`,
  [keyList(threadKeys)],
];

/** Whether a thread has a dead, a finished or a deleted task in one of these queues. */
export const hasEndedTask = async (
  sql: Sql,
  threadKey: string,
  queueIds: readonly number[],
): Promise<boolean> => {
  const [finished, keys] = finishedOfThreads([threadKey]);
  const ofThread = [Buffer.from(threadKey, 'hex'), queueIds];
  const rows = await sql.rows(
    `(SELECT t.id FROM ${finished} WHERE t.queue_id IN (?) LIMIT 1) UNION ALL
     (SELECT id FROM dead_tasks FORCE INDEX (dead_tasks_by_thread) WHERE thread_key = ? AND queue_id IN (?) LIMIT 1) UNION ALL
     (SELECT id FROM task_events FORCE INDEX (task_events_by_thread) WHERE thread_key = ? AND queue_id IN (?) LIMIT 1)`,
    [...keys, queueIds, ...ofThread, ...ofThread],
  );
  return rows.length > 0;
};

/**
 * Returns the distinct values of `finished_hour`, latest first. The list is only guaranteed to be complete for reads in
 * the same database snapshot.
 */
export const readFinishedHours = async (sql: Sql): Promise<number[]> =>
  (await sql.rows<{ finished_hour: number }>(selectHours))
    .map((row) => row.finished_hour)
    .sort((left, right) => right - left);

export interface Completion {
  readonly id: string;
  readonly queueId: number;
  readonly attempt: number;
  readonly restartedFrom: string | null;
  readonly workerId: string;
  readonly scheduledAtMs: number;
  readonly startedAtMs: number;
  readonly endedAtMs: number;
}

export interface CompletionSelection {
  readonly threadKey: string;
  readonly queueIds: readonly number[];
  readonly fromMs: number;
  readonly before: { readonly endedAtMs: number; readonly taskId: string };
  readonly rows: number;
}

interface CompletionRow {
  id: string;
  queue_id: number;
  attempt: number;
  restarted_from: string | null;
  worker_id: Buffer | null;
  scheduled_at: Date;
  started_at: Date | null;
  finished_at: Date;
}

const selectCompleted = `
  SELECT t.id, t.queue_id, t.attempt, t.restarted_from, t.worker_id, t.scheduled_at, t.started_at, t.finished_at FROM (
    SELECT id FROM finished_tasks ${byThread}
    WHERE finished_hour IN (?) AND thread_key = ? AND state = ${finishedState.COMPLETED}
      AND finished_at >= ? AND finished_at <= ? AND (finished_at < ? OR id < ?) AND queue_id IN (?)
    ORDER BY finished_hour DESC, finished_at DESC, id DESC LIMIT ?) found
  STRAIGHT_JOIN finished_tasks t FORCE INDEX (PRIMARY) ON t.id = found.id`;

const toCompletion = (row: CompletionRow): Completion => ({
  id: row.id,
  queueId: row.queue_id,
  attempt: row.attempt,
  restartedFrom: row.restarted_from,
  workerId: textOrNull(row.worker_id) ?? '',
  scheduledAtMs: row.scheduled_at.getTime(),
  startedAtMs: msOrNull(row.started_at) ?? 0,
  endedAtMs: row.finished_at.getTime(),
});

/** The default `finished_hour`. Rows from before the column have it, because no migration rewrites this table. */
const noHour = 0;
const hoursPerStatement = 500;

/** The latest completions of a thread, latest first. */
export const selectCompletions = async (
  sql: Sql,
  hours: readonly number[],
  { threadKey, queueIds, fromMs, before, rows }: CompletionSelection,
): Promise<Completion[]> => {
  const at = new Date(before.endedAtMs);
  const values = [
    Buffer.from(threadKey, 'hex'),
    new Date(fromMs),
    at,
    at,
    BigInt(before.taskId),
    queueIds,
    rows,
  ];
  const found: CompletionRow[] = [];
  const known = hours.filter((hour) => hour !== noHour);
  for (const some of batchesWithin(known, hoursPerStatement, () => 1))
    if (found.length < rows)
      found.push(...(await sql.rows<CompletionRow>(selectCompleted, [some, ...values])));
  if (hours.includes(noHour))
    found.push(...(await sql.rows<CompletionRow>(selectCompleted, [[noHour], ...values])));
  return found
    .map(toCompletion)
    .sort((left, right) => right.endedAtMs - left.endedAtMs || compareTaskIds(right.id, left.id))
    .slice(0, rows);
};
