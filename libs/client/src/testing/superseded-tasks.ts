import { compareMembers } from '@spool/thread-engine';
import type { Store, TaskRecord } from './store.js';

/** Cancels a superseded task. With `replace` and strict order, the newer task takes its place (D2). */
export const cancelSuperseded = (store: Store, task: TaskRecord): { promoted?: string } => {
  const { thread, queue, scheduledAtMs } = task;
  const newer = store.find(task.supersededBy ?? '');
  const isStrict = thread !== null && queue.configuration.retryOrder === 'block';
  if (!isStrict || task.passesPlace !== true || newer?.state !== 'ENQUEUED') return store.cancel(task);
  const isPinned = task.lease !== null || (thread.isPinned && thread.current === task);
  const { id } = newer;
  if (!isPinned) {
    // The newer task would lose a tie with the members behind its place. The service postpones those, but here the clock
    // stands still, and they would never be due. So the place moves back, with the members ahead of it.
    for (const other of store.othersOf(task)) if (compareMembers(other, task) < 0) other.scheduledAtMs -= 1;
    store.move(newer, { kind: 'returns', id, scheduledAtMs: scheduledAtMs - 1 });
    return store.cancel(task);
  }
  store.cancel(task);
  store.move(newer, { kind: 'returns', id, scheduledAtMs: newer.scheduledAtMs, isPinned });
  return newer.eligibleAtMs === null ? {} : { promoted: id };
};

/** Cancels the superseded tasks whose reservations have ended. A restart that has ended a hold keeps its attempt (D5). */
export const cancelHandedBack = (store: Store): void => {
  const waiting = store
    .list()
    .filter(({ state, supersededBy }) => state === 'ENQUEUED' && supersededBy !== undefined);
  for (const task of waiting)
    if (store.reserverOf(task) === null && !(task.thread?.isPinned === true && task.thread.current === task))
      cancelSuperseded(store, task);
};
