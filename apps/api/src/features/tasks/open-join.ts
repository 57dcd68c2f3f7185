import type { NewJoin } from '@spool/contracts';
import type { Deduplicated } from '../../core/change/deduplication.js';
import { hasOwnExpiry } from '../../core/change/insert.js';
import type { TaskTransaction } from '../../core/transaction/task-transactions.js';
import { type Caller, coversQueue, requireSharedThreads } from '../../shared/caller.js';
import { queueNotFound, SpoolError } from '../../shared/spool-error.js';
import { insertJoin } from '../../store/joins/joins.js';
import { lockQueueShared, type QueueRecord, threadScopeOf } from '../../store/queues/queues.js';

/** Creates the join of a batch whose queue is locked; returns its id. Throws `queue_not_found`, `forbidden`. */
export const openJoin = async (
  transaction: TaskTransaction,
  queue: QueueRecord,
  join: NewJoin,
  caller: Caller,
): Promise<string> => {
  const { sql } = transaction;
  const { queue: name = queue.name, threadId = null } = join.task;
  const finalQueue = coversQueue(caller, name) ? await lockQueueShared(sql, name) : null;
  if (finalQueue === null) throw queueNotFound(name);
  if (threadId !== null && threadScopeOf(finalQueue) === 0) requireSharedThreads(caller);
  transaction.use(hasOwnExpiry(join.task) ? 'expiry' : 'joins');
  transaction.noteStored(join.task.payload);
  return await insertJoin(sql, join, { queueId: queue.id, finalQueueId: finalQueue.id });
};

/**
 * A join takes no duplicates, because a duplicate may have ended already or belong to another join. Throws
 * `dedup_conflict` (J4).
 */
export const requireAllNew = ({ sources }: Deduplicated): void => {
  const index = sources.findIndex(({ kind }) => kind !== 'new');
  const source = sources[index];
  if (source === undefined) return;
  throw new SpoolError(
    'dedup_conflict',
    `The task at index ${index} repeats a dedupKey, and a batch with a join takes only new tasks. Nothing was stored.`,
    source.kind === 'known' ? { facts: { taskId: source.taskId } } : {},
  );
};
