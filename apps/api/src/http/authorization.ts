import { routes } from '@spool/contracts';
import type { FastifyReply, FastifyRequest, RouteOptions } from 'fastify';
import { authorize } from '../shared/caller.js';
import { SpoolError } from '../shared/spool-error.js';
import type { AccessControl } from './access-control.js';
import type { LastKnownCallers } from './last-known-callers.js';
import { RateLimits } from './rate-limits.js';
import { checkAccept } from './responses.js';

/** The services that authenticate callers and limit their request rates. */
export interface AccessParts {
  readonly access: AccessControl;
  readonly lastKnownCallers: LastKnownCallers;
  readonly rates: RateLimits;
}

/**
 * Authenticates the caller, and checks its rate limit and permission. This runs before the body is read, so an
 * unauthenticated caller's body is never parsed.
 */
export const checkAccess = async (
  parts: AccessParts,
  request: FastifyRequest,
  reply: FastifyReply,
): Promise<void> => {
  const route = request.routeOptions.config.spoolRoute;
  if (route === undefined)
    throw new SpoolError('forbidden', 'This route names no permission, so no caller has it.');
  if (route.permission === 'public') return checkAccept(route, request);
  const isScrape = route.path === routes.metrics.path;
  request.caller = await (isScrape ? parts.lastKnownCallers : parts.access).authenticate(request);
  request.load?.assign(request.caller.name);
  parts.rates.admitCaller(request.caller, route, reply);
  authorize(route, request.caller, request.params);
  checkAccept(route, request);
};

/** Throws when a route is registered without a permission, so that no unprotected route can exist. */
export const requirePermission = (options: RouteOptions): void => {
  if (options.config?.spoolRoute !== undefined) return;
  throw new Error(`${String(options.method)} ${options.url} names no permission: serve it with @Serves.`);
};
