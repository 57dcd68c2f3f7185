import { Injectable } from '@nestjs/common';
import { QueueStatsRecorder } from '../../core/statistics/stats-recorder.js';
import { Database } from '../../database/database.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { readQueues } from '../../store/queues/queues.js';

/**
 * Frees this replica's in-memory counters for deleted queues, which no metric shows. The job checks the database,
 * because another replica may have deleted the queue.
 */
@Injectable()
export class ForgetDeletedQueues implements Job {
  readonly name = 'forget-deleted-queues';
  readonly intervalMs = 60_000;

  constructor(
    private readonly database: Database,
    private readonly statistics: QueueStatsRecorder,
  ) {}

  async run(): Promise<void> {
    const { sinceStart } = this.statistics;
    const ids = Array.from(sinceStart.entries(), ([id]) => id);
    if (ids.length === 0) return;
    const queues = await this.database.read((sql) => readQueues(sql, ids));
    for (const id of ids) if (!queues.has(id)) sinceStart.forget(id);
  }
}
