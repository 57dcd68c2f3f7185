import type { KeyOverride } from '@spool/contracts';
import { toTermsResponse } from '../../core/limit-causes.js';
import type { StoredOverride } from '../../store/queues/overrides.js';

export const toOverrideResponse = (
  queue: string,
  limitKey: string,
  { pause, limits: own }: StoredOverride,
): KeyOverride => ({
  queue,
  limitKey,
  pause: pause && toTermsResponse(pause),
  limits: own && { maxInProgress: own.maxInProgress, rate: own.rate, ...toTermsResponse(own) },
});
