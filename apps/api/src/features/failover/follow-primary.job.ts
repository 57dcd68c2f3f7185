import { setTimeout as pause } from 'node:timers/promises';
import { type BeforeApplicationShutdown, Inject, Injectable, type OnModuleInit } from '@nestjs/common';
import { type Config, CONFIG } from '../../config/config.js';
import { LeaseGrace } from '../../core/lease-grace.js';
import { adviceOnAccountLimit } from '../../database/database-error.js';
import { Database, UrgentDatabase } from '../../database/database.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { PrimaryServer } from './primary-server.js';

/** How often the database's address is checked while a failover is undecided, regardless of `primaryCheckMs`. */
const undecidedIntervalMs = 500;

/**
 * Checks regularly which server the database's address leads to. Open connections stay with their server, so only a
 * fresh connection shows that the address has moved.
 */
@Injectable()
export class FollowPrimary implements Job, OnModuleInit, BeforeApplicationShutdown {
  readonly name = 'follow-primary';
  readonly intervalMs: number | null;
  private readonly databases: readonly Database[];
  private readonly checkingForFence = new Set<Database>();
  private nextLook: NodeJS.Timeout | undefined;

  // oxlint-disable-next-line max-params -- Nest injects each of them.
  constructor(
    private readonly primary: PrimaryServer,
    main: Database,
    urgent: UrgentDatabase,
    private readonly grace: LeaseGrace,
    @Inject(CONFIG) { primaryCheckMs }: Config,
  ) {
    this.databases = [main, urgent];
    this.intervalMs = primaryCheckMs === 0 ? null : primaryCheckMs;
  }

  /**
   * Finds the primary server at startup. This may write to the database, so it does not run in a provider factory. Nest
   * does not wait for pending factories when startup fails, so the write could outlive the failed startup.
   */
  async onModuleInit(): Promise<void> {
    for (const database of this.databases) database.guardWith(this.primary);
    await this.primary.follow();
    while (this.primary.isPaused) await pause(undecidedIntervalMs).then(() => this.primary.follow());
    // The new server may have lost recent commits. Keepalives may be missing, so give leases extra time.
    this.primary.on('change', () => this.grace.noteFailover());
  }

  /**
   * Only a replica's memory knows its last commit. So a replica that is stopped while it waits for a change of server
   * finishes that change, which stores the commit as missing. The wait ends after `changeAfterMs` at the latest.
   */
  async beforeApplicationShutdown(): Promise<void> {
    try {
      while (await this.primary.seesLoss())
        await pause(undecidedIntervalMs).then(() => this.primary.follow());
    } catch {
      // Without a database, nothing can be stored.
    }
  }

  listenForWork(start: () => void): void {
    const afterLook = (): void => {
      clearTimeout(this.nextLook);
      if (this.primary.isUndecided) this.nextLook = setTimeout(start, undecidedIntervalMs).unref();
      if (this.primary.isPaused) for (const database of this.databases) this.checkForFence(database);
    };
    this.primary.on('look', afterLook);
    // The check at the start may have found a missing commit.
    afterLook();
  }

  async run(): Promise<void> {
    try {
      await this.primary.follow();
    } catch (error) {
      const advice = adviceOnAccountLimit(error);
      throw advice === null ? error : new Error(advice, { cause: error });
    }
  }

  /**
   * Checks whether the server that this replica writes to has been made read-only. The check is not awaited, because
   * that server may be frozen or gone.
   */
  private checkForFence(database: Database): void {
    if (this.checkingForFence.has(database)) return;
    this.checkingForFence.add(database);
    void database
      .read((sql) => this.primary.checkForFence(sql))
      .catch(() => undefined)
      .finally(() => this.checkingForFence.delete(database));
  }
}
