/** The bulk action `erase`, which deletes tasks in any state, along with their restarted or forwarded copies (R32). */
import { patternMatches, limits } from '@spool/contracts';
import { deleteLocked, lockDeletable } from '../../core/change/delete.js';
import { changeHolds } from '../../core/change/thread-holds.js';
import type { TaskTransaction } from '../../core/transaction/task-transactions.js';
import { TransactionConflict } from '../../database/database-error.js';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { deleteAwaitedOutcomes } from '../../store/tasks/awaited-outcomes.js';
import { lockDead } from '../../store/dead-tasks/dead-tasks.js';
import {
  type ErasureSelection,
  findTasksWithLinks,
  type LinkedTask,
  readLinkedTasks,
} from '../../store/operations/erased-tasks.js';
import { leaseKeyOf, lockLeases } from '../../store/leases/leases.js';
import { clearTextsOfTasks, findPendingTasks } from '../../store/operations/operation-tasks.js';
import type { OperationRecord } from '../../store/operations/operations.js';
import { listQueues, type QueueRecord } from '../../store/queues/queues.js';
import { eraseDeathHolds, erasePlacedHolds } from '../../store/threads/hold-events.js';
import { deleteTaskEvents } from '../../store/threads/task-events.js';
import { lockTasks } from '../../store/tasks/tasks.js';
import { type HoldRecord, readHolds } from '../../store/threads/thread-holds.js';
import {
  lockOrCreateThreads,
  lockThreads,
  readThreads,
  type ThreadIdentity,
} from '../../store/threads/threads.js';
import { type Action, failureOf, outcomeOf } from './operation-actions.js';

/**
 * A set of tasks with their chains. Restarting a task, or forwarding it to a dead letter queue, creates a new task that
 * is linked to the old one. A chain is all the tasks that are linked in this way.
 */
interface Chains {
  readonly tasks: readonly LinkedTask[];
  /** The ids of `tasks`, plus the ids of chain members that no longer exist. */
  readonly ids: ReadonlySet<string>;
}

/**
 * Follows the restart and forward links from these tasks. A chain stops at a queue that matches none of
 * `queuePatterns`, and at a task that the operation will process later anyway.
 */
const readChains = async (
  sql: Sql,
  firstIds: readonly string[],
  queuePatterns: readonly string[],
  operationId?: string,
): Promise<Chains> => {
  const tasks: LinkedTask[] = [];
  const ids = new Set<string>();
  const seen = new Set(firstIds);
  for (let next = firstIds; next.length > 0;) {
    for (const id of next) ids.add(id);
    const linkedIds: string[] = [];
    for (const task of await readLinkedTasks(sql, next)) {
      if (queuePatterns.some((pattern) => patternMatches(pattern, task.queue))) {
        tasks.push(task);
        linkedIds.push(...task.linkedIds.filter((id) => !seen.has(id)));
      } else ids.delete(task.id);
    }
    for (const id of linkedIds) seen.add(id);
    const waiting = operationId === undefined ? null : await findPendingTasks(sql, operationId, linkedIds);
    next = linkedIds.filter((id) => waiting?.has(id) !== true);
  }
  return { tasks, ids };
};

/**
 * Finds the tasks that are linked to the selected tasks by restarts or forwards, so that a preview can count them and
 * an operation can list them. To limit memory use, this follows the links of at most `limits.batchItems` selected
 * tasks. The erasure itself follows all links.
 */
export const findLinkedIds = async (
  sql: Sql,
  selection: ErasureSelection,
  queuePatterns: readonly string[],
): Promise<string[]> => {
  const firstIds = await findTasksWithLinks(sql, selection, limits.batchItems);
  return idsOf((await readChains(sql, firstIds, queuePatterns)).tasks);
};

const threadKeysOf = (tasks: readonly Pick<LinkedTask, 'threadKey'>[]): string[] =>
  tasks.flatMap(({ threadKey }) => threadKey ?? []);

/**
 * Ends the thread holds that were caused by the deaths of these tasks. The caller deletes the tasks afterwards, so the
 * rows for that deletion are locked here too. Locking them later would break the lock order.
 */
const endHolds = async (
  transaction: TaskTransaction,
  { tasks, ids }: Chains,
  holds: readonly HoldRecord[],
): Promise<void> => {
  if (holds.length === 0) return;
  const { sql } = transaction;
  const live = tasks.filter(({ table }) => table === 'tasks');
  const identities = new Map<string, ThreadIdentity>(await readThreads(sql, threadKeysOf(live)));
  for (const hold of holds) identities.set(hold.key, hold);
  await lockDead(sql, idsOf(tasks.filter(({ table }) => table === 'dead_tasks')));
  lockOrCreateThreads(sql, [...identities.values()]);
  const threads = await lockThreads(sql, [...identities.keys()]);
  await lockTasks(sql, [
    ...idsOf(live),
    ...[...threads.values()].flatMap(({ currentId }) => currentId ?? []),
  ]);
  await lockLeases(sql, [
    ...identities.keys(),
    ...live.map(({ id, threadKey }) => leaseKeyOf(id, threadKey)),
  ]);
  await changeHolds(
    transaction,
    [...identities.values()],
    (present) => (ids.has(present?.deadTaskId ?? '') ? null : present),
    null,
  );
};

const queueAndLinksOf = ({ id, queue, linkedIds }: LinkedTask): string => [id, queue, ...linkedIds].join(' ');

/** Whether any of the tasks was restarted, forwarded or moved after it was read but before it was locked. */
const hasChanged = async (sql: Sql, { tasks }: Chains): Promise<boolean> => {
  const before = new Set(tasks.map(queueAndLinksOf));
  return (await readLinkedTasks(sql, idsOf(tasks))).some((task) => !before.has(queueAndLinksOf(task)));
};

/**
 * Removes tasks from the histories of their threads, with the holds of their deaths (R35). Unless the erasure names its
 * tasks by id, the other holds of those threads go too, within the queue and the times of its filter.
 */
const eraseEvents = async (
  sql: Sql,
  { filter, parameters: { queuePatterns = [] } }: OperationRecord,
  ids: readonly string[],
  threadKeys: readonly string[],
): Promise<void> => {
  deleteTaskEvents(sql, ids);
  if (threadKeys.length === 0 || ids.length === 0) return;
  eraseDeathHolds(sql, threadKeys, ids);
  if (filter.ids !== undefined) return;
  const patterns = filter.queue === undefined ? queuePatterns : [filter.queue];
  const isCovered = ({ name }: QueueRecord) => patterns.some((pattern) => patternMatches(pattern, name));
  const queueIds = patterns.includes('*')
    ? null
    : (await listQueues(sql)).filter(isCovered).map(({ id }) => id);
  erasePlacedHolds(sql, threadKeys, { queueIds, from: filter.from, to: filter.to });
};

/** Deletes tasks in whatever state they have reached. A task that is already gone counts as erased. */
export const erase: Action = {
  async apply({ transaction, operation }, pending) {
    const { sql } = transaction;
    const firstIds = pending.map(({ taskId }) => taskId);
    const chains = await readChains(sql, firstIds, operation.parameters.queuePatterns ?? [], operation.id);
    const { tasks, ids } = chains;
    // A thread can still be on hold for a dead task that has been discarded. Such a task is missing from `tasks`, so
    // its thread key must come from `pending`.
    const threadKeys = threadKeysOf([...tasks, ...pending]);
    const readCausedHolds = async () =>
      [...(await readHolds(sql, threadKeys)).values()].filter(({ deadTaskId }) => ids.has(deadTaskId ?? ''));
    await endHolds(transaction, chains, await readCausedHolds());
    const deletable = await lockDeletable(transaction, idsOf(tasks));
    if ((await hasChanged(sql, chains)) || (await readCausedHolds()).length > 0)
      throw new TransactionConflict('A task to be erased changed meanwhile.');
    await deleteLocked(transaction, deletable, [...ids], null);
    await eraseEvents(sql, operation, [...ids], threadKeys);
    deleteAwaitedOutcomes(sql, [...ids]);
    await clearTextsOfTasks(sql, [...ids]);
    return {
      outcomes: pending.map((covered) =>
        ids.has(covered.taskId) ? outcomeOf(covered, 'deleted') : failureOf(covered, 'task_not_found'),
      ),
    };
  },
};
