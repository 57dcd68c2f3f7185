import { routes } from '@spool/contracts';
import { SpoolConnectionError, SpoolProblem } from '../errors.js';
import { standInOf } from '../json-text.js';
import { isRefusal, mayConcernBody } from '../refusals.js';
import { hadNoEffect, wait } from '../retry.js';
import type { Transport } from '../transport.js';
import type { PendingCall } from './pending-call.js';

/**
 * How often a batch may fail before its tasks are sent one by one. Only errors that a single task could have caused
 * count. This applies only to batches with dedup keys, which are safe to resend.
 */
const failuresBeforeSplit = 3;

/**
 * Whether a single task may have caused a batch's error, so that splitting the batch could help. False for
 * `unavailable`, because more requests would only add to Spool's load.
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
  // A full queue accepts only duplicates of existing tasks, so without dedup keys, separate calls would fail too. The
  // refusal also shows that no earlier attempt stored the batch: Spool would have recognised the idempotency key and
  // repeated its first response.
  if (refusal.code === 'queue_full' && !calls.some(({ task }) => task.hasDedupKey))
    return rejectAll(calls, refusal);
  // Resending the calls separately must not create duplicates. It is safe if no earlier attempt can have stored the
  // batch, or if every task has a dedup key. It is also safe if a task is invalid, because Spool then refused every
  // attempt.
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
    // Retry the same batch if no call ran out of time. Also do so if an attempt may have stored the batch, because the
    // idempotency key requires the same body. Otherwise rebuild the batch without the `late` calls: their errors say
    // that nothing was stored, so their tasks must not be stored later.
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
    // Do not split the batch if the error has a `Retry-After`, because the separate calls would ignore that delay.
    const isSplit =
      hasDedupKey && error instanceof SpoolProblem && mayConcernOneTask(error) && error.retryAfterMs === null;
    return isSplit ? separate(calls) : rejectAll(calls, error);
  }
};

/**
 * Sends enqueue calls as one request, with retries, and resolves or rejects each call. Returns any calls that must be
 * sent again instead. The returned promise never rejects.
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
