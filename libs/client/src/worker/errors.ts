import { limits } from '@spool/contracts';
import { brand, type SpoolProblemCode } from '../errors.js';
import { causeOf, disposalErrorOf, isSuppressedError } from '../printable-error.js';
import { isError, memberOf, messageOf, stackOf, textOf, typeOf } from './error-text.js';

/**
 * Throw this in a handler when a retry would fail too. The task dies at once, even if it has attempts left.
 *
 * @see `docs/reference/guarantees.md#r6-death`
 */
export class NonRetryableError extends Error {
  static {
    brand(this, 'NonRetryableError');
  }

  override readonly name: string = 'NonRetryableError';
}

/**
 * Throw this in a handler to choose the delay before the next attempt, in place of the backoff. The worker runs other
 * tasks during the wait. The failed attempt still counts towards `maxAttempts`.
 *
 * @see `docs/reference/guarantees.md#r5-retry`
 */
export class RetryAfterError extends Error {
  static {
    brand(this, 'RetryAfterError');
  }

  override readonly name: string = 'RetryAfterError';
  /** The delay before the next attempt, in milliseconds. */
  readonly retryAfterMs: number;

  /** Throws a RangeError for a delay that is not between 0 and 400 days. */
  constructor(retryAfterMs: number, message?: string, options?: ErrorOptions) {
    super(message ?? `Try again in ${retryAfterMs} ms.`, options);
    if (!(retryAfterMs >= 0 && retryAfterMs <= limits.delayMs)) {
      throw new RangeError(`A retry may wait 0 to ${limits.delayMs} ms, not ${retryAfterMs}.`);
    }
    this.retryAfterMs = Math.round(retryAfterMs);
  }
}

const pauseMsOf = (forMs: number): number => {
  const clampedMs = Math.min(Math.max(forMs, limits.shortestWorkerPauseMs), limits.longestWorkerPauseMs);
  if (Number.isNaN(clampedMs)) throw new RangeError(`A pause needs a number of milliseconds, not ${forMs}.`);
  return Math.round(clampedMs);
};

/**
 * Throw this in a handler when all tasks with its `limitKey` must wait, for example because a partner has responded
 * with 429 for that customer. The worker pauses the key in the task's queue, and releases the task. No attempt is used,
 * and the task keeps its place in its thread. The error also counts as a `cause` of the thrown error, unless a
 * {@link NonRetryableError} or a {@link RetryAfterError} wraps it. If the wrapping error has a text of its own, the
 * worker logs that error at the level `info`.
 *
 * If the task has no `limitKey`, or Spool refuses the pause, the attempt fails as with a {@link RetryAfterError}.
 *
 * @see `docs/guides/priorities-and-limits.md#pause-a-customer-from-a-handler`
 */
export class PauseLimitKeyError extends RetryAfterError {
  static {
    brand(this, 'PauseLimitKeyError');
  }

  override readonly name: string = 'PauseLimitKeyError';

  /**
   * `forMs` is clamped to between a second and an hour. Operators see the `reason`.
   *
   * @throws {RangeError} If `forMs` is not a number.
   */
  constructor(forMs: number, reason?: string, options?: ErrorOptions) {
    super(pauseMsOf(forMs), reason ?? 'A handler has asked for a pause.', options);
  }
}

/**
 * The abort reason of `task.signal` when the handler has exceeded its `timeoutMs`.
 *
 * The worker keeps the lease until the handler ends, but for at most one keepalive timeout. The attempt then fails with
 * the error type `HANDLER_TIMEOUT`, unless the handler has returned and nobody has taken its signal.
 */
export class HandlerTimeoutError extends Error {
  static {
    brand(this, 'HandlerTimeoutError');
  }

  override readonly name: string = 'HANDLER_TIMEOUT';

  constructor(readonly timeoutMs: number) {
    super(`The handler did not finish within ${timeoutMs} ms.`);
  }
}

/**
 * The reason of `task.signal` when the grace period of `worker.stop()` is over. If the signal is taken or
 * the handler throws, the worker releases the task without using up an attempt.
 */
export class WorkerStoppedError extends Error {
  static {
    brand(this, 'WorkerStoppedError');
  }

  override readonly name: string = 'WorkerStoppedError';

  constructor() {
    super('The worker stops.');
  }
}

/**
 * How a lease was lost before its task was settled.
 *
 * - `refused`: Spool rejected the lease token, for example because an operator deleted the task.
 * - `lapsed`: the lease was about to expire, because no keepalive reached Spool or the attempt reached the queue's
 *   `maxRunMs`. The worker also reports `lapsed` when it stops resending an outcome that did not get through.
 * - `stopped`: the worker shut down before it could report the outcome.
 */
export type LeaseLoss = 'refused' | 'lapsed' | 'stopped';

const lossTexts: Record<LeaseLoss, string> = {
  refused: 'Spool refused the lease: the task was deleted, or another worker has it.',
  lapsed: 'The lease ran out: no keepalive reached Spool, or the attempt reached the maxRunMs of its queue.',
  stopped: 'The worker ended before the task was settled.',
};

/**
 * The reason of `task.signal` when the worker has lost the lease. Stop working, because another worker may have
 * the task.
 *
 * When an operator deletes a running task or takes it back, the signal normally fires within a second.
 */
export class LeaseLostError extends Error {
  static {
    brand(this, 'LeaseLostError');
  }

  override readonly name: string = 'LeaseLostError';

  constructor(readonly loss: LeaseLoss) {
    super(lossTexts[loss]);
  }
}

/** Fails a task if the worker has no handler for its type. */
export class NoHandlerError extends Error {
  override readonly name: string = 'NO_HANDLER';

  constructor(type: string | null) {
    const tasks = type === null ? 'tasks without a type' : `the type "${type}"`;
    super(`This worker has no handler for ${tasks}.`);
  }
}

/**
 * Fails a task whose schema requires a result, if the handler returns work that nothing runs, such as a function.
 * The task is not retried, because a second run would fail in the same way.
 */
export class UnusableResultError extends NonRetryableError {
  override readonly name: string = 'UNUSABLE_RESULT';

  constructor(cause: unknown) {
    super(errorOf(cause).message, { cause });
  }
}

/**
 * Spool refused the follow-ups of a task. The task dies, because a retry would repeat work that is already done.
 *
 * The worker emits `failed` with this error.
 *
 * @see `docs/reference/guarantees.md#f3-refused-alone`
 */
export class FollowUpRefusedError extends NonRetryableError {
  static {
    brand(this, 'FollowUpRefusedError');
  }

  override readonly name: string = 'FOLLOW_UP_REFUSED';

  constructor(
    readonly code: SpoolProblemCode,
    reason: string,
  ) {
    super(`The handler has finished, but its follow-ups were refused (${code}): ${reason}`);
  }
}

/** A failed attempt, as it is reported to Spool. */
export interface Failure {
  readonly error: { readonly message: string; readonly type: string; readonly stack?: string };
  readonly retryable: boolean;
  readonly retryAfterMs?: number;
}

/** Converts a thrown value to an Error. A non-Error becomes the `cause` of a new error named `NOT_AN_ERROR`. */
export const errorOf = (thrown: unknown): Error =>
  isError(thrown)
    ? thrown
    : Object.assign(new Error(textOf(thrown), { cause: thrown }), { name: 'NOT_AN_ERROR' });

/** A limit, because an error can contain itself. */
const maxSuppressed = 100;

/**
 * The error that decides the retry of a thrown value, if there is one. A failed disposal does not hide it, and the
 * earliest of several decides.
 */
export const retryDecisionIn = (thrown: unknown): NonRetryableError | RetryAfterError | undefined => {
  const errors = [thrown];
  for (let opened = 0; opened < maxSuppressed && errors.length > 0; opened += 1) {
    const error = errors.pop();
    if (error instanceof NonRetryableError || error instanceof RetryAfterError) return error;
    if (isSuppressedError(error)) errors.push(disposalErrorOf(error), causeOf(error));
  }
  return undefined;
};

/** The failure to send for a value that a handler threw. */
export const failureOf = (thrown: unknown): Failure => {
  if (!isError(thrown))
    return { error: { message: messageOf(thrown), type: 'NOT_AN_ERROR' }, retryable: true };
  const error = {
    message: messageOf(memberOf(thrown, 'message')),
    type: typeOf(thrown),
    stack: stackOf(thrown),
  };
  const decision = retryDecisionIn(thrown);
  return decision instanceof RetryAfterError
    ? { error, retryable: true, retryAfterMs: decision.retryAfterMs }
    : { error, retryable: decision === undefined };
};
