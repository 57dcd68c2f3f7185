import { Inject, Injectable } from '@nestjs/common';
import { type Config, CONFIG } from '../../config/config.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { takeTurns, type Turn } from '../../scheduler/turns.js';
import { Notifier } from '../../core/transaction/notifier.js';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import { Database } from '../../database/database.js';
import { mayBeTooLarge } from '../../database/database-error.js';
import type { Sql } from '../../database/pipelined-session.js';
import { pruneCommitMarkers, pruneJustOldMarkers } from '../../database/server/commit-markers.js';
import { idsOf } from '../../shared/collections.js';
import { fromOldAudit, pruneAudit } from '../../store/access/audit-log.js';
import { fromOldMentions, pruneMentions } from '../../store/access/audit-mentions.js';
import { fromOldAuditedTasks, pruneAuditedTasks } from '../../store/access/audited-tasks.js';
import { fromExpiredOutcomes, pruneAwaitedOutcomes } from '../../store/tasks/awaited-outcomes.js';
import { fromStrayMarks, pruneChangeMarks } from '../../store/events/changes.js';
import { deletedQueuesOfCounters, removeCounters } from '../../store/queues/counters.js';
import { deleteDead, lockExpiredDead } from '../../store/dead-tasks/dead-tasks.js';
import { noteUnquotes } from '../../store/dead-tasks/error-group-changes.js';
import { fromExpiredDedupKeys, pruneDedupKeys } from '../../store/tasks/dedup-keys.js';
import { fromOldDeleted, pruneDeleted } from '../../store/retention/deleted-tasks.js';
import {
  fromOldEmptyGroups,
  fromOldGroupHours,
  pruneGroupHours,
  pruneGroups,
} from '../../store/dead-tasks/error-groups.js';
import {
  deletedQueuesOfFinished,
  deleteFinished,
  finishedState,
  type FinishedState,
  lockExpiredFinished,
} from '../../store/tasks/finished-tasks.js';
import { fromExpiredKeys, pruneIdempotencyKeys } from '../../store/tasks/idempotency-keys.js';
import {
  fromExpiredOverrides,
  fromOutdatedQueues,
  pruneOverrides,
  summarizeEndedOverrides,
} from '../../store/queues/overrides.js';
import { fromExpiredBuckets, pruneBuckets } from '../../store/claim/limit-usage.js';
import { pruneOperations } from '../../store/operations/operations.js';
import { pruneStatistics } from '../../store/monitoring/queue-stats.js';
import { fromStrayAttempts, pruneRecentAttempts } from '../../store/monitoring/recent-attempts.js';
import { listQueuesAfter, type QueueRecord } from '../../store/queues/queues.js';
import { countDeadBefore, type EndedBefore, hasAnyEnded } from '../../store/retention/retention.js';
import { firstPosition, hasCompleted, lockCompleted } from '../../store/retention/joined-tasks.js';
import {
  fromOldSignInAttempts,
  fromUnseenAddresses,
  pruneKnownAddresses,
  pruneSignInAttempts,
} from '../../store/access/sign-ins.js';
import { readClock } from '../../store/sql/clock.js';
import { deleteRemains, type RemovedTask } from '../../store/tasks/task-remains.js';
import { fromOldWorkerAttempts, pruneWorkerAttempts } from '../../store/leases/worker-attempts.js';
import { fromUnseenWorkers, pruneWorkers } from '../../store/leases/workers.js';
import { type RowSet, withAnyRow } from '../../store/sql/row-sets.js';
import { startRetention } from '../../store/threads/task-events.js';
import { type Deadline, isKept, KeptTasks, restMsPerTask } from './kept-tasks.js';

const tasksPerTransaction = 500;
/** One run checks at most this many queues, so that the cost of an idle installation does not grow with its queues. */
const queuesPerRun = 100;
const finishedStates = Object.keys(finishedState) as FinishedState[];

/** The tasks of a queue whose retention has ended. */
interface Expired extends EndedBefore, Deadline {
  readonly isQueueDeleted?: boolean;
  /** Whether these are completed tasks whose joins can keep them for longer (J5). */
  readonly sparesJoins?: boolean;
}

/** What one transaction did with the tasks that it locked. */
interface Pruned {
  readonly deleted: number;
  readonly kept: number;
}

interface Run {
  pruned: number;
  /** How many tasks one transaction deletes. */
  limit: number;
}

/**
 * Deletes finished and dead tasks whose retention has ended, in small transactions. Each run checks the next hundred
 * queues. After the last queue, it checks for tasks left by deleted queues, and the next run starts over.
 *
 * Queues are pruned round-robin, and a long run picks up more queues every `intervalMs`. Transactions skip locked
 * tasks, so replicas share a backlog and never wait for a stalled replica.
 */
@Injectable()
export class PruneFinished implements Job {
  readonly name = 'prune-finished';
  readonly intervalMs = 5_000;
  private afterQueueId = 0;
  /**
   * Whether deleted queues may still have counter rows. Such rows appear if a queue is deleted while its tasks are
   * being pruned.
   */
  private mayHaveStrayCounters = true;
  /** By queue id, for the queues whose joins keep tasks. */
  private readonly kept = new Map<number, KeptTasks>();
  /** By queue id, until when the job leaves the dead tasks alone, because it has passed many that it must keep. */
  private readonly deadRestsUntilMs = new Map<number, number>();

  constructor(
    private readonly database: Database,
    private readonly transactions: TaskTransactions,
    private readonly notifier: Notifier,
  ) {}

  /** Prunes the next page of queues, and returns the number of deleted tasks. */
  async run(): Promise<number> {
    const run = { pruned: 0, limit: tasksPerTransaction };
    await takeTurns(() => this.findTurns(run), this.intervalMs);
    if (this.mayHaveStrayCounters && this.afterQueueId === 0) await this.removeStrayCounters();
    return run.pruned;
  }

  private async findTurns(run: Run): Promise<Map<string, Turn>> {
    const { due, nextId } = await this.database.read(async (sql) => {
      const [queues, nowMs] = await Promise.all([
        listQueuesAfter(sql, this.afterQueueId, queuesPerRun),
        readClock(sql),
      ]);
      // Notify the push job if any queue pushes. That job does not poll while there are no push queues, so this is how
      // it learns that another replica has set up the first one.
      if (queues.some(({ configuration }) => configuration.push !== null)) this.notifier.notifyPush();
      const isLastPage = queues.length < queuesPerRun;
      const orphans = isLastPage ? await deletedQueuesOfFinished(sql) : [];
      for (const [id, kept] of this.kept) if (kept.isSpent) this.kept.delete(id);
      for (const [id, untilMs] of this.deadRestsUntilMs)
        if (performance.now() >= untilMs) this.deadRestsUntilMs.delete(id);
      const ofQueues = queues
        .flatMap((queue) => dueOf(queue, nowMs))
        .filter(({ queueId, state }) => state !== 'DEAD' || !this.deadRestsUntilMs.has(queueId));
      const plain = ofQueues.filter((expired) => this.keptOf(expired) === undefined);
      const all = [
        ...((await hasAnyEnded(sql, plain)) ? plain : []),
        ...ofQueues.filter((expired) => this.keptOf(expired) !== undefined),
        ...orphans.flatMap((id) => allOf(id, nowMs)),
      ];
      const hasTasks = await Promise.all(all.map((expired) => this.hasTasks(sql, expired)));
      return {
        due: all.filter((_, index) => hasTasks[index] === true),
        nextId: isLastPage ? 0 : (queues.at(-1)?.id ?? 0),
      };
    });
    this.afterQueueId = nextId;
    return new Map(due.map((expired) => [`${expired.queueId} ${expired.state}`, this.turnOf(expired, run)]));
  }

  private keptOf({ queueId, sparesJoins }: Expired): KeptTasks | undefined {
    return sparesJoins === true ? this.kept.get(queueId) : undefined;
  }

  private async hasTasks(sql: Sql, expired: Expired): Promise<boolean> {
    const kept = this.keptOf(expired);
    if (kept === undefined) return await hasAnyEnded(sql, [expired]);
    await kept.rewind(sql, expired);
    return await hasCompleted(sql, { ...expired, after: kept.position });
  }

  private skipKept(expired: Expired): Promise<boolean> {
    const kept = this.keptOf(expired) ?? new KeptTasks();
    this.kept.set(expired.queueId, kept);
    return this.database.read((sql) => kept.skip(sql, expired));
  }

  /** Every pruning reads the dead tasks that a hold or a join keeps, so the time to the next one grows with them. */
  private async restFromDead(expired: Expired): Promise<void> {
    const restMs = restMsPerTask * (await this.database.read((sql) => countDeadBefore(sql, expired)));
    if (restMs > this.intervalMs) this.deadRestsUntilMs.set(expired.queueId, performance.now() + restMs);
  }

  private turnOf(expired: Expired, run: Run): Turn {
    return async () => {
      const { limit } = run;
      try {
        const { deleted, kept } = await this.pruneOldest(expired, limit);
        run.pruned += deleted;
        this.mayHaveStrayCounters ||= deleted > 0;
        if (expired.state === 'DEAD' && deleted < limit) await this.restFromDead(expired);
        return kept === 0 ? deleted === limit : (await this.skipKept(expired)) || deleted > 0;
      } catch (error) {
        // Large payloads, results and errors can take a transaction over the limit of a replication group.
        if (!mayBeTooLarge(error) || limit === 1) throw error;
        run.limit = Math.ceil(limit / 2);
        return true;
      }
    };
  }

  private async removeStrayCounters(): Promise<void> {
    for (const queueId of await this.database.read(deletedQueuesOfCounters))
      await this.database.writeWithoutWaking((sql) => removeCounters(sql, queueId));
    this.mayHaveStrayCounters = false;
  }

  private pruneOldest(expired: Expired, limit: number): Promise<Pruned> {
    const { queueId, state, isQueueDeleted = false } = expired;
    return this.transactions.run({ kind: 'prune' }, async ({ sql, counters }) => {
      const { tasks, kept } = await this.lockExpired(sql, expired, limit);
      if (tasks.length === 0) return { deleted: 0, kept };
      const ids = idsOf(tasks);
      const deleted = state === 'DEAD' ? await deleteDead(sql, ids) : await deleteFinished(sql, ids);
      if (state === 'RESTARTED')
        noteUnquotes(
          sql,
          ids.map((id) => ({ id, queueId })),
        );
      if (state !== 'COMPLETED') startRetention(sql, ids, expired.beforeMs);
      deleteRemains(sql, tasks);
      if (state === 'DEAD') counters.add(queueId, 'dead', -deleted);
      if (state === 'COMPLETED' && !isQueueDeleted) counters.add(queueId, 'completed', -deleted);
      return { deleted, kept };
    });
  }

  /** Locks the tasks to delete, and counts those among the oldest that their joins keep. */
  private async lockExpired(
    sql: Sql,
    expired: Expired,
    limit: number,
  ): Promise<{ tasks: RemovedTask[]; kept: number }> {
    const { queueId, state, beforeMs, sparesJoins = false } = expired;
    if (state === 'DEAD') return { tasks: await lockExpiredDead(sql, { queueId, beforeMs, limit }), kept: 0 };
    if (!sparesJoins)
      return { tasks: await lockExpiredFinished(sql, { queueId, state, beforeMs, limit }), kept: 0 };
    const after = this.keptOf(expired)?.position ?? firstPosition;
    const locked = await lockCompleted(sql, { queueId, after, beforeMs }, limit);
    const tasks = locked.filter((task) => !isKept(task, expired));
    return { tasks, kept: locked.length - tasks.length };
  }
}

const dueOf = ({ id: queueId, configuration: { retention } }: QueueRecord, nowMs: number): Expired[] => {
  const { completedMs, deadMs, cancelledMs = deadMs, keepDead } = retention;
  const after = (state: Expired['state'], keptMs: number) => ({
    queueId,
    state,
    nowMs,
    beforeMs: nowMs - keptMs,
  });
  return [
    { ...after('COMPLETED', completedMs), sparesJoins: completedMs > 0 },
    ...(keepDead === true ? [] : [after('DEAD', deadMs)]),
    after('RESTARTED', deadMs),
    after('FORWARDED', deadMs),
    after('CANCELLED', cancelledMs),
  ];
};

/** Returns criteria that select all finished tasks of a deleted queue, whatever their age. */
const allOf = (queueId: number, nowMs: number): Expired[] =>
  finishedStates.map((state) => ({ queueId, state, nowMs, beforeMs: nowMs + 1, isQueueDeleted: true }));

/** Deletes up to `limit` rows, and returns their number. */
type Pruning = (sql: Sql, limit: number) => Promise<number>;

/** Each pruning with the rows that it deletes. `days` is the retention of the audit log. */
export const pruningsOf = (days: number): [Pruning, RowSet][] => [
  [pruneDedupKeys, [fromExpiredDedupKeys]],
  [pruneIdempotencyKeys, [fromExpiredKeys]],
  [pruneAwaitedOutcomes, [fromExpiredOutcomes]],
  [pruneDeleted, [fromOldDeleted]],
  [pruneBuckets, [fromExpiredBuckets]],
  [pruneOverrides, [fromExpiredOverrides]],
  [summarizeEndedOverrides, [fromOutdatedQueues]],
  [pruneChangeMarks, [fromStrayMarks]],
  [pruneWorkers, [fromUnseenWorkers]],
  [pruneWorkerAttempts, [fromOldWorkerAttempts]],
  [pruneGroupHours, [fromOldGroupHours]],
  [pruneGroups, [fromOldEmptyGroups]],
  [pruneRecentAttempts, [fromStrayAttempts]],
  [pruneSignInAttempts, [fromOldSignInAttempts]],
  [pruneKnownAddresses, [fromUnseenAddresses]],
  [(sql, limit) => pruneAudit(sql, days, limit), [fromOldAudit, days]],
  [(sql, limit) => pruneMentions(sql, days, limit), [fromOldMentions, days]],
  [(sql, limit) => pruneAuditedTasks(sql, days, limit), [fromOldAuditedTasks, days]],
];

const rowsPerTransaction = 1_000;
/**
 * The time between full scans for old commit markers while a long transaction keeps the database from purging deleted
 * rows. A full scan then takes seconds.
 */
const allMarkersEveryMs = 600_000;

/**
 * Deletes rows that are no longer needed: expired dedup keys, commit markers, workers, empty error groups, old operations,
 * full token buckets, statistics, failed sign-ins, and the audit log past its retention.
 */
@Injectable()
export class PruneHousekeeping implements Job {
  readonly name = 'prune-housekeeping';
  /**
   * Must stay well below 20 seconds. `pruneJustOldMarkers` deletes only the commit markers that expired in the last 20
   * seconds, so a longer interval would miss some.
   */
  readonly intervalMs = 10_000;
  private allMarkersAtMs = 0;
  private readonly setsByPruning: ReadonlyMap<Pruning, RowSet[]>;

  constructor(
    private readonly database: Database,
    private readonly transactions: TaskTransactions,
    @Inject(CONFIG) config: Config,
  ) {
    this.setsByPruning = new Map(
      pruningsOf(config.auditRetentionDays).map(([prune, rows]) => [prune, [rows]]),
    );
  }

  /** Prunes everything that is due; returns how many rows. */
  async run(): Promise<number> {
    this.transactions.cache.prune(performance.now());
    let pruned = 0;
    const turnOf =
      (prune: Pruning): Turn =>
      async () => {
        const rows = await this.database.writeWithoutWaking((sql) => prune(sql, rowsPerTransaction));
        pruned += rows;
        // `pruneOperations` deletes at most one operation per transaction, so it is repeated until it deletes nothing.
        return rows >= (prune === pruneOperations ? 1 : rowsPerTransaction);
      };
    const findTurns = async () => new Map((await this.findPrunings()).map((prune) => [prune, turnOf(prune)]));
    await takeTurns(findTurns, this.intervalMs);
    return pruned;
  }

  /** Returns the prunings that may have rows to delete. Markers and statistics nearly always have some. */
  private async findPrunings(): Promise<Pruning[]> {
    const { setsByPruning } = this;
    // If one table cannot be read, the others must still be pruned.
    const due = await this.database
      .read((sql) => withAnyRow(sql, setsByPruning))
      .catch(() => setsByPruning.keys());
    return [...due, this.pruningOfMarkers(), pruneOperations, pruneStatistics];
  }

  private pruningOfMarkers(): Pruning {
    const nowMs = performance.now();
    if (this.transactions.bookmarks.isPurgeBehind && nowMs < this.allMarkersAtMs) return pruneJustOldMarkers;
    this.allMarkersAtMs = nowMs + allMarkersEveryMs;
    return pruneCommitMarkers;
  }
}
