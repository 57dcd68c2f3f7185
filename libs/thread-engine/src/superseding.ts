/** What a task with the dedup mode `replace` or `debounce` does to the older task of its key (D1, D2, D5). */
import { compareMembers, type Member } from './ordering.js';

/** The task that a dedup key refers to, or its latest restart. */
export interface OlderTask {
  /** A task is `with-worker` while it runs or is reserved. It has `ended` if it is dead or cancelled. */
  readonly state: 'waiting' | 'with-worker' | 'ended';
  /** Whether the task has had an attempt, or a worker may have run it before a crash (A6). */
  readonly mayHaveRun: boolean;
  /** Whether the task has come from a restart, or was moved to another queue. */
  readonly isDisplaced: boolean;
  /** Whether both tasks have the same type and the same thread. */
  readonly isSameWork: boolean;
  readonly isInJoin: boolean;
  readonly isWindowOpen: boolean;
}

/**
 * - `replace`: the older task gets the new payload, and no task is enqueued. If its work differs, the enqueue is refused.
 * - `cancel`: the older task is cancelled for the new task.
 * - `mark`: the older task names the new task. A live task is then cancelled unless its attempt completes, and an ended
 *   task returns only by its id.
 * - `leave`: the new task is unrelated.
 */
export type Superseding = 'replace' | 'cancel' | 'mark' | 'leave';

/**
 * Keeps the older task from writing its older data after the newer task. A restarted task never gets the new payload,
 * because an undo of the restart would delete it. A join counts on the work of each of its tasks, so they stay.
 */
export const decideSuperseding = (older: OlderTask): Superseding => {
  const { state, mayHaveRun, isDisplaced, isSameWork, isInJoin, isWindowOpen } = older;
  const isOutdated = isSameWork && !isInJoin;
  if (state === 'waiting' && !mayHaveRun && !isDisplaced && (isOutdated || isWindowOpen)) return 'replace';
  if (!isOutdated) return 'leave';
  return state === 'waiting' ? 'cancel' : 'mark';
};

/** What an enqueue says about a task's mode and time. */
interface Timing {
  readonly dedupMode?: string | undefined;
  readonly scheduledAt?: number | undefined;
  readonly delayMs?: number | undefined;
}

/**
 * Whether a new task takes the place of the task that is cancelled for it, in a thread with strict order. A task for a
 * later time does not, because it would run early, or stop its thread until that time.
 */
export const takesPlace = ({ dedupMode, scheduledAt, delayMs = 0 }: Timing, nowMs: number): boolean =>
  dedupMode === 'replace' && (scheduledAt ?? nowMs + delayMs) <= nowMs;

/**
 * Returns the times at which newer tasks take the places of these cancelled members of one thread, in their order. A
 * newer task has a larger id, and so would lose a tie. For each place in turn, the caller therefore moves the members
 * that are tied with the place, and have larger ids than the cancelled member, one millisecond on.
 */
export const decidePlaces = (cancelled: readonly Member[]): Member[] => {
  let lastMs = -Infinity;
  return cancelled.toSorted(compareMembers).map(({ id, scheduledAtMs }) => {
    lastMs = Math.max(scheduledAtMs, lastMs + 1);
    return { id, scheduledAtMs: lastMs };
  });
};
