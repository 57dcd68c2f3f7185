import type { QueueCounts } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { countWithin } from '../../shared/collections.js';
import { readLanesWithFuture } from '../claim/lanes.js';
import { leaseKeyOfTask } from '../leases/leases.js';
import { readOldestReady } from '../monitoring/oldest-ready.js';
import { readClock } from '../sql/clock.js';
import { selectEach } from '../sql/statements.js';

/** A queue's task counts. The number of eligible tasks is `live - waiting - inProgress`. */
export interface CounterTotals {
  readonly live: number;
  readonly inProgress: number;
  readonly waiting: number;
  readonly dead: number;
  readonly completed: number;
}

export type CounterName = keyof CounterTotals;

export const counterNames = [
  'live',
  'inProgress',
  'waiting',
  'dead',
  'completed',
] as const satisfies readonly CounterName[];

const zero: CounterTotals = { live: 0, inProgress: 0, waiting: 0, dead: 0, completed: 0 };

/** The changes that one transaction makes to the counters of its queues. */
export class CounterDelta {
  /** Whether any counter was changed, even if the changes cancel each other out. */
  hasMoves = false;
  private readonly byQueue = new Map<number, Record<CounterName, number>>();

  /** Adds to a counter of a queue; a negative number subtracts. */
  add(queueId: number, counter: CounterName, count: number): void {
    let totals = this.byQueue.get(queueId);
    if (totals === undefined) {
      totals = { ...zero };
      this.byQueue.set(queueId, totals);
    }
    totals[counter] += count;
    this.hasMoves ||= count !== 0;
  }

  /** The changes by queue, lowest id first; queues whose counters stay the same are left out. */
  entries(): [number, CounterTotals][] {
    return [...this.byQueue]
      .filter(([, totals]) => Object.values(totals).some((count) => count !== 0))
      .sort(([left], [right]) => left - right);
  }
}

/** Each queue's counters are spread over this many rows, so that transactions seldom wait for the same row. */
export const counterShards = 256;

const upsertCounters =
  'INSERT INTO counters (queue_id, slot, live, in_progress, waiting, dead, completed) VALUES ? ' +
  'ON DUPLICATE KEY UPDATE live = live + VALUES(live), in_progress = in_progress + VALUES(in_progress), ' +
  'waiting = waiting + VALUES(waiting), dead = dead + VALUES(dead), completed = completed + VALUES(completed)';
const sumCounters =
  'SELECT queue_id, SUM(live) AS live, SUM(in_progress) AS in_progress, SUM(waiting) AS waiting, SUM(dead) AS dead, ' +
  'SUM(completed) AS completed FROM counters WHERE queue_id IN (?) GROUP BY queue_id';
const sumLive = 'SELECT queue_id, SUM(live) AS live FROM counters WHERE queue_id IN (?) GROUP BY queue_id';
const deleteCounters = 'DELETE FROM counters WHERE queue_id = ?';

/**
 * Adds `delta` to the stored counters, in each queue's row for `shard`. Call this near the end of the transaction,
 * because the rows stay locked until the commit.
 */
export const addToCounters = (sql: Sql, shard: number, delta: CounterDelta): void => {
  const rows = delta
    .entries()
    .map(([queueId, { live, inProgress, waiting, dead, completed }]) => [
      queueId,
      shard,
      live,
      inProgress,
      waiting,
      dead,
      completed,
    ]);
  if (rows.length > 0) sql.defer(upsertCounters, [rows]);
};

/** Adds to a queue's number of live tasks, once in each of the shards. */
export const addToLive = (sql: Sql, queueId: number, shards: readonly number[], count: number): void =>
  sql.defer(upsertCounters, [shards.map((shard) => [queueId, shard, count, 0, 0, 0, 0])]);

interface CounterRow {
  queue_id: number;
  live: string | number;
  in_progress: string | number;
  waiting: string | number;
  dead: string | number;
  completed: string | number;
}

/** The counters of queues, by queue id. */
export const readCounters = async (
  sql: Sql,
  queueIds: readonly number[],
): Promise<Map<number, CounterTotals>> => {
  if (queueIds.length === 0) return new Map();
  const rows = await sql.rows<CounterRow>(sumCounters, [queueIds]);
  const totals = new Map<number, CounterTotals>(queueIds.map((id) => [id, zero]));
  for (const row of rows) {
    totals.set(row.queue_id, {
      live: Number(row.live),
      inProgress: Number(row.in_progress),
      waiting: Number(row.waiting),
      dead: Number(row.dead),
      completed: Number(row.completed),
    });
  }
  return totals;
};

/** Returns a map from queue id to its number of live tasks, without locking. Omits queues that never had a task. */
export const readLiveCounts = async (sql: Sql, queueIds: readonly number[]): Promise<Map<number, number>> =>
  new Map((await sql.rows<CounterRow>(sumLive, [queueIds])).map((row) => [row.queue_id, Number(row.live)]));

/** Deletes the counters of a deleted queue. */
export const removeCounters = async (sql: Sql, queueId: number): Promise<void> => {
  await sql.change(deleteCounters, [queueId]);
};

const selectOrphans = `
  SELECT /* scan: one entry per queue */ c.queue_id FROM (SELECT DISTINCT queue_id FROM counters) c
  LEFT JOIN queues q ON q.id = c.queue_id WHERE q.id IS NULL`;

/** Finds the ids of deleted queues that still have rows in `counters`. */
export const deletedQueuesOfCounters = async (sql: Sql): Promise<number[]> =>
  (await sql.rows<{ queue_id: number }>(selectOrphans)).map((row) => row.queue_id);

/** The difference between a queue's counters and its actual numbers of tasks. */
export interface CounterDrift {
  readonly queueId: number;
  /** The value of each counter minus the real number of tasks. */
  readonly excess: CounterTotals;
}

/** The check for drift skips a queue's `dead` or `completed` counter if its value is above this limit. */
const mostRecounted = 10_000;
/** An extra shard that holds no counts. Its row is locked while a queue's counters are being corrected. */
const correctionShard = counterShards;

const lockCorrections = (queueCount: number): string => `
  INSERT INTO counters (queue_id, slot, live, in_progress, waiting, dead, completed)
  VALUES ${Array.from({ length: queueCount }, () => `(?, ${correctionShard}, 0, 0, 0, 0, 0)`).join(', ')}
  ON DUPLICATE KEY UPDATE live = live`;
/**
 * Reads each queue's counters and counts its actual tasks. A single statement sees a single snapshot, and every
 * transaction changes tasks and counters together. So any difference means that a counter really is wrong.
 */
const selectDrift = `
  SELECT /* scan: the rows of a queue are counted to check its counters */
    q.id AS queue_id, COALESCE(c.live, 0) AS counted_live, COALESCE(c.in_progress, 0) AS counted_in_progress,
    COALESCE(c.waiting, 0) AS counted_waiting, COALESCE(c.dead, 0) AS counted_dead,
    COALESCE(c.completed, 0) AS counted_completed,
    (SELECT COUNT(*) FROM tasks t FORCE INDEX (tasks_ready) WHERE t.queue_id = q.id) AS live,
    (SELECT COUNT(*) FROM tasks t FORCE INDEX (tasks_ready) WHERE t.queue_id = q.id AND t.ready_at IS NULL) AS not_ready,
    COALESCE(h.held, 0) AS held, COALESCE(h.held_not_ready, 0) AS held_not_ready,
    CASE WHEN COALESCE(c.dead, 0) > ${mostRecounted} THEN NULL
      ELSE (SELECT COUNT(*) FROM dead_tasks d FORCE INDEX (dead_tasks_by_queue) WHERE d.queue_id = q.id) END AS dead,
    CASE WHEN COALESCE(c.completed, 0) > ${mostRecounted} THEN NULL
      ELSE (SELECT COUNT(*) FROM finished_tasks f FORCE INDEX (finished_tasks_by_end)
        WHERE f.queue_id = q.id AND f.state = 1) END AS completed
  FROM queues q
  LEFT JOIN (
    SELECT queue_id, SUM(live) AS live, SUM(in_progress) AS in_progress, SUM(waiting) AS waiting, SUM(dead) AS dead,
      SUM(completed) AS completed FROM counters WHERE queue_id IN (?) GROUP BY queue_id) c ON c.queue_id = q.id
  LEFT JOIN (
    SELECT t.queue_id, COUNT(*) AS held, SUM(t.ready_at IS NULL) AS held_not_ready
    FROM leases l STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = l.task_id
    WHERE t.queue_id IN (?) AND l.slot = ${leaseKeyOfTask('t')}
    GROUP BY t.queue_id) h ON h.queue_id = q.id
  WHERE q.id IN (?)`;
const selectQueueIds = 'SELECT id FROM queues WHERE id > ? ORDER BY id LIMIT ?';

type Amount = string | number;

interface DriftRow {
  queue_id: number;
  counted_live: Amount;
  counted_in_progress: Amount;
  counted_waiting: Amount;
  counted_dead: Amount;
  counted_completed: Amount;
  live: Amount;
  not_ready: Amount;
  held: Amount;
  held_not_ready: Amount;
  dead: Amount | null;
  completed: Amount | null;
}

const driftOf = (row: DriftRow): CounterDrift => ({
  queueId: row.queue_id,
  excess: {
    live: Number(row.counted_live) - Number(row.live),
    inProgress: Number(row.counted_in_progress) - Number(row.held),
    waiting: Number(row.counted_waiting) - (Number(row.not_ready) - Number(row.held_not_ready)),
    dead: row.dead === null ? 0 : Number(row.counted_dead) - Number(row.dead),
    completed: row.completed === null ? 0 : Number(row.counted_completed) - Number(row.completed),
  },
});

/** Compares the queues' counters with their actual task counts. This scans every live task in the queues. */
export const readDrifts = async (sql: Sql, queueIds: readonly number[]): Promise<CounterDrift[]> => {
  if (queueIds.length === 0) return [];
  return (await sql.rows<DriftRow>(selectDrift, [queueIds, queueIds, queueIds])).map(driftOf);
};

/** Whether a queue's counters differ from its tables. */
export const hasDrifted = ({ excess }: CounterDrift): boolean =>
  Object.values(excess).some((amount) => amount !== 0);

/** Keeps other transactions from correcting these queues' counters until this transaction ends. */
export const lockCounterCorrections = async (sql: Sql, queueIds: readonly number[]): Promise<void> => {
  const sorted = queueIds.toSorted((left, right) => left - right);
  if (sorted.length > 0) await sql.change(lockCorrections(sorted.length), sorted);
};

/**
 * Picks the next batch of queues to recount, starting after the queue id `after`. The queues in a batch have at most
 * `taskCount` live tasks in total, but a larger queue gets a batch to itself. The returned `next` is the cursor for the
 * next batch, or null after the last queue.
 */
export const findQueuesToCount = async (
  sql: Sql,
  after: number,
  taskCount: number,
): Promise<{ readonly queueIds: number[]; readonly next: number | null }> => {
  const queuesAtOnce = 25;
  const ids = (await sql.rows<{ id: number }>(selectQueueIds, [after, queuesAtOnce])).map(({ id }) => id);
  const totals = await readCounters(sql, ids);
  const queueIds = ids.slice(
    0,
    countWithin(ids, taskCount, (id) => totals.get(id)?.live ?? 0),
  );
  const isLastPage = ids.length < queuesAtOnce && queueIds.length === ids.length;
  return { queueIds, next: isLastPage ? null : (queueIds.at(-1) ?? null) };
};

/** A queue's task counts by phase and state, as of `countedAtMs`. */
export interface CountedQueue {
  readonly counts: QueueCounts;
  readonly oldestReadyAtMs: number | null;
  readonly countedAtMs: number;
}

/** Counts the tasks that are not due yet, split into `scheduled` and `backoff`. Reads only the ready index. */
const countFuture = (inLanes: string): string => `
  SELECT /* scan: every task that is not due is counted (ADR 5) */ ? AS queue_id,
    COALESCE(SUM(attempt = 0), 0) AS scheduled, COALESCE(SUM(attempt > 0), 0) AS backoff
  FROM tasks FORCE INDEX (tasks_ready) WHERE queue_id = ? AND ${inLanes} AND ready_at > ?`;

interface FutureRow {
  queue_id: number | string;
  scheduled: string | number;
  backoff: string | number;
}

const atLeastZero = (count: number): number => Math.max(0, count);

/**
 * Returns each queue's task counts by phase, mostly from its counters. Only the tasks that are not due yet are scanned,
 * to separate `scheduled` from `backoff`. All other eligible tasks count as ready.
 */
export const countQueues = async (
  sql: Sql,
  queueIds: readonly number[],
): Promise<Map<number, CountedQueue>> => {
  if (queueIds.length === 0) return new Map();
  const [inLanes, countedAtMs, totals] = await Promise.all([
    readLanesWithFuture(sql),
    readClock(sql),
    readCounters(sql, queueIds),
  ]);
  const now = new Date(countedAtMs);
  const [rows, oldestMs] = await Promise.all([
    selectEach<FutureRow>(
      sql,
      countFuture(inLanes),
      queueIds.map((id) => [id, id, now]),
    ),
    readOldestReady(
      sql,
      queueIds.filter((id) => totals.get(id)?.live !== 0),
    ),
  ]);
  const counted = new Map<number, CountedQueue>();
  for (const row of rows) {
    const queue = totals.get(Number(row.queue_id));
    if (queue === undefined) continue;
    const scheduled = Number(row.scheduled);
    const backoff = Number(row.backoff);
    const ready = atLeastZero(queue.live - queue.inProgress - queue.waiting - scheduled - backoff);
    counted.set(Number(row.queue_id), {
      countedAtMs,
      oldestReadyAtMs: ready === 0 ? null : (oldestMs.get(Number(row.queue_id)) ?? null),
      counts: {
        ready,
        scheduled,
        backoff,
        waiting: atLeastZero(queue.waiting),
        inProgress: atLeastZero(queue.inProgress),
        dead: atLeastZero(queue.dead),
        completed: atLeastZero(queue.completed),
      },
    });
  }
  return counted;
};
