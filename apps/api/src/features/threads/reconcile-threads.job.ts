import { Inject, Injectable } from '@nestjs/common';
import { repairKinds } from '@spool/thread-engine';
import type { Logger } from 'pino';
import {
  findInconsistencies,
  type Inconsistency,
  type WalkPosition,
  walkStart,
} from '../../core/change/find-inconsistencies.js';
import { repair } from '../../core/change/repair.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import { pauseFactor } from '../../shared/time.js';
import { Database } from '../../database/database.js';
import { LOGGER } from '../../telemetry/logger.js';
import { Metrics } from '../../telemetry/metrics.js';

const pageSize = 500;

/**
 * Walks over every thread, lease, task and counter, a page at a time, and repairs inconsistent rows. Only another program
 * or a bug of this service can make rows inconsistent.
 */
@Injectable()
export class ReconcileThreads implements Job {
  readonly name = 'reconcile-threads';
  readonly intervalMs = 1_000;
  private position: WalkPosition | null = null;
  private restsUntilMs = 0;
  private readonly repairs;

  constructor(
    private readonly database: Database,
    private readonly transactions: TaskTransactions,
    @Inject(LOGGER) private readonly logger: Logger,
    metrics: Metrics,
  ) {
    this.repairs = metrics.counter('spool_reconciliation_repairs_total');
    for (const kind of repairKinds) this.repairs.inc({ kind }, 0);
  }

  /**
   * Checks and repairs the next page of rows. The job pauses between pages while a long transaction keeps the database
   * from purging deleted rows, because each page then has to scan the deleted rows of all ended tasks.
   */
  async run(): Promise<number> {
    const startedAtMs = performance.now();
    if (this.transactions.bookmarks.isPurgeBehind && startedAtMs < this.restsUntilMs) return 0;
    const repaired = await this.reconcile();
    this.restsUntilMs = startedAtMs + pauseFactor * (performance.now() - startedAtMs);
    return repaired;
  }

  /** Repairs the next page, and starts over after the last page. Returns the number of repairs. */
  async reconcile(): Promise<number> {
    const position = this.position ?? walkStart;
    const { inconsistencies, next } = await this.database.read((sql) =>
      findInconsistencies(sql, position, pageSize),
    );
    this.position = next;
    let repaired = 0;
    for (const inconsistency of inconsistencies) repaired += await this.repair(inconsistency);
    return repaired;
  }

  /** Repairs one inconsistency; its failure is logged and does not stop the walk. */
  private async repair(inconsistency: Inconsistency): Promise<number> {
    try {
      const kinds = await this.transactions.run({ kind: 'repair' }, (transaction) =>
        repair(transaction, inconsistency),
      );
      for (const kind of kinds) {
        this.repairs.inc({ kind });
        this.logger.warn({ kind, inconsistency }, 'rows contradicted each other and were repaired');
      }
      return kinds.length;
    } catch (error) {
      this.logger.error(
        { err: error, inconsistency },
        'rows contradict each other and could not be repaired',
      );
      return 0;
    }
  }
}
