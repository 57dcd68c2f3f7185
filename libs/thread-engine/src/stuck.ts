/** Decides whether a thread is stuck. The service's monitoring uses the same thresholds to report problems. */

/** A task that waits longer than this is a problem. */
export const longWaitMs = 5 * 60_000;
/** A pause or a hold is deliberate, so it is a problem only after this time. */
export const longPauseMs = 3_600_000;
/** How long a task may be ready before Spool reports that it has no worker. Workers may take this long to start. */
export const noWorkersAfterMs = 30_000;

/** The member at the front of a thread: the running task, or else the head. */
export interface FrontState {
  /** Null unless the member is running. */
  readonly startedAtMs: number | null;
  /** Null unless the member is eligible. */
  readonly readyAtMs: number | null;
  readonly enqueuedAtMs: number;
  readonly isQueuePaused: boolean;
  readonly isRunLong: boolean;
}

export interface ThreadState {
  readonly heldAtMs: number | null;
  readonly front: FrontState | null;
  readonly size: number;
  /** When the next member behind the front became due. */
  readonly nextDueAtMs: number | null;
  /** When the thread's latest task ended, if that is known. */
  readonly lastEndedAtMs: number | null;
}

export interface Stuck {
  readonly kind: 'held' | 'retry' | 'long-run' | 'ready';
  readonly sinceMs: number;
}

export const stuckOf = (thread: ThreadState, nowMs: number): Stuck | null => {
  const { heldAtMs, front, nextDueAtMs, lastEndedAtMs } = thread;
  if (heldAtMs !== null) return { kind: 'held', sinceMs: heldAtMs };
  if (front === null) return null;
  if (front.startedAtMs !== null)
    return front.isRunLong && thread.size > 1 ? { kind: 'long-run', sinceMs: front.startedAtMs } : null;
  if (front.readyAtMs === null) return null;
  const isDue = front.readyAtMs <= nowMs;
  const dueAtMs = isDue ? Math.max(front.readyAtMs, front.enqueuedAtMs) : nextDueAtMs;
  if (dueAtMs === null) return null;
  // Count the wait from the end of the thread's last task, if that is after the due time. A thread that is working
  // through a backlog has overdue tasks, but is not stuck.
  const sinceMs = Math.max(dueAtMs, lastEndedAtMs ?? 0);
  const isLong = nowMs - sinceMs > (front.isQueuePaused ? longPauseMs : longWaitMs);
  return isLong ? { kind: isDue ? 'ready' : 'retry', sinceMs } : null;
};
