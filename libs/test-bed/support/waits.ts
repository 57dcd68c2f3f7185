import { byHand } from './database-faults.js';
import type { TestSpool } from './spool.js';

/** Makes the tasks of queues as old as their scheduled times, so that they have waited since then. */
export const backdateEnqueues = (spool: TestSpool, ...queues: string[]): Promise<number> =>
  byHand(
    spool,
    `UPDATE tasks t JOIN queues q ON q.id = t.queue_id SET t.enqueued_at = t.scheduled_at
     WHERE q.name IN (?) AND t.scheduled_at < t.enqueued_at`,
    [queues],
  );
