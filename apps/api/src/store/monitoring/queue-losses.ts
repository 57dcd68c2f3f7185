/** Reads statistics on work that a queue did not do: expired tasks and refused enqueues. */
import type { Sql } from '../../database/pipelined-session.js';
import { hourMs, secondMs } from '../../shared/time.js';
import type { QueueNumbers } from './installation-numbers.js';
import { fineStatisticsKeptMs, statisticsWidths } from './queue-stats.js';
import { selectEach } from '../sql/statements.js';

export interface Expiries {
  readonly count: number;
  readonly sinceMs: number;
}

/** A queue that is near its maximum size, or has reached it. */
export interface Filling {
  readonly live: number;
  readonly maxLive: number;
  readonly sinceMs: number;
  readonly lastRefusalAtMs: number | null;
}

const nearPercent = 80;

const selectExpiries = `
  SELECT /* scan: every bucket of an hour */ queue_id, SUM(expired) AS expired, MIN(bucket_at) AS first_at
  FROM statistics FORCE INDEX (PRIMARY)
  WHERE queue_id IN (?) AND width_s = ? AND bucket_at >= ? AND expired > 0 GROUP BY queue_id`;
const selectSizes = `(
  SELECT queue_id, bucket_at, depth + in_progress AS live, refused FROM statistics FORCE INDEX (PRIMARY)
  WHERE queue_id = ? AND width_s = ? ORDER BY bucket_at DESC LIMIT ${fineStatisticsKeptMs / secondMs / statisticsWidths.fine})`;

interface SizeRow {
  readonly queue_id: number;
  readonly bucket_at: Date;
  readonly live: number | string;
  readonly refused: number;
}

/** Returns a map from queue id to the number of tasks that expired in the last hour. */
export const readExpiries = async (
  sql: Sql,
  queueIds: readonly number[],
  nowMs: number,
): Promise<Map<number, Expiries>> => {
  if (queueIds.length === 0) return new Map();
  const rows = await sql.rows<{ queue_id: number; expired: number | string; first_at: Date }>(
    selectExpiries,
    [queueIds, statisticsWidths.coarse, new Date(nowMs - hourMs)],
  );
  return new Map(
    rows.map((row) => [row.queue_id, { count: Number(row.expired), sinceMs: row.first_at.getTime() }]),
  );
};

const isNear = (live: number, maxLive: number): boolean => live * 100 >= maxLive * nearPercent;

const timesOf = (rows: readonly SizeRow[]): number[] => rows.map((row) => row.bucket_at.getTime());

/**
 * Finds the queues that are at or near their `maxLive` limit, keyed by queue id. Statistics are read only for those.
 */
export const readFillings = async (
  sql: Sql,
  queues: readonly QueueNumbers[],
  nowMs: number,
): Promise<Map<number, Filling>> => {
  const near = queues.flatMap(({ id, tasks, limits: { maxLive } }) => {
    const live = tasks.ready + tasks.scheduled + tasks.backoff + tasks.waiting + tasks.in_progress;
    return maxLive !== undefined && isNear(live, maxLive) ? { id, live, maxLive } : [];
  });
  const rows = await selectEach<SizeRow>(
    sql,
    selectSizes,
    near.map(({ id }) => [id, statisticsWidths.fine]),
  );
  const byQueue = Map.groupBy(rows, (row) => row.queue_id);
  return new Map(
    near.map(({ id, live, maxLive }) => {
      const sizes = byQueue.get(id) ?? [];
      const belowAtMs = Math.max(...timesOf(sizes.filter((row) => !isNear(Number(row.live), maxLive))));
      const sinceMs = Math.min(nowMs, ...timesOf(sizes).filter((atMs) => atMs > belowAtMs));
      const refusals = timesOf(sizes.filter(({ refused }) => refused > 0));
      return [
        id,
        { live, maxLive, sinceMs, lastRefusalAtMs: refusals.length === 0 ? null : Math.max(...refusals) },
      ];
    }),
  );
};
