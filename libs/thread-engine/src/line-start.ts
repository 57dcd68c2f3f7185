/**
 * A thread's line is its members, ordered by time. The start of the line is a time at or before that of its earliest
 * member. A search for the next member begins there, and so skips the members that have left.
 */

/** What a decision did to a line. */
export interface LineChange {
  /** The start before the decision: Infinity for a thread without members, null where it is not known. */
  readonly startMs: number | null;
  /** The times of the members that arrived or returned. */
  readonly enteredAtMs: readonly number[];
  /** The time of the earliest member, where the decision has found that member. */
  readonly earliestAtMs?: number | undefined;
}

/** The start of a line after a decision; null where it is not known. */
export const decideLineStart = ({ startMs, enteredAtMs, earliestAtMs }: LineChange): number | null => {
  if (earliestAtMs !== undefined) return earliestAtMs;
  if (startMs === null) return null;
  return enteredAtMs.reduce((earliest, atMs) => Math.min(earliest, atMs), startMs);
};
