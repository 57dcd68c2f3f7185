/** The dedup key of a task in a request. */
export interface DedupRequest {
  readonly key: string;
  /** A digest of the task's content: two tasks with the same digest are the same. */
  readonly digest: string;
  /** Whether the key alone decides, so that another task may repeat it. */
  readonly isKeyEnough: boolean;
}

/** The first task of a key whose window is open. */
export interface KnownTask {
  readonly taskId: string;
  /** Null where the digest was not kept: then the key alone decides. */
  readonly digest: string | null;
}

/** The result for a task of a request: a new task, a repetition of an earlier one, or a conflict. */
export type DeduplicatedTask =
  /** The new task at this position among the new ones. */
  | { readonly kind: 'new'; readonly index: number }
  /** The task that an earlier request enqueued with the same key. */
  | { readonly kind: 'known'; readonly taskId: string }
  /** A key that an earlier task of this request has: the new task at that position. */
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
  /** Whether it is reserved or possibly run, which counts as started (A1, A6). */
  readonly mayHaveRun?: boolean;
}

/**
 * The time of a task that a later one replaces: its own, or `debouncedToMs`. Null for a task that has started, even if it
 * waits for a retry: its work may be half done, so the later task is a new one.
 */
export const decideReplacement = (
  { attempt, scheduledAtMs, mayHaveRun = false }: ReplacedTask,
  debouncedToMs: number | null,
): number | null => (attempt > 0 || mayHaveRun ? null : (debouncedToMs ?? scheduledAtMs));
