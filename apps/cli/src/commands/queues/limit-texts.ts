import { describeCaller, type KeyOverride, type OverrideTerms, type QueueLimits } from '@spool/contracts';
import { formatDuration, formatTime } from '../../terminal.js';

type Limit = Pick<QueueLimits, 'maxInProgress' | 'rate'>;

export const describeLimit = ({ maxInProgress, rate }: Limit = {}): string =>
  [
    ...(maxInProgress === undefined ? [] : [`${maxInProgress} in progress`]),
    ...(rate === undefined ? [] : [`${rate.tasks} in ${formatDuration(rate.perMs)}, burst ${rate.burst}`]),
  ].join('; ') || 'none';

/** Whether the end of a key's own limits changes what the key may do. */
export const differsFromPerKey = (own: Limit, perKey: Limit = {}): boolean =>
  describeLimit({ ...perKey, ...own }) !== describeLimit(perKey);

/** What applies to a key without its own limits. */
export const describePerKey = (perKey: Limit = {}): string =>
  (perKey.maxInProgress ?? perKey.rate) === undefined ? 'no limit of a key' : describeLimit(perKey);

/** Says what follows the temporary limits of a key: `, then 4 in progress`. Empty if nothing changes at their end. */
export const describeAfterwards = ({ limits }: KeyOverride, ofQueue: QueueLimits | undefined): string =>
  ofQueue === undefined ||
  limits === null ||
  limits.until === null ||
  !differsFromPerKey(limits, ofQueue.perKey)
    ? ''
    : `, then ${describePerKey(ofQueue.perKey)}`;

/** Says who set a pause or a limit, until when, and why: `by key:3 until 2026-11-30 01:02:03 (an outage)`. */
export const describeTerms = ({ setBy, setByName, until, reason }: OverrideTerms): string =>
  `by ${describeCaller(setBy, setByName)}${until === null ? '' : ` until ${formatTime(until)}`}${reason ? ` (${reason})` : ''}`;

/** Describes the state of a key, so that it can follow the word "is". */
export const describeOverride = ({ pause, limits }: KeyOverride): string =>
  [
    ...(pause === null ? [] : [`paused ${describeTerms(pause)}`]),
    ...(limits === null ? [] : [`limited to ${describeLimit(limits)} ${describeTerms(limits)}`]),
  ].join(', and ');
