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

/** Ends the time to live of these tasks now. A short real one could end before a busy machine has handed them out. */
export const endTimeToLive = async (spool: TestSpool, ids: readonly string[]): Promise<void> => {
  await byHand(spool, 'UPDATE tasks SET expiry = NOW(3) WHERE id IN (?)', [ids.map(BigInt)]);
  await byHand(spool, 'UPDATE expiry_checks SET check_at = NOW(3) WHERE task_id IN (?)', [ids.map(BigInt)]);
};
