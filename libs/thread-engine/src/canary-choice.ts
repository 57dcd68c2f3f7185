/**
 * Ranks the tasks that could be a canary. A canary should test a fix, and not one customer's endpoint. So its tasks come
 * from different limit keys and threads, and from those that are likely to run at once.
 */

/** Where a task runs. */
export interface TaskKeys {
  readonly threadKey: string | null;
  readonly limitKey?: string | null | undefined;
}

/** What would delay a canary task, from the least to the most. `failing` means that live tasks of its key have failed. */
export const delays = { none: 0, failing: 1, paused: 2 } as const;
export type Delay = (typeof delays)[keyof typeof delays];

export interface CanaryCandidate extends TaskKeys {
  readonly delay?: Delay | undefined;
  /** The failed attempts of the live tasks of its key. If every key fails, this still shows the worst. */
  readonly failuresOfKey?: number | undefined;
}

export interface RankedCanary<Task> {
  readonly task: Task;
  readonly delay: number;
  /** How many tasks of the same key or thread come before this one. */
  readonly repeats: number;
}

/**
 * Sorts `candidates`, the best first. They are given in the order of their first runs, and `tried` has the canary tasks
 * so far. A task never ranks above an earlier task of its thread, so the first few of the result keep each thread's order.
 */
export const rankCanaries = <Task extends CanaryCandidate>(
  candidates: readonly Task[],
  tried: readonly TaskKeys[],
): RankedCanary<Task>[] => {
  const countByKey = new Map<string, number>();
  const lastByThread = new Map<string, Omit<RankedCanary<Task>, 'task'>>();
  const rankNext = ({ threadKey, limitKey = null, delay = delays.none }: CanaryCandidate) => {
    const ofKey = limitKey === null ? 0 : (countByKey.get(limitKey) ?? 0);
    const last = threadKey === null ? undefined : lastByThread.get(threadKey);
    const rank =
      last === undefined
        ? { delay, repeats: ofKey }
        : { delay: Math.max(delay, last.delay), repeats: Math.max(ofKey, last.repeats + 1) };
    if (limitKey !== null) countByKey.set(limitKey, ofKey + 1);
    if (threadKey !== null) lastByThread.set(threadKey, rank);
    return rank;
  };
  for (const task of tried) rankNext(task);
  return candidates
    .map((task) => ({ task, ...rankNext(task) }))
    .sort(
      (left, right) =>
        left.delay - right.delay ||
        left.repeats - right.repeats ||
        (left.task.failuresOfKey ?? 0) - (right.task.failuresOfKey ?? 0),
    );
};

/** The search for further keys and threads ends after this many tasks, because a selection may have no others. */
const maxComparedTasks = 10_000;
/** The search for a key that is not failing ends after this many tasks, because every key may be failing. */
const maxFailingTasks = 50_000;

/** Whether it is worth reading more pending tasks, after `chosen` were the best among the first `compared`. */
export const mayFindBetter = (
  chosen: readonly Partial<Omit<RankedCanary<unknown>, 'task'>>[],
  compared: number,
): boolean =>
  chosen.some(
    ({ delay = 0, repeats = 0 }) =>
      delay === delays.paused ||
      (delay === delays.failing && compared < maxFailingTasks) ||
      (repeats > 0 && compared < maxComparedTasks),
  );
