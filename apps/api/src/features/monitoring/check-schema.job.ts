import { Inject, Injectable } from '@nestjs/common';
import type { Logger } from 'pino';
import { type Config, CONFIG } from '../../config/config.js';
import { Database } from '../../database/database.js';
import { isBelowFloor, readSchema } from '../../database/server/schema.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { Shutdown } from '../../shared/shutdown.js';
import { LOGGER } from '../../telemetry/logger.js';

/**
 * Retires this replica when the database requires a newer release (the schema's floor). A failing readiness check is
 * not enough, because it stops neither jobs nor direct callers.
 */
@Injectable()
export class CheckSchema implements Job {
  readonly name = 'check-schema';
  readonly intervalMs = 1_000;

  constructor(
    private readonly database: Database,
    private readonly shutdown: Shutdown,
    @Inject(CONFIG) private readonly config: Config,
    @Inject(LOGGER) private readonly logger: Logger,
  ) {}

  async run(): Promise<void> {
    if (!(await this.database.read(isBelowFloor))) return;
    const { newer } = await this.database.read(readSchema);
    this.logger.error(
      { newer },
      'the schema is too new for this replica, which stops working: start a newer version',
    );
    this.shutdown.retire(newer, this.config.drainDelayMs);
  }
}
