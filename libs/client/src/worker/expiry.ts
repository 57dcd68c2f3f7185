/** When held tasks expire (E1). Their times are those of Spool's clock, from which the worker's may be far off. */
import type { LeasedTask } from '@spool/contracts';
import type { HeldTask } from './held-task.js';
import type { CallTimes } from './leases.js';

/** The grant of a long poll is assumed to be at most this much older than its response. */
const transitMs = 100;

/**
 * Spool's clock minus the worker's monotonic clock, as a lease shows it. The lease was granted one timeout before its end,
 * or later where `maxRunMs` has shortened it. The wall clock counts only within that span.
 */
export const clockOffsetMsOf = (
  { leaseExpiresAt }: LeasedTask,
  timeoutMs: number,
  { sentAtMs, respondedAtMs }: CallTimes,
  now: { readonly wallMs: number; readonly monotonicMs: number },
): number => {
  const leaseEndMs = Date.parse(leaseExpiresAt);
  const byLease = leaseEndMs - timeoutMs - Math.max(sentAtMs, respondedAtMs - transitMs);
  return now.wallMs < leaseEndMs ? Math.max(byLease, now.wallMs - now.monotonicMs) : byLease;
};

/** Spool has checked a task that starts within this time of its arrival. A cautious estimate must not release it for ever. */
const justArrivedMs = 5;

/** Whether a waiting task may have expired at a time of the worker's monotonic clock. */
export const hasExpiredWaiting = (
  { task, clockOffsetMs, takenAtMs, unreadMs }: HeldTask,
  nowMs: number,
): boolean =>
  task.expiresAt !== undefined &&
  nowMs - takenAtMs + unreadMs >= justArrivedMs &&
  nowMs + clockOffsetMs >= Date.parse(task.expiresAt);
