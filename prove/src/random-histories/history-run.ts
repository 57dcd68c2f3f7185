import { setTimeout as pause } from 'node:timers/promises';
import type { OperationTask, TaskDetail, TaskSummary } from '@spool/contracts';
import { threadName } from '@spool/oracle/enqueue.js';
import { tasksToExpire } from '@spool/oracle/expiry.js';
import { firstTokenOfDead } from '@spool/oracle/first-runs.js';
import { isHeldByDeath, setHeld, skipDeath } from '@spool/oracle/holds.js';
import {
  headOf,
  isExpiredAt,
  phaseOf,
  queueNamed,
  retentionEndMs,
  type Task,
} from '@spool/oracle/installation.js';
import { changeOverride } from '@spool/oracle/overrides.js';
import { perform } from '@spool/oracle/model.js';
import { isOutdated } from '@spool/oracle/superseding.js';
import { SteppedClock } from '@spool/test-bed/machine.js';
import { findRestartDisorder, restartsIn } from '../checker/replay.js';
import { ApiReader, RecordingClient, usualErrorType } from '../traffic/clients.js';
import {
  compareLists,
  compareResponse,
  compareTimes,
  type CompletedOperation,
  findDetailDifferences,
  type FollowUpInstants,
  ModelWorld,
  performOnModel,
  readFollowUpInstants,
} from './comparison.js';
import { awaitExpiries } from './expiry-comparison.js';
import { type Entry, nowMs, setClock } from '../history.js';
import { awaitClosings, closeJoin, deleteJoin, findJoinDifferences, openJoin } from './join-comparison.js';
import type { Action, OperationFilter, RandomCommand } from './random-commands.js';
import { retryNow } from './retry-comparison.js';

/** No command is sent while a task is about to come due or a lease to lapse, so that its result is determined. */
const guardMs = 250;
const settleMs = 5;
const lapseTimeoutMs = 10_000;
/** An operation takes this time at the longest. */
const operationTimeoutMs = 15_000;
const operationGuardMs = 1_000;
/** A restarted or forwarded task is listed this time after its arrival at the latest. */
const arrivalTimeoutMs = operationTimeoutMs;
/** Counts are at most 5 s old. */
const countsTimeoutMs = 8_000;

/** The result of a history. `too-slow` means that a task came due during a call, so that the comparison is void. */
export type RunResult =
  | { readonly kind: 'agreed' | 'too-slow' }
  | { readonly kind: 'different'; readonly log: readonly string[]; readonly differences: readonly string[] };

/** Whether a task came due or a lease lapsed in a span of time. */
const isCrossed = (boundaries: readonly number[], [fromMs, untilMs]: readonly [number, number]): boolean =>
  boundaries.some((timeMs) => timeMs > fromMs && timeMs <= untilMs + settleMs);

/** Waits until a condition holds, and returns whether it does. */
export const eventually = async (timeoutMs: number, condition: () => Promise<boolean>): Promise<boolean> => {
  for (const deadlineMs = performance.now() + timeoutMs; performance.now() < deadlineMs; await pause(20))
    if (await condition()) return true;
  return false;
};

const isCovered = (task: Task, { queue, type, errorType, threadId, ids }: OperationFilter): boolean => {
  const lastError = task.hasExpired === true ? 'EXPIRED' : (task.failures.at(-1)?.errorType ?? 'Error');
  return (
    task.state === 'DEAD' &&
    (queue === undefined || task.queue === queue) &&
    (type === undefined || task.type === type) &&
    (errorType === undefined || (lastError === 'Error' ? usualErrorType : lastError) === errorType) &&
    (threadId === undefined || task.thread?.slice(task.thread.indexOf('/') + 1) === threadId) &&
    (ids === undefined || ids.includes(task.id))
  );
};

const sortedText = (values: Iterable<number>): string =>
  [...values].toSorted((one, other) => one - other).join();

const withWorker = (action: Action, workerId: string): Action =>
  action.kind === 'call' && action.request.claim !== null
    ? { ...action, request: { ...action.request, claim: { ...action.request.claim, workerId } } }
    : action;

/** Runs one history on the service and on the model, one command after the other. */
export class HistoryRun {
  private readonly world: ModelWorld;
  private readonly log: string[] = [];
  /** By task, because a forwarded task has a wrong id until its own is known. */
  private readonly confirmed = new WeakSet<Task>();
  /** Set when jobs of the service raced, or a task joined a fair queue at an instant that nothing records. */
  private isOrderUnknown = false;

  constructor(
    prefix: string,
    private readonly client: RecordingClient,
    private readonly reader: ApiReader,
    private readonly clock: SteppedClock | null,
  ) {
    this.world = new ModelWorld(prefix);
  }

  /** The tasks that were discarded at their end, or deleted by an operation. */
  get discardedIds(): number[] {
    const { model, operations } = this.world;
    const deleted = operations
      .filter(({ action }) => action === 'delete')
      .flatMap(({ newIds }) => [...newIds.keys()]);
    return [...model.tasks.flatMap(({ id, state }) => (state === 'DISCARDED' ? [id] : [])), ...deleted];
  }

  /** The tasks that a lapse or an expiry may discard later, and those that are kept for a short time. */
  get possiblyDiscardedIds(): number[] {
    const { model } = this.world;
    return model.tasks.flatMap((task) =>
      task.lease !== null || task.expiresAtMs !== undefined || retentionEndMs(model, task) !== null
        ? [task.id]
        : [],
    );
  }

  /** The tasks whose retention has ended or ends soon, which the service must delete. */
  get expiring(): readonly { readonly id: number; readonly endMs: number }[] {
    return [...this.world.expired].map(([id, { endMs }]) => ({ id, endMs }));
  }

  async run(commands: readonly RandomCommand[]): Promise<RunResult> {
    for (const { name, paused: _paused, ...configuration } of this.world.model.queues)
      await this.reader.putQueue(name, configuration);
    for (const command of commands) {
      this.world.noteExpired();
      const differences = await this.step(command);
      if (differences === 'too-slow' || this.isOrderUnknown) return { kind: 'too-slow' };
      if (differences.length > 0) return { kind: 'different', log: this.log, differences };
    }
    return await this.compareEnd();
  }

  /** Compares at the end what takes a call for each task or queue: details, outcomes of operations, counts. */
  private async compareEnd(): Promise<RunResult> {
    await this.untilQuiet(operationGuardMs);
    const fromMs = nowMs();
    const before = this.boundaries();
    const differences = [
      ...(await findDetailDifferences(this.world, this.reader)),
      ...(await this.findOperationDifferences()),
      ...(await this.findCountDifferences()),
    ];
    if (this.isOrderUnknown || isCrossed(before, [fromMs, nowMs()])) return { kind: 'too-slow' };
    return differences.length === 0 ? { kind: 'agreed' } : { kind: 'different', log: this.log, differences };
  }

  private async findOperationDifferences(): Promise<string[]> {
    const differences: string[] = [];
    for (const { id, newIds } of this.world.operations.filter(({ action }) => action === 'restart'))
      for (const { id: oldId, newId, outcome } of await this.reader.operationTasks(id)) {
        if (newId === null || newIds.get(Number(oldId)) !== Number(newId)) continue;
        const expected = this.outcomeOf(Number(newId));
        if (expected !== outcome)
          differences.push(
            `the restart of task ${oldId} by operation ${id} is ${outcome}, the model says ${expected}`,
          );
      }
    return differences;
  }

  /** The outcome of a restarted task. */
  private outcomeOf(newId: number): OperationTask['outcome'] {
    const task = this.world.model.tasks.find(({ id }) => id === newId);
    if (this.world.undoneIds.has(newId)) return 'undone';
    if (task?.state === 'ENQUEUED' || task?.state === 'IN_PROGRESS') return 'restarted';
    if (task?.endedAtMs === null) return 'removed';
    return task?.settlements.at(-1)?.outcome === 'completed' ? 'passed' : 'failed_again';
  }

  private countsOf(queue: string): string {
    const { model } = this.world;
    const phases = { ready: 0, scheduled: 0, backoff: 0, waiting: 0 };
    // The tasks of a paused queue count as if it were not paused.
    const unpaused = { ...model, queues: model.queues.map((one) => ({ ...one, paused: false })) };
    const tasks = model.tasks.filter((task) => task.queue === queue);
    for (const task of tasks.filter(({ state }) => state === 'ENQUEUED')) {
      const phase = phaseOf(unpaused, task, nowMs());
      if (phase !== 'paused') phases[phase] += 1;
    }
    const inState = (wanted: Task['state']): number =>
      tasks.filter(({ id, state }) => state === wanted && !this.world.expired.has(id)).length;
    return JSON.stringify({ ...phases, inProgress: inState('IN_PROGRESS'), dead: inState('DEAD') });
  }

  private async findCountDifferences(): Promise<string[]> {
    const differences: string[] = [];
    for (const queue of this.world.queueNames) {
      const hasExpiredDead = this.world.model.tasks.some(
        ({ id, state, queue: own }) => own === queue && state === 'DEAD' && this.world.expired.has(id),
      );
      if (hasExpiredDead) continue;
      const expected = this.countsOf(queue);
      let reported = '';
      const agree = await eventually(countsTimeoutMs, async () => {
        const { completed: _completed, ...counts } = await this.reader.counts(queue);
        reported = JSON.stringify(counts);
        return reported === expected;
      });
      if (!agree) differences.push(`the counts of ${queue} are ${reported}, the model says ${expected}`);
    }
    return differences;
  }

  private async step({ name, toAction }: RandomCommand): Promise<readonly string[] | 'too-slow'> {
    const action = withWorker(toAction(this.world), this.world.workerId);
    const isLong = action.kind === 'operate' || action.kind === 'undo' || action.kind === 'retry-now';
    await this.untilQuiet(isLong ? operationGuardMs : guardMs, action);
    if (this.isOrderUnknown) return 'too-slow';
    const fromMs = nowMs();
    const before = this.boundaries(action);
    const differences = await this.perform(name, action);
    // A dequeue that waits gets what comes due meanwhile, and a step of the clock is meant to cross boundaries.
    const crosses =
      action.kind === 'step-clock' ||
      (action.kind === 'call' && action.request.claim !== null && action.request.claim.waitMs > 0);
    if (!crosses && isCrossed(before, [fromMs, nowMs()])) return 'too-slow';
    if (differences.length > 0) return differences;
    if (crosses) await this.untilQuiet();
    const quietMs = nowMs();
    await this.awaitJobs(quietMs);
    const listedFromMs = nowMs();
    const listed = await this.list();
    const ofJoins = await findJoinDifferences(this.world, this.reader);
    const arrived = this.adoptArrivals(listed);
    this.world.noteExpired();
    const span = [listedFromMs, nowMs()] as const;
    if (isCrossed(this.boundaries(), [quietMs, span[1]])) return 'too-slow';
    await pause(settleMs);
    return [...arrived, ...ofJoins, ...compareLists(this.world, listed, span)];
  }

  private async perform(name: string, action: Action): Promise<readonly string[]> {
    switch (action.kind) {
      case 'configure':
        return await this.configure(name, action);
      case 'operate':
        return await this.operate(name, action);
      case 'hold':
        return await this.hold(name, action);
      case 'override':
        this.log.push(`${name} of ${action.queue}`);
        changeOverride(this.world.model, { queue: action.queue, limitKey: action.limitKey }, action.change);
        await this.reader.changeOverride(action.queue, action.limitKey, action.change);
        return [];
      case 'open-join':
        this.log.push(`${name}: ${JSON.stringify(action.request)}`);
        await openJoin(this.world, this.reader, action.request);
        return [];
      case 'delete-join':
        this.log.push(name);
        await deleteJoin(this.world, this.reader, action.choice);
        return [];
      case 'close-join':
        this.log.push(name);
        await closeJoin(this.world, this.reader, action.choice);
        return [];
      case 'retry-now':
        this.log.push(`${name}: ${JSON.stringify(action.filter)}`);
        return await retryNow(this.world, this.reader, action.filter);
      case 'undo':
        return await this.undo(action.choice);
      case 'step-clock':
        this.log.push(name);
        this.clock?.step(action.byMs);
        setClock(this.clock?.offsetMs);
        return [];
      case 'call':
        return await this.call(name, action.request);
    }
  }

  private async configure(
    name: string,
    { queue: queueName, change }: Extract<Action, { kind: 'configure' }>,
  ): Promise<readonly string[]> {
    this.log.push(`${name} of ${queueName}: ${JSON.stringify(change)}`);
    const queue = this.world.model.queues.find((one) => one.name === queueName);
    if (queue === undefined) return [];
    // E4: an expired task that waits for its turn follows new settings only within a minute.
    const waiting = this.world.model.tasks.filter(
      (task) => task.queue === queueName && task.state === 'ENQUEUED',
    );
    if (waiting.some((task) => isExpiredAt(task, nowMs()))) return [];
    Object.assign(queue, change);
    const { name: _name, paused: _paused, ...configuration } = queue;
    await this.reader.putQueue(queueName, configuration);
    return [];
  }

  private async hold(
    name: string,
    { queue, threadId, isHeld }: Extract<Action, { kind: 'hold' }>,
  ): Promise<readonly string[]> {
    const { model } = this.world;
    this.log.push(`${name}: ${threadId} of ${queue}`);
    const thread = threadName(model, queue, threadId) ?? '';
    if (!isHeld && isHeldByDeath(model, thread)) {
      skipDeath(model, thread, Math.floor(nowMs()));
      await this.reader.skipDeath(queue, threadId);
      return [];
    }
    setHeld(model, thread, isHeld, Math.floor(nowMs()));
    await this.reader.setHeld(queue, threadId, isHeld);
    return [];
  }

  private async call(
    name: string,
    request: Extract<Action, { kind: 'call' }>['request'],
  ): Promise<readonly string[]> {
    if (request.queue === null && request.items.length === 0) return [];
    const entry = await this.client.call(request);
    const { queueCommand, ...rest } = entry.request;
    this.log.push(
      `${name}: ${JSON.stringify(queueCommand ?? rest)} was answered ${JSON.stringify(entry.response)}`,
    );
    if (entry.response === null) return [`the call ended with ${entry.status} (${entry.reason})`];
    for (const { id, token } of entry.response.claimed.flatMap((task) => [task, ...(task.reservation ?? [])]))
      this.world.leases.push({ id, token });
    return this.compare(entry, await readFollowUpInstants(this.world, entry, this.reader));
  }

  private compare(entry: Entry, instants: FollowUpInstants): string[] {
    const { model } = this.world;
    const { request, response } = entry;
    const disorder = this.findDisorder(restartsIn(request.items, response?.results ?? []));
    this.fixFirstTokens(restartsIn(request.items, response?.results ?? []));
    const expected = performOnModel(this.world, entry, instants);
    const times = compareTimes(model, entry, expected);
    this.adjustExpiries(entry);
    if (response === null) return [];
    const waitMs = request.claim?.waitMs ?? 0;
    const isMissed = waitMs > 0 && response.claimed.length === 0;
    return [
      ...(disorder === null ? [] : [disorder]),
      ...(isMissed ? [`nothing was handed out within ${waitMs} ms although a task came due`] : []),
      ...compareResponse(model, response, expected),
      ...times,
    ];
  }

  /** The model restarts the items of a call one by one, but a task that never ran gets its token from all of them (R29). */
  private fixFirstTokens(restarts: readonly { readonly id: number }[]): void {
    const { model } = this.world;
    for (const task of model.tasks)
      if (restarts.some(({ id }) => id === task.id)) task.firstToken ??= firstTokenOfDead(model, task);
  }

  private findDisorder(restarts: Parameters<typeof findRestartDisorder>[1]): string | null {
    return findRestartDisorder(this.world.model, restarts, (id) => this.world.expired.has(id));
  }

  /** Restarts or deletes dead tasks by an operation, and waits until it has ended. */
  private async operate(
    name: string,
    { action, filter }: Extract<Action, { kind: 'operate' }>,
  ): Promise<readonly string[]> {
    const { model, expired } = this.world;
    const ids = filter.ids?.map(String);
    if (ids?.length === 0 || model.tasks.some((task) => isCovered(task, filter) && expired.has(task.id)))
      return [];
    const isLeftOut = (task: Task): boolean =>
      action === 'restart' && ids === undefined && isOutdated(model, task);
    const covered = model.tasks.filter((task) => isCovered(task, filter) && !isLeftOut(task));
    const body = { action, filter: { ...filter, ...(ids === undefined ? {} : { ids }) } };
    const { id } = await this.reader.createOperation(body);
    const hasEnded = await eventually(operationTimeoutMs, async () => {
      const { state } = await this.reader.operation(id);
      return state === 'completed' || state === 'failed';
    });
    if (!hasEnded) return [`operation ${id} does not end`];
    const tasks = await this.reader.operationTasks(id);
    this.log.push(`${name}: ${JSON.stringify(body)} led to ${JSON.stringify(tasks)}`);
    const processed = tasks.filter(
      ({ outcome }) => outcome === (action === 'delete' ? 'deleted' : 'restarted'),
    );
    const [actual, wanted] = [
      sortedText(processed.map((task) => Number(task.id))),
      sortedText(covered.map((task) => task.id)),
    ];
    if (actual !== wanted) return [`operation ${id} did ${actual || 'nothing'}, the model says ${wanted}`];
    const newIds = new Map(processed.map((task) => [Number(task.id), Number(task.newId ?? 0)]));
    this.world.operations.push({ id, action, newIds });
    return await this.performOperation({ id, action, newIds });
  }

  private async performOperation({ id, action, newIds }: CompletedOperation): Promise<string[]> {
    const { model } = this.world;
    const atMs = Math.floor(nowMs());
    const pairs = [...newIds].map(([oldId, newId]) => ({ id: oldId, newId }));
    if (action === 'delete') perform(model, { kind: 'delete-dead', ids: [...newIds.keys()] }, atMs);
    const disorder = action === 'delete' ? null : this.findDisorder(pairs);
    for (const pair of action === 'delete' ? [] : pairs.toSorted((one, other) => one.newId - other.newId)) {
      model.nextId = pair.newId;
      perform(model, { kind: 'restart', ids: [pair.id] }, atMs);
    }
    const { total, done, failed } = await this.reader.operation(id);
    const isCounted = total === newIds.size && done === total && failed === 0;
    return [
      ...(disorder === null ? [] : [disorder]),
      ...(isCounted ? [] : [`operation ${id} counts ${done} of ${total} done and ${failed} failed`]),
    ];
  }

  /** Undoes an earlier restart by an operation, and waits until it is undone (R9). */
  private async undo(choice: number): Promise<readonly string[]> {
    const restarts = this.world.operations.filter(({ action }) => action === 'restart');
    const operation = restarts[choice % Math.max(1, restarts.length)];
    if (operation === undefined) return [];
    const { id, newIds } = operation;
    if ([...newIds].some((pair) => pair.some((taskId) => this.world.expired.has(taskId)))) return [];
    await this.reader.undoOperation(id);
    const isUndone = await eventually(
      operationTimeoutMs,
      async () => (await this.reader.operation(id)).undo === 'completed',
    );
    if (!isUndone) return [`the undo of operation ${id} does not end`];
    const results = perform(
      this.world.model,
      { kind: 'revert', ids: [...newIds.values()] },
      Math.floor(nowMs()),
    );
    for (const result of results) if (result.status === 'ok') this.world.undoneIds.add(result.id);
    const undone = (await this.reader.operationTasks(id)).filter(({ outcome }) => outcome === 'undone');
    this.log.push(`undo: operation ${id} led to ${JSON.stringify(undone)}`);
    const [actual, wanted] = [
      sortedText(undone.map(({ newId }) => Number(newId))),
      sortedText([...newIds.values()].filter((newId) => this.world.undoneIds.has(newId))),
    ];
    return actual === wanted
      ? []
      : [`R9: operation ${id} undid ${actual || 'nothing'}, the model says ${wanted || 'nothing'}`];
  }

  /** Takes over the expiry of extended leases, because the instant of a keepalive is not known otherwise. */
  private adjustExpiries({ request, response }: Entry): void {
    for (const [index, item] of request.items.entries()) {
      const { leaseExpiresAtMs } = response?.results[index] ?? {};
      const lease = this.world.model.tasks.find(({ id }) => id === item.id)?.lease;
      if (leaseExpiresAtMs !== undefined && lease !== null && lease !== undefined)
        lease.expiresAtMs = leaseExpiresAtMs;
    }
  }

  private async list(): Promise<TaskSummary[]> {
    const lists = await Promise.all(this.world.queueNames.map((queue) => this.reader.tasks(queue)));
    return lists.flat();
  }

  /** Takes over the ids of forwarded tasks and the times of forwarded and restarted ones, which no response reports. */
  private adoptArrivals(listed: readonly TaskSummary[]): string[] {
    const { model, restartTimes } = this.world;
    const differences: string[] = [];
    for (const task of model.tasks) {
      const isReported = task.restartedFrom === null && task.forwardedFrom === null;
      if (isReported || this.confirmed.has(task)) continue;
      const found = listed.find(({ id, deadLetter }) =>
        task.forwardedFrom === null
          ? Number(id) === task.id
          : Number(deadLetter?.taskId) === task.forwardedFrom,
      );
      if (found === undefined) continue;
      const source = model.tasks.find(({ id }) => id === task.forwardedFrom);
      task.id = Number(found.id);
      if (source !== undefined) source.replacedBy = task.id;
      const arrivedAtMs = Date.parse(found.enqueuedAt);
      task.scheduledAtMs = Math.max(arrivedAtMs, restartTimes.get(task.id) ?? arrivedAtMs);
      const dead = model.tasks.find(({ id }) => task.isPinned && id === task.restartedFrom);
      if (dead !== undefined && task.scheduledAtMs === arrivedAtMs)
        task.scheduledAtMs = Math.min(dead.scheduledAtMs, arrivedAtMs);
      const isFair = queueNamed(model, task.queue).ordering === 'fair';
      task.eligibleAtMs = Math.max(task.scheduledAtMs, isFair ? arrivedAtMs : 0);
      if (Math.abs(arrivedAtMs - nowMs()) > arrivalTimeoutMs)
        differences.push(`task ${task.id} arrived at ${found.enqueuedAt}`);
      this.confirmed.add(task);
      model.nextId = Math.max(model.nextId, task.id + 1);
    }
    model.tasks.sort((left, right) => left.id - right.id);
    return differences;
  }

  /** The instants at which tasks come due and leases lapse, and the keys and reservations that a call concerns end. */
  private boundaries(action?: Action): number[] {
    const { model } = this.world;
    const namesMember =
      action?.kind === 'call' && action.request.items.some(({ verb }) => verb === 'running');
    const ofTasks = model.tasks.flatMap(({ state, eligibleAtMs, scheduledAtMs, expiresAtMs = 0, lease }) => {
      if (lease !== null)
        return [
          lease.expiresAtMs,
          expiresAtMs,
          ...(namesMember && lease.reservation ? [lease.reservation.untilMs] : []),
        ];
      return state === 'ENQUEUED' ? [eligibleAtMs, scheduledAtMs, expiresAtMs] : [];
    });
    const { sent = [], items = [] } = action?.kind === 'call' ? action.request : {};
    const followUps = items.flatMap((item) => (item.verb === 'complete' ? (item.followUps ?? []) : []));
    const keys = [...sent, ...followUps].flatMap(({ dedupKey }) => dedupKey ?? []);
    const ofKeys = model.dedupKeys.filter(({ key }) => keys.includes(key));
    return [...ofTasks, ...ofKeys.map(({ expiresAtMs }) => expiresAtMs)];
  }

  /** Waits until no task is about to come due and no lease to lapse, and all expired leases have lapsed. */
  private async untilQuiet(forMs = guardMs, action?: Action): Promise<void> {
    for (;;) {
      const soon = this.boundaries(action).filter(
        (timeMs) => timeMs > nowMs() - settleMs && timeMs < nowMs() + forMs,
      );
      if (soon.length === 0) break;
      await pause(Math.max(...soon) - nowMs() + 2 * settleMs);
    }
    const lapsing = this.world.model.tasks.filter(
      ({ lease }) => lease !== null && lease.expiresAtMs < nowMs(),
    );
    const isExpiring = tasksToExpire(this.world.model, nowMs()).length > 0;
    // Two jobs of the service do these, in either order.
    if (isExpiring && lapsing.length > 0) this.isOrderUnknown = true;
    if (lapsing.length > 0) await this.performLapses(lapsing);
    else if (isExpiring) await this.performExpiries(forMs, action);
  }

  private async performExpiries(forMs: number, action?: Action): Promise<void> {
    const fromMs = nowMs();
    await this.awaitJobs(fromMs);
    this.adoptArrivals(await this.list());
    if (isCrossed(this.boundaries(), [fromMs, nowMs()])) this.isOrderUnknown = true;
    await this.untilQuiet(forMs, action);
  }

  /** Waits for what the service does by itself: it removes expired tasks, and closes joins. */
  private async awaitJobs(atMs: number): Promise<void> {
    if (!(await awaitExpiries(this.world, this.reader, atMs))) this.isOrderUnknown = true;
    await awaitClosings(this.world, this.reader);
  }

  private async performLapses(lapsing: readonly Task[]): Promise<void> {
    const ended = await Promise.all(lapsing.map(async (task) => ({ task, atMs: await this.lapseOf(task) })));
    for (const { task, atMs } of ended.sort((left, right) => left.atMs - right.atMs)) {
      const others = lapsing.filter((other) => other !== task && other.lease !== null);
      const leases = others.map(({ lease }) => lease);
      for (const other of others) other.lease = null;
      const { model } = this.world;
      const isRecorded = task.lease?.reservation === undefined;
      perform(model, { kind: 'lapse' }, atMs);
      const head = isRecorded ? undefined : headOf(model, task.thread ?? '');
      if (head !== undefined && queueNamed(model, head.queue).ordering === 'fair') this.isOrderUnknown = true;
      for (const [index, other] of others.entries()) other.lease = leases[index] ?? null;
      this.log.push(`the lease of task ${task.id} lapsed at ${atMs}`);
    }
    await this.awaitJobs(nowMs());
    this.adoptArrivals(await this.list());
    // Another lease may have expired while these were awaited.
    const hasExpired = this.world.model.tasks.some(
      (task) => task.lease !== null && task.lease.expiresAtMs < nowMs() && !lapsing.includes(task),
    );
    const isSoon = this.boundaries().some(
      (timeMs) => timeMs < nowMs() + guardMs && timeMs > nowMs() - settleMs,
    );
    if (hasExpired || isSoon) await this.untilQuiet();
  }

  /** Waits for the recorded lapse of a lease. A task that no longer exists was discarded, at no known time. */
  private async lapseOf({ id, attempt, lease }: Task): Promise<number> {
    const lapsesAtMs = lease?.expiresAtMs ?? 0;
    for (const deadlineMs = performance.now() + lapseTimeoutMs; performance.now() < deadlineMs;) {
      const task: TaskDetail | null = await this.reader.task(id);
      if (task === null || (lease?.reservation !== undefined && task.state === 'ENQUEUED')) return lapsesAtMs;
      const last = task.history.findLast((one) => one.attempt === attempt && one.outcome === 'lapsed');
      if (last?.endedAt !== undefined && last.endedAt !== null) return Date.parse(last.endedAt);
      await pause(30);
    }
    throw new Error(`The lease of task ${id} does not lapse.`);
  }
}
