import { idsOf } from '../../shared/collections.js';
import { deleteAwaitedOutcomes } from '../../store/tasks/awaited-outcomes.js';
import { type DeletedTask, insertDeleted } from '../../store/retention/deleted-tasks.js';
import { readQueuesOfFailures } from '../../store/tasks/failed-attempts.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';

/**
 * Records that these locked tasks are being deleted, so that their errors are also removed from the queues' summaries
 * of recent attempts (R8). Call it before deleting the tasks' failed attempts, which it reads.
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
