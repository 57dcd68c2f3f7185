import {
  hasSlot,
  headOf,
  isEligible,
  isLive,
  queueNamed,
  readyTasks,
  retentionEndMs,
  visibleTask,
  type Backoff,
  type Installation,
  type Lease,
  type Queue,
  type Settlement,
  type Task,
} from './installation.js';
import { firstTokenOf, inOrderOfFirstRuns } from './first-runs.js';
import {
  type HeldTask,
  holderOf,
  isInOrder,
  lineOf,
  passLease,
  reserve,
  standingMembers,
} from './reservation.js';

/** A task as a producer sends it. Without `scheduledAtMs` it is scheduled at its arrival (R4). */
export interface NewTask {
  queue: string;
  threadId: string | null;
  scheduledAtMs?: number;
  maxAttempts?: number;
  backoff?: Backoff;
  type?: string | null;
  payload?: unknown;
  dedupKey?: string;
  priority?: number;
  limitKey?: string;
}

/** The proof of a lease (R12). */
export interface LeaseProof {
  id: number;
  token: number;
}

/** A failed attempt as its worker reports it. */
export interface Failure extends LeaseProof {
  retryable?: boolean;
  retryAfterMs?: number;
  errorType?: string;
}

/** A completed attempt as its worker reports it. */
interface Completion extends LeaseProof {
  result?: unknown;
}

/** A lease that its worker extends, with the progress that it reports. */
interface Extension extends LeaseProof {
  extendMs?: number;
  progress?: unknown;
}

/** A task that its worker hands back. */
type Release = LeaseProof & { delayMs?: number };

/** An item of a report (A3). */
export type ReportItem =
  | ({ verb: 'complete' } & Completion)
  | ({ verb: 'fail' } & Failure)
  | ({ verb: 'release' } & Release)
  | ({ verb: 'running'; handBack?: boolean } & LeaseProof);

/** A worker's request for tasks; with `types` it takes only tasks of these, null for tasks without a type. */
interface Dequeue {
  queue: string;
  max: number;
  workerId: string;
  keepaliveTimeoutMs?: number;
  types?: readonly (string | null)[];
  lookahead?: number;
}

/**
 * A command to an installation. `lapse` ends the leases whose time has passed, `prune` deletes the tasks whose
 * retention has ended. `delete-dead` and `revert` are what operations do besides restarts: they delete tasks of the
 * DLQ, and undo restarts by their new ids. `report` is the settling part of an exchange.
 */
export type Command =
  | { kind: 'enqueue'; tasks: readonly NewTask[] }
  | ({ kind: 'dequeue' } & Dequeue)
  | { kind: 'complete'; items: readonly Completion[] }
  | { kind: 'fail'; items: readonly Failure[] }
  | { kind: 'release'; items: readonly Release[] }
  | { kind: 'report'; items: readonly ReportItem[] }
  | { kind: 'undo'; items: readonly LeaseProof[] }
  | { kind: 'keepalive'; items: readonly Extension[] }
  | { kind: 'lapse' }
  | { kind: 'delete'; ids: readonly number[] }
  | { kind: 'reschedule'; id: number; scheduledAtMs: number }
  | { kind: 'delete-dead'; ids: readonly number[] }
  | { kind: 'restart'; ids: readonly number[]; scheduledAtMs?: number; payload?: unknown }
  | { kind: 'revert'; ids: readonly number[] }
  | { kind: 'prune' }
  | { kind: 'pause'; queue: string }
  | { kind: 'resume'; queue: string };

/** The result of an accepted item; each command sets some of the fields. */
export interface Accepted {
  id: number;
  status: 'ok';
  token?: number;
  attempt?: number;
  leaseExpiresAtMs?: number;
  outcome?: 'retrying' | 'dead';
  scheduledAtMs?: number;
  newId?: number;
  promoted?: number;
  /** The members that the worker may start next (A2, A5). */
  reservedIds?: readonly number[];
  /** Set if an earlier task of the same `dedupKey` stands for the item. */
  deduplicated?: true;
}

/** The result of a refused item, which changes nothing. The codes are those of the API. */
interface Refused {
  id: number;
  status: 'error';
  code:
    | 'task_not_found'
    | 'lease_lost'
    | 'already_settled'
    | 'already_restarted'
    | 'task_not_enqueued'
    | 'conflict';
  outcome?: Settlement['outcome'];
  newId?: number;
}

/** The result of one item. A command returns its results in request order. */
export type ItemResult = Accepted | Refused;

/**
 * Performs a command on the model, in place, at an instant of the database's clock, and returns the results that
 * Spool must return. The model is written from `guarantees.md` alone and shares no code with the engine that it tests.
 */
export function perform(installation: Installation, command: Command, nowMs: number): ItemResult[] {
  switch (command.kind) {
    case 'enqueue':
      return enqueue(installation, command.tasks, nowMs);
    case 'dequeue':
      return dequeue(installation, command, nowMs);
    case 'complete':
      return report(
        installation,
        command.items.map((item) => ({ ...item, verb: 'complete' })),
        nowMs,
      );
    case 'fail':
      return report(
        installation,
        command.items.map((item) => ({ ...item, verb: 'fail' })),
        nowMs,
      );
    case 'release':
      return report(
        installation,
        command.items.map((item) => ({ ...item, verb: 'release' })),
        nowMs,
      );
    case 'undo':
      return report(
        installation,
        command.items.map(({ id, token }) => ({ id, token, verb: 'release' })),
        nowMs,
      );
    case 'report':
      return report(installation, command.items, nowMs);
    case 'keepalive':
      return keepalive(installation, command.items, nowMs);
    case 'lapse':
      return lapse(installation, nowMs);
    case 'delete':
      return deleteTasks(installation, command.ids, nowMs);
    case 'reschedule':
      return reschedule(installation, command, nowMs);
    case 'delete-dead':
      return deleteDead(installation, command.ids, nowMs);
    case 'restart':
      return restart(installation, command, nowMs);
    case 'revert':
      return revert(installation, command.ids, nowMs);
    case 'prune':
      return prune(installation, nowMs);
    case 'pause':
      return setPaused(installation, command.queue, true);
    case 'resume':
      return setPaused(installation, command.queue, false);
  }
}

/** The time by which a newly eligible task is ordered in its queue: now at the earliest if the queue is fair. */
function eligibleTime(installation: Installation, task: Task, nowMs: number): number {
  const isFair = queueNamed(installation, task.queue).ordering === 'fair';
  return isFair ? Math.max(task.scheduledAtMs, nowMs) : task.scheduledAtMs;
}

/**
 * Applies a change and its consequences: an eligible task with an unchanged time keeps its place in its queue, and
 * a thread without members ends (R10). Returns the threads in which a waiting member was promoted.
 */
function applyChange(installation: Installation, nowMs: number, change: () => void): ReadonlySet<string> {
  // The time of each ENQUEUED task that is eligible; null for one that waits.
  const timesBefore = new Map<Task, number | null>();
  for (const task of installation.tasks)
    if (task.state === 'ENQUEUED')
      timesBefore.set(task, isEligible(installation, task) ? task.scheduledAtMs : null);

  change();

  const promotedIn = new Set<string>();
  for (const task of installation.tasks) {
    if (!isEligible(installation, task)) continue;
    const timeBefore = timesBefore.get(task);
    if (timeBefore !== task.scheduledAtMs) task.eligibleAtMs = eligibleTime(installation, task, nowMs);
    if (timeBefore === null && task.thread !== null) promotedIn.add(task.thread);
  }
  installation.lastArrivals = installation.lastArrivals.filter(({ thread }) =>
    installation.tasks.some((task) => task.thread === thread && isLive(task)),
  );
  return promotedIn;
}

/**
 * Applies a batch item by item. The results of a thread with a promoted member name the head after the whole batch
 * as `promoted`.
 */
function applyItems<Item extends { id: number }>(
  installation: Installation,
  items: readonly Item[],
  nowMs: number,
  change: (item: Item) => ItemResult,
): ItemResult[] {
  let results: ItemResult[] = [];
  const promotedIn = applyChange(installation, nowMs, () => {
    results = items.map(change);
  });
  return results.map((result): ItemResult => {
    const thread = installation.tasks.find((task) => task.id === result.id)?.thread ?? null;
    if (result.status === 'error' || thread === null || !promotedIn.has(thread)) return result;
    const head = headOf(installation, thread);
    const isItem = results.some(({ id, status }) => id === head?.id && status === 'ok');
    return head === undefined || isItem ? result : { promoted: head.id, ...result };
  });
}

type Arrival = Pick<
  Task,
  | 'queue'
  | 'thread'
  | 'type'
  | 'payload'
  | 'priority'
  | 'limitKey'
  | 'scheduledAtMs'
  | 'maxAttempts'
  | 'backoff'
> &
  Partial<Task>;

/** Adds a task with the next id, attempt 0 and no lease. */
function arrive(installation: Installation, arrival: Arrival): Task {
  const task: Task = {
    state: 'ENQUEUED',
    eligibleAtMs: arrival.scheduledAtMs,
    attempt: 0,
    lease: null,
    settlements: [],
    endedAtMs: null,
    retainedFromMs: null,
    failures: [],
    firstToken: null,
    restartedFrom: null,
    forwardedFrom: null,
    replacedBy: null,
    ...arrival,
    id: installation.nextId,
  };
  installation.nextId += 1;
  installation.tasks.push(task);
  return task;
}

/** The name of a thread with its scope, so that equal ids in two scopes differ. */
export function threadName(
  installation: Installation,
  queueName: string,
  threadId: string | null,
): string | null {
  if (threadId === null) return null;
  const isOfQueue = queueNamed(installation, queueName).threadScope === 'queue';
  return isOfQueue ? `${queueName}/${threadId}` : `/${threadId}`;
}

/** R4: the later of now and the thread's last arrival without an explicit time. */
function timeOfArrival(installation: Installation, thread: string | null, nowMs: number): number {
  if (thread === null) return nowMs;
  const last = installation.lastArrivals.find((arrival) => arrival.thread === thread);
  if (last === undefined) {
    installation.lastArrivals.push({ thread, atMs: nowMs });
    return nowMs;
  }
  last.atMs = Math.max(last.atMs, nowMs);
  return last.atMs;
}

/** The first task of a key whose window is open; undefined without such a key. */
function firstOfKey(
  installation: Installation,
  { queue, dedupKey }: NewTask,
  nowMs: number,
): number | undefined {
  if (dedupKey === undefined || queueNamed(installation, queue).dedupWindowMs === 0) return undefined;
  const known = installation.dedupKeys.find((one) => one.queue === queue && one.key === dedupKey);
  return known !== undefined && known.expiresAtMs > nowMs ? known.taskId : undefined;
}

/** Opens the window of a task's key, if it has one. */
function openWindow(installation: Installation, item: NewTask, taskId: number, nowMs: number): void {
  const { queue, dedupKey } = item;
  const { dedupWindowMs } = queueNamed(installation, queue);
  if (dedupKey === undefined || dedupWindowMs === 0) return;
  installation.dedupKeys = [
    ...installation.dedupKeys.filter((one) => one.queue !== queue || one.key !== dedupKey),
    { queue, key: dedupKey, taskId, expiresAtMs: nowMs + dedupWindowMs },
  ];
}

/** Enqueues a batch in request order. Each result has the id and the time of the task, or the first task of its key. */
function enqueue(installation: Installation, tasks: readonly NewTask[], nowMs: number): ItemResult[] {
  return tasks.map((item): ItemResult => {
    const first = firstOfKey(installation, item, nowMs);
    if (first !== undefined) return { id: first, status: 'ok', deduplicated: true };
    const queue = queueNamed(installation, item.queue);
    const thread = threadName(installation, item.queue, item.threadId);
    const id = installation.nextId;
    let scheduledAtMs = item.scheduledAtMs ?? nowMs;
    applyChange(installation, nowMs, () => {
      if (item.scheduledAtMs === undefined) scheduledAtMs = timeOfArrival(installation, thread, nowMs);
      const { maxAttempts = queue.maxAttempts, backoff = null, type = null, payload = null } = item;
      arrive(installation, {
        queue: item.queue,
        thread,
        type,
        payload,
        priority: item.priority ?? 5,
        limitKey: item.limitKey ?? null,
        scheduledAtMs,
        maxAttempts,
        backoff,
      });
    });
    openWindow(installation, item, id, nowMs);
    return { id, status: 'ok', scheduledAtMs };
  });
}

/** R9: a dead task becomes a new arrival, once, and keeps what it was sent with. A time before now becomes now. */
function restart(
  installation: Installation,
  request: { ids: readonly number[]; scheduledAtMs?: number; payload?: unknown },
  nowMs: number,
): ItemResult[] {
  return inOrderOfFirstRuns(installation, request.ids, (id): ItemResult => {
    const dead = visibleTask(installation, id);
    if (dead?.state === 'RESTARTED' && dead.replacedBy !== null) {
      return { id, status: 'error', code: 'already_restarted', newId: dead.replacedBy };
    }
    if (dead?.state !== 'DEAD') return { id, status: 'error', code: 'task_not_found' };
    const newId = installation.nextId;
    applyChange(installation, nowMs, () => {
      const { queue, thread, type, priority, limitKey, maxAttempts, backoff } = dead;
      const restarted = arrive(installation, {
        queue,
        thread,
        type,
        payload: request.payload ?? dead.payload,
        priority,
        limitKey,
        maxAttempts,
        backoff,
        scheduledAtMs: Math.max(nowMs, request.scheduledAtMs ?? nowMs),
        restartedFrom: id,
      });
      if (installation.holds.some(({ deadId }) => deadId === id)) {
        restarted.isPinned = true;
        if (restarted.scheduledAtMs === nowMs) restarted.scheduledAtMs = dead.scheduledAtMs;
        endHold(installation, thread);
      }
      dead.firstToken = firstTokenOf(installation, dead);
      dead.state = 'RESTARTED';
      dead.replacedBy = newId;
      dead.retainedFromMs = nowMs;
    });
    return { id, status: 'ok', newId };
  });
}

/**
 * R9: undoes restarts that have not started, by their new ids: the restarted task is removed as if deleted, and the
 * dead task returns to the DLQ unchanged. A task that has started, or whose old record is gone, stays as it is.
 */
function revert(installation: Installation, newIds: readonly number[], nowMs: number): ItemResult[] {
  const items = newIds.map((id) => ({ id }));
  return applyItems(installation, items, nowMs, ({ id }) => {
    const restarted = visibleTask(installation, id);
    const dead = visibleTask(installation, restarted?.restartedFrom ?? 0);
    const hasStarted = restarted?.state !== 'ENQUEUED' || restarted.attempt > 0;
    if (restarted === undefined || hasStarted || dead?.replacedBy !== id)
      return { id, status: 'error', code: 'task_not_found' };
    restarted.state = 'DELETED';
    if (restarted.isPinned) holdAfterDeath(installation, dead);
    dead.state = 'DEAD';
    dead.replacedBy = null;
    dead.retainedFromMs = dead.endedAtMs;
    return { id, status: 'ok' };
  });
}

/** Deletes tasks of the DLQ, and no others. */
function deleteDead(installation: Installation, ids: readonly number[], nowMs: number): ItemResult[] {
  return ids.flatMap((id): ItemResult[] =>
    visibleTask(installation, id)?.state === 'DEAD'
      ? deleteTasks(installation, [id], nowMs)
      : [{ id, status: 'error', code: 'task_not_found' }],
  );
}

/** Deletes the tasks whose retention has ended, with their history. */
function prune(installation: Installation, nowMs: number): ItemResult[] {
  return installation.tasks
    .filter((task) => (retentionEndMs(installation, task) ?? Infinity) < nowMs)
    .map((task): ItemResult => {
      task.state = 'DELETED';
      return { id: task.id, status: 'ok' };
    });
}

function expiry(queue: Queue, startedAtMs: number, wantedMs: number): number {
  return queue.maxRunMs === 0 ? wantedMs : Math.min(wantedMs, startedAtMs + queue.maxRunMs);
}

/** Gives a task to a worker with the next token and counts the attempt (R11). */
function claim(
  installation: Installation,
  task: Task,
  worker: { workerId: string; keepaliveTimeoutMs?: number },
  nowMs: number,
): HeldTask {
  const queue = queueNamed(installation, task.queue);
  const token = installation.nextToken;
  installation.nextToken += 1;
  const timeoutMs = worker.keepaliveTimeoutMs ?? queue.keepaliveTimeoutMs;
  const expiresAtMs = expiry(queue, nowMs, nowMs + timeoutMs);
  const lease = { token, workerId: worker.workerId, startedAtMs: nowMs, expiresAtMs, timeoutMs };
  applyChange(installation, nowMs, () => {
    task.state = 'IN_PROGRESS';
    task.attempt += 1;
    task.lease = lease;
  });
  return { task, lease };
}

/** Claims up to `max` ready tasks of a queue, in its order (R2, R14, R20). It passes other types and saturated keys. */
function dequeue(installation: Installation, request: Dequeue, nowMs: number): ItemResult[] {
  const { queue, max, types } = request;
  const claimed: HeldTask[] = [];
  for (const task of readyTasks(installation, queue, nowMs)) {
    const isWanted = claimed.length < max && (types === undefined || types.includes(task.type));
    if (isWanted && hasSlot(installation, task)) claimed.push(claim(installation, task, request, nowMs));
  }
  const threads = claimed.filter(({ task }) => task.thread !== null).length;
  return claimed.map(({ task, lease }): ItemResult => {
    const { token, expiresAtMs: leaseExpiresAtMs } = lease;
    const result: Accepted = { id: task.id, status: 'ok', token, attempt: task.attempt, leaseExpiresAtMs };
    const reservedIds = reserve(installation, { task, lease }, request, threads);
    return reservedIds.length === 0 ? result : { ...result, reservedIds };
  });
}

/** R12: the held task if the token is current, else the refusal. */
function proveLease(installation: Installation, proof: LeaseProof): HeldTask | Refused {
  const task = visibleTask(installation, proof.id);
  if (task === undefined) return { id: proof.id, status: 'error', code: 'task_not_found' };
  if (task.lease?.token === proof.token) return { task, lease: task.lease };
  const settlement = task.settlements.find(({ token }) => token === proof.token);
  if (settlement !== undefined) {
    return { id: proof.id, status: 'error', code: 'already_settled', outcome: settlement.outcome };
  }
  const holder = holderOf(installation, proof.token);
  const isReserved = holder !== undefined && lineOf(installation, holder).includes(task);
  return { id: proof.id, status: 'error', code: isReserved ? 'conflict' : 'lease_lost' };
}

/** Applies the reports of a call (A3) item by item, so that the second of two equal items is refused. */
function report(installation: Installation, items: readonly ReportItem[], nowMs: number): ItemResult[] {
  const turns = new Map<ReportItem, { lease: Lease; member: Task } | 'conflict'>();
  for (const token of new Set(items.map((item) => item.token))) {
    const holder = holderOf(installation, token);
    if (holder === undefined) continue;
    const line = lineOf(installation, holder);
    const own = items.filter((item) => item.token === token);
    const isAccepted = isInOrder(line, own);
    for (const item of own) {
      const member = line.find(({ id }) => id === item.id);
      if (member === undefined) continue;
      if (!isAccepted) turns.set(item, 'conflict');
      else if (member !== holder.task && own.find(({ id }) => id === item.id) === item)
        turns.set(item, { lease: holder.lease, member });
    }
  }
  return applyItems(installation, items, nowMs, (item) => {
    const turn = turns.get(item);
    if (turn === 'conflict') return { id: item.id, status: 'error', code: turn };
    if (turn !== undefined) passLease(turn.lease, turn.member, nowMs);
    const held = proveLease(installation, item);
    if ('status' in held) return held;
    if (item.verb !== 'running') held.task.lease = null;
    return { id: item.id, status: 'ok', ...applyItem(installation, held, item, nowMs) };
  });
}

function applyItem(
  installation: Installation,
  held: HeldTask,
  item: ReportItem,
  nowMs: number,
): Partial<Accepted> {
  const { task, lease } = held;
  switch (item.verb) {
    case 'complete':
      complete(installation, held, item, nowMs);
      return {};
    case 'fail': {
      const result = failAttempt(installation, task, item, nowMs);
      task.settlements = [...task.settlements, { token: lease.token, outcome: result.outcome }];
      return result;
    }
    case 'release':
      return release(
        installation,
        task,
        item.delayMs === undefined ? task.scheduledAtMs : nowMs + item.delayMs,
      );
    case 'running':
      if (item.handBack === true) delete lease.reservation;
      lease.expiresAtMs = expiry(
        queueNamed(installation, task.queue),
        lease.startedAtMs,
        nowMs + lease.timeoutMs,
      );
      return { leaseExpiresAtMs: lease.expiresAtMs, reservedIds: standingMembers(installation, held, nowMs) };
  }
}

/** Makes a task ENQUEUED again. Its dequeue is not counted (R11). */
function release(installation: Installation, task: Task, scheduledAtMs: number): { scheduledAtMs: number } {
  task.state = 'ENQUEUED';
  task.attempt -= 1;
  if (blocksThread(installation, task)) task.isPinned = true;
  task.scheduledAtMs = scheduledAtMs;
  return { scheduledAtMs };
}

/** Extends leases to now + `extendMs` (default: the timeout of their dequeue), at most to `maxRunMs` after their start. */
function keepalive(installation: Installation, items: readonly Extension[], nowMs: number): ItemResult[] {
  return items.map((item): ItemResult => {
    const held = proveLease(installation, item);
    if ('status' in held) return held;
    const queue = queueNamed(installation, held.task.queue);
    const wantedMs = nowMs + (item.extendMs ?? held.lease.timeoutMs);
    held.lease.expiresAtMs = expiry(queue, held.lease.startedAtMs, wantedMs);
    if (item.progress !== undefined) held.lease.progress = item.progress;
    return { id: item.id, status: 'ok', leaseExpiresAtMs: held.lease.expiresAtMs };
  });
}

/** The delay after a failed attempt, without jitter: at most `maxMs`, never negative. */
export function backoffMs(backoff: Backoff, attempt: number): number {
  const grown =
    backoff.type === 'fixed' ? backoff.initialMs : backoff.initialMs * backoff.factor ** (attempt - 1);
  return Math.max(0, Math.min(backoff.maxMs, Math.round(grown)));
}

/** The delay before the next attempt of a task that fails now, without jitter: by its own backoff or its queue's. */
export function retryDelayMs(installation: Installation, task: Task): number {
  return backoffMs(task.backoff ?? queueNamed(installation, task.queue).backoff, task.attempt);
}

/** R6: routes a dead task by its queue's dead-letter policy. Without a retention it is gone at once. */
function die(installation: Installation, task: Task, nowMs: number): void {
  const { deadLetter: policy, retention } = queueNamed(installation, task.queue);
  task.endedAtMs = nowMs;
  task.retainedFromMs = nowMs;
  holdAfterDeath(installation, task);
  switch (policy.mode) {
    case 'retain':
      task.state = retention.deadMs === 0 ? 'DISCARDED' : 'DEAD';
      return;
    case 'discard':
      task.state = 'DISCARDED';
      return;
    case 'forward': {
      const { type, payload, priority, limitKey } = task;
      const { maxAttempts } = queueNamed(installation, policy.queue);
      const arrival = { queue: policy.queue, thread: null, scheduledAtMs: nowMs, maxAttempts, backoff: null };
      task.state = 'FORWARDED';
      task.replacedBy = arrive(installation, {
        ...arrival,
        type,
        payload,
        priority,
        limitKey,
        forwardedFrom: task.id,
      }).id;
    }
  }
}

/** R5, R6: a failed attempt is retried at now + backoff while attempts are left, else the task is dead. */
function failAttempt(
  installation: Installation,
  task: Task,
  failure: Failure,
  nowMs: number,
): { outcome: 'retrying' | 'dead'; scheduledAtMs?: number } {
  const errorType = failure.errorType ?? 'Error';
  task.firstToken ??= failure.token;
  task.failures = [...task.failures, { attempt: task.attempt, errorType, endedAtMs: nowMs }];
  if (failure.retryable === false || task.attempt >= task.maxAttempts) {
    die(installation, task, nowMs);
    return { outcome: 'dead' };
  }
  task.state = 'ENQUEUED';
  if (blocksThread(installation, task)) task.isPinned = true;
  else delete task.isPinned;
  task.scheduledAtMs = nowMs + (failure.retryAfterMs ?? retryDelayMs(installation, task));
  return { outcome: 'retrying', scheduledAtMs: task.scheduledAtMs };
}

function complete(
  installation: Installation,
  { task, lease }: HeldTask,
  { result }: Completion,
  nowMs: number,
): void {
  const { completedMs } = queueNamed(installation, task.queue).retention;
  task.state = completedMs === 0 ? 'DISCARDED' : 'COMPLETED';
  task.endedAtMs = nowMs;
  task.retainedFromMs = nowMs;
  if (result !== undefined) task.result = result;
  task.settlements = [...task.settlements, { token: lease.token, outcome: 'completed' }];
}

/** R7, A6: ends every lease whose time has passed, in the order of expiry. One without a reservation has failed. */
function lapse(installation: Installation, nowMs: number): ItemResult[] {
  const lapsed = installation.tasks
    .flatMap((task) => {
      const { id, lease } = task;
      return lease !== null && lease.expiresAtMs <= nowMs ? [{ id, task, lease }] : [];
    })
    .sort((left, right) => left.lease.expiresAtMs - right.lease.expiresAtMs || left.id - right.id);
  return applyItems(installation, lapsed, nowMs, ({ id, task, lease }) => {
    task.lease = null;
    if (lease.reservation === undefined) {
      const failure = { id, token: lease.token, errorType: 'KEEPALIVE_LAPSED' };
      return { id, status: 'ok', ...failAttempt(installation, task, failure, nowMs) };
    }
    for (const member of lineOf(installation, { task, lease })) member.isPossiblyRun = true;
    return { id, status: 'ok', ...release(installation, task, task.scheduledAtMs) };
  });
}

/** R8: deletes tasks in any state. The lease ends and the thread advances at once. */
function deleteTasks(installation: Installation, ids: readonly number[], nowMs: number): ItemResult[] {
  const items = ids.map((id) => ({ id }));
  return applyItems(installation, items, nowMs, ({ id }) => {
    const task = visibleTask(installation, id);
    if (task === undefined) return { id, status: 'error', code: 'task_not_found' };
    task.state = 'DELETED';
    task.lease = null;
    return { id, status: 'ok' };
  });
}

/** Gives an ENQUEUED task another time (R3). */
function reschedule(
  installation: Installation,
  request: { id: number; scheduledAtMs: number },
  nowMs: number,
): ItemResult[] {
  const { id, scheduledAtMs } = request;
  const task = visibleTask(installation, id);
  if (task === undefined) return [{ id, status: 'error', code: 'task_not_found' }];
  if (task.state !== 'ENQUEUED') return [{ id, status: 'error', code: 'task_not_enqueued' }];
  applyChange(installation, nowMs, () => {
    task.scheduledAtMs = scheduledAtMs;
  });
  return [{ id, status: 'ok', scheduledAtMs }];
}

/** R14: pauses or resumes a queue. */
function setPaused(installation: Installation, queueName: string, paused: boolean): ItemResult[] {
  queueNamed(installation, queueName).paused = paused;
  return [];
}

/** R24: whether a task that comes back from its worker stays in front. */
function blocksThread(installation: Installation, { thread, queue }: Task): boolean {
  return thread !== null && queueNamed(installation, queue).retryOrder === 'block';
}

function endHold(installation: Installation, thread: string | null): void {
  installation.holds = installation.holds.filter((hold) => hold.thread !== thread);
}

/** R23: a death holds its thread if its queue says so, instead of any other hold. */
function holdAfterDeath(installation: Installation, { id, thread, queue }: Task): void {
  if (thread === null || queueNamed(installation, queue).onDeath !== 'hold') return;
  endHold(installation, thread);
  installation.holds = [...installation.holds, { thread, deadId: id }];
}

/** R22: holds or releases a thread, with or without members. The hold of a death is not replaced. */
export function setHeld(installation: Installation, thread: string, isHeld: boolean, nowMs: number): void {
  applyChange(installation, nowMs, () => {
    if (!isHeld) endHold(installation, thread);
    else if (installation.holds.every((hold) => hold.thread !== thread))
      installation.holds = [...installation.holds, { thread, deadId: null }];
  });
}
