import type { EndedJoin } from '@spool/contracts';
import { isJoinBlocked } from '@spool/thread-engine';
import { arrivalOf, insertPlaced, placeTasks } from '../../core/change/insert.js';
import type { TaskTransaction } from '../../core/transaction/task-transactions.js';
import {
  deleteJoinCounts,
  type JoinTotals,
  readJoinTotals,
  shownCounts,
} from '../../store/joins/join-counts.js';
import { type JoinRecord, lockJoin, readFinalPayload, storeClosed } from '../../store/joins/joins.js';
import { lockQueuesShared, type QueueRecord } from '../../store/queues/queues.js';

/** A join that is locked with the queue of its final task. A part is missing if its row is. */
export interface LockedJoin {
  readonly join: JoinRecord | null;
  readonly totals: JoinTotals | undefined;
  readonly finalQueue: QueueRecord | undefined;
}

/** Restarting or restoring a task of the join takes the same row lock, so the totals cannot miss such a task. */
export const lockForClosing = async (
  { sql }: TaskTransaction,
  { id, finalQueueId }: Pick<JoinRecord, 'id' | 'finalQueueId'>,
): Promise<LockedJoin> => {
  const [queues, join, totals] = await Promise.all([
    lockQueuesShared(sql, [finalQueueId]),
    lockJoin(sql, id),
    readJoinTotals(sql, [id]),
  ]);
  return { join, totals: totals.get(id), finalQueue: queues.get(finalQueueId) };
};

/** Closes a locked join, and returns the id of its final task. A deleted join has none (J2). */
export const closeJoin = async (
  transaction: TaskTransaction,
  join: JoinRecord,
  totals: JoinTotals,
  finalQueue: QueueRecord | undefined,
): Promise<string | null> => {
  const { id, name, state } = join;
  const counts = shownCounts(totals);
  const taskId =
    state === 'open' ? await enqueueFinalTask(transaction, join, finalQueue, { id, name, counts }) : null;
  const wasForced = state === 'open' && isJoinBlocked({ ...join, ...totals });
  storeClosed(transaction.sql, { id, taskId, counts, wasForced });
  deleteJoinCounts(transaction.sql, id);
  return taskId;
};

const enqueueFinalTask = async (
  transaction: TaskTransaction,
  { id, finalTask, createdAtMs }: JoinRecord,
  queue: QueueRecord | undefined,
  ended: EndedJoin,
): Promise<string> => {
  if (queue === undefined)
    throw new Error(`The queue of the final task of join ${id} is gone: delete the join.`);
  const arrival = arrivalOf(queue, { ...finalTask, payload: await readFinalPayload(transaction.sql, id) });
  // Copy the join's creation time to the final task. An erasure by time also selects final tasks by when their join was
  // created, and the join itself may be gone by then (R32).
  const attributes = { ...arrival.attributes, endedJoin: JSON.stringify({ ...ended, createdAtMs }) };
  const placement = await placeTasks(transaction, [{ ...arrival, attributes }]);
  const [taskId = ''] = await (await insertPlaced(transaction, placement, { needsIds: true })).all();
  return taskId;
};
