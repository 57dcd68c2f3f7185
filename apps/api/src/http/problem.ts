import { type ArgumentsHost, Catch, type ExceptionFilter, HttpException } from '@nestjs/common';
import { type Problem, type ProblemCode, problemStatus } from '@spool/contracts';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { errorKindOf, isFailedStatement } from '../database/database-error.js';
import { SpoolError, unavailable } from '../shared/spool-error.js';
import { lingerOnClose } from './lingering-close.js';

const titles: Readonly<Record<ProblemCode, string>> = {
  validation_failed: 'The request is not valid',
  unauthenticated: 'Credentials are missing or wrong',
  forbidden: 'A right is missing',
  not_found: 'Nothing is there',
  queue_not_found: 'There is no such queue',
  task_not_found: 'There is no such task',
  thread_not_found: 'There is no such thread',
  operation_not_found: 'There is no such operation',
  join_not_found: 'There is no such join',
  schedule_not_found: 'There is no such schedule',
  method_not_allowed: 'The route has no such method',
  not_acceptable: 'The response has no acceptable type',
  request_timeout: 'The request took too long to arrive',
  lease_lost: 'The lease is lost',
  already_settled: 'The task was settled before',
  already_restarted: 'The task was restarted before',
  queue_not_empty: 'The queue is not empty',
  queue_full: 'The queue is full',
  task_not_enqueued: 'The task is not ENQUEUED',
  task_not_in_progress: 'The task is not IN_PROGRESS',
  dedup_conflict: 'The dedup key belongs to another task',
  conflict: 'The request conflicts with what is there',
  precondition_failed: 'A precondition does not hold',
  payload_too_large: 'The request is too large',
  unsupported_media_type: 'The content type is not supported',
  idempotency_key_reused: 'The idempotency key belongs to another request',
  rate_limited: 'Too many requests',
  internal_error: 'Something went wrong in the service',
  unavailable: 'The service cannot answer now',
};

const codeOfStatus: Readonly<Record<number, ProblemCode>> = {
  401: 'unauthenticated',
  403: 'forbidden',
  404: 'not_found',
  405: 'method_not_allowed',
  408: 'request_timeout',
  413: 'payload_too_large',
  415: 'unsupported_media_type',
  429: 'rate_limited',
  503: 'unavailable',
};

const detailOfCode: Partial<Readonly<Record<ProblemCode, string>>> = {
  not_found: 'There is no such route.',
  unsupported_media_type: 'Send the body as JSON, with the content type application/json.',
};

const fromHttpException = (error: HttpException): SpoolError => {
  const status = error.getStatus();
  if (status >= 500 && status !== 503) return internalError(error);
  const code = codeOfStatus[status] ?? 'validation_failed';
  return new SpoolError(code, detailOfCode[code] ?? error.message, { cause: error });
};

const internalError = (cause: unknown): SpoolError =>
  new SpoolError('internal_error', 'Something went wrong in the service; its log has the request id.', {
    cause,
  });

/** Turns anything thrown into an error with a stable code; an unexpected one is `internal_error`. */
export const asSpoolError = (error: unknown): SpoolError => {
  if (error instanceof SpoolError) return error;
  if (error instanceof HttpException) return fromHttpException(error);
  const trouble = errorKindOf(error);
  if (isFailedStatement(error) || (trouble !== 'other' && trouble !== 'duplicate-key')) {
    return unavailable('The database could not do this now: try again shortly.', error);
  }
  return internalError(error);
};

/** The problem document of an error (RFC 9457). */
export const problemOf = (error: SpoolError, requestId: string): Problem => ({
  type: `urn:spool:problem:${error.code}`,
  title: titles[error.code],
  status: problemStatus[error.code],
  code: error.code,
  detail: error.message,
  requestId,
  mayHaveTakenEffect: error.extras.mayHaveTakenEffect ?? error.code === 'internal_error',
  ...(error.extras.errors === undefined ? {} : { errors: [...error.extras.errors] }),
  ...error.extras.facts,
});

/** The headers of an error's response. */
export const problemHeaders = (error: SpoolError): Readonly<Record<string, string>> => {
  const { retryAfterSeconds, allowedMethods } = error.extras;
  const retryAfter = retryAfterSeconds ?? (error.code === 'unavailable' ? 1 : undefined);
  return {
    'content-type': 'application/problem+json; charset=utf-8',
    'cache-control': 'no-store',
    ...(error.code === 'unauthenticated' ? { 'www-authenticate': 'Bearer' } : {}),
    ...(error.code === 'request_timeout' ? { connection: 'close' } : {}),
    ...(retryAfter === undefined ? {} : { 'retry-after': String(Math.max(1, Math.ceil(retryAfter))) }),
    ...(allowedMethods === undefined ? {} : { allow: allowedMethods.join(', ') }),
  };
};

/** Responds with an error's problem document, and logs errors of the service and of the database. */
export const sendProblem = (request: FastifyRequest, reply: FastifyReply, error: unknown): void => {
  const known = asSpoolError(error);
  if (known.code === 'internal_error') {
    request.log.error(
      { requestId: request.id, err: known.cause ?? known },
      'A request failed for an unforeseen reason',
    );
  } else if (isFailedStatement(known.cause)) {
    request.log.error({ requestId: request.id, err: known.cause }, 'The database refused a statement');
  } else if (known.code === 'unavailable' && known.cause !== undefined) {
    request.log.warn({ requestId: request.id, err: known.cause }, 'A request was given up with 503');
  }
  if (reply.sent) return;
  if (!request.raw.complete && known.code !== 'request_timeout') lingerOnClose(request.raw);
  const problem = problemOf(known, request.id);
  reply.header('x-request-id', request.id).headers(problemHeaders(known));
  void reply.status(problem.status).send(JSON.stringify(problem));
};

/** Turns errors of controllers, hooks and the server into problem documents. */
@Catch()
export class ProblemFilter implements ExceptionFilter {
  catch(error: unknown, host: ArgumentsHost): void {
    const http = host.switchToHttp();
    sendProblem(http.getRequest<FastifyRequest>(), http.getResponse<FastifyReply>(), error);
  }
}
