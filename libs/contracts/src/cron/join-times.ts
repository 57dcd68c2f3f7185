import type { NextTime } from './cron.js';

/** A time that is delayed by its jitter must still fit the calendar of the database, which ends with the year 9999. */
const endOfTimesMs = Date.parse('9999-12-30T00:00:00Z');

/** The times of all series, from `startAt` (included) to `endAt` (not included). */
export const joinTimes =
  (
    series: readonly NextTime[],
    { startAt, endAt }: { readonly startAt: number | null; readonly endAt: number | null },
  ): NextTime =>
  (afterMs) => {
    const from = startAt === null ? afterMs : Math.max(afterMs, startAt - 1);
    const candidates = series.flatMap((nextTime) => nextTime(from) ?? []);
    const next = candidates.length === 0 ? null : Math.min(...candidates);
    return next !== null && next < Math.min(endAt ?? endOfTimesMs, endOfTimesMs) ? next : null;
  };
