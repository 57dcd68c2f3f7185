import type { DeduplicatedTask } from './deduplication.js';

/**
 * Admits whole requests in order until the queue is full (L8). After that, a request passes only if it adds no task.
 * The requests must have been deduplicated together. Returns the new size of the queue, and which requests are refused.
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
