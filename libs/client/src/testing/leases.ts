import {
  type CompleteItem,
  type CompleteResult,
  deadRetentionMsOf,
  type DequeueRequest,
  type FailItem,
  type FailResult,
  type KeepaliveItem,
  type KeepaliveResult,
  type LeasedTask,
  type LeaseTerms,
  limits,
  type NewLogLines,
  type ReleaseItem,
  type ReleaseResult,
  type RunningItem,
  type RunningResult,
  shortenStack,
  stackWithoutSecrets,
  textWithoutSecrets,
} from '@spool/contracts';
import {
  allowanceOf,
  checkToken,
  decideDeadRoute,
  decideFailure,
  decideRelease,
  decideReservation,
  decideReturn,
  isSuspect,
  lapseMessage,
  lapsesAfter,
  roomAfter,
  roomBeside,
  leaseExpiryMs,
  possiblyRunIds,
  reservationMs,
  reservationSize,
  takeTokens,
} from '@spool/thread-engine';
import { enqueueFollowUps } from './follow-ups.js';
import { dealTasks, limitsOf } from './ready-tasks.js';
import { decideReports } from './reports.js';
import { lastErrorOf, toItemResult, toLeased, toRunningAttempt } from './responses.js';
import { Refusal, type RouteHandlers } from './router.js';
import { isoTime, type LeaseRecord, type QueueRecord, type Store, type TaskRecord } from './store.js';
import { cancelHandedBack, cancelSuperseded } from './superseded-tasks.js';
import { insert } from './tasks.js';

const expiryMsOf = (
  { nowMs }: Store,
  { queue }: TaskRecord,
  startedAtMs: number,
  extendMs: number | undefined,
): number => {
  const { keepaliveTimeoutMs, maxRunMs } = queue.configuration;
  return leaseExpiryMs({ startedAtMs, nowMs, extendMs: extendMs ?? keepaliveTimeoutMs, maxRunMs });
};

type NamedRequest = DequeueRequest & Pick<LeaseRecord, 'dequeueId'> & { readonly usesQueueTimeout: boolean };

const countInRates = (store: Store, task: TaskRecord, count: number): void => {
  const { nowMs } = store;
  const { buckets } = task.queue;
  for (const [key, { rate }] of limitsOf(store, task))
    if (rate !== undefined) buckets.set(key, takeTokens(rate, buckets.get(key) ?? null, count, nowMs));
};

const claim = (store: Store, task: TaskRecord, { workerId, dequeueId, ...request }: NamedRequest): Held => {
  const asked = request.usesQueueTimeout ? undefined : request.keepaliveTimeoutMs;
  const keepaliveTimeoutMs = asked ?? task.queue.configuration.keepaliveTimeoutMs;
  const { nowMs } = store;
  countInRates(store, task, 1);
  const expiresAtMs = expiryMsOf(store, task, nowMs, keepaliveTimeoutMs);
  task.lease = {
    token: store.nextId(),
    workerId,
    startedAtMs: nowMs,
    heardAtMs: nowMs,
    expiresAtMs,
    durationMs: keepaliveTimeoutMs,
    dequeueId,
    realStartMs: performance.now(),
    reservation: null,
  };
  task.state = 'IN_PROGRESS';
  task.attempt += 1;
  task.eligibleAtMs = null;
  return { task, lease: task.lease };
};

const reservable = (task: TaskRecord) => ({
  ...task,
  queueId: task.queue.id,
  limitKey: task.fields.limitKey ?? null,
  type: task.fields.type ?? null,
});

/**
 * Reserves the tasks that follow a leased task in its thread (A2, A7), and returns the task's entry in the dequeue
 * response. `tasks` is the number of tasks that the dequeue has leased.
 */
const reserve = (store: Store, { task, lease }: Held, request: NamedRequest, tasks: number): LeasedTask => {
  const { nowMs } = store;
  const { configuration, buckets } = task.queue;
  const lookahead = { ofQueue: configuration.lookahead, ofRequest: request.lookahead ?? 0 };
  const tokens = [...limitsOf(store, task)].map(([key, { rate }]) =>
    rate === undefined
      ? Infinity
      : allowanceOf({ rate }, { inProgress: 0, bucket: buckets.get(key) ?? null }, nowMs),
  );
  const max = Math.min(reservationSize(lookahead, { tasks, total: limits.reservedMembers }), ...tokens);
  const terms = { max, nowMs, types: request.types && new Set(request.types) };
  const members =
    max === 0 ? [] : decideReservation(reservable(task), store.othersOf(task).map(reservable), terms);
  const timeout = request.usesQueueTimeout ? { keepaliveTimeoutMs: lease.durationMs } : {};
  if (members.length === 0) return { ...toLeased(task, lease), ...timeout };
  countInRates(store, task, members.length);
  lease.reservation = { ids: members.map(({ id }) => id), untilMs: nowMs + reservationMs };
  return {
    ...toLeased(task, lease),
    ...timeout,
    reservation: members.map((member) => ({ ...toLeased({ ...member, attempt: 1 }, lease), ...timeout })),
  };
};

/**
 * The lease durations for a dequeue response (R31). They include the time that the dequeue waited for tasks. That wait
 * is measured in real rather than simulated time, because the caller counts the durations on its own clock.
 */
const leaseTermsOf = ({ task, lease }: Held, arrivedAtMs: number): LeaseTerms => {
  const { maxRunMs } = task.queue.configuration;
  const waitedMs = Math.floor(performance.now() - arrivedAtMs);
  return {
    leaseMs: waitedMs + Math.round(lease.expiresAtMs - lease.startedAtMs),
    keepaliveTimeoutMs: lease.durationMs,
    maxLeaseMs: maxRunMs === 0 ? undefined : waitedMs + maxRunMs,
    receivedAt: isoTime(lease.startedAtMs - waitedMs),
  };
};

const attemptsOf = ({ lapses, attempt, fields }: TaskRecord) => ({
  lapses,
  attempt,
  maxAttempts: fields.maxAttempts,
});

const hasRoom = (store: Store, workerId: string, suspect: TaskRecord): boolean => {
  const held = [...store.queues.values()].flatMap((queue) =>
    store.list(queue).filter(({ lease }) => lease?.workerId === workerId),
  );
  return roomAfter(roomBeside(held.map(attemptsOf)), attemptsOf(suspect)) !== null;
};

const dequeue = async (
  store: Store,
  queue: QueueRecord,
  request: NamedRequest,
  signal: AbortSignal | null,
) => {
  const claimed: Held[] = [];
  const arrivedAtMs = performance.now();
  let leased: LeasedTask[] = [];
  let terms: LeaseTerms = {};
  const claimReady = (): boolean => {
    if (request.dequeueId !== null && queue.cancelledDequeues.has(request.dequeueId)) return true;
    let skipsSuspects = false;
    dealTasks(store, queue, request, (task) => {
      if (isSuspect(task)) {
        skipsSuspects ||= !hasRoom(store, request.workerId, task);
        if (skipsSuspects) return false;
      }
      claimed.push(claim(store, task, request));
      return true;
    });
    leased = claimed.map((held) => reserve(store, held, request, claimed.length));
    if (claimed[0] !== undefined) terms = leaseTermsOf(claimed[0], arrivedAtMs);
    return claimed.length > 0;
  };
  await store.until(claimReady, request.waitMs, signal);
  return { tasks: leased, ...terms };
};

interface Held {
  readonly task: TaskRecord;
  readonly lease: LeaseRecord;
}

/**
 * Returns a task and its lease if the token is current (R12). Otherwise throws a refusal such as `task_not_found`,
 * `lease_lost` or `already_settled`.
 */
const heldBy = (store: Store, { id, leaseToken }: Pick<CompleteItem, 'id' | 'leaseToken'>): Held => {
  const task = store.task(id);
  const { lease } = task;
  if (store.reserverOf(task)?.lease.token === leaseToken)
    throw new Refusal('conflict', `Task ${id} is reserved: name it as "running" first.`);
  const settledOutcome = task.outcomeByToken.get(leaseToken) ?? null;
  const check = checkToken({ exists: true, currentToken: lease?.token ?? null, settledOutcome }, leaseToken);
  if (check.kind === 'current' && lease !== null) return { task, lease };
  if (check.kind !== 'already_settled')
    throw new Refusal('lease_lost', 'This lease no longer holds the task.');
  throw new Refusal(check.kind, 'The task was already settled with this lease token.', {
    outcome: check.outcome,
  });
};

const resultErrorOf = ({ result, resultError }: CompleteItem): string | undefined => {
  if (result !== undefined || resultError === undefined) return undefined;
  const { read } = new TextEncoder().encodeInto(resultError, new Uint8Array(limits.resultErrorBytes));
  return resultError.slice(0, read);
};

const complete = (store: Store, item: CompleteItem): CompleteResult => {
  const { task, lease } = heldBy(store, item);
  const { nowMs } = store;
  // Enqueue the follow-ups before the task leaves its thread, so that a follow-up can become the next head (F2).
  const followUpIds = enqueueFollowUps(store, task, item.followUps ?? []);
  task.followUpIds = followUpIds;
  task.history.push({ ...toRunningAttempt(task, lease), endedAt: isoTime(nowMs), outcome: 'completed' });
  task.outcomeByToken.set(lease.token, 'completed');
  task.state = 'COMPLETED';
  task.result = item.result;
  task.resultError = resultErrorOf(item);
  task.end = { atMs: nowMs, keptUntilMs: nowMs + task.queue.configuration.retention.completedMs };
  return { id: task.id, status: 'ok', followUpIds, ...store.move(task, { kind: 'leaves', id: task.id }) };
};

const forward = (store: Store, task: TaskRecord, target: QueueRecord): void => {
  const { id, attempt, fields } = task;
  const origin = { taskId: id, queue: task.queue.name, threadId: fields.threadId ?? null, attempt };
  const deadLetter = { ...origin, diedAt: isoTime(store.nowMs), error: lastErrorOf(task) };
  const arrival = {
    ...fields,
    threadId: null,
    scheduledAt: store.nowMs,
    maxAttempts: undefined,
    backoff: undefined,
  };
  task.state = 'FORWARDED';
  const links = { deadLetter, join: task.links.join };
  task.links.forwardedAs = insert(store, target, arrival, { ...links, keptKey: task.idempotencyKey }).id;
};

/** Keeps, forwards or discards a dead task (R6). Also holds its thread if the queue has `onDeath: 'hold'` (R23). */
export const die = (store: Store, task: TaskRecord) => {
  const { nowMs } = store;
  const { id } = task;
  const { deadLetter, retention, onDeath } = task.queue.configuration;
  const target = store.queues.get(deadLetter.queue ?? '');
  const retentionMs = deadRetentionMsOf(retention);
  const route = decideDeadRoute({
    mode: deadLetter.mode,
    retentionMs,
    holdsThread: onDeath === 'hold' && task.thread !== null,
    hasTarget: target !== undefined,
  });
  task.state = 'DEAD';
  task.supersededBy = task.outdatedBy;
  const keptMs = { retain: retentionMs, forward: retention.deadMs, discard: 0 }[route];
  task.end = { atMs: nowMs, keptUntilMs: nowMs + keptMs, isRetained: route === 'retain' };
  if (route === 'forward' && target !== undefined) forward(store, task, target);
  const hold = {
    reason: `task ${id} died`,
    until: null,
    heldAt: isoTime(nowMs),
    heldBy: 'system',
    deadTaskId: id,
  };
  return store.move(task, { kind: 'leaves', id }, onDeath === 'hold' ? hold : undefined);
};

const failAttempt = (
  store: Store,
  { task, lease }: Held,
  failure: Omit<FailItem, 'id' | 'leaseToken'>,
  outcome: 'failed' | 'lapsed',
): FailResult => {
  const { nowMs } = store;
  const { id, attempt, queue } = task;
  const { maxAttempts, backoff = queue.configuration.backoff } = task.fields;
  const { retryable, retryAfterMs = null } = failure;
  const { type = null, message, stack } = failure.error;
  const error = {
    type,
    message: textWithoutSecrets(message),
    stack: typeof stack === 'string' ? shortenStack(stackWithoutSecrets(stack)) : undefined,
  };
  task.firstToken ??= lease.token;
  task.history.push({ ...toRunningAttempt(task, lease), endedAt: isoTime(nowMs), outcome, error });
  if (task.supersededBy !== undefined) {
    if (outcome === 'failed') task.outcomeByToken.set(lease.token, 'cancelled');
    return { id, status: 'ok', outcome: 'cancelled', ...cancelSuperseded(store, task) };
  }
  // With `random: 1`, jitter never shortens the delay, so tests are repeatable.
  const decided = decideFailure({ attempt, maxAttempts, backoff, retryable, retryAfterMs, nowMs, random: 1 });
  if (outcome === 'failed') task.outcomeByToken.set(lease.token, decided.outcome);
  if (decided.outcome === 'dead') return { id, status: 'ok', outcome: 'dead', ...die(store, task) };
  task.state = 'ENQUEUED';
  const promoted = store.move(
    task,
    decideReturn({ id, ...decided }, 'failure', queue.configuration.retryOrder),
  );
  return { id, status: 'ok', outcome: 'retrying', scheduledAt: isoTime(task.scheduledAtMs), ...promoted };
};

const fail = (store: Store, item: FailItem): FailResult => {
  const held = heldBy(store, item);
  held.task.lapses = 0;
  return failAttempt(store, held, item, 'failed');
};

/**
 * Handles a lapsed lease by failing the attempt (R7). If the lease has reserved further tasks of the thread, the task
 * is released instead (A6).
 */
export const lapse = (store: Store, held: Held): void => {
  const { task, lease } = held;
  const message = lapseMessage(lease, task.queue.configuration.maxRunMs);
  const members = possiblyRunIds(task.id, lease.reservation).flatMap((id) => store.find(id) ?? []);
  for (const lapsed of new Set([task, ...members])) lapsed.lapses = lapsesAfter(lapsed, 'lost');
  for (const member of members) member.isPossiblyRun = true;
  if (members.length > 0) return void release(store, { id: task.id, leaseToken: lease.token });
  failAttempt(store, held, { error: { type: 'KEEPALIVE_LAPSED', message }, retryable: true }, 'lapsed');
};

const release = (store: Store, item: ReleaseItem): ReleaseResult => {
  const { task } = heldBy(store, item);
  const { id, queue } = task;
  const { attempt, scheduledAtMs } = decideRelease({
    ...task,
    delayMs: item.delayMs ?? null,
    nowMs: store.nowMs,
  });
  if (task.supersededBy !== undefined)
    return {
      id,
      status: 'ok',
      outcome: 'cancelled',
      scheduledAt: isoTime(scheduledAtMs),
      ...cancelSuperseded(store, task),
    };
  task.state = 'ENQUEUED';
  task.attempt = attempt;
  const promoted = store.move(
    task,
    decideReturn({ id, scheduledAtMs }, 'release', queue.configuration.retryOrder),
  );
  return { id, status: 'ok', scheduledAt: isoTime(scheduledAtMs), ...promoted };
};

const cancelDequeues = (store: Store, queue: QueueRecord, dequeueIds: readonly string[]): string[] => {
  for (const id of dequeueIds) queue.cancelledDequeues.add(id);
  return store
    .list(queue)
    .flatMap(({ id, lease }) =>
      lease !== null && dequeueIds.includes(lease.dequeueId ?? '')
        ? release(store, { id, leaseToken: lease.token }).id
        : [],
    );
};

/**
 * The time left on a lease. The real time since the task began also counts towards `maxRunMs`, because the worker
 * measures that limit on its own clock rather than the simulated one.
 */
const leaseMsOf = (store: Store, { task, lease }: Held, extendMs: number | undefined): number => {
  const startedAtMs = lease.startedAtMs - Math.floor(performance.now() - lease.realStartMs);
  return Math.max(0, Math.round(expiryMsOf(store, task, startedAtMs, extendMs) - store.nowMs));
};

const keepalive = (store: Store, item: KeepaliveItem): KeepaliveResult => {
  const { task, lease } = heldBy(store, item);
  lease.heardAtMs = store.nowMs;
  lease.dequeueId = null;
  const extendMs = item.extendMs ?? lease.durationMs;
  lease.expiresAtMs = expiryMsOf(store, task, lease.startedAtMs, extendMs);
  lease.progress = item.progress ?? lease.progress;
  return {
    id: task.id,
    status: 'ok',
    leaseExpiresAt: isoTime(lease.expiresAtMs),
    leaseMs: leaseMsOf(store, { task, lease }, extendMs),
  };
};

const name = (store: Store, { handBack, ...item }: RunningItem): RunningResult => {
  const extended = keepalive(store, item);
  const { task, lease } = heldBy(store, item);
  if (handBack) lease.reservation = null;
  return { ...extended, reservedIds: store.reservedIds(task) };
};

const appendLog = (store: Store, id: string, { leaseToken, lines }: NewLogLines): undefined => {
  const task = store.task(id);
  const isReserved = store.reserverOf(task)?.lease.token === leaseToken;
  const { log, attempt } = isReserved ? { ...task, attempt: 1 } : heldBy(store, { id, leaseToken }).task;
  log.lines.push(...lines.map((line) => ({ at: isoTime(store.nowMs), attempt, ...line })));
  log.dropped += log.lines.splice(0, log.lines.length - limits.logLines).length;
};

/** Returns a task that is leased or reserved with this token. Otherwise throws as {@link heldBy} does. */
export const heldOrReserved = (store: Store, id: string, leaseToken: string): TaskRecord =>
  tokenOf(store, id) === leaseToken ? store.task(id) : heldBy(store, { id, leaseToken }).task;

const tokenOf = (store: Store, id: string): string | undefined => {
  const task = store.find(id);
  return task && (task.lease ?? store.reserverOf(task)?.lease)?.token;
};

/** The routes that workers call. */
export const leaseHandlers = (store: Store): RouteHandlers => {
  const each = <Item extends { readonly id: string }, Result>(
    items: readonly Item[],
    act: (store: Store, item: Item) => Result,
  ) => items.map((item) => toItemResult(item.id, () => act(store, item)));
  const reportAll = <Item extends Pick<CompleteItem, 'id' | 'leaseToken'>, Result>(
    kind: 'complete' | 'fail' | 'release',
    items: readonly Item[],
    act: (store: Store, item: Item) => Result,
  ) => ({
    results: each(items, decideReports(store, { [kind]: items })(act)),
  });
  return {
    dequeue: async ({ params, body, signal, dequeueId, usesQueueTimeout }) =>
      await dequeue(store, store.queue(params.queue), { dequeueId, usesQueueTimeout, ...body }, signal),
    exchange: async ({ params, body, signal, dequeueId, usesQueueTimeout }) => {
      const queue = store.queue(params.queue);
      const reported = decideReports(store, body);
      const settled = {
        complete: each(body.complete, reported(complete)),
        fail: each(body.fail, reported(fail)),
        running: body.running.length === 0 ? undefined : each(body.running, reported(name)),
      };
      cancelHandedBack(store);
      if (body.dequeue === undefined) return { ...settled, tasks: [] };
      const waitMs =
        body.complete.length + body.fail.length + body.running.length > 0 ? 0 : body.dequeue.waitMs;
      return {
        ...settled,
        ...(await dequeue(store, queue, { ...body.dequeue, waitMs, dequeueId, usesQueueTimeout }, signal)),
      };
    },
    cancelDequeues: ({ params, body }) => ({
      releasedIds: cancelDequeues(store, store.queue(params.queue), body.dequeueIds),
    }),
    completeTask: ({ params, body }) => complete(store, { ...params, ...body }),
    completeTasks: ({ body }) => reportAll('complete', body.items, complete),
    failTask: ({ params, body }) => fail(store, { ...params, ...body }),
    failTasks: ({ body }) => reportAll('fail', body.items, fail),
    releaseTask: ({ params, body }) => release(store, { ...params, ...body }),
    releaseTasks: ({ body }) => reportAll('release', body.items, release),
    keepaliveTask: ({ params, body }) => keepalive(store, { ...params, ...body }),
    keepaliveTasks: ({ body }) => ({ results: each(body.items, keepalive) }),
    checkLeases: ({ body }) => ({
      lost: body.items.flatMap(({ id, leaseToken }) => (tokenOf(store, id) === leaseToken ? [] : id)),
    }),
    appendTaskLog: ({ params, body }) => appendLog(store, params.id, body),
  };
};
