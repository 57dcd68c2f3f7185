import type { Sql } from '../../database/pipelined-session.js';
import {
  type AttemptMark,
  type AttemptSummary,
  type Failures,
  mergeSummaries,
  type PushAnswer,
  quotesOf,
  recentMs,
  withoutQuotes,
} from '../../shared/attempt-summary.js';
import { findDeleted, findGone } from '../retention/deleted-tasks.js';
import { listQueues } from '../queues/queues.js';
import { readClock } from '../sql/clock.js';

interface SummaryRow {
  readonly queue_id: number;
  readonly last_completed_at: Date | null;
  readonly failures: string | null;
  readonly responses: string | null;
  readonly erased_at: Date | null;
  readonly now: Date;
}

const upsertCompletions = `
  INSERT INTO recent_attempts (queue_id, last_completed_at) VALUES ? ON DUPLICATE KEY UPDATE last_completed_at =
    COALESCE(GREATEST(last_completed_at, VALUES(last_completed_at)), last_completed_at, VALUES(last_completed_at))`;
const upsertErasures = `
  INSERT INTO recent_attempts (queue_id, erased_at) VALUES ? ON DUPLICATE KEY UPDATE erased_at = VALUES(erased_at)`;
const selectErasedSince = 'SELECT 1 FROM recent_attempts WHERE queue_id = ? AND erased_at >= ?';
const columns = 'queue_id, last_completed_at, failures, responses, erased_at, NOW(3) AS now';
const selectByQueues = `
  SELECT ${columns} FROM recent_attempts FORCE INDEX (PRIMARY)
  WHERE queue_id IN (?)`;
const lockByQueues = `${selectByQueues} FOR UPDATE`;
const selectAfter = `
  SELECT ${columns} FROM recent_attempts FORCE INDEX (PRIMARY) WHERE queue_id > ? ORDER BY queue_id LIMIT ?`;
const updateLists = 'UPDATE recent_attempts SET failures = ?, responses = ? WHERE queue_id = ?';
export const fromStrayAttempts = `
  FROM /* scan: one row per queue */ recent_attempts r LEFT JOIN queues q ON q.id = r.queue_id
  WHERE q.id IS NULL ORDER BY r.queue_id`;
const selectOrphans = `SELECT r.queue_id ${fromStrayAttempts} LIMIT ?`;
const deleteByQueue = 'DELETE FROM recent_attempts WHERE queue_id = ?';

const summaryOf = (row: SummaryRow): AttemptSummary => ({
  lastCompletedAtMs: row.last_completed_at?.getTime() ?? null,
  failures: JSON.parse(row.failures ?? 'null') as Failures | null,
  responses: JSON.parse(row.responses ?? '[]') as PushAnswer[],
});

/** Returns a map from queue id to a summary of the queue's latest attempts. */
export const readRecentAttempts = async (
  sql: Sql,
  queueIds: readonly number[],
): Promise<Map<number, AttemptSummary>> => {
  if (queueIds.length === 0) return new Map();
  const rows = await sql.rows<SummaryRow>(selectByQueues, [queueIds]);
  return new Map(rows.map((row) => [row.queue_id, summaryOf(row)]));
};

/**
 * Merges new summaries into the stored summaries. The first statement locks every queue's row and stores its last
 * completion time. Only queues with failures or push responses need further statements.
 */
export const addRecentAttempts = async (
  sql: Sql,
  byQueue: ReadonlyMap<number, AttemptSummary>,
): Promise<void> => {
  if (byQueue.size === 0) return;
  const sorted = [...byQueue].sort(([left], [right]) => left - right);
  await sql.change(upsertCompletions, [
    sorted.map(([id, { lastCompletedAtMs: atMs }]) => [id, atMs === null ? null : new Date(atMs)]),
  ]);
  const withLists = sorted.filter(([, { failures, responses }]) => failures !== null || responses.length > 0);
  if (withLists.length === 0) return;
  await rewrite(sql, await sql.rows<SummaryRow>(selectByQueues, [withLists.map(([id]) => id)]), byQueue);
};

interface QueueSummaries {
  readonly row: SummaryRow;
  readonly summaries: readonly AttemptSummary[];
}

/**
 * Summaries quote the error texts of tasks. This finds the quotes that must be removed:
 * - The task was explicitly deleted.
 * - The task no longer exists, and the quote is older than `recentMs`.
 * - The task no longer exists, and the quote predates the queue's last erasure. The erasure's filter cannot be tested
 *   on a missing task, so the task is assumed to match.
 */
const findUnwanted = async (sql: Sql, queues: readonly QueueSummaries[]): Promise<Set<AttemptMark>> => {
  const quotes = queues.flatMap(({ summaries }) => summaries.flatMap(quotesOf));
  const old = queues.flatMap(({ row, summaries }) => {
    const untilMs = Math.max(row.now.getTime() - recentMs, row.erased_at?.getTime() ?? 0);
    return summaries.flatMap(quotesOf).filter(({ atMs }) => atMs <= untilMs);
  });
  const [deleted, gone] = await Promise.all([
    findDeleted(sql, taskIdsOf(quotes)),
    findGone(sql, taskIdsOf(old)),
  ]);
  return new Set(quotes.filter(({ taskId }) => deleted.has(taskId) || gone.has(taskId)));
};

const taskIdsOf = (marks: readonly AttemptMark[]): string[] => marks.map(({ taskId }) => taskId);

const textBytes = 65_535;

/** The longest error texts nearly fill the column. They then leave no room for the keys of the errors. */
const failuresText = (failures: Failures | null): string => {
  const whole = JSON.stringify(failures);
  if (failures === null || Buffer.byteLength(whole) <= textBytes) return whole;
  const errors = failures.errors.map(({ keys: _keys, minutes: _minutes, ...tally }) => tally);
  return JSON.stringify({ ...failures, errors });
};

/**
 * Updates locked rows: merges in the summaries in `added`, and removes the error texts that {@link findUnwanted} finds.
 */
const rewrite = async (
  sql: Sql,
  rows: readonly SummaryRow[],
  added?: ReadonlyMap<number, AttemptSummary>,
): Promise<void> => {
  const queues = rows.map((row) => ({
    row,
    summaries: [added?.get(row.queue_id) ?? [], summaryOf(row)].flat(),
  }));
  const unwanted = await findUnwanted(sql, queues);
  for (const { row, summaries } of queues) {
    const { failures, responses } = mergeSummaries(summaries.map((one) => withoutQuotes(one, unwanted)));
    sql.defer(updateLists, [failuresText(failures), JSON.stringify(responses), row.queue_id]);
  }
};

const queuesWithUnwanted = async (sql: Sql, rows: readonly SummaryRow[]): Promise<number[]> => {
  const queues = rows.map((row) => ({ row, summaries: [summaryOf(row)] }));
  const unwanted = await findUnwanted(sql, queues);
  return queues
    .filter(({ summaries }) => summaries.flatMap(quotesOf).some((quote) => unwanted.has(quote)))
    .map(({ row }) => row.queue_id);
};

/**
 * Checks the next `limit` queues after `afterId`, and returns those whose summaries still quote errors of deleted tasks
 * (see {@link findUnwanted}). `nextId` is the cursor for the next call, or 0 after the last queue.
 */
export const findQuotingQueues = async (
  sql: Sql,
  afterId: number,
  limit: number,
): Promise<{ readonly queueIds: number[]; readonly nextId: number }> => {
  const rows = await sql.rows<SummaryRow>(selectAfter, [afterId, limit]);
  return { queueIds: await queuesWithUnwanted(sql, rows), nextId: rows[limit - 1]?.queue_id ?? 0 };
};

/**
 * Removes the error texts of deleted tasks from these queues' summaries (see {@link findUnwanted}). Locks only the rows
 * that contain such texts, so that concurrent deletions do not wait for each other.
 */
export const dropQuotes = async (sql: Sql, queueIds: readonly number[]): Promise<void> => {
  const quoting = await queuesWithUnwanted(sql, await sql.rows<SummaryRow>(selectByQueues, [queueIds]));
  if (quoting.length > 0) await rewrite(sql, await sql.rows<SummaryRow>(lockByQueues, [quoting]));
};

/**
 * Records an erasure in these queues (null for all). Their summaries of recent attempts may still quote errors of
 * deleted tasks. The erasure's filter cannot be tested on a deleted task, so all such quotes are removed.
 */
export const noteErasure = async (sql: Sql, queueIds: readonly number[] | null): Promise<void> => {
  const ids = queueIds ?? (await listQueues(sql)).map(({ id }) => id);
  if (ids.length === 0) return;
  const now = new Date(await readClock(sql));
  await sql.change(upsertErasures, [ids.toSorted((left, right) => left - right).map((id) => [id, now])]);
  await dropQuotes(sql, ids);
};

export const hasErasedSince = async (sql: Sql, queueId: number, sinceMs: number): Promise<boolean> =>
  (await sql.rows(selectErasedSince, [queueId, new Date(sinceMs)])).length > 0;

export const removeRecentAttempts = (sql: Sql, queueId: number): void => {
  sql.defer(deleteByQueue, [queueId]);
};

/** Deletes the rows that a replica wrote after their queue was deleted; returns how many. */
export const pruneRecentAttempts = async (sql: Sql, limit: number): Promise<number> => {
  const rows = await sql.rows<{ queue_id: number }>(selectOrphans, [limit]);
  for (const row of rows) removeRecentAttempts(sql, row.queue_id);
  return rows.length;
};
