/** The rate of a queue or of a key. */
export interface Rate {
  tasks: number;
  perMs: number;
  burst: number;
}

/**
 * L2: describes the first window of `perMs` that has more dequeues than `tasks + burst`; null if there is none. A window
 * includes its start and not its end.
 */
export function violationOfRate(
  { tasks, perMs, burst }: Rate,
  dequeuedAtMs: readonly number[],
): string | null {
  const times = dequeuedAtMs.toSorted((left, right) => left - right);
  const allowed = tasks + burst;
  const fromMs = times.find((atMs, index) => (times[index + allowed] ?? Infinity) - atMs < perMs);
  return fromMs === undefined ? null : `more than ${allowed} dequeues in the ${perMs} ms from ${fromMs} on`;
}
