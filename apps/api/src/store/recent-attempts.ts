import type { Sql } from '../database/pipelined-session.js';
import {
  type AttemptSummary,
  type Failures,
  mergeSummaries,
  noAttempts,
  type PushAnswer,
} from '../shared/attempt-summary.js';

interface SummaryRow {
  readonly queue_id: number;
  readonly last_completed_at: Date | null;
  readonly failures: string | null;
  readonly responses: string | null;
}

const upsertCompletions = `
  INSERT INTO recent_attempts (queue_id, last_completed_at) VALUES ? ON DUPLICATE KEY UPDATE last_completed_at =
    COALESCE(GREATEST(last_completed_at, VALUES(last_completed_at)), last_completed_at, VALUES(last_completed_at))`;
const selectByQueues = `
  SELECT queue_id, last_completed_at, failures, responses FROM recent_attempts FORCE INDEX (PRIMARY)
  WHERE queue_id IN (?)`;
const updateLists = 'UPDATE recent_attempts SET failures = ?, responses = ? WHERE queue_id = ?';
const selectOrphans = `
  SELECT /* scan: one row per queue */ r.queue_id FROM recent_attempts r LEFT JOIN queues q ON q.id = r.queue_id
  WHERE q.id IS NULL ORDER BY r.queue_id LIMIT ?`;
const deleteByQueue = 'DELETE FROM recent_attempts WHERE queue_id = ?';

const summaryOf = (row: SummaryRow): AttemptSummary => ({
  lastCompletedAtMs: row.last_completed_at?.getTime() ?? null,
  failures: JSON.parse(row.failures ?? 'null') as Failures | null,
  responses: JSON.parse(row.responses ?? '[]') as PushAnswer[],
});

/** How the latest attempts of queues ended, by queue id. */
export const readRecentAttempts = async (
  sql: Sql,
  queueIds: readonly number[],
): Promise<Map<number, AttemptSummary>> => {
  if (queueIds.length === 0) return new Map();
  const rows = await sql.rows<SummaryRow>(selectByQueues, [queueIds]);
  return new Map(rows.map((row) => [row.queue_id, summaryOf(row)]));
};

/** Merges summaries into the stored ones. All queues that neither fail nor push share one statement, which locks the rows. */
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
  const stored = await readRecentAttempts(
    sql,
    withLists.map(([id]) => id),
  );
  for (const [id, added] of withLists) {
    const { failures, responses } = mergeSummaries([added, stored.get(id) ?? noAttempts]);
    sql.defer(updateLists, [JSON.stringify(failures), JSON.stringify(responses), id]);
  }
};

export const removeRecentAttempts = (sql: Sql, queueId: number): void => {
  sql.defer(deleteByQueue, [queueId]);
};

/** Deletes the rows that a replica wrote after their queue was deleted; returns how many. */
export const pruneRecentAttempts = async (sql: Sql, limit: number): Promise<number> => {
  const rows = await sql.rows<{ queue_id: number }>(selectOrphans, [limit]);
  for (const row of rows) removeRecentAttempts(sql, row.queue_id);
  return rows.length;
};
