/**
 * Follow-ups are tasks that a worker enqueues as part of completing a task. This file locks their queues, dedup keys
 * and threads, which happens before the completed tasks are locked. It also finds the completions that must be refused
 * because their follow-ups cannot be enqueued (F3).
 */
import type { FollowUp, ItemRefusal } from '@spool/contracts';
import { type DedupRequest, deduplicate, type KnownTask } from '@spool/thread-engine';
import { TransactionConflict } from '../../database/database-error.js';
import type { Sql } from '../../database/pipelined-session.js';
import { type Caller, coversQueue, requireSharedThreads } from '../../shared/caller.js';
import { indexBy } from '../../shared/collections.js';
import { queueNotFound, SpoolError } from '../../shared/spool-error.js';
import { lockDedupKeys } from '../../store/tasks/dedup-keys.js';
import { lockQueueShared, type QueueRecord, threadScopeOf } from '../../store/queues/queues.js';
import type { TaskLocation } from '../../store/tasks/tasks.js';
import {
  deleteThreads,
  lockOrCreateThreads,
  readThreads,
  type ThreadIdentity,
} from '../../store/threads/threads.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import { requireNoConflict } from './dedup-conflicts.js';
import { toDedupRequest, windowMsOf } from './deduplication.js';
import { threadIn } from './insert.js';
import type { Admission } from './report-order.js';
import type { SettleItem } from './settle.js';

/** A follow-up with its locked queue. */
export interface TargetedTask {
  readonly task: FollowUp;
  readonly queue: QueueRecord;
  /** Its dedup key is prefixed with the queue id, so that follow-ups for all queues can be deduplicated together. */
  readonly dedup: DedupRequest | null;
}

export interface FollowUpTargets {
  /** Maps each completion of a live task to its follow-ups, or to the error that prevents enqueuing them. */
  readonly byItem: ReadonlyMap<SettleItem, readonly TargetedTask[] | SpoolError>;
  /** Maps each dedup key with an open window to the task that first used it. */
  readonly known: ReadonlyMap<string, KnownTask>;
}

export const followUpsOf = (item: SettleItem): readonly FollowUp[] =>
  item.kind === 'complete' ? (item.followUps ?? []) : [];

const keyIn = (queue: Pick<QueueRecord, 'id'>, dedupKey: string): string => `${queue.id} ${dedupKey}`;

/**
 * Locks the follow-ups' queues, dedup keys and threads. `locations` describes the tasks being settled. If a follow-up
 * goes to another thread than those tasks, one statement locks both sets of threads, to keep the lock order.
 */
export const lockFollowUpTargets = async (
  transaction: TaskTransaction,
  items: readonly SettleItem[],
  locations: readonly TaskLocation[],
): Promise<FollowUpTargets> => {
  const { sql, cache } = transaction;
  const located = indexBy(locations, ({ id }) => id);
  const origins = items.flatMap((item) => {
    const queueId = located.get(item.id)?.queueId;
    if (queueId === undefined) return [];
    const own = cache.queueOf(queueId)?.name;
    if (own === undefined) throw new TransactionConflict(`Queue ${queueId} has left the cache.`);
    const tasks = followUpsOf(item).map((task) => ({ task, name: task.queue ?? own }));
    return tasks.length === 0 ? [] : { item, tasks };
  });
  const queues = await lockQueues(
    sql,
    origins.flatMap(({ tasks }) => tasks.map(({ name }) => name)),
  );
  const byItem = new Map(
    origins.map(({ item, tasks }) => [
      item,
      orRefusal(() => tasks.map(({ task, name }) => targetOf(item.audit.caller, task, name, queues))),
    ]),
  );
  const targeted = [...byItem.values()].flatMap((tasks) => (tasks instanceof SpoolError ? [] : tasks));
  const known = await lockKeys(sql, targeted);
  await lockThreadsWith(sql, targeted, locations);
  return { byItem, known };
};

const orRefusal = <Result>(decide: () => Result): Result | SpoolError => {
  try {
    return decide();
  } catch (error) {
    if (error instanceof SpoolError) return error;
    throw error;
  }
};

const lockQueues = async (sql: Sql, names: readonly string[]): Promise<Map<string, QueueRecord>> => {
  const queues = await Promise.all([...new Set(names)].sort().map((name) => lockQueueShared(sql, name)));
  return indexBy(
    queues.filter((queue) => queue !== null),
    ({ name }) => name,
  );
};

/**
 * Resolves a follow-up's queue. Throws `forbidden` if the caller may not enqueue the follow-up, and `queue_not_found`
 * if the queue does not exist or the caller may not access it.
 */
const targetOf = (
  caller: Caller,
  task: FollowUp,
  name: string,
  queues: ReadonlyMap<string, QueueRecord>,
): TargetedTask => {
  if (!caller.permissions.has('enqueue'))
    throw new SpoolError('forbidden', 'Follow-ups need the permission "enqueue".');
  const queue = coversQueue(caller, name) ? queues.get(name) : undefined;
  if (queue === undefined) throw queueNotFound(name);
  if ((task.threadId ?? null) !== null && threadScopeOf(queue) === 0) requireSharedThreads(caller);
  const dedup = windowMsOf(task, queue) === 0 ? null : toDedupRequest(task);
  return { task, queue, dedup: dedup && { ...dedup, key: keyIn(queue, dedup.key) } };
};

const lockKeys = async (sql: Sql, targeted: readonly TargetedTask[]): Promise<Map<string, KnownTask>> => {
  const keys = targeted.flatMap(({ queue, dedup, task }) =>
    dedup === null || task.dedupKey === undefined ? [] : { queueId: queue.id, key: task.dedupKey },
  );
  const known = [...(await lockDedupKeys(sql, keys))];
  return new Map(
    known.flatMap(([id, { open }]) => [...open].map(([key, first]) => [keyIn({ id }, key), first])),
  );
};

/**
 * Locks the threads of the follow-ups and of the settled tasks in one statement, in key order. A missing thread is
 * locked by inserting its row. That row is deleted again at once, because the follow-up may still be refused and an
 * empty thread must not exist (R10). The lock outlasts the deletion.
 */
const lockThreadsWith = async (
  sql: Sql,
  targeted: readonly TargetedTask[],
  locations: readonly TaskLocation[],
): Promise<void> => {
  const threads = new Map<string, ThreadIdentity>();
  for (const { threadKey: key } of locations)
    if (key !== null) threads.set(key, { key, threadId: '', scopeQueueId: 0 });
  const targets = targeted.flatMap(({ task, queue }) => threadIn(queue, task.threadId) ?? []);
  if (targets.every(({ key }) => threads.has(key))) return;
  for (const thread of targets) threads.set(thread.key, thread);
  lockOrCreateThreads(sql, [...threads.values()]);
  const rows = await readThreads(sql, threads.keys());
  deleteThreads(
    sql,
    [...rows.values()].filter(({ currentId }) => currentId === null).map(({ key }) => key),
  );
};

/**
 * Returns a function that finds the completions whose follow-ups must be refused. The function remembers the dedup keys
 * of accepted follow-ups, so that later items in the transaction are checked against them.
 */
export const admissionOf = ({ byItem, known }: FollowUpTargets): Admission => {
  const taken = new Map(known);
  return (items) => {
    const refusals = new Map<SettleItem, ItemRefusal>();
    const refusedTokens = new Set<string>();
    for (const item of items) {
      // Once an item is refused, later items with the same lease are not applied, so they must not take dedup keys.
      if (refusedTokens.has(item.leaseToken)) continue;
      const tasks = byItem.get(item) ?? [];
      const error = tasks instanceof SpoolError ? tasks : orRefusal(() => takeKeys(tasks, taken));
      if (error === null) continue;
      const detail = `${error.message} The task was not completed, and no follow-up was enqueued (F3).`;
      refusedTokens.add(item.leaseToken);
      refusals.set(item, { id: item.id, status: 'error', code: error.code, detail });
    }
    return refusals;
  };
};

/** Adds the follow-ups' dedup keys to `taken`. Throws `dedup_conflict` if a key already belongs to a different task. */
const takeKeys = (tasks: readonly TargetedTask[], taken: Map<string, KnownTask>): null => {
  const requests = tasks.map(({ dedup }) => dedup);
  for (const [index, source] of deduplicate(requests, taken).entries())
    if (source.kind === 'conflict')
      requireNoConflict({ ...source, key: tasks[index]?.task.dedupKey ?? '', taskId: source.taskId || null });
  for (const { key, digest } of requests.filter((request) => request !== null))
    if (!taken.has(key)) taken.set(key, { taskId: '', digest });
  return null;
};
