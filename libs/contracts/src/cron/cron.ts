/**
 * The times of cron expressions. croner matches an expression against the calendar. The changes of a zone's clock are
 * applied here, because croner treats them by the spelling of an expression, and loses a time in a gap at midnight.
 */
import { Cron, CronPattern } from 'croner';
import type { CronSpec } from '../schedule.js';
import { cronerDate, cronerExpression } from './croner-text.js';
import { clockOf, findClockChange, type ZoneClock } from './zone-clock.js';

/** The first time later than another, both in milliseconds since 1970; null after the last. */
export type NextTime = (afterMs: number) => number | null;

/** An expression without a zone. A local time is the reading of a clock, written as if it were UTC. */
export interface Expression {
  /** The first local time that is not earlier than the given one. */
  readonly firstFrom: (localMs: number) => number | null;
  /** Whether it keeps a pace through a change of the clock. Otherwise it names times of the day. */
  readonly isPaced: boolean;
}

const dayMs = 86_400_000;
const mode = '5-or-6-parts';
const maxPacedGapMinutes = 20;

/** Only the set of times counts, so that `0-23` and `*` give the same runs. */
const isPaced = ({ hour, minute }: CronPattern): boolean => {
  if (hour.every((flag) => flag === 1)) return true;
  const minutes = minute.flatMap((flag, value) => (flag === 1 ? [value] : []));
  const firstOfNextHour = (minutes[0] ?? 0) + 60;
  return minutes.every(
    (value, index) => (minutes[index + 1] ?? firstOfNextHour) - value <= maxPacedGapMinutes,
  );
};

/** A parsed expression takes 80 KB. */
const maxCached = 500;
const cached = new Map<string, Expression>();

/** Throws croner's error for a text that is no expression. */
export const parseExpression = (text: string): Expression => {
  const known = cached.get(text);
  if (known !== undefined) return known;
  const source = cronerExpression(text);
  const pattern = new CronPattern(source, undefined, { mode });
  const cron = new Cron(source, { utcOffset: 0, mode, paused: true });
  const expression: Expression = {
    firstFrom: (localMs) => cron.nextRun(new Date(localMs - 1))?.getTime() ?? null,
    isPaced: isPaced(pattern),
  };
  if (cached.size >= maxCached) cached.clear();
  cached.set(text, expression);
  return expression;
};

/** The first local time that a daily expression has not had yet. It differs from the clock's reading after a change. */
const firstUnseenFrom = (clock: ZoneClock, fromMs: number): number => {
  const localMs = fromMs + clock(fromMs);
  const changeMs = findClockChange(clock, fromMs - dayMs, fromMs);
  if (changeMs === null) return localMs;
  const reachedMs = changeMs + clock(changeMs - 1);
  return changeMs === fromMs ? reachedMs : Math.max(localMs, reachedMs);
};

const firstInZone = (expression: Expression, clock: ZoneClock, earliestMs: number): number | null => {
  for (let fromMs = earliestMs; ;) {
    const offsetMs = clock(fromMs);
    const localMs = expression.firstFrom(
      expression.isPaced ? fromMs + offsetMs : firstUnseenFrom(clock, fromMs),
    );
    if (localMs === null) return null;
    // A time that the clock has skipped comes at the end of the gap.
    const timeMs = Math.max(fromMs, localMs - offsetMs);
    const changeMs = findClockChange(clock, fromMs, fromMs + dayMs);
    if (timeMs < (changeMs ?? fromMs + dayMs)) return timeMs;
    // Search again from the change, because a clock that goes back repeats local times that have just passed. Without
    // a change, skip ahead to two days before the time that was found. No change of a clock moves a time that far.
    fromMs = changeMs ?? Math.max(fromMs + dayMs, timeMs - 2 * dayMs);
  }
};

/** croner reads such a text as a single date. New schedules cannot have one, but stored ones keep their time. */
export const isSingleDate = (text: string): boolean => text.indexOf(':') > 0;

/** The times of an expression in its zone (R16). */
export const cronTimesOf = ({ cron, timeZone }: CronSpec): NextTime => {
  if (isSingleDate(cron)) {
    const once = new Cron(cronerDate(cron), { timezone: timeZone, paused: true });
    return (afterMs) => once.nextRun(new Date(afterMs))?.getTime() ?? null;
  }
  const expression = parseExpression(cron);
  const clock = clockOf(timeZone);
  return (afterMs) => firstInZone(expression, clock, afterMs + 1);
};
