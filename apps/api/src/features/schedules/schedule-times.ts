import type { ScheduleSpec } from '@spool/contracts';
import { nextMultiple, type NextTime } from '@spool/thread-engine';
import { cronTimesOf } from '../../shared/cron/cron.js';

/** Which times a schedule has: those of all its specifications, from `startAt` (included) to `endAt` (not included). */
export interface ScheduleTimes {
  readonly specs: readonly ScheduleSpec[];
  readonly startAt: number | null;
  readonly endAt: number | null;
}

/** A time that is delayed by its jitter must still fit the calendar of the database, which ends with the year 9999. */
const endOfTimesMs = Date.parse('9999-12-30T00:00:00Z');

const timesOfSpec = (spec: ScheduleSpec): NextTime =>
  'cron' in spec ? cronTimesOf(spec) : (afterMs) => nextMultiple(afterMs, spec.everyMs, spec.anchor);

/** The times of a schedule (R16). */
export const nextTimeOf = ({ specs, startAt, endAt }: ScheduleTimes): NextTime => {
  const timesOfSpecs = specs.map(timesOfSpec);
  return (afterMs) => {
    const from = startAt === null ? afterMs : Math.max(afterMs, startAt - 1);
    const candidates = timesOfSpecs.flatMap((nextTime) => nextTime(from) ?? []);
    const next = candidates.length === 0 ? null : Math.min(...candidates);
    return next !== null && next < Math.min(endAt ?? endOfTimesMs, endOfTimesMs) ? next : null;
  };
};

/** The times from one (included) to another (not included), oldest first; at most so many. */
export const timesBetween = (
  nextTime: NextTime,
  { fromMs, toMs }: { readonly fromMs: number; readonly toMs: number },
  most: number,
): number[] => {
  const times: number[] = [];
  for (let next = nextTime(fromMs - 1); next !== null && next < toMs && times.length < most;) {
    times.push(next);
    next = nextTime(next);
  }
  return times;
};
