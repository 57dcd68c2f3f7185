import { limits } from '@spool/contracts';
import { countWithin } from '../../shared/collections.js';
import type { QueueRecord } from '../../store/queues.js';
import { currentTraces, inTraces } from '../../telemetry/tracing.js';
import type { TypeFilter } from '../transaction/type-walks.js';
import type { ClaimedTask, ClaimRequest, ClaimResult } from './claim.js';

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
    readonly waitMs: number,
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

/** A call that follows an ended wait within this time renews that wait. */
const renewalMs = 250;
/** A shorter wait could end before a search has looked at its queue. */
const shortestRenewedWaitMs = 1_000;
const restFactor = 5;
const longestRestMs = 5_000;
/** A search sees waiting suspects as ready tasks, and would otherwise start a claim each time. */
const restBesideSuspectsMs = 250;

/**
 * The callers of dequeue on one queue, in the order of their arrival: those that take every task, or those of the same
 * types, so that a task of another type wakes none of them. One transaction runs at a time and the callers
 * that arrive meanwhile share the next, so that sixty callers cost about as much as one. Callers without a task wait
 * here, without a cost, until {@link poll}.
 */
export class LongPollQueue {
  /** The queue's id, once a transaction has read it. */
  queueId: number | null = null;
  /** The version of the queue that the last transaction read. */
  queueVersion: number | null = null;
  /** The queue's name while it has a limit of tasks in progress: its callers may be waiting for a slot. */
  slotsOf: string | null = null;
  /** Whether the last search found the queue idle, and nothing has polled it since. */
  isIdle = false;
  private hasLeftSuspects = false;
  private renewableUntilMs = 0;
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
    let count = 0;
    for (const { hasFoundNothing } of this.waiters) if (hasFoundNothing) count += 1;
    return count;
  }

  /** Whether the search has to cover this queue. It asks every queue each time, so an idle one counts nothing. */
  get isWatched(): boolean {
    return this.isIdle ? this.waiters.size > 0 || this.awaitsRenewal : this.waitingCount > 0;
  }

  /** Whether a wait has just ended while the queue was idle. Its caller will probably call again. */
  get awaitsRenewal(): boolean {
    return this.isIdle && performance.now() < this.renewableUntilMs;
  }

  /** Whether the polling of a limited queue is paused. The pause bounds the load of reads that pass many keys. */
  get isResting(): boolean {
    return this.isServing || performance.now() < this.restsUntilMs;
  }

  /** Whether a claim has just found only suspects that none of its callers may get (R33). */
  get restsBesideSuspects(): boolean {
    return this.hasLeftSuspects && this.isResting;
  }

  /** Rests in proportion to a look or a claim that began at a time of `performance.now()`. */
  restAfter(startedAtMs: number): void {
    const nowMs = performance.now();
    const restMs = Math.max(
      this.hasLeftSuspects ? restBesideSuspectsMs : 0,
      restFactor * (nowMs - startedAtMs),
    );
    this.restsUntilMs = nowMs + Math.min(longestRestMs, restMs);
  }

  /** Adds a caller. One that renews a wait needs no claim, because the search has watched the queue all along. */
  add(waiter: Waiter): 'renewed' | 'claiming' {
    this.waiters.add(waiter);
    if (this.isClosing) waiter.endWait();
    waiter.onWaitEnd(() => this.respondWithNothing(waiter));
    if (this.awaitsRenewal && waiter.isWaiting && waiter.waitMs >= shortestRenewedWaitMs) {
      this.foundNothing(waiter);
      return 'renewed';
    }
    this.poll();
    return 'claiming';
  }

  /** Looks for tasks for every caller. */
  poll(): void {
    this.isIdle = false;
    this.renewableUntilMs = 0;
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
    if (!this.waiters.has(waiter) || !isDone || this.batch.has(waiter)) return;
    if (!waiter.hasLeft && !this.isServing) this.renewableUntilMs = performance.now() + renewalMs;
    this.remove(waiter).respond([]);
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
      for (const waiter of batch) if (waiter.hasLeft) this.respondWithNothing(waiter);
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
    { queue, shares, isUnfinished, retryInMs, hasLeftSuspects = false }: ClaimResult,
  ): void {
    this.hasLeftSuspects = hasLeftSuspects;
    this.queueId = queue?.id ?? null;
    this.queueVersion = queue?.version ?? null;
    this.slotsOf = queue !== null && hasSlots(queue) ? queue.name : null;
    const served = batch.filter((waiter, index) => {
      const share = queue === null ? null : (shares[index] ?? []);
      if (share !== null && share.length === 0) return false;
      this.remove(waiter).respond(share);
      return true;
    });
    if (served.length > 0 || isUnfinished) this.mustPoll = true;
    else if (hasLeftSuspects) this.sendToBack(batch);
    else for (const waiter of present) this.foundNothing(waiter);
    clearTimeout(this.retryTimer);
    if (retryInMs !== undefined && retryInMs <= limits.waitMs && this.waiters.size > 0)
      this.retryTimer = setTimeout(() => this.poll(), retryInMs).unref();
  }

  /** These callers hold suspects. The callers behind them may be free, and get their turn. */
  private sendToBack(batch: readonly Waiter[]): void {
    for (const waiter of batch) {
      this.waiters.add(this.remove(waiter));
      this.foundNothing(waiter);
    }
    if (this.waitingCount < this.waiters.size) this.mustPoll = true;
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

const hasSlots = ({ configuration }: QueueRecord): boolean =>
  (configuration.limits.maxInProgress ?? configuration.limits.perKey?.maxInProgress) !== undefined;
