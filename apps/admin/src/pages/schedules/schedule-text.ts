import type { CatchUp, Overlap, Schedule } from '@spool/contracts';
import cronstrue from 'cronstrue';
import { formatExactDuration, formatTime } from '../../ui/format.js';

type Spec = Schedule['specs'][number];

const namesOfTimes: Readonly<Record<string, string>> = {
  '@yearly': '0 0 1 1 *',
  '@annually': '0 0 1 1 *',
  '@monthly': '0 0 1 * *',
  '@weekly': '0 0 * * 0',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@hourly': '0 * * * *',
};

/** The times of a specification in words: `At 02:30, Europe/Berlin`; an expression without words as it is. */
export const describeSpec = (spec: Spec): string => {
  if ('everyMs' in spec) return `Every ${formatExactDuration(spec.everyMs)}`;
  const { cron, timeZone } = spec;
  try {
    const expression = namesOfTimes[cron.toLowerCase()] ?? cron;
    return `${cronstrue.toString(expression, { use24HourTimeFormat: true })}, ${timeZone}`;
  } catch {
    return `${cron}, ${timeZone}`;
  }
};

/** The first zone of a schedule's expressions; null for one with intervals only. */
export const zoneOf = ({ specs }: Pick<Schedule, 'specs'>): string | null => {
  const spec = specs.find((one) => 'cron' in one);
  return spec !== undefined && 'cron' in spec ? spec.timeZone : null;
};

/** A time with its weekday, and with seconds where it has some: `Sun 2026-03-29 03:00`. */
export const formatDueTime = (at: string, timeZone: string): string => {
  const weekday = new Date(at).toLocaleDateString('en', { weekday: 'short', timeZone });
  return `${weekday} ${formatTime(at, timeZone).replace(/(:00)?\.000 .*| [^ ]+$/, '')}`;
};

export const overlapWords: Readonly<Record<Overlap, string>> = {
  skip: 'Skip the run',
  bufferOne: 'Keep one task waiting',
  queue: 'Run the tasks one after the other',
  allow: 'Run the tasks side by side',
};

export const catchUpWords: Readonly<Record<CatchUp, string>> = {
  all: 'Catch up on all missed runs',
  latest: 'Catch up on the latest missed run',
  none: 'Do not catch up',
};
