import { Inject, Injectable } from '@nestjs/common';
import { decideRelease, lapseMessage, possiblyRunIds } from '@spool/thread-engine';
import type { Logger } from 'pino';
import { type Config, CONFIG } from '../../config/config.js';
import { changeTasks } from '../../core/change/change-tasks.js';
import { queueOf } from '../../core/change/changes.js';
import { failedOutcome } from '../../core/change/failure.js';
import { countInBreakers } from '../../core/change/breakers.js';
import { LeaseGrace } from '../../core/lease-grace.js';
import { checkEveryMs, type Job } from '../../scheduler/job-scheduler.js';
import {
  loadLockedTasks,
  type LockedTask,
  type LockedTasks,
  type Outcome,
} from '../../core/change/locked-tasks.js';
import { JobBatches } from '../../core/batching/job-batches.js';
import type { LockWatch } from '../../core/batching/queue-batcher.js';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import { Database } from '../../database/database.js';
import { markPossiblyRun } from '../../store/claim/reservations.js';
import { pruneHolders } from '../../store/claim/suspects.js';
import { fromLapsed, type LapsedLease } from '../../store/leases/leases.js';
import { findUntakenLapses } from '../../store/sql/untaken-work.js';
import type { RowSet } from '../../store/sql/row-sets.js';
import { LOGGER } from '../../telemetry/logger.js';
import { LapseSearch } from './lapse-search.js';

const leasesPerTransaction = 500;
/**
 * How many transactions expire leases concurrently. No two leases share a thread, so the transactions do not wait for
 * each other.
 */
const transactionsAtOnce = 4;
const holdersPerPruning = 1_000;

const lapseType = 'KEEPALIVE_LAPSED';

const possiblyRunOf = ({ id, lease }: LockedTask): string[] => possiblyRunIds(id, lease?.reservation ?? null);

/** Builds the error message for a lapsed lease. Ignores `maxRunMs` in push queues, where it does not limit leases. */
const messageOf = (locked: LockedTasks, task: LockedTask): string => {
  if (task.lease === null) throw new Error(`Task ${task.id} has lapsed without a lease.`);
  const { maxRunMs, push } = queueOf(locked, task).configuration;
  return lapseMessage(task.lease, push === null ? maxRunMs : 0);
};

/** Turns leases whose keepalive timeout has passed into failed attempts (R7). */
@Injectable()
export class ExpireLeases implements Job {
  readonly name = 'expire-leases';
  readonly intervalMs: number;
  @Inject(LeaseGrace) declare private readonly grace: LeaseGrace;
  private readonly search: LapseSearch;
  private readonly batches: JobBatches<LapsedLease>;

  constructor(
    private readonly database: Database,
    private readonly transactions: TaskTransactions,
    @Inject(LOGGER) private readonly logger: Logger,
    @Inject(CONFIG) config: Config,
  ) {
    this.intervalMs = config.expireLeasesIntervalMs;
    this.search = new LapseSearch(database, leasesPerTransaction);
    this.batches = new JobBatches(transactions, {
      keyOf: ({ key }) => key,
      run: (leases, watch) =>
        this.expireTogether(
          leases.map(({ taskId }) => taskId),
          watch,
        ),
      findUntaken: (keys) => database.read((sql) => findUntakenLapses(sql, keys)),
      onFailure: ({ taskId }, err) => logger.error({ err, taskId }, 'a lapsed lease could not be expired'),
    });
  }

  /** A rest would outlast a short interval. And under an old snapshot, only the job's own search is quick. */
  workCondition(): true | RowSet[] {
    return this.intervalMs < checkEveryMs || this.search.isSlow || [[fromLapsed]];
  }

  /** Expires every lease that has lapsed; returns how many. */
  async run(): Promise<number> {
    const pages = this.search.pages();
    let expired = 0;
    const sweep = async (): Promise<void> => {
      for await (const page of pages) {
        const due = page.filter((lease) => !this.grace.covers(lease, lease.foundAtMs));
        if (due.length === 0) continue;
        // First check that the database still commits. If an outage had just begun, our transaction would hang and
        // commit afterwards, expiring leases that their workers had no chance to extend.
        await this.grace.requireCommitWithin(0);
        const count = await this.batches.run(due);
        expired += count;
      }
    };
    await Promise.all(Array.from({ length: transactionsAtOnce }, sweep));
    // `suspect_holders` records which workers were given a task that keeps lapsing. Without lapses, the table has at
    // most one row per queue, so prune it only after a lapse.
    if (expired > 0) await this.database.writeWithoutWaking((sql) => pruneHolders(sql, holdersPerPruning));
    return expired;
  }

  private async expireTogether(taskIds: readonly string[], watch: LockWatch): Promise<number> {
    const expired = await this.transactions.run({ kind: 'expire', ...watch }, async (transaction) => {
      const locked = await loadLockedTasks(transaction, taskIds, { areLeased: true });
      // Check the outage grace period again, because an outage may have occurred between finding and locking the
      // leases.
      const lapsed = [...locked.tasks.values()].filter(
        ({ lease }) =>
          lease !== null && lease.expiresAtMs <= locked.nowMs && !this.grace.covers(lease, locked.nowMs),
      );
      const failed = lapsed.filter((task) => possiblyRunOf(task).length === 0);
      const spared = lapsed.filter((task) => possiblyRunOf(task).length > 0);
      const refunded = await countInBreakers(transaction, locked, () =>
        failed.map((task) => ({ task, failure: { type: lapseType, retryable: true } })),
      );
      const outcomes = failed.map((task) =>
        failedOutcome(locked, refunded.get(task.id) ?? task, {
          failure: { type: lapseType, message: messageOf(locked, task), stack: null, lapsed: true },
          retryable: true,
          retryAfterMs: null,
          sign: 'lost',
        }),
      );
      const returns = spared.map((task): Outcome => ({
        kind: 'returned',
        id: task.id,
        ...decideRelease({ ...task, delayMs: null, nowMs: locked.nowMs }),
      }));
      markPossiblyRun(transaction.sql, spared.flatMap(possiblyRunOf));
      for (const { queueId } of spared) transaction.stats.add(queueId, 'lapsed');
      await changeTasks(transaction, locked, [...outcomes, ...returns]);
      return lapsed;
    });
    for (const { id, queueId, attempt, lease } of expired)
      this.logger.debug({ taskId: id, queueId, attempt, workerId: lease?.workerId }, 'a lease lapsed');
    return expired.length;
  }
}
