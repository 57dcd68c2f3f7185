import type { LeaseTerms } from '@spool/contracts';
import type { ClaimedTask } from '../../core/claim/lease-tasks.js';
import { isoTime } from '../../shared/time.js';

/**
 * What a response says about its leases, counted from the arrival of its request by `performance.now()` (R31). The tasks
 * of a response come from one claim, so their leases have the same times.
 */
export const leaseTermsOf = ([task]: readonly ClaimedTask[], arrivedAtMs: number): LeaseTerms => {
  if (task === undefined) return {};
  const { leaseEndsAtMs, leaseExpiresAtMs, timeoutMs, maxRunMs } = task;
  const leaseMs = Math.floor(leaseEndsAtMs - arrivedAtMs);
  return {
    leaseMs,
    keepaliveTimeoutMs: timeoutMs,
    maxLeaseMs: maxRunMs === 0 ? undefined : leaseMs + Math.max(0, maxRunMs - timeoutMs),
    receivedAt: isoTime(leaseExpiresAtMs - leaseMs),
  };
};
