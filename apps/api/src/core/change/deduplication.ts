import { createHash } from 'node:crypto';
import { limits, type NewTask } from '@spool/contracts';
import {
  decideReplacement,
  deduplicate,
  type DeduplicatedTask,
  type DedupRequest,
  expiryOf,
  type KnownTask,
} from '@spool/thread-engine';
import { changeTasks } from './change-tasks.js';
import { threadIn } from './insert.js';
import { loadLockedTasks, type LockedTasks, type Outcome } from './locked-tasks.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import type { Sql } from '../../database/pipelined-session.js';
import { comparableText } from '../../shared/exact-json.js';
import { SpoolError } from '../../shared/spool-error.js';
import { openDedupWindows, type QueueKey } from '../../store/tasks/dedup-keys.js';
import { updateExpiries } from '../../store/tasks/expiry-checks.js';
import { hasReserved } from '../../store/leases/leases.js';
import type { QueueRecord } from '../../store/queues/queues.js';
import type { TaskInsert } from '../../store/tasks/task-inserts.js';
import { updatePayloads } from '../../store/tasks/tasks.js';
import { lockOrCreateThreads } from '../../store/threads/threads.js';

/** A task from an enqueue request, with the id of the row that it created or replaced. */
export interface StoredTask extends Pick<TaskInsert, 'enqueuedAtMs' | 'scheduledAtMs'> {
  readonly id: string;
  readonly task: NewTask;
  readonly queue: QueueRecord;
}

/** The tasks of a request after their dedup keys were applied. */
export interface Deduplicated {
  /** For each task in the request, in order: whether it is new, or which task it duplicates. */
  readonly sources: readonly AcceptedTask[];
  /** The tasks to insert. */
  readonly fresh: readonly NewTask[];
  readonly replaced: readonly StoredTask[];
}

/** Whether a task asks to replace a waiting task that has the same dedup key. */
export const isReplacing = ({ dedupMode = 'keep' }: NewTask): boolean => dedupMode !== 'keep';

export const hasDedupKey = ({ dedupKey }: NewTask): boolean => dedupKey !== undefined;

/** The result for a request without dedup keys, in which every task is new. */
export const allNew = (fresh: readonly NewTask[]): Deduplicated => ({
  sources: fresh.map((_, index) => ({ kind: 'new', index })),
  fresh,
  replaced: [],
});

/** Returns the dedup keys that must be locked to enqueue these tasks. */
export const keysOf = (queue: QueueRecord, tasks: readonly NewTask[]): QueueKey[] =>
  tasks.flatMap((task) =>
    task.dedupKey === undefined || windowMsOf(task, queue) === 0
      ? []
      : { queueId: queue.id, key: task.dedupKey },
  );

/**
 * Finds which tasks are new, and replaces waiting tasks if `dedupMode` asks for that. The caller must have locked the
 * dedup keys. Throws `dedup_conflict` if a key already belongs to a different task.
 */
export const applyDedupKeys = async (
  transaction: TaskTransaction,
  queue: QueueRecord,
  given: readonly NewTask[],
  firstTasks: ReadonlyMap<string, KnownTask> | undefined,
): Promise<Deduplicated> => {
  const keyed = given.map((task) => (windowMsOf(task, queue) === 0 ? withoutKey(queue, task) : task));
  const known = new Map(firstTasks);
  const tasks = withLastReplacements(keyed);
  const candidates = new Map<string, NewTask>();
  for (const task of tasks.filter(isReplacing)) {
    const first = known.get(keyOf(task));
    if (first !== undefined) candidates.set(first.taskId, task);
    known.delete(keyOf(task));
  }
  const unreplaced = sortByKeys(tasks, known);
  if (candidates.size === 0) return { ...unreplaced, replaced: [] };
  // To keep the lock order, lock the threads of new and replaced tasks together, before locking any task.
  const threads = unreplaced.fresh.flatMap((task) => threadIn(queue, task.threadId) ?? []);
  if (threads.length > 0) lockOrCreateThreads(transaction.sql, threads);
  const replaced = await replaceWaiting(transaction, queue, candidates);
  for (const { id, task } of replaced) known.set(keyOf(task), { taskId: id, digest: null });
  return { ...sortByKeys(tasks, known), replaced };
};

/**
 * Starts each stored task's dedup window, the period in which tasks with the same dedup key count as duplicates. If the
 * task's `dedupMode` allows replacing, the window is extended by the task's delay.
 */
export const openWindows = (sql: Sql, stored: readonly StoredTask[]): void => {
  const windows = stored.flatMap(({ id, task, queue, enqueuedAtMs, scheduledAtMs }) => {
    const dedup = toDedupRequest(task);
    const delayMs = isReplacing(task)
      ? Math.min(limits.delayMs, Math.max(0, scheduledAtMs - enqueuedAtMs))
      : 0;
    return dedup === null
      ? []
      : [
          {
            ...dedup,
            queueId: queue.id,
            taskId: id,
            expiresAtMs: enqueuedAtMs + delayMs + windowMsOf(task, queue),
          },
        ];
  });
  openDedupWindows(sql, windows);
};

export const windowMsOf = (task: NewTask, queue: QueueRecord): number =>
  task.dedupWindowMs ?? queue.configuration.dedupWindowMs;

/**
 * Drops the dedup key of a task whose dedup window is 0, so the task is never a duplicate, even within its batch.
 * Throws `conflict` if the task's `dedupMode` needs a window.
 */
const withoutKey = ({ name }: QueueRecord, task: NewTask): NewTask => {
  if (isReplacing(task))
    throw new SpoolError(
      'conflict',
      `"dedupMode" needs a window: set "dedupWindowMs" above 0, on the queue ${name} or on the task.`,
    );
  return { ...task, dedupKey: undefined };
};

/** Returns a task's dedup key. Defaults to the empty string, which is never a valid key. */
const keyOf = ({ dedupKey = '' }: NewTask): string => dedupKey;

const sortByKeys = (
  tasks: readonly NewTask[],
  known: ReadonlyMap<string, KnownTask>,
): Omit<Deduplicated, 'replaced'> => {
  const sources = deduplicate(tasks.map(toDedupRequest), known).map(requireNoConflict);
  return { sources, fresh: tasks.filter((_task, index) => sources[index]?.kind === 'new') };
};

/**
 * Resolves replacements within one batch. For each dedup key, the last task whose `dedupMode` asks to replace is
 * substituted for every task with that key. The list keeps its length.
 */
export const withLastReplacements = (tasks: readonly NewTask[]): NewTask[] => {
  const lastOfKey = new Map(tasks.filter(isReplacing).map((task) => [keyOf(task), task]));
  return tasks.map((task) => {
    const last = lastOfKey.get(keyOf(task)) ?? task;
    requireSameWork(last, task, null);
    return last;
  });
};

/**
 * Replaces waiting tasks. `candidates` maps the id of an existing task to its replacement. Tasks that have started or
 * were moved to another queue are skipped.
 */
const replaceWaiting = async (
  transaction: TaskTransaction,
  queue: QueueRecord,
  candidates: ReadonlyMap<string, NewTask>,
): Promise<StoredTask[]> => {
  const locked = await loadLockedTasks(transaction, [...candidates.keys()], { areLeased: false });
  const replaced = [...candidates]
    .filter(([id]) => locked.tasks.get(id)?.queueId === queue.id)
    .flatMap(([id, task]) => replacementOf(locked, id, task) ?? [])
    .map((replacement) => ({ queue, ...replacement }));
  const payloads = replaced.map(({ id, task: { payload } }) => ({ id, payload }));
  await updatePayloads(transaction.sql, payloads);
  const expiries = replaced
    .map(({ id, task, scheduledAtMs }) => {
      const terms = { expiresAtMs: task.expiresAt ?? null, ttlMs: task.ttlMs ?? queue.configuration.ttlMs };
      return { id, expiresAtMs: expiryOf(terms, scheduledAtMs, locked.nowMs) };
    })
    .filter(({ id, expiresAtMs }) => expiresAtMs !== locked.tasks.get(id)?.expiresAtMs);
  updateExpiries(transaction.sql, expiries);
  const moves = replaced
    .filter(({ task }) => task.dedupMode === 'debounce')
    .map(({ id, scheduledAtMs }): Outcome => ({ kind: 'returned', id, scheduledAtMs, attempt: 0 }));
  await changeTasks(transaction, locked, moves);
  return replaced;
};

const replacementOf = (
  { tasks, leases, nowMs }: LockedTasks,
  id: string,
  task: NewTask,
): Omit<StoredTask, 'queue'> | null => {
  const live = tasks.get(id);
  if (live === undefined) return null;
  const requestedAtMs = task.scheduledAt ?? nowMs + (task.delayMs ?? 0);
  const mayHaveRun = live.isPossiblyRun || hasReserved(leases.get(live.threadKey ?? ''), id);
  const scheduledAtMs = decideReplacement(
    { mayHaveRun, ...live },
    task.dedupMode === 'debounce' ? requestedAtMs : null,
  );
  if (scheduledAtMs === null) return null;
  requireSameWork(task, live, id);
  return { id, task, scheduledAtMs, enqueuedAtMs: nowMs };
};

/** Throws `dedup_conflict` unless a replacement has the same type and thread as the task that it replaces. */
const requireSameWork = (
  task: NewTask,
  { type = null, threadId = null }: Pick<NewTask, 'type' | 'threadId'>,
  taskId: string | null,
): void => {
  if (type === (task.type ?? null) && threadId === (task.threadId ?? null)) return;
  throw dedupConflict(
    keyOf(task),
    taskId,
    'type or thread, which a replacement cannot change: send another key.',
  );
};

const dedupConflict = (key: string, taskId: string | null, difference: string): SpoolError => {
  const first = taskId === null ? 'another task of this request' : `task ${taskId}`;
  const detail = `The dedupKey "${key}" belongs to ${first}, with another ${difference}`;
  return new SpoolError('dedup_conflict', detail, taskId === null ? {} : { facts: { taskId } });
};

/** Returns a task's dedup key with a hash of its payload, type and thread. Null if the task has no dedup key. */
export const toDedupRequest = ({
  dedupKey,
  dedupMatch,
  payload,
  type,
  threadId,
}: NewTask): DedupRequest | null => {
  if (dedupKey === undefined) return null;
  const digest = createHash('sha256')
    .update(JSON.stringify([type ?? null, threadId ?? null]))
    .update(comparableText(payload))
    .digest('hex');
  return { key: dedupKey, digest, isKeyEnough: dedupMatch === 'key' };
};

/** A deduplication result other than a conflict: the task is new or a duplicate. */
export type AcceptedTask = Exclude<DeduplicatedTask, { readonly kind: 'conflict' }>;

/** Throws `dedup_conflict` if the task's dedup key already belongs to a different task. */
export const requireNoConflict = (source: DeduplicatedTask): AcceptedTask => {
  if (source.kind !== 'conflict') return source;
  const difference = 'payload, type or thread: send another key, or "dedupMatch": "key" to get that task.';
  throw dedupConflict(source.key, source.taskId, difference);
};
