import { batchesWithin, type QueueLimits } from '@spool/contracts';
import type { OpenBreaker } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { readBreakers } from '../claim/breakers.js';
import { type CounterTotals, readCounters } from '../queues/counters.js';
import { fromParked, readLanesWithFuture } from '../claim/lanes.js';
import { readOldestReady } from './oldest-ready.js';
import { type OverriddenTasks, readOverriddenTasks } from './overrides/overridden-tasks.js';
import { type QueueRecord, readQueues } from '../queues/queues.js';
import { RoomWatch } from './overrides/room-watch.js';
import { fromFirstReady } from '../claim/ready-index.js';
import { countLateSchedules } from '../schedules/schedules.js';
import { readClock } from '../sql/clock.js';
import { selectEach } from '../sql/statements.js';
import { countHolds, type HoldCounts, noHolds } from '../threads/thread-holds.js';
import { askedWithin, readUnhandledTypes } from '../leases/workers.js';

/** The number of a queue's tasks in each phase. The keys are the phase names used in metrics. */
export interface PhaseCounts {
  readonly ready: number;
  readonly scheduled: number;
  readonly backoff: number;
  readonly waiting: number;
  readonly in_progress: number;
  readonly dead: number;
  readonly completed: number;
}

/** The metrics of a queue. */
export interface QueueNumbers {
  readonly id: number;
  readonly name: string;
  readonly isPaused: boolean;
  readonly limits: QueueLimits;
  /** Null unless the queue has a breaker that is open. */
  readonly openBreaker: OpenBreaker | null;
  readonly tasks: PhaseCounts;
  /**
   * The ready tasks that an operator has held back by pausing or limiting their limit key. They are included in
   * `tasks.ready`. Set only if the queue has overrides and ready tasks.
   */
  readonly overridden?: OverriddenTasks | undefined;
  /** How long the oldest ready task has waited, or 0 if no task is ready. Ignores tasks that overrides hold back. */
  readonly oldestReadyAgeMs: number;
  /** The longest run time so far among running tasks that block other tasks in their threads. 0 if there are none. */
  readonly blockingRunMs: number;
  readonly holds: HoldCounts;
  /** The number of workers that dequeued in the last five minutes. */
  readonly workers: number;
  /** The number of ready tasks whose type no worker asks for. */
  readonly unhandledTasks: number;
  /** The types of those tasks. Null stands for tasks without a type. */
  readonly unhandledTypes: readonly (string | null)[];
}

/** The metrics of the installation. */
export interface InstallationNumbers {
  readonly queues: readonly QueueNumbers[];
  /** The number of schedules that are more than ten seconds late, capped at 1,000. */
  readonly lateSchedules: number;
  /** The timestamp in the name of the latest migration. */
  readonly schemaVersion: number;
}

/**
 * Caps on the counts of ready tasks, future tasks and workers per queue. If both task counts reach `first`, the queue
 * is counted again up to `second`.
 */
const walkLimit = { first: 2_000, second: 20_000 } as const;
/** How many ready tasks to count if it only matters whether there are any. */
const fewReady = 10;
const maxLeases = 1_000;
/** A schedule counts as late once it is overdue by this many seconds. */
export const lateSeconds = 10;
const mostLate = 1_000;

const selectQueues = `
  SELECT id, name, paused,
    overridden <> 0 OR JSON_LENGTH(configuration, '$.limits') > 0 OR JSON_TYPE(JSON_EXTRACT(configuration, '$.breaker')) = 'OBJECT' AS is_limited
  FROM queues ORDER BY id`;
const selectSchemaVersion = 'SELECT /* scan: every migration */ MAX(timestamp) AS version FROM migrations';
const countReady = `(SELECT COUNT(*) FROM (SELECT 1 ${fromFirstReady}) r)
  + (SELECT COUNT(*) FROM (SELECT ready_at ${fromParked} LIMIT ?) p WHERE ready_at <= NOW(3))`;
const walkReady = `SELECT ? AS queue_id, ${countReady} AS ready`;
/** Counts a queue's ready and future tasks and its workers, each up to a limit. */
const walkQueue = (inLanes: string): string => `
  ${walkReady},
    (SELECT CONCAT(COUNT(*), ':', COALESCE(SUM(attempt > 0), 0)) FROM (
      SELECT attempt FROM tasks FORCE INDEX (tasks_ready)
      WHERE queue_id = ? AND ${inLanes} AND ready_at > NOW(3) LIMIT ?) f) AS future,
    (SELECT CONCAT(COUNT(*), ':', COALESCE(SUM(takes_all), 0)) FROM (
      SELECT types IS NULL AND last_call_at > NOW(3) - ${askedWithin} AS takes_all FROM workers FORCE INDEX (workers_by_queue)
      WHERE queue_id = ? AND last_call_at > NOW(3) - INTERVAL 5 MINUTE LIMIT ?) w) AS workers`;
/**
 * Selects the run time of the oldest leases whose threads have other tasks waiting. Lease tokens increase over time, so
 * sorting by token puts the oldest leases first.
 */
const selectHeldThreads = `
  SELECT l.queue_id, TIMESTAMPDIFF(MICROSECOND, l.started_at, NOW(3)) DIV 1000 AS held_ms
  FROM (SELECT slot, queue_id, started_at FROM leases FORCE INDEX (leases_by_token)
    WHERE token > 0 ORDER BY token LIMIT ?) l
  STRAIGHT_JOIN threads t FORCE INDEX (PRIMARY) ON t.thread_key = l.slot
  WHERE t.size > 1`;

type Amount = number | string;

interface WalkRow {
  queue_id: Amount;
  ready: Amount;
  future: string;
  workers: string;
}

const atLeastZero = (count: number): number => Math.max(0, count);

/** Capped counts of a queue's eligible tasks and workers, from {@link walkEligible}. */
export interface EligibleWalk {
  /** The cap on the counts. If `ready` or `future` has reached the cap, the true number may be higher. */
  readonly limit: number;
  /** Counted up to the cap only if `future` has reached it. Otherwise the counters give the number. */
  readonly ready: number;
  readonly future: number;
  /** How many of the future tasks are in backoff. */
  readonly backoff: number;
  readonly workers: number;
  /** How many of the workers take every type. */
  readonly workersOfAllTypes: number;
}

/** Counts each queue's ready tasks, future tasks and workers. Each scan stops at `limit` rows. */
export const walkEligible = async (
  sql: Sql,
  queueIds: readonly number[],
  limit: number,
): Promise<Map<number, EligibleWalk>> => {
  if (queueIds.length === 0) return new Map();
  const rows = await selectEach<WalkRow>(
    sql,
    walkQueue(await readLanesWithFuture(sql)),
    queueIds.map((id) => [id, id, fewReady, id, fewReady, id, limit, id, limit]),
  );
  const walks = rows.map((row) => {
    const [future = 0, backoff = 0] = row.future.split(':').map(Number);
    const [workers = 0, workersOfAllTypes = 0] = row.workers.split(':').map(Number);
    return {
      id: Number(row.queue_id),
      limit,
      future,
      backoff,
      ready: Number(row.ready),
      workers,
      workersOfAllTypes,
    };
  });
  const recounted = await selectEach<Pick<WalkRow, 'queue_id' | 'ready'>>(
    sql,
    walkReady,
    walks
      .filter(({ future, ready }) => future >= limit && ready >= fewReady)
      .map(({ id }) => [id, id, limit, id, limit]),
  );
  const readyById = new Map(recounted.map((row) => [Number(row.queue_id), Number(row.ready)]));
  return new Map(walks.map(({ id, ...walk }) => [id, { ...walk, ready: readyById.get(id) ?? walk.ready }]));
};

/** Runs {@link walkEligible}, and repeats it with a higher limit for queues where both task counts hit the limit. */
const walkTwice = async (sql: Sql, queueIds: readonly number[]): Promise<Map<number, EligibleWalk>> => {
  const found = await walkEligible(sql, queueIds, walkLimit.first);
  const large = queueIds.filter((id) => {
    const { ready = 0, future = 0 } = found.get(id) ?? {};
    return Math.min(ready, future) >= walkLimit.first;
  });
  for (const [id, eligible] of await walkEligible(sql, large, walkLimit.second)) found.set(id, eligible);
  return found;
};

/**
 * Derives a queue's task count per phase. The counters give only the sum of ready and not-yet-due tasks, so the capped
 * counts in `walk` are used to split that sum.
 *
 * If `walk.future` is below the cap, it is exact, and all other tasks of the sum are ready. Otherwise `walk.ready` is
 * used. The not-yet-due tasks are divided between `scheduled` and `backoff` in the same ratio as in `walk`.
 */
export const phasesOf = (
  counters: CounterTotals,
  walk: Pick<EligibleWalk, 'limit' | 'ready' | 'future' | 'backoff'>,
): PhaseCounts => {
  const eligible = atLeastZero(counters.live - counters.inProgress - counters.waiting);
  const isFutureWhole = walk.future < walk.limit;
  // The walk comes after the counters. Tasks that were delayed in between must not hide the ready ones that it has seen.
  const ready = Math.min(eligible, Math.max(walk.ready, isFutureWhole ? eligible - walk.future : 0));
  const notDue = eligible - ready;
  const backoff = walk.future === 0 ? 0 : Math.round((notDue * walk.backoff) / walk.future);
  return {
    ready,
    scheduled: notDue - backoff,
    backoff,
    waiting: atLeastZero(counters.waiting),
    in_progress: atLeastZero(counters.inProgress),
    dead: atLeastZero(counters.dead),
    completed: atLeastZero(counters.completed),
  };
};

/** The counts of {@link phasesOf} that may be inexact, because the walks of a queue with these counts reach their cap. */
export const estimatedPhasesOf = ({
  ready,
  scheduled,
  backoff,
}: Pick<PhaseCounts, 'ready' | 'scheduled' | 'backoff'>): ('ready' | 'scheduled' | 'backoff')[] => {
  const limit = ready < walkLimit.first ? walkLimit.first : walkLimit.second;
  if (scheduled + backoff < limit) return [];
  return ready < limit ? ['scheduled', 'backoff'] : ['ready', 'scheduled', 'backoff'];
};

const noCounters: CounterTotals = { live: 0, inProgress: 0, waiting: 0, dead: 0, completed: 0 };
const emptyWalk: EligibleWalk = {
  limit: walkLimit.first,
  ready: 0,
  future: 0,
  backoff: 0,
  workers: 0,
  workersOfAllTypes: 0,
};

/** Returns a map from queue id to {@link QueueNumbers.blockingRunMs}. Only the oldest leases are checked. */
const readBlockingRuns = async (sql: Sql, leases = maxLeases): Promise<Map<number, number>> => {
  const rows = await sql.rows<{ queue_id: number; held_ms: Amount }>(selectHeldThreads, [leases]);
  const longest = new Map<number, number>();
  for (const { queue_id: id, held_ms: heldMs } of rows)
    longest.set(id, Math.max(longest.get(id) ?? 0, Number(heldMs)));
  return longest;
};

/** The numbers of a queue that the counters and capped counts give. */
type Counted = Omit<QueueNumbers, 'oldestReadyAgeMs' | 'unhandledTasks' | 'unhandledTypes'>;

const hasWorkers = ({ workers, tasks }: Counted): boolean => workers + tasks.in_progress > 0;

/** The split of one queue can hold thousands of rows, so a replica reads only this many at a time. */
const splitsAtOnce = 3;

const withOverrides = async (
  sql: Sql,
  queues: readonly Counted[],
  records: ReadonlyMap<number, QueueRecord>,
  { watch, needsWaits }: { readonly watch: RoomWatch; readonly needsWaits: boolean },
): Promise<Counted[]> => {
  // Each batch costs round trips, so a queue that needs no read must not take a place in one.
  const toRead = queues.flatMap((queue) => {
    const record = records.get(queue.id);
    const { ready } = queue.tasks;
    if (record === undefined || record.overridden === 'none' || ready === 0) return [];
    return { record, request: { ready, hasWorkers: hasWorkers(queue), needsWaits } };
  });
  const splits = new Map<number, OverriddenTasks>();
  for (const some of batchesWithin(toRead, splitsAtOnce, () => 1))
    await Promise.all(
      some.map(async ({ record, request }) =>
        splits.set(record.id, await readOverriddenTasks(sql, record, request, watch)),
      ),
    );
  watch.keepOnly(new Set(splits.keys()));
  return queues.map((queue) => {
    const overridden = splits.get(queue.id);
    return overridden ? { ...queue, tasks: { ...queue.tasks, ready: overridden.ready }, overridden } : queue;
  });
};

/** A queue's split into overridden tasks and others, if it changes the queue's age and its types without a worker. */
const splitOf = ({ overridden }: Counted): OverriddenTasks | undefined =>
  overridden !== undefined && overridden.ignored + overridden.keysWithRoom.size > 0 ? overridden : undefined;

/**
 * Whether a queue's age is that of its oldest ready task. If the capped read has found only overridden tasks, but
 * others exist and the queue has no workers, that age serves as an upper bound.
 */
const needsOldest = (queue: Counted): boolean => {
  const split = splitOf(queue);
  return (
    split === undefined ||
    (split.othersSinceMs === Infinity && queue.tasks.ready > split.ignored && !hasWorkers(queue))
  );
};

/** Finds a queue's types that no worker asks for. Skips the read if a worker accepts all types. */
const findUnhandled = async (
  sql: Sql,
  queue: Counted,
  { ready, workers, workersOfAllTypes }: EligibleWalk,
): Promise<Pick<QueueNumbers, 'unhandledTasks' | 'unhandledTypes'>> => {
  const split = splitOf(queue);
  if (split !== undefined) return { unhandledTasks: split.unhandled, unhandledTypes: split.unhandledTypes };
  const types =
    ready > 0 && workers > 0 && workersOfAllTypes === 0 ? await readUnhandledTypes(sql, queue.id) : [];
  return {
    unhandledTasks: types.reduce((sum, one) => sum + one.ready, 0),
    unhandledTypes: types.map(({ type }) => type),
  };
};

/** Adds each queue's age and its types without a worker. Neither counts the tasks that overrides hold back. */
const withWaits = async (
  sql: Sql,
  queues: readonly Counted[],
  eligible: ReadonlyMap<number, EligibleWalk>,
): Promise<QueueNumbers[]> => {
  const walkOf = ({ id }: Counted): EligibleWalk => eligible.get(id) ?? emptyWalk;
  const ids = queues.filter((queue) => walkOf(queue).ready > 0 && needsOldest(queue)).map(({ id }) => id);
  const [oldestMs, nowMs] = await Promise.all([readOldestReady(sql, ids), readClock(sql)]);
  const numbers: QueueNumbers[] = [];
  for (const queue of queues) {
    const sinceMs = oldestMs.get(queue.id) ?? splitOf(queue)?.othersSinceMs ?? Infinity;
    const unhandled = await findUnhandled(sql, queue, walkOf(queue));
    numbers.push({ ...queue, ...unhandled, oldestReadyAgeMs: atLeastZero(nowMs - sinceMs) });
  }
  return numbers;
};

/**
 * Reads the installation's metrics. Each statement reads a bounded number of rows per queue. `needsWaits` also reads the
 * exact waits of paused keys, which are costly and which only problems show.
 */
export const readInstallationNumbers = async (
  sql: Sql,
  watch = new RoomWatch(),
  { needsWaits = false } = {},
): Promise<InstallationNumbers> => {
  const queues = await sql.rows<{ id: number; name: string; paused: number; is_limited: Amount | null }>(
    selectQueues,
  );
  const limited = await readQueues(
    sql,
    queues.filter((row) => Number(row.is_limited) === 1).map(({ id }) => id),
  );
  const breakers = await readBreakers(sql, [...limited.values()]);
  const ids = queues.map(({ id }) => id);
  const counters = await readCounters(sql, ids);
  const eligible = await walkTwice(sql, ids);
  const blockingRuns = await readBlockingRuns(sql);
  const holds = await countHolds(sql);
  const lateSchedules = await countLateSchedules(sql, lateSeconds, mostLate);
  const [schema] = await sql.rows<{ version: Amount }>(selectSchemaVersion);
  const numbers = queues.map(({ id, name, paused }): Counted => {
    const walk = eligible.get(id) ?? emptyWalk;
    const breaker = breakers.get(id)?.breaker;
    return {
      id,
      name,
      isPaused: paused === 1,
      limits: limited.get(id)?.configuration.limits ?? {},
      openBreaker: breaker?.state === 'open' ? breaker : null,
      tasks: phasesOf(counters.get(id) ?? noCounters, walk),
      blockingRunMs: blockingRuns.get(id) ?? 0,
      holds: holds.get(id) ?? noHolds,
      workers: walk.workers,
    };
  });
  const split = await withOverrides(sql, numbers, limited, { watch, needsWaits });
  return {
    lateSchedules,
    schemaVersion: Number(schema?.version ?? 0),
    queues: await withWaits(sql, split, eligible),
  };
};
