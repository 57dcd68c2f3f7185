import { Inject, Injectable } from '@nestjs/common';
import type { Logger } from 'pino';
import { isDatabaseDown } from '../database/database-error.js';
import { Database } from '../database/database.js';
import { withDeadline } from '../shared/time.js';
import { touchSession } from '../store/access/sessions.js';
import { LOGGER } from '../telemetry/logger.js';

/** A touch prolongs a session. A request waits this long for it, so that the response usually shows the new end. */
const touchWaitMs = 250;

/**
 * Prolongs sessions that are in use. A touch that fails or hangs does not fail its request: the next request repeats
 * it.
 */
@Injectable()
export class SessionTouches {
  private readonly open = new Set<string>();

  /** Touches use the main pool, so that a hanging commit takes no connection from the checks of credentials. */
  constructor(
    private readonly database: Database,
    @Inject(LOGGER) private readonly logger: Logger,
  ) {}

  async touch(tokenHash: Buffer): Promise<void> {
    const key = tokenHash.toString('hex');
    if (this.open.has(key)) return;
    this.open.add(key);
    const touching = this.database
      .write((sql) => touchSession(sql, tokenHash))
      .catch((error: unknown) => {
        if (!isDatabaseDown(error)) this.logger.warn({ err: error }, 'The use of a session was not recorded');
      })
      .finally(() => this.open.delete(key));
    await withDeadline(touching, touchWaitMs).catch(() => undefined);
  }
}
