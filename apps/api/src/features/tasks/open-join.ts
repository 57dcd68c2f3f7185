import type { NewJoin } from '@spool/contracts';
import type { Deduplicated } from '../../core/change/deduplication.js';
import type { TaskTransaction } from '../../core/transaction/task-transactions.js';
import { type Caller, coversQueue, requireSharedThreads } from '../../shared/caller.js';
import { queueNotFound, SpoolError } from '../../shared/spool-error.js';
import { insertJoin } from '../../store/joins/joins.js';
import { conflictWithDeletion } from '../../store/queues/deletion-conflicts.js';
import { lockQueueShared, type QueueRecord, threadScopeOf } from '../../store/queues/queues.js';

/**
 * Creates the join for a batch, and returns the join's id. The batch's queue must already be locked. Throws
 * `queue_not_found` or `forbidden` if the caller cannot use the final task's queue or thread.
 */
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
  if (finalQueue.id !== queue.id) conflictWithDeletion(sql, finalQueue.id);
  return await insertJoin(sql, join, { queueId: queue.id, finalQueueId: finalQueue.id });
};

/**
 * Throws `dedup_conflict` if a join's batch contains a duplicate of an earlier task (J4). The join cannot wait for that
 * earlier task instead, because it may have ended already or belong to another join.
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
