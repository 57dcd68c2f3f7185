/**
 * The sums cover every queue that the operator may read, and include the tasks of paused queues and keys. With more
 * than 200 queues they come from the service, and are as old as the list of problems. An estimate then says "about" or
 * "at least".
 */
import type { Queue, QueueCounts, QueueTotals } from '@spool/contracts';
import type { CountedQueue } from '../../features/error-lists/error-rows.js';
import type { WaitingQueue } from '../../features/statistics/oldest-ready.js';

/** What the overview shows of all queues together. */
export interface QueueSums {
  readonly counts: QueueCounts;
  readonly estimated: QueueTotals['estimatedCounts'];
  /** One of these queues has the oldest ready task. */
  readonly oldest: readonly WaitingQueue[];
  /** No other queue is paused, or has dead tasks or tasks in backoff. */
  readonly troubled: readonly CountedQueue[];
}

/** The sums of a page that has all queues. They are fresher than the totals of the service. */
export const sumsOfQueues = (queues: readonly Queue[]): QueueSums => {
  const sum = (name: keyof QueueCounts): number =>
    queues.reduce((total, { counts }) => total + counts[name], 0);
  const counts = {
    ready: sum('ready'),
    scheduled: sum('scheduled'),
    backoff: sum('backoff'),
    waiting: sum('waiting'),
    inProgress: sum('inProgress'),
    dead: sum('dead'),
    completed: sum('completed'),
  };
  return { counts, estimated: [], oldest: queues, troubled: queues };
};

export const sumsOfTotals = ({ counts, estimatedCounts, oldest, troubled }: QueueTotals): QueueSums => ({
  counts,
  estimated: estimatedCounts,
  oldest: oldest === null ? [] : [oldest],
  troubled,
});
