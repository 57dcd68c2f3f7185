import type { ItemRefusal, LeasedTask, Queue, Task, TaskDetail, TaskSummary } from '@spool/contracts';
import { isExpiredAt, phaseOf } from '@spool/thread-engine';
import { JsonText } from '../json-text.js';
import { Refusal } from './router.js';
import { isoTime, type LeaseRecord, type QueueRecord, type Store, type TaskRecord } from './store.js';

const stored = (text: string | undefined): unknown => (text === undefined ? undefined : new JsonText(text));

const basicsOf = ({
  id,
  queue,
  fields,
  attempt,
  scheduledAtMs,
  enqueuedAtMs,
  idempotencyKey,
  expiresAtMs,
  links,
}: TaskRecord) => ({
  id,
  queue: queue.name,
  threadId: fields.threadId ?? null,
  type: fields.type ?? null,
  attempt,
  maxAttempts: fields.maxAttempts,
  priority: fields.priority,
  limitKey: fields.limitKey ?? undefined,
  tags: fields.tags?.length === 0 ? undefined : fields.tags,
  idempotencyKey,
  schedule: links.schedule,
  followsFrom: links.followsFrom,
  joinId: links.joinId,
  join: links.join,
  scheduledAt: isoTime(scheduledAtMs),
  enqueuedAt: isoTime(enqueuedAtMs),
  expiresAt: expiresAtMs === null ? undefined : isoTime(expiresAtMs),
});

/** The last error of a task, without its stack. */
export const lastErrorOf = ({ history, expiryError }: TaskRecord) => {
  const { type = null, message = '' } = expiryError ?? history.at(-1)?.error ?? {};
  return { type, message };
};

/** The error of the last attempt of a task that has died of its expiry, without its stack. */
export const lastFailureOf = ({ history, expiryError }: TaskRecord) => {
  const error = expiryError ? history.at(-1)?.error : undefined;
  return error && { type: error.type, message: error.message };
};

const hasExpired = (task: TaskRecord): boolean =>
  task.state === 'CANCELLED'
    ? task.end !== null && isExpiredAt(task, task.end.atMs)
    : Boolean(task.expiryError);

export const toSummary = (store: Store, task: TaskRecord): TaskSummary => {
  const { nowMs } = store;
  const { state, lease, end } = task;
  const reserver = store.reserverOf(task);
  return {
    ...basicsOf(task),
    ...task.links,
    state,
    phase:
      state === 'ENQUEUED' ? phaseOf({ ...task, isQueuePaused: task.queue.pause !== null, nowMs }) : null,
    reserved: reserver !== null && store.reservedIds(reserver.task).includes(task.id) ? true : undefined,
    possiblyRun: task.isPossiblyRun ? true : undefined,
    expiresBeforeDue: (state === 'ENQUEUED' && isExpiredAt(task, task.scheduledAtMs)) || undefined,
    expired: hasExpired(task) || undefined,
    supersededBy: state === 'COMPLETED' ? undefined : task.supersededBy,
    finishedAt: end === null || state === 'DEAD' ? undefined : isoTime(end.atMs),
    error: (task.expiryError ?? task.history.at(-1)?.error) && lastErrorOf(task),
    resultError: task.resultError,
    lease:
      lease === null
        ? undefined
        : {
            workerId: lease.workerId,
            startedAt: isoTime(lease.startedAtMs),
            heardAt: isoTime(lease.heardAtMs),
            expiresAt: isoTime(lease.expiresAtMs),
            progress: stored(lease.progress),
          },
  };
};

export const toTask = (store: Store, task: TaskRecord): Task => ({
  ...toSummary(store, task),
  payload: stored(task.fields.payload),
  result: stored(task.result),
});

/** The history entry for the attempt that is currently running. */
export const toRunningAttempt = ({ attempt }: TaskRecord, { workerId, startedAtMs }: LeaseRecord) => ({
  attempt,
  workerId,
  startedAt: isoTime(startedAtMs),
  endedAt: null,
  outcome: null,
});

/** Describes the task's thread, if the thread is on hold because this task died (R23). */
export const holdsOf = ({ id, state, thread }: TaskRecord): TaskDetail['holds'] =>
  state === 'DEAD' && thread?.hold?.deadTaskId === id
    ? { threadId: thread.threadId, queue: thread.queue, waiting: thread.members.size }
    : undefined;

export const toDetail = (store: Store, task: TaskRecord): TaskDetail => ({
  ...toTask(store, task),
  history: [...task.history, ...(task.lease === null ? [] : [toRunningAttempt(task, task.lease)])],
  holds: holdsOf(task),
  edit: task.edit,
  followUpIds: task.followUpIds,
});

export const toLeased = (task: TaskRecord, lease: LeaseRecord): LeasedTask => ({
  ...basicsOf(task),
  payload: stored(task.fields.payload),
  traceparent: task.fields.traceparent,
  possiblyRun: task.isPossiblyRun ? true : undefined,
  leaseToken: lease.token,
  leaseExpiresAt: isoTime(lease.expiresAtMs),
});

export const toQueue = (store: Store, queue: QueueRecord): Queue => {
  const { nowMs } = store;
  const tasks = store.list(queue);
  const placeOf = (task: TaskRecord) =>
    task.state === 'ENQUEUED' ? phaseOf({ ...task, isQueuePaused: false, nowMs }) : task.state;
  const at = (place: ReturnType<typeof placeOf>) => tasks.filter((task) => placeOf(task) === place);
  const readyTimesMs = at('ready').map((task) => Math.max(task.eligibleAtMs ?? 0, task.enqueuedAtMs));
  return {
    name: queue.name,
    ...queue.configuration,
    paused: queue.pause !== null,
    pauseReason: queue.pause?.reason ?? null,
    pausedAt: queue.pause && isoTime(queue.pause.atMs),
    version: queue.version,
    createdAt: isoTime(queue.createdAtMs),
    updatedAt: isoTime(queue.updatedAtMs),
    counts: {
      ready: readyTimesMs.length,
      scheduled: at('scheduled').length,
      backoff: at('backoff').length,
      waiting: at('waiting').length,
      inProgress: at('IN_PROGRESS').length,
      dead: at('DEAD').length,
      completed: at('COMPLETED').length,
    },
    oldestReadyAt: readyTimesMs.length === 0 ? null : isoTime(Math.min(...readyTimesMs)),
    countedAt: isoTime(nowMs),
  };
};

/** Runs one item of a batch. A thrown Refusal becomes that item's error result. */
export const toItemResult = <Result>(id: string, act: () => Result): Result | ItemRefusal => {
  try {
    return act();
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    return { id, status: 'error', code: error.code, detail: error.message, ...error.facts };
  }
};
