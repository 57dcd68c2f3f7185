/** Reads from the statistics how many tasks have passed through each queue, and how long they waited and ran. */
import type { Sql } from '../../database/pipelined-session.js';
import { dayMs, minuteMs, secondMs } from '../../shared/time.js';
import { readClock } from '../sql/clock.js';
import { type Measured, readSketches } from './duration-sketches.js';
import { bucketStartMs, emptyHistogram, quantileOf, statisticsWidths } from './queue-stats.js';

/** The period of a {@link QueueFlow}. */
export const flowMs = 10 * minuteMs;
/**
 * The period that counts as the present. With the delays of statistics and caches, a problem that depends on it ends
 * within a minute after its cause.
 */
export const presentMs = 40 * secondMs;

interface Throughput {
  readonly enqueued: number;
  /** The tasks that completed or died. */
  readonly finished: number;
  readonly died: number;
  /** The attempts that failed. */
  readonly failed: number;
}

/** A queue's throughput over the last ten minutes. */
export interface QueueFlow extends Throughput {
  /** The throughput of the buckets that cover `presentMs`. Absent if the queue has no such bucket. */
  readonly present?: (Throughput & { readonly spanMs: number }) | undefined;
  /** The end of the last bucket in which a task expired. */
  readonly lastExpiryAtMs?: number | undefined;
}

export const noFlow: QueueFlow = { enqueued: 0, finished: 0, died: 0, failed: 0 };

const ofQueues = `FROM statistics FORCE INDEX (PRIMARY)
  WHERE queue_id IN (?) AND width_s = ? AND bucket_at >= ? AND bucket_at < ? GROUP BY queue_id`;
/** Without the cast, MySQL 8.0.21 returns the time as text. */
const selectFlow = `
  SELECT /* scan: every bucket of ten minutes */ queue_id, SUM(enqueued) AS enqueued, SUM(completed) + SUM(died) AS finished,
    SUM(died) AS died, SUM(failed) AS failed, CAST(MAX(IF(expired > 0, bucket_at, NULL)) AS DATETIME) AS expired_at ${ofQueues}`;

type Amount = number | string;

interface FlowRow extends Record<keyof Throughput, Amount> {
  readonly queue_id: number;
  readonly expired_at: Date | null;
}

const throughputOf = (row: FlowRow): Throughput => ({
  enqueued: Number(row.enqueued),
  finished: Number(row.finished),
  died: Number(row.died),
  failed: Number(row.failed),
});

/** Returns a map from queue id to its flow. Queues without recent statistics are left out. */
export const readFlows = async (
  sql: Sql,
  queueIds: readonly number[],
  nowMs: number,
): Promise<Map<number, QueueFlow>> => {
  if (queueIds.length === 0) return new Map();
  const readFrom = (fromMs: number): Promise<FlowRow[]> =>
    sql.rows(selectFlow, [queueIds, statisticsWidths.fine, new Date(fromMs), new Date(nowMs + 1)]);
  const spanMs = nowMs - bucketStartMs(nowMs - presentMs, 'fine');
  const [whole, latest] = await Promise.all([readFrom(nowMs - flowMs), readFrom(nowMs - spanMs)]);
  const present = new Map(latest.map((row) => [row.queue_id, { ...throughputOf(row), spanMs }]));
  return new Map(
    whole.map((row) => [
      row.queue_id,
      {
        ...throughputOf(row),
        present: present.get(row.queue_id),
        lastExpiryAtMs:
          row.expired_at === null ? undefined : row.expired_at.getTime() + statisticsWidths.fine * secondMs,
      },
    ]),
  );
};

/** The period over which each percentile is taken, and the fewest durations that it needs. */
const percentiles = {
  run: { widthSeconds: statisticsWidths.coarse, periodMs: dayMs, fewest: 20 },
  wait: { widthSeconds: statisticsWidths.fine, periodMs: flowMs, fewest: 1 },
} as const;

/** Returns a map from queue id to the 95th percentile of its runs or waits. Queues with too few are left out. */
export const readP95 = async (
  sql: Sql,
  kind: Measured,
  queueIds: readonly number[],
): Promise<Map<number, number | null>> => {
  if (queueIds.length === 0) return new Map();
  const { widthSeconds, periodMs, fewest } = percentiles[kind];
  const toMs = (await readClock(sql)) + 1;
  const fromMs = toMs - periodMs;
  const columns = emptyHistogram().map((_, bucket) => `${kind}_${bucket}`);
  const sums = columns.map((name) => `SUM(${name}) AS ${name}`).join(', ');
  const rows = await sql.rows<Record<string, Amount> & { queue_id: number }>(
    `SELECT /* scan: every bucket of the period */ queue_id, ${sums} ${ofQueues}`,
    [queueIds, widthSeconds, new Date(fromMs), new Date(toMs)],
  );
  const sketches = await readSketches(sql, { queueIds, widthSeconds, fromMs, toMs }, 'queue');
  const found = new Map<number, number | null>();
  for (const row of rows) {
    const histogram = columns.map((name) => Number(row[name]));
    if (histogram.reduce((sum, count) => sum + count, 0) >= fewest)
      found.set(row.queue_id, quantileOf(histogram, 0.95, sketches.get(row.queue_id)?.[kind]));
  }
  return found;
};
