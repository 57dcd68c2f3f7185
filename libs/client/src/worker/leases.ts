import { limits, type ItemRefusal, type KeepaliveResult, type LeaseTerms } from '@spool/contracts';
import { LeaseLostError, type LeaseLoss } from './errors.js';
import type { WorkerEmitter } from './events.js';
import type { HeldTask, HeldTasks } from './held-task.js';
import type { WorkerSettings } from './options.js';
import { ProgressSender } from './progress.js';
import { nextAskAtMs } from './run-limit.js';

/** When a call was sent and answered, by the worker's monotonic clock. */
export interface CallTimes {
  readonly sentAtMs: number;
  readonly respondedAtMs: number;
}

/**
 * The earliest time at which the leases of a dequeue response can lapse (R31). Null for an exchange, which does not
 * wait and so needs no `leaseMs`. Also null if `maxRunMs` has shortened the leases, because the caller would mistake
 * their early end for a late response.
 */
export const promisedEndMs = ({ sentAtMs }: CallTimes, { leaseMs, maxLeaseMs }: LeaseTerms): number | null =>
  leaseMs === undefined || leaseMs === maxLeaseMs ? null : sentAtMs + leaseMs;

/**
 * Estimates the end of a lease for which {@link promisedEndMs} is null. Spool granted the lease at some point between
 * the request and the response. The estimate assumes that the response took at most a tenth of the timeout to arrive.
 * The first keepalive makes the end exact.
 */
export const leaseEndAfterWaitMs = ({ sentAtMs, respondedAtMs }: CallTimes, timeoutMs: number): number =>
  Math.max(sentAtMs, respondedAtMs - timeoutMs / 10) + timeoutMs;

/** The delay between keepalives: a third of the timeout, or a twelfth after a failure. */
export const keepaliveDelayMs = (timeoutMs: number, hasFailed: boolean): number =>
  hasFailed ? timeoutMs / 12 : timeoutMs / 3;

/**
 * How often the worker asks Spool whether leases were lost. With this interval plus two round trips, a handler's signal
 * fires within a second after its task is deleted.
 */
const checkEveryMs = 500;
const checkTimeoutMs = 2_000;

const inBatches = (tasks: readonly HeldTask[]): HeldTask[][] =>
  Array.from({ length: Math.ceil(tasks.length / limits.batchItems) }, (_, index) =>
    tasks.slice(index * limits.batchItems, (index + 1) * limits.batchItems),
  );

/** Extends the leases of all held tasks, with a timer of its own, and detects lost leases. */
export class Leases {
  #timeoutMs = 0;
  #keepaliveTimer: ReturnType<typeof setTimeout> | undefined;
  /** When the next keepalive is due; Infinity while keepalives are in flight. */
  #keepaliveAtMs = Number.POSITIVE_INFINITY;
  #checkTimer: ReturnType<typeof setTimeout> | undefined;
  #expiryTimer: ReturnType<typeof setTimeout> | undefined;
  #expiryAtMs = Number.POSITIVE_INFINITY;
  /** Tasks that the worker has given up, but whose handlers still run. Each gets keepalives until its time. */
  readonly #overdue = new Map<HeldTask, number>();
  readonly progress: ProgressSender;
  readonly #ending = new AbortController();

  /** `onLost` is called after each lost lease. */
  constructor(
    private readonly settings: WorkerSettings,
    private readonly held: HeldTasks,
    private readonly events: WorkerEmitter,
    private readonly onLost: () => void,
  ) {
    this.progress = new ProgressSender(held, (tasks) => this.#extend(tasks, { withProgress: true }));
  }

  /** Starts sending keepalives and checking for lost leases. */
  start(timeoutMs: number): void {
    this.#timeoutMs = timeoutMs;
    this.#scheduleKeepalive(false);
    this.#scheduleCheck();
  }

  /** Sets the timeout of new leases. The next keepalive comes early enough for both the new and the held leases. */
  changeTimeout(timeoutMs: number): void {
    this.#timeoutMs = timeoutMs;
    this.#scheduleKeepalive(false);
  }

  stop(): void {
    clearTimeout(this.#checkTimer);
    clearTimeout(this.#keepaliveTimer);
    this.#clearExpiry();
    this.#ending.abort(new Error('The worker has ended.'));
  }

  /** Makes sure that the worker checks for lapsed leases no later than this time. */
  watchUntil(leaseEndsAtMs: number): void {
    if (leaseEndsAtMs >= this.#expiryAtMs) return;
    this.#clearExpiry();
    this.#expiryAtMs = leaseEndsAtMs;
    const delayMs = Math.max(0, Math.ceil(leaseEndsAtMs - performance.now()));
    this.#expiryTimer = setTimeout(() => this.#expire(), delayMs);
  }

  /**
   * Sets a timer to cancel the run when its time is up. Also schedules a keepalive shortly before `maxRunMs` ends, in
   * case that limit has been raised.
   */
  watchRun(held: HeldTask): void {
    if (held.stage !== 'running' || held.isLost || this.#ending.signal.aborted) return;
    this.watchUntil(held.stopsAtMs);
    this.#keepaliveBy(nextAskAtMs(held.limitStopsAtMs, performance.now()));
  }

  /**
   * Handles every lost lease, also during a stop (`shutdown.ts`). The run is cancelled and does not count, and nothing
   * more is sent for the task, except by {@link keepDuring}.
   */
  lose(held: HeldTask, loss: LeaseLoss): void {
    if (held.isLost || held.stage === 'done') return;
    held.lose(new LeaseLostError(loss), () => this.events.emit('leaseLost', { task: held.task, loss }));
    this.onLost();
  }

  /** Keeps sending keepalives for an abandoned task, until its handler returns, Spool refuses one, or `untilMs`. */
  keepDuring(held: HeldTask, running: Promise<unknown>, untilMs: number): void {
    const { cancelReason, reservation } = held;
    if (reservation !== null || (cancelReason instanceof LeaseLostError && cancelReason.loss === 'refused'))
      return;
    const end = () => this.#overdue.delete(held);
    this.#overdue.set(held, untilMs);
    running.then(end, end);
    this.#scheduleKeepalive(true);
  }

  /**
   * Asks Spool whether a lease is still valid, and marks it as lost if not. Returns false without asking if the task is
   * part of a reservation, because such a lease is confirmed by the reservation's reports rather than by keepalives.
   */
  async verify(held: HeldTask): Promise<boolean> {
    if (held.reservation !== null || (await this.#extend([held])) !== null) return false;
    return !held.isLost && (held.stage === 'waiting' || held.stage === 'running');
  }

  #clearExpiry(): void {
    clearTimeout(this.#expiryTimer);
    this.#expiryAtMs = Number.POSITIVE_INFINITY;
  }

  #expire(): void {
    this.#clearExpiry();
    const nowMs = performance.now();
    for (const held of this.held.leased()) {
      // Skip a task whose settlement is in flight. The response will tell whether the lease was lost.
      if (held.stage === 'sending') continue;
      if (held.lapsesAtMs <= nowMs) this.lose(held, 'lapsed');
      else this.watchUntil(held.lapsesAtMs);
    }
  }

  #scheduleCheck(): void {
    if (!this.#ending.signal.aborted)
      this.#checkTimer = setTimeout(() => void this.#checkAll(), checkEveryMs);
  }

  async #checkAll(): Promise<void> {
    const watched = [...this.held.in('running')].filter(
      (held) => held.signal.isTaken && held.cancelReason === null && held.reservation === null,
    );
    // Failed checks are ignored. The keepalives report an outage, and find every loss that a check misses.
    await Promise.allSettled(inBatches(watched).map((batch) => this.#check(batch)));
    this.#scheduleCheck();
  }

  /**
   * Asks Spool which of these leases are lost. Spool answers without taking locks, so the answer is only a hint, and
   * each reported loss is confirmed with a keepalive.
   */
  async #check(batch: readonly HeldTask[]): Promise<void> {
    const items = batch.map(({ task: { id, leaseToken } }) => ({ id, leaseToken }));
    const options = { signal: this.#ending.signal, timeoutMs: checkTimeoutMs };
    const lost = new Set((await this.settings.client.tasks.checkLeases(items, options)).lost);
    const reported = batch.filter(({ task, stage }) => stage === 'running' && lost.has(task.id));
    if (reported.length > 0) await this.#extend(reported);
  }

  #scheduleKeepalive(hasFailed: boolean): void {
    this.#keepaliveBy(performance.now() + keepaliveDelayMs(this.#shortestTimeoutMs(this.#kept()), hasFailed));
    for (const held of this.held.in('running')) this.watchRun(held);
  }

  /** Schedules a keepalive for this time, unless an earlier one is scheduled. */
  #keepaliveBy(atMs: number): void {
    if (atMs >= this.#keepaliveAtMs || this.#ending.signal.aborted) return;
    clearTimeout(this.#keepaliveTimer);
    this.#keepaliveAtMs = atMs;
    this.#keepaliveTimer = setTimeout(() => void this.#extendAll(), Math.max(0, atMs - performance.now()));
  }

  #kept(): HeldTask[] {
    for (const [held, untilMs] of this.#overdue) if (untilMs <= performance.now()) this.#overdue.delete(held);
    return [...this.held.leased(), ...this.#overdue.keys()];
  }

  #shortestTimeoutMs(tasks: readonly HeldTask[]): number {
    return tasks.reduce((shortestMs, { timeoutMs }) => Math.min(shortestMs, timeoutMs), this.#timeoutMs);
  }

  async #extendAll(): Promise<void> {
    this.#keepaliveAtMs = Number.POSITIVE_INFINITY;
    const batches = inBatches(this.#kept().filter(({ reservation }) => reservation === null));
    const failures = await Promise.all(batches.map((batch) => this.#extend(batch)));
    this.#scheduleKeepalive(failures.some((failure) => failure !== null));
    this.progress.sendAll();
  }

  /**
   * Extends the leases of a batch. Returns null if Spool has responded, and otherwise the error. The regular keepalives
   * leave out the tasks' progress, because a gateway that objects to a progress value would refuse the whole request.
   */
  async #extend(
    batch: readonly HeldTask[],
    { withProgress = false } = {},
  ): Promise<{ readonly error: unknown } | null> {
    const sentAtMs = performance.now();
    const sent = batch.map(({ progress }) => progress);
    const items = batch.map(({ task: { id, leaseToken }, progress, timeoutMs }) => ({
      id,
      leaseToken,
      extendMs: timeoutMs,
      ...(progress === null || !withProgress ? {} : { progress: progress.value }),
    }));
    const options = { signal: this.#ending.signal, timeoutMs: Math.ceil(this.#shortestTimeoutMs(batch) / 4) };
    try {
      const { results } = await this.settings.client.tasks.keepaliveBatch(items, options);
      let refused = 0;
      for (const [index, held] of batch.entries()) {
        if (withProgress) held.confirmProgress(sent[index]);
        if (!this.#apply(held, results[index], sentAtMs)) refused += 1;
      }
      const durationMs = performance.now() - sentAtMs;
      this.events.measure({ name: 'keepalive', leases: batch.length, refused, durationMs });
      return null;
    } catch (error) {
      if (!this.#ending.signal.aborted) this.events.reportError(error, 'keeping alive');
      return { error };
    }
  }

  /** Applies the result of one keepalive. Returns false if Spool refused it. */
  #apply(held: HeldTask, result: KeepaliveResult | ItemRefusal | undefined, sentAtMs: number): boolean {
    if (result?.status === 'ok') {
      held.extendLease(sentAtMs);
      held.limit?.follow(result.leaseMs, held.timeoutMs, sentAtMs);
      this.watchRun(held);
      return true;
    }
    // The lease's row was locked, so the lease keeps its old expiry time. The next keepalive tries again.
    if (result?.code === 'unavailable') return true;
    this.#overdue.delete(held);
    // Ignore the refusal if the task has started a reservation since the keepalive was sent. The lease may simply have
    // passed to a later task of that reservation.
    if (held.reservation !== null) return false;
    // Ignore the refusal if the task may have been settled meanwhile. The settlement's response gives the outcome.
    if (held.stage !== 'sending' && (held.stage !== 'unsent' || result?.outcome === undefined))
      this.lose(held, 'refused');
    return false;
  }
}
