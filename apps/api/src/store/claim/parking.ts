/** Moves due tasks with a limit key from the main lane into the lanes of their keys (see `lanes.ts`). */
import type { ReadyPosition } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { idValues } from '../sql/key-lists.js';
import {
  fromMainLane,
  isAfterPosition,
  positionColumns,
  positionOf,
  type PositionRow,
  positionValues,
  type ReadyEntry,
} from './ready-index.js';

/** The interval has days and seconds, because OceanBase keeps each number in 32 bits. */
const selectUnparked = `
  SELECT /* scan: the tasks without a key are passed over */ ${positionColumns}, payload_bytes ${fromMainLane}
    AND ready_at >= NOW(3) - INTERVAL ? DAY - INTERVAL ? SECOND AND ready_at <= NOW(3)
    AND limit_key IS NOT NULL AND ${isAfterPosition}
  ORDER BY ${positionColumns} LIMIT ?`;
const selectStillUnparked =
  "SELECT /* any order */ id FROM tasks FORCE INDEX (PRIMARY) WHERE id IN (?) AND lane = ''";
const lockForParking = `
  SELECT /* any order */ ${positionColumns}, limit_key, NOW(3) AS now FROM tasks FORCE INDEX (PRIMARY)
  WHERE id IN (?) AND queue_id = ? AND ready_at <= NOW(3) FOR UPDATE SKIP LOCKED`;
const parkById =
  'UPDATE /* any order */ tasks t FORCE INDEX (PRIMARY) SET t.lane = t.limit_key WHERE t.id IN (?) AND t.limit_key IS NOT NULL';

const daySeconds = 86_400;
/** Reaches back before 1970, the earliest time of a task. */
const everSeconds = 500 * 365 * daySeconds;

export interface UnparkedSearch {
  readonly queueId: number;
  readonly after: ReadyPosition;
  /** Only tasks that have been due for at most this long are read. Infinity reads all. */
  readonly dueForMs: number;
  readonly entries: number;
}

/** Finds due tasks with a limit key in the main lane, in queue order. Takes no lock. */
export const findUnparked = async (
  sql: Sql,
  { queueId, after, dueForMs, entries }: UnparkedSearch,
): Promise<ReadyEntry[]> => {
  const seconds = Math.min(everSeconds, Math.ceil(dueForMs / 1_000));
  const values = [
    queueId,
    Math.floor(seconds / daySeconds),
    seconds % daySeconds,
    ...positionValues(after),
    entries,
  ];
  const rows = await sql.rows<PositionRow & { payload_bytes: number }>(selectUnparked, values);
  return rows.map((row) => ({ payloadBytes: row.payload_bytes, ...positionOf(row) }));
};

export interface ParkedTask extends ReadyPosition {
  readonly limitKey: string;
  readonly parkedAtMs: number;
}

/** Parks those of the tasks that are still ready and not locked. The caller must add them to its `ChangedLanes`. */
export const parkTasks = async (sql: Sql, queueId: number, ids: readonly string[]): Promise<ParkedTask[]> => {
  type Row = PositionRow & { limit_key: Buffer; now: Date };
  // Another replica may have parked the same tasks. Claims skip a locked task in a lane, which would break its order.
  const unparked = await sql.rows<{ id: string }>(selectStillUnparked, [idValues(ids)]);
  if (unparked.length === 0) return [];
  const rows = await sql.rows<Row>(lockForParking, [idValues(idsOf(unparked)), queueId]);
  if (rows.length > 0) sql.defer(parkById, [idValues(idsOf(rows))]);
  return rows.map((row) => ({
    limitKey: row.limit_key.toString('utf8'),
    parkedAtMs: row.now.getTime(),
    ...positionOf(row),
  }));
};
