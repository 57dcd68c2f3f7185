import type { CronSpec, IntervalSpec, ScheduleSpec } from '@spool/contracts';
import { nextMultiple, type NextTime } from '@spool/thread-engine';
import { Cron } from 'croner';
import type { RequestIssue } from '../spool-error.js';

/** Which times a schedule has: those of all its specifications, from `startAt` (included) to `endAt` (not included). */
export interface ScheduleTimes {
  readonly specs: readonly ScheduleSpec[];
  readonly startAt: number | null;
  readonly endAt: number | null;
}

const secondMs = 1_000;

/** A time that is delayed by its jitter must still fit the calendar of the database, which ends with the year 9999. */
const endOfTimesMs = Date.parse('9999-12-30T00:00:00Z');

const isCron = (spec: ScheduleSpec): spec is CronSpec => 'cron' in spec;

/** croner also accepts a date, as a single time. */
const isDate = (text: string): boolean => /^\s*\d{4}-\d{2}/.test(text);

/** Without a wildcard an expression has times of the day, of which a change of the clock loses none and repeats none. */
const parse = ({ cron, timeZone }: CronSpec): Cron =>
  new Cron(cron, {
    timezone: timeZone,
    mode: '5-or-6-parts',
    fixedTimeRule: 'no-wildcard',
    paused: true,
  });

const mostParsed = 20_000;
const parsed = new Map<string, Cron>();

/** Parsing takes longer than finding a time, so expressions are kept. */
const cronOf = (spec: CronSpec): Cron => {
  const key = `${spec.timeZone} ${spec.cron}`;
  const known = parsed.get(key);
  if (known !== undefined) return known;
  if (parsed.size >= mostParsed) parsed.clear();
  const cron = parse(spec);
  parsed.set(key, cron);
  return cron;
};

const nextOf = (spec: ScheduleSpec, afterMs: number): number | null =>
  isCron(spec)
    ? (cronOf(spec).nextRun(new Date(afterMs))?.getTime() ?? null)
    : nextMultiple(afterMs, spec.everyMs, spec.anchor);

/** The times of a schedule (R16). */
export const nextTimeOf = ({ specs, startAt, endAt }: ScheduleTimes): NextTime => {
  return (afterMs) => {
    const from = startAt === null ? afterMs : Math.max(afterMs, startAt - 1);
    const candidates = specs.flatMap((spec) => nextOf(spec, from) ?? []);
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

const isTimeZone = (timeZone: string): boolean => {
  // An offset such as +01:00 is not a time zone: it does not follow daylight saving time.
  if (!/^[A-Za-z]/.test(timeZone)) return false;
  try {
    return Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone !== '';
  } catch {
    return false;
  }
};

const form =
  'five fields (minute, hour, day of the month, month, day of the week), six with seconds in front, or a name such as @daily';

const cronIssue = (spec: CronSpec): RequestIssue | null => {
  if (!isTimeZone(spec.timeZone))
    return { path: '/timeZone', message: 'This is no IANA time zone, such as "Europe/Berlin" or "UTC".' };
  if (isDate(spec.cron)) return { path: '/cron', message: `This is a date: a cron expression has ${form}.` };
  try {
    if (parse(spec).nextRun(new Date(0)) !== null) return null;
  } catch (error) {
    const reason = error instanceof Error ? error.message.replace(/^\w+: /, '') : String(error);
    return { path: '/cron', message: `This is no cron expression: ${reason} It has ${form}.` };
  }
  return { path: '/cron', message: 'This time never comes: no such day is in the calendar.' };
};

/** Times of several specifications are at least a second apart when all of them are whole seconds. */
const intervalIssue = ({ everyMs, anchor }: IntervalSpec, isAlone: boolean): RequestIssue | null => {
  if (isAlone || (everyMs % secondMs === 0 && anchor % secondMs === 0)) return null;
  const message =
    'Beside other specs "everyMs" and "anchor" are whole seconds: else times could come more often than once a second.';
  return { path: '/everyMs', message };
};

/** Why specifications are refused: no valid expression or zone, one that never comes, or times less than a second apart. */
export const issuesOfSpecs = (specs: readonly ScheduleSpec[]): RequestIssue[] =>
  specs.flatMap((spec, index) => {
    const issue = isCron(spec) ? cronIssue(spec) : intervalIssue(spec, specs.length === 1);
    return issue === null ? [] : [{ ...issue, path: `/specs/${index}${issue.path}` }];
  });
