import { type LeasedTask, limits, type LogLevel, taskType } from '@spool/contracts';
import { positiveDuration, shown } from '../durations.js';
import type { Logger } from '../logger.js';
import { SpoolClient } from '../spool-client.js';
import type { FollowUp } from '../tasks.js';
import type { SpoolClientOptions } from '../transport.js';
import type { WorkerMetric } from './events.js';
import { watchingGenerator } from './generator-handlers.js';
import { takeWorkerId } from './worker-ids.js';

/** A task as its handler sees it. */
export interface WorkerTask<Payload = unknown> extends Omit<LeasedTask, 'reservation'> {
  readonly payload: Payload;
  /** The worker's logger, with the id, type, thread and attempt of this task. Silent if the worker has none. */
  readonly logger: Logger;
  /**
   * Fires when the handler must stop. Pass it to calls that can take long. Its reason says why it fired:
   *
   * - `LeaseLostError`: the worker has lost the lease, or the lease is at most a second away from expiring.
   * - `HandlerTimeoutError`: the handler has exceeded its `timeoutMs`.
   * - `WorkerStoppedError`: the grace period of `worker.stop()` has ended.
   *
   * Whoever takes the signal, handler or middleware, may stop early. So if the handler then returns after the signal has
   * fired, its work counts as unfinished, whatever it returns. A stop releases the task, and a timeout fails the
   * attempt. A handler that keeps running still counts towards `concurrency`, and this process starts no other task of
   * its thread until it returns.
   *
   * `JSON.stringify` and `inspect` leave the signal out, so pino's `log.info({ task })` does not take it. A copy does,
   * such as `{ ...task }`, `log.info(task)`, or the copy that a logger makes to redact a field of the task.
   */
  readonly signal: AbortSignal;
  /**
   * Reports the task's progress as any JSON value, which replaces the previous value.
   *
   * Spool returns the latest value as `lease.progress`, and the command `spool tasks show` prints it.
   *
   * @throws {TypeError} If the value is larger than 8 KiB.
   */
  progress(value: unknown): void;
  /**
   * Adds a line to the task's log. Spool keeps the latest 1,000 lines, up to 64 KiB. The default level is `info`.
   *
   * Before the worker reports the outcome of the task, it waits up to 5 seconds for the last lines to be sent. If
   * {@link signal} has fired, it waits only up to half a second.
   */
  log(message: string, level?: LogLevel): void;
  /**
   * Adds a task that Spool enqueues in the same transaction as the completion of this task. If this attempt does
   * not complete, the follow-up is not enqueued.
   *
   * The call copies and validates the task at once. With typed jobs, it checks the payload if your definitions include
   * the task's type, even for another queue. A task of any other type needs a `queue`.
   *
   * @throws {TypeError} If the task is invalid.
   * @throws {RangeError} If the follow-ups exceed 1,000 tasks, 4 MB or 98,304 JSON values.
   * @throws {Error} If the handler has already ended.
   * @see `docs/guides/follow-ups.md`
   */
  followUp(this: void, task: FollowUp): void;
}

/**
 * Processes a task. Its return value is the task's result, and an exception fails the attempt. So does a returned
 * `Error`, and a `Response` whose status is not 2xx, 303 or 304 (`RESPONSE_NOT_OK`). Middleware sees both as
 * exceptions. If the result is not JSON or is too large, the task completes with the reason as its `resultError`.
 *
 * Some results stand for work, which the worker finishes before a middleware's `next()` resolves:
 *
 * - It awaits a promise or another thenable.
 * - It waits until all real promises and Prisma queries of an array have settled, as for `ids.map(send)`. A rejection
 *   fails the attempt, and otherwise their values are the result.
 * - It subscribes once to an Observable, and waits for the end. The last value is the result, an empty Observable is a
 *   success, and an error fails the attempt. When `task.signal` fires, the worker unsubscribes, and the task does not
 *   complete.
 * - It does not run a function, a stream that has not ended, an iterator, a Subject or a pipe from one, or an array of
 *   Observables or of other thenables. The task completes with a `resultError`. A typed job that requires a result dies
 *   with `UNUSABLE_RESULT`.
 * - It fails the attempt with `LAZY_RESULT` if the handler is a generator function that nothing has iterated.
 *
 * Do not return an endless Observable. A cold Observable to which you have already subscribed would run twice, and so
 * would the queries that you have passed to Prisma's `$transaction`. Return `lastValueFrom(observable)` if the
 * Observable is piped from a Subject.
 *
 * A task runs at least once. Send other systems an id from your payload, or else `idempotencyKeyOf(task)`, so that they
 * can recognise a repeated request. Do not send `task.id`, because a restart changes it. Also send `task.leaseToken`,
 * so that they can refuse a run that has lost its lease.
 */
export type Handler = (task: WorkerTask) => unknown;

/** The limits of one handler. */
export interface HandlerLimits {
  /** How long this handler may run before `task.signal` fires. The default is the worker's `timeoutMs`. */
  readonly timeoutMs?: number;
  /**
   * How many tasks of this type may run at once. By default, only the worker's `concurrency` limits them. The
   * handler `*` cannot have this option.
   *
   * When a type has reached its limit, the worker goes on taking the other types. A worker with a `*` handler cannot
   * skip a type, so there the waiting tasks of the limited type can delay other tasks.
   */
  readonly concurrency?: number;
}

/** A handler with its own limits. */
export interface TimedHandler extends HandlerLimits {
  readonly handle: Handler;
}

/**
 * Handlers by task type; `*` handles tasks of every other type, and tasks without a type. Without `*` the worker dequeues
 * only tasks of these types: the others stay in the queue.
 */
export type HandlersByType = Readonly<Record<string, Handler | TimedHandler>>;

/** A handler for every task, or handlers by type. */
export type Handlers = Handler | HandlersByType;

/**
 * The connection of a worker: a client, or an address and a key. The key needs the scope `work`. Several workers can
 * share a client.
 */
export type WorkerConnection =
  | { readonly client: SpoolClient }
  | { readonly url: string; readonly apiKey?: string | undefined };

/** Wraps a run: calls `run` once and returns its result. */
export type AroundRun = (task: WorkerTask, run: () => Promise<unknown>) => Promise<unknown>;

/**
 * Wraps a handler: calls `next` once and returns its result. `next` resolves when the handler's work has finished, such
 * as an Observable that it returns. An exception fails the attempt.
 */
export type HandlerMiddleware = <Result>(task: WorkerTask, next: () => Promise<Result>) => Promise<Result>;

/**
 * What a worker runs, and how.
 *
 * @see `docs/guides/workers.md#options`
 */
export interface WorkerBehaviour {
  /** The queue from which the worker takes tasks. */
  readonly queue: string;
  /**
   * One function that gets every task, or an object with a handler for each type. The handler named `*` gets every
   * task that has no handler of its own, including tasks without a type.
   *
   * A dequeue can list at most 200 types, so a worker with more handlers takes every task. An attempt without a handler
   * then fails with the error type `NO_HANDLER`.
   */
  readonly handlers: Handlers;
  /** How many tasks the worker runs at once, from 1 to 10,000. The default is 10. */
  readonly concurrency?: number;
  /**
   * How many extra tasks the worker may lease in advance, if it expects to start them within 100 ms. The default
   * is the value of `concurrency`, and 0 turns this off.
   *
   * If such a task has not started after half a second, the worker gives it back for another worker. That limit doubles
   * each time, up to 30 seconds, and is reset when a handler finishes.
   */
  readonly prefetch?: number;
  /**
   * How many further tasks of a thread the worker may reserve with each task, from 0 to 250. The default is 250, and
   * 0 turns lookahead off. This applies only if the queue has `lookahead`.
   *
   * The worker reserves as many tasks as it expects to run in 250 ms, and none while its recent tasks average more than
   * 50 ms. After one task of 5 seconds, it reserves nothing for at least 22 tasks. A completion with follow-ups ends a
   * reservation, and makes the worker reserve fewer tasks.
   *
   * The tasks of one lease count as a single task towards `concurrency`.
   *
   * @see `docs/guides/hot-threads.md`
   */
  readonly lookahead?: number;
  /**
   * How long a handler may run before `task.signal` fires, unless it has its own limit. By default, there is no
   * limit.
   */
  readonly timeoutMs?: number;
  /**
   * How long a lease lasts without a keepalive, and so how long the tasks of a crashed worker stay leased. The
   * worker sends keepalives for you. The default is the queue's setting at the time of each dequeue.
   */
  readonly keepaliveTimeoutMs?: number;
  /** How long one dequeue waits for tasks, from 1,000 to 30,000 ms. The default is 20,000 ms. */
  readonly waitMs?: number;
  /**
   * A name that no other process has, which the console and each task's history show. The default has the process id
   * and a random part. The workers of one process share the default name, except that a second worker of the same
   * queue adds `-2`, and so on.
   */
  readonly workerId?: string;
  /**
   * Receives the worker's measurements, so that you can pass them to your metrics library.
   *
   * @see `docs/guides/workers.md#metrics`
   */
  readonly onMetric?: (metric: WorkerMetric) => void;
  /**
   * Wraps every run together with its middleware, for example in a span of a trace. An exception fails the attempt.
   */
  readonly onRun?: AroundRun;
  /** Wraps every handler, inside `onRun`. The first is the outermost. */
  readonly middleware?: readonly HandlerMiddleware[];
  /**
   * A pino logger or `console`. The worker logs failed attempts, deaths, lost leases and its own errors there. It is
   * also the parent of each `task.logger`. By default, the worker has no logger.
   */
  readonly logger?: Logger;
  /** Whether `start` waits for a queue that does not exist yet, instead of rejecting. The default is false. */
  readonly waitForQueue?: boolean;
}

/** The options of a worker. */
export type WorkerOptions = WorkerConnection & WorkerBehaviour;

/** Finds the handler for a task type. Returns null if there is none. */
export type HandlerChoice = (type: string | null) => TimedHandler | null;

/** The validated options with their defaults. */
export interface WorkerSettings {
  readonly client: SpoolClient;
  readonly queue: string;
  readonly workerId: string;
  readonly concurrency: number;
  readonly prefetch: number;
  readonly lookahead: number;
  readonly waitMs: number;
  /** The keepalive timeout; null to use the queue's setting. */
  readonly keepaliveTimeoutMs: number | null;
  readonly chooseHandler: HandlerChoice;
  readonly concurrencyByType: ReadonlyMap<string, number>;
  readonly logger: Logger | null;
  readonly waitForQueue: boolean;
  /** The task types that the main dequeue asks for: those without their own concurrency. Null means all types. */
  readonly types: readonly string[] | null;
  readonly onMetric: ((metric: WorkerMetric) => void) | null;
  readonly onRun: AroundRun;
}

/** The lowest `waitMs`. Shorter waits would only add requests. */
const minWaitMs = 1_000;
const maxTasks = 10_000;

/** Returns the value of an option. Throws a RangeError unless it is a whole number within the bounds. */
export const wholeNumber = (name: string, value: number, [min, max]: readonly [number, number]): number => {
  if (Number.isInteger(value) && value >= min && value <= max) return value;
  throw new RangeError(`"${name}" must be a whole number from ${min} to ${max}, not ${shown(value)}.`);
};

/**
 * The worker's client. `timeoutMs`, `middleware` and `logger` are not passed on, as they mean other things to a worker.
 */
const clientOf = (connection: WorkerConnection): SpoolClient => {
  if ('client' in connection) return connection.client;
  const options: SpoolClientOptions = connection;
  const { timeoutMs: _timeoutMs, middleware: _middleware, logger: _logger, ...ofClient } = options;
  return new SpoolClient(ofClient);
};

const handlerChoiceOf = (handlers: Handlers, timeoutMs: number | undefined): HandlerChoice => {
  const limit = timeoutMs === undefined ? {} : { timeoutMs: positiveDuration('timeoutMs', timeoutMs) };
  const timed = (handler: Handler | TimedHandler): TimedHandler => {
    if (typeof handler === 'function') return { ...limit, handle: watchingGenerator(handler) };
    const handle = watchingGenerator(handler.handle);
    if (handler.timeoutMs === undefined) return { ...limit, ...handler, handle };
    return { ...handler, handle, timeoutMs: positiveDuration('timeoutMs', handler.timeoutMs) };
  };
  if (typeof handlers === 'function') {
    const handler = timed(handlers);
    return () => handler;
  }
  const byType = new Map(Object.entries(handlers).map(([type, handler]) => [type, timed(handler)]));
  return (type) => (type === null ? undefined : byType.get(type)) ?? byType.get('*') ?? null;
};

/**
 * Returns the task types that have a handler. Returns null, meaning all types, if there is a `*` handler or there are
 * too many types for one dequeue. Throws a RangeError if a type is invalid or there are no handlers.
 */
const typesOf = (handlers: Handlers): readonly string[] | null => {
  if (typeof handlers === 'function') return null;
  const types = Object.keys(handlers);
  for (const type of types) {
    const issue = taskType.safeParse(type).error?.issues[0]?.message;
    if (issue !== undefined)
      throw new RangeError(`${JSON.stringify(type)} is not a valid task type: ${issue}`);
  }
  if (types.includes('*')) return null;
  if (types.length === 0) throw new RangeError('"handlers" must have at least one handler.');
  return types.length > limits.dequeueTypes ? null : types;
};

const concurrencyByTypeOf = (handlers: Handlers): Map<string, number> => {
  const byType = new Map<string, number>();
  if (typeof handlers === 'function') return byType;
  for (const [type, handler] of Object.entries(handlers)) {
    if (typeof handler === 'function' || handler.concurrency === undefined) continue;
    if (type === '*')
      throw new RangeError('"*" cannot have its own concurrency: set the concurrency of the worker instead.');
    byType.set(type, wholeNumber(`concurrency of ${type}`, handler.concurrency, [1, maxTasks]));
  }
  return byType;
};

const aroundRunOf = ({ onRun = (_task, run) => run(), middleware = [] }: WorkerBehaviour): AroundRun =>
  middleware.reduce<AroundRun>((outer, inner) => (task, run) => outer(task, () => inner(task, run)), onRun);

/** Validates a worker's options and fills in the defaults. Throws a RangeError for a number or a type out of range. */
export const workerSettingsOf = (options: WorkerOptions): WorkerSettings => {
  const { concurrency = 10, keepaliveTimeoutMs, waitMs = 20_000 } = options;
  const leaseBounds = [limits.minKeepaliveTimeoutMs, limits.keepaliveTimeoutMs] as const;
  const concurrencyByType = concurrencyByTypeOf(options.handlers);
  return {
    client: clientOf(options),
    queue: options.queue,
    concurrency: wholeNumber('concurrency', concurrency, [1, maxTasks]),
    prefetch: wholeNumber('prefetch', options.prefetch ?? concurrency, [0, maxTasks]),
    lookahead: wholeNumber('lookahead', options.lookahead ?? limits.lookahead, [0, limits.lookahead]),
    waitMs: wholeNumber('waitMs', waitMs, [minWaitMs, limits.waitMs]),
    keepaliveTimeoutMs:
      keepaliveTimeoutMs === undefined
        ? null
        : wholeNumber('keepaliveTimeoutMs', keepaliveTimeoutMs, leaseBounds),
    chooseHandler: handlerChoiceOf(options.handlers, options.timeoutMs),
    concurrencyByType,
    logger: options.logger ?? null,
    waitForQueue: options.waitForQueue ?? false,
    types: typesOf(options.handlers)?.filter((type) => !concurrencyByType.has(type)) ?? null,
    onMetric: options.onMetric ?? null,
    onRun: aroundRunOf(options),
    // Take the worker id last, so that it is not left marked as in use if an invalid option throws.
    workerId: options.workerId ?? takeWorkerId(options.queue),
  };
};
