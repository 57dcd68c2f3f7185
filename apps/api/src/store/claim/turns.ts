/** What replicas store and read so that task types take turns at a limit (L9). */
import { type ReadyPosition, type StoredTurns, suspectLapses } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { textOrNull } from '../sql/column-values.js';
import { selectEach } from '../sql/statements.js';
import { fromLane } from './lanes.js';
import {
  everyPriority,
  isAfterPosition,
  isDue,
  positionColumns,
  positionOf,
  type PositionRow,
  positionValues,
} from './ready-index.js';

const selectTurns = `
  SELECT /* any order */ queue_id, turns FROM rate_buckets FORCE INDEX (PRIMARY) WHERE queue_id IN (?) AND limit_key = ''`;
const upsertTurns = `
  INSERT INTO rate_buckets (queue_id, limit_key, missing_tokens, counted_at, turns) VALUES (?, '', 0, NOW(3), ?)
  ON DUPLICATE KEY UPDATE turns = VALUES(turns)`;
const fromPage = `${fromLane} AND ${everyPriority} AND ${isDue} AND ${isAfterPosition} ORDER BY ${positionColumns}`;
const selectKinds = `
  (SELECT r.type, r.limit_key, r.is_suspect, r.ready_priority, MIN(r.ready_at) AS ready_at, MIN(r.id) AS id FROM (
    SELECT ${positionColumns}, type, IF(?, limit_key, NULL) AS limit_key, lapses >= ${suspectLapses} AS is_suspect
    ${fromPage} LIMIT ?) r GROUP BY r.type, r.limit_key, r.is_suspect, r.ready_priority)`;
const selectPageEnd = `(SELECT lane, ${positionColumns} ${fromPage} LIMIT 1 OFFSET ?)`;

/** Returns a map from queue id to the queue's turns. A queue that has none is left out. */
export const readTurns = async (sql: Sql, queueIds: readonly number[]): Promise<Map<number, StoredTurns>> => {
  const rows =
    queueIds.length === 0
      ? []
      : await sql.rows<{ queue_id: number; turns: string | null }>(selectTurns, [queueIds]);
  // The cast is safe, because this service wrote the JSON from the same type.
  return new Map(
    rows.flatMap(({ queue_id: id, turns }) =>
      turns === null ? [] : [[id, JSON.parse(turns) as StoredTurns]],
    ),
  );
};

/** Stores a queue's turns. The caller must have locked the queue's limits. */
export const storeTurns = (sql: Sql, queueId: number, turns: StoredTurns): void =>
  sql.defer(upsertTurns, [queueId, JSON.stringify(turns)]);

/** Where a search goes on in one lane. The lane is a limit key, or the empty string for the main lane. */
export interface LaneCursor {
  readonly limitKey: string;
  readonly after: ReadyPosition;
}

/** One page of `entries` ready tasks in each of several lanes. */
export interface LanePages {
  readonly queueId: number;
  readonly lanes: readonly LaneCursor[];
  readonly entries: number;
}

/** Stands for all tasks of a page that have the same type, limit key and priority. `rank` is that of the first. */
export interface ReadyKind {
  readonly type: string | null;
  readonly limitKey: string | null;
  readonly isSuspect: boolean;
  readonly priority: number;
  readonly rank: number;
}

const pageValues = (queueId: number, { limitKey, after }: LaneCursor): unknown[] => [
  queueId,
  Buffer.from(limitKey, 'utf8'),
  ...positionValues(after),
];

/** Reads which kinds of task the pages have, without a lock. Without `byKey`, every limit key counts as null. */
export const findReadyKinds = async (
  sql: Sql,
  { queueId, lanes, entries }: LanePages,
  byKey: boolean,
): Promise<ReadyKind[]> => {
  type Row = PositionRow & { type: Buffer | null; limit_key: Buffer | null; is_suspect: number | string };
  const values = lanes.map((lane) => [byKey, ...pageValues(queueId, lane), entries]);
  return (await selectEach<Row>(sql, selectKinds, values)).map((row) => ({
    type: textOrNull(row.type),
    limitKey: textOrNull(row.limit_key),
    isSuspect: Number(row.is_suspect) === 1,
    priority: row.ready_priority,
    rank: positionOf(row).rank,
  }));
};

/** Returns where the next page begins, for each lane that fills its page. */
export const findNextPages = async (
  sql: Sql,
  { queueId, lanes, entries }: LanePages,
): Promise<LaneCursor[]> => {
  const values = lanes.map((lane) => [...pageValues(queueId, lane), entries - 1]);
  const rows = await selectEach<PositionRow & { lane: Buffer }>(sql, selectPageEnd, values);
  return rows.map((row) => ({ limitKey: row.lane.toString('utf8'), after: positionOf(row) }));
};
