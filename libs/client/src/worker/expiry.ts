/**
 * Decides whether a held task has expired (E1). Expiry is by Spool's clock, which may differ widely from the worker's.
 */
import type { LeasedTask } from '@spool/contracts';
import type { HeldTask } from './held-task.js';
import type { CallTimes } from './leases.js';

/** A long poll is assumed to get its lease at most this long before its response arrives. */
const transitMs = 100;

/**
 * Estimates Spool's clock minus the worker's monotonic clock, from a lease that has just arrived. Spool's time is at
 * least `leaseExpiresAt` minus `timeoutMs`, and may be as late as `leaseExpiresAt` if `maxRunMs` shortened the lease.
 * If the worker's wall clock is between those two times, it is taken as Spool's time. Otherwise the earlier time is
 * used.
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

/**
 * A task that starts this soon after its arrival is not checked for expiry, because Spool has just checked it.
 * Otherwise a worker that overestimates Spool's time could release and dequeue the same task again and again.
 */
const justArrivedMs = 5;

/** Whether a waiting task may have expired by `nowMs`, which is on the worker's monotonic clock. */
export const hasExpiredWaiting = (
  { task, clockOffsetMs, takenAtMs, unreadMs }: HeldTask,
  nowMs: number,
): boolean =>
  task.expiresAt !== undefined &&
  nowMs - takenAtMs + unreadMs >= justArrivedMs &&
  nowMs + clockOffsetMs >= Date.parse(task.expiresAt);
