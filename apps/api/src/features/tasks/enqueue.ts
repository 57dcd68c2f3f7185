import type { EnqueuedTask } from '@spool/contracts';
import { phaseOf, isExpiredAt } from '@spool/thread-engine';
import {
  type Arrival,
  arrivalOf,
  insertPlaced,
  type PlacedTask,
  placeTasks,
} from '../../core/change/insert.js';
import type { DirectClaims } from '../../core/long-poll/direct-claims.js';
import { CallsRefused } from '../../core/batching/batch-errors.js';
import { divideByCall } from '../../core/batching/call-batcher.js';
import type { TaskTransaction } from '../../core/transaction/task-transactions.js';
import type { Sql } from '../../database/pipelined-session.js';
import { RawJson, RedactedJson } from '../../http/json.js';
import { toAttributesResponse, toTaskResponse } from '../../http/task-presenter.js';
import { idsOf } from '../../shared/collections.js';
import { isoTime } from '../../shared/time.js';
import { recordAuditOfTasks } from '../../store/access/audit-log.js';
import { markAwaited } from '../../store/tasks/awaited-outcomes.js';
import { markChanged } from '../../store/events/changes.js';
import type { QueueRecord } from '../../store/queues/queues.js';
import type { InsertedIds } from '../../store/tasks/task-inserts.js';
import { readWholeTasks } from '../../store/tasks/whole-tasks.js';
import { type DedupWindow, openDedupWindows } from '../../store/tasks/dedup-keys.js';
import { markSuperseded } from '../../store/tasks/superseded-tasks.js';
import { nameNewerTasks } from '../../store/threads/task-events.js';
import type { AcceptedTask } from '../../core/change/dedup-conflicts.js';
import { hasDedupKey, isReplacing, windowsOf } from '../../core/change/deduplication.js';
import {
  allNewByQueue,
  deduplicateByQueue,
  findRefusalsOfFull,
  hasDedupKeys,
  lockQueuesOf,
  type QueueEnqueues,
  requireUnchanged,
  seenQueuesOf,
} from './enqueue-admission.js';
import type { EnqueueCall } from './enqueue-call.js';
import { openJoin, requireAllNew } from './open-join.js';

/** The result of inserting the tasks from a batch of enqueue calls. */
interface Enqueued {
  readonly parts: readonly QueueEnqueues[];
  /** The newly inserted tasks from all queues, in the order of `parts`. */
  readonly placed: readonly PlacedTask<Arrival>[];
  readonly ids: InsertedIds;
  readonly repeated: RepeatedTasks;
}

/** The inserted tasks of one queue, once their ids are known. */
interface EnqueuedInQueue extends QueueEnqueues {
  readonly placed: readonly PlacedTask<Arrival>[];
  readonly ids: readonly string[];
}

/** Whether the ids of the tasks are needed before the commit, because other rows refer to them. */
const needsIds = ({ tasks, audit }: EnqueueCall): boolean =>
  audit.isAudited ||
  audit.idempotency !== undefined ||
  tasks.some((task) => hasDedupKey(task) || task.awaited === true);

/**
 * Enqueues the calls' tasks. A plain enqueue takes two round trips: the first locks, and the second writes and commits.
 * To avoid reading the queues first, it works from their cached settings. The transaction is retried if those turn out
 * to be stale.
 *
 * `checkEarlierLocks` lets the caller check the result of locks that it requested before this call. It runs after the
 * first round trip, and an error from it takes precedence over any refusal.
 */
export const enqueueIn = async (
  transaction: TaskTransaction,
  calls: readonly EnqueueCall[],
  direct?: DirectClaims,
  checkEarlierLocks?: () => Promise<void>,
): Promise<Enqueued> => {
  const isPlain = !calls.some(needsIds);
  const { join, audit, queueName } = at(calls, 0);
  const cached = seenQueuesOf(transaction, calls);
  const locking = afterCheck(lockQueuesOf(transaction, calls, cached), checkEarlierLocks);
  const seen = (join === undefined ? cached : null) ?? (await locking);
  const joined = seen.get(queueName);
  const joinId =
    join === undefined || joined === undefined
      ? null
      : await openJoin(transaction, joined, join, audit.caller);
  const assumed = calls.some(hasDedupKeys)
    ? await deduplicateByQueue(transaction, { seen, locking }, calls)
    : allNewByQueue(seen, calls);
  if (joinId !== null) requireAllNew(at(assumed, 0));
  const arrivals = assumed.flatMap(arrivalsOf).map((arrival) => inJoin(arrival, joinId));
  const [queues, placement, refusals] = await Promise.all([
    locking,
    placeTasks(transaction, arrivals),
    findRefusalsOfFull(transaction, assumed),
    direct?.read(transaction, [...seen.values()]),
  ]);
  const parts = assumed.map((part) => ({
    ...part,
    queue: requireUnchanged(part.queue, queues),
  }));
  CallsRefused.throwIfAny(refusals);
  const early = direct?.takeCallers(placement.tasks);
  const ids = await insertPlaced(transaction, placement, {
    needsIds: !isPlain,
    early,
    queues: [...queues.values()],
  });
  await early?.lease(ids);
  const inserted = { parts, placed: placement.tasks, ids };
  return {
    repeated: isPlain
      ? noRepeated
      : await recordIds(transaction.sql, await byQueue(inserted), placement.schedule.nowMs),
    ...inserted,
  };
};

const afterCheck = async <Result>(work: Promise<Result>, check?: () => Promise<void>): Promise<Result> => {
  try {
    return await work;
  } finally {
    await check?.();
  }
};

/** A task that takes the place of a cancelled task gets that task's time, unless it asks to be debounced (D2). */
const arrivalsOf = ({
  queue,
  fresh,
  superseded,
}: QueueEnqueues): (Arrival & { readonly payload: string })[] => {
  const places = new Map(superseded.map(({ task, place }) => [task, place]));
  return fresh.map((task) => {
    const [arrival, place] = [arrivalOf(queue, task), places.get(task)];
    if (place === 'front') return { ...arrival, takesFront: true };
    if (place === undefined || task.dedupMode === 'debounce') return arrival;
    return { ...arrival, requestedAtMs: place.scheduledAtMs, delayMs: null };
  });
};

const inJoin = <Given extends Arrival>(arrival: Given, joinId: string | null): Given =>
  joinId === null ? arrival : { ...arrival, attributes: { ...arrival.attributes, joinId } };

const byQueue = async ({ parts, placed, ids }: Omit<Enqueued, 'repeated'>): Promise<EnqueuedInQueue[]> => {
  const fresh = parts.map((part) => part.fresh);
  const [placedByQueue, idsByQueue] = [divideByCall(fresh, placed), divideByCall(fresh, await ids.all())];
  return parts.map((part, index) => ({
    placed: at(placedByQueue, index),
    ids: at(idsByQueue, index),
    ...part,
  }));
};

/** Splits a flat list with one item per task into one list per call. */
const byCall = <Item>(calls: readonly EnqueueCall[], items: readonly Item[]): [EnqueueCall, Item[]][] =>
  divideByCall(
    calls.map(({ tasks }) => tasks),
    items,
  ).map((ofCall, index) => [at(calls, index), ofCall]);

const idOf = (source: AcceptedTask, ids: readonly string[]): string =>
  source.kind === 'known' ? source.taskId : at(ids, source.index);

/**
 * Writes the rows that refer to task ids: dedup windows, superseded tasks, awaited marks and audit entries. Returns a
 * lookup for the tasks of earlier transactions that have duplicates.
 */
const recordIds = async (
  sql: Sql,
  parts: readonly EnqueuedInQueue[],
  nowMs: number,
): Promise<RepeatedTasks> => {
  const stored = parts.flatMap(({ queue, fresh, replaced, placed, ids }) => [
    ...replaced,
    ...fresh.map((task, index) => ({ id: at(ids, index), task, queue, ...at(placed, index).row })),
  ]);
  openDedupWindows(sql, [...windowsOf(stored), ...parts.flatMap((part) => outboxWindowsOf(part, nowMs))]);
  const older = parts.flatMap(({ superseded, fresh, ids }) =>
    superseded.map((one) => ({ ...one, newerId: at(ids, fresh.indexOf(one.task)) })),
  );
  markSuperseded(sql, older);
  nameNewerTasks(
    sql,
    older.filter(({ isCancelled, isMember }) => isCancelled && isMember),
  );
  markAwaited(sql, idsOf(stored.filter(({ task }) => task.awaited === true)));
  const replacing = parts
    .filter(({ replaced, superseded }) => replaced.length + superseded.length > 0)
    .map(({ queue }) => queue.id);
  if (replacing.length > 0) await markChanged(sql, 'tasks', replacing);
  const repeated = await readRepeated(
    sql,
    parts.flatMap(({ sources }) =>
      sources.flatMap((source) => (source.kind === 'known' ? source.taskId : [])),
    ),
  );
  for (const part of parts) recordAudit(sql, part);
  return repeated;
};

/** Remembers each outbox key with the task that its row became, or that its row was merged into. */
const outboxWindowsOf = (
  { queue, firstSendings, sources, ids }: EnqueuedInQueue,
  nowMs: number,
): DedupWindow[] =>
  firstSendings.map(({ key, digest, index, windowMs }) => ({
    queueId: queue.id,
    key,
    digest,
    taskId: idOf(at(sources, index), ids),
    expiresAtMs: nowMs + windowMs,
    isKept: false,
  }));

const recordAudit = (sql: Sql, { queue, calls, sources, ids }: EnqueuedInQueue): void => {
  for (const [{ tasks, audit }, ofCall] of byCall(calls, sources)) {
    if (!audit.isAudited) continue;
    const changed = ofCall.filter(({ kind }, index) => kind === 'new' || isReplacing(at(tasks, index)));
    recordAuditOfTasks(sql, audit, {
      ids: [...new Set(changed.map((source) => idOf(source, ids)))],
      queues: [queue.name],
    });
  }
};

/**
 * Builds each call's response. Call it after the commit where possible: a plain enqueue receives its task ids with the
 * commit, and fetching them sooner costs an extra round trip.
 */
export const responsesOf = async (enqueued: Enqueued): Promise<Map<EnqueueCall, EnqueuedTask[]>> =>
  new Map(
    (await byQueue(enqueued)).flatMap(({ queue, calls, sources, fresh, placed, ids }) => {
      const responses = sources.map((source): EnqueuedTask => {
        const id = idOf(source, ids);
        if (source.kind === 'known') return enqueued.repeated(queue.name, id);
        const { payload } = at(fresh, source.index);
        const response = toEnqueuedResponse(id, payload, at(placed, source.index).row, queue);
        return source.kind === 'new' ? response : asDuplicate(response, payload);
      });
      return byCall(calls, responses);
    }),
  );

/**
 * The response for a duplicate of a new task. The task's row may already be claimed, so reading it would give the task
 * a second state. The payload is redacted, because another caller may have sent it.
 */
export const asDuplicate = (first: EnqueuedTask, payload: string): EnqueuedTask => ({
  ...first,
  payload: new RedactedJson(payload),
  deduplicated: true,
});

/** An item of a list. Throws if the item is missing. */
export const at = <Item>(items: readonly Item[], index: number): Item => {
  const item = items[index];
  if (item === undefined) throw new Error(`Item ${index} of a batch is missing.`);
  return item;
};

/** Builds the response for a new task from the inserted values, without reading the row back. */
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
  ...toAttributesResponse({ id, enqueuedAtMs }, attributes),
});

/**
 * Looks up the current state of the task that first used a dedup key. If that task was deleted or has left the queue,
 * the result has only its id.
 */
export type RepeatedTasks = (queueName: string, id: string) => EnqueuedTask;

const noRepeated: RepeatedTasks = (_queueName, id) => ({ id, deduplicated: true });

export const readRepeated = async (sql: Sql, ids: readonly string[]): Promise<RepeatedTasks> => {
  const found = new Map((await readWholeTasks(sql, ids)).map((whole) => [whole.task.id, whole]));
  return (queueName, id) => {
    const whole = found.get(id);
    if (whole?.task.queue !== queueName) return noRepeated(queueName, id);
    return { ...toTaskResponse(whole.task, whole.texts), deduplicated: true };
  };
};
