import { Injectable } from '@nestjs/common';
import { batchesWithin, limits } from '@spool/contracts';
import { Database } from '../../database/database.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { Shutdown } from '../../shared/shutdown.js';
import { minuteMs } from '../../shared/time.js';
import {
  deleteRunsNumbered,
  findOldRuns,
  latestMs,
  type OldRuns,
  readTimingsAfter,
} from '../../store/schedules/schedules.js';

const pageSize = 100;
const runsAtOnce = 1_000;

/**
 * Deletes the runs that were already beyond their schedule's latest hundred at the job's previous run. A clock that
 * jumps ahead records thousands of runs at once, and the older runs must outlast that, so that the schedule can go on
 * when the clock is corrected (R16). So the delay does not count by the database's clock.
 */
@Injectable()
export class PruneScheduleRuns implements Job {
  readonly name = 'prune-schedule-runs';
  readonly intervalMs = 10 * minuteMs;
  /** By schedule id, the number of the newest run that the job's next run may delete. */
  private lastOldNumbers = new Map<number, number>();

  constructor(
    private readonly database: Database,
    private readonly shutdown: Shutdown,
  ) {}

  async run(): Promise<void> {
    const numbers = new Map<number, number>();
    for (let afterId: number | undefined = 0; afterId !== undefined;) {
      const id: number = afterId;
      const page = await this.database.read((sql) => readTimingsAfter(sql, id, pageSize));
      for (const schedule of page) numbers.set(schedule.id, schedule.runs - limits.scheduleRuns);
      await this.prune(
        page.map(({ id: scheduleId, tickAtMs }) => ({
          scheduleId,
          lastNumber: this.lastOldNumbers.get(scheduleId) ?? 0,
          beforeMs: tickAtMs ?? latestMs,
        })),
      );
      afterId = page[pageSize - 1]?.id;
    }
    this.lastOldNumbers = numbers;
  }

  private async prune(all: readonly OldRuns[]): Promise<void> {
    let left = all.filter(({ lastNumber }) => lastNumber > 0);
    while (left.length > 0 && !this.shutdown.signal.aborted) {
      const ranges = left;
      const found = await this.database.read((sql) =>
        Promise.all(ranges.map((range) => findOldRuns(sql, range, runsAtOnce))),
      );
      for (const runs of batchesWithin(found.flat(), runsAtOnce, () => 1))
        await this.database.writeWithoutWaking(async (sql) => deleteRunsNumbered(sql, runs));
      left = ranges.filter((_, index) => found[index]?.length === runsAtOnce);
    }
  }
}
