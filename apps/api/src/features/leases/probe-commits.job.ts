import { Injectable } from '@nestjs/common';
import { LeaseGrace } from '../../core/lease-grace.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { SpoolError } from '../../shared/spool-error.js';

/** Makes an idle replica commit regularly, so that a gap between its commits always means an outage (R7). */
@Injectable()
export class ProbeCommits implements Job {
  readonly name = 'probe-commits';
  readonly intervalMs = 500;

  constructor(private readonly grace: LeaseGrace) {}

  async run(): Promise<void> {
    await this.grace.requireCommitWithin(1_500).catch((error: unknown) => {
      // An outage is not a failure of this job, and the readiness check already reports it.
      if (!(error instanceof SpoolError && error.code === 'unavailable')) throw error;
    });
  }
}
