/** The dedup key of a task in a request. */
export interface DedupRequest {
  readonly key: string;
  /** A digest of the task's content: two tasks with the same digest are the same. */
  readonly digest: string;
  /** Whether a task with a known key counts as a duplicate even if its content differs. */
  readonly isKeyEnough: boolean;
  /** Whether the task replaces the task of its key, as the modes `replace` and `debounce` do. */
  readonly isReplacing?: boolean;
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
  /** A different task already uses the key. `taskId` is null if that other task is part of the same request. */
  | { readonly kind: 'conflict'; readonly key: string; readonly taskId: string | null };

/**
 * Classifies each task of a request as new, a duplicate or a conflict. `requests` has one entry per task, which is null
 * if the task has no dedup key. `known` maps each key with an open dedup window to the task that first used it.
 *
 * The first replacing task of a key counts as new, because the caller has yet to find out what it does to the known
 * task. Each later task is compared with the content that its key has by then, as if it came in a call of its own.
 */
export const deduplicate = (
  requests: readonly (DedupRequest | null)[],
  known: ReadonlyMap<string, KnownTask>,
): DeduplicatedTask[] => {
  const firstOfKey = new Map<string, { readonly index: number; readonly digest: string }>();
  let newTasks = 0;
  return requests.map((request): DeduplicatedTask => {
    if (request !== null) {
      const { key, digest, isKeyEnough, isReplacing = false } = request;
      const first = firstOfKey.get(key) ?? (isReplacing ? undefined : known.get(key));
      if (first !== undefined) {
        const isSame = isKeyEnough || isReplacing || first.digest === null || first.digest === digest;
        if ('taskId' in first)
          return isSame
            ? { kind: 'known', taskId: first.taskId }
            : { kind: 'conflict', key, taskId: first.taskId };
        if (isReplacing) firstOfKey.set(key, { index: first.index, digest });
        return isSame ? { kind: 'repeated', index: first.index } : { kind: 'conflict', key, taskId: null };
      }
      firstOfKey.set(key, { index: newTasks, digest });
    }
    newTasks += 1;
    return { kind: 'new', index: newTasks - 1 };
  });
};

/** The times of a debounced task. */
export interface Debounce {
  /** The time that the latest enqueue asks for. */
  readonly requestedAtMs: number;
  readonly firstEnqueuedAtMs: number;
  readonly maxDelayMs?: number | undefined;
}

/** Returns the time at which a debounced task is due. `maxDelayMs` keeps constant edits from delaying it without end. */
export const debouncedAtMs = ({
  requestedAtMs,
  firstEnqueuedAtMs,
  maxDelayMs = Infinity,
}: Debounce): number => Math.min(requestedAtMs, firstEnqueuedAtMs + maxDelayMs);
