import { setTimeout as pause } from 'node:timers/promises';
import type { Backoff } from '@spool/oracle/installation.js';
import { ApiReader, RecordingClient } from './clients.js';
import {
  type ClaimedTask,
  type ClaimRequest,
  type Entry,
  type Finding,
  type Item,
  markerOf,
  nowMs,
  type SentTask,
} from '../history.js';
import { Random } from '../random.js';
import { hourMs, minuteMs } from '../time.js';
import { randomQueue, type TrafficPlan } from './traffic-plan.js';

const maxRemembered = 200;

const push = <Element>(items: Element[], item: Element): void => {
  items.push(item);
  if (items.length > maxRemembered) items.shift();
};

/** The tasks and holds that the clients of one installation share, so that operators can act on them. */
export class TrafficState {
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
export class Producer {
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
    const queue = randomQueue(this.random);
    const sent = Array.from({ length: size }, () => ({ ...this.newTask(), ...this.limitKeyIn(queue) }));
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

  private limitKeyIn(queue: string): Pick<SentTask, 'limitKey'> {
    const hasKey = this.plan.keyedQueues.includes(queue) && this.random.happens(70);
    return hasKey ? { limitKey: `key-${this.random.between(1, 4)}` } : {};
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
export class Worker {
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
export class Operator {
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
