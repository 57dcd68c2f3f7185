import { compareMembers, compareTaskIds, type Member } from './schedule.js';

/** An attempt of a member of a thread, past or to come. */
export interface Turn {
  readonly taskId: string;
  readonly attempt: number;
  readonly restartedFrom: string | null;
}

/** The earlier arrival that a run passed, and why: that task's backoff, its restart, or the times of the two. */
export interface Overtake {
  readonly taskId: string;
  readonly reason: 'backoff' | 'restart' | 'scheduled_at';
}

/** Ids grow with arrival. A restart stands for its dead task. */
const compareArrivals = (left: Turn, right: Turn): number =>
  compareTaskIds(left.restartedFrom ?? left.taskId, right.restartedFrom ?? right.taskId);

/** Returns the earlier arrival of a turn and `later`, the earliest arrival among the turns after it. */
export const earliestArrival = (later: Turn | null, turn: Turn): Turn =>
  later === null || compareArrivals(turn, later) <= 0 ? turn : later;

/** Whether a turn passed the earliest arrival among the turns after it. A restart never counts as passing. */
export const overtakeOf = (turn: Turn, later: Turn | null): Overtake | null => {
  if (later === null || turn.restartedFrom !== null || compareArrivals(turn, later) <= 0) return null;
  if (later.restartedFrom !== null) return { taskId: later.taskId, reason: 'restart' };
  return { taskId: later.taskId, reason: later.attempt > 1 ? 'backoff' : 'scheduled_at' };
};

/**
 * Whether a member that was behind a dead task has completed since its death. This compares places in the thread,
 * while {@link overtakeOf} compares arrivals.
 */
export const hasRunPast = (
  dead: Member & { readonly diedAtMs: number },
  completed: Member & { readonly endedAtMs: number },
): boolean => completed.endedAtMs >= dead.diedAtMs && compareMembers(completed, dead) > 0;
