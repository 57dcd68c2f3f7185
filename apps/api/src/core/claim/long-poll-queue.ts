import { limits } from '@spool/contracts';
import { batchesWithin } from '../../shared/collections.js';
import type { QueueRecord } from '../../store/queues.js';
import { inTraces } from '../../telemetry/tracing.js';
import type { TypeFilter } from '../transaction/type-walks.js';

import { type ClaimRequest, isExchanging } from './claim-request.js';
import type { ClaimResult } from './claim.js';
import type { Waiter } from './waiter.js';

/** Claims tasks for several callers in one transaction. */
type ClaimForAll = (requests: readonly ClaimRequest[]) => Promise<ClaimResult>;

/** A call that follows an ended wait within this time renews that wait. */
const renewalMs = 250;
/** A worker that got all ready tasks, and calls again within this time, continues its wait for its other slots. */
const continuationMs = 50;
/** A shorter wait could end before a search has looked at its queue. */
const shortestRenewedWaitMs = 1_000;
/** After a claim has drained the queue, waiting callers ask for twice as many tasks as it got, and at least for these. */
const fewTasks = 8;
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
  /** The number of tasks that the last claim got, if it left none. */
  private drainedBy: number | null = null;
  private continuable = { workerIds: new Set<string>(), untilMs: 0 };
  private readonly waiters = new Set<Waiter>();
  /** Those of the waiters that no claim has covered yet. */
  private readonly unserved = new Set<Waiter>();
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
    return this.waiters.size - this.unserved.size;
  }

  /** Whether the search has to cover this queue. It asks every queue each time, so an idle one counts nothing. */
  get isWatched(): boolean {
    return this.isIdle ? this.waiters.size > 0 || this.awaitsRenewal : this.waitingCount > 0;
  }

  /** Whether a wait has just ended while the queue was idle. Its caller will probably call again. */
  get awaitsRenewal(): boolean {
    return this.isIdle && performance.now() < this.renewableUntilMs;
  }

  /** Whether callers wait here, and the last claim has left no task. */
  get isDrained(): boolean {
    return this.drainedBy !== null && this.waitingCount > 0;
  }

  /** Whether a caller that has just been served or has ended its wait will probably call again. */
  get awaitsCaller(): boolean {
    return this.awaitsRenewal || performance.now() < this.continuable.untilMs;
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

  /** Adds a caller. One that renews or continues a wait needs no claim, because the search watches the queue for it. */
  add(waiter: Waiter): 'renewed' | 'claiming' {
    this.waiters.add(waiter);
    this.unserved.add(waiter);
    if (this.isClosing) waiter.endWait();
    waiter.onWaitEnd(() => this.respondWithNothing(waiter));
    if (
      (this.awaitsRenewal || this.isCovered(waiter)) &&
      waiter.isWaiting &&
      waiter.waitMs >= shortestRenewedWaitMs
    ) {
      this.foundNothing(waiter);
      return 'renewed';
    }
    this.poll();
    return 'claiming';
  }

  /** Looks for tasks for every caller. */
  poll(): void {
    this.mustLook();
    if (!this.isServing) void this.serve();
  }

  /** Hands the waiting callers to another claim than the usual one, unless they are being served. */
  pollBy(claim: ClaimForAll): void {
    if (this.isServing || this.waiters.size === 0) return;
    this.mustLook();
    void this.serve(claim);
  }

  /** Responds to every waiting caller at once, because the service stops. */
  close(): void {
    this.isClosing = true;
    for (const waiter of this.waiters) {
      waiter.endWait();
      this.respondWithNothing(waiter);
    }
  }

  /** Whether the search covers a new caller, because the queue was drained, and the caller or another has waited since. */
  private isCovered({ request }: Waiter): boolean {
    if (!isExchanging(request) || this.drainedBy === null) return false;

    const { workerIds, untilMs } = this.continuable;
    return this.isDrained || (workerIds.delete(request.workerId) && performance.now() < untilMs);
  }

  private mustLook(): void {
    this.isIdle = false;
    this.renewableUntilMs = 0;
    this.continuable.untilMs = 0;
    this.mustPoll = true;
  }

  /** Responds to a caller that has left, or whose wait has ended after it was served, unless it is being served. */
  private respondWithNothing(waiter: Waiter): void {
    const isDone = waiter.hasFoundNothing || waiter.hasLeft;
    if (!this.waiters.has(waiter) || !isDone || this.batch.has(waiter)) return;
    if (!waiter.hasLeft && !this.isServing) this.renewableUntilMs = performance.now() + renewalMs;
    this.remove(waiter).respond([]);
  }

  private async serve(firstClaim = this.claim): Promise<void> {
    this.isServing = true;
    for (let claim = firstClaim; this.mustPoll && this.waiters.size > 0; claim = this.claim) {
      this.mustPoll = false;

      const expected = this.unserved.size > 0 ? Infinity : (this.drainedBy ?? Infinity);
      const wanted = Math.min(limits.dequeueTasks, Math.max(fewTasks, 2 * expected));
      const [batch = []] = batchesWithin(this.waiters, wanted, ({ request }) => request.max);
      const present = new Set([...batch, ...this.unserved]);
      this.batch = new Set(batch);
      const startedAtMs = performance.now();
      try {
        this.distribute(present, batch, await claimFor(claim, batch));
      } catch (error) {
        this.drainedBy = null;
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

  private distribute(
    present: ReadonlySet<Waiter>,
    batch: readonly Waiter[],
    { queue, shares, isUnfinished, isDrained = false, retryInMs, hasLeftSuspects = false }: ClaimResult,
  ): void {
    this.hasLeftSuspects = hasLeftSuspects;
    this.drainedBy = isDrained ? shares.reduce((sum, { length }) => sum + length, 0) : null;
    this.queueId = queue?.id ?? null;
    this.queueVersion = queue?.version ?? null;
    this.slotsOf = queue !== null && hasSlots(queue) ? queue.name : null;
    const served = batch.filter((waiter, index) => {
      const share = queue === null ? null : (shares[index] ?? []);
      if (share !== null && share.length === 0) return false;
      this.remove(waiter).respond(share);
      return true;
    });
    if (isDrained && !this.mustPoll) this.expectAgain(served);
    if ((served.length > 0 && !isDrained) || isUnfinished) this.mustPoll = true;
    else if (hasLeftSuspects) this.sendToBack(batch);
    else for (const waiter of present) if (this.waiters.has(waiter)) this.foundNothing(waiter);
    clearTimeout(this.retryTimer);
    if (retryInMs !== undefined && retryInMs <= limits.waitMs && this.waiters.size > 0)
      this.retryTimer = setTimeout(() => this.poll(), retryInMs).unref();
  }

  private expectAgain(served: readonly Waiter[]): void {
    const workers = served.filter(({ hasFoundNothing, request }) => hasFoundNothing && isExchanging(request));
    if (workers.length === 0) return;
    const workerIds = new Set(workers.map(({ request }) => request.workerId));
    this.continuable = { workerIds, untilMs: performance.now() + continuationMs };
  }

  /** These callers hold suspects. The callers behind them may be free, and get their turn. */
  private sendToBack(batch: readonly Waiter[]): void {
    for (const waiter of batch) {
      this.waiters.add(this.remove(waiter));
      this.foundNothing(waiter);
    }
    if (this.unserved.size > 0) this.mustPoll = true;
  }

  private foundNothing(waiter: Waiter): void {
    waiter.hasFoundNothing = true;
    this.unserved.delete(waiter);
    if (waiter.isWaiting) this.onWaiting();
    else this.remove(waiter).respond([]);
  }

  private remove(waiter: Waiter): Waiter {
    this.waiters.delete(waiter);
    this.unserved.delete(waiter);
    return waiter;
  }
}

const claimFor = (claim: ClaimForAll, batch: readonly Waiter[]): Promise<ClaimResult> =>
  inTraces(
    batch.flatMap(({ traces }) => traces),
    () => claim(batch.map(({ request }) => request)),
  );

const hasSlots = ({ configuration }: QueueRecord): boolean =>
  (configuration.limits.maxInProgress ?? configuration.limits.perKey?.maxInProgress) !== undefined;
