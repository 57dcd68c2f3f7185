import { Injectable } from '@nestjs/common';
import { type DeadTaskFilter, type DeadTaskHistogram, limits } from '@spool/contracts';
import type { Reads } from '../../database/long-reads.js';
import { Redaction } from '../../http/redaction.js';
import type { Caller } from '../../shared/caller.js';
import { dayMs, isoTime, secondMs } from '../../shared/time.js';
import { deadSelectionOf } from '../../store/dead-tasks/dead-task-filter.js';
import { readDeathWindow } from '../../store/dead-tasks/death-counts.js';
import { readClock } from '../../store/sql/clock.js';

const roundStepsMs = [
  1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 10_800, 21_600, 43_200,
].map((seconds) => seconds * secondMs);

/**
 * Lays out the histogram's buckets from `firstMs` to `lastMs`, using the smallest round width that stays within the
 * limit on buckets.
 */
const bucketsBetween = (firstMs: number, lastMs: number) => {
  const countOf = (step: number): number => Math.floor(lastMs / step) - Math.floor(firstMs / step) + 1;
  const stepMs =
    roundStepsMs.find((step) => countOf(step) <= limits.histogramBuckets) ??
    Math.ceil((lastMs - firstMs) / (limits.histogramBuckets - 1) / dayMs) * dayMs;
  return { fromMs: Math.floor(firstMs / stepMs) * stepMs, stepMs, length: countOf(stepMs) };
};

/** Counts dead tasks by their time of death. */
@Injectable()
export class DeathHistogramService {
  constructor(private readonly redaction: Redaction) {}

  /**
   * Returns the histogram. If the filter has no `from` or no `to`, the missing bound is chosen to include the matching
   * dead tasks. Throws `queue_not_found`.
   */
  get(filter: DeadTaskFilter, caller: Caller, reads: Reads): Promise<DeadTaskHistogram> {
    this.redaction.checkSearch(filter.q);
    return reads.readSnapshot(async (sql) => {
      const selection = await deadSelectionOf(sql, filter, caller);
      const entries = selection.texts === undefined ? limits.histogramTasks : limits.histogramTextTasks;
      const window = await readDeathWindow(sql, selection, entries);
      const nowMs = await readClock(sql);
      // If counting stopped at its row limit, the histogram starts at the time it reached. Earlier buckets would
      // wrongly show zero.
      const firstMs = window.stoppedAtMs ?? filter.from ?? window.oldestMs;
      const openEndMs = Math.max(window.newestMs ?? nowMs, filter.from === undefined ? 0 : nowMs);
      const lastMs = filter.to === undefined ? openEndMs : filter.to - 1;
      const { fromMs, stepMs, length } =
        firstMs === null || firstMs > lastMs
          ? { fromMs: filter.from ?? filter.to ?? nowMs, stepMs: secondMs, length: 0 }
          : bucketsBetween(firstMs, lastMs);
      const counts = window.oldestMs === null ? null : await window.countBySteps(fromMs, stepMs);
      const buckets = Array.from({ length }, (_, step) => ({
        at: isoTime(fromMs + step * stepMs),
        count: counts?.get(step) ?? 0,
      }));
      return {
        from: isoTime(fromMs),
        to: isoTime(fromMs + length * stepMs),
        stepMs,
        total: buckets.reduce((sum, { count }) => sum + count, 0),
        isExact: window.stoppedAtMs === null,
        buckets,
      };
    });
  }
}
