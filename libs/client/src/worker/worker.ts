import { captureContext, captureContextWithoutSpan, type InContext } from '../async-context.js';
import { duration } from '../durations.js';
import { SpoolProblem } from '../errors.js';
import { isDotSegment } from '../transport.js';
import { Backoff } from './backoff.js';
import { BlockedTasks } from './blocked-tasks.js';
import { Cancels } from './cancels.js';
import { Dispatcher } from './dispatcher.js';
import { errorOf } from './errors.js';
import { WorkerEmitter, type Listener, type AllWorkerEvents } from './events.js';
import { Exclusion } from './exclusion.js';
import { HeldTasks, type HeldStage, type HeldTask } from './held-task.js';
import { KeyPauses } from './key-pauses.js';
import { Leases } from './leases.js';
import { logEvents } from './log-events.js';
import { DequeueSizer } from './lookahead/dequeue-sizer.js';
import { Reservations } from './lookahead/reservations.js';
import { LoopWatch } from './loop-watch.js';
import { workerSettingsOf, type WorkerOptions, type WorkerSettings } from './options.js';
import { WaitLimit } from './prefetch.js';
import { Runs } from './runs.js';
import { followUpCountOf } from './settlement.js';
import { Shutdown } from './shutdown.js';
import { Startup } from './startup.js';
import { freeWorkerId } from './worker-ids.js';

/** How to start a worker. */
export interface StartOptions {
  /**
   * Whether `start` keeps waiting while Spool is unreachable. The default is true. With false, `start` resolves after
   * the first request that fails because of an outage, and the worker then keeps trying after every error.
   */
  readonly waitForSpool?: boolean;
}

/** How to stop a worker. */
export interface StopOptions {
  /**
   * How long running handlers may continue before their signals fire. The default is 25,000 ms, and `Infinity` means no
   * limit.
   */
  readonly graceMs?: number;
}

/** The number of tasks that a worker holds. */
export interface WorkerCounts {
  /** Tasks that the worker has dequeued but not started. */
  readonly waiting: number;
  /** Tasks whose handlers are running. */
  readonly running: number;
  /** Finished tasks whose settlement Spool has not confirmed. */
  readonly unsettled: number;
  /** Handlers that keep running after their signal has fired. They count towards `concurrency` until they return. */
  readonly overdue: number;
}

const defaultGraceMs = 25_000;
const defaultKeepaliveTimeoutMs = 30_000;

/**
 * Dequeues the tasks of one queue and runs handlers on them, until it is stopped.
 *
 * During an outage of Spool, the worker keeps its results for five minutes beyond their leases, and sends them
 * afterwards. The event `error` reports every failed request.
 *
 * A change of the queue's `keepaliveTimeoutMs`, `maxRunMs` or `lookahead` applies to the next task that the worker
 * dequeues. A running task keeps its keepalive timeout, but follows the new `maxRunMs`.
 *
 * @see `docs/guides/workers.md`
 */
export class Worker {
  readonly #settings: WorkerSettings;
  readonly #events: WorkerEmitter;
  readonly #held = new HeldTasks();
  readonly #loopWatch = new LoopWatch();
  readonly #backoff = new Backoff(() => this.#schedule());
  readonly #waitLimit = new WaitLimit(
    () => this.#runs.waitingForSlot,
    (late) => {
      for (const held of late) held.release();
      this.#schedule();
    },
  );
  readonly #sizer: DequeueSizer;
  readonly #leases: Leases;
  readonly #runs: Runs;
  readonly #blocked: BlockedTasks;
  readonly #dispatcher: Dispatcher;
  readonly #startup: Startup;
  readonly #shutdown: Shutdown;
  /** The async context captured by {@link start}. Handlers and listeners run in it. */
  #inContext: InContext = (work) => work();
  /** The async context for the worker's own requests. */
  #inLoopContext: InContext = (work) => work();
  /** Null until the worker has started and knows the timeout, from its options or from the queue. */
  #keepaliveTimeoutMs: number | null = null;
  #isReadingQueue = false;
  #isScheduled = false;
  #isIdle = false;
  #isStarted = false;
  #stopping: Promise<void> | null = null;
  /** Why the worker has stopped. Set when Spool refuses the worker's start, or when `stop` has finished. */
  #stopped: Error | null = null;

  /**
   * Creates a worker, which takes no tasks until you call {@link start}.
   *
   * @throws {RangeError} If an option is out of range.
   */
  constructor(options: WorkerOptions) {
    const settings = workerSettingsOf(options);
    const inContext: InContext = (work) => this.#inContext(work);
    const events = new WorkerEmitter(settings, inContext);
    if (settings.logger !== null) logEvents(events, settings.logger);
    const held = this.#held;
    const backoff = this.#backoff;
    const waitLimit = this.#waitLimit;
    const schedule = (): void => this.#schedule();
    const leases = new Leases(settings, held, events, schedule);
    const reservations = new Reservations(held, leases, schedule);
    const keyPauses = new KeyPauses(held, reservations, events);
    const exclusion = new Exclusion(leases, schedule);
    const blocked = new BlockedTasks(held, exclusion, schedule);
    const cancels = new Cancels(settings);
    const loopWatch = this.#loopWatch;
    const shared = { settings, loopWatch, events, held, leases, reservations, backoff, cancels, schedule };
    this.#settings = settings;
    this.#events = events;
    this.#leases = leases;
    this.#blocked = blocked;
    this.#sizer = new DequeueSizer(settings.lookahead);
    this.#startup = new Startup(settings.waitForQueue, (cause) => {
      const message = `The worker of queue ${settings.queue} has stopped, because its start was refused: ${cause.message}`;
      this.#stopped = new Error(message, { cause });
      void this.stop();
    });
    this.#runs = new Runs({
      ...shared,
      exclusion,
      keyPauses,
      inContext,
      onProgress: () => this.#inLoopContext(() => leases.progress.send()),
      onReturn: ({ settlement }) => {
        waitLimit.noteEndOfRun();
        this.#sizer.noteRun(followUpCountOf(settlement) > 0);
      },
    });
    this.#dispatcher = new Dispatcher({
      ...shared,
      runs: this.#runs,
      blocked,
      keyPauses,
      sizer: this.#sizer,
      startup: this.#startup,
      expectedRunMs: () => (waitLimit.isStalled ? null : this.#runs.averageMs),
      isStopping: () => this.#stopping !== null,
      onTaken: (taken) => this.#accept(taken),
    });
    this.#shutdown = new Shutdown({ ...shared, waitLimit, blocked, dispatcher: this.#dispatcher });
  }

  /** The name under which Spool shows this worker. */
  get workerId(): string {
    return this.#settings.workerId;
  }

  /** The number of tasks that the worker holds now. */
  get counts(): WorkerCounts {
    const size = (stage: HeldStage) => this.#held.in(stage).size;
    const unsettled = size('unsent') + size('unreported') + size('sending');
    return { waiting: size('waiting'), running: size('running'), unsettled, overdue: this.#runs.overdue };
  }

  /**
   * An error for a liveness probe, or null. It is set if the worker has stopped, or if handlers that ignore their
   * signals fill all slots of the worker or of one task type. An outage of Spool does not set it.
   *
   * @see `docs/guides/workers.md#health`
   */
  get problem(): Error | null {
    return this.#stopped ?? this.#runs.problem;
  }

  /**
   * An error for a health check, or null. It is set while the worker is stopping, or if the last dequeue or settlement
   * failed, for example because of an outage, a revoked key or a missing queue. The next successful request clears such
   * a failure.
   *
   * @see `docs/guides/workers.md#health`
   */
  get dequeueProblem(): Error | null {
    const { queue } = this.#settings;
    if (this.#stopping !== null)
      return this.#stopped ?? new Error(`The worker of queue ${queue} is stopping.`);
    const cause = this.#backoff.lastError;
    if (cause === null) return null;
    const message = `The worker of queue ${queue} cannot get tasks, and keeps trying. ${errorOf(cause).message}`;
    return new Error(message, { cause });
  }

  /**
   * Adds a listener, which gets one object with the fields of the event. Returns a function that removes the
   * listener.
   *
   * {@link AllWorkerEvents} lists the events and their fields.
   */
  on<Name extends keyof AllWorkerEvents>(name: Name, listener: Listener<AllWorkerEvents[Name]>): () => void {
    return this.#events.on(name, listener);
  }

  /**
   * Starts the worker, and resolves when Spool has accepted its first dequeue or when you call {@link stop}. While
   * Spool is unreachable, the call keeps waiting. A second call waits for the same start.
   *
   * Once the promise has resolved, no error stops the worker. The worker keeps trying, and shows the error in
   * {@link dequeueProblem}.
   *
   * Every handler, listener and `onMetric` call begins with the `AsyncLocalStorage` values that are active in this
   * call. A value from `enterWith` does not leak into other tasks. The requests of the worker begin with the same
   * values, except for OpenTelemetry's current span, and so do those of an outbox relay. With another tracer, call
   * `start` outside any span.
   *
   * @throws {SpoolProblem} If the API key, its scope or the queue is wrong. The worker then stops. If nothing
   *   awaits the start, the worker emits an `error` event and tries again instead.
   * @throws {RangeError} If `queue` is missing or empty.
   * @throws {Error} If the worker has been stopped.
   * @see `docs/guides/workers.md#start-and-stop`
   */
  start(options?: StartOptions): Promise<void> {
    if (this.#stopping !== null)
      throw new Error('This worker was stopped and cannot start again: create a new one.');
    if (this.#isStarted) return this.#startup.ended;
    // The constructor does not check this, because a process that never starts its worker may lack the setting.
    const { queue } = this.#settings;
    if ((queue ?? '') === '' || isDotSegment(queue))
      return Promise.reject(
        new RangeError(`"queue" must be the name of a queue, not ${JSON.stringify(queue)}.`),
      );
    this.#isStarted = true;
    this.#startup.waitsForSpool = options?.waitForSpool ?? true;
    this.#inContext = captureContext();
    this.#inLoopContext = captureContextWithoutSpan();
    this.#loopWatch.start();
    const { keepaliveTimeoutMs } = this.#settings;
    if (keepaliveTimeoutMs !== null) this.#inLoopContext(() => this.#startLeases(keepaliveTimeoutMs));
    this.#schedule();
    return this.#startup.ended;
  }

  /**
   * Stops the worker. It releases the tasks that it has not started, and gives running handlers `graceMs` to finish.
   * After that, it fires their signals, and waits half a second for them. It releases the task of each handler that
   * throws or whose signal is taken. Any other handler that returns completes its task.
   *
   * Resolves when Spool has confirmed all outcomes, at most 5.5 s after the grace period. A second call waits for the
   * same stop.
   *
   * @throws {RangeError} If `graceMs` is not a duration. The worker then keeps running.
   * @see `docs/guides/workers.md#start-and-stop`
   */
  async stop({ graceMs = defaultGraceMs }: StopOptions = {}): Promise<void> {
    const { queue, workerId } = this.#settings;
    this.#stopping ??= this.#shutdown.run(duration('graceMs', graceMs)).finally(() => {
      this.#stopped ??= new Error(`The worker of queue ${queue} has stopped.`);
      freeWorkerId(queue, workerId);
    });
    this.#startup.end();
    await this.#stopping;
  }

  #accept(taken: readonly HeldTask[]): void {
    const timeoutMs = taken[0]?.timeoutMs;
    if (timeoutMs !== undefined && timeoutMs !== this.#keepaliveTimeoutMs) {
      this.#keepaliveTimeoutMs = timeoutMs;
      this.#leases.changeTimeout(timeoutMs);
    }
    if (this.#stopping === null) this.#runs.start();
    else for (const held of taken) held.release();
  }

  #startLeases(keepaliveTimeoutMs: number): void {
    this.#keepaliveTimeoutMs = keepaliveTimeoutMs;
    this.#leases.start(keepaliveTimeoutMs);
  }

  /**
   * Reads the queue's keepalive timeout, unless a read is in flight or the worker is backing off. The worker needs it
   * for its timers before the first task arrives. The queue's `lookahead` sizes the first reservations.
   */
  async #readKeepaliveTimeout(): Promise<void> {
    const { client, queue } = this.#settings;
    if (this.#isReadingQueue || this.#backoff.isActive) return;
    this.#isReadingQueue = true;
    try {
      const read: { keepaliveTimeoutMs: number; lookahead?: number } = await client.queues.get(queue);
      this.#sizer.expect(read.lookahead ?? 0);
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

  /** Schedules one turn of the worker's loop. All calls within one turn of the event loop share it. */
  #schedule(): void {
    if (this.#isScheduled || !this.#isStarted) return this.#shutdown.endIfDrained();
    this.#isScheduled = true;
    setImmediate(() => {
      this.#isScheduled = false;
      this.#inLoopContext(() => this.#advance());
    });
  }

  /** One turn of the worker's loop: starts handlers, and then sends requests. */
  #advance(): void {
    if (this.#stopping === null) {
      this.#runs.start();
      this.#waitLimit.watch();
      this.#blocked.watch();
    }
    this.#reportIdle();
    this.#shutdown.endIfDrained();
    const keepaliveTimeoutMs = this.#keepaliveTimeoutMs;
    if (keepaliveTimeoutMs === null) {
      if (this.#stopping === null) void this.#readKeepaliveTimeout();
      return;
    }
    this.#dispatcher.dispatch(keepaliveTimeoutMs);
  }

  #reportIdle(): void {
    const isIdle = this.#held.isEmpty && this.#dispatcher.isQueueEmpty;
    if (isIdle && !this.#isIdle) this.#events.emit('idle', { queue: this.#settings.queue });
    this.#isIdle = isIdle;
  }
}
