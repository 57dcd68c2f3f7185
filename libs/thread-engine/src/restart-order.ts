import { compareTaskIds } from './ordering.js';

/** A task with its sort key for a bulk restart. */
export interface FirstRun {
  readonly id: string;
  /** The lease token of the task's first attempt, or null. A restarted task has the token of the original task. */
  readonly firstToken: string | null;
}

/**
 * Compares tasks by the order in which they first ran (R29). Their times and ids do not give that order: each retry
 * changes the time, and each restart the id. A task without a token comes last.
 */
export const compareFirstRuns = (left: FirstRun, right: FirstRun): number => {
  if (left.firstToken === right.firstToken) return compareTaskIds(left.id, right.id);
  if (left.firstToken === null) return 1;
  return right.firstToken === null ? -1 : compareTaskIds(left.firstToken, right.firstToken);
};
