import type { ScheduleSpec } from '@spool/contracts';
import { cronTimesOf, joinTimes } from '@spool/contracts/cron';
import { nextMultiple, type NextTime } from '@spool/thread-engine';

/** Which times a schedule has: those of all its specifications, from `startAt` (included) to `endAt` (not included). */
export interface ScheduleTimes {
  readonly specs: readonly ScheduleSpec[];
  readonly startAt: number | null;
  readonly endAt: number | null;
}

const timesOfSpec = (spec: ScheduleSpec): NextTime =>
  'cron' in spec ? cronTimesOf(spec) : (afterMs) => nextMultiple(afterMs, spec.everyMs, spec.anchor);

/** The times of a schedule (R16). */
export const nextTimeOf = (times: ScheduleTimes): NextTime => joinTimes(times.specs.map(timesOfSpec), times);

/** Up to `most` times from `fromMs` (included) to `toMs` (not included), oldest first. */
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
