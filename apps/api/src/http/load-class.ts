import { type Route, routes } from '@spool/contracts';
import type { FastifyRequest } from 'fastify';

/**
 * The classes of request for load shedding. Each class has its own limit on open requests. This keeps idle long polls
 * from crowding out producers, and keeps other traffic from crowding out health checks and sign-ins.
 */
export type LoadClass = 'settling' | 'waiting' | 'public' | 'health' | 'other';

const settlingRoutes = new Set<Route>([
  routes.exchange,
  routes.keepaliveTask,
  routes.keepaliveTasks,
  routes.completeTask,
  routes.completeTasks,
  routes.failTask,
  routes.failTasks,
  routes.releaseTask,
  routes.pauseLimitKeyOfTask,
  routes.releaseTasks,
  routes.cancelDequeues,
]);

/** Whether a request reads a task with `waitMs`. It checks the raw URL, because the query is not validated yet. */
export const isWaitingRead = (route: Route | undefined, url: string): boolean =>
  route === routes.getTask && url.includes('waitMs=');

export const healthRoutes = new Set<Route | undefined>([routes.live, routes.ready]);

export const loadClassOf = (route: Route | undefined): LoadClass => {
  if (route === undefined) return 'other';
  if (route === routes.dequeue || route === routes.streamEvents) return 'waiting';
  if (healthRoutes.has(route)) return 'health';
  if (route.permission === 'public') return 'public';
  return settlingRoutes.has(route) ? 'settling' : 'other';
};

/** Routes that are expected to take a long time: long polls and streams. */
const waitingRoutes = new Set<Route | undefined>([
  routes.dequeue,
  routes.exchange,
  routes.streamEvents,
  routes.exportDeadTasks,
]);

/** The parts of a request that identify its route. */
export interface RoutedRequest extends Pick<FastifyRequest, 'url'> {
  readonly routeOptions: { readonly config: { readonly spoolRoute?: Route } };
}

/** Whether a request may be a long poll or a stream. */
export const isWaitingRoute = ({ routeOptions: { config }, url }: RoutedRequest): boolean =>
  waitingRoutes.has(config.spoolRoute) || isWaitingRead(config.spoolRoute, url);
