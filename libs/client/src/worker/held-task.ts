import type { LeasedTask } from '@spool/contracts';
import type { InContext } from '../async-context.js';
import type { LeaseLostError } from './errors.js';
import type { FailedSendings } from './failed-sendings.js';
import type { RunLimit } from './run-limit.js';
import { release, type Settlement } from './settlement.js';

/** See {@link HeldTask}. */
export type Stage = 'waiting' | 'running' | 'unsent' | 'unreported' | 'sending' | 'done';

export type HeldStage = Exclude<Stage, 'done'>;
type TasksByStage = Readonly<Record<HeldStage, Set<HeldTask>>>;

/** A handler gets its signal this long before its lease ends, or a sixth of a short lease before. */
export const stopMarginMs = (leaseMs: number): number => Math.min(1_000, Math.max(0, leaseMs) / 6);

/** After an outage, Spool still takes a report or a cancel for an expired lease (R7). They are repeated for this long. */
export const longestOutageMs = 300_000;

/** A lease as the worker got it. */
export interface Grant {
  /** The end of the lease by the worker's monotonic clock, unless it is extended. */
  readonly endsAtMs: number;
  /** Belongs to one lease, and so to all members of a reservation. */
  readonly limit?: RunLimit | undefined;
  /** How long the lease lasts without a keepalive. A change of the queue applies only to later leases. */
  readonly timeoutMs: number;
  /** Whether it arrived during the stop, whose cancel may release the task before the worker does. */
  readonly isTakenAtStop?: boolean;
  /** How long its response may have waited for a blocked event loop. */
  readonly unreadMs?: number;
  /** Spool's clock minus the worker's monotonic clock. */
  readonly clockOffsetMs: number;
}

/** A lease with several members (`lookahead/reservation.ts`), as their runs see it. */
export interface SharedLease {
  /** The members that have begun, and are neither settled nor lost. */
  readonly members: readonly HeldTask[];
  /** The member that starts next. */
  readonly next: LeasedTask | undefined;
  /** The next member, which the caller must start at once; null if none may start. */
  begin(nowMs: number): HeldTask | null;
  /** The run of the current member has ended. */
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
  /** The context in which its handler threw. Only a run that fails has this member. */
  declare inFailureContext?: InContext;
  readonly takenAtMs = performance.now();
  readonly timeoutMs: number;
  readonly isTakenAtStop: boolean;
  readonly unreadMs: number;
  readonly clockOffsetMs: number;
  readonly limit: RunLimit | undefined;
  /** The duration of its run, once that has ended. */
  runMs = 0;
  /** Null until a request with its settlement has failed. */
  failedSendings: FailedSendings | null = null;
  /** Set by a typed job, whose schema may require a result. */
  needsResult: (() => Promise<boolean>) | null = null;
  readonly #byStage: TasksByStage;
  readonly #controller = new AbortController();
  #stage: Stage = 'waiting';
  #settlement: Settlement | null = null;
  #isSentAlone = false;
  #leaseEndsAtMs: number;
  #isLost = false;
  #reservation: SharedLease | null = null;
  #progress: { readonly value: unknown } | null = null;
  #cancelReason: Error | null = null;
  #onCancel: (() => void) | null = null;
  #isSignalUsed = false;

  constructor(
    readonly task: LeasedTask,
    grant: Grant,
    byStage: TasksByStage,
  ) {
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

  /** A run whose lease is lost has no settlement. */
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

  /** Only `Leases.lose` calls this. `announce` tells the listeners, before the signal fires. */
  lose(reason: LeaseLostError, announce: () => void): void {
    this.#isLost = true;
    this.#reservation?.close();
    announce();
    this.cancel(reason);
    // A stop or a timeout may have fired the signal already. The loss still decides that the run does not count.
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

  // The settlement

  get settlement(): Settlement | null {
    return this.#settlement;
  }

  /** Replaces a settlement that was refused, while its request is still under way. */
  replaceSettlement(settlement: Settlement): void {
    if (this.#stage === 'sending') this.#settlement = settlement;
  }

  /** Whether its settlement needs a request of its own, after a request with others was refused. */
  get isSentAlone(): boolean {
    return this.#isSentAlone;
  }

  isolate(): void {
    this.#isSentAlone = true;
  }

  // The lease

  get leaseEndsAtMs(): number {
    return this.#leaseEndsAtMs;
  }

  /** From this time on its handler must not run, so that it has returned when the lease ends. */
  get stopsAtMs(): number {
    return Math.min(this.#leaseEndsAtMs - stopMarginMs(this.timeoutMs), this.limitStopsAtMs);
  }

  /** When its handler must stop because of the queue's `maxRunMs`. */
  get limitStopsAtMs(): number {
    const endsAtMs = this.limit?.endsAtMs ?? Number.POSITIVE_INFINITY;
    return endsAtMs - stopMarginMs(Math.min(this.timeoutMs, endsAtMs - this.takenAtMs));
  }

  /** A run must end before its lease may end, but a settlement is worth sending until Spool refuses it. */
  get lapsesAtMs(): number {
    if (this.#stage === 'running') return this.stopsAtMs;
    return this.#leaseEndsAtMs + (this.#settlement === null ? 0 : longestOutageMs);
  }

  /** Its run may not have returned yet. */
  get isLost(): boolean {
    return this.#isLost;
  }

  /** Set while it shares its lease with other members. Reports then extend the lease, and keepalives leave it out. */
  get reservation(): SharedLease | null {
    return this.#reservation;
  }

  joinReservation(reservation: SharedLease): void {
    this.#reservation = reservation;
  }

  /** Counted from the request, the lease never ends later than by Spool's clock. */
  extendLease(sentAtMs: number): void {
    this.#leaseEndsAtMs = sentAtMs + this.timeoutMs;
  }

  // The run

  /** The progress that Spool does not have yet. */
  get progress(): { readonly value: unknown } | null {
    return this.#progress;
  }

  setProgress(value: unknown): void {
    this.#progress = { value };
  }

  /** Progress that was set during the request is still to be sent. */
  confirmProgress(sent: HeldTask['progress'] | undefined): void {
    if (this.#progress === sent) this.#progress = null;
  }

  /** Fires on {@link cancel}, with the reason. The platform creates it on first use: most handlers never use it. */
  get signal(): AbortSignal {
    this.#isSignalUsed = true;
    return this.#controller.signal;
  }

  /** Whether its handler has read the signal, and so can react to a lost lease. */
  get isSignalUsed(): boolean {
    return this.#isSignalUsed;
  }

  /** The loss of its lease, or else the first reason for which its run was cancelled; null while there is none. */
  get cancelReason(): Error | null {
    return this.#cancelReason;
  }

  /** Replaces the earlier listener. */
  onCancel(listener: () => void): void {
    this.#onCancel = listener;
  }

  /** Cancels its run, unless it is cancelled already. */
  cancel(reason: Error): void {
    if (this.#cancelReason !== null) return;
    this.#cancelReason = reason;
    this.#controller.abort(reason);
    this.#onCancel?.();
  }
}

/** The tasks that a worker holds, by stage and in order of arrival there. */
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
