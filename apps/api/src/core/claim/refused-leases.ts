import { Inject, Injectable } from '@nestjs/common';
import type { Logger } from 'pino';
import { errorKindOf } from '../../database/database-error.js';
import { LOGGER } from '../../telemetry/logger.js';
import { Metrics } from '../../telemetry/metrics.js';
import { repairReady } from '../change/repair.js';
import { TaskTransactions } from '../transaction/task-transactions.js';

/** Handles a duplicate lease that the database refused (R1). The cause is a bug, or rows edited outside Spool. */
@Injectable()
export class RefusedLeases {
  private readonly refusals;

  constructor(
    private readonly transactions: TaskTransactions,
    @Inject(LOGGER) private readonly logger: Logger,
    metrics: Metrics,
  ) {
    this.refusals = metrics.counter('spool_refused_leases_total');
  }

  /**
   * Handles the error of a claim. After a refused lease it repairs the queue's ready tasks, and the caller may claim
   * once more. Throws every other error.
   */
  async repairOrThrow(queueName: string, error: unknown): Promise<void> {
    if (errorKindOf(error) !== 'duplicate-key') throw error;
    this.refusals.inc();
    const repairs = await this.transactions.run({ kind: 'repair' }, (transaction) =>
      repairReady(transaction, queueName),
    );
    const logged = { err: error, queue: queueName, repairs: repairs.length };
    this.logger.error(logged, 'the database refused a second lease');
  }
}
