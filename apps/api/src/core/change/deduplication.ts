import { limits, type NewTask } from '@spool/contracts';
import { deduplicate, type DedupRequest, type KnownTask } from '@spool/thread-engine';
import { type AcceptedTask, digestOf, requireNoConflict, requireSameWork } from './dedup-conflicts.js';
import { threadIn } from './insert.js';
import { applyOutboxKeys, type FirstSending, storedOutboxKeyOf } from './outbox-keys.js';
import { type Candidate, replaceOlder, type Replacements, type StoredTask } from './replacement.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import { SpoolError } from '../../shared/spool-error.js';
import type { DedupWindow, QueueKey, StoredKeys } from '../../store/tasks/dedup-keys.js';
import type { QueueRecord } from '../../store/queues/queues.js';
import { lockOrCreateThreads } from '../../store/threads/threads.js';

/** The tasks of a request after their outbox keys and dedup keys were applied. */
export interface Deduplicated extends Replacements {
  /** For each task in the request, in order: whether it is new, or which task it duplicates. */
  readonly sources: readonly AcceptedTask[];
  /** The tasks to insert. */
  readonly fresh: readonly NewTask[];
  readonly firstSendings: readonly FirstSending[];
}

/** Whether a task asks to replace a waiting task that has the same dedup key. */
export const isReplacing = ({ dedupMode = 'keep' }: NewTask): boolean => dedupMode !== 'keep';

/** Whether a task has a key by which it can be a duplicate. */
export const hasDedupKey = ({ dedupKey, outboxKey }: NewTask): boolean =>
  dedupKey !== undefined || outboxKey !== undefined;

const noReplacements: Replacements = { replaced: [], superseded: [] };

/** The result for a request without keys, in which every task is new. */
export const allNew = (fresh: readonly NewTask[]): Deduplicated => ({
  sources: fresh.map((_, index) => ({ kind: 'new', index })),
  fresh,
  firstSendings: [],
  ...noReplacements,
});

/** Returns the keys that must be locked to enqueue these tasks. */
export const keysOf = (queue: QueueRecord, tasks: readonly NewTask[]): QueueKey[] =>
  tasks
    .flatMap((task) => [storedOutboxKeyOf(task), windowMsOf(task, queue) === 0 ? null : task.dedupKey])
    .filter((key) => typeof key === 'string')
    .map((key) => ({ queueId: queue.id, key }));

/**
 * Finds which tasks are new, and replaces or supersedes older tasks if `dedupMode` asks for that. The caller must have
 * locked the keys. Throws `dedup_conflict` if a key already belongs to a different task.
 */
export const applyKeys = async (
  transaction: TaskTransaction,
  queue: QueueRecord,
  tasks: readonly NewTask[],
  stored: StoredKeys = { open: new Map(), kept: new Map() },
): Promise<Deduplicated> => {
  const { sendings, firstSendings } = applyOutboxKeys(tasks, stored.open);
  const unseen = tasks.filter((_task, index) => sendings[index]?.kind === 'new');
  const ofUnseen = await applyDedupKeys(transaction, queue, unseen, stored);
  const sources = sendings.map((sending): AcceptedTask => {
    const source = sending.kind === 'known' ? sending : ofUnseen.sources[sending.index];
    if (source === undefined) throw new Error('A task of the request was not deduplicated.');
    return sending.kind === 'repeated' && source.kind === 'new' ? { ...source, kind: 'repeated' } : source;
  });
  return { ...ofUnseen, sources, firstSendings };
};

const applyDedupKeys = async (
  transaction: TaskTransaction,
  queue: QueueRecord,
  given: readonly NewTask[],
  { open, kept }: StoredKeys,
): Promise<Omit<Deduplicated, 'firstSendings'>> => {
  const keyed = given.map((task) => (windowMsOf(task, queue) === 0 ? withoutKey(queue, task) : task));
  const known = new Map(open);
  const tasks = withLastReplacements(keyed);
  const candidates = [...new Set(tasks.filter(isReplacing))].flatMap((task): Candidate | [] => {
    const older = open.get(keyOf(task)) ?? kept.get(keyOf(task));
    return older === undefined
      ? []
      : { id: older.taskId, digest: older.digest, task, isWindowOpen: open.has(keyOf(task)) };
  });
  for (const { task } of candidates) known.delete(keyOf(task));
  const unreplaced = sortByKeys(tasks, known);
  if (candidates.length === 0) return { ...unreplaced, ...noReplacements };
  // To keep the lock order, lock the threads of new and replaced tasks together, before locking any task.
  const threads = unreplaced.fresh.flatMap((task) => threadIn(queue, task.threadId) ?? []);
  if (threads.length > 0) lockOrCreateThreads(transaction.sql, threads);
  const replacements = await replaceOlder(transaction, queue, candidates);
  for (const { id, task } of replacements.replaced) known.set(keyOf(task), { taskId: id, digest: null });
  return { ...sortByKeys(tasks, known), ...replacements };
};

/**
 * Returns each stored task's dedup window, the period in which tasks with the same dedup key count as duplicates. If the
 * task's `dedupMode` allows replacing, the window is extended by the task's delay, and the key is kept while the task
 * is live.
 */
export const windowsOf = (stored: readonly StoredTask[]): DedupWindow[] =>
  stored.flatMap(({ id, task, queue, enqueuedAtMs, scheduledAtMs }) => {
    const dedup = toDedupRequest(task);
    if (dedup === null) return [];
    const isKeptWhileLive = isReplacing(task);
    const delayMs = isKeptWhileLive ? Math.min(limits.delayMs, Math.max(0, scheduledAtMs - enqueuedAtMs)) : 0;
    const expiresAtMs = enqueuedAtMs + delayMs + windowMsOf(task, queue);
    return { ...dedup, queueId: queue.id, taskId: id, expiresAtMs, isKeptWhileLive };
  });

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
): Pick<Deduplicated, 'sources' | 'fresh'> => {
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

/** Returns a task's dedup key with a hash of its payload, type and thread. Null if the task has no dedup key. */
export const toDedupRequest = (task: NewTask): DedupRequest | null =>
  task.dedupKey === undefined
    ? null
    : { key: task.dedupKey, digest: digestOf(task), isKeyEnough: task.dedupMatch === 'key' };
