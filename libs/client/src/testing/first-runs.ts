import { compareTaskIds } from '@spool/thread-engine';
import type { Store, TaskRecord } from './store.js';

const ownTokenOf = (store: Store, { links, firstToken }: TaskRecord): string | null =>
  store.find(links.restartedFrom ?? '')?.firstToken ?? firstToken;

/**
 * Returns the lease token of a dead task's first attempt. Tasks that are restarted together are sorted by this token
 * (R29). A task that never ran has no token, and must sort before its thread's dead tasks with larger ids. It therefore
 * borrows the lowest token of those tasks.
 */
export const firstTokenOf = (store: Store, id: string): string | null => {
  const task = store.find(id);
  if (task === undefined) return null;
  const own = ownTokenOf(store, task);
  if (own !== null || task.thread === null) return own;
  const [first = null] = store
    .list()
    .filter(
      ({ thread, state, firstToken }) => thread === task.thread && state === 'DEAD' && firstToken !== null,
    )
    .flatMap((other) => (compareTaskIds(other.id, id) > 0 ? (ownTokenOf(store, other) ?? []) : []))
    .sort(compareTaskIds);
  return first;
};
