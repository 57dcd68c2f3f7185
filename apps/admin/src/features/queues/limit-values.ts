import { formatCount, type QueueLimits } from '@spool/contracts';
import { z } from 'zod';
import { formatExactDuration } from '../../ui/format.js';
import { optionalDuration, optionalNumber } from '../../ui/forms/field-values.js';

const defaultPeriodMs = 60_000;

export const limit = z.object({
  maxInProgress: optionalNumber,
  rate: z
    .object({ tasks: optionalNumber, perMs: optionalDuration, burst: optionalNumber })
    .refine(({ tasks, perMs }) => tasks === undefined || perMs !== undefined, {
      path: ['perMs'],
      message: 'Enter the period, such as 1 min.',
    })
    .refine(
      ({ tasks, perMs = defaultPeriodMs, burst = 0 }) =>
        tasks !== undefined || (perMs === defaultPeriodMs && burst === 0),
      { path: ['tasks'], message: 'Enter the dequeues. For no rate, also empty “Period” and “Burst”.' },
    )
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
    perMs: formatExactDuration(rate?.perMs ?? defaultPeriodMs),
    burst: String(rate?.burst ?? ''),
  },
});
