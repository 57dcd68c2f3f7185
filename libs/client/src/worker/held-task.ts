import type { LeasedTask } from '@spool/contracts';
import type { InContext } from '../async-context.js';
import type { LeaseLostError } from './errors.js';
import type { FailedSendings } from './failed-sendings.js';
import type { RunLimit } from './run-limit.js';
import { RunSignal } from './run-signal.js';
import { release, type Settlement } from './settlement.js';

/** How far the worker has got with a task. {@link HeldTask} explains the stages. */
export type Stage = 'waiting' | 'running' | 'unsent' | 'unreported' | 'sending' | 'done';

export type HeldStage = Exclude<Stage, 'done'>;
type TasksByStage = Readonly<Record<HeldStage, Set<HeldTask>>>;

/** How long before the end of a lease the handler's signal fires: a second, or a sixth of the lease if that is less. */
export const stopMarginMs = (leaseMs: number): number => Math.min(1_000, Math.max(0, leaseMs) / 6);

/**
 * How long after a lease's end the worker keeps trying to settle the task, or to cancel its dequeue. Spool still
 * accepts these late requests after an outage (R7).
 */
export const longestOutageMs = 300_000;

/** The terms of a lease at the time when the worker received it. */
export interface Grant {
  /** The end of the lease by the worker's monotonic clock, unless it is extended. */
  readonly endsAtMs: number;
  /** The deadline that `maxRunMs` sets for the lease. All tasks that share the lease also share this object. */
  readonly limit?: RunLimit | undefined;
  /** How long the lease lasts without a keepalive. A change to the queue's setting applies only to later leases. */
  readonly timeoutMs: number;
  /**
   * Whether the task arrived while the worker was stopping. A stopping worker cancels its polls, so Spool may already
   * have released the task.
   */
  readonly isTakenAtStop?: boolean;
  /** When the worker sent the request that brought the task. */
  readonly askedAtMs?: number;
  /** How long the response may have waited unread, because the event loop was blocked. */
  readonly unreadMs?: number;
  /** Spool's clock minus the worker's monotonic clock. */
  readonly clockOffsetMs: number;
}

/**
 * A reservation (`lookahead/reservation.ts`), as seen by the code that runs handlers. Its members are consecutive tasks
 * of one thread that share one lease.
 */
export interface SharedLease {
  /** The members that have begun, and are neither settled nor lost. */
  readonly members: readonly HeldTask[];
  /** The member that starts next. */
  readonly next: LeasedTask | undefined;
  /** Begins the next member, whose handler the caller must start at once. Null if no member may start. */
  begin(nowMs: number): HeldTask | null;
  /** Called when the current member's run has ended. */
  finish(): void;
  /** Starts no further member. */
  close(): void;
}

/**
 * A task that the worker holds. Only these transitions change its stage, and each does nothing in any other stage:
 *
 * ```text
 *           start           endRun             send             confirm
 * waiting --------> running ------> unsent ----------> sending ---------> done
 *    |                               ^  ^                 |
 *    +----------- release -----------+  +----- keep ------+
 * ```
 *
 * - `waiting`: it has no slot yet.
 * - `running`: its handler has a slot.
 * - `unsent`: it has a settlement, and Spool has not been told.
 * - `sending`: a request carries the settlement. If that request fails, `keep` queues the settlement again.
 * - `done`: the worker holds it no longer.
 *
 * `lose` leads from every stage to `done`, and nothing more is sent for the task. A running task keeps its slot, so
 * there `lose` only cancels the run, and `endRun` leads to `done`.
 *
 * A member of a reservation is `unreported` in place of `unsent`, because only a report may send its settlement.
 * `leaveReservation` leads from `unreported` to `unsent`.
 */
export class HeldTask {
  /** The async context in which the handler threw. Only a failed run has this property. */
  declare inFailureContext?: InContext;
  readonly takenAtMs = performance.now();
  readonly askedAtMs: number;
  readonly timeoutMs: number;
  readonly isTakenAtStop: boolean;
  readonly unreadMs: number;
  readonly clockOffsetMs: number;
  readonly limit: RunLimit | undefined;
  /** The duration of the run, once the run has ended. */
  runMs = 0;
  /** Null until a request with this task's settlement has failed. */
  failedSendings: FailedSendings | null = null;
  /** Fires on {@link cancel}, with the reason. */
  readonly signal = new RunSignal();
  readonly #byStage: TasksByStage;
  #stage: Stage = 'waiting';
  #settlement: Settlement | null = null;
  #isSentAlone = false;
  #leaseEndsAtMs: number;
  #isLost = false;
  #reservation: SharedLease | null = null;
  #progress: { readonly value: unknown } | null = null;
  #cancelReason: Error | null = null;
  #onCancel: ((reason: Error) => void) | null = null;

  constructor(
    readonly task: LeasedTask,
    grant: Grant,
    byStage: TasksByStage,
  ) {
    this.askedAtMs = grant.askedAtMs ?? this.takenAtMs;
    this.timeoutMs = grant.timeoutMs;
    this.isTakenAtStop = grant.isTakenAtStop ?? false;
    this.unreadMs = grant.unreadMs ?? 0;
    this.clockOffsetMs = grant.clockOffsetMs;
    this.#leaseEndsAtMs = grant.endsAtMs;
    this.limit = grant.limit;
    this.#byStage = byStage;
    byStage.waiting.add(this);
  }

  // The stage and its transitions

  get stage(): Stage {
    return this.#stage;
  }

  start(): void {
    if (this.#stage === 'waiting') this.#enter('running');
  }

  /** Gives the task back without a run. */
  release(): void {
    if (this.#stage !== 'waiting') return;
    this.#settlement = release;
    this.#enter('unsent');
  }

  /** Ends the run. `settlement` is null if the lease is lost. */
  endRun(settlement: Settlement | null): void {
    if (this.#stage !== 'running') return;
    this.#settlement = settlement;
    this.#enter(settlement === null ? 'done' : this.#stageBeforeSending);
  }

  send(): void {
    if (this.#stage === 'unsent' || this.#stage === 'unreported') this.#enter('sending');
  }

  keep(): void {
    if (this.#stage === 'sending') this.#enter(this.#stageBeforeSending);
  }

  confirm(): void {
    if (this.#stage === 'sending') this.#enter('done');
  }

  /**
   * Marks the lease as lost, and cancels the run. `announce` notifies the worker's listeners before the handler's
   * signal fires. Only `Leases.lose` calls this method.
   */
  lose(reason: LeaseLostError, announce: () => void): void {
    this.#isLost = true;
    this.#reservation?.close();
    announce();
    this.cancel(reason);
    // A stop or a timeout may have set a reason already. Overwrite it, because a run with a lost lease must not count.
    this.#cancelReason = reason;
    if (this.#stage !== 'running') this.#enter('done');
  }

  leaveReservation(): void {
    this.#reservation = null;
    if (this.#stage === 'unreported') this.#enter('unsent');
  }

  get #stageBeforeSending(): Stage {
    return this.#reservation === null ? 'unsent' : 'unreported';
  }

  #enter(stage: Stage): void {
    if (this.#stage === 'done') return;
    this.#byStage[this.#stage].delete(this);
    this.#stage = stage;
    if (stage !== 'done') this.#byStage[stage].add(this);
  }

  // Settlement state

  get settlement(): Settlement | null {
    return this.#settlement;
  }

  /** Replaces a refused settlement. This works only in the stage `sending`. */
  replaceSettlement(settlement: Settlement): void {
    if (this.#stage === 'sending') this.#settlement = settlement;
  }

  /** Whether the settlement must be sent alone, because a request that it shared with others was refused. */
  get isSentAlone(): boolean {
    return this.#isSentAlone;
  }

  isolate(): void {
    this.#isSentAlone = true;
  }

  // Lease state

  get leaseEndsAtMs(): number {
    return this.#leaseEndsAtMs;
  }

  /** When the handler must stop, so that it has returned by the end of the lease. */
  get stopsAtMs(): number {
    return Math.min(this.#leaseEndsAtMs - stopMarginMs(this.timeoutMs), this.limitStopsAtMs);
  }

  /** When the handler must stop because of the queue's `maxRunMs`. */
  get limitStopsAtMs(): number {
    const endsAtMs = this.limit?.endsAtMs ?? Number.POSITIVE_INFINITY;
    return endsAtMs - stopMarginMs(Math.min(this.timeoutMs, endsAtMs - this.takenAtMs));
  }

  /**
   * The time at which the worker gives up on the task. A run must stop before its lease ends, but a settlement is still
   * worth sending after that.
   */
  get lapsesAtMs(): number {
    if (this.#stage === 'running') return this.stopsAtMs;
    return this.#leaseEndsAtMs + (this.#settlement === null ? 0 : longestOutageMs);
  }

  /** Whether the lease is lost. The handler may still be running. */
  get isLost(): boolean {
    return this.#isLost;
  }

  /**
   * Set while the task shares its lease with other tasks of its thread (lookahead). Keepalives then skip the task,
   * because the reservation's reports extend the lease.
   */
  get reservation(): SharedLease | null {
    return this.#reservation;
  }

  joinReservation(reservation: SharedLease): void {
    this.#reservation = reservation;
  }

  /** Extends the lease from the time the request was sent, so the worker never overestimates how long it lasts. */
  extendLease(sentAtMs: number): void {
    this.#leaseEndsAtMs = sentAtMs + this.timeoutMs;
  }

  // Run state

  /** The progress that Spool does not have yet. */
  get progress(): { readonly value: unknown } | null {
    return this.#progress;
  }

  setProgress(value: unknown): void {
    this.#progress = { value };
  }

  /** Clears the progress that was sent. Newer progress, set during the request, remains to be sent. */
  confirmProgress(sent: HeldTask['progress'] | undefined): void {
    if (this.#progress === sent) this.#progress = null;
  }

  /** Why the run was cancelled, or null. The first reason is kept, except that a lost lease replaces it. */
  get cancelReason(): Error | null {
    return this.#cancelReason;
  }

  /** Sets the listener for each {@link cancel}, in place of any earlier listener. */
  onCancel(listener: ((reason: Error) => void) | null): void {
    this.#onCancel = listener;
  }

  /** Cancels the run. The signal fires only the first time. */
  cancel(reason: Error): void {
    this.#cancelReason ??= reason;
    this.signal.abort(reason);
    this.#onCancel?.(reason);
  }
}

/** The tasks that a worker holds, by stage. Each stage keeps its tasks in the order in which they entered it. */
export class HeldTasks {
  readonly #byStage: TasksByStage = {
    waiting: new Set(),
    running: new Set(),
    unsent: new Set(),
    unreported: new Set(),
    sending: new Set(),
  };

  in(stage: HeldStage): ReadonlySet<HeldTask> {
    return this.#byStage[stage];
  }

  /** Holds a task, which begins as `waiting`. */
  add(task: LeasedTask, grant: Grant): HeldTask {
    return new HeldTask(task, grant, this.#byStage);
  }

  /** The tasks whose leases are not lost. */
  leased(): HeldTask[] {
    return Object.values(this.#byStage).flatMap((tasks) => [...tasks].filter(({ isLost }) => !isLost));
  }

  get isEmpty(): boolean {
    return Object.values(this.#byStage).every(({ size }) => size === 0);
  }
}
