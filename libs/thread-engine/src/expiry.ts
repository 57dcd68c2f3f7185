/** A task's expiry settings, taken from the request or else from the queue. */
export interface ExpiryTerms {
  readonly expiresAtMs: number | null;
  readonly ttlMs: number | null;
}

/** The end of the year 9999, which is the last time that a task can have. */
const latestMs = 253_402_300_799_999;

/** When a task expires; null if it never does. A time to live counts from when the task is first due. */
export const expiryOf = (
  { expiresAtMs, ttlMs }: ExpiryTerms,
  scheduledAtMs: number,
  nowMs: number,
): number | null =>
  expiresAtMs ?? (ttlMs === null ? null : Math.min(latestMs, Math.max(scheduledAtMs, nowMs) + ttlMs));

/** Whether a task has expired at `atMs`, and so may no longer start (E1). */
export const isExpiredAt = (
  { expiresAtMs = null }: { readonly expiresAtMs?: number | null },
  atMs: number,
): boolean => expiresAtMs !== null && expiresAtMs <= atMs;

/** A live task whose expiry has come. */
export interface ExpiredTask {
  readonly isRunning: boolean;
  /**
   * Whether the lease of an earlier task in the thread has reserved this task, so that a worker may have started it.
   */
  readonly isListed: boolean;
  /** Whether the task has no thread, or is the head of a thread that is not held and has no running member. */
  readonly isEligible: boolean;
}

export interface ExpiryPolicy {
  readonly onExpiry: 'die' | 'cancel';
  readonly onDeath: 'advance' | 'hold';
}

/**
 * Decides what happens to an expired task (E1 to E4). If its death would put its thread on hold, the task dies only
 * once it is next to run.
 */
export const decideExpiry = (
  { isRunning, isListed, isEligible }: ExpiredTask,
  { onExpiry, onDeath }: ExpiryPolicy,
): 'die' | 'cancel' | 'wait' => {
  if (isRunning || isListed) return 'wait';
  return onExpiry === 'die' && onDeath === 'hold' && !isEligible ? 'wait' : onExpiry;
};
