import { Injectable } from '@nestjs/common';
import type { Job } from '../../scheduler/job-scheduler.js';
import { WorkersSeen } from '../../store/leases/workers.js';

/** Writes which workers this replica has heard from. */
@Injectable()
export class RecordWorkers implements Job {
  readonly name = 'record-workers';
  readonly intervalMs = 1_000;

  constructor(private readonly workers: WorkersSeen) {}

  run(): Promise<unknown> {
    return this.workers.flush();
  }
}
