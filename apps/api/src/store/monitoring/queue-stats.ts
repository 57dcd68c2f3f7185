import type { Sql } from '../../database/pipelined-session.js';
import type { DurationSketch } from '../../shared/duration-sketch.js';
import {
  addSketches,
  emptySketches,
  type Measured,
  readSketches,
  type Sketches,
} from './duration-sketches.js';

/**
 * The upper bounds of the histogram's buckets, about half a power of ten apart. One more bucket holds all longer
 * durations.
 */
export const upperBoundsMs = [
  10, 30, 100, 300, 1_000, 3_000, 10_000, 30_000, 60_000, 300_000, 900_000, 3_600_000, 14_400_000, 86_400_000,
  604_800_000,
] as const;

export const histogramBuckets = upperBoundsMs.length + 1;

/** The number of durations in each bucket. */
export type Histogram = number[];

export const emptyHistogram = (): Histogram => Array.from({ length: histogramBuckets }, () => 0);

/** Returns the index of the histogram bucket that a duration falls into. */
export const bucketOf = (ms: number): number => {
  const bucket = upperBoundsMs.findIndex((bound) => ms <= bound);
  return bucket < 0 ? upperBoundsMs.length : bucket;
};

/**
 * Estimates a quantile in milliseconds, where `part` is from 0 to 1. Returns null for an empty histogram.
 *
 * The finer-grained `sketch` is used if it contains all durations. A stored bucket may lack its sketch.
 * The fallback is to interpolate within a bucket of the histogram.
 */
export const quantileOf = (
  histogram: readonly number[],
  part: number,
  sketch?: DurationSketch,
): number | null => {
  const total = histogram.reduce((sum, count) => sum + count, 0);
  if (sketch !== undefined && sketch.count >= total) return sketch.quantile(part);
  if (total === 0) return null;
  let below = 0;
  for (const [bucket, count] of histogram.entries()) {
    if (below + count >= part * total && count > 0) {
      const from = upperBoundsMs[bucket - 1] ?? 0;
      const to = upperBoundsMs[bucket] ?? from;
      return Math.round(from + (to - from) * Math.max(0, (part * total - below) / count));
    }
    below += count;
  }
  return upperBoundsMs[upperBoundsMs.length - 1] ?? null;
};

/**
 * The events counted in the table `statistics`. `failed` includes lapses and deaths, except deaths by expiry. `refused`
 * counts requests, not tasks.
 */
const storedEvents = ['enqueued', 'completed', 'failed', 'died', 'expired', 'refused'] as const;
const events = [...storedEvents, 'retried', 'lapsed', 'refunded', 'overtook'] as const;
type TaskEvent = (typeof events)[number];

/** One queue's statistics: how often each event occurred, and how long tasks waited and ran. */
export interface StatsOfQueue {
  readonly counts: Record<TaskEvent, number>;
  readonly wait: Histogram;
  readonly run: Histogram;
  readonly sketches: Sketches;
  /** The sums of the durations, in milliseconds. */
  readonly sumMs: Record<Measured, number>;
}

const noStats = (): StatsOfQueue => ({
  counts: {
    enqueued: 0,
    completed: 0,
    failed: 0,
    died: 0,
    expired: 0,
    refused: 0,
    retried: 0,
    lapsed: 0,
    refunded: 0,
    overtook: 0,
  },
  wait: emptyHistogram(),
  run: emptyHistogram(),
  sketches: emptySketches(),
  sumMs: { wait: 0, run: 0 },
});

const addHistogram = (sum: Histogram, more: Histogram): void => {
  for (const [bucket, count] of more.entries()) sum[bucket] = (sum[bucket] ?? 0) + count;
};

const addStats = (sum: StatsOfQueue, { counts, wait, run, sketches, sumMs }: StatsOfQueue): void => {
  for (const event of events) sum.counts[event] += counts[event];
  addHistogram(sum.wait, wait);
  addHistogram(sum.run, run);
  sum.sketches.wait.addAll(sketches.wait);
  sum.sketches.run.addAll(sketches.run);
  sum.sumMs.wait += sumMs.wait;
  sum.sumMs.run += sumMs.run;
};

export const sumStats = (parts: Iterable<StatsOfQueue>): StatsOfQueue => {
  const sum = noStats();
  for (const part of parts) addStats(sum, part);
  return sum;
};

/**
 * Accumulates event counts and durations per queue in memory, either for one transaction or for a whole replica between
 * writes to the database.
 */
export class QueueStats {
  private byQueue = new Map<number, StatsOfQueue>();

  get isEmpty(): boolean {
    return this.byQueue.size === 0;
  }

  add(queueId: number, event: TaskEvent, count = 1): void {
    this.of(queueId).counts[event] += count;
  }

  /** Adds a duration to its histogram. */
  addDuration(queueId: number, kind: Measured, ms: number): void {
    const { [kind]: histogram, sketches, sumMs } = this.of(queueId);
    sketches[kind].add(ms);
    const bucket = bucketOf(ms);
    sumMs[kind] += Math.max(0, ms);
    histogram[bucket] = (histogram[bucket] ?? 0) + 1;
  }

  addAll(other: QueueStats): void {
    for (const [queueId, stats] of other.byQueue) addStats(this.of(queueId), stats);
  }

  forget(queueId: number): void {
    this.byQueue.delete(queueId);
  }

  /** Returns the accumulated stats as a new object, and resets this one. */
  take(): QueueStats {
    const taken = new QueueStats();
    taken.byQueue = this.byQueue;
    this.byQueue = new Map();
    return taken;
  }

  entries(): IterableIterator<[number, StatsOfQueue]> {
    return this.byQueue.entries();
  }

  /** The stats of the given queues. They are not copies, so they go on counting until their queue is forgotten. */
  select(queueIds: Iterable<number>): StatsOfQueue[] {
    return [...queueIds].flatMap((queueId) => this.byQueue.get(queueId) ?? []);
  }

  /** Sums the stats of the given queues. Defaults to all queues. */
  total(queueIds: Iterable<number> = this.byQueue.keys()): StatsOfQueue {
    return sumStats(this.select(queueIds));
  }

  private of(queueId: number): StatsOfQueue {
    let stats = this.byQueue.get(queueId);
    if (stats === undefined) {
      stats = noStats();
      this.byQueue.set(queueId, stats);
    }
    return stats;
  }
}

/** The events that have a column in the table `statistics`. */
type StoredEvent = (typeof storedEvents)[number];

/** The bucket widths in seconds. Fine buckets are kept for two hours, and coarse buckets for eight days. */
export const statisticsWidths = { fine: 10, coarse: 300 } as const;
const keptHours = { fine: 2, coarse: 8 * 24 } as const;
/** The name of a bucket width: `fine` or `coarse`. */
export type StatisticsWidth = keyof typeof statisticsWidths;
/** How long fine statistics are kept, in milliseconds. */
export const fineStatisticsKeptMs = keptHours.fine * 3_600_000;

/** The placeholder queue id for the totals across all queues. */
export const everyQueueId = 0;

/** A queue's task counts at one moment. `depth` counts the live tasks that are not in progress. */
export interface Depths {
  readonly depth: number;
  readonly inProgress: number;
  readonly dead: number;
}

/** The statistics of a queue in a bucket of time, and its depth at the end of the bucket. */
export interface StatisticsRow extends Depths {
  readonly queueId: number;
  readonly counts: Readonly<Record<StoredEvent, number>>;
  readonly wait: Histogram;
  readonly run: Histogram;
  readonly sketches?: Sketches | undefined;
}

/** The statistics for one time bucket, summed over several queues. */
export interface StatisticsBucket extends Omit<StatisticsRow, 'queueId'> {
  readonly atMs: number;
}

const numbers = Array.from({ length: histogramBuckets }, (_, index) => index);
const histogramColumns = ['wait', 'run'].flatMap((kind) => numbers.map((bucket) => `${kind}_${bucket}`));
const addedColumns = [...storedEvents, ...histogramColumns];
const depthColumns = ['depth', 'in_progress', 'dead'];
const upsertRows =
  `INSERT INTO statistics (queue_id, width_s, bucket_at, ${[...addedColumns, ...depthColumns].join(', ')}) VALUES ? ` +
  'ON DUPLICATE KEY UPDATE ' +
  [
    ...addedColumns.map((name) => `${name} = ${name} + VALUES(${name})`),
    ...depthColumns.map((name) => `${name} = VALUES(${name})`),
  ].join(', ');
const selectBuckets = `
  SELECT /* scan: every bucket of the period */ bucket_at, ${[...addedColumns, ...depthColumns].map((name) => `SUM(${name}) AS ${name}`).join(', ')}
  FROM statistics FORCE INDEX (PRIMARY)
  WHERE queue_id IN (?) AND width_s = ? AND bucket_at >= ? AND bucket_at < ? GROUP BY bucket_at`;
const selectDepths =
  'SELECT queue_id, SUM(live) - SUM(in_progress) AS depth, SUM(in_progress) AS in_progress, SUM(dead) AS dead ' +
  'FROM counters GROUP BY queue_id HAVING depth <> 0 OR in_progress <> 0 OR dead <> 0';
const deleteOldStatistics = `
  DELETE FROM statistics WHERE width_s = ? AND bucket_at < NOW(3) - INTERVAL ? HOUR ORDER BY bucket_at LIMIT ?`;

/** Rounds a time down to the start of its bucket. */
export const bucketStartMs = (atMs: number, width: StatisticsWidth): number => {
  const widthMs = statisticsWidths[width] * 1_000;
  return Math.floor(atMs / widthMs) * widthMs;
};

const widths = ['fine', 'coarse'] as const satisfies readonly StatisticsWidth[];

/** Adds statistics to both the fine and the coarse bucket that contain `atMs`. */
export const addStatistics = async (
  sql: Sql,
  rows: readonly StatisticsRow[],
  atMs: number,
): Promise<void> => {
  const sorted = [...rows].sort((left, right) => left.queueId - right.queueId);
  const values = sorted.flatMap(({ queueId, counts, wait, run, depth, inProgress, dead }) =>
    widths.map((width) => [
      queueId,
      statisticsWidths[width],
      new Date(bucketStartMs(atMs, width)),
      ...storedEvents.map((event) => counts[event]),
      ...wait,
      ...run,
      depth,
      inProgress,
      dead,
    ]),
  );
  if (values.length === 0) return;
  const measured = new Map(
    sorted.flatMap(({ queueId, sketches }) =>
      sketches === undefined || sketches.wait.count + sketches.run.count === 0
        ? []
        : [[queueId, sketches] as const],
    ),
  );
  await Promise.all([
    sql.change(upsertRows, [values]),
    ...widths.map((width) =>
      addSketches(sql, measured, {
        widthSeconds: statisticsWidths[width],
        at: new Date(bucketStartMs(atMs, width)),
      }),
    ),
  ]);
};

type Amount = number | string;

/** Returns a map from queue id to its current task counts. Queues without live or dead tasks are left out. */
export const readDepths = async (sql: Sql): Promise<Map<number, Depths>> => {
  const rows = await sql.rows<{ queue_id: number; depth: Amount; in_progress: Amount; dead: Amount }>(
    selectDepths,
  );
  return new Map(
    rows.map((row) => [
      row.queue_id,
      { depth: Number(row.depth), inProgress: Number(row.in_progress), dead: Number(row.dead) },
    ]),
  );
};

/** Which statistics to read: `toMs` is exclusive. */
export interface StatisticsSelection {
  readonly queueIds: readonly number[];
  readonly width: StatisticsWidth;
  readonly fromMs: number;
  readonly toMs: number;
}

const histogramOf = (row: Readonly<Record<string, Amount>>, kind: 'wait' | 'run'): Histogram =>
  emptyHistogram().map((_, bucket) => Number(row[`${kind}_${bucket}`]));

/** Reads the buckets in a period, summed over the given queues. Empty buckets are left out. */
export const readStatistics = async (
  sql: Sql,
  { queueIds, width, fromMs, toMs }: StatisticsSelection,
): Promise<StatisticsBucket[]> => {
  if (queueIds.length === 0) return [];
  const parameters = [queueIds, statisticsWidths[width], new Date(fromMs), new Date(toMs)];
  const rows = await sql.rows<Record<string, Amount> & { bucket_at: Date }>(selectBuckets, parameters);
  const sketches = await readSketches(
    sql,
    { queueIds, widthSeconds: statisticsWidths[width], fromMs, toMs },
    'time',
  );
  return rows.map((row) => ({
    atMs: row.bucket_at.getTime(),
    counts: {
      enqueued: Number(row['enqueued']),
      completed: Number(row['completed']),
      failed: Number(row['failed']),
      died: Number(row['died']),
      expired: Number(row['expired']),
      refused: Number(row['refused']),
    },
    wait: histogramOf(row, 'wait'),
    run: histogramOf(row, 'run'),
    sketches: sketches.get(row.bucket_at.getTime()),
    depth: Number(row['depth']),
    inProgress: Number(row['in_progress']),
    dead: Number(row['dead']),
  }));
};

const selectRates = `
  SELECT /* scan: every bucket of a minute */ queue_id, SUM(enqueued) AS enqueued, SUM(completed) + SUM(died) AS finished
  FROM statistics FORCE INDEX (PRIMARY)
  WHERE queue_id IN (?) AND width_s = ? AND bucket_at >= ? AND bucket_at < ? GROUP BY queue_id`;
const selectDepthsOverTime = `
  SELECT /* scan: every bucket of an hour */ queue_id, bucket_at, depth FROM statistics FORCE INDEX (PRIMARY)
  WHERE queue_id IN (?) AND width_s = ? AND bucket_at >= ?`;

const rateSeconds = 60;

/** The rates and depths of a queue. */
export interface Activity {
  readonly enqueuedPerSecond: number;
  readonly finishedPerSecond: number;
  /** The queue's depth at the end of each coarse bucket, oldest first. The last value is the current depth. */
  readonly depths: readonly number[];
}

/** Reads each queue's rates over the last full minute, and its depths over the last `count` coarse buckets. */
export const readActivity = async (
  sql: Sql,
  request: { readonly queueIds: readonly number[]; readonly nowMs: number; readonly count: number },
): Promise<Map<number, Activity>> => {
  const { queueIds, nowMs, count } = request;
  if (queueIds.length === 0) return new Map();
  const rateToMs = bucketStartMs(nowMs, 'fine');
  const coarseMs = statisticsWidths.coarse * 1_000;
  const fromMs = bucketStartMs(nowMs, 'coarse') - (count - 1) * coarseMs;
  const rates = await sql.rows<{ queue_id: number; enqueued: Amount; finished: Amount }>(selectRates, [
    queueIds,
    statisticsWidths.fine,
    new Date(rateToMs - rateSeconds * 1_000),
    new Date(rateToMs),
  ]);
  const depths = await sql.rows<{ queue_id: number; bucket_at: Date; depth: Amount }>(selectDepthsOverTime, [
    queueIds,
    statisticsWidths.coarse,
    new Date(fromMs),
  ]);
  const rateById = new Map(rates.map((row) => [row.queue_id, row]));
  const rateOf = (queueId: number, name: 'enqueued' | 'finished'): number =>
    Number(rateById.get(queueId)?.[name] ?? 0) / rateSeconds;
  const depthOf = new Map(
    depths.map((row) => [`${row.queue_id} ${row.bucket_at.getTime()}`, Math.max(0, Number(row.depth))]),
  );
  return new Map(
    queueIds.map((id): [number, Activity] => [
      id,
      {
        enqueuedPerSecond: rateOf(id, 'enqueued'),
        finishedPerSecond: rateOf(id, 'finished'),
        depths: Array.from(
          { length: count },
          (_, step) => depthOf.get(`${id} ${fromMs + step * coarseMs}`) ?? 0,
        ),
      },
    ]),
  );
};

/** Deletes statistics past their retention; returns how many rows. */
export const pruneStatistics = async (sql: Sql, limit: number): Promise<number> => {
  let pruned = 0;
  for (const width of widths)
    pruned += (await sql.change(deleteOldStatistics, [statisticsWidths[width], keptHours[width], limit]))
      .affectedRows;
  return pruned;
};
