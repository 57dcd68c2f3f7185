/** The queues for which replicas have reported that a read from the start of the ready index is slow (ADR 49). */
import type { Sql } from '../../database/pipelined-session.js';

/** A report counts for 30 seconds. Replicas repeat their reports every five seconds, but a slow read can delay that. */
const isCurrent = 'seen_at > NOW(3) - INTERVAL 30 SECOND';
/**
 * Stores the reports. A queue keeps its `slow_since` if its previous report is still current. That test needs the old
 * `seen_at`, so `slow_since` must be assigned first.
 */
const upsertReports = (count: number): string => `
  INSERT INTO slow_queues (queue_id, slow_since, seen_at, read_ms)
  VALUES ${Array<string>(count).fill('(?, NOW(3), NOW(3), ?)').join(', ')}
  ON DUPLICATE KEY UPDATE slow_since = IF(${isCurrent}, slow_since, NOW(3)), seen_at = NOW(3), read_ms = VALUES(read_ms)`;
const selectCurrent = `
  SELECT /* scan: at most one row per queue */ queue_id, slow_since, read_ms FROM slow_queues WHERE ${isCurrent}`;
const deleteOfQueue = 'DELETE FROM slow_queues WHERE queue_id = ?';

export interface SlowQueue {
  readonly queueId: number;
  readonly sinceMs: number;
  /** How long a read from the start of the index takes. */
  readonly readMs: number;
}

export const reportSlowQueues = async (
  sql: Sql,
  byQueue: ReadonlyMap<number, Pick<SlowQueue, 'readMs'>>,
): Promise<void> => {
  const sorted = [...byQueue].sort(([left], [right]) => left - right);
  await sql.change(
    upsertReports(sorted.length),
    sorted.flatMap(([id, { readMs }]) => [id, readMs]),
  );
};

export const readSlowQueues = async (sql: Sql): Promise<SlowQueue[]> =>
  (await sql.rows<{ queue_id: number; slow_since: Date; read_ms: number }>(selectCurrent)).map((row) => ({
    queueId: row.queue_id,
    sinceMs: row.slow_since.getTime(),
    readMs: row.read_ms,
  }));

export const removeSlowQueue = (sql: Sql, queueId: number): void => sql.defer(deleteOfQueue, [queueId]);
