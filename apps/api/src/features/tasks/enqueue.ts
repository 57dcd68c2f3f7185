import type { EnqueuedTask, NewJoin, NewTask } from '@spool/contracts';
import { phaseOf, isExpiredAt } from '@spool/thread-engine';
import {
  type Arrival,
  arrivalOf,
  hasOwnExpiry,
  insertPlaced,
  type PlacedTask,
  placeTasks,
} from '../../core/change/insert.js';
import { divideByCall } from '../../core/transaction/call-batcher.js';
import type { TaskTransaction } from '../../core/transaction/task-transactions.js';
import { TransactionConflict } from '../../database/database-error.js';
import type { Sql } from '../../database/pipelined-session.js';
import type { Idempotency } from '../../http/idempotency.js';
import { RawJson } from '../../http/json.js';
import { toAttributesResponse, toTaskResponse } from '../../http/task-presenter.js';
import { type AuditContext, requireSharedThreads } from '../../shared/caller.js';
import { idsOf } from '../../shared/collections.js';
import { queueNotFound } from '../../shared/spool-error.js';
import { isoTime } from '../../shared/time.js';
import { recordAuditOfTasks } from '../../store/audit-log.js';
import { markAwaited } from '../../store/awaited-outcomes.js';
import { markChanged } from '../../store/changes.js';
import { readLiveCount } from '../../store/counters.js';
import { lockQueueShared, type QueueRecord, threadScopeOf } from '../../store/queues.js';
import type { InsertedIds } from '../../store/task-inserts.js';
import { readWholeTasks } from '../../store/whole-tasks.js';
import {
  type AcceptedTask,
  allNew,
  applyDedupKeys,
  type Deduplicated,
  hasDedupKey,
  isReplacing,
  openWindows,
} from '../../core/change/deduplication.js';
import { openJoin, requireAllNew } from './open-join.js';
import { requireRoom } from './queue-full.js';

/** One request to enqueue tasks. */
export interface EnqueueCall {
  readonly tasks: readonly NewTask[];
  readonly audit: AuditContext;
  readonly idempotency: Idempotency | null;
  /** A call with a join has a transaction of its own. */
  readonly join?: NewJoin | undefined;
}

/** The tasks of an enqueue after their insert. */
interface Enqueued extends Deduplicated {
  readonly queue: QueueRecord;
  /** The fresh tasks, by position. */
  readonly placed: readonly PlacedTask<Arrival>[];
  readonly ids: InsertedIds;
  /** The first tasks of repeated keys, by id. */
  readonly repeated: ReadonlyMap<string, EnqueuedTask>;
}

/** Whether rows besides those of the tasks name their ids. */
const needsIds = ({ tasks, audit, idempotency }: EnqueueCall): boolean =>
  audit.isAudited || idempotency !== null || tasks.some((task) => hasDedupKey(task) || task.awaited === true);

/**
 * A plain enqueue takes two packets: one locks, one writes and commits. Tasks without dedup keys are placed for the queue
 * as it was seen last, and the transaction starts over when the lock shows that the queue has changed.
 */
export const enqueueIn = async (
  transaction: TaskTransaction,
  queueName: string,
  calls: readonly EnqueueCall[],
): Promise<Enqueued> => {
  const tasks = calls.flatMap((call) => call.tasks);
  const isPlain = !calls.some(needsIds);
  const hasKeys = tasks.some(hasDedupKey);
  const locking = lockQueue(transaction, queueName, calls);
  const seen = (hasKeys ? undefined : transaction.cache.queueNamed(queueName)) ?? (await locking);
  const { join, audit } = at(calls, 0);
  const joinId = join === undefined ? null : await openJoin(transaction, await locking, join, audit.caller);
  if (tasks.some(hasOwnExpiry)) transaction.use('expiry');
  const deduplicated = hasKeys ? await applyDedupKeys(transaction, seen, tasks) : allNew(tasks);
  if (joinId !== null) requireAllNew(deduplicated);
  const arrivals = deduplicated.fresh.map((task) => inJoin(arrivalOf(seen, task), joinId));
  const mayOverflow = seen.configuration.limits.maxLive !== undefined && arrivals.length > 0;
  const [queue, placement, live] = await Promise.all([
    locking,
    placeTasks(transaction, arrivals),
    mayOverflow ? readLiveCount(transaction.sql, seen.id) : null,
  ]);
  if (queue.id !== seen.id || queue.version !== seen.version)
    throw new TransactionConflict(`Queue ${queueName} has changed.`);
  if (live !== null) requireRoom(queue, live, calls, deduplicated);
  const ids = await insertPlaced(transaction, placement, { needsIds: !isPlain });
  const inserted = { queue, placed: placement.tasks, ids, ...deduplicated };
  return { repeated: isPlain ? new Map() : await recordIds(transaction.sql, calls, inserted), ...inserted };
};

const inJoin = <Given extends Arrival>(arrival: Given, joinId: string | null): Given =>
  joinId === null ? arrival : { ...arrival, attributes: { ...arrival.attributes, joinId } };

const idOf = (source: AcceptedTask, ids: readonly string[]): string =>
  source.kind === 'known' ? source.taskId : at(ids, source.index);

/** Writes the rows that name the ids: dedup windows, awaited marks, audit entries. Returns the repeated tasks. */
const recordIds = async (
  sql: Sql,
  calls: readonly EnqueueCall[],
  { queue, sources, fresh, replaced, placed, ids: inserted }: Omit<Enqueued, 'repeated'>,
): Promise<Enqueued['repeated']> => {
  const ids = await inserted.all();
  const stored = [
    ...replaced,
    ...fresh.map((task, index) => ({ id: at(ids, index), task, ...at(placed, index).row })),
  ];
  openWindows(sql, queue, stored);
  markAwaited(sql, idsOf(stored.filter(({ task }) => task.awaited === true)));
  if (replaced.length > 0) await markChanged(sql, 'tasks', [queue.id]);
  const repeatedIds = sources.filter(({ kind }) => kind !== 'new').map((source) => idOf(source, ids));
  const repeated = await readRepeated(sql, queue.name, repeatedIds);
  const sourcesOfCalls = divideByCall(
    calls.map(({ tasks }) => tasks),
    sources,
  );
  for (const [number, { tasks, audit }] of calls.entries()) {
    if (!audit.isAudited) continue;
    const changed = at(sourcesOfCalls, number).filter(
      ({ kind }, index) => kind === 'new' || isReplacing(at(tasks, index)),
    );
    recordAuditOfTasks(sql, audit, {
      ids: [...new Set(changed.map((source) => idOf(source, ids)))],
      queues: [queue.name],
    });
  }
  return repeated;
};

/** The ids of a plain enqueue come with its commit, so this must not be awaited within its transaction. */
export const responsesOf = async ({
  queue,
  sources,
  fresh,
  placed,
  ids,
  repeated,
}: Enqueued): Promise<EnqueuedTask[]> => {
  const all = await ids.all();
  return sources.map((source) => {
    const id = idOf(source, all);
    if (source.kind !== 'new') return repeated.get(id) ?? { id, deduplicated: true };
    return toEnqueuedResponse(id, at(fresh, source.index).payload, at(placed, source.index).row, queue);
  });
};

/** Locks a queue against deletion, and checks that callers may use its threads. Throws `queue_not_found`, `forbidden`. */
const lockQueue = async (
  { sql, cache }: TaskTransaction,
  queueName: string,
  calls: readonly EnqueueCall[],
): Promise<QueueRecord> => {
  const queue = await lockQueueShared(sql, queueName);
  if (queue === null) {
    cache.forgetQueue(queueName);
    throw queueNotFound(queueName);
  }
  cache.noteQueue(queue);
  for (const call of calls) requireThreads(call, queue);
  return queue;
};

/** Checks that the caller may use the threads of its tasks. Throws `forbidden`. */
const requireThreads = ({ tasks, audit }: EnqueueCall, queue: QueueRecord): void => {
  if (threadScopeOf(queue) !== 0) return;
  if (tasks.some(({ threadId }) => (threadId ?? null) !== null)) requireSharedThreads(audit.caller);
};

/** An item of a list that has one for every task. */
export const at = <Item>(items: readonly Item[], index: number): Item => {
  const item = items[index];
  if (item === undefined) throw new Error(`Item ${index} of a batch is missing.`);
  return item;
};

/** A new task from the inserted values, without a read. */
const toEnqueuedResponse = (
  id: string,
  payload: string,
  {
    threadId,
    type,
    maxAttempts,
    scheduledAtMs,
    eligibleAtMs,
    enqueuedAtMs,
    attributes,
  }: PlacedTask<Arrival>['row'],
  queue: QueueRecord,
): EnqueuedTask => ({
  id,
  queue: queue.name,
  threadId,
  type,
  state: 'ENQUEUED',
  phase: phaseOf({ isQueuePaused: queue.isPaused, eligibleAtMs, attempt: 0, nowMs: enqueuedAtMs }),
  attempt: 0,
  maxAttempts,
  scheduledAt: isoTime(scheduledAtMs),
  enqueuedAt: isoTime(enqueuedAtMs),
  payload: new RawJson(payload),
  expiresBeforeDue: isExpiredAt(attributes, scheduledAtMs) || undefined,
  ...toAttributesResponse(attributes),
});

/** The first tasks of repeated keys in their present state; those that were deleted or moved away are missing. */
export const readRepeated = async (
  sql: Sql,
  queueName: string,
  ids: readonly string[],
): Promise<Map<string, EnqueuedTask>> => {
  const responses = new Map<string, EnqueuedTask>();
  for (const { task, texts } of await readWholeTasks(sql, ids))
    if (task.queue === queueName)
      responses.set(task.id, { ...toTaskResponse(task, texts), deduplicated: true });
  return responses;
};
