import { startTimer } from '../durations.js';
import type { Backoff } from './backoff.js';
import type { BlockedTasks } from './blocked-tasks.js';
import type { Cancels } from './cancels.js';
import type { Dispatcher } from './dispatcher.js';
import { WorkerStoppedError } from './errors.js';
import type { HeldTasks } from './held-task.js';
import type { Leases } from './leases.js';
import type { Reservations } from './lookahead/reservations.js';
import type { LoopWatch } from './loop-watch.js';
import type { WaitLimit } from './prefetch.js';
import { abortGraceMs } from './runs.js';

/** How long a stopping worker keeps trying to send settlements after the grace period. */
const lastSettlementsMs = 5_000;
/**
 * How long a stopping worker waits for Spool to confirm that a poll is cancelled, before it aborts the request.
 * Aborting earlier could discard a response with leased tasks.
 */
const pollEndMs = 2_000;

export interface ShutdownParts {
  readonly held: HeldTasks;
  readonly leases: Leases;
  readonly dispatcher: Dispatcher;
  readonly cancels: Cancels;
  readonly backoff: Backoff;
  readonly loopWatch: LoopWatch;
  readonly waitLimit: WaitLimit;
  readonly blocked: BlockedTasks;
  readonly reservations: Reservations;
  /** Asks for a turn of the worker's loop. */
  readonly schedule: () => void;
}

/**
 * The stop of a worker. It lasts until every held task is `done` and no request is in flight:
 *
 * ```text
 * at once          polls are cancelled, and waiting tasks are released
 * after 2 s        polls that are still open are aborted
 * after graceMs    running handlers get a WorkerStoppedError; an unfinished task is released when its handler ends
 * 0.5 s later      a task whose handler still runs is lost as `stopped`, because a release would free its thread
 * 5 s later        every task that is still held is lost as `stopped`, and the stop ends
 * ```
 *
 * Keepalives and settlements go on until the end, so a lease can be lost during a stop as at any other time. Every loss
 * goes through `Leases.lose`:
 *
 * - The worker emits `leaseLost`, and sends no settlement for the task, not even a release.
 * - A task that does not run is `done` at once.
 * - A running handler gets a LeaseLostError, unless its signal has fired already. Its task is `done` when the handler
 *   returns, or half a second after the signal, and its log has ended. The result is dropped.
 * - The stop goes on for the other tasks. If this task was the last, the stop ends before its grace period does.
 *
 * A task that arrives during the stop is released twice: by the cancel of its poll, and by the worker. The refusal of
 * the second release is no loss.
 */
export class Shutdown {
  /** Ends the wait in {@link run}; null until the stop begins. */
  #onDrained: (() => void) | null = null;

  constructor(private readonly parts: ShutdownParts) {}

  async run(graceMs: number): Promise<void> {
    const { cancels, schedule } = this.parts;
    const drained = new Promise<void>((resolve) => (this.#onDrained = resolve));
    const stoppedAtMs = performance.now();
    const timers = [
      startTimer(pollEndMs, () => this.#abortPolls()),
      startTimer(graceMs, () => this.#cancelRuns()),
      startTimer(graceMs + abortGraceMs + lastSettlementsMs, () => this.#giveUp()),
    ];
    this.#stopTaking();
    schedule();
    await drained;
    // Wait only briefly for Spool to confirm the cancelled dequeues. Most of them have leased no tasks, and an outage
    // must not delay the stop of an idle worker.
    const leftMs = Math.max(stoppedAtMs, cancels.addedAtMs) + lastSettlementsMs - performance.now();
    timers.push(startTimer(Math.max(0, leftMs), () => cancels.end()));
    await cancels.sent();
    for (const cancel of timers) cancel();
    this.#end();
  }

  /**
   * Lets the stop finish once no task is held and no request is in flight. Called in each turn of the worker's loop,
   * which follows every lost lease, ended run and response.
   */
  endIfDrained(): void {
    const { held, dispatcher } = this.parts;
    if (this.#onDrained !== null && held.isEmpty && !dispatcher.hasRequestsInFlight) this.#onDrained();
  }

  #stopTaking(): void {
    const { held, dispatcher, backoff, waitLimit, blocked, reservations } = this.parts;
    waitLimit.stop();
    blocked.stop();
    reservations.close();
    // Reset the backoff, so that it does not delay the final settlements.
    backoff.stop();
    backoff.recordSuccess();
    for (const waiting of held.in('waiting')) waiting.release();
    for (const poller of dispatcher.pollers) poller.cancel();
  }

  #abortPolls(): void {
    for (const poller of this.parts.dispatcher.pollers) poller.abort();
  }

  #cancelRuns(): void {
    for (const running of this.parts.held.in('running')) running.cancel(new WorkerStoppedError());
  }

  /** Gives up all held tasks. Spool offers them again when their leases have lapsed. */
  #giveUp(): void {
    const { held, leases, dispatcher, cancels } = this.parts;
    cancels.end();
    dispatcher.end();
    for (const task of held.leased()) leases.lose(task, 'stopped');
    this.#onDrained?.();
  }

  #end(): void {
    const { leases, dispatcher, backoff, reservations, loopWatch } = this.parts;
    loopWatch.stop();
    dispatcher.end();
    leases.stop();
    reservations.stop();
    backoff.stop();
  }
}
