/**
 * Validates the enqueue calls that share a transaction. Refusing a call rolls the transaction back, so that the call
 * leaves no dedup key or idempotency key behind.
 */
import {
  allNew,
  applyKeys,
  type Deduplicated,
  hasDedupKey,
  keysOf,
} from '../../core/change/deduplication.js';
import { CallsRefused, QueueSeparated } from '../../core/batching/batch-errors.js';
import type { TaskTransaction } from '../../core/transaction/task-transactions.js';
import { TransactionConflict } from '../../database/database-error.js';
import { requireSharedThreads } from '../../shared/caller.js';
import { indexBy } from '../../shared/collections.js';
import { queueNotFound, SpoolError } from '../../shared/spool-error.js';
import { readLiveCounts } from '../../store/queues/counters.js';
import { lockDedupKeys, type StoredKeys } from '../../store/tasks/dedup-keys.js';
import {
  lockQueueShared,
  lockQueuesShared,
  type QueueRecord,
  threadScopeOf,
} from '../../store/queues/queues.js';
import type { EnqueueCall } from './enqueue-call.js';
import { refusalsOfFull } from './queue-full.js';

/** Queues by name. */
export type Queues = ReadonlyMap<string, QueueRecord>;

/** The calls of one queue, and which of their tasks are new or duplicates. */
export interface QueueEnqueues extends Deduplicated {
  readonly queue: QueueRecord;
  readonly calls: readonly EnqueueCall[];
}

type Refusal = readonly [EnqueueCall, SpoolError];

const namesOf = (calls: readonly EnqueueCall[]): string[] => [
  ...new Set(calls.map(({ queueName }) => queueName)),
];

/** Looks up the calls' queues in the replica's cache. Returns null if any queue is not cached. */
export const seenQueuesOf = ({ cache }: TaskTransaction, calls: readonly EnqueueCall[]): Queues | null => {
  const names = namesOf(calls);
  const seen = names.flatMap((name) => cache.queueNamed(name) ?? []);
  return seen.length < names.length ? null : indexBy(seen, ({ name }) => name);
};

/**
 * Locks the calls' queues against deletion. Refuses a call with `queue_not_found` if its queue is missing, and with
 * `forbidden` if the caller may not use cross-queue threads.
 */
export const lockQueuesOf = async (
  { sql, cache }: TaskTransaction,
  calls: readonly EnqueueCall[],
  seen: Queues | null,
): Promise<Queues> => {
  const names = namesOf(calls).sort();
  const found =
    seen === null
      ? await Promise.all(names.map((name) => lockQueueShared(sql, name)))
      : [
          ...(
            await lockQueuesShared(
              sql,
              Array.from(seen.values(), ({ id }) => id),
            )
          ).values(),
        ];
  const queues = indexBy(
    found.filter((queue) => queue !== null),
    ({ name }) => name,
  );
  cache.noteQueues(queues.values());
  const missing = names.filter((name) => !queues.has(name));
  for (const name of missing) cache.forgetQueue(name);
  // A cached queue was deleted. Retry the transaction without the cache entry, because a new queue may have that name.
  if (seen !== null && missing.length > 0) throw new TransactionConflict(`Queue ${missing[0]} was deleted.`);
  CallsRefused.throwIfAny(calls.flatMap((call) => refusalsOfAccess(call, queues.get(call.queueName))));
  return queues;
};

/**
 * Returns the freshly locked record of a queue that was taken from the cache (`seen`). The locked record has the
 * current pause state. Throws `TransactionConflict` if the queue's version has changed since it was cached.
 */
export const requireUnchanged = (seen: QueueRecord, queues: Queues): QueueRecord => {
  const locked = queues.get(seen.name);
  if (locked?.id === seen.id && locked.version === seen.version) return locked;
  throw new TransactionConflict(`Queue ${seen.name} has changed.`);
};

const refusalsOfAccess = (call: EnqueueCall, queue: QueueRecord | undefined): Refusal[] => {
  if (queue === undefined) return [[call, queueNotFound(call.queueName)]];
  if (threadScopeOf(queue) !== 0 || call.tasks.every(({ threadId }) => (threadId ?? null) === null))
    return [];
  try {
    requireSharedThreads(call.audit.caller);
    return [];
  } catch (error) {
    return [refusalOf(call, error)];
  }
};

/** Turns a `SpoolError` into the refusal of a call, and rethrows any other error. */
const refusalOf = (call: EnqueueCall, error: unknown): Refusal => {
  if (error instanceof SpoolError) return [call, error];
  throw error;
};

const byQueue = (queues: Queues, calls: readonly EnqueueCall[]) =>
  [...Map.groupBy(calls, ({ queueName }) => queueName)].map(([name, ofQueue]) => {
    const queue = queues.get(name);
    if (queue === undefined) throw new Error(`Queue ${name} was not read.`);
    return { queue, calls: ofQueue, tasks: ofQueue.flatMap(({ tasks }) => tasks) };
  });

export const hasDedupKeys = ({ tasks }: EnqueueCall): boolean => tasks.some(hasDedupKey);

/** Groups calls by queue. The calls must have no dedup keys, so that all their tasks are new. */
export const allNewByQueue = (queues: Queues, calls: readonly EnqueueCall[]): QueueEnqueues[] =>
  byQueue(queues, calls).map((part) => ({ queue: part.queue, calls: part.calls, ...allNew(part.tasks) }));

/**
 * Groups calls by queue and deduplicates their tasks. It starts locking the dedup keys at once, using the cached queues
 * (`seen`). It deduplicates only after `locking` has locked the queues and they have proved unchanged. Refuses
 * conflicting calls with `dedup_conflict`.
 */
export const deduplicateByQueue = async (
  transaction: TaskTransaction,
  { seen, locking }: { readonly seen: Queues; readonly locking: Promise<Queues> },
  calls: readonly EnqueueCall[],
): Promise<QueueEnqueues[]> => {
  const assumed = byQueue(seen, calls);
  const keys = assumed.flatMap(({ queue, tasks }) => keysOf(queue, tasks));
  const [queues, known] = await Promise.all([locking, lockDedupKeys(transaction.sql, keys)]);
  const parts = assumed.map((part) => ({ ...part, queue: requireUnchanged(part.queue, queues) }));
  const deduplicated: QueueEnqueues[] = [];
  try {
    for (const { queue, tasks, calls: ofQueue } of parts)
      deduplicated.push({
        queue,
        calls: ofQueue,
        ...(await applyKeys(transaction, queue, tasks, known.get(queue.id))),
      });
    return deduplicated;
  } catch (error) {
    // Deduplicate each call again by itself, to find which call has the conflict. Repeating this is safe: deduplication
    // changes a task only when a call replaces it, and such a call never shares its transaction.
    if (calls.length > 1) CallsRefused.throwIfAny(await findConflicts(transaction, parts, known));
    const failed = parts[deduplicated.length];
    throw error instanceof SpoolError && failed !== undefined && parts.length > 1
      ? new QueueSeparated(failed.queue.name)
      : error;
  }
};

/**
 * Finds the calls that would be refused even if they ran alone. Calls that conflict only with each other are not found
 * here, and must run one after the other.
 */
const findConflicts = async (
  transaction: TaskTransaction,
  parts: readonly Pick<QueueEnqueues, 'queue' | 'calls'>[],
  known: ReadonlyMap<number, StoredKeys>,
): Promise<Refusal[]> => {
  const refusals: Refusal[] = [];
  for (const { queue, calls } of parts)
    for (const call of calls)
      await applyKeys(transaction, queue, call.tasks, known.get(queue.id)).catch((error: unknown) =>
        refusals.push(refusalOf(call, error)),
      );
  return refusals;
};

/**
 * Returns a refusal for each call that would exceed its queue's `maxLive` (L8). Runs no SQL unless one of the queues
 * has that limit.
 */
export const findRefusalsOfFull = async (
  { sql }: TaskTransaction,
  parts: readonly QueueEnqueues[],
): Promise<Refusal[]> => {
  const limited = parts.filter(
    ({ queue, fresh }) => queue.configuration.limits.maxLive !== undefined && fresh.length > 0,
  );
  if (limited.length === 0) return [];
  const live = await readLiveCounts(
    sql,
    limited.map(({ queue }) => queue.id),
  );
  return limited.flatMap((part) => {
    const { queue, superseded, calls } = part;
    const cancelled = superseded.filter(({ isCancelled, queueId }) => isCancelled && queueId === queue.id);
    return refusalsOfFull(queue, (live.get(queue.id) ?? 0) - cancelled.length, calls, part);
  });
};
