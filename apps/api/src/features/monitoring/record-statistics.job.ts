import { Injectable } from '@nestjs/common';
import type { Job } from '../../scheduler/job-scheduler.js';
import { QueueStatsRecorder } from '../../core/statistics/stats-recorder.js';

/** Writes the statistics that this replica has counted in memory. */
@Injectable()
export class RecordStatistics implements Job {
  readonly name = 'record-statistics';
  readonly intervalMs = 5_000;

  constructor(private readonly statistics: QueueStatsRecorder) {}

  run(): Promise<unknown> {
    return this.statistics.flush();
  }
}
