/** Reads the first tasks of many lanes. A task costs one lookup, and a lane no SELECT of its own. */
import { comparePositions, rankOf } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { textOrNull } from '../sql/column-values.js';
import { rowTable } from '../sql/key-lists.js';
import { type Condition, valuesOf, whereOf } from '../sql/statements.js';
import { type FrontLocks, isLockedIfWanted } from './front-locks.js';
import { firstInLane, hexOfKey } from './lanes.js';
import type { PositionRow } from './ready-index.js';
import type { FoundEntry } from './ready-ranges.js';

/** For more tasks than this, a range of the index is cheaper than the lookups. */
export const maxFront = { entries: 4, excludedIds: 20 } as const;

/** How a read looks at its lanes. The fronts of one such object share a statement. */
export interface FrontRead {
  readonly skipsExpired: boolean;
  /** Which tasks are read: all, those of each front's `type`, or those without a type. */
  readonly types: 'all' | 'named' | 'none';
  readonly locks?: FrontLocks | undefined;
}

export interface LaneFront {
  readonly read: FrontRead;
  readonly queueId: number;
  readonly limitKey: string;
  readonly type?: string | null;
  readonly entries: number;
  /** The tasks that the read passes over. */
  readonly excludedIds: readonly string[];
  /** Whether a further lookup tells if the lane ends behind those entries. */
  readonly checksEnd: boolean;
  /** With `locks`, the read locks the tasks of this priority, and passes over those that others have locked. */
  readonly priority?: number | undefined;
}

export interface Front {
  /** In queue order. After the clock has stepped back, some may not be due. */
  readonly tasks: FoundEntry[];
  readonly hasMore: boolean;
  /** Whether the lane has tasks, all of which others have locked. */
  readonly isLocked: boolean;
}

const isNotExcluded = 'NOT FIND_IN_SET(m.id, j.excluded)';
const lookups = rowTable({
  part: 'INT',
  nth: 'INT',
  queue: 'BIGINT',
  hex: 'VARCHAR(510) CHARACTER SET ascii',
  excluded: 'VARCHAR(500) CHARACTER SET ascii',
  priority: 'INT',
  kind: 'VARCHAR(800) CHARACTER SET ascii',
});
const isUnexpired = '/* scan: expired tasks */ (m.expiry IS NULL OR m.expiry > NOW(3))';
/** Like `firstInLane`, among the tasks of one type. MariaDB would not use the index for `<=>`. */
const firstOfType = (nth: number, condition: string, isOfType: string): string => `(
  SELECT m.id FROM tasks m FORCE INDEX (tasks_by_type)
  WHERE m.queue_id = j.queue AND ${isOfType} AND m.lane = UNHEX(j.hex) AND ${condition}
  ORDER BY m.queue_id, m.type, m.lane, m.ready_priority, m.ready_at, m.id LIMIT 1 OFFSET ${nth})`;
/** A negative id stands for a lane whose tasks are all locked. */
const selectFronts = (depth: number, lookUp: (nth: number) => string): string => `
  SELECT e.part, e.nth, e.id < 0 AS is_locked, t.ready_priority, t.ready_at, t.id, t.payload_bytes, t.type FROM (
    SELECT j.part, j.nth, COALESCE(CASE j.nth
      ${Array.from({ length: depth }, (_, nth) => `WHEN ${nth} THEN ${lookUp(nth)}`).join(' ')} END,
      IF(j.nth = 0 AND j.priority >= 0, -${firstInLane(0)}, NULL)) AS id
    FROM ${lookups} j LIMIT 1000000) e
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = ABS(e.id)`;

interface FrontRow extends PositionRow {
  part: number;
  nth: number;
  is_locked: number | string;
  payload_bytes: number;
  type: Buffer | null;
}

const conditionOf = ({ skipsExpired, locks }: FrontRead): Condition => {
  const conditions: Condition[] = [[isNotExcluded]];
  if (skipsExpired) conditions.push([isUnexpired]);
  if (locks !== undefined) conditions.push(isLockedIfWanted(locks));
  return [whereOf(conditions), ...valuesOf(conditions)];
};

const frontOf = ({ limitKey, entries, checksEnd }: LaneFront, rows: readonly FrontRow[]): Front => {
  const free = rows.filter((row) => Number(row.is_locked) === 0);
  const tasks = free
    .filter(({ nth }) => nth < entries)
    .map((row) => ({
      payloadBytes: row.payload_bytes,
      type: textOrNull(row.type),
      limitKey,
      rank: rankOf(row.ready_priority, row.ready_at.getTime()),
      id: row.id,
    }));
  return {
    // A task can be found twice if another transaction releases an earlier one between two lookups.
    tasks: tasks
      .filter(({ id }, index) => tasks.findIndex((task) => task.id === id) === index)
      .sort(comparePositions),
    hasMore: free.length === entries + Number(checksEnd),
    isLocked: free.length < rows.length,
  };
};

export const readFronts = async (sql: Sql, fronts: readonly LaneFront[]): Promise<Front[]> => {
  const numbered = fronts.map((front, part) => ({ front, part }));
  const reads = Array.from(
    Map.groupBy(numbered, ({ front }) => front.read),
    ([read, group]) => {
      const rows = group.flatMap(({ front, part }) => {
        const { queueId: queue, entries, priority = -1, type } = front;
        const kind = typeof type === 'string' ? Buffer.from(type, 'utf8').toString('hex') : undefined;
        const [hex, excluded] = [hexOfKey(front.limitKey), front.excludedIds.join(',')];
        const length = entries + Number(front.checksEnd);
        return Array.from({ length }, (_, nth) => ({
          part,
          nth,
          queue,
          hex,
          excluded,
          kind,
          priority: nth < entries ? priority : -1,
        }));
      });
      const depth = rows.reduce((most, { nth }) => Math.max(most, nth + 1), 1);
      const [condition, ...values] = conditionOf(read);
      const lookUp = (nth: number): string =>
        read.types === 'all'
          ? firstInLane(nth, condition)
          : firstOfType(nth, condition, read.types === 'named' ? 'm.type = UNHEX(j.kind)' : 'm.type IS NULL');
      const parameters = Array.from({ length: depth }, () => values).flat();
      return sql.rows<FrontRow>(selectFronts(depth, lookUp), [...parameters, JSON.stringify(rows)]);
    },
  );
  const byPart = Map.groupBy((await Promise.all(reads)).flat(), ({ part }) => part);
  return fronts.map((front, part) => frontOf(front, byPart.get(part) ?? []));
};
