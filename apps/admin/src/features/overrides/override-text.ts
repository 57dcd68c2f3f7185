import { formatCount, type OverrideTerms, type QueueLimits } from '@spool/contracts';
import { describeRate } from '../queues/limit-values.js';

type Limit = Pick<QueueLimits, 'maxInProgress' | 'rate'>;

/** The slots and the rate of one key. */
export const describeKeyLimit = ({ maxInProgress, rate }: Limit = {}): string => {
  const slots = maxInProgress === undefined ? null : `${formatCount(maxInProgress)} in progress`;
  return [slots, describeRate(rate)].filter((part) => part !== null).join('; ') || 'no limit';
};

/** Whether the end of a key's own limits changes what the key may do. */
export const differsFromPerKey = (own: Limit, perKey: Limit | undefined): boolean =>
  describeKeyLimit({ ...perKey, ...own }) !== describeKeyLimit(perKey);

/** Who has limited a key, and why. */
export const describeAuthor = ({ setBy, reason }: OverrideTerms): string =>
  `by ${setBy}${reason === null ? '' : ` (${reason})`}`;

/** The pause of a key, as the part of a sentence that follows "key". The reason is early, because rows cut it short. */
export const describeKeyPause = (
  limitKey: string | undefined,
  queue: string,
  { reason, setBy }: OverrideTerms,
): string => `${limitKey ?? ''} is paused${reason === null ? '' : ` (${reason})`} in ${queue} by ${setBy}`;

/** A handler that pauses a key gives its task back, which leaves no trace in the task's history. */
export const unrecordedRuns = 'Runs that pause a key are not recorded.';
