import { compareTaskIds } from './ordering.js';

/** A task with the value by which it is ordered among the tasks of one restart. */
export interface FirstRun {
  readonly id: string;
  /** The lease token of its first attempt, or of the first attempt of the task that it restarts; null for none. */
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
