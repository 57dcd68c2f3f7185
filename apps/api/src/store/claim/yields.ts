/** What claims store and read in order to yield to the workers of other task types (L9). */
import { comparePositions, type ReadyPosition, splitRank, type Yield } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { textOrNull } from '../sql/column-values.js';
import { selectEach } from '../sql/statements.js';
import { fromLane } from './lanes.js';
import {
  everyPriority,
  filterCondition,
  isDue,
  positionColumns,
  positionOf,
  type PositionRow,
  type ReadyFilter,
} from './ready-index.js';

const selectYields = `
  SELECT /* any order */ queue_id, yields FROM rate_buckets FORCE INDEX (PRIMARY) WHERE queue_id IN (?) AND limit_key = ''`;
const upsertYields = `
  INSERT INTO rate_buckets (queue_id, limit_key, missing_tokens, counted_at, yields) VALUES (?, '', 0, NOW(3), ?)
  ON DUPLICATE KEY UPDATE yields = VALUES(yields)`;
const selectPassed = (isOfTypes: string): string => `
  (SELECT r.* FROM (
    SELECT ${positionColumns}, type, limit_key ${fromLane} AND ${everyPriority} AND ${isDue}
      AND (ready_priority < ? OR ready_priority = ? AND ready_at <= ?) ORDER BY ${positionColumns} LIMIT ?) r
    WHERE (${isOfTypes}) IS NOT TRUE)`;

/** Returns a map from queue id to the queue's latest yields. */
export const readYields = async (sql: Sql, queueIds: readonly number[]): Promise<Map<number, Yield[]>> => {
  const rows =
    queueIds.length === 0
      ? []
      : await sql.rows<{ queue_id: number; yields: string | null }>(selectYields, [queueIds]);
  // The cast is safe, because this service wrote the JSON from the same type.
  return new Map(rows.map((row) => [row.queue_id, JSON.parse(row.yields ?? '[]') as Yield[]]));
};

/** Stores a queue's latest yields. The caller must have locked the queue's limits. */
export const storeYields = (sql: Sql, queueId: number, yields: readonly Yield[]): void =>
  sql.defer(upsertYields, [queueId, JSON.stringify(yields)]);

/** A ready task that a claim has skipped because of its type. */
export interface PassedTask extends ReadyPosition {
  readonly type: string | null;
  readonly limitKey: string | null;
}

export interface PassedSearch {
  readonly queueId: number;
  /** The lanes to read. Each is a limit key, or the empty string for the main lane. */
  readonly lanes: readonly string[];
  /** The last task that the claim would take. */
  readonly last: ReadyPosition;
  /** How many entries of each lane are read. */
  readonly entries: number;
}

/** Finds the tasks that a claim skips on its way to `last` because they do not match its filter, in index order. */
export const findPassed = async (
  sql: Sql,
  { queueId, lanes, last, entries }: PassedSearch,
  filter: ReadyFilter,
): Promise<PassedTask[]> => {
  const [isOfTypes, ...typeValues] = filterCondition(filter);
  const { priority, eligibleAtMs } = splitRank(last.rank);
  const values = [priority, priority, new Date(eligibleAtMs), entries, ...typeValues];
  const rows = await selectEach<PositionRow & { type: Buffer | null; limit_key: Buffer | null }>(
    sql,
    selectPassed(isOfTypes),
    lanes.map((lane) => [queueId, Buffer.from(lane, 'utf8'), ...values]),
  );
  return rows
    .map((row) => ({ type: textOrNull(row.type), limitKey: textOrNull(row.limit_key), ...positionOf(row) }))
    .sort(comparePositions);
};
