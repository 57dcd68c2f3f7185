/** The groups in which the reference shows the routes. */
import { routes, type Route } from '@spool/contracts';
import { code, listOf } from './markdown.ts';

interface RouteGroup {
  title: string;
  slug: string;
  routes: [name: string, route: Route][];
}

/** A route belongs to the first group that matches its path without `/v1/`. The scope `work` decides before the path. */
const pathsByTitle = {
  Tasks: /^(tasks|queues\/:queue\/tasks)/,
  Workers: null,
  Queues: /^(queue|limit-keys|overrides)/,
  Threads: /^(thread|forecast)/,
  Joins: /^joins/,
  'Dead tasks': /^dead-tasks/,
  'Bulk operations': /^operations/,
  Schedules: /^schedule/,
  'Search and monitoring':
    /^(search|problems|recent-errors|workers|statistics|deploys|events|health|metrics|openapi)/,
  Alerts: /^alert/,
  'Keys, operators and the audit log': /^(api-keys|operators|audit|activity)/,
  'Sessions and saved views': /^(session|views)/,
};

const titleOf = ({ path, permission }: Route): string => {
  if (String(permission) === 'work') return 'Workers';
  const shortPath = path.replace(/^\/(v1\/)?/, '');
  const [title] = Object.entries(pathsByTitle).find(([, paths]) => paths?.test(shortPath)) ?? [];
  if (title === undefined) throw new Error(`${path} needs a group in tools/manual/route-groups.ts.`);
  return title;
};

export const routeGroups: RouteGroup[] = Object.keys(pathsByTitle).map((title) => ({
  title,
  slug: title.toLowerCase().replaceAll(/\W+/g, '-'),
  routes: Object.entries(routes).filter(([, route]) => titleOf(route) === title),
}));

export const pathOf = ({ path }: Route): string => path.replaceAll(/:(\w+)/g, '{$1}');

export const addressOf = (route: Route): string => code(`${route.method} ${pathOf(route)}`);

export const scopeOf = ({ permission, path }: Route): string => {
  // The service checks `admin` itself, because a dry run does not need it.
  if (path.endsWith('/declaration')) return '`admin` and `read`';
  if (permission === 'public') return 'none';
  return permission === 'signed-in' ? 'any' : listOf(permission.map(code));
};
