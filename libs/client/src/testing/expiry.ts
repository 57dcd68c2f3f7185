import { decideExpiry, isExpiredAt } from '@spool/thread-engine';
import { die } from './leases.js';
import { type Store, type TaskRecord } from './store.js';

/** Ends a task if it has expired and the rules allow it to end now (E2 to E4). Returns true if the task was ended. */
const expire = (store: Store, task: TaskRecord): boolean => {
  const { nowMs } = store;
  const { configuration } = task.queue;
  if (task.state !== 'ENQUEUED' || !isExpiredAt(task, nowMs)) return false;
  const place = {
    isRunning: false,
    isListed: store.reserverOf(task) !== null,
    isEligible: task.eligibleAtMs !== null,
  };
  const decision = decideExpiry(place, configuration);
  if (decision === 'wait') return false;
  if (decision === 'die') {
    task.expiryError = {
      type: 'EXPIRED',
      message: `The task expired before its ${task.attempt === 0 ? 'first' : 'next'} attempt could start.`,
    };
    die(store, task);
  } else store.cancel(task);
  return true;
};

/**
 * Ends the expired tasks. It repeats until no more tasks end, because ending one task can make the next expired task of
 * its thread eligible.
 */
export const expireTasks = (store: Store): void => {
  while (store.list().filter((task) => expire(store, task)).length > 0);
};
