import { isLive, limits, withComparableNumbers, type NewTask } from '@spool/contracts';
import {
  debouncedAtMs,
  decideReplacement,
  decideSuperseding,
  deduplicate,
  type DeduplicatedTask,
  type DedupRequest,
} from '@spool/thread-engine';
import { Refusal, Unsupported } from './router.js';
import type { KeyRecord, QueueRecord, Store, TaskRecord } from './store.js';

/** The time that an enqueue asks for, but at most `maxDelayMs` after the task's first enqueue. */
export const requestedAtMsOf = (fields: NewTask, nowMs: number, firstEnqueuedAtMs: number): number | null => {
  const { scheduledAt, delayMs, maxDelayMs } = fields;
  const requestedAtMs = scheduledAt ?? (delayMs === undefined ? null : nowMs + delayMs);
  return requestedAtMs === null ? null : debouncedAtMs({ requestedAtMs, firstEnqueuedAtMs, maxDelayMs });
};

const windowMsOf = (queue: QueueRecord, task: NewTask): number =>
  task.dedupWindowMs ?? queue.configuration.dedupWindowMs;

const isReplacing = ({ dedupMode = 'keep' }: NewTask): boolean => dedupMode !== 'keep';

const isSameWork = (left: NewTask, right: NewTask): boolean =>
  (left.type ?? null) === (right.type ?? null) && (left.threadId ?? null) === (right.threadId ?? null);

const digestOf = ({ type, threadId, payload }: NewTask): string =>
  JSON.stringify([type, threadId, withComparableNumbers(payload)]);

const dedupRequestOf = (queue: QueueRecord, task: NewTask): DedupRequest | null =>
  task.dedupKey === undefined || windowMsOf(queue, task) === 0
    ? null
    : {
        key: task.dedupKey,
        digest: digestOf(task),
        isKeyEnough: task.dedupMatch === 'key' || isReplacing(task),
      };

const outboxRequestOf = (task: NewTask): DedupRequest | null =>
  task.outboxKey === undefined ? null : { key: task.outboxKey, digest: digestOf(task), isKeyEnough: false };

/** Compares requests with the keys whose window is open. Throws `dedup_conflict` if a key belongs to another task. */
const classify = (
  { nowMs }: Store,
  queue: QueueRecord,
  field: 'dedupKey' | 'outboxKey',
  requests: readonly (DedupRequest | null)[],
): DeduplicatedTask[] => {
  const open = new Map<string, KeyRecord>();
  for (const { key } of requests.filter((request) => request !== null)) {
    const record = queue[`${field}s`].get(key);
    if (record !== undefined && record.expiresAtMs > nowMs) open.set(key, record);
  }
  const sources = deduplicate(requests, open);
  for (const source of sources) {
    if (source.kind !== 'conflict') continue;
    const detail = `The ${field} "${source.key}" belongs to a task with another payload, type or thread.`;
    throw new Refusal('dedup_conflict', detail, { taskId: source.taskId ?? undefined });
  }
  return sources;
};

const supersedingOf = (store: Store, older: TaskRecord, fields: NewTask) =>
  decideSuperseding({
    isSameWork: isSameWork(fields, older.fields),
    isInJoin: older.links.joinId !== undefined,
    isWithWorker: older.lease !== null || store.reserverOf(older) !== null,
  });

/** The live task that the key of a `replace` or `debounce` enqueue refers to. */
const olderTaskOf = (store: Store, queue: QueueRecord, fields: NewTask): TaskRecord | null => {
  const key = isReplacing(fields) ? queue.dedupKeys.get(fields.dedupKey ?? '') : undefined;
  const task = key && store.find(key.taskId);
  if (key === undefined || task === undefined || !isLive(task.state)) return null;
  const isUsable =
    key.expiresAtMs > store.nowMs ||
    (key.isReplaceable === true && supersedingOf(store, task, fields) !== 'leave');
  return isUsable ? task : null;
};

/**
 * Finds the waiting task that a `replace` or `debounce` enqueue would update, and its new due time. Throws
 * `dedup_conflict` if the type or thread would change.
 */
export const replacementOf = (store: Store, queue: QueueRecord, fields: NewTask) => {
  const task = olderTaskOf(store, queue, fields);
  if (task === null) return null;
  const debouncedToMs =
    fields.dedupMode === 'debounce' ? requestedAtMsOf(fields, store.nowMs, task.enqueuedAtMs) : null;
  const mayHaveRun = task.isPossiblyRun || store.reserverOf(task) !== null;
  const scheduledAt = decideReplacement({ mayHaveRun, ...task }, debouncedToMs);
  if (scheduledAt === null) return null;
  if (isSameWork(fields, task.fields)) return { task, scheduledAt };
  throw new Refusal('dedup_conflict', 'A replacement cannot change the type or the thread.', {
    taskId: task.id,
  });
};

/** Whether a new task would cancel the older task of its key, and so take its room in the queue. */
export const cancelsOlder = (store: Store, queue: QueueRecord, fields: NewTask): boolean => {
  const older = olderTaskOf(store, queue, fields);
  return older !== null && supersedingOf(store, older, fields) === 'cancel';
};

/** Keeps the older task of a new task's key from starting again. Call it before the key refers to the new task. */
export const supersede = (store: Store, { id, queue, fields }: TaskRecord): void => {
  const older = olderTaskOf(store, queue, fields);
  if (older === null) return;
  const decision = supersedingOf(store, older, fields);
  if (decision !== 'leave') older.supersededBy = id;
  if (decision === 'cancel') store.cancel(older);
};

/** Checks the keys of a request. Returns for each task whether it is new or a duplicate. */
export const checkKeys = (
  store: Store,
  queue: QueueRecord,
  tasks: readonly NewTask[],
): DeduplicatedTask[] => {
  const ofRows = classify(store, queue, 'outboxKey', tasks.map(outboxRequestOf));
  const isFirstSent = (index: number) => ofRows[index]?.kind === 'new';
  const firstSent = tasks.filter((_task, index) => isFirstSent(index));
  for (const task of firstSent.filter(isReplacing)) {
    if (firstSent.some((other) => other !== task && other.dedupKey === task.dedupKey))
      throw new Unsupported('"dedupMode" for a key that occurs twice in a batch');
    if (windowMsOf(queue, task) === 0)
      throw new Refusal('conflict', '"dedupMode" needs a "dedupWindowMs" above 0.');
    replacementOf(store, queue, task);
  }
  const requests = tasks.map((task, index) => (isFirstSent(index) ? dedupRequestOf(queue, task) : null));
  return classify(store, queue, 'dedupKey', requests).map((source, index) =>
    isFirstSent(index) ? source : (ofRows[index] ?? source),
  );
};

/** The id of the task that an enqueue repeats without changing it; null if there is none. */
export const firstIdOf = (store: Store, queue: QueueRecord, fields: NewTask): string | null => {
  const [ofRow] = classify(store, queue, 'outboxKey', [outboxRequestOf(fields)]);
  if (ofRow?.kind === 'known') return ofRow.taskId;
  if (isReplacing(fields)) return null;
  const [ofKey] = classify(store, queue, 'dedupKey', [dedupRequestOf(queue, fields)]);
  return ofKey?.kind === 'known' ? ofKey.taskId : null;
};

export const rememberDedupKey = (
  { nowMs }: Store,
  fields: NewTask,
  { id, queue, scheduledAtMs }: TaskRecord,
): void => {
  const request = dedupRequestOf(queue, fields);
  if (request === null) return;
  const isReplaceable = isReplacing(fields);
  const expiresAtMs = Math.max(nowMs, isReplaceable ? scheduledAtMs : 0) + windowMsOf(queue, fields);
  queue.dedupKeys.set(request.key, { taskId: id, digest: request.digest, expiresAtMs, isReplaceable });
};

/** Remembers a row of an outbox. A row that is sent again does not renew its window. */
export const rememberOutboxKey = (
  { nowMs }: Store,
  queue: QueueRecord,
  fields: NewTask,
  taskId: string,
): void => {
  const { outboxKey, outboxWindowMs = limits.dedupWindowMs } = fields;
  if (outboxKey === undefined || (queue.outboxKeys.get(outboxKey)?.expiresAtMs ?? 0) > nowMs) return;
  queue.outboxKeys.set(outboxKey, { taskId, digest: digestOf(fields), expiresAtMs: nowMs + outboxWindowMs });
};
