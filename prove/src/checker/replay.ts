import type { Command, ItemResult as ModelResult } from '@spool/oracle/commands.js';
import { retryDelayMs } from '@spool/oracle/failures.js';
import { byFirstRun, firstTokenOfDead } from '@spool/oracle/first-runs.js';
import { type Installation, isLive, membersOf, type Task, visibleTask } from '@spool/oracle/installation.js';
import { perform } from '@spool/oracle/model.js';
import type { Item, ServiceResult } from '../history.js';
import { clockSlackMs, type Step, type TaskFacts, type ThreadEvent } from './evidence.js';

const ofVerb = <Verb extends Item['verb']>(items: readonly Item[], verb: Verb) =>
  items.filter((item): item is Extract<Item, { verb: Verb }> => item.verb === verb);

/** Converts items of one verb to a command of the model. */
export const commandOf = (first: Item, items: readonly Item[]): Command => {
  const { verb } = first;
  switch (verb) {
    case 'complete':
      return { kind: verb, items: ofVerb(items, verb) };
    case 'fail':
      return { kind: verb, items: ofVerb(items, verb) };
    case 'release':
      return { kind: verb, items: ofVerb(items, verb) };
    case 'keepalive':
      return { kind: verb, items: ofVerb(items, verb) };
    case 'running':
      return { kind: 'report', items: ofVerb(items, verb) };
    case 'delete':
    case 'delete-dead':
    case 'revert':
      return { kind: verb, ids: items.map(({ id }) => id) };
    case 'restart': {
      const { scheduledAtMs, marker } = first;
      const time = scheduledAtMs === undefined ? {} : { scheduledAtMs };
      const payload = marker === undefined ? {} : { payload: marker };
      return { kind: verb, ids: items.map(({ id }) => id), ...time, ...payload };
    }
    case 'reschedule':
      return { kind: verb, id: first.id, scheduledAtMs: first.scheduledAtMs };
  }
};

/** An item and its result; null without a response. */
interface ItemWithResult {
  readonly item: Item;
  readonly result: ServiceResult | null;
}

/** Groups items into batches of one verb. Each restart is its own batch, because each gets its own new id. */
export const batchesOf = (
  items: readonly Item[],
  results: readonly (ServiceResult | null)[],
): ItemWithResult[][] => {
  const batches: ItemWithResult[][] = [];
  for (const [index, item] of items.entries()) {
    const last = batches.at(-1);
    const itemWithResult = { item, result: results[index] ?? null };
    if (last?.[0]?.item.verb === item.verb && item.verb !== 'restart') last.push(itemWithResult);
    else batches.push([itemWithResult]);
  }
  return batches;
};

/** A time that no response reports. It is the latest of all, so that the member precedes no other. */
const unknownTimeMs = Number.MAX_SAFE_INTEGER;

/** Why a step is impossible at this point; null if it was replayed on the model. */
type Contradiction = string | null;

/** The task with this id, deleted or not. */
const taskOf = (model: Installation, id: number): Task | undefined =>
  model.tasks.find((task) => task.id === id);

/** Whether an instant of the database's clock lies within a call. */
const isWithin = (timeMs: number, { entry }: ThreadEvent): boolean =>
  timeMs >= Math.floor(entry.startedAtMs) - clockSlackMs &&
  (entry.status === 'unknown' || timeMs <= entry.endedAtMs + clockSlackMs);

/** The end of the task's attempt as the service records it; null if it has no such outcome. */
const recordedEnd = ({ finalStates }: TaskFacts, task: Task, wanted: 'failed' | 'lapsed'): number | null => {
  const attempts = finalStates.get(task.id)?.attempts ?? [];
  const found = attempts.find(({ attempt, outcome }) => attempt === task.attempt && outcome === wanted);
  return found?.endedAtMs ?? null;
};

/** The time at which a task arrived; null if that is not known. */
const arrivalOf = (id: number | undefined, { enqueuedAtMs }: TaskFacts): number | null =>
  id === undefined ? null : (enqueuedAtMs.get(id) ?? null);

/** The instant of a change by the database's clock, derived from its result; null if that is not possible. */
const instantOf = (
  model: Installation,
  item: Item,
  result: ServiceResult | null,
  facts: TaskFacts,
): number | null => {
  // A cancelled task keeps its time, whatever delay the item has asked for (D2).
  if (result?.outcome === 'cancelled') return null;
  switch (item.verb) {
    case 'fail': {
      const task = taskOf(model, item.id);
      if (task === undefined || result?.status === 'error') return null;
      if (result === null) return recordedEnd(facts, task, 'failed');
      if (result.scheduledAtMs === undefined) return arrivalOf(facts.forwardedAs.get(item.id), facts);
      return result.scheduledAtMs - (item.retryAfterMs ?? retryDelayMs(model, task));
    }
    case 'release':
      return result?.scheduledAtMs === undefined || item.delayMs === undefined
        ? null
        : result.scheduledAtMs - item.delayMs;
    case 'keepalive': {
      const queue = model.queues.find(({ name }) => name === taskOf(model, item.id)?.queue);
      const extendMs = item.extendMs ?? taskOf(model, item.id)?.lease?.timeoutMs ?? 0;
      const { leaseExpiresAtMs } = result ?? {};
      const startedAtMs = taskOf(model, item.id)?.lease?.startedAtMs ?? 0;
      // A lease that ends at its bound does not show when it was extended.
      const isBounded = leaseExpiresAtMs === startedAtMs + (queue?.maxRunMs ?? 0);
      return leaseExpiresAtMs === undefined || isBounded ? null : leaseExpiresAtMs - extendMs;
    }
    case 'restart': {
      return arrivalOf(result?.newId ?? facts.restartedAs.get(item.id), facts);
    }
    case 'complete':
    case 'running':
    case 'delete':
    case 'delete-dead':
    case 'revert':
    case 'reschedule':
      return null;
  }
};

/** The fields of a result that are compared, as text. */
export const formatResult = (result: Partial<ServiceResult>): string =>
  [
    result.status,
    result.code,
    result.outcome,
    result.scheduledAtMs,
    result.newId,
    result.followUpIds?.join('+'),
    result.promoted,
    result.reservedIds?.join(),
  ]
    .filter((part) => part !== undefined)
    .join(' ');

const compare = (
  { item, result }: { item: Item; result: ServiceResult },
  expected: ModelResult | undefined,
  hasAllTimes: boolean,
): Contradiction => {
  const model: Partial<ServiceResult> = { ...expected };
  const isEqual =
    result.status === model.status &&
    result.code === model.code &&
    result.outcome === model.outcome &&
    (item.verb === 'keepalive' || result.scheduledAtMs === model.scheduledAtMs) &&
    result.newId === model.newId &&
    // A revert has no response that could name the promoted task.
    (!hasAllTimes || item.verb === 'revert' || result.promoted === model.promoted);
  return isEqual
    ? null
    : `${item.verb} of task ${item.id} was answered "${formatResult(result)}", not "${formatResult(model)}"`;
};

/** If the instant of a change is unknown, so is the task's new time. */
const clearTime = (model: Installation, item: Item, result: ServiceResult | null): void => {
  const task = visibleTask(model, item.verb === 'restart' ? (result?.newId ?? -1) : item.id);
  const changesTime =
    item.verb === 'fail' ||
    (item.verb === 'release' && item.delayMs !== undefined) ||
    item.verb === 'restart';
  if (!changesTime || task?.state !== 'ENQUEUED') return;
  task.scheduledAtMs = unknownTimeMs;
  task.eligibleAtMs = unknownTimeMs;
};

/** Removes the tasks that the model has just forwarded: each has a history of its own. */
const removeForwarded = (model: Installation): void => {
  for (const task of model.tasks) if (task.forwardedFrom !== null) task.state = 'DELETED';
};

const newIdOf = ({ item, result }: ItemWithResult, facts: TaskFacts): number | undefined =>
  result?.newId ?? facts.restartedAs.get(item.id);

/** Restarts of one call take effect in the order of their new ids, not in the order of the request. */
const sortByNewId = (batches: readonly ItemWithResult[][], facts: TaskFacts): ItemWithResult[][] => {
  const placeOf = ([first]: ItemWithResult[]): number =>
    (first?.item.verb === 'restart' ? newIdOf(first, facts) : undefined) ?? Number.MAX_SAFE_INTEGER;
  return batches.toSorted((left, right) => placeOf(left) - placeOf(right));
};

/** Sets the next id of the model to the new id of a restart. */
const prepareRestart = (
  model: Installation,
  { item, result }: ItemWithResult,
  facts: TaskFacts,
): Contradiction => {
  const newId = newIdOf({ item, result }, facts);
  if (item.verb !== 'restart' || newId === undefined || result?.status === 'error') return null;
  if (newId < model.nextId) return `task ${item.id} was restarted as ${newId}, which is not the largest id`;
  model.nextId = newId;
  return null;
};

/** The event of a step, and the facts about tasks. */
interface ReplayContext {
  readonly event: ThreadEvent;
  readonly facts: TaskFacts;
}

/** An instant so late that the lease which an accepted keepalive extends ends at its bound. */
const boundedInstantMs = (model: Installation, { item, result }: ItemWithResult): number =>
  item.verb === 'keepalive' && result?.status === 'ok'
    ? (taskOf(model, item.id)?.lease?.expiresAtMs ?? 0)
    : 0;

/** Replays items of one verb as one batch. */
const replayBatch = (
  model: Installation,
  batch: readonly ItemWithResult[],
  { event, facts }: ReplayContext,
): Contradiction => {
  const [first] = batch;
  if (first === undefined) return null;
  const instants = batch.flatMap(({ item, result }) => instantOf(model, item, result, facts) ?? []);
  const [instantMs = null] = instants;
  const outside = instants.find((timeMs) => first.item.verb !== 'restart' && !isWithin(timeMs, event));
  if (outside !== undefined)
    return `${first.item.verb} of task ${first.item.id} led to a time that is ${Math.round(outside - event.entry.startedAtMs)} ms off`;
  const contradiction = prepareRestart(model, first, facts);
  if (contradiction !== null) return contradiction;
  const hasAllTimes = model.tasks.every((task) => !isLive(task) || task.scheduledAtMs !== unknownTimeMs);
  const items = batch.map(({ item }) => item);
  const expected = perform(model, commandOf(first.item, items), instantMs ?? boundedInstantMs(model, first));
  for (const [index, { item, result }] of batch.entries()) {
    const difference = result === null ? null : compare({ item, result }, expected[index], hasAllTimes);
    if (difference !== null) return difference;
    if (instantMs === null && expected[index]?.status === 'ok') clearTime(model, item, result);
  }
  removeForwarded(model);
  return null;
};

/** Whether a record of one of the task's earlier lives may be gone, so that its first run is not certain. */
export const hasDoubtfulPast = (
  model: Installation,
  task: Task,
  isExpired: (id: number) => boolean,
): boolean => {
  if (task.restartedFrom === null) return false;
  const earlier = visibleTask(model, task.restartedFrom);
  return earlier === undefined || isExpired(earlier.id) || hasDoubtfulPast(model, earlier, isExpired);
};

/**
 * R29: the tasks of one thread that a request restarts come back in the order of their first runs. Call it before
 * they are restarted on the model. Returns what is wrong; null if nothing is.
 */
export const findRestartDisorder = (
  model: Installation,
  restarts: readonly { readonly id: number; readonly newId: number }[],
  isExpired: (id: number) => boolean = () => false,
): Contradiction => {
  const dead = restarts.flatMap(({ id, newId }) => {
    const task = model.tasks.find((one) => one.id === id && one.state === 'DEAD');
    if (task === undefined || task.thread === null || hasDoubtfulPast(model, task, isExpired)) return [];
    return [{ id, task, newId, token: firstTokenOfDead(model, task) }];
  });
  for (const first of dead)
    for (const later of dead)
      if (
        first.task.thread === later.task.thread &&
        byFirstRun(first, later) < 0 &&
        later.newId < first.newId
      )
        return `R29: task ${later.task.id} was restarted before task ${first.task.id}, which first ran before it`;
  return null;
};

/** The accepted restarts of a call. */
export const restartsIn = (items: readonly Item[], results: readonly (ServiceResult | null)[]) =>
  items.flatMap(({ verb, id }, index) => {
    const result = results[index];
    const isRestarted = verb === 'restart' && result?.status === 'ok' && result.newId !== undefined;
    return isRestarted && result.newId !== undefined ? [{ id, newId: result.newId }] : [];
  });

/** Replays the items of a call and compares their results with the model's. */
export const replayItems = (
  model: Installation,
  step: Extract<Step, { kind: 'items' }>,
  context: ReplayContext,
): Contradiction => {
  const disorder = findRestartDisorder(model, restartsIn(step.items, step.results));
  if (disorder !== null) return disorder;
  for (const batch of sortByNewId(batchesOf(step.items, step.results), context.facts)) {
    const contradiction = replayBatch(model, batch, context);
    if (contradiction !== null) return contradiction;
  }
  return null;
};

/** Replays an arrival. */
const replayArrival = (
  model: Installation,
  step: Extract<Step, { kind: 'arrives' }>,
  event: ThreadEvent,
): Contradiction => {
  const { sent, queue, arrival } = step;
  const { id, enqueuedAtMs, scheduledAtMs } = arrival;
  if (id < model.nextId) return `task ${id} arrived after a task with a larger id`;
  if (!isWithin(enqueuedAtMs, event)) return `task ${id} arrived outside its call`;
  model.nextId = id;
  const at =
    sent.delayMs === undefined
      ? sent.scheduledAtMs === undefined
        ? {}
        : { scheduledAtMs: sent.scheduledAtMs }
      : { scheduledAtMs: enqueuedAtMs + sent.delayMs };
  const { threadId, maxAttempts, backoff } = sent;
  const policy = {
    ...(maxAttempts === undefined ? {} : { maxAttempts }),
    ...(backoff === undefined ? {} : { backoff }),
  };
  const tasks = [{ queue, threadId, ...at, ...policy }];
  const [result] = perform(model, { kind: 'enqueue', tasks }, enqueuedAtMs);
  const expected = result?.status === 'ok' ? result.scheduledAtMs : undefined;
  return scheduledAtMs === null || scheduledAtMs === expected
    ? null
    : `task ${id} is scheduled at ${scheduledAtMs}, not at ${expected}`;
};

const describeThread = (model: Installation, task: Task | undefined): string => {
  const members = task?.thread === null || task === undefined ? [] : membersOf(model, task.thread);
  const shown = members.map(({ id, state, scheduledAtMs }) =>
    state === 'IN_PROGRESS' ? `[${id}]` : `${id}@${scheduledAtMs === unknownTimeMs ? '?' : scheduledAtMs}`,
  );
  return `the thread is ${shown.join(' ') || 'empty'}; the task is ${task?.state ?? 'unknown'}`;
};

/** Sets an unknown time when the task is claimed: it is the time of the task's last change. */
const setUnknownTime = (task: Task | undefined, scheduledAtMs: number): void => {
  if (task === undefined || task.scheduledAtMs !== unknownTimeMs) return;
  task.scheduledAtMs = scheduledAtMs;
  task.eligibleAtMs = scheduledAtMs;
};

/** Dequeues a task from the model, if it is the task that the model dequeues. */
const dequeueOn = (
  model: Installation,
  { id, queue, attempt }: { id: number; queue: string; attempt: number },
  lease: { claimedAtMs: number; timeoutMs: number },
): Contradiction => {
  const task = taskOf(model, id);
  const before = describeThread(model, task);
  const command = {
    kind: 'dequeue',
    queue,
    max: 1,
    workerId: 'worker',
    keepaliveTimeoutMs: lease.timeoutMs,
  } as const;
  const [result] = perform(model, command, lease.claimedAtMs);
  if (result?.id !== id)
    return `task ${id} was handed out of ${queue} at ${lease.claimedAtMs}, but ${before}`;
  return result.status === 'ok' && result.attempt === attempt
    ? null
    : `task ${id} was handed out as attempt ${attempt}, not ${task?.attempt}`;
};

/** Replays a claim that a response reports. */
const replayClaim = (
  model: Installation,
  step: Extract<Step, { kind: 'claimed' }>,
  event: ThreadEvent,
): Contradiction => {
  const { claimed, queue, timeoutMs } = step;
  const { id, token, attempt } = claimed;
  const claimedAtMs = claimed.leaseExpiresAtMs - timeoutMs;
  if (!isWithin(claimedAtMs, event)) return `task ${id} was claimed outside its call`;
  if (token < model.nextToken) return `task ${id} got token ${token} after a larger one`;
  const task = taskOf(model, id);
  setUnknownTime(task, claimed.scheduledAtMs);
  if (task !== undefined && task.scheduledAtMs !== claimed.scheduledAtMs)
    return `task ${id} was handed out as scheduled at ${claimed.scheduledAtMs}, not at ${task.scheduledAtMs}`;
  model.nextToken = token;
  return dequeueOn(model, { id, queue, attempt }, { claimedAtMs, timeoutMs });
};

/** Replays a claim without a response, which the service recorded. */
const replayUnseenClaim = (
  model: Installation,
  step: Extract<Step, { kind: 'claimed-unseen' }>,
  event: ThreadEvent,
): Contradiction => {
  const { id, queue, attempt } = step;
  const timeoutMs = event.entry.request.claim?.keepaliveTimeoutMs ?? 0;
  const task = taskOf(model, id);
  setUnknownTime(task, attempt.startedAtMs);
  // The token is unknown. A fractional one differs from every reported token.
  if (Number.isInteger(model.nextToken)) model.nextToken -= 0.5;
  return dequeueOn(
    model,
    { id, queue, attempt: attempt.attempt },
    { claimedAtMs: attempt.startedAtMs, timeoutMs },
  );
};

/** Replays an event on the model, in place, or returns why it is impossible at this point. */
export const replayEvent = (model: Installation, event: ThreadEvent, facts: TaskFacts): Contradiction => {
  for (const step of event.steps) {
    const contradiction =
      step.kind === 'arrives'
        ? replayArrival(model, step, event)
        : step.kind === 'claimed'
          ? replayClaim(model, step, event)
          : step.kind === 'claimed-unseen'
            ? replayUnseenClaim(model, step, event)
            : replayItems(model, step, { event, facts });
    if (contradiction !== null) return contradiction;
  }
  return null;
};

/** Lapses one lease at its time, and no other that has expired by then. */
const lapseOne = (model: Installation, held: Task, atMs: number): void => {
  const others = model.tasks.flatMap((task) =>
    task.lease === null || task === held ? [] : [{ task, lease: task.lease }],
  );
  for (const { task } of others) task.lease = null;
  perform(model, { kind: 'lapse' }, atMs);
  for (const { task, lease } of others) task.lease = lease;
};

/**
 * Replays the lapse of a task's lease (R7), or returns why it cannot have lapsed by `byMs`. A lapse that the service did
 * not record did not happen.
 */
export const replayLapse = (
  model: Installation,
  taskId: number,
  facts: TaskFacts,
  byMs: number,
): Contradiction => {
  const held = taskOf(model, taskId);
  if (held?.lease === undefined || held.lease === null) return 'there is no lease';
  const { expiresAtMs, token } = held.lease;
  if (facts.settledTokens.has(token)) return 'its worker settled the task';
  const lapsedAtMs = recordedEnd(facts, held, 'lapsed');
  if (lapsedAtMs === null && !facts.deletedIds.has(held.id)) return 'no lapse is recorded';
  if (lapsedAtMs !== null && lapsedAtMs < expiresAtMs) return `task ${held.id} lapsed before its time`;
  if ((lapsedAtMs ?? expiresAtMs) > byMs + clockSlackMs) return 'it is too early';
  lapseOne(model, held, lapsedAtMs ?? expiresAtMs);
  if (lapsedAtMs === null && held.state === 'ENQUEUED') {
    held.scheduledAtMs = unknownTimeMs;
    held.eligibleAtMs = unknownTimeMs;
  }
  removeForwarded(model);
  return null;
};
