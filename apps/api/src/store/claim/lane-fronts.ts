/** Reads the first tasks of many lanes without a lock. A task costs one lookup, and a lane no SELECT of its own. */
import { comparePositions, rankOf } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { groupBy } from '../../shared/collections.js';
import { textOrNull } from '../sql/column-values.js';
import { rowTable } from '../sql/key-lists.js';
import { firstInLane, hexOfKey } from './lanes.js';
import type { PositionRow } from './ready-index.js';
import type { FoundEntry } from './ready-ranges.js';

/** For more tasks than this, a range of the index is cheaper than the lookups. */
export const maxFront = { entries: 5, excludedIds: 20 } as const;

export interface LaneFront {
  readonly queueId: number;
  readonly limitKey: string;
  readonly entries: number;
  /** The tasks that the read passes over. */
  readonly excludedIds: readonly string[];
}

const selectFronts = (depth: number): string => `
  SELECT e.part, t.ready_priority, t.ready_at, t.id, t.payload_bytes, t.type FROM (
    SELECT j.part, CASE j.nth
      ${Array.from({ length: depth }, (_, nth) => `WHEN ${nth} THEN ${firstInLane(nth, 'NOT FIND_IN_SET(m.id, j.excluded)')}`).join(' ')} END AS id
    FROM ${rowTable({ part: 'INT', nth: 'INT', queue: 'BIGINT', hex: 'VARCHAR(510) CHARACTER SET ascii', excluded: 'VARCHAR(2000) CHARACTER SET ascii' })} j
    LIMIT 1000000) e
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = e.id`;

interface FrontRow extends PositionRow {
  part: number;
  payload_bytes: number;
  type: Buffer | null;
}

/** Returns the tasks of each lane in queue order. After the clock has stepped back, some may not be due. */
export const readFronts = async (sql: Sql, fronts: readonly LaneFront[]): Promise<FoundEntry[][]> => {
  const lookups = fronts.flatMap(({ queueId: queue, limitKey, entries, excludedIds }, part) => {
    const [hex, excluded] = [hexOfKey(limitKey), excludedIds.join(',')];
    return Array.from({ length: entries }, (_, nth) => ({ part, nth, queue, hex, excluded }));
  });
  const depth = fronts.reduce((most, { entries }) => Math.max(most, entries), 1);
  const rows = await sql.rows<FrontRow>(selectFronts(depth), [JSON.stringify(lookups)]);
  const byPart = groupBy(rows, ({ part }) => part);
  return fronts.map(({ limitKey }, part) =>
    (byPart.get(part) ?? [])
      .map((row) => ({
        payloadBytes: row.payload_bytes,
        type: textOrNull(row.type),
        limitKey,
        rank: rankOf(row.ready_priority, row.ready_at.getTime()),
        id: row.id,
      }))
      .sort(comparePositions),
  );
};
