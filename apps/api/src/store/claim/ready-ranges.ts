/** The statements of a search for ready tasks (see `ready-search.ts`). They take no lock. */
import { comparePositions, type ReadyPosition, suspectLapses } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { textOrNull } from '../sql/column-values.js';
import { rowTable, sortedBytes } from '../sql/key-lists.js';
import { type Condition, type Prepared, unionOf, valuesOf, whereOf } from '../sql/statements.js';
import { isUnexpired, isUnexpiredIn } from '../tasks/expiry-checks.js';
import {
  everyPriority,
  firstPosition,
  isAfterPosition,
  isAtBookmark,
  isDue,
  positionColumns,
  positionOf,
  type PositionRow,
  positionValues,
  type ReadyEntry,
  type ReadyStep,
  type WantedTypes,
} from './ready-index.js';
import { rowsOfSteps, typeCondition } from './ready-steps.js';

/** The ready tasks that a search wants. */
export interface ReadyFilter {
  /** Undefined means all types. */
  readonly types?: WantedTypes | undefined;
  readonly skipsSuspects?: boolean | undefined;
  readonly skipsExpired?: boolean;
  /** With `skipsExpired`, the search also skips the tasks that expire within this time. */
  readonly expiryMarginMs?: number | undefined;
  /** The limit keys whose tasks the search skips. */
  readonly refusedKeys?: readonly string[] | undefined;
}

/** The first `entries` ready tasks of one type, or of all types, in one lane. The types of `filter` do not apply. */
export interface ReadyRange extends ReadyStep {
  readonly lane: string;
  readonly filter: ReadyFilter;
  /** If set, the range has any `entries` tasks of these types instead of the first. */
  readonly list?: readonly (string | null)[];
  readonly before?: ReadyPosition | undefined;
}

export interface FoundEntry extends ReadyEntry {
  readonly type: string | null;
  readonly limitKey: string | null;
}

interface FoundRow extends PositionRow {
  part: number | string;
  payload_bytes: number;
  type: Buffer | null;
  limit_key: Buffer | null;
}

const isBeforePosition =
  '(ready_priority < ? OR ready_priority = ? AND ready_at <= ? AND (ready_at < ? OR ready_at = ? AND id < ?))';

const skipConditions = (filter: ReadyFilter): Condition[] => {
  const { skipsSuspects, skipsExpired, expiryMarginMs = 0, refusedKeys = [] } = filter;
  const conditions: Condition[] = [];
  // COALESCE keeps the optimizer from planning a range around each key.
  if (refusedKeys.length > 0)
    conditions.push(["COALESCE(limit_key, '') NOT IN (?)", sortedBytes(refusedKeys)]);
  if (skipsSuspects === true) conditions.push([`lapses < ${suspectLapses}`]);
  if (skipsExpired === true)
    conditions.push(expiryMarginMs === 0 ? [isUnexpired] : [isUnexpiredIn, expiryMarginMs * 1_000]);
  return conditions;
};

/** The ORDER BY names neither `type` nor `lane`, because the servers would then sort the whole range. */
export const selectRange = (range: ReadyRange, part: number): Prepared => {
  const { queueId, type, list, lane, before, bookmark, after, filter } = range;
  const skipping = skipConditions(filter);
  const conditions: Condition[] = [
    // The server tests the conditions in this order, so a skipped entry costs only the first.
    ...skipping,
    ['queue_id = ? AND lane = ?', queueId, Buffer.from(lane, 'utf8')],
    // Only the main lane has tasks that are not ready.
    [lane === '' ? `${everyPriority} AND ${isDue}` : isDue],
  ];
  const types = type === undefined ? list : [type];
  if (types !== undefined) conditions.push(typeCondition(types));
  if (before !== undefined) conditions.push([isBeforePosition, ...positionValues(before)]);
  if (bookmark !== undefined) conditions.push([isAtBookmark, ...bookmark.map((atMs) => new Date(atMs))]);
  if (after !== firstPosition) conditions.push([isAfterPosition, ...positionValues(after)]);
  const scan =
    skipping.length > 0 ? '/* scan: refused keys until they are parked, suspects, expired tasks */' : '';
  return [
    `(SELECT ${scan} ? AS part, ${positionColumns}, payload_bytes, type, limit_key
      FROM tasks t FORCE INDEX (${types === undefined ? 'tasks_ready' : 'tasks_by_type'})
      WHERE ${whereOf(conditions)} ${list === undefined ? `ORDER BY ${positionColumns}` : ''} LIMIT ?)`,
    [part, ...valuesOf(conditions), range.entries],
  ];
};

/** Returns the entries of each range, in queue order. */
export const readRanges = async (sql: Sql, ranges: readonly ReadyRange[]): Promise<FoundEntry[][]> => {
  const found = await rowsOfSteps<ReadyRange, FoundRow>(sql, ranges, (batch) =>
    unionOf(batch.map(selectRange)),
  );
  const entryOf = (row: FoundRow): FoundEntry => ({
    payloadBytes: row.payload_bytes,
    type: textOrNull(row.type),
    limitKey: textOrNull(row.limit_key),
    ...positionOf(row),
  });
  return found.map((rows) => rows.map(entryOf).sort(comparePositions));
};

const selectPresent = `
  SELECT j.place FROM ${rowTable({ place: 'INT', hex: 'VARCHAR(800) CHARACTER SET ascii' })} j WHERE (
    SELECT t.id FROM tasks t FORCE INDEX (tasks_by_type) WHERE t.queue_id = ? AND t.type = UNHEX(j.hex) LIMIT 1) > 0`;

/**
 * Leaves out the named types that have no live task in a queue. The range of each such type would run on through the
 * deleted entries of the next type (see `bookmarks/stoppers.ts`), whereas this lookup ends at once.
 */
export const findPresentTypes = async (
  sql: Sql,
  queueId: number,
  types: readonly (string | null)[],
): Promise<(string | null)[]> => {
  const list = types.map((type, place) => ({ place, hex: Buffer.from(type ?? '', 'utf8').toString('hex') }));
  const rows = await sql.rows<{ place: number }>(selectPresent, [JSON.stringify(list), queueId]);
  const places = new Set(rows.map(({ place }) => place));
  return types.filter((type, place) => type === null || places.has(place));
};
