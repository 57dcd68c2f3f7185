import { Injectable, type OnModuleInit } from '@nestjs/common';
import { LeaseGrace } from '../../core/lease-grace.js';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import { Database, UrgentDatabase } from '../../database/database.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { PrimaryServer } from './primary-server.js';

/** Open connections stay with their server, so only a fresh connection shows that the address has moved. */
@Injectable()
export class FollowPrimary implements Job, OnModuleInit {
  readonly name = 'follow-primary';
  readonly intervalMs = 2_000;

  // oxlint-disable-next-line max-params -- Nest injects each of them.
  constructor(
    private readonly primary: PrimaryServer,
    private readonly main: Database,
    private readonly urgent: UrgentDatabase,
    private readonly transactions: TaskTransactions,
    private readonly grace: LeaseGrace,
  ) {}

  /** The first look may write. In a factory it would outlive a start that fails, since Nest then waits for no factory. */
  async onModuleInit(): Promise<void> {
    for (const database of [this.main, this.urgent]) database.guardWith(this.primary);
    await this.primary.follow();
    // The new server may lack the last keepalives, or a raise of the schema's floor.
    this.primary.onChange(() => {
      this.grace.noteFailover();
      this.transactions.cache.features.clear();
    });
  }

  run(): Promise<void> {
    return this.primary.follow();
  }
}
