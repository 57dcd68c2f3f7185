import type { KeyOverride, OverrideTerms, QueueLimits } from '@spool/contracts';
import { formatDuration, formatTime } from '../../terminal.js';

export const describeLimit = ({
  maxInProgress,
  rate,
}: Pick<QueueLimits, 'maxInProgress' | 'rate'> = {}): string =>
  [
    ...(maxInProgress === undefined ? [] : [`${maxInProgress} in progress`]),
    ...(rate === undefined ? [] : [`${rate.tasks} in ${formatDuration(rate.perMs)}, burst ${rate.burst}`]),
  ].join('; ') || 'none';

/** Says who set a pause or a limit, until when, and why: `by key:3 until 2026-11-30 01:02:03 (an outage)`. */
export const describeTerms = ({ setBy, until, reason }: OverrideTerms): string =>
  `by ${setBy}${until === null ? '' : ` until ${formatTime(until)}`}${reason ? ` (${reason})` : ''}`;

/** Describes the state of a key, so that it can follow the word "is". */
export const describeOverride = ({ pause, limits }: KeyOverride): string =>
  [
    ...(pause === null ? [] : [`paused ${describeTerms(pause)}`]),
    ...(limits === null ? [] : [`limited to ${describeLimit(limits)} ${describeTerms(limits)}`]),
  ].join(', and ');
