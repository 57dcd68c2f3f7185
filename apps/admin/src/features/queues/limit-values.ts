import { formatCount, type QueueLimits } from '@spool/contracts';
import { z } from 'zod';
import { formatExactDuration } from '../../ui/format.js';
import { duration, optionalNumber } from '../../ui/forms/field-values.js';

export const limit = z.object({
  maxInProgress: optionalNumber,
  rate: z
    .object({ tasks: optionalNumber, perMs: duration, burst: optionalNumber })
    .transform((rate) => (rate.tasks === undefined ? undefined : rate)),
});

export const describeRate = (rate: QueueLimits['rate']): string | null => {
  if (rate === undefined) return null;
  const pace = `${formatCount(rate.tasks)} in ${formatExactDuration(rate.perMs)}`;
  return rate.burst === 0 ? pace : `${pace}, with a burst of ${formatCount(rate.burst)}`;
};

export const limitValuesOf = ({ maxInProgress, rate }: QueueLimits = {}): z.input<typeof limit> => ({
  maxInProgress: String(maxInProgress ?? ''),
  rate: {
    tasks: String(rate?.tasks ?? ''),
    perMs: formatExactDuration(rate?.perMs ?? 60_000),
    burst: String(rate?.burst ?? ''),
  },
});
