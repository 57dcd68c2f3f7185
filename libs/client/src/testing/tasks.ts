import {
  defaultPriority,
  derivedIdempotencyKey,
  isLive,
  isSameExactJson,
  withComparableNumbers,
  type EnqueuedTask,
  type NewTask,
  type RescheduleRequest,
  type RestartRequest,
} from '@spool/contracts';
import {
  compareFirstRuns,
  decideReturn,
  expiryOf,
  scheduleArrival,
  scheduleRestart,
  scheduleRetryInFront,
} from '@spool/thread-engine';
import {
  cancelsOlder,
  checkKeys,
  firstIdOf,
  rememberDedupKey,
  rememberOutboxKey,
  replacementOf,
  requestedAtMsOf,
  supersede,
} from './deduplication.js';
import { firstTokenOf } from './first-runs.js';
import {
  holdsOf,
  lastErrorOf,
  lastFailureOf,
  toDetail,
  toItemResult,
  toSummary,
  toTask,
} from './responses.js';
import { pageOf, Refusal, requireSupported, type RouteHandlers } from './router.js';
import { isoTime, type QueueRecord, type Store, type TaskRecord } from './store.js';

const supportedFields: readonly (keyof NewTask)[] = [
  'payload',
  'type',
  'threadId',
  'scheduledAt',
  'delayMs',
  'expiresAt',
  'ttlMs',
  'priority',
  'limitKey',
  'maxAttempts',
  'backoff',
  'dedupKey',
  'dedupMatch',
  'dedupMode',
  'dedupWindowMs',
  'maxDelayMs',
  'outboxKey',
  'outboxWindowMs',
  'traceparent',
  'awaited',
  'tags',
];

/** Drops an invalid `traceparent`: one with version ff, or with an all-zero trace id or span id. */
const validTraceparentOf = ({ traceparent }: NewTask): string | undefined =>
  /^ff-|-0{32}-|-0{16}-/.test(traceparent ?? '') ? undefined : traceparent;

const expiryMsOf = (
  store: Store,
  queue: QueueRecord,
  fields: NewTask,
  scheduledAtMs: number,
): number | null => {
  const { expiresAt: expiresAtMs = null, ttlMs = queue.configuration.ttlMs } = fields;
  return expiryOf({ expiresAtMs, ttlMs }, scheduledAtMs, store.nowMs);
};

/**
 * Adds a task (R4). If it restarts the dead task that put its thread on hold, the new task goes to the front of the
 * thread and the hold ends (R23).
 */
export const insert = (
  store: Store,
  queue: QueueRecord,
  fields: NewTask,
  { keptKey = null, ...links }: TaskRecord['links'] & { readonly keptKey?: string | null } = {},
): TaskRecord => {
  const { nowMs } = store;
  const {
    threadId = null,
    maxAttempts = queue.configuration.maxAttempts,
    priority = defaultPriority,
  } = fields;
  const thread = threadId === null ? null : store.thread(threadId, queue);
  // `lastArrivalMs` keeps tasks in order if the clock steps back. The simulated clock never does, so null is enough.
  const { scheduledAtMs } = scheduleArrival({
    requestedAtMs: requestedAtMsOf(fields, nowMs, nowMs),
    nowMs,
    lastArrivalMs: null,
  });
  const isReturning = links.restartedFrom !== undefined || links.deadLetter !== undefined;
  const id = store.nextId();
  const task: TaskRecord = {
    id,
    idempotencyKey: keptKey ?? derivedIdempotencyKey(id, nowMs),
    queue,
    thread,
    links,
    // A restart copies the fields, and `maxDelayMs` must not limit its time.
    fields: {
      ...fields,
      maxDelayMs: undefined,
      maxAttempts,
      priority,
      traceparent: validTraceparentOf(fields),
    },
    state: 'ENQUEUED',
    attempt: 0,
    enqueuedAtMs: nowMs,
    scheduledAtMs,
    expiresAtMs: isReturning ? null : expiryMsOf(store, queue, fields, scheduledAtMs),
    eligibleAtMs: null,
    lease: null,
    isPossiblyRun: false,
    lapses: 0,
    firstToken: null,
    end: null,
    history: [],
    log: { lines: [], dropped: 0 },
    outcomeByToken: new Map(),
  };
  store.tasks.set(task.id, task);
  store.openJoinOf(task)?.members.push(task);
  const isPinned = links.restartedFrom !== undefined && links.restartedFrom === thread?.hold?.deadTaskId;
  store.move(task, { kind: 'arrives', arrival: 0, scheduledAtMs, isPinned }, isPinned ? null : undefined);
  return task;
};

/** Validates all tasks of a request before any is stored. Returns for each task whether it is new or a duplicate. */
export const checkTasks = (store: Store, queue: QueueRecord, tasks: readonly NewTask[]) => {
  for (const task of tasks) requireSupported('field', task, supportedFields);
  return checkKeys(store, queue, tasks);
};

/** Like {@link checkTasks}, for a producer's request. A full queue also refuses the request if it adds a task (L8). */
export const checkEnqueue = (store: Store, queue: QueueRecord, tasks: readonly NewTask[]): void => {
  const sources = checkTasks(store, queue, tasks);
  const { maxLive } = queue.configuration.limits;
  if (maxLive === undefined) return;
  const live = store.list(queue).filter(({ state }) => isLive(state)).length;
  const isNew = (task: NewTask, index: number) =>
    sources[index]?.kind !== 'repeated' &&
    firstIdOf(store, queue, task) === null &&
    replacementOf(store, queue, task) === null &&
    !cancelsOlder(store, queue, task);
  if (live >= maxLive && tasks.some(isNew))
    throw new Refusal(
      'queue_full',
      `The queue "${queue.name}" is full: its size is ${live}, and "limits.maxLive" is ${maxLive}.`,
    );
};

/** Stores a task that {@link checkTasks} has accepted, unless it is a duplicate. */
export const enqueue = (
  store: Store,
  queue: QueueRecord,
  fields: NewTask,
  links: TaskRecord['links'] = {},
): EnqueuedTask => {
  const firstId = firstIdOf(store, queue, fields);
  if (firstId !== null) {
    rememberOutboxKey(store, queue, fields, firstId);
    const first = store.find(firstId);
    return { ...(first && toTask(store, first)), id: firstId, deduplicated: true };
  }
  const replaced = replacementOf(store, queue, fields);
  const task = replaced?.task ?? insert(store, queue, fields, { ...links });
  if (replaced === null) supersede(store, task);
  else {
    if (!isSameJson(fields.payload, task.fields.payload)) {
      task.replacements = (task.replacements ?? 0) + 1;
      task.idempotencyKey = derivedIdempotencyKey(task.id, store.nowMs + task.replacements);
    }
    task.fields = { ...task.fields, payload: fields.payload };
    reschedule(store, task, replaced);
    task.expiresAtMs = expiryMsOf(store, queue, fields, task.scheduledAtMs);
  }
  rememberDedupKey(store, fields, task);
  rememberOutboxKey(store, queue, fields, task.id);
  return { ...toTask(store, task), deduplicated: replaced === null ? undefined : true };
};

/** Whether two JSON texts have the same value, whatever the order of their keys is (R9). */
const isSameJson = (left: string, right: string): boolean =>
  isSameExactJson(withComparableNumbers(left), withComparableNumbers(right));

const reschedule = (
  store: Store,
  task: TaskRecord,
  { scheduledAt, priority = task.fields.priority }: RescheduleRequest,
) => {
  const { id, state, queue } = task;
  if (state !== 'ENQUEUED') throw new Refusal('task_not_enqueued', `Task ${id} is ${state}.`);
  task.fields = { ...task.fields, priority };
  if (scheduledAt !== undefined)
    store.move(
      task,
      decideReturn({ id, scheduledAtMs: scheduledAt }, 'reschedule', queue.configuration.retryOrder),
    );
  return toTask(store, task);
};

const deadTask = (store: Store, id: string): TaskRecord => {
  const task = store.task(id);
  if (task.state !== 'DEAD') throw new Refusal('task_not_found', `Task ${id} is not dead.`);
  return task;
};

/** Restarts a dead task (R9); returns its new id. */
export const restart = (store: Store, id: string, request: Omit<RestartRequest, 'ids'> = {}): string => {
  const newId = store.task(id).links.restartedAs;
  if (newId !== undefined)
    throw new Refusal('already_restarted', `Task ${id} was restarted as ${newId}.`, { newId });
  const dead = deadTask(store, id);
  const { scheduledAt: requestedAtMs = null, payload = dead.fields.payload, reason = null } = request;
  const endsHold = dead.thread?.hold?.deadTaskId === id;
  const scheduledAt = endsHold
    ? scheduleRetryInFront(requestedAtMs, dead, store.nowMs)
    : scheduleRestart(requestedAtMs, store.nowMs);
  const { followsFrom, join, deadLetter, schedule } = dead.links;
  dead.firstToken = firstTokenOf(store, id);
  dead.state = 'RESTARTED';
  dead.end = { atMs: store.nowMs, keptUntilMs: store.nowMs + dead.queue.configuration.retention.deadMs };
  const keptKey = isSameJson(payload, dead.fields.payload) ? dead.idempotencyKey : null;
  const restarted = insert(
    store,
    dead.queue,
    { ...dead.fields, payload, scheduledAt },
    {
      restartedFrom: id,
      followsFrom,
      join,
      deadLetter,
      schedule,
      joinId: store.openJoinOf(dead)?.id,
      keptKey,
    },
  );
  restarted.outdatedBy = dead.supersededBy;
  if (endsHold && dead.queue.configuration.retryOrder !== 'block') restarted.supersededBy = dead.supersededBy;
  const actor = { type: 'api-key', name: 'memory' } as const;
  if (keptKey === null) restarted.edit = { at: isoTime(store.nowMs), actor, reason, hasHiddenChange: false };
  dead.links.restartedAs = restarted.id;
  return restarted.id;
};

/** Restarts dead tasks in the order in which they first ran, regardless of the order of `ids` (R29). */
const restartAll = (store: Store, { ids, ...request }: RestartRequest) =>
  ids
    .map((id, index) => ({ id, index, firstToken: firstTokenOf(store, id) }))
    .sort(compareFirstRuns)
    .map(({ id, index }) => ({
      index,
      result: toItemResult(id, () => ({ id, status: 'ok' as const, newId: restart(store, id, request) })),
    }))
    .sort((left, right) => left.index - right.index)
    .map(({ result }) => result);

const deleteAll = (store: Store, ids: readonly string[], taskOf: (id: string) => TaskRecord) => ({
  results: ids.map((id) =>
    toItemResult(id, () => ({ id, status: 'ok' as const, ...store.delete(taskOf(id)) })),
  ),
});

/** Waits for a task to end. The task is returned even if its queue does not keep finished tasks. */
const awaitEnd = async (store: Store, id: string, waitMs: number, signal: AbortSignal | null) => {
  const known = store.tasks.get(id);
  const task = known?.fields.awaited === true ? known : store.task(id);
  await store.until(() => !isLive(task.state) || !store.tasks.has(id), waitMs, signal);
  return store.tasks.get(id) ?? store.task(id);
};

/** The `positionOf` for `pageOf`, for lists that show the newest item first. */
export const newestFirst = ({ id }: { readonly id: string }): number => -Number(id);

const listed = (store: Store, queue: string | undefined) =>
  store.list(queue === undefined ? undefined : store.queue(queue)).reverse();

const hasTag =
  (tag: string | undefined) =>
  ({ fields }: TaskRecord): boolean =>
    tag === undefined || fields.tags?.includes(tag) === true;

/** The routes of tasks for producers and operators. */
export const taskHandlers = (store: Store): RouteHandlers => ({
  enqueueTask: ({ params, body }) => {
    const queue = store.queue(params.queue);
    checkEnqueue(store, queue, [body]);
    return enqueue(store, queue, body);
  },
  getTask: async ({ params: { id }, query: { waitMs = 0 }, signal }) =>
    toDetail(store, waitMs === 0 ? store.task(id) : await awaitEnd(store, id, waitMs, signal)),
  getTaskLog: ({ params }) => store.task(params.id).log,
  listTasks: ({ query: { expired, tag, ...query } }) => {
    const tasks = listed(store, query.queue)
      .filter(hasTag(tag))
      .map((task) => toSummary(store, task));
    return pageOf(
      tasks.filter((task) => expired === undefined || expired === (task.expired ?? false)),
      query,
      ['queue', 'state', 'phase', 'threadId', 'type', 'priority', 'limitKey', 'joinId'],
      newestFirst,
    );
  },
  rescheduleTask: ({ params, body }) => reschedule(store, store.task(params.id), body),
  deleteTask: ({ params }) => void store.delete(store.task(params.id)),
  deleteTasks: ({ body }) => deleteAll(store, body.ids, (id) => store.task(id)),
  listDeadTasks: ({ query }) => {
    const dead = listed(store, query.queue).flatMap((task) =>
      task.state === 'DEAD' && task.end !== null
        ? {
            ...toSummary(store, task),
            diedAt: isoTime(task.end.atMs),
            error: lastErrorOf(task),
            lastFailure: lastFailureOf(task),
            group: '',
            holds: holdsOf(task),
          }
        : [],
    );
    return pageOf(dead, query, ['queue', 'threadId', 'type'], newestFirst);
  },
  restartDeadTasks: ({ body }) => ({ results: restartAll(store, body) }),
  deleteDeadTasks: ({ body }) => deleteAll(store, body.ids, (id) => deadTask(store, id)),
});
