import type { LeasedTask, SettledOutcome } from '@spool/contracts';
import type { InContext } from '../async-context.js';
import type { Logger } from '../logger.js';
import { errorOf, failureOf, type LeaseLoss } from './errors.js';
import { LazyResultError } from './lazy-results.js';
import { WorkerLog } from './logging.js';

/** The activity of a worker during which an error happened. */
export type WorkerActivity =
  | 'reading the queue'
  | 'taking'
  | 'settling'
  | 'keeping alive'
  | 'logging'
  | 'listening';

/** The events of a worker by name. {@link AllWorkerEvents} also has `died`. */
export interface WorkerEvents {
  /** Tasks were dequeued. For a task reserved by lookahead, the event fires only when the task starts. */
  readonly taken: { readonly tasks: readonly LeasedTask[] };
  /** A handler returned; its result is sent next. */
  readonly completed: { readonly task: LeasedTask; readonly result: unknown; readonly durationMs: number };
  /** A result cannot be stored, so its task completes with the reason as its `resultError`. */
  readonly resultDropped: { readonly task: LeasedTask; readonly error: Error };
  /** A handler threw, timed out or did not exist, or its follow-ups were refused; the failure is sent next. */
  readonly failed: { readonly task: LeasedTask; readonly error: Error; readonly durationMs: number };
  /** Spool has confirmed the task's outcome. */
  readonly settled: { readonly task: LeasedTask; readonly outcome: SettledOutcome | 'released' };
  /** The worker has lost the task; this run does not count. */
  readonly leaseLost: { readonly task: LeasedTask; readonly loss: LeaseLoss };
  /**
   * A handler has not returned half a second after its signal fired. It keeps its slot until it returns, and this
   * process starts no other task of its thread. Without a listener, the event becomes a process warning.
   */
  readonly overdue: { readonly task: LeasedTask };
  /** An overdue handler has returned; its slot is free. */
  readonly returnedLate: { readonly task: LeasedTask; readonly lateMs: number };
  /** A request failed, and the worker carries on after a delay. Without a listener, this becomes a process warning. */
  readonly error: { readonly error: Error; readonly during: WorkerActivity };
  /** The worker holds no task, and the last dequeue returned none. */
  readonly idle: { readonly queue: string };
}

/** A task that has died, with the error of its last attempt. */
export interface TaskDeath {
  readonly task: LeasedTask;
  readonly error: Error;
}

/**
 * All worker events by name. New events go here rather than in `WorkerEvents`, because a new key there would break
 * programs that list all its keys.
 */
export interface AllWorkerEvents extends WorkerEvents {
  /**
   * Spool has confirmed that the task is dead. Listeners run with the `AsyncLocalStorage` values of the handler that
   * threw, so an error tracker finds the scope of that task.
   */
  readonly died: TaskDeath;
}

/**
 * One measurement of a worker. `durationMs` is the measured time, and `name` says what was measured:
 *
 * - `run`: one run of a handler.
 * - `exchange`: a request that reports outcomes and can also dequeue more tasks.
 * - `poll`: a request that waits for new tasks.
 * - `keepalive`: a request that extends the worker's leases.
 */
export type WorkerMetric = { readonly durationMs: number } & (
  | { readonly name: 'run'; readonly type: string | null; readonly ending: RunEndingName }
  | { readonly name: 'exchange'; readonly settled: number; readonly asked: number; readonly taken: number }
  | { readonly name: 'poll'; readonly asked: number; readonly taken: number }
  | { readonly name: 'keepalive'; readonly leases: number; readonly refused: number }
);
type RunEndingName = 'completed' | 'failed' | 'released' | 'lost';

/** An event listener. If it returns a promise, the worker does not await it, but does report a rejection. */
export type Listener<Event> = (event: Event) => unknown;

type Listeners<Names extends keyof AllWorkerEvents> = {
  [Name in Names]?: Set<Listener<AllWorkerEvents[Name]>>;
};

interface EmitterSettings {
  readonly queue: string;
  readonly logger: Logger | null;
  readonly onMetric: ((metric: WorkerMetric) => void) | null;
}

/** Emits a worker's events and metrics. If a listener throws, the error is reported and the worker carries on. */
export class WorkerEmitter {
  readonly #listeners: Listeners<keyof AllWorkerEvents> = {};
  readonly #log: WorkerLog;

  constructor(
    private readonly settings: EmitterSettings,
    private readonly inContext: InContext,
  ) {
    this.#log = new WorkerLog(settings.queue, settings.logger);
  }

  /** Adds a listener; returns a function that removes it. */
  on<Name extends keyof AllWorkerEvents>(name: Name, listener: Listener<AllWorkerEvents[Name]>): () => void {
    const byName: Listeners<Name> = this.#listeners;
    const listeners = (byName[name] ??= new Set());
    listeners.add(listener);
    return () => void listeners.delete(listener);
  }

  /** Calls every listener; returns false if there is none. */
  emit<Name extends keyof AllWorkerEvents>(
    name: Name,
    event: AllWorkerEvents[Name],
    inContext = this.inContext,
  ): boolean {
    const byName: Listeners<Name> = this.#listeners;
    const listeners = byName[name];
    if (listeners === undefined || listeners.size === 0) return false;
    for (const listener of listeners) {
      try {
        const returned = inContext(() => listener(event));
        if (returned instanceof Promise) returned.catch((error) => this.reportError(error, 'listening'));
      } catch (error) {
        this.reportError(error, 'listening');
      }
    }
    return true;
  }

  /** Emits an `error` event and logs the problem. An error thrown by a listener only causes a process warning. */
  reportError(error: unknown, during: WorkerActivity): void {
    if (during === 'listening') {
      const { type, message, stack } = failureOf(error).error;
      const detail = stack === undefined ? {} : { detail: stack };
      return process.emitWarning(`${type} while ${during}: ${message}`, { type: 'SpoolWorker', ...detail });
    }
    const event = { error: errorOf(error), during };
    this.#logUnlessHeard(this.emit('error', event), () => this.#log.noteFailure(event.error, during));
  }

  /** Emits an `overdue` event, or a process warning if it has no listener. */
  reportOverdue(task: LeasedTask): void {
    if (this.emit('overdue', { task })) return;
    const message = `The handler of task ${task.id} ignores its signal: it keeps its slot until it returns.`;
    process.emitWarning(message, { type: 'SpoolWorker' });
  }

  /** Emits a `resultDropped` event. Warns only if the result may be unstarted work. */
  reportDroppedResult(task: LeasedTask, error: Error): void {
    const isHeard = this.emit('resultDropped', { task, error });
    if (error instanceof LazyResultError)
      this.#logUnlessHeard(isHeard, () => this.#log.noteLazyResult(task, error));
  }

  reportPause(task: LeasedTask, forMs: number, reason: string): void {
    this.#guarded(() => this.#log.notePause(task, forMs, reason));
  }

  /** Logs an error that has a pause as its cause. Spool stores no error for a released task. */
  reportWrappedPause(task: LeasedTask, thrown: unknown): void {
    this.#guarded(() => this.#log.noteWrappedPause(task, errorOf(thrown)));
  }

  /** Warns that a handler's pause has become a failed attempt. There is one warning for each `cause`. */
  reportRefusedPause(task: LeasedTask, cause: string, detail: string): void {
    this.#guarded(() => this.#log.noteRefusedPause(task, cause, detail));
  }

  /**
   * Passes a metric to `onMetric`. Only successful requests are measured, so this is also the place to log that the
   * worker has recovered from failing requests.
   */
  measure(metric: WorkerMetric): void {
    const { onMetric } = this.settings;
    if (metric.name !== 'run' && this.#log.endsProblem(metric.name))
      this.#guarded(() => this.#log.endProblem());
    if (onMetric !== null) this.#guarded(() => onMetric(metric));
  }

  /**
   * Calls `log`, unless a listener has received the event (`isHeard`) and the worker has no logger. In that case the
   * line would only become a needless process warning.
   */
  #logUnlessHeard(isHeard: boolean, log: () => void): void {
    if (!isHeard || this.settings.logger !== null) this.#guarded(log);
  }

  #guarded(callProgram: () => void): void {
    try {
      this.inContext(callProgram);
    } catch (error) {
      this.reportError(error, 'listening');
    }
  }
}
