import { dequeueIdHeader, limits, type LeasedTask, type routes } from '@spool/contracts';
import { SpoolProblem } from '../errors.js';
import { jitteredDelayMs } from '../retry.js';
import type { BodyOf } from '../transport.js';
import { mayHaveLeased, type Cancels } from './cancels.js';
import { HeldTask, leaseEndAfterWaitMs, type HeldTasks, type Leases } from './leases.js';
import type { WorkerEmitter, WorkerSettings } from './options.js';
import type { Startup } from './startup.js';

/** A maintenance page may ask for hours, while finished work waits. */
const longestRetryAfterMs = 30_000;

/** Delays requests after failures: exponentially, with jitter, or for as long as the service asks. */
export class Backoff {
  #failures = 0;
  #timer: ReturnType<typeof setTimeout> | null = null;

  /** `onEnd` is called at the end of a delay. */
  constructor(private readonly onEnd: () => void) {}

  /** Whether requests are delayed now. */
  get isActive(): boolean {
    return this.#timer !== null;
  }

  /** Starts a delay after a failed request, unless one is active. */
  recordFailure(error: unknown): void {
    if (this.#timer !== null) return;
    this.#failures += 1;
    const retryAfterMs =
      error instanceof SpoolProblem ? Math.min(error.retryAfterMs ?? 0, longestRetryAfterMs) : null;
    const growth = { initialMs: 100, maxMs: 5_000 };
    const delayMs = jitteredDelayMs(this.#failures, growth, { random: Math.random(), retryAfterMs });
    this.#timer = setTimeout(() => {
      this.#timer = null;
      this.onEnd();
    }, delayMs);
  }

  /** Resets the growth of the delays. */
  recordSuccess(): void {
    this.#failures = 0;
  }

  /** Cancels the delay. */
  stop(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
  }
}

/** A settlement that has not been sent: its approximate size, and whether it needs a request of its own. */
export interface PendingResult {
  readonly bytes: number;
  readonly isSentAlone: boolean;
}

/** The state that decides the next request of a worker. */
export interface WorkerState {
  /** The number of tasks that may be running or waiting. */
  readonly capacity: number;
  /** The number of tasks that are running or waiting. */
  readonly held: number;
  /** The number of tasks asked for by requests in flight. */
  readonly requested: number;
  readonly pending: readonly PendingResult[];
  /** The number of settling requests in flight. */
  readonly settling: number;
  readonly isPolling: boolean;
  readonly isStopping: boolean;
}

/**
 * The next request: `settle` sends the first `count` results and dequeues up to `max` tasks in the same round trip,
 * `poll` waits for tasks, `none` waits for the requests in flight.
 */
type NextRequest =
  | { readonly kind: 'settle'; readonly count: number; readonly max: number }
  | { readonly kind: 'poll'; readonly max: number }
  | { readonly kind: 'none' };

/** The worker prepares one request while the service processes another. */
const maxSettling = 2;
const maxResults = 500;
const maxBytes = limits.requestBodyBytes / 4;

/** How many of the first results fit into one request. */
const resultsThatFit = (pending: readonly PendingResult[]): number => {
  let bytes = 0;
  let count = 0;
  for (const result of pending) {
    bytes += result.bytes;
    const fits = count < maxResults && bytes <= maxBytes && !result.isSentAlone;
    if (count > 0 && !fits) break;
    count += 1;
    if (result.isSentAlone) break;
  }
  return count;
};

/** Decides the next request of a worker. It never waits for more results: those go with the request after it. */
export const nextRequest = (state: WorkerState): NextRequest => {
  const { capacity, held, requested, pending, settling, isPolling, isStopping } = state;
  const free = Math.max(0, capacity - held - requested);
  const max = isStopping ? 0 : Math.min(free, limits.dequeueTasks);
  if (pending.length > 0) {
    if (settling >= maxSettling) return { kind: 'none' };
    // A request that was refused may be refused again, and must not keep the worker from dequeueing.
    return {
      kind: 'settle',
      count: resultsThatFit(pending),
      max: pending[0]?.isSentAlone === true ? 0 : max,
    };
  }
  return max > 0 && !isPolling ? { kind: 'poll', max } : { kind: 'none' };
};

type ExchangeBody = BodyOf<typeof routes.exchange>;

interface Sent<Item> {
  readonly held: HeldTask;
  readonly item: Item;
}

/** The settlements of a batch, by the call that sends them. */
interface SortedBatch {
  readonly complete: Sent<NonNullable<ExchangeBody['complete']>[number]>[];
  readonly fail: Sent<NonNullable<ExchangeBody['fail']>[number]>[];
  readonly release: HeldTask[];
}

const sortBatch = (batch: readonly HeldTask[]): SortedBatch => {
  const sorted: SortedBatch = { complete: [], fail: [], release: [] };
  for (const held of batch) {
    const { id, leaseToken } = held.task;
    const { settlement } = held;
    if (settlement === null || settlement.kind === 'release') {
      sorted.release.push(held);
    } else if (settlement.kind === 'complete') {
      const { result } = settlement;
      sorted.complete.push({ held, item: { id, leaseToken, ...(result === undefined ? {} : { result }) } });
    } else {
      sorted.fail.push({ held, item: { id, leaseToken, ...settlement.failure } });
    }
  }
  return sorted;
};

/** The result of one settled task. */
type SettleResult =
  | { readonly status: 'ok'; readonly outcome?: 'retrying' | 'dead' }
  | { readonly status: 'error'; readonly outcome?: 'completed' | 'retrying' | 'dead' | undefined };

/** Whether the request itself is invalid, so that sending it again would fail too. */
const isInvalidRequest = (error: unknown): boolean =>
  error instanceof SpoolProblem && (error.code === 'validation_failed' || error.code === 'payload_too_large');

/** The statuses with which a gateway refuses a request for its size or its content. */
const contentStatuses: ReadonlySet<number> = new Set([400, 403, 413]);

/** The dependencies of {@link Exchanges}. */
export interface ExchangeParts {
  readonly settings: WorkerSettings;
  readonly held: HeldTasks;
  readonly leases: Leases;
  readonly events: WorkerEmitter;
  readonly backoff: Backoff;
  readonly cancels: Cancels;
  readonly startup: Startup;
  readonly isStopping: () => boolean;
  readonly onTaken: (taken: readonly HeldTask[]) => void;
  /** Called after each request, whatever its result. */
  readonly onEnd: () => void;
}

/** Dequeues tasks and sends their settlements. */
export class Exchanges {
  /** The number of tasks asked for by requests in flight. */
  requested = 0;
  /** The number of settling requests in flight. */
  settling = 0;
  /** Whether the last dequeue returned no task. */
  isQueueEmpty = false;
  /** The poll in flight, and the time within which its leases end. */
  #poll: { readonly dequeueId: string; readonly withinMs: number } | null = null;
  readonly #ending = new AbortController();
  readonly #polling = new AbortController();

  readonly #types: { readonly types?: string[] };

  constructor(private readonly parts: ExchangeParts) {
    const { types } = parts.settings;
    this.#types = types === null ? {} : { types: [...types] };
  }

  get isPolling(): boolean {
    return this.#poll !== null;
  }

  /** Cancels the poll of a worker that stops. Once Spool has confirmed that, no task is lost by aborting it. */
  cancelPoll(): void {
    if (this.#poll !== null)
      this.parts.cancels.add(this.#poll.dequeueId, this.#poll.withinMs, () => this.abortPoll());
  }

  /** Aborts a poll. Unless it is cancelled too, tasks in its response are dequeued again after their leases. */
  abortPoll(): void {
    this.#polling.abort(new Error('The worker stops.'));
  }

  /** Aborts every request. */
  end(): void {
    this.abortPoll();
    this.#ending.abort(new Error('The worker has ended.'));
  }

  /** Waits for up to `max` tasks. */
  async poll(max: number, keepaliveTimeoutMs: number): Promise<void> {
    const { settings, events, backoff, startup } = this.parts;
    const { client, queue, workerId } = settings;
    const waitMs = startup.isPending ? 0 : settings.waitMs;
    const dequeueId = globalThis.crypto.randomUUID();
    const withinMs = waitMs + keepaliveTimeoutMs;
    this.#poll = { dequeueId, withinMs };
    this.requested += max;
    const sentAtMs = performance.now();
    try {
      const request = { max, waitMs, workerId, keepaliveTimeoutMs, ...this.#types };
      const options = { signal: this.#polling.signal, headers: { [dequeueIdHeader]: dequeueId } };
      const { tasks } = await client.tasks.dequeue(queue, request, options).catch((error: unknown) => {
        // A stop has cancelled the poll already.
        if (!this.parts.isStopping() && mayHaveLeased(error)) this.parts.cancels.add(dequeueId, withinMs);
        throw error;
      });
      startup.end();
      const respondedAtMs = performance.now();
      const durationMs = respondedAtMs - sentAtMs;
      // A service that does not let calls wait, such as a stopping one, is not polled again at once.
      if (tasks.length === 0 && durationMs < waitMs / 2 && !this.parts.isStopping())
        backoff.recordFailure(null);
      else backoff.recordSuccess();
      // The dequeue of the start does not wait, so it does not show that the worker is idle.
      if (waitMs > 0 || tasks.length > 0)
        this.#take(tasks, leaseEndAfterWaitMs({ sentAtMs, respondedAtMs }, keepaliveTimeoutMs));
      events.measure({ name: 'poll', asked: max, taken: tasks.length, durationMs });
    } catch (error) {
      if (!this.#polling.signal.aborted && !startup.failsWith(error)) this.#recordFailure(error, 'taking');
    } finally {
      this.#poll = null;
      this.requested -= max;
      this.parts.onEnd();
    }
  }

  /** Sends the settlements of tasks, and dequeues up to `max` tasks in the same round trip. */
  async settle(batch: readonly HeldTask[], max: number, keepaliveTimeoutMs: number): Promise<void> {
    for (const held of batch) this.parts.held.move(held, 'sending');
    const sorted = sortBatch(batch);
    this.settling += 1;
    this.requested += max;
    try {
      await Promise.all([
        this.#exchange(sorted, max, keepaliveTimeoutMs),
        this.#release(sorted.release, keepaliveTimeoutMs),
      ]);
    } finally {
      this.settling -= 1;
      this.requested -= max;
      this.parts.onEnd();
    }
  }

  async #exchange({ complete, fail }: SortedBatch, max: number, keepaliveTimeoutMs: number): Promise<void> {
    const sent = [...complete, ...fail].map(({ held }) => held);
    if (sent.length === 0 && max === 0) return;
    const { workerId } = this.parts.settings;
    const request: ExchangeBody = {
      complete: complete.map(({ item }) => item),
      fail: fail.map(({ item }) => item),
      ...(max === 0 ? {} : { dequeue: { max, workerId, keepaliveTimeoutMs, ...this.#types } }),
    };
    const sentAtMs = performance.now();
    try {
      const response = await this.#sendExchange(request, keepaliveTimeoutMs);
      this.parts.backoff.recordSuccess();
      for (const [index, { held }] of complete.entries()) this.#apply(held, response.complete[index]);
      for (const [index, { held }] of fail.entries()) this.#apply(held, response.fail[index]);
      // Counted from the request, the leases never end later than by Spool's clock.
      if (max > 0) this.#take(response.tasks, sentAtMs + keepaliveTimeoutMs);
      const durationMs = performance.now() - sentAtMs;
      const counts = { settled: sent.length, asked: max, taken: response.tasks.length };
      this.parts.events.measure({ name: 'exchange', ...counts, durationMs });
    } catch (error) {
      this.#sendAgain(sent, error);
    }
  }

  #sendExchange(request: ExchangeBody, keepaliveTimeoutMs: number) {
    const { client, queue } = this.parts.settings;
    const options = this.#callOptions(keepaliveTimeoutMs);
    if (request.dequeue === undefined) return client.tasks.exchange(queue, request, options);
    const dequeueId = globalThis.crypto.randomUUID();
    const headers = { [dequeueIdHeader]: dequeueId };
    return client.tasks.exchange(queue, request, { headers, ...options }).catch((error: unknown) => {
      if (mayHaveLeased(error)) this.parts.cancels.add(dequeueId, keepaliveTimeoutMs);
      throw error;
    });
  }

  async #release(released: readonly HeldTask[], keepaliveTimeoutMs: number): Promise<void> {
    if (released.length === 0) return;
    const items = released.map(({ task: { id, leaseToken } }) => ({ id, leaseToken }));
    try {
      const { client } = this.parts.settings;
      const { results } = await client.tasks.releaseBatch(items, this.#callOptions(keepaliveTimeoutMs));
      this.parts.backoff.recordSuccess();
      for (const [index, held] of released.entries()) this.#apply(held, results[index]);
    } catch (error) {
      this.#sendAgain(released, error);
    }
  }

  #callOptions(keepaliveTimeoutMs: number) {
    return { signal: this.#ending.signal, timeoutMs: Math.ceil(keepaliveTimeoutMs / 2) };
  }

  #take(tasks: readonly LeasedTask[], leaseEndsAtMs: number): void {
    this.isQueueEmpty = tasks.length === 0;
    if (tasks.length === 0) return;
    const taken = tasks.map((task) => new HeldTask(task, leaseEndsAtMs));
    for (const held of taken) {
      held.isTakenAtStop = this.parts.isStopping();
      this.parts.held.add(held);
    }
    this.parts.leases.watchUntil(leaseEndsAtMs);
    this.parts.events.emit('taken', { tasks });
    this.parts.onTaken(taken);
  }

  /** Applies the result of one task. A refusal with an outcome means that an earlier request settled the task. */
  #apply(held: HeldTask, result: SettleResult | undefined): void {
    if (result?.status !== 'ok' && result?.outcome === undefined && !held.isTakenAtStop) {
      this.parts.leases.lose(held, 'refused');
      return;
    }
    const isRelease = held.settlement?.kind === 'release';
    const outcome = result?.outcome ?? (isRelease ? 'released' : 'completed');
    this.parts.held.move(held, 'done');
    this.parts.events.emit('settled', { task: held.task, outcome });
  }

  /** Queues settlements again after a failed request, whose effect is unknown, while their leases last. */
  #sendAgain(sent: readonly HeldTask[], error: unknown): void {
    if (this.#ending.signal.aborted) return;
    const isInvalid = isInvalidRequest(error);
    for (const held of sent) {
      if (error instanceof SpoolProblem && contentStatuses.has(error.status)) held.isSentAlone = true;
      this.parts.held.move(held, 'settled');
      if (isInvalid && sent.length === 1) this.parts.leases.lose(held, 'refused');
      else this.parts.leases.watchUntil(held.leaseEndsAtMs);
    }
    this.#recordFailure(error, 'settling');
  }

  #recordFailure(error: unknown, during: 'taking' | 'settling'): void {
    this.parts.backoff.recordFailure(error);
    this.parts.events.reportError(error, during);
  }
}

/**
 * Dequeues the types that have a concurrency of their own. Each has its own poll for its free slots, so the worker holds
 * no backlog of such a type in front of the others. A worker with `*` cannot leave a type out, and has no such polls.
 */
export class LimitedTypes {
  readonly #polls: { readonly type: string; readonly concurrency: number; readonly exchanges: Exchanges }[];

  constructor(private readonly parts: ExchangeParts) {
    const { settings } = parts;
    this.#polls = (settings.types === null ? [] : [...settings.concurrencyByType]).map(
      ([type, concurrency]) => ({
        type,
        concurrency: Math.min(concurrency, settings.concurrency),
        exchanges: new Exchanges({ ...parts, settings: { ...settings, types: [type] } }),
      }),
    );
  }

  /** The number of tasks of these types that run or wait. */
  get held(): number {
    return this.#polls.reduce((sum, { type }) => sum + this.#heldOf(type), 0);
  }

  get isPolling(): boolean {
    return this.#polls.some(({ exchanges }) => exchanges.isPolling);
  }

  /** Whether the last dequeue of each type returned no task. */
  get isQueueEmpty(): boolean {
    return this.#polls.every(({ exchanges }) => exchanges.isQueueEmpty);
  }

  /** Starts a poll for each type that has free slots and none. */
  poll(keepaliveTimeoutMs: number): void {
    for (const { type, concurrency, exchanges } of this.#polls) {
      const free = exchanges.isPolling ? 0 : concurrency - this.#heldOf(type);
      if (free > 0) void exchanges.poll(Math.min(free, limits.dequeueTasks), keepaliveTimeoutMs);
    }
  }

  cancelPolls(): void {
    for (const { exchanges } of this.#polls) exchanges.cancelPoll();
  }

  abortPolls(): void {
    for (const { exchanges } of this.#polls) exchanges.abortPoll();
  }

  #heldOf(type: string): number {
    const { held } = this.parts;
    return [...held.in('waiting'), ...held.in('running')].filter(({ task }) => task.type === type).length;
  }
}
