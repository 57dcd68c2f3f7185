import { limits, type QueuePush } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import type { OpenTransaction } from '../../database/server/open-transactions.js';
import { type AttemptSummary, noAttempts, type QuotedError } from '../../shared/attempt-summary.js';
import { hourMs } from '../../shared/time.js';
import { type ChannelFailure, readChannelFailures } from '../alerts/alert-channels.js';
import { type BlockedJoin, readBlockedJoins } from '../joins/blocked-joins.js';
import { type BlockingRetry, readBlockingRetries } from './blocking-retries.js';
import { readDeathCauses } from '../dead-tasks/death-errors.js';
import { type ErrorGroupRecord, readActiveErrorGroups, readGroupHours } from '../dead-tasks/error-groups.js';
import { type FailingWork, readFailingWork } from './failing-tasks.js';
import { lateSeconds, type QueueNumbers, readInstallationNumbers } from './installation-numbers.js';
import { type LeaseBounds, type LeaseFacts, mostLeases, readLongLeases } from './long-leases.js';
import {
  type KeyRestriction,
  readRestrictions,
  readRestrictionsOfTasks,
} from './overrides/overridden-tasks.js';
import type { WaitingWalk } from './overdue-members.js';
import { type PushRefusal, readRefusals } from '../push/push-targets.js';
import { type Expiries, type Filling, readExpiries, readFillings } from './queue-losses.js';
import { noFlow, type QueueFlow, readFlows } from './queue-flows.js';
import type { ReadyKeys } from './overrides/ready-keys.js';
import { type LostCommits, readLostCommits } from '../failover/primary-server.js';
import { listQueues, pausedSinceMs, type QueueRecord } from '../queues/queues.js';
import { readRecentAttempts } from './recent-attempts.js';
import type { RoomWatch } from './overrides/room-watch.js';
import { type LateSchedule, readLateSchedules } from '../schedules/schedules.js';
import { readSlowQueues, type SlowQueue } from '../bookmarks/slow-queues.js';
import { readClock } from '../sql/clock.js';
import { readStalledThreads, type StalledThread } from './stalled-threads.js';
import { readStoppedOperations, type StoppedOperation } from './stopped-operations.js';
import { type ReadySuspect, readWaitingSuspects } from './waiting-suspects.js';
import { readWorkerFacts, type WorkerFacts } from '../leases/worker-attempts.js';

/** A schedule that waits for the database's clock, which was set back further than its runs reach (R16). */
export interface StoppedSchedule {
  readonly name: string;
  readonly queueId: number;
  /** When this replica noticed it. */
  readonly sinceMs: number;
  /** How much later than by the present clock it goes on. */
  readonly lateMs: number;
}

/** A stored schedule whose specs would be rejected if the schedule were created now. */
export interface InvalidSchedule {
  readonly name: string;
  readonly queueId: number;
  readonly updatedAtMs: number;
  readonly reason: string;
}

/** The data used to detect a queue's problems. Here `tasks.ready` excludes the tasks of `overridden.ignored`. */
export interface QueueFacts extends Pick<
  QueueNumbers,
  | 'id'
  | 'name'
  | 'holds'
  | 'tasks'
  | 'oldestReadyAgeMs'
  | 'workers'
  | 'unhandledTasks'
  | 'unhandledTypes'
  | 'openBreaker'
  | 'overridden'
> {
  readonly ageMs: number;
  /** Null while the queue is not paused. */
  readonly pausedSinceMs: number | null;
  readonly pauseReason: string | null;
  readonly restrictions?: readonly KeyRestriction[] | undefined;
  /** How long a single transaction has been observed holding the lock on the queue's limits, if one is holding it. */
  readonly limitsLockedMs?: number | undefined;
  /** Set while a replica refuses the address that the queue pushes to. */
  readonly pushRefusal?: PushRefusal | undefined;
  readonly flow: QueueFlow;
  /** The 95th percentile of recent waits. Like `readyKeys`, it is read only if the queue's backlog is a problem. */
  readonly waitP95Ms?: number | undefined;
  readonly readyKeys?: ReadyKeys | undefined;
  /** The 95th percentile of the queue's run times. Null if there are too few runs. */
  readonly runP95Ms: number | null;
  readonly bounds: LeaseBounds;
  /** The number of dead tasks, excluding those in error groups that an operator has resolved. */
  readonly deadToLookAt: number;
  readonly oldestDeadAtMs: number | null;
  readonly newestDeadAtMs: number | null;
  /** The error of most of `deadToLookAt`. While those tasks have no group yet, it is that of the newest one. */
  readonly deadError: QuotedError | null;
  readonly newestDeadId?: string | undefined;
  /** The task that `deadToLookAt` counts, if that is a single one and it is known. */
  readonly loneDeadId?: string | undefined;
  /** The error of most deaths of `flow`. It is read only if the queue's deaths are critical. */
  readonly recentDeathError?: QuotedError | undefined;
  readonly attempts: AttemptSummary;
  /** The attempt counts per worker. Set only if an attempt has failed in the last ten minutes. */
  readonly workerAttempts?: readonly WorkerFacts[] | undefined;
  readonly expiries?: Expiries | undefined;
  readonly filling?: Filling | undefined;
}

/** An error group with a recent death, and its number of deaths per hour, oldest hour first. */
export interface ErrorFacts {
  readonly group: ErrorGroupRecord;
  readonly deathsPerHour: readonly number[];
  /** The error's root cause, headline and keys. They are loaded only for groups that are reported as a problem. */
  readonly cause?: Omit<QuotedError, 'type' | 'message'> | undefined;
}

/** The data used to detect all problems in the installation. */
export interface ProblemFacts {
  readonly nowMs: number;
  readonly queues: readonly QueueFacts[];
  readonly leases: readonly LeaseFacts[];
  readonly retries: readonly BlockingRetry[];
  readonly stalls: readonly StalledThread[];
  /** Map from queue id to its failing tasks. Queues without a failing task are left out. */
  readonly failing: ReadonlyMap<number, FailingWork>;
  /** Map from queue id to the suspects (R33) that no worker may take yet, in queue order. */
  readonly waitingSuspects: ReadonlyMap<number, readonly ReadySuspect[]>;
  readonly errors: readonly ErrorFacts[];
  readonly lateSchedules: readonly LateSchedule[];
  readonly invalidSchedules: readonly InvalidSchedule[];
  readonly stoppedSchedules: readonly StoppedSchedule[];
  readonly operations: readonly StoppedOperation[];
  readonly channelFailures: readonly ChannelFailure[];
  readonly blockedJoins: readonly BlockedJoin[];
  readonly slowQueues: readonly SlowQueue[];
  readonly lostCommits: LostCommits | null;
  /** The database's oldest open transaction, which can slow down claims. Read only if `slowQueues` is not empty. */
  readonly oldestTransaction: OpenTransaction | null;
  /** Whether the read covered every lease, waiting task, late schedule and active error group. */
  readonly isComplete: boolean;
}

/** Row limits for the reads of active error groups and of late schedules. */
const most = { groupHours: 2_000, lateSchedules: 1_000 } as const;
const sparkHours = 24;

type Amount = number | string;

/**
 * Selects each queue's oldest and newest death, and its number of dead tasks in resolved groups. Each queue has its own
 * SELECT, because the database jumps straight to a queue's first or last index entry only if the id is a constant.
 */
const selectDead = (queueCount: number): string =>
  Array.from(
    { length: queueCount },
    () => `
  SELECT ? AS queue_id,
    (SELECT COALESCE(SUM(IF(resolved_at >= last_seen_at, dead, 0)), 0) FROM (
      SELECT dead, resolved_at, last_seen_at FROM error_groups FORCE INDEX (error_groups_by_queue)
      WHERE queue_id = ? AND dead > 0 ORDER BY dead DESC LIMIT 200) g) AS resolved,
    (SELECT died_at FROM dead_tasks FORCE INDEX (dead_tasks_by_queue)
      WHERE queue_id = ? ORDER BY died_at, id LIMIT 1) AS oldest_at,
    (SELECT died_at FROM dead_tasks FORCE INDEX (dead_tasks_by_queue)
      WHERE queue_id = ? ORDER BY died_at DESC, id DESC LIMIT 1) AS newest_at,
    (SELECT id FROM dead_tasks FORCE INDEX (dead_tasks_by_queue)
      WHERE queue_id = ? ORDER BY died_at DESC, id DESC LIMIT 1) AS newest_id`,
  ).join(' UNION ALL');

interface DeadRow {
  readonly queue_id: Amount;
  readonly resolved: Amount;
  readonly oldest_at: Date | null;
  readonly newest_at: Date | null;
  readonly newest_id: Amount | null;
}

const queuesAtOnce = 100;

const readDead = async (sql: Sql, queueIds: readonly number[]): Promise<Map<number, DeadRow>> => {
  const found = new Map<number, DeadRow>();
  for (let from = 0; from < queueIds.length; from += queuesAtOnce) {
    const some = queueIds.slice(from, from + queuesAtOnce);
    const rows = await sql.rows<DeadRow>(
      selectDead(some.length),
      some.flatMap((id) => [id, id, id, id, id]),
    );
    for (const row of rows) found.set(Number(row.queue_id), row);
  }
  return found;
};

const readErrors = async (sql: Sql, nowMs: number): Promise<ErrorFacts[]> => {
  const firstHourMs = Math.floor(nowMs / hourMs) * hourMs - (sparkHours - 1) * hourMs;
  const groups = await readActiveErrorGroups(sql, firstHourMs, most.groupHours);
  const hours = await readGroupHours(
    sql,
    groups.map(({ group }) => group),
    firstHourMs,
  );
  return groups.map((group) => ({
    group,
    deathsPerHour: Array.from(
      { length: sparkHours },
      (_, index) => hours.get(group.group)?.get(firstHourMs + index * hourMs) ?? 0,
    ),
  }));
};

/** What counts as normal for each queue: its usual run time, and the thresholds for its leases. */
export interface Expectations {
  readonly runP95Ms: ReadonlyMap<number, number | null>;
  readonly boundsOf: (
    runP95Ms: number | null,
    keepaliveTimeoutMs: number,
    push: QueuePush | null,
  ) => LeaseBounds;
}

const isWithinBounds = (
  facts: Pick<ProblemFacts, 'queues' | 'leases' | 'errors' | 'lateSchedules'>,
): boolean =>
  facts.queues.reduce((sum, { tasks }) => sum + tasks.in_progress, 0) <= mostLeases.oldest &&
  facts.leases.length < mostLeases.long &&
  facts.errors.length < most.groupHours &&
  facts.lateSchedules.length < most.lateSchedules;

const readQueueFacts = async (
  sql: Sql,
  records: ReadonlyMap<number, QueueRecord>,
  expected: Expectations,
  { nowMs, watch }: { readonly nowMs: number; readonly watch: RoomWatch | undefined },
): Promise<QueueFacts[]> => {
  const { queues: numbers } = await readInstallationNumbers(sql, watch, { needsWaits: true });
  const ids = numbers.map(({ id }) => id);
  const flows = await readFlows(sql, ids, nowMs);
  const dead = await readDead(
    sql,
    numbers.filter(({ tasks }) => tasks.dead > 0).map(({ id }) => id),
  );
  const deadErrors = await readDeathCauses(
    sql,
    [...dead.values()].flatMap(({ newest_id: id }) => (id === null ? [] : String(id))),
  );
  const attempts = await readRecentAttempts(sql, ids);
  const refusals = await readRefusals(sql, [...records.values()]);
  const failingIds = ids.filter((id) => (flows.get(id)?.failed ?? 0) > 0);
  const workerAttempts = await readWorkerFacts(sql, failingIds);
  const expiries = await readExpiries(sql, ids, nowMs);
  const fillings = await readFillings(sql, numbers, nowMs);
  return numbers.flatMap((queue): QueueFacts[] => {
    const { id, name, tasks, oldestReadyAgeMs, workers, overridden } = queue;
    const record = records.get(id);
    if (record === undefined) return [];
    const runP95Ms = expected.runP95Ms.get(id) ?? null;
    return [
      {
        id,
        name,
        tasks: { ...tasks, ready: tasks.ready - (overridden?.ignored ?? 0) },
        overridden,
        oldestReadyAgeMs,
        workers,
        unhandledTasks: queue.unhandledTasks,
        unhandledTypes: queue.unhandledTypes,
        holds: queue.holds,
        runP95Ms,
        ageMs: Math.max(0, nowMs - record.createdAtMs),
        pausedSinceMs: pausedSinceMs(record),
        pauseReason: record.pauseReason,
        pushRefusal: refusals.get(id),
        openBreaker: queue.openBreaker,
        flow: flows.get(id) ?? noFlow,
        bounds: expected.boundsOf(
          runP95Ms,
          record.configuration.keepaliveTimeoutMs,
          record.configuration.push,
        ),
        deadToLookAt: Math.max(0, tasks.dead - Number(dead.get(id)?.resolved ?? 0)),
        oldestDeadAtMs: dead.get(id)?.oldest_at?.getTime() ?? null,
        newestDeadAtMs: dead.get(id)?.newest_at?.getTime() ?? null,
        newestDeadId: dead.get(id)?.newest_id?.toString(),
        deadError: deadErrors.get(String(dead.get(id)?.newest_id)) ?? null,
        attempts: attempts.get(id) ?? noAttempts,
        workerAttempts: workerAttempts.get(id),
        expiries: expiries.get(id),
        filling: fillings.get(id),
      },
    ];
  });
};

const withRestrictions = async (
  sql: Sql,
  queue: QueueFacts,
  record: QueueRecord | undefined,
): Promise<QueueFacts> =>
  record === undefined
    ? queue
    : { ...queue, restrictions: await readRestrictions(sql, record, limits.overrides) };

/**
 * Drops retries whose limit key is paused. Such a retry could not start even when due, so the pause is what blocks its
 * thread.
 */
const withoutPausedKeys = async (
  sql: Sql,
  records: readonly QueueRecord[],
  retries: readonly BlockingRetry[],
) => {
  const tasks = retries.map(({ taskId, queueId }) => ({ id: taskId, queueId }));
  const restrictions = await readRestrictionsOfTasks(sql, records, tasks);
  return retries.filter(({ taskId }) => restrictions.get(taskId)?.isPause !== true);
};

/**
 * Reads the data for detecting problems. Each statement reads a bounded number of rows, however many tasks there are.
 */
export const readProblemFacts = async (
  sql: Sql,
  expected: Expectations,
  walk: WaitingWalk,
  watch?: RoomWatch,
): Promise<Omit<ProblemFacts, 'invalidSchedules' | 'stoppedSchedules' | 'oldestTransaction'>> => {
  const nowMs = await readClock(sql);
  const stored = await listQueues(sql);
  const records = new Map(stored.map((queue) => [queue.id, queue]));
  const plain = await readQueueFacts(sql, records, expected, { nowMs, watch });
  const queues = await Promise.all(plain.map((queue) => withRestrictions(sql, queue, records.get(queue.id))));
  const leases = await readLongLeases(
    sql,
    queues.filter(({ tasks }) => tasks.in_progress > 0),
    nowMs,
  );
  const blocking = queues.filter(
    ({ id, tasks }) => tasks.backoff > 0 && records.get(id)?.configuration.retryOrder === 'block',
  );
  const blockingIds = blocking.map(({ id }) => id);
  const retries = await withoutPausedKeys(sql, stored, await readBlockingRetries(sql, blockingIds));
  const stalls = await readStalledThreads(sql, { queues, records: stored, leases, retries, nowMs }, walk);
  const failing = await readFailingWork(sql, queues, nowMs);
  const waitingSuspects = await readWaitingSuspects(
    sql,
    queues.filter(({ tasks }) => tasks.ready > 0).map(({ id }) => id),
  );
  const errors = await readErrors(sql, nowMs);
  const lateSchedules = await readLateSchedules(sql, lateSeconds, most.lateSchedules);
  const channelFailures = await readChannelFailures(sql);
  const operations = await readStoppedOperations(sql);
  const blockedJoins = await readBlockedJoins(sql);
  const slowQueues = await readSlowQueues(sql);
  const facts = {
    nowMs,
    queues,
    leases,
    retries,
    stalls,
    failing,
    waitingSuspects,
    errors,
    lateSchedules,
    operations,
    channelFailures,
    blockedJoins,
    slowQueues,
    lostCommits: await readLostCommits(sql),
  };
  return { ...facts, isComplete: isWithinBounds(facts) && walk.isWhole };
};
