import { setTimeout as pause } from 'node:timers/promises';
import type { Backoff, QueueSettings } from '@spool/oracle/installation.js';
import { BurstTraffic, deletedQueue, teamQueues } from './burst-traffic.js';
import { checkHistory } from '../checker/check-history.js';
import {
  collectEvidence,
  collectLineage,
  entriesOfOperations,
  type OperationRecord,
  readFinalStates,
} from '../checker/evidence.js';
import { checkPromisedLeases } from '../checker/lease-checks.js';
import { checkDeletedQueue, checkQueues, checkRefusals } from '../checker/queue-checks.js';
import { ApiReader, RecordingClient } from './clients.js';
import {
  type ClaimedTask,
  type ClaimRequest,
  countEntries,
  type Entry,
  type Finding,
  type Item,
  latenciesOf,
  markerOf,
  nowMs,
  type SentTask,
} from '../history.js';
import type { Installation } from '../installation.js';
import { Random } from '../random.js';
import { checkSchedules, prepareSchedules } from './scheduled-traffic.js';
import { goesOn, type Stage, type StageResult } from '../stage.js';
import { hourMs, minuteMs } from '../time.js';

/** The queues of the traffic, for service and model. A thread has members in all but `own`, which has its own threads. */
export const trafficQueues: readonly QueueSettings[] = [
  {
    name: 'plain',
    maxAttempts: 3,
    backoff: { type: 'fixed', initialMs: 20, factor: 1, maxMs: 20 },
    keepaliveTimeoutMs: 5_000,
    maxRunMs: 6_000,
  },
  {
    name: 'fair',
    maxAttempts: 2,
    backoff: { type: 'exponential', initialMs: 10, factor: 2, maxMs: 40 },
    keepaliveTimeoutMs: 5_000,
    ordering: 'fair',
  },
  {
    name: 'own',
    maxAttempts: 2,
    backoff: { type: 'exponential', initialMs: 15, factor: 3, maxMs: 30 },
    keepaliveTimeoutMs: 5_000,
    threadScope: 'queue',
  },
  {
    name: 'forwarding',
    maxAttempts: 2,
    backoff: { type: 'fixed', initialMs: 25, factor: 1, maxMs: 25 },
    keepaliveTimeoutMs: 5_000,
    deadLetter: { mode: 'forward', queue: 'plain' },
  },
];

/** The names of these queues. */
const trafficQueueNames: readonly string[] = trafficQueues.map(({ name }) => name);

/** A random one of these queues, mostly one whose threads span queues. */
export const randomQueue = (random: Random): string =>
  random.pick(['plain', 'plain', 'fair', 'fair', 'own', 'forwarding']) ?? 'plain';

/** The amount of traffic. */
interface TrafficPlan {
  readonly producers: number;
  readonly workers: number;
  readonly operators: number;
  /** The number of threads that get new members at one time. They change, which bounds the size of each history. */
  readonly concurrentThreads: number;
  readonly threadLifetimeMs: number;
  /** The number of live tasks at which producers wait. */
  readonly maxLive: number;
  /** Whether {@link BurstTraffic} runs beside the other clients. */
  readonly hasBursts: boolean;
}

/** Traffic with every kind of call, dense enough for concurrent calls on one thread. */
export const denseTraffic: TrafficPlan = {
  producers: 3,
  workers: 8,
  operators: 2,
  concurrentThreads: 10,
  threadLifetimeMs: 2_500,
  maxLive: 120,
  hasBursts: true,
};

/** Denser traffic on fewer threads, which shows a bug sooner. */
export const controlTraffic: TrafficPlan = {
  ...denseTraffic,
  concurrentThreads: 5,
  threadLifetimeMs: 2_000,
  maxLive: 80,
  hasBursts: false,
};

/** Nothing but calls that share transactions across queues. */
export const onlyBursts: TrafficPlan = { ...denseTraffic, producers: 0, workers: 0, operators: 0 };

const maxRemembered = 200;

const push = <Element>(items: Element[], item: Element): void => {
  items.push(item);
  if (items.length > maxRemembered) items.shift();
};

/** The tasks and holds that the clients of one installation share, so that operators can act on them. */
class TrafficState {
  readonly recentIds: number[] = [];
  readonly deadIds: number[] = [];
  readonly recentHolds: ClaimedTask[] = [];
  /** Holds of tasks that were claimed again later, the latest last. */
  readonly supersededHolds: ClaimedTask[] = [];
  readonly operationIds: string[] = [];
  /** The findings of clients that read their own tasks. */
  readonly findings: Finding[] = [];
  /** The approximate number of live tasks. */
  live = 0;
  private markers = 0;

  /** A unique payload. */
  newMarker(): string {
    this.markers += 1;
    return markerOf(`m${this.markers}`);
  }

  addTask(id: number): void {
    push(this.recentIds, id);
    this.live += 1;
  }

  addHold(claimed: ClaimedTask): void {
    const before = this.recentHolds.findLast(({ id }) => id === claimed.id);
    if (before !== undefined) push(this.supersededHolds, before);
    push(this.recentHolds, claimed);
  }

  /** An earlier hold of a task that was claimed again. */
  supersededHoldOf(id: number): ClaimedTask | undefined {
    return this.supersededHolds.findLast((hold) => hold.id === id);
  }

  removeTask(): void {
    this.live -= 1;
  }

  moveToDead(id: number): void {
    push(this.deadIds, id);
    this.live -= 1;
  }
}

const maxRepeats = 2;
const backoffs: readonly Backoff[] = [
  { type: 'fixed', initialMs: 35, factor: 1, maxMs: 35 },
  { type: 'exponential', initialMs: 50, factor: 2, maxMs: 80 },
];

/**
 * Enqueues tasks into a few threads, with past, present and future times, one by one and in batches. Some are sent
 * twice, with the same key.
 */
class Producer {
  constructor(
    private readonly client: RecordingClient,
    private readonly random: Random,
    private readonly state: TrafficState,
    private readonly plan: TrafficPlan,
  ) {}

  /** Sends one call. */
  async act(): Promise<void> {
    if (this.state.live >= this.plan.maxLive) {
      await pause(5);
      return;
    }
    const size = this.random.happens(25) ? this.random.between(2, 6) : 1;
    const sent = Array.from({ length: size }, () => this.newTask());
    const queue = randomQueue(this.random);
    if (this.random.happens(15)) await this.sendRepeatedly(queue, sent);
    else this.addTasks(await this.client.enqueue(queue, sent));
    await pause(this.random.between(0, 10));
  }

  /** Sends tasks with keys, to two replicas at once or one after the other, and again until there is a response. */
  private async sendRepeatedly(queue: string, tasks: readonly SentTask[]): Promise<void> {
    const sent = tasks.map((task) => ({ ...task, dedupKey: task.marker }));
    const send = async (): Promise<boolean> => {
      const entry = await this.client.enqueue(queue, sent);
      this.addTasks(entry);
      return entry.status === 'answered';
    };
    const answered = await Promise.all(this.random.happens(50) ? [send(), send()] : [send()]);
    for (let times = 0; times < maxRepeats && !answered.includes(true); times += 1)
      answered.push(await send());
    if (answered.length === 1) await send();
  }

  private addTasks({ response }: Entry): void {
    for (const { id, deduplicated } of response?.enqueued ?? [])
      if (deduplicated !== true) this.state.addTask(id);
  }

  private newTask(): SentTask {
    const { random } = this;
    const generation = Math.floor(nowMs() / this.plan.threadLifetimeMs) % 1_000_000;
    const threadId = random.happens(12)
      ? null
      : `t${generation}-${random.between(1, this.plan.concurrentThreads)}`;
    return {
      marker: this.state.newMarker(),
      threadId,
      ...this.time(),
      ...(random.happens(20) ? { maxAttempts: random.between(1, 3) } : {}),
      ...(random.happens(30) ? { type: random.pick(taskTypes) ?? 'type-1' } : {}),
      ...this.ownBackoff(),
    };
  }

  private ownBackoff(): Pick<SentTask, 'backoff'> {
    const backoff = this.random.happens(30) ? this.random.pick(backoffs) : undefined;
    return backoff === undefined ? {} : { backoff };
  }

  private time(): Pick<SentTask, 'scheduledAtMs' | 'delayMs'> {
    const roll = this.random.between(1, 100);
    if (roll <= 65) return {};
    if (roll <= 85) return { scheduledAtMs: Math.floor(nowMs()) - this.random.between(0, hourMs) };
    return { delayMs: this.random.between(0, 300) };
  }
}

const taskTypes = ['type-1', 'type-2', 'type-3'] as const;
/** The types that workers request. Most lists include tasks without a type, which are the most frequent. */
const typeLists: readonly (readonly (string | null)[])[] = [
  [null],
  [null, 'type-1'],
  ['type-2'],
  [null, 'type-2', 'type-3'],
];

const shortTimeoutMs = 1_000;
const defaultTimeoutMs = 5_000;
/** The lapse of a short lease has been applied after this time. */
const lateMs = 1_600;

const itemFor = <Verb extends 'complete' | 'release' | 'keepalive'>(
  verb: Verb,
  { id, token }: ClaimedTask,
) => ({ verb, id, token });

/** Claims tasks and settles them once, twice, too late or never. */
class Worker {
  private generation = 0;
  private readonly lateCalls: Promise<void>[] = [];

  constructor(
    private readonly client: RecordingClient,
    private readonly reader: ApiReader,
    private readonly random: Random,
    private readonly state: TrafficState,
  ) {}

  /** Claims some tasks and settles them. */
  async act(): Promise<void> {
    const isShort = this.random.happens(30);
    const claim = this.claim(isShort ? shortTimeoutMs : defaultTimeoutMs);
    const entry = await this.client.dequeue(randomQueue(this.random), claim);
    await this.handle(this.received(entry), isShort);
  }

  /** Waits for the late calls. */
  async finish(): Promise<void> {
    await Promise.all(this.lateCalls.splice(0));
  }

  private claim(keepaliveTimeoutMs: number): ClaimRequest {
    const types = this.random.happens(30) ? this.random.pick(typeLists) : undefined;
    return {
      max: this.random.between(1, 4),
      waitMs: this.random.pick([0, 0, 50, 200]) ?? 0,
      // A missing response changes the worker id, so that at most the last dequeue of a worker id is unknown.
      workerId: `${this.client.name}.${this.generation}`,
      keepaliveTimeoutMs,
      ...(types === undefined ? {} : { types }),
    };
  }

  private received({ status, response }: Entry): readonly ClaimedTask[] {
    if (status === 'unknown') this.generation += 1;
    const claimed = response?.claimed ?? [];
    for (const one of claimed) this.state.addHold(one);
    return claimed;
  }

  private async handle(claimed: readonly ClaimedTask[], isShort: boolean): Promise<void> {
    if (claimed.length === 0) return;
    await pause(this.random.between(0, 8));
    const ends: Item[] = [];
    for (const task of claimed) {
      await this.actWithSupersededToken(task);
      const roll = this.random.between(1, 100);
      if (roll <= 8) await this.keepAlive(task, isShort ? shortTimeoutMs : defaultTimeoutMs);
      if (roll <= 62) ends.push(this.completion(task));
      else if (roll <= 82) ends.push(this.failure(task));
      else if (roll <= 92) await this.release(task);
      else if (isShort && roll <= 96) this.lateCalls.push(this.settleLate(task));
      else if (!isShort) ends.push(this.completion(task));
    }
    await this.settle(ends, isShort, claimed[0]?.queue);
  }

  /** Uses the token of an earlier hold while the task is held again. */
  private async actWithSupersededToken({ id, token }: ClaimedTask): Promise<void> {
    const old = this.state.supersededHoldOf(id);
    if (old === undefined || old.token === token || !this.random.happens(50)) return;
    const verb = this.random.pick(['complete', 'keepalive', 'release'] as const) ?? 'complete';
    await this.client.settle([itemFor(verb, old)]);
  }

  /** Extends a lease, mostly with progress, which the task must show while it is held. */
  private async keepAlive(task: ClaimedTask, timeoutMs: number): Promise<void> {
    const progress = this.random.happens(70) ? markerOf(`progress of ${task.token}`) : undefined;
    const { response } = await this.client.settle([
      {
        ...itemFor('keepalive', task),
        ...(this.random.happens(50) ? { extendMs: defaultTimeoutMs } : {}),
        ...(progress === undefined ? {} : { progress }),
      },
    ]);
    if (response?.results[0]?.status === 'ok' && progress !== undefined && this.random.happens(30))
      await this.checkProgress(task, progress, timeoutMs);
  }

  private async checkProgress(task: ClaimedTask, progress: string, timeoutMs: number): Promise<void> {
    const lease = (await this.reader.task(task.id).catch(() => null))?.lease;
    const isOwn = lease !== undefined && Date.parse(lease.startedAt) === task.leaseExpiresAtMs - timeoutMs;
    if (!isOwn || lease.progress === progress) return;
    const text = `task ${task.id} shows the progress ${JSON.stringify(lease.progress)}, not ${progress}`;
    this.state.findings.push({ rule: 'R12', text });
  }

  /** A completion, sometimes with a result. */
  private completion(task: ClaimedTask): Item {
    const item = itemFor('complete', task);
    return this.random.happens(40) ? { ...item, result: markerOf(`result of ${task.token}`) } : item;
  }

  private failure({ id, token }: ClaimedTask): Item {
    const { random } = this;
    const retryAfterMs = random.happens(60) ? random.between(0, 60) : random.between(500, 900);
    const after = random.happens(50) ? { retryAfterMs } : {};
    const errorType = random.happens(50) ? { errorType: `error-${random.between(1, 3)}` } : {};
    return { verb: 'fail', id, token, retryable: !random.happens(25), ...errorType, ...after };
  }

  private async release(task: ClaimedTask): Promise<void> {
    const item = itemFor('release', task);
    const isDelayed = this.random.happens(40);
    await this.client.settle([isDelayed ? { ...item, delayMs: this.random.between(0, 200) } : item]);
  }

  private async settleLate(task: ClaimedTask): Promise<void> {
    await pause(lateMs);
    const late = this.random.pick<Item>([
      itemFor('complete', task),
      itemFor('keepalive', task),
      this.failure(task),
      itemFor('release', task),
    ]);
    if (late !== undefined) this.recordEnds([late], await this.client.settle([late]));
  }

  private async settle(ends: readonly Item[], isShort: boolean, ownQueue: string | undefined): Promise<void> {
    if (ends.length === 0) return;
    const failed = ends.filter(({ verb }) => verb === 'fail');
    const completed = ends.filter(({ verb }) => verb === 'complete');
    if (this.random.happens(40)) {
      const claim = this.random.happens(70) ? this.claim(isShort ? shortTimeoutMs : defaultTimeoutMs) : null;
      const items = [...completed, ...failed];
      // Only an exchange in the tasks' own queue can claim their successors at once.
      const queue = ownQueue !== undefined && this.random.happens(60) ? ownQueue : randomQueue(this.random);
      const entry = await this.client.exchange(queue, items, claim);
      this.recordEnds(items, entry);
      await this.handle(this.received(entry), isShort);
      return;
    }
    for (const items of [completed, failed]) {
      if (items.length === 0) continue;
      const calls = this.random.happens(8) ? [items, items] : [items];
      await Promise.all(calls.map(async (one) => this.recordEnds(one, await this.client.settle(one))));
    }
  }

  private recordEnds(items: readonly Item[], { response }: Entry): void {
    for (const [index, { id, verb }] of items.entries()) {
      const { status, outcome } = response?.results[index] ?? {};
      if (status !== 'ok') continue;
      if (outcome === 'dead') this.state.moveToDead(id);
      else if (verb === 'complete') this.state.removeTask();
    }
  }
}

const pausedDequeues = 2;
const operationCommands = ['undo', 'undo', 'pause', 'resume', 'cancel'] as const;

/** Deletes, reschedules and restarts tasks in any state, pauses queues, uses old tokens, and starts operations. */
class Operator {
  private dequeues = 0;

  constructor(
    private readonly client: RecordingClient,
    private readonly random: Random,
    private readonly state: TrafficState,
  ) {}

  /** Performs one action and waits briefly. */
  async act(): Promise<void> {
    const roll = this.random.between(1, 100);
    if (roll <= 20) await this.delete();
    else if (roll <= 45) await this.reschedule();
    else if (roll <= 62) await this.restart();
    else if (roll <= 86) await this.useOldToken();
    else if (roll <= 88) await this.startOperation();
    else if (roll <= 91) await this.commandOperation();
    else await this.pauseBriefly();
    await pause(this.random.between(5, 40));
  }

  private async delete(): Promise<void> {
    const id = this.random.pick(this.state.recentIds);
    if (id === undefined) return;
    const { response } = await this.client.settle([{ verb: 'delete', id }]);
    if (response?.results[0]?.status === 'ok') this.state.removeTask();
  }

  private async reschedule(): Promise<void> {
    const id = this.random.pick(this.state.recentIds);
    if (id === undefined) return;
    const scheduledAtMs = Math.floor(nowMs()) + this.random.between(-minuteMs, 300);
    await this.client.settle([{ verb: 'reschedule', id, scheduledAtMs }]);
  }

  private async restart(): Promise<void> {
    const ids = new Set(
      [this.random.pick(this.state.deadIds), this.random.pick(this.state.deadIds)].flatMap((id) => id ?? []),
    );
    if (ids.size === 0) return;
    const at = this.random.happens(40)
      ? { scheduledAtMs: Math.floor(nowMs()) + this.random.between(-minuteMs, 300) }
      : {};
    const { response } = await this.client.settle(
      [...ids].map((id): Item => ({ verb: 'restart', id, ...at })),
    );
    for (const { status, newId } of response?.results ?? [])
      if (status === 'ok' && newId !== undefined) this.state.addTask(newId);
  }

  private async dequeue(queue: string): Promise<void> {
    this.dequeues += 1;
    const workerId = `${this.client.name}.${this.dequeues}`;
    await this.client.dequeue(queue, { max: 1, waitMs: 0, workerId, keepaliveTimeoutMs: shortTimeoutMs });
  }

  /** Starts an operation on the dead tasks of a queue. It goes on after its response. */
  private async startOperation(): Promise<void> {
    const { random } = this;
    const action = random.happens(75) ? 'restart' : 'delete';
    const filter = {
      queue: random.pick(['plain', 'fair', 'own']) ?? 'plain',
      ...(random.happens(20) ? { type: random.pick(taskTypes) ?? 'type-1' } : {}),
      ...(random.happens(20) ? { errorType: `error-${random.between(1, 3)}` } : {}),
    };
    const id = await this.client.startOperation({
      action,
      filter,
      ...(action === 'restart' && random.happens(20) ? { canary: random.between(1, 3) } : {}),
      ...(random.happens(30) ? { ratePerSecond: random.between(5, 50) } : {}),
    });
    if (id !== null) push(this.state.operationIds, id);
  }

  private async commandOperation(): Promise<void> {
    const id = this.state.operationIds.at(-1);
    const command = this.random.pick(operationCommands) ?? 'undo';
    if (id !== undefined) await this.client.commandOperation(id, command);
  }

  private async useOldToken(): Promise<void> {
    const { recentHolds, supersededHolds } = this.state;
    const isSuperseded = this.random.happens(70);
    const hold = (isSuperseded ? supersededHolds.at(-1) : undefined) ?? this.random.pick(recentHolds);
    if (hold === undefined) return;
    const { id, token } = hold;
    const item = this.random.pick<Item>([
      { verb: 'keepalive', id, token },
      { verb: 'complete', id, token },
      { verb: 'release', id, token },
      { verb: 'fail', id, token, retryable: true, retryAfterMs: 100 },
    ]);
    if (item !== undefined) await this.client.settle([item]);
  }

  private async pauseBriefly(): Promise<void> {
    const queue = randomQueue(this.random);
    await this.client.sendQueueCommand(queue, 'pause');
    // Workers may take longer than the pause lasts.
    for (let times = 0; times < pausedDequeues; times += 1) await this.dequeue(queue);
    await pause(this.random.between(50, 300));
    for (let isPaused = true; isPaused;) {
      const { status } = await this.client.sendQueueCommand(queue, 'resume');
      isPaused = status !== 'answered';
      if (isPaused) await pause(50);
    }
  }
}

const drainTimeoutMs = 30_000;

const hasEnded = ({ operation: { state, undo } }: OperationRecord): boolean =>
  state !== 'running' && state !== 'canary' && state !== 'paused' && undo !== 'running';

/** Reads all operations with their tasks. */
const readOperations = async (reader: ApiReader): Promise<OperationRecord[]> => {
  const operations = await reader.operations();
  return await Promise.all(
    operations.map(async (operation) => ({ operation, tasks: await reader.operationTasks(operation.id) })),
  );
};

interface Actor {
  act(): Promise<void>;
}

/** Concurrent producers, workers and operators of one installation. */
export class Traffic {
  private readonly state = new TrafficState();
  private readonly workers: readonly Worker[];
  private readonly actors: readonly Actor[];
  private readonly closer: RecordingClient;
  private readonly bursts: BurstTraffic | null;

  constructor(
    private readonly installation: Installation,
    random: Random,
    plan: TrafficPlan,
  ) {
    const client = (name: string): RecordingClient => new RecordingClient(name, installation, random.fork());
    const named = <Of>(role: string, count: number, make: (client: RecordingClient) => Of): Of[] =>
      Array.from({ length: count }, (_, index) => make(client(`${role}-${index + 1}`)));
    const { state } = this;
    const reader = new ApiReader(installation);
    this.workers = named('worker', plan.workers, (one) => new Worker(one, reader, random.fork(), state));
    this.bursts = plan.hasBursts ? new BurstTraffic(installation, random.fork()) : null;
    this.actors = [
      ...(this.bursts === null ? [] : [this.bursts]),
      ...named('producer', plan.producers, (one) => new Producer(one, random.fork(), state, plan)),
      ...this.workers,
      ...named('operator', plan.operators, (one) => new Operator(one, random.fork(), state)),
    ];
    this.closer = client('closer');
  }

  get notes(): string[] {
    return this.bursts === null ? [] : [this.bursts.summary];
  }

  /** Creates the queues and the schedules. */
  async prepare(): Promise<void> {
    const reader = new ApiReader(this.installation);
    for (const { name, ...configuration } of trafficQueues) await reader.putQueue(name, configuration);
    await this.bursts?.prepare();
    await prepareSchedules(this.installation);
  }

  /** Runs the traffic until a time of `performance.now()`. */
  run(untilMs: number): Promise<void> {
    return this.runWhile(() => performance.now() < untilMs);
  }

  /** Runs the traffic as long as the condition holds. */
  async runWhile(condition: () => boolean): Promise<void> {
    const keepActing = async (actor: Actor): Promise<void> => {
      while (condition()) await actor.act();
    };
    await Promise.all(this.actors.map(keepActing));
    await Promise.all([...this.workers.map((worker) => worker.finish()), this.bursts?.finish()]);
  }

  /**
   * Ends all operations and completes all remaining tasks. A task that cannot be completed in time is a finding, and
   * so is an operation that does not end.
   */
  async drain(withinMs = drainTimeoutMs): Promise<Finding[]> {
    const { findings } = this.state;
    const reader = new ApiReader(this.installation);
    const queues = [...trafficQueueNames, ...((await this.bursts?.reopen()) ?? [])];
    await Promise.all(queues.map((queue) => this.closer.sendQueueCommand(queue, 'resume')));
    const deadlineMs = performance.now() + withinMs;
    for (;;) {
      await Promise.all(queues.map((queue) => this.claimAndComplete(queue)));
      const running = await this.cancelOperations(reader);
      const left = await this.liveTasks(reader, queues);
      if (left.length === 0 && running.length === 0)
        return [...findings, ...((await this.bursts?.checkTags()) ?? [])];
      if (performance.now() > deadlineMs) {
        const text =
          left.length === 0
            ? `operation ${running.join(', ')} does not end`
            : `never to be dequeued: tasks ${left.slice(0, 10).join(', ')}`;
        return [...findings, { rule: 'stuck', text }];
      }
      await pause(20);
    }
  }

  /** Cancels the operations that wait for an operator. Returns those that have not ended. */
  private async cancelOperations(reader: ApiReader): Promise<string[]> {
    const running = (await reader.operations()).filter((operation) => !hasEnded({ operation, tasks: [] }));
    for (const { id, state } of running)
      if (state === 'paused') await this.closer.commandOperation(id, 'cancel');
    return running.map(({ id }) => id);
  }

  private async claimAndComplete(queue: string): Promise<void> {
    const claim = { max: 50, waitMs: 200, workerId: 'closer', keepaliveTimeoutMs: 5_000 };
    const { response } = await this.closer.dequeue(queue, claim);
    const items = (response?.claimed ?? []).map(({ id, token }): Item => ({ verb: 'complete', id, token }));
    if (items.length > 0) await this.closer.exchange(queue, items, null);
  }

  private async liveTasks(reader: ApiReader, queues: readonly string[]): Promise<string[]> {
    const lists = await Promise.all(
      queues.flatMap((queue) => [reader.tasks(queue, 'ENQUEUED'), reader.tasks(queue, 'IN_PROGRESS')]),
    );
    return lists.flat().map(({ id }) => id);
  }
}

/** Checks the history of an installation after its traffic was drained. */
export const checkTraffic = async (
  installation: Installation,
  found: readonly Finding[] = [],
): Promise<StageResult> => {
  const { recorder } = installation;
  const { undosStartedAtMs } = recorder;
  const reader = new ApiReader(installation);
  const operations = await readOperations(reader);
  const calledQueues = new Set(recorder.entries.map(({ request }) => request.queue));
  const queues = [...trafficQueues, ...teamQueues.filter(({ name }) => calledQueues.has(name))];
  const lists = await Promise.all(queues.map(({ name }) => reader.tasks(name)));
  const listed = lists.flat();
  const lineage = collectLineage(listed, operations);
  const entries = [
    // The records of a deleted queue are gone, and the search for an order needs them.
    ...recorder.entries.filter(({ request }) => request.queue !== deletedQueue),
    ...entriesOfOperations(operations, lineage, { undosStartedAtMs, readAtMs: nowMs() }),
  ];
  recorder.addDiscarded(
    operations.flatMap(({ tasks }) =>
      tasks.flatMap(({ id, outcome }) => (outcome === 'deleted' ? [Number(id)] : [])),
    ),
  );
  const evidence = collectEvidence(entries, lineage);
  const finalStates = await readFinalStates(reader, entries, evidence, listed);
  const { findings, threads, undecided } = checkHistory(entries, evidence, finalStates, queues);
  return {
    counts: { ...countEntries(recorder.entries), threads, undecided },
    findings: [
      ...found,
      ...checkQueues(recorder.entries, collectEvidence(recorder.entries, lineage), finalStates),
      ...checkRefusals(recorder.entries, deletedQueue),
      ...checkDeletedQueue(recorder.entries, deletedQueue),
      ...findings,
      ...checkPromisedLeases(entries),
      ...(await checkSchedules(installation)),
    ],
    latenciesMs: latenciesOf(recorder.entries),
  };
};

/** Many clients of three replicas, without faults. */
export const steadyTraffic: Stage = {
  name: 'steady-traffic',
  description: 'Many concurrent clients of three replicas, without faults; their history is checked.',
  weight: 2,
  minOperations: 300,
  async run(context) {
    const installation = await context.open();
    const traffic = new Traffic(installation, new Random(context.seed), denseTraffic);
    await traffic.prepare();
    const { entries } = installation.recorder;
    await traffic.runWhile(() => goesOn(steadyTraffic, context, entries.length));
    const stuck = await traffic.drain();
    return { ...(await checkTraffic(installation, stuck)), notes: traffic.notes };
  },
};
