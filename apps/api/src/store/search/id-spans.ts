/**
 * Speeds up time filters (ADR 53). Task ids are only roughly ordered by enqueue time. A span records the earliest and
 * latest enqueue time for a few thousand consecutive ids, so a filter can safely skip the spans outside its range.
 */
import { compareTaskIds } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import type { Condition } from '../sql/statements.js';
import { taskTables } from '../tasks/task-views.js';

/** The id ranges that can contain the tasks from a given time range. */
export interface IdRanges {
  /** The ids from the first to the last span that overlaps the time range. Null if no span overlaps it. */
  readonly spanned: readonly [firstId: bigint, lastId: bigint] | null;
  /** The tasks above this id are in no span yet. */
  readonly lastSpannedId: bigint;
}

export const isInRanges = (column: string, ranges: IdRanges | undefined): Condition[] => {
  if (ranges === undefined) return [];
  const { spanned, lastSpannedId } = ranges;
  if (spanned === null) return [[`${column} > ?`, lastSpannedId]];
  return [[`(${column} BETWEEN ? AND ? OR ${column} > ?)`, ...spanned, lastSpannedId]];
};

const maxNarrowIds = 200_000n;

/**
 * Whether the id ranges are so small that scanning them by primary key is faster than reading all index entries of a
 * large queue.
 */
export const isNarrow = (ranges: IdRanges | undefined): boolean =>
  ranges !== undefined && (ranges.spanned === null || ranges.spanned[1] - ranges.spanned[0] < maxNarrowIds);

const endOfTime = Date.parse('9999-12-31T23:59:59.999Z');
const earliestTimes = {
  enqueue: 'earliest_at',
  'enqueue or join': 'LEAST(earliest_at, COALESCE(earliest_join_at, earliest_at))',
} as const;
const selectLastId = 'SELECT MAX(last_id) AS last_id FROM id_spans';
const selectRanges = (earliest: string): string => `
  SELECT /* scan: one row for thousands of tasks */ MIN(first_id) AS first_id, MAX(last_id) AS last_id,
    (${selectLastId}) AS last_spanned_id
  FROM id_spans WHERE latest_at >= ? AND ${earliest} < ?`;

/**
 * Converts a range of enqueue times to the id ranges that can contain its tasks. Returns undefined if the ids cannot be
 * narrowed down. With `time` set to `'enqueue or join'`, the ranges also include the final tasks of joins that were
 * created in that period, as an erasure requires (R32).
 */
export const readIdRanges = async (
  sql: Sql,
  { from, to }: { readonly from?: number | undefined; readonly to?: number | undefined },
  time: keyof typeof earliestTimes = 'enqueue',
): Promise<IdRanges | undefined> => {
  if (from === undefined && to === undefined) return undefined;
  const [row] = await sql.rows<Record<'first_id' | 'last_id' | 'last_spanned_id', string | null>>(
    selectRanges(earliestTimes[time]),
    [new Date(from ?? 0), new Date(to ?? endOfTime)],
  );
  const lastSpannedId = BigInt(row?.last_spanned_id ?? 0);
  if (row === undefined || lastSpannedId === 0n) return undefined;
  const { first_id: firstId, last_id: lastId } = row;
  return {
    lastSpannedId,
    spanned: firstId === null || lastId === null ? null : [BigInt(firstId), BigInt(lastId)],
  };
};

/** Runs `select` on all task tables in one statement, so that a task moving between tables is not missed. */
const inEveryTable = (select: (table: string) => string): string =>
  taskTables.map((table) => `(${select(`${table} FORCE INDEX (PRIMARY)`)})`).join(' UNION ALL ');

/**
 * The size of a span (a range of consecutive task ids). A span ends as soon as it covers this many rows in any one task
 * table.
 */
export const tasksPerSpan = 5_000;
/**
 * How old the last task in a span of ids must be before the span is stored. The wait lets transactions that are still
 * inserting lower ids finish. An enqueue time this far in the future also qualifies, in case the clock was set back.
 */
const settledAfterSeconds = 60;

const selectEnds = inEveryTable(
  (table) => `SELECT id, ABS(TIMESTAMPDIFF(SECOND, enqueued_at, NOW(3))) AS distance_s FROM ${table}
    WHERE id > ? ORDER BY id LIMIT 1 OFFSET ${tasksPerSpan - 1}`,
);

export interface Span {
  readonly firstId: bigint;
  readonly lastId: bigint;
}

/**
 * Returns the next range of task ids to store as a span. Returns null if there are not yet enough tasks after the last
 * span, or if they are too recent.
 */
export const findNextSpan = async (sql: Sql): Promise<Span | null> => {
  const [last] = await sql.rows<{ last_id: string | null }>(selectLastId);
  const afterId = BigInt(last?.last_id ?? 0);
  const ends = await sql.rows<{ id: string; distance_s: string | number }>(
    selectEnds,
    taskTables.map(() => afterId),
  );
  const [end] = ends.toSorted((left, right) => compareTaskIds(left.id, right.id));
  if (end === undefined || Number(end.distance_s) < settledAfterSeconds) return null;
  return { firstId: afterId + 1n, lastId: BigInt(end.id) };
};

const lockEmptySpan = 'SELECT last_id FROM id_spans WHERE last_id = 0 FOR UPDATE SKIP LOCKED';

/**
 * Tries to lock the spans, and returns false if another replica has the lock. The lock only avoids duplicate work,
 * because overlapping spans are harmless.
 */
export const lockSpans = async (sql: Sql): Promise<boolean> => (await sql.rows(lockEmptySpan)).length > 0;

const joinCreation = `JSON_EXTRACT(ended_join, '$.createdAtMs') + 0`;
const selectTimes = `
  SELECT /* scan: the tasks of one span */ MIN(earliest) AS earliest, MAX(latest) AS latest,
    MIN(earliest_join) AS earliest_join, MAX(latest_join) AS latest_join
  FROM (${inEveryTable(
    (table) => `SELECT MIN(enqueued_at) AS earliest, MAX(enqueued_at) AS latest,
      MIN(${joinCreation}) AS earliest_join, MAX(${joinCreation}) AS latest_join FROM ${table} WHERE id BETWEEN ? AND ?`,
  )}) times`;
const insertSpan =
  'INSERT IGNORE INTO id_spans (last_id, first_id, earliest_at, latest_at, earliest_join_at) VALUES (?, ?, ?, ?, ?)';

interface TimesRow {
  earliest: Date | null;
  latest: Date | null;
  earliest_join: number | null;
  latest_join: number | null;
}

/**
 * Stores a span of ids with the earliest and latest enqueue time of its tasks. The task just before the span is
 * included in these times. A task in the span that is not committed yet is then covered too, because its enqueue time
 * lies between those of the tasks before and after it.
 */
export const addSpan = async (sql: Sql, { firstId, lastId }: Span): Promise<void> => {
  const [times] = await sql.rows<TimesRow>(
    selectTimes,
    taskTables.flatMap(() => [firstId - 1n, lastId]),
  );
  if (times === undefined || times.latest === null) return;
  const latest = new Date(Math.max(times.latest.getTime(), times.latest_join ?? 0));
  const earliestJoin = times.earliest_join === null ? null : new Date(times.earliest_join);
  await sql.change(insertSpan, [lastId, firstId, times.earliest, latest, earliestJoin]);
};

const selectSpans = 'SELECT first_id, last_id FROM id_spans WHERE last_id > ? ORDER BY last_id LIMIT ?';
const selectAnyTask = inEveryTable((table) => `SELECT id FROM ${table} WHERE id BETWEEN ? AND ? LIMIT 1`);
const deleteSpan = 'DELETE FROM id_spans WHERE last_id = ?';

/**
 * Checks the next `limit` spans after `afterId`, and deletes those with no tasks left. The newest span is always kept,
 * because it marks where the spans end. Returns the cursor for the next call, or 0 to start over.
 */
export const pruneSpans = async (sql: Sql, afterId: bigint, limit: number): Promise<bigint> => {
  const rows = await sql.rows<{ first_id: string; last_id: string }>(selectSpans, [afterId, limit + 1]);
  const spans = rows.slice(0, -1).map((row) => [BigInt(row.first_id), BigInt(row.last_id)] as const);
  await Promise.all(
    spans.map(async (ids) => {
      const tasks = await sql.rows(
        selectAnyTask,
        taskTables.flatMap(() => ids),
      );
      if (tasks.length === 0) sql.defer(deleteSpan, [ids[1]]);
    }),
  );
  return spans[limit - 1]?.[1] ?? 0n;
};
