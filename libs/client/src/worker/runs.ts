import type { LeasedTask } from '@spool/contracts';
import { captureContext, type InContext } from '../async-context.js';
import { startTimer } from '../durations.js';
import { errorOf, HandlerTimeoutError, NoHandlerError, WorkerStoppedError } from './errors.js';
import type { WorkerEmitter } from './events.js';
import type { Exclusion } from './exclusion.js';
import { hasExpiredWaiting } from './expiry.js';
import { FollowUps } from './follow-ups.js';
import { assertHandlerStarted } from './generator-handlers.js';
import type { HeldTask, HeldTasks, SharedLease } from './held-task.js';
import type { KeyPauses } from './key-pauses.js';
import type { Leases } from './leases.js';
import type { Reservations } from './lookahead/reservations.js';
import { lazyResultErrorOf } from './lazy-results.js';
import type { WorkerSettings } from './options.js';
import { RunLog } from './run-log.js';
import { settlementOf, type RunEnding } from './settlement.js';
import { awaitedResultOf, finishedResultOf, workerTaskOf } from './worker-task.js';

/** How long a handler may take to return after its signal fired, before it is overdue. */
export const abortGraceMs = 500;

/**
 * Waits until a handler ends, and never rejects. After a timeout, the lease still keeps the thread from other workers,
 * so the wait lasts as long as the lease of a crashed worker would. After another cancellation, it lasts `abortGraceMs`.
 */
const endingOf = (
  running: Promise<unknown>,
  held: HeldTask,
  timeoutMs: number | undefined,
  onOverdue: () => void,
): Promise<RunEnding> =>
  new Promise((resolve) => {
    const timers: (() => void)[] = [];
    const end = (ending: RunEnding): void => {
      held.onCancel(null);
      for (const clear of timers) clear();
      resolve(ending);
    };
    if (timeoutMs !== undefined)
      timers.push(startTimer(timeoutMs, () => held.cancel(new HandlerTimeoutError(timeoutMs))));
    held.onCancel((reason) => {
      const waitMs = reason instanceof HandlerTimeoutError ? held.timeoutMs : abortGraceMs;
      if (reason === held.cancelReason) timers.push(startTimer(abortGraceMs, onOverdue));
      timers.push(startTimer(waitMs, () => end({ kind: 'abandoned', reason })));
    });
    running.then(
      (value) => end({ kind: 'returned', value }),
      (thrown: unknown) => end({ kind: 'threw', thrown }),
    );
  });

const weightOfLatestRun = 0.1;
/** Reserved tasks run back to back for at most this long. Then the event loop gets a turn for timers and responses. */
const sliceMs = 5;

const endingNames = { complete: 'completed', fail: 'failed', release: 'released' } as const;

interface RunParts {
  readonly settings: WorkerSettings;
  readonly held: HeldTasks;
  readonly leases: Leases;
  readonly exclusion: Exclusion;
  readonly reservations: Reservations;
  readonly keyPauses: KeyPauses;
  readonly events: WorkerEmitter;
  readonly inContext: InContext;
  readonly onProgress: () => void;
  readonly onReturn: (held: HeldTask) => void;
  /** Asks for a turn of the worker's loop. */
  readonly schedule: () => void;
}

/** Runs handlers on the held tasks, at most `concurrency` at once. */
export class Runs {
  #averageMs: number | null = null;
  readonly #overdue = new Set<HeldTask>();
  /** The number of running handlers of each type that has its own concurrency. */
  readonly #runningByType = new Map<string, number>();
  #sliceEndsAtMs = 0;

  constructor(private readonly parts: RunParts) {}

  /** The moving average of the runs' durations, in milliseconds; null before the first. */
  get averageMs(): number | null {
    return this.#averageMs;
  }

  /** The number of abandoned runs: handlers that are still running, although the worker has stopped waiting. */
  get overdue(): number {
    return this.#overdue.size === 0 ? 0 : this.#abandoned().length;
  }

  overdueOf(type: string): number {
    return this.#abandoned().filter(({ task }) => task.type === type).length;
  }

  #abandoned(): HeldTask[] {
    return [...this.#overdue].filter(({ stage }) => stage !== 'running');
  }

  /** An error while overdue runs fill all slots of the worker, or all slots of a task type. Otherwise null. */
  get problem(): Error | null {
    const { queue, concurrency, concurrencyByType } = this.parts.settings;
    const types = [...this.#overdue].map(({ task }) => task.type);
    const full = [...concurrencyByType].find(
      ([type, slots]) => types.filter((own) => own === type).length >= slots,
    );
    if (types.length < concurrency && full === undefined) return null;
    const which = types.length < concurrency ? ` for the type ${full?.[0]}` : '';
    return new Error(
      `All handlers of queue ${queue}${which} ignore their signals, so the worker cannot start a task. Restart the process.`,
    );
  }

  /**
   * The number of concurrency slots in use. An abandoned run keeps its slot, and so does a reservation that waits to
   * start its next task.
   */
  get busySlots(): number {
    return this.parts.held.in('running').size + this.parts.reservations.paused.length + this.overdue;
  }

  /** The tasks that wait only for a free slot. `blocked-tasks.ts` handles tasks that wait for their thread. */
  get waitingForSlot(): HeldTask[] {
    return [...this.parts.held.in('waiting')].filter((held) => !this.parts.exclusion.isBlocked(held));
  }

  /**
   * Starts waiting tasks while there are free slots, but skips a task whose thread already has a running handler or
   * whose limit key is being paused. A task that has expired while it waited is released, so that Spool expires it (E1).
   */
  start(): void {
    const { held, reservations, keyPauses, settings } = this.parts;
    keyPauses.releaseWaiting();
    const pausingKeys = keyPauses.unansweredKeys();
    this.#sliceEndsAtMs = performance.now() + sliceMs;
    for (const reservation of reservations.paused) this.#startMember(reservation);
    let free = settings.concurrency - this.busySlots;
    for (const next of held.in('waiting')) {
      if (free <= 0) return;
      if (pausingKeys?.has(next.task.limitKey) === true) continue;
      if (!this.parts.exclusion.admits(next) || this.#isTypeFull(next.task)) continue;
      const nowMs = performance.now();
      // Check here that the lease has time left. An earlier handler may have blocked the event loop, so the timer for
      // lapsed leases may not have run yet.
      if (next.stopsAtMs <= nowMs || hasExpiredWaiting(next, nowMs)) {
        next.release();
        continue;
      }
      free -= 1;
      next.start();
      reservations.open(next);
      void this.#run(next);
    }
  }

  /** Starts a reservation's next task in the slot that the reservation occupies. Returns whether a task started. */
  #startMember(reservation: SharedLease): boolean {
    const { next } = reservation;
    if (next === undefined) return false;
    if (this.#isTypeFull(next) || this.parts.exclusion.isRunning(next)) reservation.close();
    const member = reservation.begin(performance.now());
    if (member === null) return false;
    member.start();
    this.parts.events.emit('taken', { tasks: [member.task] });
    void this.#run(member);
    return true;
  }

  async #run(held: HeldTask): Promise<void> {
    const startedAtMs = performance.now();
    this.parts.leases.watchRun(held);
    const log = new RunLog(held, this.parts);
    const ending = await this.#handle(held, log);
    // Read the cancel reason before the log is sent, so that stopping the worker meanwhile does not change the outcome.
    const { cancelReason } = held;
    const lastLines = log.close();
    if (lastLines !== null) await lastLines;
    const durationMs = performance.now() - startedAtMs;
    const averageMs = this.#averageMs ?? durationMs;
    this.#averageMs = averageMs + (durationMs - averageMs) * weightOfLatestRun;
    this.#endRun(held, ending, held.isLost ? held.cancelReason : cancelReason, durationMs);
    this.parts.onReturn(held);
    const { reservation } = held;
    reservation?.finish();
    if (reservation !== null && performance.now() < this.#sliceEndsAtMs) this.#startMember(reservation);
    this.parts.schedule();
  }

  async #handle(held: HeldTask, log: RunLog): Promise<RunEnding> {
    const { settings, onProgress, inContext } = this.parts;
    const handler = settings.chooseHandler(held.task.type);
    if (handler === null) return { kind: 'threw', thrown: new NoHandlerError(held.task.type) };
    const followUps = new FollowUps(held.task.id);
    const task = workerTaskOf(held, onProgress, settings.logger, { log, followUps });
    // Middleware can call the handler several times.
    let openCalls = 0;
    let hasFinished = false;
    let returned: unknown;
    const handle = async () => {
      const { count } = followUps;
      openCalls += 1;
      try {
        returned = await finishedResultOf(task, handler.handle(task));
        hasFinished = true;
        return returned;
      } catch (error) {
        held.inFailureContext = captureContext();
        // Drops this call's follow-ups, because middleware may catch the exception and complete the task.
        followUps.truncate(count);
        throw error;
      } finally {
        openCalls -= 1;
      }
    };
    // Middleware can catch the reason of the signal, return before the handler, or run a generator that it returns.
    const mayBeUnfinished = () =>
      !hasFinished || (held.signal.isTaken && lazyResultErrorOf(returned, true) !== null);
    const run = async () => {
      const result = await awaitedResultOf(task, settings.onRun(task, handle));
      assertHandlerStarted(task);
      if (held.cancelReason !== null && mayBeUnfinished()) throw held.cancelReason;
      return result;
    };
    const lastWaitAtMs = performance.now() + (handler.timeoutMs ?? Infinity) + held.timeoutMs;
    const leave = this.parts.exclusion.enter(held);
    const running = inContext(run);
    if (handler.concurrency !== undefined) this.#countRun(task, running);
    const ending = await endingOf(running, held, handler.timeoutMs, () =>
      this.#keepSlot(held, running, leave),
    );
    const added = followUps.close();
    const areIncomplete = openCalls > 0;
    if (ending.kind === 'abandoned') this.#keepLease(held, running, ending.reason, lastWaitAtMs);
    else leave();
    if (ending.kind !== 'returned' || added.length === 0) return ending;
    if (!areIncomplete) return { ...ending, followUps: added };
    const thrown = new Error('Middleware returned before the handler, whose follow-ups may be incomplete.');
    return { kind: 'threw', thrown };
  }

  #isTypeFull({ type }: LeasedTask): boolean {
    if (type === null) return false;
    const concurrency = this.parts.settings.concurrencyByType.get(type);
    return concurrency !== undefined && (this.#runningByType.get(type) ?? 0) >= concurrency;
  }

  #countRun({ type }: LeasedTask, running: Promise<unknown>): void {
    if (type === null) return;
    const add = (runs: number) => this.#runningByType.set(type, (this.#runningByType.get(type) ?? 0) + runs);
    const end = () => add(-1);
    add(1);
    running.then(end, end);
  }

  /** Keeps an overdue run's slot occupied, and its thread blocked in this process, until the handler returns. */
  #keepSlot(held: HeldTask, running: Promise<unknown>, leave: () => void): void {
    if (this.#overdue.has(held)) return;
    const { task } = held;
    const { events, schedule } = this.parts;
    const startedAtMs = performance.now();
    this.#overdue.add(held);
    const end = (): void => {
      this.#overdue.delete(held);
      leave();
      events.emit('returnedLate', { task, lateMs: performance.now() - startedAtMs });
      schedule();
    };
    running.then(end, end);
    events.reportOverdue(task);
  }

  /**
   * Continues the keepalives for a task that the worker has given up while its handler still runs. This keeps other
   * workers from running the same thread meanwhile. For a handler with a `timeoutMs`, they end at `untilMs`, so that it
   * cannot block its thread for ever if it hangs.
   */
  #keepLease(held: HeldTask, running: Promise<unknown>, reason: Error, untilMs: number): void {
    const { leases } = this.parts;
    if (reason instanceof WorkerStoppedError) leases.lose(held, 'stopped');
    if (held.isLost) leases.keepDuring(held, running, untilMs);
  }

  #endRun(held: HeldTask, ending: RunEnding, cancelReason: Error | null, durationMs: number): void {
    const { events, keyPauses } = this.parts;
    const { task } = held;
    const settlement = keyPauses.ask(held, settlementOf(ending, cancelReason));
    held.runMs = durationMs;
    held.endRun(settlement);
    const name = settlement === null ? 'lost' : endingNames[settlement.kind];
    events.measure({ name: 'run', type: task.type, ending: name, durationMs });
    if (settlement?.kind === 'complete') {
      if (settlement.loss !== null) events.reportDroppedResult(task, settlement.loss);
      events.emit('completed', {
        task,
        result: ending.kind === 'returned' ? ending.value : undefined,
        durationMs,
      });
    } else if (settlement?.kind === 'fail') {
      const error = errorOf(ending.kind === 'threw' ? ending.thrown : settlement.thrown);
      events.emit('failed', { task, error, durationMs });
    }
  }
}
