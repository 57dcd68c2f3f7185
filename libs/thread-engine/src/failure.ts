/** The delay between a failed attempt and the next. */
export interface BackoffPolicy {
  readonly type: 'fixed' | 'exponential';
  readonly initialMs: number;
  readonly factor: number;
  readonly maxMs: number;
  /** The part of the delay that is random, 0 to 1. */
  readonly jitter: number;
}

/**
 * The delay after attempt number `attempt`, in whole milliseconds. `random` (0 to 1) scales the delay's random part.
 */
export const backoffDelayMs = (policy: BackoffPolicy, attempt: number, random: number): number => {
  const grown =
    policy.type === 'fixed' ? policy.initialMs : policy.initialMs * policy.factor ** Math.max(0, attempt - 1);
  const capped = policy.initialMs === 0 ? 0 : Math.min(grown, policy.maxMs);
  return Math.round(capped * (1 - policy.jitter) + capped * policy.jitter * random);
};

/** An attempt that failed: reported by its worker, or lapsed (R7). */
export interface FailedAttempt {
  readonly attempt: number;
  readonly maxAttempts: number;
  readonly backoff: BackoffPolicy;
  /** False if the worker rules out another attempt. */
  readonly retryable: boolean;
  /** The delay that the worker requested; null for the policy's delay. */
  readonly retryAfterMs: number | null;
  readonly nowMs: number;
  readonly random: number;
}

/** How a failed attempt ends. */
export type FailureOutcome =
  | { readonly outcome: 'retrying'; readonly scheduledAtMs: number }
  | { readonly outcome: 'dead' };

/** Decides between another attempt (R5) and death (R6). Retries are left while `attempt < maxAttempts` (R11). */
export const decideFailure = (failed: FailedAttempt): FailureOutcome => {
  if (!failed.retryable || failed.attempt >= failed.maxAttempts) return { outcome: 'dead' };
  const delayMs = failed.retryAfterMs ?? backoffDelayMs(failed.backoff, failed.attempt, failed.random);
  return { outcome: 'retrying', scheduledAtMs: failed.nowMs + delayMs };
};

/** A queue's policy for its dead tasks. */
export interface DeadLetterPolicy {
  readonly mode: 'retain' | 'forward' | 'discard';
  /** How long dead tasks are kept; 0 keeps none. */
  readonly retentionMs: number;
  /** Whether the queue that the policy forwards to exists. */
  readonly hasTarget: boolean;
  /** Whether the death holds the task's thread (R23). */
  readonly holdsThread: boolean;
}

/** Where a dead task goes: into the DLQ, into another queue, or nowhere (R6). */
export type DeadRoute = DeadLetterPolicy['mode'];

/**
 * Decides where a dead task goes under its queue's policy (R6). With a retention of 0, `retain` discards the task. If
 * the target queue of `forward` is missing, the task is retained whatever the retention, because it has nowhere else to
 * go (R13). A task that holds its thread is retained too, because an operator must decide about it.
 */
export const decideDeadRoute = ({
  mode,
  retentionMs,
  hasTarget,
  holdsThread,
}: DeadLetterPolicy): DeadRoute => {
  switch (mode) {
    case 'forward':
      return hasTarget ? 'forward' : 'retain';
    case 'retain':
      return retentionMs === 0 && !holdsThread ? 'discard' : 'retain';
    case 'discard':
      return 'discard';
  }
};

/** A dead task in the queue that it is forwarded to. */
export interface ForwardedTask {
  readonly attempt: number;
  readonly maxAttempts: number;
  readonly scheduledAtMs: number;
  readonly eligibleAtMs: number;
}

/** Forwards a dead task (R6). The new task has no thread, is eligible at once, and gets the target's `maxAttempts`. */
export const decideForward = (target: { readonly maxAttempts: number }, nowMs: number): ForwardedTask => ({
  attempt: 0,
  maxAttempts: target.maxAttempts,
  scheduledAtMs: nowMs,
  eligibleAtMs: nowMs,
});
