import type { IntervalSpec, ScheduleSpec } from '../schedule.js';
import { findCronIssue, findCronWarnings } from './cron-checks.js';
import { findZoneIssue, findZoneWarnings } from './zone-checks.js';

interface RequestIssue {
  readonly path: string;
  readonly message: string;
}

const secondMs = 1_000;

/** Times of several specifications are at least a second apart when all of them are whole seconds. */
const intervalIssues = ({ everyMs, anchor }: IntervalSpec, isAlone: boolean): RequestIssue[] => {
  if (isAlone || (everyMs % secondMs === 0 && anchor % secondMs === 0)) return [];
  const message =
    'In a schedule with several specs, "everyMs" and "anchor" must be whole seconds. Otherwise the schedule could be due more than once a second.';
  return [{ path: '/everyMs', message }];
};

const cronIssues = (spec: ScheduleSpec): RequestIssue[] => {
  if (!('cron' in spec)) return [];
  const found = { '/timeZone': findZoneIssue(spec.timeZone), '/cron': findCronIssue(spec.cron) };
  return Object.entries(found).flatMap(([path, message]) => (message === null ? [] : [{ path, message }]));
};

const isSameCron = (left: ScheduleSpec, right: ScheduleSpec): boolean =>
  'cron' in left && 'cron' in right && left.cron === right.cron && left.timeZone === right.timeZone;

/** Why specifications are refused. An expression that the schedule has already is never refused: it keeps running. */
export const issuesOfSpecs = (
  specs: readonly ScheduleSpec[],
  stored: readonly ScheduleSpec[] = [],
): RequestIssue[] =>
  specs.flatMap((spec, index) => {
    if (stored.some((other) => isSameCron(spec, other))) return [];
    const issues = 'cron' in spec ? cronIssues(spec) : intervalIssues(spec, specs.length === 1);
    return issues.map(({ path, message }) => ({ path: `/specs/${index}${path}`, message }));
  });

/** Why stored specifications would be refused in a new schedule, one sentence or more for each. */
export const refusalsOfStored = (specs: readonly ScheduleSpec[]): string[] =>
  specs.flatMap((spec) => {
    if (!('cron' in spec)) return [];
    const lead = `"${spec.cron}" in "${spec.timeZone}" may run at other times than intended, or never.`;
    return cronIssues(spec).map(({ message }) => `${lead} ${message}`);
  });

/** The `warnings` of a response, which has the member only when there are any. */
export const warningsOfSpecs = (specs: readonly ScheduleSpec[]): { warnings?: string[] } => {
  const doubts = specs.flatMap((spec) => {
    if (!('cron' in spec) || cronIssues(spec).length > 0) return [];
    return [...findCronWarnings(spec.cron), ...findZoneWarnings(spec.timeZone)];
  });
  const warnings = [...new Set([...refusalsOfStored(specs), ...doubts])];
  return warnings.length === 0 ? {} : { warnings };
};
