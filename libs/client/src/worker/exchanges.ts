import {
  dequeueIdHeader,
  keepaliveTimeoutHeader,
  limits,
  type ItemRefusal,
  type LeasedTask,
  type routes,
  type RunningResult,
} from '@spool/contracts';
import { SpoolProblem } from '../errors.js';
import { boundedRetryAfterMs, hadNoEffect, jitteredDelayMs } from '../retry.js';
import type { BodyOf } from '../transport.js';
import { mayHaveLeased, type Cancels } from './cancels.js';
import { HeldTask, leaseEndAfterWaitMs, type CallTimes, type HeldTasks, type Leases } from './leases.js';
import { refusesLookahead, type DequeueSize, type Lookahead } from './lookahead.js';
import type { WorkerEmitter, WorkerSettings } from './options.js';
import { maxRequestBytes, type Report, type Reservations } from './reservations.js';
import type { Startup } from './startup.js';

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
    const retryAfterMs = boundedRetryAfterMs(error);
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
  /** The number of members, if it is the report of a reservation. */
  readonly members?: number;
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
  /** Whether dequeues get reservations. A second request would then use up the time of the first (A4). */
  readonly isReserving?: boolean;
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
export const maxSettling = 2;
const maxResults = 500;

/** How many of the first results fit into one request. */
export const resultsThatFit = (pending: readonly PendingResult[]): number => {
  let bytes = 0;
  let items = 0;
  let count = 0;
  for (const result of pending) {
    bytes += result.bytes;
    items += result.members ?? 1;
    const fits =
      count < maxResults && items <= limits.batchItems && bytes <= maxRequestBytes && !result.isSentAlone;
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
    if (settling >= (state.isReserving === true ? 1 : maxSettling)) return { kind: 'none' };
    const count = resultsThatFit(pending);
    // A response can bring more members than a request settles, and their reports must not pile up.
    const isBehind = pending.slice(count).reduce((sum, { members = 0 }) => sum + members, 0) >= maxResults;
    // A request that was refused may be refused again, and must not keep the worker from dequeueing.
    return { kind: 'settle', count, max: pending[0]?.isSentAlone === true || isBehind ? 0 : max };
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
type SettleResult = { readonly status: 'ok'; readonly outcome?: 'retrying' | 'dead' } | ItemRefusal;

/** Whether the request itself is invalid, so that sending it again would fail too. */
const isInvalidRequest = (error: unknown): boolean =>
  error instanceof SpoolProblem && (error.code === 'validation_failed' || error.code === 'payload_too_large');

/** The statuses with which a gateway refuses a request for its size or its content. */
const contentStatuses: ReadonlySet<number> = new Set([400, 403, 413]);

const isRefusedForContent = (error: unknown): boolean =>
  error instanceof SpoolProblem && contentStatuses.has(error.status);

/** The dependencies of {@link Exchanges}. */
export interface ExchangeParts {
  readonly settings: WorkerSettings;
  readonly held: HeldTasks;
  readonly leases: Leases;
  readonly reservations: Reservations;
  readonly lookahead: Lookahead;
  readonly averageRunMs: () => number | null;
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
  /** The number of requests in flight whose reports keep their leases. */
  reporting = 0;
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

  /** Waits for up to `free` tasks. */
  async poll(free: number, keepaliveTimeoutMs: number): Promise<void> {
    const size = this.#sizeOf(free);
    const { max } = size;
    const { settings, events, backoff, startup } = this.parts;
    const { client, queue, workerId } = settings;
    const waitMs = startup.isPending ? 0 : settings.waitMs;
    const dequeueId = globalThis.crypto.randomUUID();
    const withinMs = waitMs + keepaliveTimeoutMs;
    this.#poll = { dequeueId, withinMs };
    this.requested += max;
    const sentAtMs = performance.now();
    try {
      const request = { waitMs, workerId, keepaliveTimeoutMs, ...this.#types };
      const options = { signal: this.#polling.signal, headers: this.#headersOf(dequeueId) };
      const { tasks } = await this.#ask(size, (asked) =>
        client.tasks.dequeue(queue, { ...asked, ...request }, options),
      ).catch((error: unknown) => {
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
      this.parts.lookahead.noteTasks(size, tasks);
      if (tasks.length > 0) this.parts.lookahead.notePoll(respondedAtMs);
      // The dequeue of the start does not wait, so it does not show that the worker is idle.
      if (waitMs > 0 || tasks.length > 0) this.#take(tasks, { sentAtMs, respondedAtMs }, keepaliveTimeoutMs);
      events.measure({ name: 'poll', asked: max, taken: tasks.length, durationMs });
    } catch (error) {
      if (!this.#polling.signal.aborted && !startup.failsWith(error)) this.#recordFailure(error, 'taking');
    } finally {
      this.#poll = null;
      this.requested -= max;
      this.parts.onEnd();
    }
  }

  /** Sends settlements and the reports that end leases, and dequeues up to `free` tasks in the same round trip. */
  async settle(
    batch: readonly HeldTask[],
    reports: readonly Report[],
    free: number,
    keepaliveTimeoutMs: number,
  ): Promise<void> {
    const sorted = this.#startSending(batch, reports);
    const size = this.#sizeOf(free);
    const { max } = size;
    this.settling += 1;
    this.requested += max;
    try {
      await Promise.all([
        this.#exchange(sorted, reports, size, keepaliveTimeoutMs),
        this.#release(sorted.release, keepaliveTimeoutMs),
      ]);
    } finally {
      this.settling -= 1;
      this.requested -= max;
      this.parts.onEnd();
    }
  }

  /** Sends reports that name running members. A dequeue beside them would use up the time that their results give (A4). */
  async report(reports: readonly Report[], keepaliveTimeoutMs: number): Promise<void> {
    this.reporting += 1;
    try {
      await this.#exchange(this.#startSending([], reports), reports, { max: 0 }, keepaliveTimeoutMs);
    } finally {
      this.reporting -= 1;
      this.parts.onEnd();
    }
  }

  #headersOf(dequeueId: string): Record<string, string> {
    const headers = { [dequeueIdHeader]: dequeueId };
    const hasOwnTimeout = this.parts.settings.keepaliveTimeoutMs !== null;
    return hasOwnTimeout ? headers : { [keepaliveTimeoutHeader]: 'queue', ...headers };
  }

  #sizeOf(free: number): DequeueSize {
    return this.parts.lookahead.sizeOf(free, this.parts.averageRunMs(), performance.now());
  }

  /** Makes a call that dequeues, and repeats it without lookahead for a service that does not know the field. */
  #ask<Response>(size: DequeueSize, call: (size: DequeueSize) => Promise<Response>): Promise<Response> {
    return call(size).catch((error: unknown) => {
      if (size.lookahead === undefined || !refusesLookahead(error)) throw error;
      this.parts.lookahead.noteRefusal(performance.now());
      return call({ max: size.max });
    });
  }

  #startSending(batch: readonly HeldTask[], reports: readonly Report[]): SortedBatch {
    const all = [...batch, ...reports.flatMap(({ settled }) => settled)];
    for (const held of all) this.parts.held.move(held, 'sending');
    for (const { reservation } of reports) reservation.isReporting = true;
    return sortBatch(all);
  }

  async #exchange(
    { complete, fail }: SortedBatch,
    reports: readonly Report[],
    size: DequeueSize,
    keepaliveTimeoutMs: number,
  ): Promise<void> {
    const { max } = size;
    const sent = [...complete, ...fail].map(({ held }) => held);
    const running = reports.flatMap(({ running: member, handBack }) =>
      member === null ? [] : { id: member.task.id, leaseToken: member.task.leaseToken, handBack },
    );
    if (sent.length + running.length === 0 && max === 0) return;
    const request: ExchangeBody = {
      complete: complete.map(({ item }) => item),
      fail: fail.map(({ item }) => item),
      ...(running.length === 0 ? {} : { running }),
    };
    const sentAtMs = performance.now();
    try {
      const response = await this.#sendExchange(request, size, keepaliveTimeoutMs);
      this.parts.backoff.recordSuccess();
      for (const [index, { held }] of complete.entries()) {
        const result = response.complete[index];
        // A report whose running member is gone has changed nothing (A3).
        if (running.length > 0 && result?.status === 'error' && result.code === 'conflict') this.#keep(held);
        else this.#apply(held, result);
      }
      for (const [index, { held }] of fail.entries()) this.#apply(held, response.fail[index]);
      if (running.length > 0) this.#applyRunning(reports, response.running ?? [], sentAtMs);
      this.parts.lookahead.noteTasks(size, response.tasks);
      const listing =
        response.tasks.find(({ reservation }) => reservation !== undefined) ??
        response.running
          ?.filter((result) => result.status === 'ok')
          .find(({ reservedIds }) => reservedIds.length > 0);
      if (listing !== undefined) {
        const confirmedAtMs = sentAtMs + (listing.waitedMs ?? 0);
        this.parts.lookahead.noteDuration(max > 0 ? 'dequeue' : 'report', confirmedAtMs, performance.now());
      }
      // Counted from the request, the leases never end later than by Spool's clock.
      if (max > 0) this.#take(response.tasks, { sentAtMs, respondedAtMs: sentAtMs }, keepaliveTimeoutMs);
      const durationMs = performance.now() - sentAtMs;
      const counts = { settled: sent.length, asked: max, taken: response.tasks.length };
      this.parts.events.measure({ name: 'exchange', ...counts, durationMs });
    } catch (error) {
      this.#reportAgain(reports, error);
      this.#sendAgain(sent, error);
    } finally {
      for (const { reservation } of reports) reservation.isReporting = false;
    }
  }

  #applyRunning(
    reports: readonly Report[],
    results: readonly (RunningResult | ItemRefusal)[],
    sentAtMs: number,
  ): void {
    const { held, leases, reservations } = this.parts;
    const nowMs = performance.now();
    for (const [index, { reservation, running, handBack }] of reports.entries()) {
      const result = results[index];
      if (running === null) continue;
      if (result?.status !== 'ok' || result.id !== running.task.id) {
        reservation.refuse(running);
        // The result of its settlement decides about a member that has finished.
        if (running.stage === 'running') leases.lose(running, 'refused');
        continue;
      }
      reservation.confirm(result, sentAtMs, sentAtMs + running.timeoutMs, nowMs);
      if (!handBack || (reservation.current ?? running) !== running) continue;
      reservations.dissolve(reservation, running);
      if (running.stage === 'finished') held.move(running, 'settled');
      else if (running.progress !== null) void leases.sendProgress();
    }
  }

  /** Ends the reservations of a failed request. Their reports are repeated, with the members that finish until then. */
  #reportAgain(reports: readonly Report[], error: unknown): void {
    for (const { reservation, running, isSentAlone } of reports) {
      reservation.close();
      if (isRefusedForContent(error)) reservation.isSentAlone = true;
      for (const member of reservation.members) {
        // No member can be settled without those before it.
        if (isSentAlone && isInvalidRequest(error)) this.parts.leases.lose(member, 'refused');
        else if (running !== null && !hadNoEffect(error))
          member.mayLastUntilMs = performance.now() + member.timeoutMs;
      }
    }
  }

  /** Keeps a settlement for a later request, while its lease lasts. */
  #keep(held: HeldTask): void {
    this.parts.held.move(held, held.reservation === null ? 'settled' : 'finished');
    this.parts.leases.watchUntil(held.leaseEndsAtMs);
  }

  #sendExchange(request: ExchangeBody, size: DequeueSize, keepaliveTimeoutMs: number) {
    const { client, queue, workerId } = this.parts.settings;
    const options = this.#callOptions(keepaliveTimeoutMs);
    if (size.max === 0) return client.tasks.exchange(queue, request, options);
    const dequeueId = globalThis.crypto.randomUUID();
    const headers = this.#headersOf(dequeueId);
    return this.#ask(size, (asked) => {
      const dequeue = { ...asked, workerId, keepaliveTimeoutMs, ...this.#types };
      return client.tasks.exchange(queue, { dequeue, ...request }, { headers, ...options });
    }).catch((error: unknown) => {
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

  /** A service that has used the queue's timeout names it. Any other has used the timeout that was sent. */
  #take(tasks: readonly LeasedTask[], times: CallTimes, sentTimeoutMs: number): void {
    this.isQueueEmpty = tasks.length === 0;
    if (tasks.length === 0) return;
    const timeoutMs = tasks[0]?.keepaliveTimeoutMs ?? sentTimeoutMs;
    const leaseEndsAtMs = leaseEndAfterWaitMs(times, timeoutMs);
    const taken = tasks.map((leased) => {
      if (leased.reservation === undefined) return new HeldTask(leased, leaseEndsAtMs, timeoutMs);
      const { reservation: reserved, waitedMs = 0, ...task } = leased;
      return Object.assign(new HeldTask(task, leaseEndsAtMs, timeoutMs), {
        reserved,
        askedAtMs: times.sentAtMs + waitedMs,
      });
    });
    for (const held of taken) {
      held.isTakenAtStop = this.parts.isStopping();
      this.parts.held.add(held);
    }
    this.parts.leases.watchUntil(leaseEndsAtMs);
    this.parts.events.emit('taken', { tasks: taken.map(({ task }) => task) });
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
      if (isRefusedForContent(error)) held.isSentAlone = true;
      this.#keep(held);
      if (isInvalid && sent.length === 1 && held.reservation === null)
        this.parts.leases.lose(held, 'refused');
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
    const { held, reservations } = this.parts;
    const tasks = [...held.in('waiting'), ...held.in('running')].map(({ task }) => task);
    return [...tasks, ...reservations.paused.map(({ next }) => next)].filter((task) => task?.type === type)
      .length;
  }
}
