import { Injectable } from '@nestjs/common';
import type { Job } from '../../scheduler/job-scheduler.js';
import { ThreadHoldsService } from './thread-holds.service.js';

/** Releases threads whose hold has expired. */
@Injectable()
export class ExpireHolds implements Job {
  readonly name = 'expire-holds';
  readonly intervalMs = 500;

  constructor(private readonly holds: ThreadHoldsService) {}

  run(): Promise<unknown> {
    return this.holds.releaseExpired();
  }
}
