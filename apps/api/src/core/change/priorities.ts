import { inheritedPriority, rankOf } from '@spool/thread-engine';
import type { QueueRecord } from '../../store/queues/queues.js';
import { type LiveTask, lockTasks, updatePriorities } from '../../store/tasks/tasks.js';
import { readMemberPriorities, readThreads } from '../../store/threads/threads.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';

/** A task that joined, left or changed in its thread. */
export interface ChangedMember {
  readonly threadKey: string | null;
  readonly queue: QueueRecord;
}

/** Changes the priorities of locked ENQUEUED tasks (R20). Their scheduled times and thread order stay the same. */
export const changePriorities = async (
  transaction: TaskTransaction,
  changes: readonly { readonly task: LiveTask; readonly queue: QueueRecord; readonly priority: number }[],
): Promise<void> => {
  writePriorities(
    transaction,
    changes.map(({ task, priority }) => ({ ...task, priority, readyPriority: priority })),
  );
  await inheritPriorities(
    transaction,
    changes.map(({ task: { threadKey }, queue }) => ({ threadKey, queue })),
  );
};

/**
 * Recomputes the priority that the head of each locked thread inherits from its members (R21). Call it after the
 * changes of the members are written. It sends no statement for queues without `inheritPriority`.
 */
export const inheritPriorities = async (
  transaction: TaskTransaction,
  changed: readonly ChangedMember[],
): Promise<void> => {
  const { sql } = transaction;
  const inheriting = changed.filter(({ queue }) => queue.configuration.inheritPriority);
  const keys = inheriting.flatMap(({ threadKey }) => threadKey ?? []);
  if (keys.length === 0) return;
  const [threads, priorities] = await Promise.all([readThreads(sql, keys), readMemberPriorities(sql, keys)]);
  const current = await lockTasks(
    sql,
    [...threads.values()].flatMap(({ currentId }) => currentId ?? []),
  );
  const members = Map.groupBy(priorities, ({ threadKey }) => threadKey);
  const queueIds = new Set(inheriting.map(({ queue }) => queue.id));
  const heads = [...current.values()].filter(
    ({ queueId, eligibleAtMs }) => eligibleAtMs !== null && queueIds.has(queueId),
  );
  writePriorities(
    transaction,
    heads.flatMap((head) => {
      const readyPriority = inheritedPriority(head, members.get(head.threadKey) ?? []);
      return readyPriority === head.readyPriority ? [] : [{ ...head, readyPriority }];
    }),
  );
};

const writePriorities = ({ sql, ready }: TaskTransaction, tasks: readonly LiveTask[]): void => {
  updatePriorities(sql, tasks);
  for (const { queueId, type, readyPriority, eligibleAtMs } of tasks)
    if (eligibleAtMs !== null) ready.add(queueId, type, rankOf(readyPriority, eligibleAtMs));
};
