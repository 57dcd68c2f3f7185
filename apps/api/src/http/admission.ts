import { exactNumbers, numbersHeader, type Route, routes } from '@spool/contracts';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import type { Caller } from '../shared/caller.js';
import { endOfTurn } from '../shared/end-of-turn.js';
import type { Shutdown } from '../shared/shutdown.js';
import { unavailable } from '../shared/spool-error.js';
import type { Metrics } from '../telemetry/metrics.js';
import { type AccessParts, checkAccess, requirePermission } from './authorization.js';
import { addressGroupOf, clientAddressOf } from './client-address.js';
import { writeJson } from './json.js';
import { healthRoutes, isWaitingRead, isWaitingRoute, loadClassOf } from './load-class.js';
import { type LoadShare, LoadShedder } from './load-shedder.js';
import { asksForExactNumbers } from './numbers-header.js';
import type { Redaction } from './redaction.js';
import { logResponse } from './request-log.js';
import { checkHead, type OpenConnections, type OpenResponse } from './server.js';
import type { UnknownRoutes } from './unknown-routes.js';

declare module 'fastify' {
  interface FastifyRequest {
    /** The address of the client, in canonical form. */
    address: string;
    /** The caller of the request; null in public routes. */
    caller: Caller | null;
    /** The response to the request; null before it is admitted. */
    openResponse: OpenResponse | null;
    /** The load shedder's record of this request; null before the request is admitted. */
    load: LoadShare | null;
  }
}

/** The services and settings that the HTTP server's hooks depend on. */
export interface HookParts extends AccessParts {
  readonly connections: OpenConnections;
  readonly load: LoadShedder;
  readonly redaction: Redaction;
  readonly metrics: Metrics;
  readonly shutdown: Shutdown;
  readonly unknownRoutes: UnknownRoutes;
  /** The duration at which a response counts as slow. */
  readonly slowRequestMs: number;
}

/**
 * Refuses a request with `unavailable` once the replica has stopped. A replica that stopped because it is too old for
 * its database still serves health checks and metrics.
 */
const refuseAfterStop = ({ retiredBy }: Shutdown, route: Route | undefined): void => {
  if (retiredBy === null) throw unavailable('This replica is stopping: try again.');
  if (!healthRoutes.has(route) && route !== routes.metrics)
    throw unavailable('This replica is too old for its database: try another, or start a newer version.');
};

/** Admits or rejects a request. An admitted request counts towards the load until its response ends. */
const admit = (parts: HookParts, request: FastifyRequest, reply: FastifyReply): void => {
  reply.header('x-request-id', request.id);
  if (asksForExactNumbers(request.headers)) reply.header(numbersHeader, exactNumbers);
  const route = request.routeOptions.config.spoolRoute;
  if (parts.shutdown.signal.aborted) {
    reply.header('connection', 'close');
    refuseAfterStop(parts.shutdown, route);
  }
  checkHead(request.raw);
  const open = parts.connections.responseTo(request.raw, reply.raw);
  request.openResponse = open;
  request.address = clientAddressOf(request);
  parts.rates.admitAddress(request.address, route, reply);
  const loadClass = isWaitingRead(route, request.url) ? 'waiting' : loadClassOf(route);
  const share = parts.load.admit(loadClass, addressGroupOf(request.address));
  request.load = share;
  open.onEnd(() => share.end());
};

/** The response to an admitted request. */
export const openResponseOf = ({ openResponse }: FastifyRequest): OpenResponse => {
  if (openResponse === null) throw new Error('This request was not admitted.');
  return openResponse;
};

const recordResponse = (parts: HookParts, request: FastifyRequest, reply: FastifyReply): void => {
  const route = request.routeOptions.config.spoolRoute?.path ?? 'other';
  const status = String(reply.statusCode);
  parts.metrics.requestEnded({ method: request.method, route, status }, reply.elapsedTime / 1_000);
  logResponse(request, reply, parts.slowRequestMs);
};

/** Adds the hooks that every request passes: admission, access, headers, metrics and the log. */
export const useHooks = (server: FastifyInstance, parts: HookParts): void => {
  server.decorateRequest('address', '');
  server.decorateRequest('caller', null);
  server.decorateRequest('openResponse', null);
  server.decorateRequest('load', null);
  const redact = (text: string): string => parts.redaction.redact(text);
  server.setReplySerializer((body: unknown) => writeJson(body, redact));
  server.addHook('onRoute', requirePermission);
  server.addHook('onRequest', async (request, reply) => {
    admit(parts, request, reply);
    // Wait for the other requests in this turn of the event loop. Running each step for all of them together makes
    // better use of the CPU caches. It also gives a small body time to arrive.
    await endOfTurn();
    // With HTTP pipelining, a response cannot be sent before the earlier responses on its connection. A long poll waits
    // for those here, so that it does not claim a task that it cannot deliver yet.
    if (isWaitingRoute(request)) await openResponseOf(request).turn();
    if (!request.is404) {
      await checkAccess(parts, request, reply);
      return undefined;
    }
    await parts.unknownRoutes.respond(request, reply);
    return reply;
  });
  server.addHook('onSend', (request, reply, _body, done) => {
    if (request.caller !== null && !reply.hasHeader('cache-control'))
      reply.header('cache-control', 'no-store');
    if (parts.shutdown.draining.aborted) reply.header('connection', 'close');
    done();
  });
  server.addHook('onResponse', (request, reply, done) => {
    recordResponse(parts, request, reply);
    done();
  });
};
