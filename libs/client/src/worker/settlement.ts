import { limits } from '@spool/contracts';
import { attempt } from '../printable-error.js';
import { causeOf, memberOf } from './error-text.js';
import {
  failureOf,
  HandlerTimeoutError,
  LeaseLostError,
  PauseLimitKeyError,
  retryDecisionIn,
  WorkerStoppedError,
  type Failure,
} from './errors.js';
import type { StoredFollowUp } from './follow-ups.js';
import { lazyResultErrorOf } from './lazy-results.js';
import { storedResultOf } from './stored-values.js';

/** What the worker tells Spool about a task; `bytes` is its approximate size in a request. */
export type Settlement =
  | {
      readonly kind: 'complete';
      readonly result: unknown;
      /** Why the result is missing, which Spool stores as `resultError`. */
      readonly loss: Error | null;
      /** The follow-ups; absent if there are none. */
      readonly followUps?: readonly StoredFollowUp[];
      readonly bytes: number;
    }
  | { readonly kind: 'fail'; readonly failure: Failure; readonly thrown: unknown; readonly bytes: number }
  | {
      readonly kind: 'release';
      /** Set while the task's limit key must be paused before the release (`key-pauses.ts`). */
      readonly pause?: PauseLimitKeyError;
      /** What the handler threw to ask for the pause. */
      readonly thrown?: unknown;
      readonly bytes: number;
    };

/** The end of a handler's run; `abandoned` if its signal fired and it did not return in time. */
export type RunEnding =
  | {
      readonly kind: 'returned';
      readonly value: unknown;
      readonly followUps?: readonly StoredFollowUp[];
    }
  | { readonly kind: 'threw'; readonly thrown: unknown }
  | { readonly kind: 'abandoned'; readonly reason: Error };

const itemBytes = 100;

export const release: Settlement = { kind: 'release', bytes: itemBytes };

/** Fails an attempt with a thrown value. */
export const fail = (thrown: unknown): Extract<Settlement, { kind: 'fail' }> => {
  try {
    const failure = failureOf(thrown);
    const { message, stack = '' } = failure.error;
    return { kind: 'fail', failure, thrown, bytes: itemBytes + message.length + stack.length };
  } catch {
    return fail(new Error('The handler threw an error whose members cannot be read.'));
  }
};

export const resultErrorOf = (loss: Error): string =>
  fail(loss).failure.error.message.slice(0, limits.resultErrorBytes) ||
  'The result cannot be converted to JSON.';

const complete = (returned: unknown, followUps: readonly StoredFollowUp[] | undefined): Settlement => {
  const stored = storedResultOf(returned);
  const loss = lazyResultErrorOf(returned, stored.loss === null) ?? stored.loss;
  const result = loss === null ? stored.value : undefined;
  const bytes = loss === null ? stored.bytes : resultErrorOf(loss).length;
  if (followUps === undefined) return { kind: 'complete', result, loss, bytes: itemBytes + bytes };
  const total = followUps.reduce((sum, followUp) => sum + followUp.bytes, itemBytes + bytes);
  return { kind: 'complete', result, loss, followUps, bytes: total };
};

export const followUpCountOf = (settlement: Settlement | null): number =>
  settlement?.kind === 'complete' ? (settlement.followUps?.length ?? 0) : 0;

export const pauseOf = (settlement: Settlement | null): PauseLimitKeyError | undefined =>
  settlement?.kind === 'release' ? settlement.pause : undefined;

/** Fails an attempt whose key cannot be paused. An error that wraps the pause says more, so that error is reported. */
export const failWithoutPause = (asking: Settlement | null, pause: PauseLimitKeyError): Settlement => {
  const failed = fail(asking?.kind === 'release' ? asking.thrown : pause);
  return { ...failed, failure: { ...failed.failure, retryAfterMs: pause.retryAfterMs } };
};

const maxWrappers = 16;

/**
 * Finds a pause in a thrown error or its causes, because HTTP clients wrap what their hooks throw. An error that
 * decides the retry itself ends the search.
 */
const pauseIn = (thrown: unknown): PauseLimitKeyError | undefined => {
  try {
    let error = thrown;
    for (let depth = 0; depth <= maxWrappers && error !== undefined; depth += 1) {
      const decision = retryDecisionIn(error);
      if (decision !== undefined) return decision instanceof PauseLimitKeyError ? decision : undefined;
      error = causeOf(error);
    }
  } catch {
    // A cause that cannot be inspected, such as a revoked proxy, is no pause.
  }
  return undefined;
};

/**
 * Whether an error that wraps a pause has a message of its own, which is worth a line in the log. "Sync failed" around
 * the pause "Too many requests" has one. An HTTP client's wrapper that repeats "Too many requests" has none.
 */
export const addsText = (thrown: unknown): boolean => {
  const pause = pauseIn(thrown);
  let error = thrown;
  for (let depth = 0; depth < maxWrappers && pause !== undefined && error !== pause; depth += 1) {
    const message = memberOf(error, 'message');
    if (message !== '' && message !== pause.message) return true;
    error = causeOf(error);
  }
  return false;
};

const decidesRetry = (ending: RunEnding): boolean =>
  ending.kind === 'threw' && attempt(() => retryDecisionIn(ending.thrown)) !== undefined;

/**
 * Decides the settlement of a run, or returns null if the lease is lost. `reason` is why the run was cancelled, if it
 * was. A run that ends by returning has finished its work, because `runs.ts` turns any other return into a throw.
 */
export const settlementOf = (ending: RunEnding, reason: Error | null): Settlement | null => {
  if (reason instanceof LeaseLostError) return null;
  if (ending.kind === 'returned') return complete(ending.value, ending.followUps);
  const thrown = ending.kind === 'threw' ? ending.thrown : undefined;
  const pause = pauseIn(thrown);
  if (pause !== undefined) return { kind: 'release', pause, thrown, bytes: itemBytes };
  if (!decidesRetry(ending)) {
    if (reason instanceof WorkerStoppedError) return release;
    if (reason instanceof HandlerTimeoutError) return fail(reason);
  }
  return fail(ending.kind === 'threw' ? ending.thrown : reason);
};
