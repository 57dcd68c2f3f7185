import { captureContext, type InContext } from '../async-context.js';
import { duration, startTimer } from '../durations.js';
import { SpoolProblem } from '../errors.js';
import { Cancels } from './cancels.js';
import { WorkerStoppedError } from './errors.js';
import {
  Backoff,
  Exchanges,
  LimitedTypes,
  maxSettling,
  nextRequest,
  resultsThatFit,
  type PendingResult,
  type ExchangeParts,
} from './exchanges.js';
import { HeldTasks, Leases, type HeldTask } from './leases.js';
import { Lookahead } from './lookahead.js';
import {
  logEvents,
  WorkerEmitter,
  workerSettingsOf,
  type Listener,
  type WorkerEvents,
  type WorkerOptions,
  type WorkerSettings,
} from './options.js';
import { prefetchCount, WaitLimit } from './prefetch.js';
import { Reservations, type Report } from './reservations.js';
import { abortGraceMs, release, Runs } from './runs.js';
import { Startup } from './startup.js';

/** How to stop a worker. */
export interface StopOptions {
  /** The grace period of running handlers, in milliseconds; default 25,000. */
  readonly graceMs?: number;
}

/** The number of tasks that a worker holds. */
export interface WorkerCounts {
  readonly waiting: number;
  readonly running: number;
  /** Finished tasks whose settlement Spool has not confirmed. */
  readonly unsettled: number;
  /** Handlers that ignore their signal. Their tasks are settled, and they keep their slots until they return. */
  readonly overdue: number;
}

const defaultGraceMs = 25_000;
/** The time for the last settlements, after the grace period. */
const lastSettlementsMs = 5_000;
/** The time for the response of a poll whose cancel Spool has not confirmed. Aborting it may lose tasks. */
const pollEndMs = 2_000;
const defaultKeepaliveTimeoutMs = 30_000;

const pendingOf = ({ bytes, isSentAlone, settled }: Report): PendingResult => ({
  bytes,
  isSentAlone,
  members: settled.length,
});

/**
 * Dequeues tasks and runs handlers on them, until it is stopped. During an outage of Spool it keeps its results and
 * sends them afterwards, while the leases last.
 */
export class Worker {
  readonly #settings: WorkerSettings;
  readonly #events: WorkerEmitter;
  readonly #held = new HeldTasks();
  readonly #backoff = new Backoff(() => this.#schedule());
  readonly #waitLimit = new WaitLimit(
    () => this.#runs.releasable,
    (late) => {
      this.#release(late);
      this.#schedule();
    },
  );
  readonly #reservations = new Reservations(() => this.#schedule());
  readonly #lookahead: Lookahead;
  readonly #leases: Leases;
  readonly #cancels: Cancels;
  readonly #exchanges: Exchanges;
  readonly #limitedTypes: LimitedTypes;
  readonly #runs: Runs;
  readonly #startup: Startup;
  /** The context of {@link start}, in which handlers, listeners and the worker's own calls begin. */
  #inContext: InContext = (work) => work();
  /** Null until the queue's setting is known. */
  #keepaliveTimeoutMs: number | null = null;
  #isReadingQueue = false;
  #isScheduled = false;
  #isIdle = false;
  #isStarted = false;
  #stopping: Promise<void> | null = null;
  #onEmpty: (() => void) | null = null;

  /** Throws a RangeError for an option out of range. {@link start} starts it. */
  constructor(options: WorkerOptions) {
    const settings = workerSettingsOf(options);
    const inContext: InContext = (work) => this.#inContext(work);
    const events = new WorkerEmitter(settings.onMetric, inContext);
    if (settings.logger !== null) logEvents(events, settings.logger);
    const held = this.#held;
    const reservations = this.#reservations;
    const schedule = (): void => this.#schedule();
    const leases = new Leases(settings, held, events, schedule);
    this.#settings = settings;
    this.#events = events;
    this.#leases = leases;
    this.#lookahead = new Lookahead(settings.lookahead);
    this.#cancels = new Cancels(settings);
    this.#startup = new Startup(settings.waitForQueue, () => void this.stop());
    const parts: ExchangeParts = {
      settings,
      held,
      leases,
      reservations,
      lookahead: this.#lookahead,
      averageRunMs: () => (this.#waitLimit.isStalled ? null : this.#runs.averageMs),
      events,
      backoff: this.#backoff,
      cancels: this.#cancels,
      startup: this.#startup,
      isStopping: () => this.#stopping !== null,
      onTaken: (taken) => this.#accept(taken),
      onEnd: schedule,
    };
    this.#exchanges = new Exchanges(parts);
    this.#limitedTypes = new LimitedTypes(parts);
    const onProgress = (): void => void inContext(() => leases.sendProgress());
    const onReturn = (): void => this.#waitLimit.noteEndOfRun();
    this.#runs = new Runs({
      settings,
      held,
      reservations,
      events,
      inContext,
      onProgress,
      onReturn,
      onEnd: schedule,
    });
  }

  /** Its name in Spool. */
  get workerId(): string {
    return this.#settings.workerId;
  }

  /** The number of tasks that it holds now. */
  get counts(): WorkerCounts {
    const size = (stage: 'waiting' | 'running' | 'settled' | 'finished' | 'sending') =>
      this.#held.in(stage).size;
    const unsettled = size('settled') + size('finished') + size('sending');
    return { waiting: size('waiting'), running: size('running'), unsettled, overdue: this.#runs.overdue };
  }

  /** Adds a listener; returns a function that removes it. */
  on<Name extends keyof WorkerEvents>(name: Name, listener: Listener<WorkerEvents[Name]>): () => void {
    return this.#events.on(name, listener);
  }

  /**
   * Starts the worker. Resolves when Spool has accepted its first dequeue, or at {@link stop}; it waits while Spool is
   * away. For a wrong key, scope or queue it rejects with the SpoolProblem, and the worker stops; if nothing awaits
   * the start, the worker reports the error and tries again. A second call waits for the same start. Throws an Error after {@link stop}.
   */
  start(): Promise<void> {
    if (this.#stopping !== null) throw new Error('This worker was stopped: make a new one.');
    if (this.#isStarted) return this.#startup.ended;
    this.#isStarted = true;
    this.#inContext = captureContext();
    const { keepaliveTimeoutMs } = this.#settings;
    if (keepaliveTimeoutMs !== null) this.#startLeases(keepaliveTimeoutMs);
    this.#schedule();
    return this.#startup.ended;
  }

  /**
   * Dequeues nothing more, releases waiting tasks, and lets running handlers finish within the grace period. Then it
   * fires their signals and releases the tasks of handlers that do not return. Resolves when Spool has confirmed all
   * settlements, at the latest 5.5 s after the grace period. A second call waits for the same end. Rejects with a
   * RangeError, and stops nothing, for a `graceMs` that is no duration.
   */
  async stop({ graceMs = defaultGraceMs }: StopOptions = {}): Promise<void> {
    this.#stopping ??= this.#stop(duration('graceMs', graceMs));
    await this.#stopping;
  }

  async #stop(graceMs: number): Promise<void> {
    const empty = new Promise<void>((resolve) => (this.#onEmpty = resolve));
    const stoppedAtMs = performance.now();
    this.#startup.end();
    this.#waitLimit.stop();
    this.#reservations.close();
    // The last settlements must not wait for the end of a long delay.
    this.#backoff.stop();
    this.#backoff.recordSuccess();
    this.#release([...this.#held.in('waiting')]);
    const timers = [
      startTimer(pollEndMs, () => this.#abortPolls()),
      startTimer(graceMs, () => this.#cancelRuns()),
      startTimer(graceMs + abortGraceMs + lastSettlementsMs, () => this.#abandonAll()),
    ];
    this.#exchanges.cancelPoll();
    this.#limitedTypes.cancelPolls();
    this.#schedule();
    await empty;
    // Most cancels release nothing, so an outage does not keep an idle worker for its whole grace period.
    const leftMs = Math.max(stoppedAtMs, this.#cancels.addedAtMs) + lastSettlementsMs - performance.now();
    timers.push(startTimer(Math.max(0, leftMs), () => this.#cancels.end()));
    await this.#cancels.sent();
    for (const cancel of timers) cancel();
    this.#exchanges.end();
    this.#leases.stop();
    this.#reservations.stop();
    this.#backoff.stop();
  }

  get #isPolling(): boolean {
    return this.#exchanges.isPolling || this.#limitedTypes.isPolling;
  }

  #abortPolls(): void {
    this.#exchanges.abortPoll();
    this.#limitedTypes.abortPolls();
  }

  #cancelRuns(): void {
    for (const held of this.#held.in('running')) held.cancel(new WorkerStoppedError());
  }

  #abandonAll(): void {
    this.#cancels.end();
    this.#exchanges.end();
    for (const held of this.#held.leased()) this.#leases.lose(held, 'stopped');
    this.#onEmpty?.();
  }

  #release(tasks: readonly HeldTask[]): void {
    for (const held of tasks) {
      held.settlement = release;
      this.#held.move(held, 'settled');
    }
  }

  #accept(taken: readonly HeldTask[]): void {
    const timeoutMs = taken[0]?.timeoutMs;
    if (timeoutMs !== undefined && timeoutMs !== this.#keepaliveTimeoutMs) {
      this.#keepaliveTimeoutMs = timeoutMs;
      this.#leases.changeTimeout(timeoutMs);
    }
    if (this.#stopping === null) this.#runs.start();
    else this.#release(taken);
  }

  #startLeases(keepaliveTimeoutMs: number): void {
    this.#keepaliveTimeoutMs = keepaliveTimeoutMs;
    this.#leases.start(keepaliveTimeoutMs);
  }

  /**
   * Reads the length of leases from the queue, unless that is under way or requests are delayed. A service that does not
   * know the header of the queue's timeout grants this length.
   */
  async #readKeepaliveTimeout(): Promise<void> {
    const { client, queue } = this.#settings;
    if (this.#isReadingQueue || this.#backoff.isActive) return;
    this.#isReadingQueue = true;
    try {
      const read: { keepaliveTimeoutMs: number; lookahead?: number } = await client.queues.get(queue);
      this.#lookahead.expect(read.lookahead ?? 0);
      this.#startLeases(read.keepaliveTimeoutMs);
    } catch (error) {
      if (error instanceof SpoolProblem && error.code === 'forbidden') {
        this.#startLeases(defaultKeepaliveTimeoutMs);
      } else if (!this.#startup.failsWith(error)) {
        this.#backoff.recordFailure(error);
        this.#events.reportError(error, 'reading the queue');
      }
    }
    this.#isReadingQueue = false;
    this.#schedule();
  }

  /** Schedules one turn of the loop, after everything that ends in this turn of the event loop. */
  #schedule(): void {
    if (this.#isScheduled || !this.#isStarted) return this.#endIfEmpty();
    this.#isScheduled = true;
    setImmediate(() => {
      this.#isScheduled = false;
      this.#inContext(() => this.#advance());
    });
  }

  #advance(): void {
    if (this.#stopping === null) {
      this.#runs.start();
      this.#waitLimit.watch();
    }
    this.#reportIdle();
    this.#endIfEmpty();
    const keepaliveTimeoutMs = this.#keepaliveTimeoutMs;
    if (keepaliveTimeoutMs === null) {
      if (this.#stopping === null) void this.#readKeepaliveTimeout();
      return;
    }
    while (!this.#backoff.isActive && this.#sendNext(keepaliveTimeoutMs));
    if (!this.#backoff.isActive && this.#stopping === null) this.#limitedTypes.poll(keepaliveTimeoutMs);
  }

  /** The number of tasks that may be running or waiting, beside those of limited types. */
  get #capacity(): number {
    const { concurrency, prefetch, types } = this.#settings;
    const runMs = this.#waitLimit.isStalled ? null : this.#runs.averageMs;
    const averageMs = runMs === null ? null : runMs * (1 + this.#lookahead.reservedPerTask);
    return types?.length === 0 ? 0 : concurrency + prefetchCount(prefetch, concurrency, averageMs);
  }

  /** Sends the next request; returns false if there is none. */
  #sendNext(keepaliveTimeoutMs: number): boolean {
    const { requested, settling, reporting, isPolling } = this.#exchanges;
    const reports = this.#reservations.due(this.#runs.averageMs ?? 0, (member) =>
      this.#leases.lose(member, 'refused'),
    );
    const naming = reports.filter(({ running }) => running !== null);
    if (naming.length > 0 && reporting < maxSettling) {
      void this.#exchanges.report(naming.slice(0, resultsThatFit(naming.map(pendingOf))), keepaliveTimeoutMs);
      return true;
    }
    const ending = reports.filter(({ running }) => running === null);
    const settled = [...this.#held.in('settled')];
    // Refused settlements keep their slots, so a worker whose results do not arrive runs no further tasks.
    const refused = [...settled, ...this.#held.in('finished'), ...this.#held.in('sending')].filter(
      ({ isSentAlone }) => isSentAlone,
    ).length;
    const busy = this.#held.in('running').size + this.#reservations.paused.length + this.#runs.overdue;
    const next = nextRequest({
      capacity: this.#capacity + this.#limitedTypes.held,
      held: this.#held.in('waiting').size + busy + refused,
      requested,
      pending: [
        ...settled.map(({ settlement, isSentAlone }) => ({ bytes: settlement?.bytes ?? 0, isSentAlone })),
        ...ending.map(pendingOf),
      ],
      settling,
      isPolling: isPolling || (!this.#reservations.isEmpty && this.#lookahead.defersPoll(performance.now())),
      isReserving: this.#lookahead.reservedPerTask > 0,
      isStopping: this.#stopping !== null,
    });
    switch (next.kind) {
      case 'none':
        return false;
      case 'poll':
        void this.#exchanges.poll(next.max, keepaliveTimeoutMs);
        return true;
      case 'settle':
        void this.#exchanges.settle(
          settled.slice(0, next.count),
          ending.slice(0, Math.max(0, next.count - settled.length)),
          next.max,
          keepaliveTimeoutMs,
        );
        return true;
    }
  }

  #reportIdle(): void {
    const isQueueEmpty = this.#exchanges.isQueueEmpty || this.#settings.types?.length === 0;
    const isIdle = this.#held.isEmpty && isQueueEmpty && this.#limitedTypes.isQueueEmpty;
    if (isIdle && !this.#isIdle) this.#events.emit('idle', { queue: this.#settings.queue });
    this.#isIdle = isIdle;
  }

  #endIfEmpty(): void {
    if (this.#onEmpty === null || !this.#held.isEmpty) return;
    if (this.#exchanges.settling + this.#exchanges.reporting === 0 && !this.#isPolling) this.#onEmpty();
  }
}
