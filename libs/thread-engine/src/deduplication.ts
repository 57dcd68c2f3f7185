/** The dedup key of a task in a request. */
export interface DedupRequest {
  readonly key: string;
  /** A digest of the task's content: two tasks with the same digest are the same. */
  readonly digest: string;
  /** Whether a task with a known key counts as a duplicate even if its content differs. */
  readonly isKeyEnough: boolean;
}

/** The task that first used a dedup key, while the key's dedup window is open. */
export interface KnownTask {
  readonly taskId: string;
  /** Null if no digest was stored. Any task with the same key then counts as a duplicate. */
  readonly digest: string | null;
}

/** The result for a task of a request: a new task, a repetition of an earlier one, or a conflict. */
export type DeduplicatedTask =
  /** A new task. `index` is its position among the new tasks of the request. */
  | { readonly kind: 'new'; readonly index: number }
  /** The task that an earlier request enqueued with the same key. */
  | { readonly kind: 'known'; readonly taskId: string }
  /** A duplicate of an earlier task of this request. `index` is that task's position among the new tasks. */
  | { readonly kind: 'repeated'; readonly index: number }
  /** The key belongs to a different task. Its id is null if that task is in this request. */
  | { readonly kind: 'conflict'; readonly key: string; readonly taskId: string | null };

/**
 * Sorts the tasks of a request into new ones, repetitions and conflicts, by position. `requests` are null for tasks without
 * a dedup key; `known` has the first tasks of keys with an open window.
 */
export const deduplicate = (
  requests: readonly (DedupRequest | null)[],
  known: ReadonlyMap<string, KnownTask>,
): DeduplicatedTask[] => {
  const firstOfKey = new Map<string, { readonly index: number; readonly digest: string }>();
  let newTasks = 0;
  return requests.map((request): DeduplicatedTask => {
    if (request !== null) {
      const { key, digest, isKeyEnough } = request;
      const first = known.get(key) ?? firstOfKey.get(key);
      if (first !== undefined) {
        const isSame = isKeyEnough || first.digest === null || first.digest === digest;
        if ('taskId' in first)
          return isSame
            ? { kind: 'known', taskId: first.taskId }
            : { kind: 'conflict', key, taskId: first.taskId };
        return isSame ? { kind: 'repeated', index: first.index } : { kind: 'conflict', key, taskId: null };
      }
      firstOfKey.set(key, { index: newTasks, digest });
    }
    newTasks += 1;
    return { kind: 'new', index: newTasks - 1 };
  });
};

/** The live task of a key, when a later task asks to replace it. */
export interface ReplacedTask {
  readonly attempt: number;
  readonly scheduledAtMs: number;
  /** Whether the task is reserved, or marked as possibly run. Both count as started (A1, A6). */
  readonly mayHaveRun?: boolean;
}

/**
 * Returns the time at which a replaced task is due: `debouncedToMs`, or else its old time. Returns null if the task has
 * started, even if it waits for a retry. Its work may be half done, so the later task is enqueued separately.
 */
export const decideReplacement = (
  { attempt, scheduledAtMs, mayHaveRun = false }: ReplacedTask,
  debouncedToMs: number | null,
): number | null => (attempt > 0 || mayHaveRun ? null : (debouncedToMs ?? scheduledAtMs));
