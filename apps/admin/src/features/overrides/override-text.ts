import { formatCount, type QueueLimits } from '@spool/contracts';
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

/** A handler that pauses a key gives its task back, which leaves no trace in the task's history. */
export const unrecordedRuns = 'Runs that pause a key are not recorded.';
