import { refusalsOfStored } from '@spool/contracts/cron';
import type { Database } from '../../database/database.js';
import type { InvalidSchedule } from '../../store/monitoring/problem-facts.js';
import { readTimingsAfter } from '../../store/schedules/schedules.js';

const pageSize = 200;
/**
 * Finding invalid schedules means reading all of them, so the result is cached. It is kept for the time that the search
 * took, multiplied by this factor.
 */
const freshFactor = 100;
const maxFreshMs = 40_000;

/** Finds stored schedules whose timing rules (`specs`) no longer pass validation. */
export class InvalidSchedules {
  private found: readonly InvalidSchedule[] = [];
  private freshUntilMs = 0;

  async read(database: Database): Promise<readonly InvalidSchedule[]> {
    const startedMs = performance.now();
    if (startedMs < this.freshUntilMs) return this.found;
    const found: InvalidSchedule[] = [];
    for (let afterId: number | undefined = 0; afterId !== undefined;) {
      const id: number = afterId;
      const page = await database.read((sql) => readTimingsAfter(sql, id, pageSize));
      for (const { name, queueId, updatedAtMs, configuration } of page) {
        const [reason] = refusalsOfStored(configuration.specs);
        if (reason !== undefined) found.push({ name, queueId, updatedAtMs, reason });
      }
      afterId = page[pageSize - 1]?.id;
    }
    const endMs = performance.now();
    this.found = found;
    this.freshUntilMs = endMs + Math.min(maxFreshMs, (endMs - startedMs) * freshFactor);
    return found;
  }
}
