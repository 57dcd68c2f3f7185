/**
 * Handles a failed request that carried settlements. After an outage, all requests are delayed. If the request was
 * refused for its content, only the settlement at fault is delayed.
 */
import { SpoolProblem } from '../errors.js';
import { isRefusal, mayConcernBody } from '../refusals.js';
import { boundedRetryAfterMs, wait } from '../retry.js';
import type { Backoff } from './backoff.js';
import { errorOf } from './errors.js';
import type { WorkerEmitter } from './events.js';
import { FailedSendings } from './failed-sendings.js';
import type { HeldTask } from './held-task.js';
import type { Leases } from './leases.js';
import type { WorkerSettings } from './options.js';
import type { Settlement } from './settlement.js';
import { substitutesOf } from './substitutes.js';

export interface BatchParts {
  readonly settings: WorkerSettings;
  readonly leases: Leases;
  readonly events: WorkerEmitter;
  readonly backoff: Backoff;
  /** Fires when the worker has ended, and aborts the calls that settle. */
  readonly ended: AbortSignal;
  /** Asks for a turn of the worker's loop. */
  readonly schedule: () => void;
}

/** Whether the request itself is invalid, so that sending it again would fail too. */
export const isInvalidRequest = (error: unknown): boolean =>
  error instanceof SpoolProblem && (error.code === 'validation_failed' || error.code === 'payload_too_large');

const unusedId = String(Number.MAX_SAFE_INTEGER);
/**
 * The body of a test request, which completes a task that does not exist. It takes the same path to the database as a
 * real completion, and changes nothing.
 */
const probe = { complete: [{ id: unusedId, leaseToken: unusedId }], fail: [] };
const probeTimeoutMs = 2_000;
const firstDelayMs = 100;
const maxDelayMs = 2_000;

/**
 * Whether an exchange failed because of its settlements rather than an outage. If the error is ambiguous, this sends
 * probe requests, and blames the settlements if the probes succeed.
 */
export const failedForBody = async (
  sent: readonly HeldTask[],
  error: unknown,
  { settings: { client, queue }, ended }: BatchParts,
): Promise<boolean> => {
  if (sent.length === 0 || !mayConcernBody(error)) return false;
  if (isInvalidRequest(error) || (isRefusal(error) && sent.length > 1)) return true;
  const failures = Math.max(...sent.map(({ failedSendings }) => failedSendings?.count ?? 0));
  if (failures === 0 && !isRefusal(error)) return false;
  try {
    // Send one or two probes in turn. With a fixed number, a round-robin balancer could send every real request to one
    // broken replica, and every probe to a healthy one.
    for (let left = 1 + (failures % 2); left > 0; left -= 1)
      await client.tasks.exchange(queue, probe, { signal: ended, timeoutMs: probeTimeoutMs });
    return true;
  } catch {
    return false;
  }
};

const substituteFor = (failed: FailedSendings, error: unknown) => {
  const substitute = substitutesOf(failed.original, error)[failed.substituteIndex];
  if (substitute === undefined) failed.returnToOriginal();
  return substitute;
};

const delay = async (
  held: HeldTask,
  failed: FailedSendings,
  error: unknown,
  parts: BatchParts,
): Promise<void> => {
  const delayMs = Math.min(maxDelayMs, firstDelayMs * 2 ** (failed.blames - 1)) + boundedRetryAfterMs(error);
  failed.isDelayed = true;
  // A reservation gets no keepalives, so shorten the delay to fit all retries within its lease.
  await wait(held.reservation === null ? delayMs : Math.min(delayMs, held.timeoutMs / 16), parts.ended);
  failed.isDelayed = false;
  parts.schedule();
};

/** Keeps a settlement for a later request. */
export const keep = (held: HeldTask, { leases }: BatchParts): void => {
  held.keep();
  leases.watchUntil(held.lapsesAtMs);
};

/** Permanently replaces a completion with a failure. */
export const failInstead = (held: HeldTask, failure: Settlement, parts: BatchParts): void => {
  if (held.stage !== 'sending' || failure.kind !== 'fail') return;
  held.replaceSettlement(failure);
  held.failedSendings = null;
  keep(held, parts);
  parts.events.emit('failed', { task: held.task, error: errorOf(failure.thrown), durationMs: held.runMs });
};

/** Queues settlements again after a failed request, whose effect is unknown. */
export const resend = (
  sent: readonly HeldTask[],
  { error, isForBody }: { readonly error: unknown; readonly isForBody: boolean },
  parts: BatchParts,
): void => {
  if (parts.ended.aborted) return;
  const isAlone = sent.length === 1;
  const isBlamed = isForBody && isAlone;
  const isSplit = isForBody && sent.some(({ isSentAlone }) => !isSentAlone);
  if (!isBlamed && !isSplit) parts.backoff.recordFailure(error);
  for (const held of sent) {
    if (held.settlement === null) continue;
    const failed = (held.failedSendings ??= new FailedSendings(held.settlement, held.leaseEndsAtMs));
    failed.add(error, isBlamed, held.leaseEndsAtMs);
    const substitute = failed.substituteIndex < 0 ? undefined : substituteFor(failed, error);
    // Replace a completion with a failure permanently only if the request was refused. Any other error may be an outage
    // that affects only writes, so the completion could still succeed.
    if (isRefusal(error) && substitute?.kind === 'fail' && failed.original.kind === 'complete')
      failInstead(held, substitute, parts);
    else held.replaceSettlement(substitute ?? failed.original);
    if (isForBody || isRefusal(error)) held.isolate();
    keep(held, parts);
    if (held.reservation === null && isAlone && isInvalidRequest(error)) parts.leases.lose(held, 'refused');
    else if (substitute !== undefined) continue;
    else if (held.reservation === null && failed.isHopeless) parts.leases.lose(held, 'lapsed');
    else if (isBlamed) void delay(held, failed, error, parts);
  }
  parts.events.reportError(error, 'settling');
};
