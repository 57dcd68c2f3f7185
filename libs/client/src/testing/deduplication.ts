import { isLive, limits, withComparableNumbers, type NewTask } from '@spool/contracts';
import {
  debouncedAtMs,
  takesPlace,
  decideSuperseding,
  deduplicate,
  type DeduplicatedTask,
  type DedupRequest,
  type Superseding,
} from '@spool/thread-engine';
import { Refusal } from './router.js';
import { isInDlq, type KeyRecord, type QueueRecord, type Store, type TaskRecord } from './store.js';
import { cancelSuperseded } from './superseded-tasks.js';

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
        isKeyEnough: task.dedupMatch === 'key',
        isReplacing: isReplacing(task),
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

/** A task, or its latest restart, if that is live, dead or cancelled. */
const runnableOf = (store: Store, id: string): TaskRecord | undefined => {
  // Retention hides the record of a restart. The service has moved the key on by then.
  const successorId = store.tasks.get(id)?.links.restartedAs;
  if (successorId !== undefined) return runnableOf(store, successorId);
  const task = store.find(id);
  return task && (isLive(task.state) || isInDlq(task) || task.state === 'CANCELLED') ? task : undefined;
};

/** The older task of a `replace` or `debounce` enqueue, and what the enqueue does to that task. */
const supersedingOf = (
  store: Store,
  queue: QueueRecord,
  fields: NewTask,
): { readonly older: TaskRecord; readonly decision: Superseding } | null => {
  const key = isReplacing(fields) ? queue.dedupKeys.get(fields.dedupKey ?? '') : undefined;
  const isWindowOpen = key !== undefined && key.expiresAtMs > store.nowMs;
  const older =
    key !== undefined && (isWindowOpen || key.isReplaceable === true) && runnableOf(store, key.taskId);
  if (older === undefined || older === false) return null;
  const liveState = older.lease !== null || store.reserverOf(older) !== null ? 'with-worker' : 'waiting';
  const decision = decideSuperseding({
    state: isLive(older.state) ? liveState : 'ended',
    mayHaveRun: older.attempt > 0 || older.isPossiblyRun,
    isDisplaced: older.links.restartedFrom !== undefined,
    isSameWork: isSameWork(fields, older.fields),
    isInJoin: older.links.joinId !== undefined,
    isWindowOpen,
  });
  return { older, decision };
};

const otherWork = (taskId?: string): Refusal =>
  new Refusal('dedup_conflict', 'A replacement cannot change the type or the thread.', { taskId });

/**
 * Finds the waiting task that a `replace` or `debounce` enqueue would update, and its new due time. Throws
 * `dedup_conflict` if the type or thread would change.
 */
export const replacementOf = (store: Store, queue: QueueRecord, fields: NewTask) => {
  const { older: task, decision } = supersedingOf(store, queue, fields) ?? {};
  if (task === undefined || decision !== 'replace') return null;
  if (!isSameWork(fields, task.fields)) throw otherWork(task.id);
  const debouncedToMs =
    fields.dedupMode === 'debounce' ? requestedAtMsOf(fields, store.nowMs, task.enqueuedAtMs) : null;
  return { task, scheduledAt: debouncedToMs ?? task.scheduledAtMs };
};

/** Whether a new task would cancel the older task of its key, and so take its room in the queue. */
export const cancelsOlder = (store: Store, queue: QueueRecord, fields: NewTask): boolean =>
  supersedingOf(store, queue, fields)?.decision === 'cancel';

/** Keeps the older task of a new task's key from starting again. Call it before the key refers to the new task. */
export const supersede = (store: Store, { id, queue, fields }: TaskRecord): void => {
  const { older, decision } = supersedingOf(store, queue, fields) ?? {};
  if (older === undefined || decision === 'leave') return;
  older.supersededBy = id;
  older.passesPlace = takesPlace(fields, store.nowMs);
  if (decision === 'cancel') cancelSuperseded(store, older);
};

/** Checks the keys of a request. Returns for each task whether it is new or a duplicate. */
export const checkKeys = (
  store: Store,
  queue: QueueRecord,
  tasks: readonly NewTask[],
): DeduplicatedTask[] => {
  const ofRows = classify(store, queue, 'outboxKey', tasks.map(outboxRequestOf));
  const isFirstSent = (index: number) => ofRows[index]?.kind === 'new';
  if (tasks.some((task, index) => isFirstSent(index) && isReplacing(task) && windowMsOf(queue, task) === 0))
    throw new Refusal('conflict', '"dedupMode" needs a "dedupWindowMs" above 0.');
  const requests = tasks.map((task, index) => (isFirstSent(index) ? dedupRequestOf(queue, task) : null));
  const sources = classify(store, queue, 'dedupKey', requests);
  const fresh = tasks.filter((_task, index) => sources[index]?.kind === 'new');
  return sources.map((source, index): DeduplicatedTask => {
    const task = tasks[index];
    if (task === undefined || !isFirstSent(index)) return ofRows[index] ?? source;
    if (source.kind === 'repeated' && isReplacing(task) && !isSameWork(task, fresh[source.index] ?? task))
      throw otherWork();
    const replaced = source.kind === 'new' ? replacementOf(store, queue, task) : null;
    return replaced === null ? source : { kind: 'known', taskId: replaced.task.id };
  });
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
