import { limits, type NewTask } from '@spool/contracts';
import { deduplicate, type DedupRequest } from '@spool/thread-engine';
import { type AcceptedTask, digestOf, requireNoConflict, requireSameWork } from './dedup-conflicts.js';
import { threadIn } from './insert.js';
import { applyOutboxKeys, type FirstSending, storedOutboxKeyOf } from './outbox-keys.js';
import { type Candidate, replaceOlder, type Replacements, type StoredTask } from './replacement.js';
import type { TaskTransaction } from '../transaction/task-transactions.js';
import { SpoolError } from '../../shared/spool-error.js';
import type { DedupWindow, QueueKey, StoredKeys } from '../../store/tasks/dedup-keys.js';
import type { QueueRecord } from '../../store/queues/queues.js';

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
  const tasks = given.map((task) => (windowMsOf(task, queue) === 0 ? withoutKey(queue, task) : task));
  const sources = deduplicate(tasks.map(toDedupRequest), open).map(requireNoConflict);
  const arrivals = mergeRepeats(tasks, sources);
  const candidates = arrivals.flatMap(({ first, task }): Candidate | [] => {
    const key = keyOf(task);
    const older = isReplacing(first) ? (open.get(key) ?? kept.get(key)) : undefined;
    if (older === undefined) return [];
    return { id: older.taskId, digest: older.digest, task, first, isWindowOpen: open.has(key) };
  });
  const merged = arrivals.map(({ task }) => task);
  if (candidates.length === 0) return { sources, fresh: merged, ...noReplacements };
  const threads = merged.flatMap((task) => threadIn(queue, task.threadId) ?? []);
  const replacements = await replaceOlder(transaction, queue, candidates, threads);
  return { ...withoutReplaced(sources, merged, replacements.replaced), ...replacements };
};

/**
 * Returns each new task as the later tasks of its request leave it, and as it was `first` sent. Throws `dedup_conflict`
 * if a replacement would change the type or the thread.
 */
const mergeRepeats = (
  tasks: readonly NewTask[],
  sources: readonly AcceptedTask[],
): { readonly first: NewTask; task: NewTask }[] => {
  const arrivals: { readonly first: NewTask; task: NewTask }[] = [];
  for (const [place, task] of tasks.entries()) {
    const source = sources[place];
    if (source?.kind === 'new') arrivals.push({ first: task, task });
    const arrival = source?.kind === 'repeated' && isReplacing(task) ? arrivals[source.index] : undefined;
    if (arrival === undefined) continue;
    requireSameWork(task, arrival.task, null);
    arrival.task = afterReplacement(arrival.task, task);
  }
  return arrivals;
};

/** Changes in a task of a request what a replacement changes in a stored task (D1). */
const afterReplacement = (task: NewTask, later: NewTask): NewTask => {
  const { payload, expiresAt, ttlMs, dedupWindowMs, scheduledAt, delayMs, maxDelayMs } = later;
  return {
    ...task,
    ...(later.dedupMode === 'debounce' && { scheduledAt, delayMs, maxDelayMs }),
    dedupMode: task.dedupMode === 'debounce' ? task.dedupMode : later.dedupMode,
    awaited: task.awaited === true || later.awaited,
    payload,
    expiresAt,
    ttlMs,
    dedupWindowMs,
  };
};

/** Turns the tasks that have replaced older tasks into duplicates of those, and numbers the remaining tasks again. */
const withoutReplaced = (
  sources: readonly AcceptedTask[],
  tasks: readonly NewTask[],
  replaced: readonly StoredTask[],
): Pick<Deduplicated, 'sources' | 'fresh'> => {
  const olderIds = new Map(replaced.map(({ task, id }) => [task, id]));
  const fresh: NewTask[] = [];
  const outcomes = tasks.map((task) => olderIds.get(task) ?? fresh.push(task) - 1);
  return {
    fresh,
    sources: sources.map((source): AcceptedTask => {
      const outcome = source.kind === 'known' ? source.taskId : (outcomes[source.index] ?? '');
      if (typeof outcome === 'string') return { kind: 'known', taskId: outcome };
      return { kind: source.kind === 'new' ? 'new' : 'repeated', index: outcome };
    }),
  };
};

/**
 * Returns each stored task's dedup window, the period in which tasks with the same dedup key count as duplicates. If the
 * task's `dedupMode` allows replacing, the window is extended by the task's delay, and the key is kept while the task
 * may still run.
 */
export const windowsOf = (stored: readonly StoredTask[]): DedupWindow[] =>
  stored.flatMap(({ id, task, queue, enqueuedAtMs, scheduledAtMs }) => {
    const dedup = toDedupRequest(task);
    if (dedup === null) return [];
    const isKept = isReplacing(task);
    const delayMs = isKept ? Math.min(limits.delayMs, Math.max(0, scheduledAtMs - enqueuedAtMs)) : 0;
    const expiresAtMs = enqueuedAtMs + delayMs + windowMsOf(task, queue);
    return { ...dedup, queueId: queue.id, taskId: id, expiresAtMs, isKept };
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

/** Returns a task's dedup key with a hash of its payload, type and thread. Null if the task has no dedup key. */
export const toDedupRequest = (task: NewTask): DedupRequest | null =>
  task.dedupKey === undefined
    ? null
    : {
        key: task.dedupKey,
        digest: digestOf(task),
        isKeyEnough: task.dedupMatch === 'key',
        isReplacing: isReplacing(task),
      };
