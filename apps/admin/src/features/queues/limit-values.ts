import type { QueueLimits } from '@spool/contracts';
import { z } from 'zod';
import { formatExactDuration } from '../../ui/format.js';
import { duration, optionalNumber } from '../../ui/forms/field-values.js';

export const limit = z.object({
  maxInProgress: optionalNumber,
  rate: z
    .object({ tasks: optionalNumber, perMs: duration, burst: optionalNumber })
    .transform((rate) => (rate.tasks === undefined ? undefined : rate)),
});

export const limitValuesOf = ({ maxInProgress, rate }: QueueLimits = {}): z.input<typeof limit> => ({
  maxInProgress: String(maxInProgress ?? ''),
  rate: {
    tasks: String(rate?.tasks ?? ''),
    perMs: formatExactDuration(rate?.perMs ?? 60_000),
    burst: String(rate?.burst ?? ''),
  },
});
