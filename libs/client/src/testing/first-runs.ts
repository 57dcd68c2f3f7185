import { compareTaskIds } from '@spool/thread-engine';
import type { Store, TaskRecord } from './store.js';

const ownTokenOf = (store: Store, { links, firstToken }: TaskRecord): string | null =>
  store.find(links.restartedFrom ?? '')?.firstToken ?? firstToken;

/**
 * The token that orders the restart of a task (R29). A task that never ran has no token. It borrows the lowest token of
 * the dead members with larger ids, and so goes before them.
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
