import type { LeaseTerms } from '@spool/contracts';
import type { ClaimedTask } from '../../core/claim/lease-tasks.js';
import { isoTime } from '../../shared/time.js';

/**
 * Computes the lease durations for a response. They are measured from the request's arrival, by `performance.now()`
 * (R31). All tasks in a response come from one claim, so the first task's times apply to all of them.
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
