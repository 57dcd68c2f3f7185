import { compareTaskIds } from '@spool/thread-engine';
import type { Store, TaskRecord } from './store.js';

const ownTokenOf = (store: Store, { links, firstToken }: TaskRecord): string | null =>
  store.find(links.restartedFrom ?? '')?.firstToken ?? firstToken;

/**
 * Returns the lease token that determines a restarted task's position in its thread (R29). A task that never ran has no
 * token. It uses the lowest token among the thread's dead tasks with larger ids, so that it sorts before them.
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
