import type { ScheduleSpec } from '@spool/contracts';
import { cronTimesOf, joinTimes } from '@spool/contracts/cron';
import { nextMultiple, type NextTime } from '@spool/thread-engine';

/** Defines when a schedule is due: whenever any spec matches, from `startAt` (inclusive) to `endAt` (exclusive). */
export interface ScheduleTimes {
  readonly specs: readonly ScheduleSpec[];
  readonly startAt: number | null;
  readonly endAt: number | null;
}

const timesOfSpec = (spec: ScheduleSpec): NextTime =>
  'cron' in spec ? cronTimesOf(spec) : (afterMs) => nextMultiple(afterMs, spec.everyMs, spec.anchor);

/** Returns a function that finds the schedule's next due time after a given time (R16). */
export const nextTimeOf = (times: ScheduleTimes): NextTime => joinTimes(times.specs.map(timesOfSpec), times);

/** Returns up to `most` due times from `fromMs` (inclusive) to `toMs` (exclusive), oldest first. */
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
