import {
  failureOf,
  HandlerTimeoutError,
  LeaseLostError,
  NonRetryableError,
  RetryAfterError,
  WorkerStoppedError,
  type Failure,
} from './errors.js';
import { storedResultOf } from './stored-values.js';

/** What the worker tells Spool about a task; `bytes` is its approximate size in a request. */
export type Settlement =
  | {
      readonly kind: 'complete';
      readonly result: unknown;
      readonly loss: Error | null;
      readonly bytes: number;
    }
  | { readonly kind: 'fail'; readonly failure: Failure; readonly thrown: unknown; readonly bytes: number }
  | { readonly kind: 'release'; readonly bytes: number };

/** The end of a handler's run; `abandoned` if its signal fired and it did not return in time. */
export type RunEnding =
  | { readonly kind: 'returned'; readonly value: unknown }
  | { readonly kind: 'threw'; readonly thrown: unknown }
  | { readonly kind: 'abandoned' };

const itemBytes = 100;

/** Releases a task. */
export const release: Settlement = { kind: 'release', bytes: itemBytes };

const fail = (thrown: unknown): Settlement => {
  try {
    const failure = failureOf(thrown);
    const { message, stack = '' } = failure.error;
    return { kind: 'fail', failure, thrown, bytes: itemBytes + message.length + stack.length };
  } catch {
    return fail(new Error('The handler threw an error whose members cannot be read.'));
  }
};

const complete = (returned: unknown): Settlement => {
  const { value: result, bytes, loss } = storedResultOf(returned);
  return { kind: 'complete', result, loss, bytes: itemBytes + bytes };
};

const decidesRetry = (ending: RunEnding): boolean =>
  ending.kind === 'threw' &&
  (ending.thrown instanceof NonRetryableError || ending.thrown instanceof RetryAfterError);

/**
 * The settlement of a run, whose cancellation has a reason or null. Null if the lease is lost. A result counts even
 * when the handler returned it after the cancellation.
 */
export const settlementOf = (ending: RunEnding, reason: Error | null): Settlement | null => {
  if (reason instanceof LeaseLostError) return null;
  if (ending.kind === 'returned') return complete(ending.value);
  if (!decidesRetry(ending)) {
    if (reason instanceof WorkerStoppedError) return release;
    if (reason instanceof HandlerTimeoutError) return fail(reason);
  }
  return fail(ending.kind === 'threw' ? ending.thrown : reason);
};
