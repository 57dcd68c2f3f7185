/**
 * The line of a thread is its members in the order of their times. Its start is a time that no member is before, so a
 * search for the next member can begin there and pass none of the members that have left.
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
