import { comparePositions, type ReadyPosition } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { hasClockSteppedBack } from '../../database/server/commit-markers.js';
import { groupBy, idsOf } from '../../shared/collections.js';
import {
  filterCondition,
  fromStep,
  inMainLane,
  isAfterPosition,
  isDue,
  positionColumns,
  positionOf,
  type PositionRow,
  type ReadyEntry,
  type ReadyFilter,
  type ReadyStep,
  readStep,
  stepValues,
} from './ready-index.js';
import { deletionInQueue } from '../sql/deletions.js';
import { idValues, sortedBytes } from '../sql/key-lists.js';
import { selectEach } from '../sql/statements.js';

/*
 * A ready task with a limit key can be parked: it moves from the main lane of the ready index to the lane of its key, where
 * a claim passes all tasks of a saturated key at once (L3, ADR 37). It stays ready and keeps its position.
 *
 * A row of `lanes` has a position that no task of its lane is before. A task may therefore leave a lane unannounced, but
 * the transaction that parks one must add the lane to its `ChangedLanes`.
 */

/** The lane of a limit key. */
export interface Lane extends ReadyPosition {
  readonly limitKey: string;
}

/** A parked task, read without a lock. */
export type ParkedEntry = ReadyEntry & Lane;

interface LaneRow extends PositionRow {
  lane: Buffer;
}

const selectLanes = `
  (SELECT ? AS part, lane, ${positionColumns} FROM lanes FORCE INDEX (lanes_by_position)
    WHERE queue_id = ? AND ${isAfterPosition} ORDER BY ${positionColumns} LIMIT ?)`;
const fromLane = 'FROM tasks FORCE INDEX (tasks_ready) WHERE queue_id = ? AND lane = ?';
const selectParked = (isOfTypes: string): string => `
  (SELECT lane, ${positionColumns}, payload_bytes ${fromLane} AND ${isDue} AND ${isOfTypes}
    ORDER BY ${positionColumns} LIMIT ?)`;
const selectFirstParked = `
  (SELECT queue_id, lane, ${positionColumns} ${fromLane} AND ready_at IS NOT NULL ORDER BY ${positionColumns} LIMIT 1)`;
const selectKeyed = (step: ReadyStep): string => `
  SELECT r.id, r.limit_key FROM (SELECT id, limit_key ${fromStep(step)} LIMIT ?) r WHERE r.limit_key IS NOT NULL`;
const lockForParking = `
  SELECT /* any order */ id, limit_key FROM tasks FORCE INDEX (PRIMARY)
  WHERE id IN (?) AND queue_id = ? AND ready_at <= NOW(3) FOR UPDATE SKIP LOCKED`;
const parkById =
  'UPDATE /* any order */ tasks t FORCE INDEX (PRIMARY) SET t.lane = t.limit_key WHERE t.id IN (?) AND t.limit_key IS NOT NULL';
const insertLanes = `INSERT INTO lanes (queue_id, lane, ${positionColumns}) VALUES ? ON DUPLICATE KEY UPDATE`;
const lockLanes = `${insertLanes} id = id`;
const storeLanes = `${insertLanes} ready_priority = VALUES(ready_priority), ready_at = VALUES(ready_at), id = VALUES(id)`;
const deleteLanes = deletionInQueue('lanes', 'lane');
const deleteLanesOfQueue = 'DELETE /* scan: the lanes of a deleted queue */ FROM lanes WHERE queue_id = ?';

/** The parked tasks of a queue; its parameter is the queue's id. */
export const fromParked = "FROM tasks FORCE INDEX (tasks_ready) WHERE queue_id = ? AND lane > ''";
/** The condition for a parked task `t` that no claim finds: the row of its lane is missing or positioned behind it. */
export const isOutsideItsLane = `t.lane <> '' AND t.ready_at IS NOT NULL AND NOT EXISTS (
  SELECT 1 FROM lanes n FORCE INDEX (PRIMARY) WHERE n.queue_id = t.queue_id AND n.lane = t.lane
  AND (n.ready_priority, n.ready_at, n.id) <= (t.ready_priority, t.ready_at, t.id))`;

/** The condition for the lanes that can have tasks which are not due. A task was due when it was parked (R15). */
export const readLanesWithFuture = async (sql: Sql): Promise<string> =>
  (await hasClockSteppedBack(sql))
    ? `/* scan: parked tasks, until the clock has caught up */ (${inMainLane} OR lane > '')`
    : inMainLane;

const laneOf = (row: LaneRow): Lane => ({ limitKey: row.lane.toString('utf8'), ...positionOf(row) });

/** For each step, the lanes of its queue after its position, in order. */
export const findLanes = async (sql: Sql, steps: readonly ReadyStep[]): Promise<Lane[][]> => {
  const rows = await selectEach<LaneRow & { part: number | string }>(
    sql,
    selectLanes,
    steps.map((step, part) => [part, ...stepValues(step)]),
  );
  const byPart = groupBy(rows, ({ part }) => Number(part));
  return steps.map((_, part) => (byPart.get(part) ?? []).map(laneOf).sort(comparePositions));
};

/** The first `depth` tasks of each of these lanes, in no order; with a filter, the first that it takes. */
export const findParked = async (
  sql: Sql,
  queueId: number,
  lanes: readonly { readonly limitKey: string; readonly depth: number }[],
  filter?: ReadyFilter,
): Promise<ParkedEntry[]> => {
  const [isOfTypes, ...typeValues] = filter === undefined ? ['TRUE'] : filterCondition(filter);
  const rows = await selectEach<LaneRow & { payload_bytes: number }>(
    sql,
    selectParked(
      filter === undefined ? isOfTypes : `/* scan: parked tasks of other types, and suspects */ ${isOfTypes}`,
    ),
    lanes.map(({ limitKey, depth }) => [queueId, Buffer.from(limitKey, 'utf8'), ...typeValues, depth]),
  );
  return rows.map((row) => ({ payloadBytes: row.payload_bytes, ...laneOf(row) }));
};

export interface KeyedEntry {
  readonly id: string;
  readonly limitKey: string;
}

/** The tasks with a limit key in a step of the main lane. */
export const findKeyed = async (sql: Sql, step: ReadyStep): Promise<KeyedEntry[]> =>
  (await readStep<{ id: string; limit_key: Buffer }>(sql, step, selectKeyed(step), stepValues(step))).map(
    (row) => ({ id: row.id, limitKey: row.limit_key.toString('utf8') }),
  );

/** Parks tasks that have a limit key, as far as they are still ready and not locked. Returns their keys. */
export const parkTasks = async (sql: Sql, queueId: number, ids: readonly string[]): Promise<string[]> => {
  const rows = await sql.rows<{ id: string; limit_key: Buffer }>(lockForParking, [idValues(ids), queueId]);
  if (rows.length > 0) sql.defer(parkById, [idValues(idsOf(rows))]);
  return rows.map((row) => row.limit_key.toString('utf8'));
};

/** The lanes whose first task a transaction may have changed. It locks them all at once, at its end. */
export class ChangedLanes {
  private readonly byQueue = new Map<number, Set<string>>();

  get isEmpty(): boolean {
    return this.byQueue.size === 0;
  }

  /** Adds the lane of a key. */
  add(queueId: number, limitKey: string): void {
    this.byQueue.set(queueId, (this.byQueue.get(queueId) ?? new Set<string>()).add(limitKey));
  }

  /** The keys of a queue whose rows in `lanes` may be out of date within this transaction. */
  keysOf(queueId: number): string[] {
    return [...(this.byQueue.get(queueId) ?? [])];
  }

  /**
   * Gives the lanes the positions of their first tasks, and deletes the empty ones. It locks before it reads, so of two
   * transactions the later one sees the tasks of both.
   */
  async refresh(sql: Sql): Promise<void> {
    const lanes = [...this.byQueue]
      .sort(([left], [right]) => left - right)
      .flatMap(([queueId, limitKeys]) => sortedBytes(limitKeys).map((lane) => [queueId, lane] as const));
    sql.defer(lockLanes, [lanes.map((lane) => [...lane, 0, new Date(0), 0])]);
    const firsts = await selectEach<LaneRow & { queue_id: number }>(sql, selectFirstParked, lanes);
    if (firsts.length > 0)
      sql.defer(storeLanes, [
        firsts.map((row) => [row.queue_id, row.lane, row.ready_priority, row.ready_at, row.id]),
      ]);
    const filled = new Set(firsts.map((row) => `${row.queue_id} ${row.lane.toString('hex')}`));
    const empty = lanes.filter(([queueId, lane]) => !filled.has(`${queueId} ${lane.toString('hex')}`));
    for (const [queueId, ofQueue] of groupBy(empty, ([id]) => id))
      sql.defer(
        ...deleteLanes(
          queueId,
          ofQueue.map(([, lane]) => lane),
        ),
      );
  }
}

/** Deletes the lanes of a deleted queue. */
export const removeLanes = (sql: Sql, queueId: number): void => sql.defer(deleteLanesOfQueue, [queueId]);
