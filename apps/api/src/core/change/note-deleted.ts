import { idsOf } from '../../shared/collections.js';
import { deleteAwaitedOutcomes } from '../../store/tasks/awaited-outcomes.js';
import { type DeletedTask, insertDeleted } from '../../store/retention/deleted-tasks.js';
import { readQueuesOfFailures } from '../../store/tasks/failed-attempts.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';

/**
 * Notes that locked tasks are deleted, so that their errors are removed from the summaries that quote them (R8). Call
 * it before their history is deleted.
 */
export const noteDeleted = async (
  { sql, quotingQueueIds }: TaskTransaction,
  tasks: readonly DeletedTask[],
): Promise<void> => {
  if (tasks.length === 0) return;
  const ids = idsOf(tasks);
  insertDeleted(sql, tasks);
  deleteAwaitedOutcomes(sql, ids);
  for (const { queueId } of tasks) quotingQueueIds.add(queueId);
  // A task may have failed in another queue before it was moved.
  for (const queueId of await readQueuesOfFailures(sql, ids)) quotingQueueIds.add(queueId);
};
