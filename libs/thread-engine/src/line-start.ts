/**
 * A thread's line is the list of its live tasks (members), ordered by scheduled time. The line's start is a lower bound
 * for those times. The database query for the next task begins at that bound, so it skips the index entries left behind
 * by tasks that have ended.
 */

/** How a change to a thread affects the start of its line. */
export interface LineChange {
  /** The line's start before the change. Infinity if the thread had no members; null if the start is unknown. */
  readonly startMs: number | null;
  /** The scheduled times of the tasks that joined the thread or got a new place in it. */
  readonly enteredAtMs: readonly number[];
  /** The scheduled time of the thread's earliest member, if that member is known. */
  readonly earliestAtMs?: number | undefined;
}

/** Returns the start of a thread's line after a change, or null if the start is unknown. */
export const decideLineStart = ({ startMs, enteredAtMs, earliestAtMs }: LineChange): number | null => {
  if (earliestAtMs !== undefined) return earliestAtMs;
  if (startMs === null) return null;
  return enteredAtMs.reduce((earliest, atMs) => Math.min(earliest, atMs), startMs);
};
