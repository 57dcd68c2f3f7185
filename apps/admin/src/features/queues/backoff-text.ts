import type { Queue } from '@spool/contracts';
import { formatExactDuration } from '../../ui/format.js';

export const describeBackoff = ({ type, initialMs, factor, maxMs, jitter }: Queue['backoff']): string => {
  const initial = formatExactDuration(initialMs);
  const growth =
    type === 'fixed'
      ? `${initial} each time`
      : `${initial} × ${factor}, at most ${formatExactDuration(maxMs)}`;
  return jitter === 0 ? growth : `${growth}, jitter ${jitter}`;
};
