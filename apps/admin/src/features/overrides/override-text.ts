import type { OverrideTerms, QueueLimits } from '@spool/contracts';
import { formatCount } from '../../ui/format.js';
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

/** Who has paused or limited a key, and why. */
export const describeAuthor = ({ setBy, reason }: OverrideTerms): string =>
  `by ${setBy}${reason === null ? '' : ` (${reason})`}`;

/** The pause of a key, as the part of a sentence that follows "key". */
export const describeKeyPause = (limitKey: string | undefined, queue: string, terms: OverrideTerms): string =>
  `${limitKey ?? ''} is paused in ${queue} ${describeAuthor(terms)}`;
