/**
 * Rules that decide whether a single item may have caused a batch request to fail. Merged enqueues, the worker and the
 * outbox all use them.
 */
import { isUnexpectedAnswer, SpoolConnectionError, SpoolProblem, SpoolTimeoutError } from './errors.js';
import { hadNoEffect } from './retry.js';

/** A response with one of these statuses is about the caller or the timing, and never about an item of the request. */
const generalStatuses: ReadonlySet<number> = new Set([401, 408, 429]);

/** Whether Spool or a gateway has refused a request. Nothing was stored, so its items can be sent again one by one. */
export const isRefusal = (error: unknown): boolean =>
  error instanceof SpoolProblem &&
  error.status >= 400 &&
  error.status < 500 &&
  !generalStatuses.has(error.status);

/** Whether a gateway may have stopped a request. A firewall that rejects a body can send any status, or disconnect. */
export const mayBeFromGateway = (error: unknown): boolean =>
  isUnexpectedAnswer(error) || (error instanceof SpoolConnectionError && !hadNoEffect(error));

/**
 * Whether the request body could be the cause of an error. Spool may still have applied the request, so the caller may
 * resend its items separately only if they are safe to repeat.
 */
export const mayConcernBody = (error: unknown): boolean =>
  isRefusal(error) ||
  mayBeFromGateway(error) ||
  error instanceof SpoolTimeoutError ||
  (error instanceof SpoolProblem && error.status >= 500);
