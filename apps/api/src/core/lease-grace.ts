import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import {
  type Grace,
  graceAfterCommit,
  graceAfterFailover,
  graceAtStart,
  isInGrace,
  isOverdueLease,
} from '@spool/thread-engine';
import type { Logger } from 'pino';
import { type Config, CONFIG } from '../config/config.js';
import { Database, UrgentDatabase } from '../database/database.js';
import { CommitMarker } from '../database/server/commit-markers.js';
import { LOGGER } from '../telemetry/logger.js';

/** A lease's start and expiry, measured by the database's clock. */
interface LeaseTimes {
  readonly startedAtMs: number;
  readonly expiresAtMs: number;
}

/**
 * After an outage, expired leases get a grace period in which their workers can still renew them (R7). This class
 * treats a long gap between this replica's commits as an outage.
 */
@Injectable()
export class LeaseGrace implements OnApplicationBootstrap {
  private grace: Grace;
  private probe: Promise<void> | null = null;

  constructor(
    private readonly database: Database,
    urgent: UrgentDatabase,
    @Inject(LOGGER) private readonly logger: Logger,
    @Inject(CONFIG) { leaseGraceMs }: Config,
  ) {
    this.grace = graceAtStart(leaseGraceMs, performance.now());
    if (leaseGraceMs > 0)
      for (const pool of [database, urgent]) pool.onCommit(() => this.advance(graceAfterCommit));
  }

  /** Restarts the grace period, because startup may have been slow and workers could not call until now. */
  onApplicationBootstrap(): void {
    this.grace = graceAtStart(this.grace.lengthMs, performance.now());
  }

  /** Whether the grace period protects an expired lease. `nowMs` must come from the database's clock. */
  covers({ startedAtMs, expiresAtMs }: LeaseTimes, nowMs: number): boolean {
    return isInGrace(this.grace, nowMs - startedAtMs, performance.now(), nowMs - expiresAtMs);
  }

  /** Whether a lease expired so long ago that operators must be told, even if the grace period still protects it. */
  isOverdue({ expiresAtMs }: LeaseTimes, nowMs: number): boolean {
    return isOverdueLease(this.grace, nowMs - expiresAtMs, performance.now());
  }

  /** A failover counts as an outage, even if it leaves no gap between commits. */
  noteFailover(): void {
    if (this.grace.lengthMs > 0) this.advance(graceAfterFailover);
  }

  /** Commits a test write, unless this replica has committed within `ageMs`. Throws if the database rejects writes. */
  async requireCommitWithin(ageMs: number): Promise<void> {
    if (this.grace.lengthMs === 0 || performance.now() - this.grace.committedAtMs < ageMs) return;
    this.probe ??= this.database
      .writeWithoutWaking(async (sql) => {
        // A marker that does not say which queues it wakes would make every poller read all its queues.
        const marker = new CommitMarker();
        marker.wakesOnly(() => []);
        marker.write(sql);
      })
      .finally(() => (this.probe = null));
    await this.probe;
  }

  private advance(next: (grace: Grace, nowMs: number) => Grace): void {
    const before = this.grace;
    this.grace = next(before, performance.now());
    const { lengthMs: graceMs, startedAtMs, recoveredAtMs } = this.grace;
    if (recoveredAtMs === before.recoveredAtMs) return;
    const outageMs = Math.round(recoveredAtMs - before.committedAtMs);
    if (startedAtMs === recoveredAtMs)
      this.logger.info({ outageMs, graceMs }, 'after an outage, expired leases get a grace');
    else
      this.logger.warn({ outageMs }, 'after several outages in a row, expired leases get no further grace');
  }
}
