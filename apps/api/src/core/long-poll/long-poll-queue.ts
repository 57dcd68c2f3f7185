import { batchesWithin, limits } from '@spool/contracts';
import type { ReadyTypes } from '../../store/claim/ready-notices.js';
import type { QueueRecord } from '../../store/queues/queues.js';
import { inTraces } from '../../telemetry/tracing.js';
import type { TypeFilter } from '../claim/type-filter.js';
import { type Availability, type ClaimRequest, isExchanging } from '../claim/claim-request.js';
import type { Waiter } from './waiter.js';
import type { ClaimResult } from '../claim/worker-calls.js';

/** Claims tasks for several callers in one transaction. */
type ClaimForAll = (requests: readonly ClaimRequest[]) => Promise<ClaimResult>;

/** How long an `empty` state is remembered after the last caller leaves, since workers call again right away. */
const keptMs = 250;
/** A caller that waits less than this always triggers a claim, because its wait could end before the next poll. */
const shortestUnclaimedWaitMs = 1_000;
/**
 * After a claim empties the queue, the next claim asks for twice as many tasks as were found, but at least this many.
 */
const fewTasks = 8;
/**
 * How long the poller skips a blocked queue: `factor` times the duration of the queue's last read, up to `longestMs`.
 * If only suspects are left in the queue, the pause is `besideSuspectsMs`.
 */
const rest = { factor: 5, longestMs: 5_000, besideSuspectsMs: 250 } as const;
/**
 * A freed slot normally wakes a long poll. That stops after this many wake-ups in a row have brought it no task. The
 * poller can still wake it.
 */
const maxFruitlessSlots = 3;
/**
 * If all tasks of a claim have expired, another claim follows at once, since later tasks may be ready. That stops after
 * this many repeats in a row, so that a caller who does not wait always gets a response.
 */
const maxRepeatsAfterExpiry = 10;
/**
 * The backoff for retrying a claim while another transaction has locked the queue's limits. For the first
 * `whileLocked.keptMs`, callers wait for these retries instead of getting an empty response, even if they asked not to
 * wait.
 */
const whileLocked = { firstRetryMs: 10, longestRetryMs: 200, keptMs: 3_000 } as const;

/**
 * The callers that wait in one queue for the same types, in the order of their arrival. One claim runs at a time, and
 * the callers that arrive meanwhile share the next, so that sixty callers cost about as much as one.
 */
export class LongPollQueue {
  /** `unknown` until a claim has run, and while a claim is running. */
  state: Availability | 'unknown' = 'unknown';
  /** The queue as the last claim read it. */
  queue: QueueRecord | null = null;
  /** Whether the last claim met a limit for which other types compete. */
  refusal: ClaimResult['refusal'];
  private readonly waiters = new Set<Waiter>();
  /** The waiters for which no claim has run yet. */
  private readonly unserved = new Set<Waiter>();
  /** The callers that the running claim serves; null if no claim is running. */
  private batch: ReadonlySet<Waiter> | null = null;
  /**
   * The number of tasks that the last claim got, or Infinity if it did not empty the queue. This bounds the size of the
   * next claim. A push queue can have hundreds of waiting callers, and a claim for all of them would be too large to
   * share a transaction.
   */
  private expectedTasks = Infinity;
  /** The last worker that got an empty response. Its next call only renews its wait, and may need no claim. */
  private renewingWorkerId: string | null = null;
  private keptUntilMs = 0;
  private restsUntilMs = 0;
  private fruitlessSlots = 0;
  private repeatsAfterExpiry = 0;
  private refusesSuspectsUntilMs = 0;
  private lockedSinceMs: number | null = null;
  private retryTimer: NodeJS.Timeout | undefined;
  private isClosing = false;

  /** `types` is undefined for callers that take every task. */
  constructor(
    private readonly claim: ClaimForAll,
    readonly types?: TypeFilter | undefined,
  ) {}

  /** The number of callers. */
  get length(): number {
    return this.waiters.size;
  }

  get requests(): ClaimRequest[] {
    return Array.from(this.waiters, ({ request }) => request);
  }

  /** The number of callers for which a claim has found nothing. */
  get waitingCount(): number {
    return this.waiters.size - this.unserved.size;
  }

  /** Whether any caller stays after a claim has found nothing. */
  get willWait(): boolean {
    return [...this.waiters].some(({ isWaiting }) => isWaiting);
  }

  /** Whether a claim has lately found only suspects that these callers may not take (R33). */
  get refusesSuspects(): boolean {
    return performance.now() < this.refusesSuspectsUntilMs;
  }

  /** Whether the poller has to read the queue for these callers now. */
  get needsPoll(): boolean {
    if (this.waiters.size === 0) return false;
    return this.state === 'empty' || (this.state === 'blocked' && performance.now() >= this.restsUntilMs);
  }

  /** Whether this long poll can be discarded, because it has no callers and its state is no longer useful. */
  get isAbandoned(): boolean {
    if (this.waiters.size > 0 || this.batch !== null) return false;
    return this.state !== 'empty' || performance.now() >= this.keptUntilMs;
  }

  /** Adds a caller, and returns whether a claim will run for it. */
  add(waiter: Waiter): boolean {
    const needsClaim = !this.mayWaitWithoutClaim(waiter);
    this.waiters.add(waiter);
    this.unserved.add(waiter);
    if (this.isClosing) waiter.endWait();
    waiter.onWaitEnd(() => this.respondWithNothing(waiter));
    if (needsClaim) this.noteReady();
    else this.foundNothing(waiter);
    return needsClaim;
  }

  /** Notes that the callers may get a task now. */
  noteReady(): void {
    this.state = 'ready';
    if (this.batch === null) void this.serve(this.claim);
  }

  /** Notes that tasks of these types are ready. */
  noteTypes(ready: ReadyTypes): void {
    if ([...ready].some((type) => type === undefined || (this.types?.has(type) ?? true))) this.noteReady();
  }

  noteSlotFreed(): void {
    // Wake the callers even if a claim is running, because that claim may have counted the freed slot as taken.
    if (this.state === 'empty' || this.fruitlessSlots === maxFruitlessSlots) return;
    this.fruitlessSlots += 1;
    this.noteReady();
  }

  /**
   * Records the poller's result. It is ignored if a claim is pending or running, since that claim's result is newer.
   */
  notePolled(state: 'empty' | 'blocked', tookMs = 0): void {
    if (this.state !== 'empty' && this.state !== 'blocked') return;
    this.state = state;
    if (state === 'blocked') this.rest(rest.factor * tookMs);
  }

  /** Serves the callers with the given claim, such as that of an enqueue, unless a claim is already running. */
  serveBy(claim: ClaimForAll): void {
    if (this.batch !== null || this.waiters.size === 0) return;
    this.state = 'ready';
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

  /**
   * Whether a new caller can start waiting without a claim, because the queue is known to be empty. A claim could only
   * find tasks that another replica has just committed, and the poller finds those too.
   */
  private mayWaitWithoutClaim({ request, waitMs, isWaiting }: Waiter): boolean {
    const isRenewal = this.renewingWorkerId === request.workerId;
    if (isRenewal) this.renewingWorkerId = null;
    if (this.state !== 'empty' || !isWaiting || waitMs < shortestUnclaimedWaitMs) return false;
    return !this.isAbandoned && !this.isClosing && (isRenewal || isExchanging(request));
  }

  /**
   * Sends an empty response to a caller that has left, or for which a claim has found nothing. A caller in the running
   * claim waits for that claim's result.
   */
  private respondWithNothing(waiter: Waiter): void {
    const isDone = waiter.hasFoundNothing || waiter.hasLeft;
    if (!this.waiters.has(waiter) || !isDone || this.batch?.has(waiter) === true) return;
    this.renewingWorkerId = waiter.request.workerId;
    this.remove(waiter).respond([]);
  }

  private async serve(firstClaim: ClaimForAll): Promise<void> {
    for (let claim = firstClaim; this.state === 'ready' && this.waiters.size > 0; claim = this.claim) {
      // If tasks become ready during the claim, `noteReady` sets `ready` again, and another claim follows.
      this.state = 'unknown';
      // Size the claim by the number of tasks expected, not the number of callers, since hundreds of callers may start
      // a new long poll at once. If the claim is too small, another follows.
      const wanted = Math.min(limits.dequeueTasks, Math.max(fewTasks, 2 * this.expectedTasks));
      const [batch = []] = batchesWithin(this.waiters, wanted, ({ request }) => request.max);
      const present = new Set([...batch, ...this.unserved]);
      this.batch = new Set(batch);
      const startedAtMs = performance.now();
      try {
        const result = await claimFor(claim, batch, this.repeatsAfterExpiry);
        this.rest(rest.factor * (performance.now() - startedAtMs));
        this.distribute(present, batch, result);
      } catch (error) {
        for (const waiter of batch) this.remove(waiter).fail(error);
        // Claim again for the callers that were not in the failed batch.
        this.state = 'ready';
      }
      this.batch = null;
      for (const waiter of batch) if (waiter.hasLeft) this.respondWithNothing(waiter);
    }
  }

  /** Hands a claim's result to the callers. `present` is `batch` plus the new callers that did not fit into it. */
  private distribute(present: ReadonlySet<Waiter>, batch: readonly Waiter[], result: ClaimResult): void {
    const { queue, shares } = result;
    const isRepeated = result.remainder === 'expired' && this.repeatsAfterExpiry < maxRepeatsAfterExpiry;
    this.repeatsAfterExpiry = isRepeated ? this.repeatsAfterExpiry + 1 : 0;
    const remainder = isRepeated ? 'ready' : result.remainder;
    this.queue = queue;
    this.refusal = result.refusal;
    if (remainder === 'locked') {
      this.retryLocked(present);
      return;
    }
    this.lockedSinceMs = null;
    if (shares.some((share) => share.length > 0)) this.fruitlessSlots = 0;
    this.expectedTasks = remainder === 'empty' ? shares.flat().length : Infinity;
    for (const [index, waiter] of batch.entries()) {
      const share = queue === null ? null : (shares[index] ?? []);
      if (share === null || share.length > 0) this.remove(waiter).respond(share);
    }
    if (remainder === 'ready' || queue === null) this.state = 'ready';
    else if (this.state === 'unknown') this.state = remainder === 'empty' ? 'empty' : 'blocked';
    if (remainder === 'suspects') this.sendToBack(batch);
    else if (remainder !== 'ready' && queue !== null)
      for (const waiter of present) if (this.waiters.has(waiter)) this.foundNothing(waiter);
    this.retryIn(result.retryInMs);
  }

  /**
   * Schedules a retry after a claim found the queue's limits locked. The queue may well have tasks, so even callers
   * that asked not to wait are kept for a while.
   */
  private retryLocked(present: ReadonlySet<Waiter>): void {
    this.lockedSinceMs ??= performance.now();
    const lockedMs = performance.now() - this.lockedSinceMs;
    if (this.state === 'unknown') this.state = 'blocked';
    if (lockedMs >= whileLocked.keptMs || this.isClosing)
      for (const waiter of present) if (this.waiters.has(waiter)) this.foundNothing(waiter);
    const retryInMs = Math.min(whileLocked.longestRetryMs, whileLocked.firstRetryMs + lockedMs / 2);
    this.rest(retryInMs);
    this.retryIn(retryInMs);
  }

  private retryIn(retryInMs: number | undefined): void {
    clearTimeout(this.retryTimer);
    if (
      this.state === 'blocked' &&
      retryInMs !== undefined &&
      retryInMs <= limits.waitMs &&
      this.waiters.size > 0
    )
      this.retryTimer = setTimeout(() => this.noteReady(), retryInMs).unref();
  }

  /** Moves callers that may not take another suspect to the back of the line, so that others get the suspects (R33). */
  private sendToBack(batch: readonly Waiter[]): void {
    for (const waiter of batch) {
      this.waiters.add(this.remove(waiter));
      this.foundNothing(waiter);
    }
    if (this.unserved.size > 0) this.state = 'ready';
    // The remaining suspects look like ready tasks to the poller, so without a delay every poll would start a claim.
    this.rest(rest.besideSuspectsMs);
    this.refusesSuspectsUntilMs = performance.now() + rest.longestMs;
  }

  private rest(forMs: number): void {
    this.restsUntilMs = performance.now() + Math.min(rest.longestMs, forMs);
  }

  private foundNothing(waiter: Waiter): void {
    waiter.hasFoundNothing = true;
    this.unserved.delete(waiter);
    if (!waiter.isWaiting) this.remove(waiter).respond([]);
  }

  private remove(waiter: Waiter): Waiter {
    this.waiters.delete(waiter);
    this.unserved.delete(waiter);
    this.keptUntilMs = performance.now() + keptMs;
    return waiter;
  }
}

const claimFor = (
  claim: ClaimForAll,
  batch: readonly Waiter[],
  expiredClaims: number,
): Promise<ClaimResult> =>
  inTraces(
    batch.flatMap(({ traces }) => traces),
    () => claim(batch.map(({ request }) => (expiredClaims === 0 ? request : { ...request, expiredClaims }))),
  );
