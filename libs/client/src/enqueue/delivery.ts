import { routes } from '@spool/contracts';
import { SpoolConnectionError, SpoolProblem } from '../errors.js';
import { standInOf } from '../json-text.js';
import { isRefusal, mayConcernBody } from '../refusals.js';
import { hadNoEffect, wait } from '../retry.js';
import type { Transport } from '../transport.js';
import type { PendingCall } from './pending-call.js';

/**
 * After this many failures that a single task may have caused, a batch is split into separate calls. This applies only
 * to batches with dedup keys, which are safe to resend.
 */
const failuresBeforeSplit = 3;

/**
 * Whether one task may have caused the error. `unavailable` is excluded, because splitting would only add to the load.
 */
const mayConcernOneTask = (error: unknown): boolean =>
  mayConcernBody(error) && !(error instanceof SpoolProblem && error.code === 'unavailable');

const separate = (calls: readonly PendingCall[]): readonly PendingCall[] => {
  for (const call of calls) call.isSeparated = true;
  return calls;
};

/** Gives each call its own error object, because callers add properties to their errors. */
const copyOf = (error: unknown): unknown => {
  if (error instanceof SpoolProblem) return new SpoolProblem(error);
  if (error instanceof SpoolConnectionError)
    return new SpoolConnectionError(error.message, { cause: error.cause });
  return error;
};

const rejectAll = (calls: readonly PendingCall[], error: unknown): [] => {
  for (const call of calls) call.reject(call.deadline.aborted ? call.deadline.reason : copyOf(error));
  return [];
};

const isInvalid = ({ task }: PendingCall): boolean => {
  try {
    return !routes.enqueueTask.body.safeParse(standInOf({ ...task, roundedIssue: null })).success;
  } catch {
    return true;
  }
};

/**
 * Rejects the calls of a refused batch, or returns them to be sent separately. `doubt` is the error of an earlier
 * attempt that may have stored the batch, or null if there was none.
 */
const afterRefusal = (
  calls: readonly PendingCall[],
  refusal: SpoolProblem,
  doubt: unknown,
): readonly PendingCall[] => {
  // Sending the calls separately cannot help, because a full queue accepts only duplicates. No earlier attempt has
  // stored the batch either, because Spool would then have replayed its first response.
  if (refusal.code === 'queue_full' && !calls.some(({ task }) => task.hasDedupKey))
    return rejectAll(calls, refusal);
  // Sending again is safe if every task has a dedup key. It is also safe if a task is invalid, because then no earlier
  // attempt can have stored the batch.
  const isSafe = doubt === null || calls.every(({ task }) => task.hasDedupKey) || calls.some(isInvalid);
  if (!isSafe) {
    const isAboutAll = refusal.code === 'forbidden' || refusal.code === 'queue_not_found';
    return rejectAll(calls, isAboutAll ? refusal : doubt);
  }
  return separate(calls);
};

const deliverBatch = async (
  transport: Transport,
  queue: string,
  calls: readonly PendingCall[],
  { deadline, task: { hasDedupKey, isExact } }: PendingCall,
): Promise<readonly PendingCall[]> => {
  let doubt: unknown = null;
  let failures = 0;
  let pause: Promise<void> | undefined;
  const mayRetry = (error: unknown, delayMs: number): boolean => {
    if (!hadNoEffect(error)) doubt ??= error;
    const late = calls.filter((call) => !call.deadline.hasTimeFor(delayMs));
    rejectAll(late, error);
    if (hasDedupKey && mayConcernOneTask(error)) failures += 1;
    if (failures === failuresBeforeSplit) separate(calls);
    // A call that was rejected as having no effect must not be stored later, so the batch is rebuilt without it. But if
    // an attempt may have had an effect, the retry must keep the same body for its idempotency key.
    else if (late.length === 0 || doubt !== null) return true;
    pause = wait(delayMs, undefined);
    return false;
  };
  const text = `{"tasks":[${calls.map(({ task }) => task.text).join(',')}]}`;
  try {
    const body = { text, isExact, count: calls.length, hasDedupKeys: hasDedupKey };
    const { tasks } = await transport.enqueue(routes.enqueueBatch, queue, body, { deadline, mayRetry });
    for (const [index, task] of tasks.entries()) calls[index]?.resolve(task);
    return [];
  } catch (error) {
    if (pause !== undefined) return await pause.then(() => calls);
    if (error instanceof SpoolProblem && isRefusal(error)) return afterRefusal(calls, error, doubt);
    // A batch with a `Retry-After` is not split, because the separate calls would be sent without that delay.
    const isSplit =
      hasDedupKey && error instanceof SpoolProblem && mayConcernOneTask(error) && error.retryAfterMs === null;
    return isSplit ? separate(calls) : rejectAll(calls, error);
  }
};

/**
 * Sends calls as one request with retries, and settles them. Returns the calls that must be sent again. Never rejects.
 */
export const deliver = async (
  transport: Transport,
  queue: string,
  calls: readonly PendingCall[],
): Promise<readonly PendingCall[]> => {
  // Merged calls have the same timeout, so the last call has the latest deadline.
  const last = calls.at(-1);
  if (last === undefined) return [];
  if (calls.length > 1) return await deliverBatch(transport, queue, calls, last);
  const { task, deadline, headers } = last;
  const body = { text: task.text, isExact: task.isExact, count: 1, hasDedupKeys: task.hasDedupKey };
  try {
    last.resolve(await transport.enqueue(routes.enqueueTask, queue, body, { deadline, headers }));
  } catch (error) {
    last.reject(error);
  }
  return [];
};
