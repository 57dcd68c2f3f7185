import { isLive, limits, routes } from '@spool/contracts';
import { duration, fromDigits } from './durations.js';
import { isUnexpectedAnswer, SpoolTimeoutError } from './errors.js';
import { isRecord } from './json.js';
import { boundedRetryAfterMs, isOutage, jitteredDelayMs, wait } from './retry.js';
import type { AnswerOf, CallOptions, Transport } from './transport.js';

/**
 * The pause between two long polls for a task. It prevents a busy loop, because a replica that is shutting down answers
 * a long poll at once.
 */
const betweenWaitsMs = 100;
const outageDelays = { initialMs: 100, maxMs: 2_000 };

/**
 * If `work` rejects, adds `taskId` to the error, so that the caller knows that the task need not be enqueued again. A
 * signal's abort reason is left unchanged, because many calls may share that object.
 */
export const namingTask = <Result>(
  id: string,
  work: Promise<Result>,
  signal?: AbortSignal,
): Promise<Result> =>
  work.catch((error: unknown) => {
    if (isRecord(error) && error !== signal?.reason) Reflect.set(error, 'taskId', id);
    throw error;
  });

/**
 * Whether a response looks like a gateway's maintenance page or 404, sent while no replica is available. A wrong URL
 * gives the same responses.
 */
const isPlaceholder = (error: unknown): boolean =>
  isUnexpectedAnswer(error) && (error.status < 400 || error.status === 404);

/** Polls a task until it has ended, and retries during outages. */
export const waitForEnd = async (
  transport: Transport,
  id: string,
  { timeoutMs: given = Number.POSITIVE_INFINITY, ...options }: CallOptions,
): Promise<AnswerOf<typeof routes.getTask>> => {
  const timeoutMs = duration('timeoutMs', fromDigits(given));
  const endsAtMs = performance.now() + timeoutMs;
  const msLeft = (): number => Math.max(0, Math.ceil(endsAtMs - performance.now()));
  const request = { params: { id }, query: { waitMs: String(limits.waitMs) } };
  const longestCallMs = transport.timeoutWithWait(limits.waitMs, {});
  let failures = 0;
  let cause: unknown;
  for (let leftMs = timeoutMs; leftMs > 0; leftMs = msLeft()) {
    let delayMs = betweenWaitsMs;
    try {
      const call = { ...options, timeoutMs: Math.min(leftMs, longestCallMs) };
      const task = await transport.call(routes.getTask, request, call);
      if (!isLive(task.state)) return task;
      failures = 0;
      cause = undefined;
    } catch (error) {
      options.signal?.throwIfAborted();
      if (error instanceof SpoolTimeoutError && leftMs <= longestCallMs) break;
      if (!isOutage(error) && !(transport.hasReachedSpool && isPlaceholder(error))) throw error;
      failures += 1;
      cause = error;
      const retryAfterMs = boundedRetryAfterMs(error);
      delayMs = jitteredDelayMs(failures, outageDelays, { random: Math.random(), retryAfterMs });
    }
    await wait(Math.min(delayMs, msLeft()), options.signal);
    options.signal?.throwIfAborted();
  }
  throw Object.assign(new SpoolTimeoutError(timeoutMs, id), cause === undefined ? {} : { cause });
};
