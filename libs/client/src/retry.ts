import { routes, type Route } from '@spool/contracts';
import { duration, fromDigits, startTimer } from './durations.js';
import { SpoolConnectionError, SpoolProblem, SpoolTimeoutError } from './errors.js';
import { connectTimeoutCode } from './http/pool.js';
import { isRecord } from './json.js';

/** How idempotent calls are retried. A call never exceeds its timeout. */
export interface RetryOptions {
  /** The largest number of retries. By default, an enqueue is retried until its timeout, and other calls 4 times. */
  readonly retries?: number;
  /** The delay before the first retry, which doubles with each further retry. The default is 100 ms. */
  readonly initialDelayMs?: number;
  /** The longest delay, in milliseconds, unless the server asks for more. The default is 5,000. */
  readonly maxDelayMs?: number;
  /**
   * Adds a random `Idempotency-Key` to calls that change something, so that the client can retry them without
   * a second effect.
   *
   * By default, only a client that sends with `fetch` adds a key, and only to enqueues. That key allows two immediate
   * retries after a broken connection, because a gateway with HTTP/2 regularly closes connections that are in use.
   * With `false`, such an enqueue has no key, which saves Spool a row.
   *
   * @see `docs/guides/deduplication.md#repeat-an-enqueue-safely`
   */
  readonly idempotencyKeys?: boolean;
}

/** A call that has been sent. */
export interface SentCall {
  readonly route: Route;
  /** Whether the call is an enqueue in which every task has a dedup key that makes a retry safe. */
  readonly hasDedupKeys: boolean;
  readonly headers: Readonly<Record<string, string>>;
  /** Whether the call's `Idempotency-Key` comes from {@link withKeyForBreaks}. */
  readonly isKeyedForBreaks?: boolean;
}

/** Returns the delay before the next attempt of a failed call, in milliseconds; null for no retry. */
export type RetryPolicy = (call: SentCall, failures: number, error: unknown) => number | null;

/** The bounds of an exponential backoff. */
interface DelayGrowth {
  readonly initialMs: number;
  readonly maxMs: number;
}

/**
 * Computes a capped exponential backoff in milliseconds. `failures` counts consecutive failures, starting at 1.
 * `random` (0 to 1) adds jitter by scaling the delay to between 50% and 100%. The server's `Retry-After`
 * (`retryAfterMs`) is added on top.
 */
export const jitteredDelayMs = (
  failures: number,
  { initialMs, maxMs }: DelayGrowth,
  { random, retryAfterMs = null }: { readonly random: number; readonly retryAfterMs?: number | null },
): number => {
  const fullMs = Math.min(maxMs, initialMs * 2 ** (failures - 1));
  return Math.round((retryAfterMs ?? 0) + (fullMs * (1 + random)) / 2);
};

/**
 * The cap on `Retry-After`. A maintenance page may ask for a wait of hours, which would keep finished tasks from being
 * reported.
 */
const longestRetryAfterMs = 30_000;

/** Returns an error's `Retry-After` with a cap, for loops that retry forever. */
export const boundedRetryAfterMs = (error: unknown): number =>
  error instanceof SpoolProblem ? Math.min(error.retryAfterMs ?? 0, longestRetryAfterMs) : 0;

/** Waits for the delay, or until the signal fires. */
export const wait = (delayMs: number, signal: AbortSignal | undefined): Promise<void> =>
  new Promise((resolve) => {
    const end = (): void => {
      cancelTimer();
      signal?.removeEventListener('abort', end);
      resolve();
    };
    const cancelTimer = startTimer(delayMs, end);
    if (signal?.aborted === true) end();
    else signal?.addEventListener('abort', end);
  });

/**
 * Routes that are safe to repeat. A lease token settles only once, a dead task restarts only once, and a backfill
 * creates only one task for each scheduled time (R9, R12, R19).
 */
const idempotentRoutes = new Set<Route>([
  routes.keepaliveTask,
  routes.keepaliveTasks,
  routes.completeTask,
  routes.completeTasks,
  routes.failTask,
  routes.failTasks,
  routes.releaseTask,
  routes.releaseTasks,
  routes.pauseLimitKeyOfTask,
  routes.restartDeadTasks,
  routes.backfillSchedule,
  routes.previewSchedule,
  routes.checkQueue,
  routes.checkSchedule,
  routes.declareQueue,
  routes.declareSchedule,
]);

/**
 * Whether a task's key makes it safe to retry the enqueue. The modes `replace` and `debounce` are safe only with the
 * `outboxKey` that a relay sends, because a retry would create a second task if the first has already started.
 */
export const hasDedupKey = (task: unknown): boolean =>
  isRecord(task) &&
  (typeof task['outboxKey'] === 'string' ||
    (typeof task['dedupKey'] === 'string' &&
      (task['dedupMode'] ?? 'keep') === 'keep' &&
      task['dedupWindowMs'] !== 0));

const enqueuedTasks = (body: unknown): unknown[] =>
  isRecord(body) && Array.isArray(body['tasks']) ? body['tasks'] : [];

/** Whether the request is an enqueue in which every task has a dedup key that makes a retry safe. */
export const hasDedupKeys = (route: Route, body: unknown): boolean => {
  if (route === routes.enqueueTask) return hasDedupKey(body);
  const tasks = route === routes.enqueueBatch ? enqueuedTasks(body) : [];
  return tasks.length > 0 && tasks.every(hasDedupKey);
};

export const hasIdempotencyKey = (headers: SentCall['headers']): boolean =>
  Object.keys(headers).some((name) => name.toLowerCase() === 'idempotency-key');

/** Whether a call may be sent again when its effect is unknown. A dequeue is never sent again. */
const isIdempotent = (call: SentCall): boolean =>
  call.route.method === 'GET' ||
  idempotentRoutes.has(call.route) ||
  call.hasDedupKeys ||
  (call.route.takesIdempotencyKey === true &&
    hasIdempotencyKey(call.headers) &&
    call.isKeyedForBreaks !== true);

/** Adds a random `Idempotency-Key` to a call that accepts one, and is not yet safe to repeat. */
export const withIdempotencyKey = (call: SentCall): SentCall =>
  call.route.takesIdempotencyKey === true && !isIdempotent(call)
    ? { ...call, headers: { ...call.headers, 'idempotency-key': globalThis.crypto.randomUUID() } }
    : call;

/**
 * Adds a key that only allows the repeats of {@link repeatingBreaks}, to an enqueue that is not yet safe to repeat. A
 * page without HTTPS has no `randomUUID`, and gets no key.
 */
export const withKeyForBreaks = (call: SentCall): SentCall =>
  isEnqueue(call.route) && !isIdempotent(call) && typeof globalThis.crypto?.randomUUID === 'function'
    ? { ...withIdempotencyKey(call), isKeyedForBreaks: true }
    : call;

const transientStatuses: ReadonlySet<number> = new Set([408, 429, 502, 503, 504]);

/** Whether the same call may succeed later: the connection failed, or the status is one such as 503. */
export const isTransient = (error: unknown): boolean =>
  error instanceof SpoolConnectionError ||
  (error instanceof SpoolProblem && transientStatuses.has(error.status));

/**
 * Whether an error is a temporary outage that a long-running call should wait out. A 501 is permanent, because it means
 * that the server does not implement the call.
 */
export const isOutage = (error: unknown): boolean =>
  isTransient(error) ||
  error instanceof SpoolTimeoutError ||
  (error instanceof SpoolProblem && error.status >= 500 && error.status !== 501);

/** Whether a route enqueues tasks. */
export const isEnqueue = (route: Route): boolean =>
  route === routes.enqueueTask || route === routes.enqueueBatch;

const unconnectedCodes: ReadonlySet<unknown> = new Set([
  'ECONNREFUSED',
  'ENOTFOUND',
  'EAI_AGAIN',
  connectTimeoutCode,
  // The same timeout in Node's `fetch`.
  'UND_ERR_CONNECT_TIMEOUT',
]);

/** Whether a call certainly had no effect: no connection was made, or Spool refused it before it read the body. */
export const hadNoEffect = (error: unknown): boolean =>
  isRecord(error) &&
  (error['code'] === 'rate_limited' || unconnectedCodes.has(error['code']) || hadNoEffect(error['cause']));

/** How often {@link repeatingBreaks} may repeat an enqueue. With 0, the enqueue needs no key. */
export const breakRepeatsOf = (options: RetryOptions | false | undefined): number =>
  options === false || options?.idempotencyKeys !== undefined ? 0 : Math.min(2, options?.retries ?? 2);

const isBreak = (error: unknown): error is SpoolConnectionError =>
  error instanceof SpoolConnectionError && !hadNoEffect(error);

/**
 * Sends a request, and repeats it at once if its connection breaks. `onRepeat` may return false to prevent that. If a
 * repeat meets an outage, this throws the break, because the later error may say that nothing was stored.
 */
export const repeatingBreaks = async (
  send: () => Promise<unknown>,
  onRepeat: (error: unknown, failures: number) => boolean,
): Promise<unknown> => {
  let earlier: SpoolConnectionError | null = null;
  for (let failures = 1; ; failures += 1) {
    try {
      return await send();
    } catch (error) {
      const isInconclusive = hadNoEffect(error) || (error instanceof SpoolProblem && error.status >= 500);
      if (!isBreak(error)) throw isInconclusive ? (earlier ?? error) : error;
      if (!onRepeat(error, failures)) throw error;
      earlier = error;
    }
  }
};

/** Builds a client's retry policy. Throws a RangeError if a delay option is not a valid duration. */
export const retryPolicyOf = (options: RetryOptions | false | undefined): RetryPolicy => {
  if (options === false) return () => null;
  const { retries, initialDelayMs = 100, maxDelayMs = 5_000 } = options ?? {};
  const growth = {
    initialMs: duration('initialDelayMs', fromDigits(initialDelayMs)),
    maxMs: duration('maxDelayMs', fromDigits(maxDelayMs)),
  };
  return (call, failures, error) => {
    const maxRetries = retries ?? (isEnqueue(call.route) ? Number.POSITIVE_INFINITY : 4);
    const isSafe = isIdempotent(call) || (isEnqueue(call.route) && hadNoEffect(error));
    if (failures > maxRetries || !isTransient(error) || !isSafe) return null;
    const retryAfterMs = error instanceof SpoolProblem ? error.retryAfterMs : null;
    return jitteredDelayMs(failures, growth, { random: Math.random(), retryAfterMs });
  };
};
