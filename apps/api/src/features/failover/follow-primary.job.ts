import { Injectable } from '@nestjs/common';
import { LeaseGrace } from '../../core/lease-grace.js';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { PrimaryServer } from './primary-server.js';

/** Open connections stay with their server, so only a fresh connection shows that the address has moved. */
@Injectable()
export class FollowPrimary implements Job {
  readonly name = 'follow-primary';
  readonly intervalMs = 2_000;

  constructor(
    private readonly primary: PrimaryServer,
    transactions: TaskTransactions,
    grace: LeaseGrace,
  ) {
    // The new server may lack the last keepalives, or a raise of the schema's floor.
    primary.onChange(() => {
      grace.noteFailover();
      transactions.cache.features.clear();
    });
  }

  run(): Promise<void> {
    return this.primary.follow();
  }
}
