import { createHash } from 'node:crypto';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { type Route, routes } from '@spool/contracts';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import Negotiator from 'negotiator';
import { SpoolError } from '../spool-error.js';
import { namesEntityTag } from './preconditions.js';

const json = 'application/json';
const otherContentTypes = new Map<Route, string>([
  [routes.metrics, 'text/plain'],
  [routes.streamEvents, 'text/event-stream'],
]);

/** The content type of a route's successful responses. */
export const contentTypeOf = (route: Route): string => otherContentTypes.get(route) ?? json;

/** Probes and scrapers send headers that their operators cannot always choose. */
const isNegotiated = (route: Route): boolean =>
  contentTypeOf(route) === json && !route.path.startsWith('/health/');

/** Whether the responses of a route have an `ETag`, and may be compressed. */
export const isConditionalRead = (route: Route): boolean => route.method === 'GET' && isNegotiated(route);

/** Whether a response of this status has a `Location`. */
export const hasLocation = (status: number): boolean => status === 201 || status === 202;

const offeredTypes = [`${json}; charset=utf-8`, 'application/problem+json'];

/** Throws `not_acceptable` where `Accept` excludes JSON. The usual values are not parsed. */
export const checkAccept = (route: Route, request: FastifyRequest): void => {
  const { accept = '' } = request.headers;
  if (accept === json || accept === '*/*' || accept === '' || !isNegotiated(route)) return;
  if (new Negotiator(request).mediaType(offeredTypes) !== undefined) return;
  throw new SpoolError(
    'not_acceptable',
    `The response is ${json}: accept that, or leave the Accept header out.`,
  );
};

const compress = promisify(gzip);
/** A smaller body fits into one packet as it is. */
const leastCompressedCharacters = 1_024;

/** Weak, because it stands for the compressed and the plain body. */
const entityTagOfBody = (body: string): string =>
  `W/"${createHash('sha256').update(body).digest('base64url')}"`;

const sendRead = async (request: FastifyRequest, reply: FastifyReply, body: unknown): Promise<unknown> => {
  if (reply.statusCode !== 200 || typeof body !== 'string') return body;
  const tag = String(reply.getHeader('etag') ?? entityTagOfBody(body));
  const vary = [reply.getHeader('vary') ?? [], 'Accept-Encoding'].flat().join(', ');
  reply.headers({ etag: tag, vary });
  if (namesEntityTag(request.headers['if-none-match'], tag)) {
    reply.status(304).removeHeader('content-type');
    return request.method === 'HEAD' ? body : null;
  }
  if (body.length < leastCompressedCharacters) return body;
  if (new Negotiator(request).encoding(['gzip', 'identity']) !== 'gzip') return body;
  reply.header('content-encoding', 'gzip');
  return await compress(body);
};

const memberOf = (source: unknown, name: string): unknown =>
  typeof source === 'object' && source !== null ? Reflect.get(source, name) : undefined;

const locationOf = ({ method, path, location }: Route, params: unknown, body: unknown): string =>
  (location ?? (method === 'POST' ? `${path}/:id` : path)).replaceAll(/:(\w+)/g, (_, name: string) =>
    encodeURIComponent(String(memberOf(params, name) ?? memberOf(body, name))),
  );

/**
 * Adds `Location` to creations, and `ETag`, 304 and compression to reads. The hooks belong to these routes alone, so the
 * calls of workers pass none of them (ADR 41).
 */
export const useResponseHeaders = (server: FastifyInstance): void => {
  server.addHook('onRoute', (options) => {
    const route = options.config?.spoolRoute;
    if (route === undefined) return;
    if (isConditionalRead(route)) options.onSend = [sendRead, options.onSend ?? []].flat();
    if (!Object.keys(route.responses).map(Number).some(hasLocation)) return;
    options.preSerialization = (request, reply, body, done) => {
      if (hasLocation(reply.statusCode)) reply.header('location', locationOf(route, request.params, body));
      done(null, body);
    };
  });
};
