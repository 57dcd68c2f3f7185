import type { DeduplicatedTask } from './deduplication.js';

/**
 * Admits requests in order, each as a whole, until a queue is full (L8). Later requests pass only if they add no task.
 * The requests were deduplicated together. Returns the size after the admitted ones, and which are refused.
 */
export const admitRequests = (
  requests: readonly (readonly DeduplicatedTask[])[],
  { live, maxLive }: { readonly live: number; readonly maxLive: number },
): { readonly live: number; readonly isRefused: readonly boolean[] } => {
  let added = 0;
  const isRefused = requests.map((tasks) => {
    if (live + added >= maxLive) return tasks.some((task) => 'index' in task && task.index >= added);
    added += tasks.filter(({ kind }) => kind === 'new').length;
    return false;
  });
  return { live: live + added, isRefused };
};
