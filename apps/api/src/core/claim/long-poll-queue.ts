import { Injectable, type OnApplicationShutdown } from '@nestjs/common';
import { limits } from '@spool/contracts';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { countWithin } from '../../shared/collections.js';
import { Shutdown } from '../../shared/shutdown.js';
import { type QueueRecord, readQueues } from '../../store/queues.js';
import { readReadyTypes, readWaits } from '../../store/ready-index.js';
import { Metrics } from '../../telemetry/metrics.js';
import { currentTraces, inTraces } from '../../telemetry/tracing.js';
import { Notifier } from '../transaction/notifier.js';
import type { ClaimedTask, ClaimRequest, ClaimResult } from './claim.js';
import { findOpening } from './limited-claim.js';
import { includesFor, type TypeFilter, TypeSearch } from './type-search.js';

/** The response to a caller of dequeue: tasks, none when its wait ended, null when the queue does not exist. */
export type Share = readonly ClaimedTask[] | null;

/** Claims tasks for several callers in one transaction. */
type ClaimForAll = (requests: readonly ClaimRequest[]) => Promise<ClaimResult>;

/** A caller of dequeue that waits for its response. */
export class Waiter {
  readonly traces = currentTraces();
  readonly response: Promise<Share>;
  /** Whether a transaction has found nothing for this caller. */
  hasFoundNothing = false;
  private mayWait: boolean;
  private timer: NodeJS.Timeout | undefined;
  private resolve: (share: Share) => void = () => undefined;
  private reject: (error: unknown) => void = () => undefined;

  /** The caller waits up to `waitMs` for a task, unless it disconnects. */
  constructor(
    readonly request: ClaimRequest,
    private readonly waitMs: number,
    private readonly disconnected: AbortSignal,
  ) {
    this.mayWait = waitMs > 0;
    this.response = new Promise((resolve, reject) => {
      this.resolve = resolve;
      this.reject = reject;
    });
  }

  /** Whether the caller has left. Nothing may be claimed for it. */
  get hasLeft(): boolean {
    return this.disconnected.aborted;
  }

  /** Whether the caller still waits when there is no task for it. */
  get isWaiting(): boolean {
    return this.mayWait && !this.hasLeft;
  }

  /** Calls back once, when the wait ends or the caller disconnects. */
  onWaitEnd(callback: () => void): void {
    const end = (): void => {
      this.endWait();
      callback();
    };
    if (this.hasLeft) {
      end();
      return;
    }
    if (this.mayWait) this.timer = setTimeout(end, this.waitMs);
    this.disconnected.addEventListener('abort', end, { once: true });
  }

  /** Ends the wait: from now on an empty result is sent as the response. */
  endWait(): void {
    this.mayWait = false;
    clearTimeout(this.timer);
  }

  respond(share: Share): void {
    this.endWait();
    this.resolve(share);
  }

  fail(error: unknown): void {
    this.endWait();
    this.reject(error);
  }
}

const restFactor = 5;
const longestRestMs = 5_000;

/**
 * The callers of dequeue on one queue, in the order of their arrival: those that take every task, or those of the same
 * types, so that a task of another type wakes none of them. One transaction runs at a time and the callers
 * that arrive meanwhile share the next, so that sixty callers cost about as much as one. Callers without a task wait
 * here, without a cost, until {@link poll}.
 */
export class LongPollQueue {
  /** The queue's id, once a transaction has read it. */
  queueId: number | null = null;
  /** The queue's name while it has a limit of tasks in progress: its callers may be waiting for a slot. */
  slotsOf: string | null = null;
  private readonly waiters = new Set<Waiter>();
  private batch: ReadonlySet<Waiter> = new Set();
  private isServing = false;
  private mustPoll = false;
  private isClosing = false;
  private restsUntilMs = 0;
  private retryTimer: NodeJS.Timeout | undefined;

  /** `onWaiting` is called when a caller begins to wait for a task. `types` is undefined for callers that take all. */
  constructor(
    private readonly claim: ClaimForAll,
    private readonly onWaiting: () => void,
    readonly types?: TypeFilter | undefined,
  ) {}

  /** The number of callers. */
  get length(): number {
    return this.waiters.size;
  }

  get isEmpty(): boolean {
    return this.waiters.size === 0 && !this.isServing;
  }

  /** The number of callers for which a transaction has found nothing. */
  get waitingCount(): number {
    return [...this.waiters].filter(({ hasFoundNothing }) => hasFoundNothing).length;
  }

  /** Whether the polling of a limited queue is paused. The pause bounds the load of reads that pass many keys. */
  get isResting(): boolean {
    return this.isServing || performance.now() < this.restsUntilMs;
  }

  /** Rests in proportion to a look or a claim that began at a time of `performance.now()`. */
  restAfter(startedAtMs: number): void {
    const nowMs = performance.now();
    this.restsUntilMs = nowMs + Math.min(longestRestMs, restFactor * (nowMs - startedAtMs));
  }

  /** Adds a caller. */
  add(waiter: Waiter): void {
    this.waiters.add(waiter);
    if (this.isClosing) waiter.endWait();
    waiter.onWaitEnd(() => this.respondWithNothing(waiter));
    this.poll();
  }

  /** Looks for tasks for every caller. */
  poll(): void {
    this.mustPoll = true;
    if (!this.isServing) void this.serve();
  }

  /** Responds to every waiting caller at once, because the service stops. */
  close(): void {
    this.isClosing = true;
    for (const waiter of this.waiters) {
      waiter.endWait();
      this.respondWithNothing(waiter);
    }
  }

  /** Responds to a caller that has left, or whose wait has ended after it was served, unless it is being served. */
  private respondWithNothing(waiter: Waiter): void {
    const isDone = waiter.hasFoundNothing || waiter.hasLeft;
    if (this.waiters.has(waiter) && isDone && !this.batch.has(waiter)) this.remove(waiter).respond([]);
  }

  private async serve(): Promise<void> {
    this.isServing = true;
    while (this.mustPoll && this.waiters.size > 0) {
      this.mustPoll = false;
      const present = [...this.waiters];
      const batch = present.slice(
        0,
        countWithin(present, limits.dequeueTasks, ({ request }) => request.max),
      );
      this.batch = new Set(batch);
      const startedAtMs = performance.now();
      try {
        this.distribute(present, batch, await this.claimFor(batch));
      } catch (error) {
        for (const waiter of batch) this.remove(waiter).fail(error);
        // The callers behind them have not been served yet.
        this.mustPoll = true;
      }
      this.batch = new Set();
      this.restAfter(startedAtMs);
    }
    this.isServing = false;
  }

  private claimFor(batch: readonly Waiter[]): Promise<ClaimResult> {
    return inTraces(
      batch.flatMap(({ traces }) => traces),
      () => this.claim(batch.map(({ request }) => request)),
    );
  }

  private distribute(
    present: readonly Waiter[],
    batch: readonly Waiter[],
    { queue, shares, isUnfinished, retryInMs }: ClaimResult,
  ): void {
    this.queueId = queue?.id ?? null;
    this.slotsOf = queue !== null && hasSlots(queue) ? queue.name : null;
    const served = batch.filter((waiter, index) => {
      const share = queue === null ? null : (shares[index] ?? []);
      if (share !== null && share.length === 0) return false;
      this.remove(waiter).respond(share);
      return true;
    });
    if (served.length > 0 || isUnfinished) this.mustPoll = true;
    else for (const waiter of present) this.foundNothing(waiter);
    clearTimeout(this.retryTimer);
    if (retryInMs !== undefined && retryInMs <= limits.waitMs && this.waiters.size > 0)
      this.retryTimer = setTimeout(() => this.poll(), retryInMs).unref();
  }

  private foundNothing(waiter: Waiter): void {
    waiter.hasFoundNothing = true;
    if (waiter.isWaiting) this.onWaiting();
    else this.remove(waiter).respond([]);
  }

  private remove(waiter: Waiter): Waiter {
    this.waiters.delete(waiter);
    return waiter;
  }
}

const pollEveryMs = 50;
const afterFailureMs = 500;
/** The search for types begins no further step after this time; the next search goes on with the next queue. */
const typeSearchMs = 25;

/**
 * The callers of dequeue by queue and types. A commit of this replica that makes tasks eligible polls the callers that
 * take their types. Tasks that another replica enqueued, and tasks that fall due, are found by one statement every 50 ms
 * for all queues while a caller waits; where callers wait for types, a walk then finds the types that are ready.
 */
@Injectable()
export class LongPollQueues implements OnApplicationShutdown {
  private readonly byKey = new Map<string, LongPollQueue>();
  private readonly typeSearch = new TypeSearch();
  private typeSearches = 0;
  private timer: NodeJS.Timeout | undefined;
  private isSearching = false;
  private isStopped = false;

  constructor(
    private readonly database: Database,
    private readonly notifier: Notifier,
    private readonly shutdown: Shutdown,
    metrics: Metrics,
  ) {
    metrics.gauge(
      { name: 'spool_dequeue_callers', help: 'Callers of dequeue that are waiting or being served.' },
      () => [{ labels: {}, value: this.queues().reduce((sum, { length }) => sum + length, 0) }],
    );
    notifier.onReady((queueId, ready) => {
      for (const queue of this.queues())
        if (queue.queueId === queueId && !queue.isEmpty && includesFor(ready, queue.types)) queue.poll();
    });
    shutdown.draining.addEventListener('abort', () => {
      for (const queue of this.queues()) queue.close();
    });
  }

  /** The number of queues with callers, apart by the types that they take. */
  get size(): number {
    return this.byKey.size;
  }

  /** The callers of a queue that take these types, or every task; if it has any. */
  find(queueName: string, types?: TypeFilter): LongPollQueue | undefined {
    return this.byKey.get(keyOf(queueName, types));
  }

  /** Whether callers that take other types than these may be waiting for a slot of a queue. */
  hasRivals(queueName: string, types: TypeFilter): boolean {
    return this.queues().some(
      (one) => one.slotsOf === queueName && one.types?.key !== types.key && one.length > 0,
    );
  }

  /** Waits in a queue for the caller's response; `claim` serves it and those that wait with it. */
  async waitIn(queueName: string, waiter: Waiter, claim: ClaimForAll): Promise<Share> {
    const { types } = waiter.request;
    const key = keyOf(queueName, types);
    let queue = this.byKey.get(key);
    if (queue === undefined) {
      queue = new LongPollQueue(claim, () => this.startSearch(), types);
      this.byKey.set(key, queue);
      if (this.shutdown.draining.aborted) queue.close();
    }
    queue.add(waiter);
    try {
      return await waiter.response;
    } finally {
      if (queue.isEmpty && this.byKey.get(key) === queue) this.byKey.delete(key);
    }
  }

  onApplicationShutdown(): void {
    this.isStopped = true;
    clearTimeout(this.timer);
  }

  private queues(): LongPollQueue[] {
    return [...this.byKey.values()];
  }

  private startSearch(): void {
    if (!this.isSearching && this.timer === undefined) this.searchIn(pollEveryMs);
  }

  private searchIn(delayMs: number): void {
    if (this.isStopped) return;
    this.timer = setTimeout(() => void this.search(), delayMs);
  }

  /** Polls the queues with callers and a ready task. */
  private async search(): Promise<void> {
    this.timer = undefined;
    const waiting = this.queues().filter(({ waitingCount }) => waitingCount > 0);
    const queueIds = [...new Set(waiting.flatMap(({ queueId }) => queueId ?? []))];
    if (queueIds.length === 0) return;
    this.isSearching = true;
    let nextMs = pollEveryMs;
    try {
      const waits = await this.database.read((sql) => this.readWaitsWithinLimits(sql, waiting, queueIds));
      for (const waitMs of waits.values()) if (waitMs > 0) nextMs = Math.min(nextMs, Math.ceil(waitMs));
      const ready = waiting.filter(({ queueId }) => queueId !== null && waits.get(queueId) === 0);
      for (const queue of ready) if (queue.types === undefined && !queue.isEmpty) queue.poll();
      await this.searchTypes(ready.filter(({ types }) => types !== undefined));
    } catch {
      nextMs = afterFailureMs;
    }
    this.isSearching = false;
    this.searchIn(nextMs);
  }

  /** The time until each main lane has a task that limits allow. Callers for whom a parked task may be are polled. */
  private async readWaitsWithinLimits(
    sql: Sql,
    waiting: readonly LongPollQueue[],
    queueIds: readonly number[],
  ): Promise<Map<number, number>> {
    const found = await readWaits(sql, queueIds, pollEveryMs);
    const waits = new Map([...found].map(([id, { waitMs }]) => [id, waitMs]));
    const limited = await readQueues(
      sql,
      queueIds.filter((id) => found.get(id)?.hasHadLimits),
    );
    const lookInto = async (queue: QueueRecord): Promise<void> => {
      const callers = waiting.filter(({ queueId, isResting }) => queueId === queue.id && !isResting);
      const startedAtMs = performance.now();
      const opening = callers.length === 0 ? 'none' : await findOpening(sql, queue);
      if (opening === 'none') waits.delete(queue.id);
      for (const one of callers) {
        one.restAfter(startedAtMs);
        if (opening === 'parked' && !one.isEmpty) one.poll();
      }
    };
    await Promise.all([...limited.values()].map(lookInto));
    return waits;
  }

  /** Notifies of the types that are ready in the queues of these callers, in turn as far as the time allows. */
  private async searchTypes(waiting: readonly LongPollQueue[]): Promise<void> {
    const queueIds = [...new Set(waiting.flatMap(({ queueId }) => queueId ?? []))];
    if (queueIds.length === 0) return;
    const now = (): number => performance.now();
    const untilMs = now() + typeSearchMs;
    for (let count = 0; count < queueIds.length && now() <= untilMs; count += 1) {
      this.typeSearches += 1;
      const queueId = queueIds[this.typeSearches % queueIds.length] ?? 0;
      const ready = await this.database.read((sql) =>
        this.typeSearch.step(queueId, (step) => readReadyTypes(sql, step), now),
      );
      this.notifier.notifyReady(queueId, ready);
    }
  }
}

const hasSlots = ({ configuration }: QueueRecord): boolean =>
  (configuration.limits.maxInProgress ?? configuration.limits.perKey?.maxInProgress) !== undefined;

const keyOf = (queueName: string, types: TypeFilter | undefined): string =>
  types === undefined ? queueName : `${queueName} ${types.key}`;
