import type { Sql } from '../../database/pipelined-session.js';
import { DurationSketch } from '../../shared/duration-sketch.js';
import { sqlTime } from '../../shared/time.js';
import { deferRows, rowTable } from '../sql/key-lists.js';

/** The measured durations. `wait` is from the scheduled time to the dequeue, and `run` is the attempt's length. */
export type Measured = 'wait' | 'run';

export type Sketches = Readonly<Record<Measured, DurationSketch>>;

export const emptySketches = (): Sketches => ({ wait: new DurationSketch(), run: new DurationSketch() });

interface SketchRow {
  readonly queue_id: number;
  readonly bucket_at: Date;
  readonly wait_sketch: string | null;
  readonly run_sketch: string | null;
}

const selectOfBucket = `
  SELECT queue_id, bucket_at, wait_sketch, run_sketch FROM statistics FORCE INDEX (PRIMARY)
  WHERE queue_id IN (?) AND width_s = ? AND bucket_at = ?`;
const updateSketches = `
  UPDATE /* any order */ ${rowTable({ queue: 'BIGINT', width: 'INT', bucket: 'DATETIME(3)', waits: 'TEXT CHARACTER SET ascii', runs: 'TEXT CHARACTER SET ascii' })} j
  STRAIGHT_JOIN statistics s FORCE INDEX (PRIMARY) ON s.queue_id = j.queue AND s.width_s = j.width AND s.bucket_at = j.bucket
  SET s.wait_sketch = j.waits, s.run_sketch = j.runs`;
const selectOfPeriod = `
  SELECT /* scan: every bucket of the period */ queue_id, bucket_at, wait_sketch, run_sketch
  FROM statistics FORCE INDEX (PRIMARY)
  WHERE queue_id IN (?) AND width_s = ? AND bucket_at >= ? AND bucket_at < ? AND wait_sketch IS NOT NULL`;

const addRow = ({ wait, run }: Sketches, row: SketchRow): void => {
  wait.addText(row.wait_sketch);
  run.addText(row.run_sketch);
};

/**
 * Merges each queue's sketches into its row of `statistics`. The transaction must already have written those rows, so
 * that it holds their locks.
 */
export const addSketches = async (
  sql: Sql,
  byQueue: ReadonlyMap<number, Sketches>,
  bucket: { readonly widthSeconds: number; readonly at: Date },
): Promise<void> => {
  if (byQueue.size === 0) return;
  const stored = await sql.rows<SketchRow>(selectOfBucket, [
    [...byQueue.keys()],
    bucket.widthSeconds,
    bucket.at,
  ]);
  const key = { width: bucket.widthSeconds, bucket: sqlTime(bucket.at.getTime()) };
  const rows = stored.map((row) => {
    const sum = emptySketches();
    const added = byQueue.get(row.queue_id) ?? emptySketches();
    addRow(sum, row);
    sum.wait.addAll(added.wait);
    sum.run.addAll(added.run);
    return { queue: row.queue_id, waits: sum.wait.toText(), runs: sum.run.toText(), ...key };
  });
  await deferRows(sql, updateSketches, rows);
};

/** Which sketches to read: `toMs` is exclusive. */
interface SketchSelection {
  readonly queueIds: readonly number[];
  readonly widthSeconds: number;
  readonly fromMs: number;
  readonly toMs: number;
}

/**
 * The approximate number of rows per query. It bounds memory use, and the time that one result blocks the event loop.
 */
const rowsAtOnce = 3_000;

/** Reads the sketches in a period, and merges them per queue id or per bucket time, as `by` says. */
export const readSketches = async (
  sql: Sql,
  { queueIds, widthSeconds, fromMs, toMs }: SketchSelection,
  by: 'queue' | 'time',
): Promise<Map<number, Sketches>> => {
  const sums = new Map<number, Sketches>();
  const queuesAtOnce = Math.ceil((rowsAtOnce * widthSeconds * 1_000) / (toMs - fromMs));
  for (let from = 0; from < queueIds.length; from += queuesAtOnce) {
    const parameters = [
      queueIds.slice(from, from + queuesAtOnce),
      widthSeconds,
      new Date(fromMs),
      new Date(toMs),
    ];
    for (const row of await sql.rows<SketchRow>(selectOfPeriod, parameters)) {
      const key = by === 'queue' ? row.queue_id : row.bucket_at.getTime();
      const sum = sums.get(key) ?? emptySketches();
      addRow(sum, row);
      sums.set(key, sum);
    }
  }
  return sums;
};
