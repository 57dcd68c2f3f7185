/**
 * Writes the table `lanes` (see `lanes.ts`). All statements go out with the COMMIT, and pass their results on in a
 * variable of the session. So a replica that freezes holds no lane, and enqueues and completions need not wait for it.
 */
import { batchesWithin, limits } from '@spool/contracts';
import { rankOf, splitRank } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { sqlTime } from '../../shared/time.js';
import type { QueueRecord } from '../queues/queues.js';
import { rowTable, sortedBytes } from '../sql/key-lists.js';
import { firstInLane, hexOfKey, placeAt, type RingPosition, waitRateOf } from './lanes.js';
import { positionColumns } from './ready-index.js';

const given = '(VALUES(ready_priority), VALUES(ready_at))';
/** Opens lanes, or lowers their positions. */
const fillLanes = `
  INSERT INTO lanes (queue_id, lane, ${positionColumns}, place) VALUES ? ON DUPLICATE KEY UPDATE
    id = IF(${given} < (ready_priority, ready_at), VALUES(id), id),
    ready_at = IF(${given} < (ready_priority, ready_at), VALUES(ready_at), ready_at),
    ready_priority = LEAST(ready_priority, VALUES(ready_priority)), fills = fills + ?`;

const laneColumns = { queue: 'BIGINT', hex: 'VARCHAR(510) CHARACTER SET ascii' } as const;
const listed = (columns: Parameters<typeof rowTable>[0]): string =>
  `${rowTable({ ...laneColumns, ...columns }).replace('?', '@spool_lanes')} j`;
const joinLanes =
  'STRAIGHT_JOIN lanes n FORCE INDEX (PRIMARY) ON n.queue_id = j.queue AND n.lane = UNHEX(j.hex)';
const lockFreeLanes = `
  SELECT JSON_ARRAYAGG(JSON_OBJECT('queue', j.queue, 'hex', j.hex, 'ms', j.ms, 'id', n.id)) INTO @spool_lanes
  FROM ${rowTable({ ...laneColumns, ms: 'BIGINT' })} j ${joinLanes} FOR UPDATE SKIP LOCKED`;
const keepEmptyLanes = `
  SELECT JSON_ARRAYAGG(JSON_OBJECT('queue', j.queue, 'hex', j.hex, 'id', 0)) INTO @spool_lanes
  FROM ${listed({})} WHERE ${firstInLane(0)} IS NULL`;
/** The cast names its character set, because MariaDB 11.8 gives a plain cast a collation that `JSON_OBJECT` refuses. */
const findFirstTasks = `
  SELECT JSON_ARRAYAGG(JSON_OBJECT('queue', e.queue, 'hex', e.hex, 'id', COALESCE(t.id, 0),
    'priority', t.ready_priority, 'ready', CAST(t.ready_at AS CHAR CHARACTER SET ascii))) INTO @spool_lanes
  FROM (SELECT j.queue, j.hex, ${firstInLane(0)} AS id FROM ${listed({})} LIMIT 1000000) e
  LEFT JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = e.id`;
const deleteEmptyLanes = `DELETE n FROM ${listed({ id: 'BIGINT' })} ${joinLanes} WHERE j.id = 0`;
const updatePositions = `
  UPDATE ${listed({ id: 'BIGINT', priority: 'INT', ready: 'DATETIME(3)' })} ${joinLanes}
  SET n.ready_priority = j.priority, n.ready_at = j.ready, n.id = j.id WHERE j.id > 0`;
const checkOverrides =
  "SELECT IF(overrides_version = ?, @spool_lanes, '[]') INTO @spool_lanes FROM queues WHERE id = ?";
const updateWaits = `
  UPDATE ${listed({ ms: 'BIGINT' })} ${joinLanes} SET n.wait_rate = IF(j.ms = 0, '', ?), n.wait_until_ms = j.ms`;
const clearWait = "UPDATE lanes SET wait_rate = '', wait_until_ms = 0 WHERE queue_id = ? AND lane = ?";

/** MariaDB cuts a list at `group_concat_max_len`, which is 1 MiB in Spool's sessions. This many lanes always fit. */
const lanesPerList = 1_000;
/**
 * The maximum number of lanes per queue for which one transaction stores a wait time: the time before which no task of
 * the lane can start. Later claims store the rest.
 */
const maxWaits = 2_000;
const longestWaitMs = Date.parse('9999-12-31T23:59:59.999Z');

/** For each limit key, the time before which none of its tasks can start. The times were computed from `queue`. */
interface Waits {
  readonly queue: QueueRecord;
  readonly untilMs: Map<string, number>;
}

/** The tasks that a transaction has put into one lane. */
interface Fill {
  /** The place that the lane gets unless it is open already. */
  readonly place: number;
  /** The rank of the earliest of those tasks. */
  rank: number;
  tasks: number;
}

/** A position before all tasks of a rank, whose ids may not be known yet. */
const positionBefore = (rank: number): unknown[] => {
  const { priority, eligibleAtMs } = splitRank(rank);
  return [priority, sqlTime(Math.max(0, eligibleAtMs - 1)), 0];
};

/** Collects what a transaction has done to lanes. */
export class ChangedLanes {
  private readonly fills = new Map<number, Map<string, Fill>>();
  private readonly checked = new Map<number, Set<string>>();
  private readonly waits = new Map<number, Waits>();
  private raisesPositions = false;

  get filledQueueIds(): Iterable<number> {
    return this.fills.keys();
  }

  /** Records that the transaction puts a task into a lane. */
  fill(queueId: number, limitKey: string, rank: number, nowMs: number): void {
    const fills = this.fills.get(queueId) ?? new Map<string, Fill>();
    const fill = fills.get(limitKey) ?? { place: placeAt(nowMs, fills.size), rank, tasks: 0 };
    fill.rank = Math.min(fill.rank, rank);
    fill.tasks += 1;
    this.fills.set(queueId, fills.set(limitKey, fill));
  }

  /** The lanes that this transaction has filled. The table does not show that before the commit. */
  filledIn(queueId: number): RingPosition[] {
    return Array.from(this.fills.get(queueId) ?? [], ([limitKey, { place, rank }]) => ({
      limitKey,
      place,
      priority: splitRank(rank).priority,
    }));
  }

  /** Records that a claim has taken all `tasks` of a lane, so that the transaction's own need no row. */
  noteTakenAll(queueId: number, limitKey: string, tasks: number): void {
    const fills = this.fills.get(queueId);
    if (tasks >= (fills?.get(limitKey)?.tasks ?? Infinity)) fills?.delete(limitKey);
  }

  /** Has the lane's row deleted if the lane is empty. */
  closeIfEmpty(queueId: number, limitKey: string): void {
    this.checked.set(queueId, (this.checked.get(queueId) ?? new Set<string>()).add(limitKey));
  }

  /** Has the lane's row store the position of its first task, or be deleted if the lane is empty. */
  raisePosition(queueId: number, limitKey: string): void {
    this.closeIfEmpty(queueId, limitKey);
    this.raisesPositions = true;
  }

  /** Gives a lane its true row, whatever is stored. */
  rebuild(queueId: number, limitKey: string): void {
    this.fill(queueId, limitKey, rankOf(0, 0), 0);
    this.raisePosition(queueId, limitKey);
  }

  /** Records that no task in a lane can start before `untilMs`. Null clears the lane's wait. */
  setWait(queue: QueueRecord, limitKey: string, untilMs: number | null): void {
    const waits = this.waits.get(queue.id) ?? { queue, untilMs: new Map<string, number>() };
    this.waits.set(queue.id, waits);
    if (waits.untilMs.size < maxWaits || waits.untilMs.has(limitKey))
      waits.untilMs.set(limitKey, Math.min(untilMs ?? 0, longestWaitMs));
  }

  /** Only the first statement waits for lanes, and it locks them in order. So two transactions cannot deadlock here. */
  store(sql: Sql): void {
    this.storeFills(sql);
    this.checkLanes(sql);
    for (const waits of this.waits.values()) storeWaits(sql, waits);
  }

  private storeFills(sql: Sql): void {
    const rows = [...this.fills]
      .sort(([left], [right]) => left - right)
      .flatMap(([queueId, fills]) =>
        sortedBytes(fills.keys()).map((lane) => {
          const { rank = 0, place = 0 } = fills.get(lane.toString('utf8')) ?? {};
          return [queueId, lane, ...positionBefore(rank), place];
        }),
      );
    // A Galera node conflicts with another that closes the lane only if it really changes the row (ADR 34).
    if (rows.length > 0) sql.defer(fillLanes, [rows, Number(!sql.isPipelined)]);
  }

  /**
   * Whoever fills a lane holds its row until the commit. So a lane that is first locked, and then read, shows all its
   * tasks. A lane that another transaction has locked is left to a later claim.
   */
  private checkLanes(sql: Sql): void {
    const lanes = [...this.checked].flatMap(([queue, keys]) =>
      Array.from(keys, (key) => ({ queue, hex: hexOfKey(key) })),
    );
    for (const list of batchesWithin(lanes, lanesPerList, () => 1)) {
      sql.defer(lockFreeLanes, [JSON.stringify(list)]);
      sql.defer(this.raisesPositions ? findFirstTasks : keepEmptyLanes);
      sql.defer(deleteEmptyLanes);
      if (this.raisesPositions) sql.defer(updatePositions);
    }
  }
}

/**
 * Stores each lane's wait time, before which none of its tasks can start. Wait times are only an optimization, so lanes
 * locked by another transaction are skipped.
 *
 * A concurrent change to an override can make a wait time wrong. So the queue is read again after the lanes are locked,
 * and nothing is stored if its overrides have changed. A change that commits later is safe too, because it has to lock
 * the lane after this transaction, and then clears the wait.
 */
const storeWaits = (sql: Sql, { queue, untilMs }: Waits): void => {
  const lanes = Array.from(untilMs, ([key, ms]) => ({ queue: queue.id, hex: hexOfKey(key), ms }));
  for (const list of batchesWithin(lanes, lanesPerList, () => 1)) {
    sql.defer(lockFreeLanes, [JSON.stringify(list)]);
    sql.defer(checkOverrides, [queue.overridesVersion, queue.id]);
    sql.defer(updateWaits, [waitRateOf(queue)]);
  }
};

/**
 * Clears the stored time until which claims skip a limit key's lane. Call this when the key's override has changed. The
 * lane is locked even if it has no row yet.
 */
export const endWaitOfLane = (sql: Sql, queueId: number, limitKey: string): void => {
  const lanes = new ChangedLanes();
  lanes.fill(queueId, limitKey, rankOf(limits.leastUrgentPriority, longestWaitMs), 0);
  lanes.closeIfEmpty(queueId, limitKey);
  lanes.store(sql);
  sql.defer(clearWait, [queueId, Buffer.from(limitKey, 'utf8')]);
};
