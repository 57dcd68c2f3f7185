import { Inject, Injectable } from '@nestjs/common';
import type { Logger } from 'pino';
import { type Config, CONFIG } from '../config/config.js';
import { countInBreakers } from '../core/breakers.js';
import { type Failure, loadLockedTasks } from '../core/locked-tasks.js';
import { changeTasks, failedOutcome } from '../core/change-tasks.js';
import { TaskTransactions } from '../core/task-transactions.js';
import { isDatabaseDown } from '../database/database-error.js';
import { Database } from '../database/database.js';
import { LOGGER } from '../monitoring/logger.js';
import { findLapsed, type LapsedLease } from '../store/leases.js';
import type { Job } from './job-scheduler.js';

const leasesPerTransaction = 500;
/** The concurrent transactions after many lapses. Each lease has its own thread, so none waits for another. */
const transactionsAtOnce = 4;
const pageSize = leasesPerTransaction * transactionsAtOnce;

/** The failure of a task whose lease lapsed (R7). */
const lapse: Failure = {
  type: 'KEEPALIVE_LAPSED',
  message: 'The keepalive timeout passed without a word from the worker.',
  stack: null,
  lapsed: true,
};

/** Turns leases whose keepalive timeout has passed into failed attempts (R7), the longest lapsed first. */
@Injectable()
export class ExpireLeases implements Job {
  readonly name = 'expire-leases';
  readonly intervalMs: number;

  constructor(
    private readonly database: Database,
    private readonly transactions: TaskTransactions,
    @Inject(LOGGER) private readonly logger: Logger,
    @Inject(CONFIG) config: Config,
  ) {
    this.intervalMs = config.expireLeasesIntervalMs;
  }

  /** Expires every lease that has lapsed; returns how many. */
  async run(): Promise<number> {
    let expired = 0;
    let after: LapsedLease | null = null;
    for (;;) {
      const page: LapsedLease[] = await this.database.read((sql) => findLapsed(sql, after, pageSize));
      const taskIds = page.map(({ taskId }) => taskId);
      const parts = Array.from({ length: transactionsAtOnce }, (_, index) =>
        taskIds.slice(index * leasesPerTransaction, (index + 1) * leasesPerTransaction),
      );
      for (const count of await Promise.all(parts.map((part) => this.expire(part)))) expired += count;
      after = page.at(-1) ?? null;
      if (page.length < pageSize) return expired;
    }
  }

  /** Expires tasks together; when that fails, in halves, so that one corrupt task does not delay the others. */
  private async expire(taskIds: readonly string[]): Promise<number> {
    if (taskIds.length === 0) return 0;
    try {
      return await this.expireTogether(taskIds);
    } catch (error) {
      if (isDatabaseDown(error)) throw error;
      if (taskIds.length === 1) {
        this.logger.error({ err: error, taskId: taskIds[0] }, 'a lapsed lease could not be expired');
        return 0;
      }
      const middle = Math.ceil(taskIds.length / 2);
      return (await this.expire(taskIds.slice(0, middle))) + (await this.expire(taskIds.slice(middle)));
    }
  }

  private async expireTogether(taskIds: readonly string[]): Promise<number> {
    const expired = await this.transactions.run({ kind: 'expire' }, async (transaction) => {
      const locked = await loadLockedTasks(transaction, taskIds, { areLeased: true });
      const lapsed = [...locked.tasks.values()].filter(
        ({ lease }) => lease !== null && lease.expiresAtMs <= locked.nowMs,
      );
      const refunded = await countInBreakers(transaction, locked, () =>
        lapsed.map((task) => ({ task, failure: { type: lapse.type, retryable: true } })),
      );
      const outcomes = lapsed.map((task) =>
        failedOutcome(locked, refunded.get(task.id) ?? task, {
          failure: lapse,
          retryable: true,
          retryAfterMs: null,
        }),
      );
      await changeTasks(transaction, locked, outcomes);
      return lapsed;
    });
    for (const { id, queueId, attempt, lease } of expired)
      this.logger.debug({ taskId: id, queueId, attempt, workerId: lease?.workerId }, 'a lease lapsed');
    return expired.length;
  }
}
