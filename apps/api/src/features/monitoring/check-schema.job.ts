import { Inject, Injectable } from '@nestjs/common';
import type { Logger } from 'pino';
import { type Config, CONFIG } from '../../config/config.js';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import { Database } from '../../database/database.js';
import {
  higherFloor,
  isBelowFloor,
  payloadsApart,
  readSchema,
  storesPayloadsApart,
} from '../../database/server/schema.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { Shutdown } from '../../shared/shutdown.js';
import type { RowSet } from '../../store/sql/row-sets.js';
import { LOGGER } from '../../telemetry/logger.js';

/**
 * Takes this replica out of service when the database requires a newer release of Spool. Failing the readiness check
 * would not be enough: it stops neither background jobs nor callers that bypass the load balancer. It also
 * notices when large payloads may be stored apart.
 */
@Injectable()
export class CheckSchema implements Job {
  readonly name = 'check-schema';
  readonly intervalMs = 1_000;

  // oxlint-disable-next-line max-params -- Nest injects each of them.
  constructor(
    private readonly database: Database,
    private readonly transactions: TaskTransactions,
    private readonly shutdown: Shutdown,
    @Inject(CONFIG) private readonly config: Config,
    @Inject(LOGGER) private readonly logger: Logger,
  ) {}

  workCondition(): RowSet[] {
    return this.transactions.cache.storesPayloadsApart ? [higherFloor] : [higherFloor, payloadsApart];
  }

  async run(): Promise<void> {
    this.transactions.cache.storesPayloadsApart ||= await this.database.read(storesPayloadsApart);
    if (!(await this.database.read(isBelowFloor))) return;
    const { newer } = await this.database.read(readSchema);
    this.logger.error(
      { newer },
      'the schema is too new for this replica, which stops working: start a newer version',
    );
    this.shutdown.retire(newer, this.config.drainDelayMs);
  }
}
