import { Injectable } from '@nestjs/common';
import type { Job } from '../../scheduler/job-scheduler.js';
import { ThreadHoldsService } from './thread-holds.service.js';
import { fromExpiredHolds } from '../../store/threads/thread-holds.js';
import type { RowSet } from '../../store/sql/row-sets.js';

/** Releases threads whose hold has expired. */
@Injectable()
export class ExpireHolds implements Job {
  readonly name = 'expire-holds';
  readonly intervalMs = 500;

  constructor(private readonly holds: ThreadHoldsService) {}

  workCondition(): RowSet[] {
    return [[fromExpiredHolds]];
  }

  run(): Promise<unknown> {
    return this.holds.releaseExpired();
  }
}
