/** Whether one item may be the cause of a failed request. Merged enqueues, the worker and the outbox share these rules. */
import { isUnexpectedAnswer, SpoolConnectionError, SpoolProblem, SpoolTimeoutError } from './errors.js';
import { hadNoEffect } from './retry.js';

/** These concern the caller or the moment. */
const generalStatuses: ReadonlySet<number> = new Set([401, 408, 429]);

/** Whether Spool or a gateway has refused a request. It has stored nothing, and its items go again one by one. */
export const isRefusal = (error: unknown): boolean =>
  error instanceof SpoolProblem &&
  error.status >= 400 &&
  error.status < 500 &&
  !generalStatuses.has(error.status);

/** Whether a gateway may have stopped a request. A firewall can give a body any status, or cut its connection. */
export const mayBeFromGateway = (error: unknown): boolean =>
  isUnexpectedAnswer(error) || (error instanceof SpoolConnectionError && !hadNoEffect(error));

/** Whether the body may be the cause of an error that keeps coming back. Only what is safe to repeat may be split. */
export const mayConcernBody = (error: unknown): boolean =>
  isRefusal(error) ||
  mayBeFromGateway(error) ||
  error instanceof SpoolTimeoutError ||
  (error instanceof SpoolProblem && error.status >= 500);
