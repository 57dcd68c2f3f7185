import type { FastifyReply, FastifyRequest } from 'fastify';
import { isWaitingRoute, type RoutedRequest } from './load-class.js';

/** The request fields that are needed for logging. */
interface LoggedRequest
  extends
    RoutedRequest,
    Pick<FastifyRequest, 'id' | 'method' | 'caller'>,
    Partial<Pick<FastifyRequest, 'span'>> {
  readonly log: Record<'debug' | 'info' | 'warn', (fields: object, text: string) => void> & {
    readonly level: string;
  };
}

const forbidden = 403;

const lineOf = (isSlow: boolean, status: number): readonly ['debug' | 'info' | 'warn', string] => {
  if (isSlow) return ['warn', 'A request was slow'];
  if (status === forbidden) return ['info', 'A caller lacked a permission'];
  return ['debug', 'A request ended'];
};

/** Logs a response at level `warn` if it was slow, `info` if it was a 403, and `debug` otherwise. */
export const logResponse = (
  request: LoggedRequest,
  reply: Pick<FastifyReply, 'statusCode' | 'elapsedTime'>,
  slowMs: number,
): void => {
  const ms = Math.round(reply.elapsedTime);
  const isSlow = ms >= slowMs && !isWaitingRoute(request);
  const [level, message] = lineOf(isSlow, reply.statusCode);
  if (level === 'debug' && request.log.level !== 'debug' && request.log.level !== 'trace') return;
  const route = request.routeOptions.config.spoolRoute?.path ?? null;
  const traceId = request.span?.context.traceId;
  const fields = {
    requestId: request.id,
    method: request.method,
    // Without the query, which may contain secrets such as the code of a sign-in.
    path: request.url.split('?', 1)[0],
    route,
    status: reply.statusCode,
    ms,
    caller: request.caller?.name ?? null,
    ...(traceId === undefined ? {} : { traceId }),
  };
  request.log[level](fields, message);
};
