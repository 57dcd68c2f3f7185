import type { LeasedTask } from '@spool/contracts';
import { guardedLogger } from '../logged-errors.js';
import { childLogger, type LogFields, type Logger } from '../logger.js';
import { ProblemLog } from '../problem-log.js';
import { isError, stackOf } from './error-text.js';

/**
 * Returns a child logger that adds the task's details to each line. A logger's own child stays unguarded, because
 * handlers use its other methods.
 */
export const taskLogger = (logger: Logger, { id, queue, type, threadId, attempt }: LeasedTask): Logger =>
  childLogger(logger.child ? logger : guardedLogger(logger), { taskId: id, queue, type, threadId, attempt });

const warnProcess = ({ err }: LogFields, message: string): void =>
  process.emitWarning(message, { type: 'SpoolWorker', ...(isError(err) && { detail: stackOf(err) }) });

/**
 * The maximum number of task types that get a one-time warning. The log must remember each of them, and a `*` handler
 * can meet any number of types.
 */
const maxWarnedTypes = 1_000;

/** Logs a worker's failed requests and lazy results, without flooding the log. Without a logger, it emits process warnings. */
export class WorkerLog {
  readonly #logger: Logger | null;
  readonly #problems: ProblemLog;
  readonly #failing = new Set<string>();
  readonly #warnedTypes = new Set<string | null>();
  readonly #pauseRefusals = new Set<string>();

  constructor(queue: string, logger: Logger | null) {
    this.#logger = logger && guardedLogger(logger);
    const output = this.#logger ?? { warn: warnProcess, error: warnProcess };
    this.#problems = new ProblemLog(output, `The worker of queue ${queue}`, { queue });
  }

  noteFailure(error: Error, during: string): void {
    this.#failing.add(during);
    this.#problems.noteFailure(error, during);
  }

  /**
   * Whether a successful request means that the current problem is over. A keepalive alone is not always proof, because
   * a gateway can pass keepalives and refuse other requests.
   */
  endsProblem(request: 'poll' | 'exchange' | 'keepalive'): boolean {
    if (request === 'keepalive') return this.#failing.size === 1 && this.#failing.has('keeping alive');
    return this.#failing.size > 0;
  }

  endProblem(): void {
    this.#failing.clear();
    this.#problems.noteSuccess();
  }

  /** Warns once per task type, because a correct handler can cause this warning with every task. */
  noteLazyResult(task: LeasedTask, error: Error): void {
    if (this.#warnedTypes.has(task.type) || this.#warnedTypes.size >= maxWarnedTypes) return;
    this.#warnedTypes.add(task.type);
    const type = task.type === null ? 'without a type' : `of the type ${task.type}`;
    this.#warn(
      task,
      `Task ${task.id} completes without its result: ${error.message} This warning is not repeated for tasks ${type}.`,
    );
  }

  notePause(task: LeasedTask, forMs: number, reason: string): void {
    if (this.#logger === null) return;
    taskLogger(this.#logger, task).info(
      { limitKey: task.limitKey, forMs, reason },
      'The limit key is paused.',
    );
  }

  noteWrappedPause(task: LeasedTask, error: Error): void {
    if (this.#logger === null) return;
    taskLogger(this.#logger, task).info(
      { err: error },
      'The task is released, because its error wraps a pause.',
    );
  }

  noteRefusedPause(task: LeasedTask, cause: string, detail: string): void {
    if (this.#pauseRefusals.has(cause)) return;
    this.#pauseRefusals.add(cause);
    this.#warn(
      task,
      `Task ${task.id} cannot pause its limit key, so its attempt fails. ${detail} This warning is not repeated.`,
    );
  }

  #warn(task: LeasedTask, message: string): void {
    if (this.#logger === null) warnProcess({}, message);
    else taskLogger(this.#logger, task).warn({}, message);
  }
}
