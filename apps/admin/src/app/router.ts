import type { QueryClient } from '@tanstack/react-query';
import {
  createRootRouteWithContext,
  createRoute,
  createRouter,
  lazyRouteComponent,
  redirect,
} from '@tanstack/react-router';
import { isSignedOut } from '../api/signed-out.js';
import { finishProviderSignIn, sessionQuery, signInWaysQuery } from '../api/session.js';
import * as search from '../features/addresses/search.js';
import { basePath } from '../ui/base-path.js';
import { AppLayout, ErrorPage, LoadingPage, NotFoundPage, PageLoadError, Root } from './layout/layout.js';

/**
 * A page whose code is loaded on navigation. The router's default reaction to missing code is to reload the window at
 * once, which ends in the browser's error page while the service restarts.
 */
const lazyPage: typeof lazyRouteComponent = (load, name) =>
  lazyRouteComponent(
    () =>
      load().catch((cause: unknown) => {
        throw new PageLoadError('This page could not be loaded.', { cause });
      }),
    name,
  );

const rootRoute = createRootRouteWithContext<{ readonly queryClient: QueryClient }>()({
  component: Root,
  errorComponent: ErrorPage,
});

/** The parent of the pages for operators. It redirects to the sign-in when nobody is signed in. */
const consoleRoute = createRoute({
  getParentRoute: () => rootRoute,
  id: 'console',
  component: AppLayout,
  errorComponent: ErrorPage,
  beforeLoad: async ({ context, location }) => {
    try {
      await context.queryClient.ensureQueryData(sessionQuery);
    } catch (error) {
      if (isSignedOut(error)) redirect({ to: '/sign-in', search: { from: location.href }, throw: true });
      throw error;
    }
  },
});

const signInRoute = createRoute({
  getParentRoute: () => rootRoute,
  path: '/sign-in',
  validateSearch: search.signInSearch,
  loader: ({ context }) => context.queryClient.ensureQueryData(signInWaysQuery),
  component: lazyPage(() => import('../pages/sign-in/sign-in-page.js'), 'SignInPage'),
});

/** The identity provider redirects the browser here. The search is its response and is passed on unchanged. */
const providerResponseRoute = createRoute({
  getParentRoute: () => rootRoute,
  path: '/sign-in/answer',
  loader: async ({ context }) => ({
    ways: await context.queryClient.ensureQueryData(signInWaysQuery),
    ...(await finishProviderSignIn(context.queryClient, globalThis.location.search)),
  }),
  component: lazyPage(() => import('../pages/sign-in/sign-in-page.js'), 'ProviderResponsePage'),
});

const overviewRoute = createRoute({
  getParentRoute: () => consoleRoute,
  path: '/',
  component: lazyPage(() => import('../pages/overview/overview-page.js'), 'OverviewPage'),
});

const queuesRoute = createRoute({
  getParentRoute: () => consoleRoute,
  path: '/queues',
  validateSearch: search.queuesSearch,
  component: lazyPage(() => import('../pages/queues/queues-page.js'), 'QueuesPage'),
});

const queueRoute = createRoute({
  getParentRoute: () => consoleRoute,
  path: '/queues/$queue',
  validateSearch: search.queueSearch,
  component: lazyPage(() => import('../pages/queues/queue-page.js'), 'QueuePage'),
});

const tasksRoute = createRoute({
  getParentRoute: () => consoleRoute,
  path: '/tasks',
  validateSearch: search.tasksSearch,
  component: lazyPage(() => import('../pages/tasks/tasks-page.js'), 'TasksPage'),
});

const taskRoute = createRoute({
  getParentRoute: () => consoleRoute,
  path: '/tasks/$taskId',
  validateSearch: search.taskSearch,
  component: lazyPage(() => import('../pages/tasks/task-page.js'), 'TaskPage'),
});

const threadsRoute = createRoute({
  getParentRoute: () => consoleRoute,
  path: '/threads',
  validateSearch: search.threadsSearch,
  component: lazyPage(() => import('../pages/threads/threads-page.js'), 'ThreadsPage'),
});

/** One thread. The id is in the search: no path can carry every id. */
const threadRoute = createRoute({
  getParentRoute: () => consoleRoute,
  path: '/threads/line',
  validateSearch: search.threadSearch,
  component: lazyPage(() => import('../pages/threads/thread-page.js'), 'ThreadPage'),
});

const limitKeysRoute = createRoute({
  getParentRoute: () => consoleRoute,
  path: '/limit-keys',
  validateSearch: search.limitKeysSearch,
  component: lazyPage(() => import('../pages/limit-keys/limit-keys-page.js'), 'LimitKeysPage'),
});

const joinsRoute = createRoute({
  getParentRoute: () => consoleRoute,
  path: '/joins',
  validateSearch: search.joinsSearch,
  component: lazyPage(() => import('../pages/joins/joins-page.js'), 'JoinsPage'),
});

const joinRoute = createRoute({
  getParentRoute: () => consoleRoute,
  path: '/joins/$joinId',
  component: lazyPage(() => import('../pages/joins/join-page.js'), 'JoinPage'),
});

const dlqRoute = createRoute({
  getParentRoute: () => consoleRoute,
  path: '/dlq',
  validateSearch: search.dlqSearch,
  component: lazyPage(() => import('../pages/dlq/dlq-page.js'), 'DlqPage'),
});

const bulkActionOptions = {
  getParentRoute: () => consoleRoute,
  validateSearch: search.bulkActionSearch,
  component: lazyPage(() => import('../pages/operations/bulk-action-page.js'), 'BulkActionPage'),
};
const dlqPlanRoute = createRoute({ ...bulkActionOptions, path: '/dlq/plan' });
const operationPlanRoute = createRoute({ ...bulkActionOptions, path: '/operations/plan' });

const operationsRoute = createRoute({
  getParentRoute: () => consoleRoute,
  path: '/operations',
  component: lazyPage(() => import('../pages/operations/operations-page.js'), 'OperationsPage'),
});

const operationRoute = createRoute({
  getParentRoute: () => consoleRoute,
  path: '/operations/$operationId',
  validateSearch: search.operationSearch,
  component: lazyPage(() => import('../pages/operations/operation-page.js'), 'OperationPage'),
});

const schedulesRoute = createRoute({
  getParentRoute: () => consoleRoute,
  path: '/schedules',
  validateSearch: search.schedulesSearch,
  component: lazyPage(() => import('../pages/schedules/schedules-page.js'), 'SchedulesPage'),
});

const scheduleRoute = createRoute({
  getParentRoute: () => consoleRoute,
  path: '/schedules/$schedule',
  validateSearch: search.queueSearch.pick({ edit: true }),
  component: lazyPage(() => import('../pages/schedules/schedule-page.js'), 'SchedulePage'),
});

const workersRoute = createRoute({
  getParentRoute: () => consoleRoute,
  path: '/workers',
  validateSearch: search.workersSearch,
  component: lazyPage(() => import('../pages/workers/workers-page.js'), 'WorkersPage'),
});

const alertsRoute = createRoute({
  getParentRoute: () => consoleRoute,
  path: '/alerts',
  validateSearch: search.alertsSearch,
  component: lazyPage(() => import('../pages/alerts/alerts-page.js'), 'AlertsPage'),
});

const activityRoute = createRoute({
  getParentRoute: () => consoleRoute,
  path: '/activity',
  component: lazyPage(() => import('../pages/activity/activity-page.js'), 'ActivityPage'),
});

const auditRoute = createRoute({
  getParentRoute: () => consoleRoute,
  path: '/audit',
  validateSearch: search.auditSearch,
  component: lazyPage(() => import('../pages/audit/audit-page.js'), 'AuditPage'),
});

const settingsRoute = createRoute({
  getParentRoute: () => consoleRoute,
  path: '/settings',
  validateSearch: search.settingsSearch,
  component: lazyPage(() => import('../pages/settings/settings-page.js'), 'SettingsPage'),
});

const unknownRoute = createRoute({ getParentRoute: () => consoleRoute, path: '$', component: NotFoundPage });

const routeTree = rootRoute.addChildren([
  signInRoute,
  providerResponseRoute,
  consoleRoute.addChildren([
    overviewRoute,
    queuesRoute,
    queueRoute,
    tasksRoute,
    taskRoute,
    threadsRoute,
    threadRoute,
    limitKeysRoute,
    joinsRoute,
    joinRoute,
    dlqRoute,
    dlqPlanRoute,
    operationPlanRoute,
    operationsRoute,
    operationRoute,
    schedulesRoute,
    scheduleRoute,
    workersRoute,
    alertsRoute,
    activityRoute,
    auditRoute,
    settingsRoute,
    unknownRoute,
  ]),
]);

/** Creates the router of all pages. */
export const createAppRouter = (queryClient: QueryClient) =>
  createRouter({
    routeTree,
    basepath: `${basePath}/`,
    parseSearch: search.parseSearch,
    stringifySearch: search.stringifySearch,
    context: { queryClient },
    defaultPreload: 'intent',
    scrollRestoration: true,
    // Replaces the page only, so that the layout stays.
    defaultErrorComponent: ErrorPage,
    // The page before is not shown under the address of the next one.
    defaultPendingComponent: LoadingPage,
    defaultPendingMs: 150,
    defaultPendingMinMs: 0,
  });

declare module '@tanstack/react-router' {
  interface Register {
    router: ReturnType<typeof createAppRouter>;
  }
}
