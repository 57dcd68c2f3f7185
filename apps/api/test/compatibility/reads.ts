import type { Page } from '@spool/contracts';
import { type Call, callerOf } from '@spool/test-bed/caller.js';
import type { OpenApi } from './openapi.js';
import { bodyOf, type Secrets } from './scenario.js';
import type { Tables } from './stored-database.js';

/** Reads a path with the key, or with the cookie where the path belongs to a session. */
export const readerOf = (url: string, { apiKey, cookie }: Secrets) => {
  const call: Call = callerOf(url, apiKey);
  return (path: string): Promise<unknown> =>
    bodyOf(call, 'GET', path, undefined, {
      // The audit log has the reads of secrets, with their request ids.
      'x-request-id': 'a-recorded-read',
      ...(/^\/v1\/(session|views)/.test(path) && { authorization: null, cookie }),
    });
};

const groupOf = (tables: Tables): string =>
  (tables['error_groups']?.[0]?.['error_group'] as Buffer | undefined)?.toString('hex') ?? '';

/** Every read of the API on every stored object. */
export const pathsToRead = ({ paths }: OpenApi, tables: Tables, states: readonly string[]): string[] => {
  const column = (table: string, name: string): string[] =>
    (tables[table] ?? []).map((row) => encodeURIComponent(String(row[name])));
  const queues = column('queues', 'name');
  const threads = column('threads', 'thread_id').map((id) => ({
    id,
    query: id === 'forwarded' ? 'queue=parked' : '',
  }));
  const values: Record<string, string[]> = {
    tasks: ['tasks', 'dead_tasks', 'finished_tasks'].flatMap((table) => column(table, 'id')),
    queues,
    operations: column('operations', 'id'),
    joins: column('joins', 'id'),
    operators: column('operators', 'id'),
    schedules: column('schedules', 'name'),
    'alert-channels': column('alert_channels', 'name'),
  };
  const queries: Record<string, string[]> = {
    '/v1/tasks': queues.flatMap((queue) => states.map((state) => `queue=${queue}&state=${state}`)),
    '/v1/thread-members': ['threadId=account-1'],
    '/v1/thread-history': ['threadId=account-1', 'threadId=document'],
    '/v1/thread-strip': ['threadId=account-1', 'threadId=document'],
    '/v1/search': ['q=queue:orders', 'q=tag:eu'],
    '/v1/search/suggestions': ['text=ord'],
    '/v1/statistics': ['', 'queue=orders'],
    '/v1/audit': ['limit=200'],
  };
  // Reads that only one object has.
  const single: Record<string, string> = {
    '/v1/queues/{queue}/push/secret': '/v1/queues/pushed/push/secret',
    '/v1/alert-channels/{name}/secret': '/v1/alert-channels/webhook/secret',
    '/v1/dead-tasks/groups/{group}': `/v1/dead-tasks/groups/${groupOf(tables)}`,
  };
  return Object.entries(paths).flatMap(([path, methods]) => {
    if (methods['get'] === undefined || !path.startsWith('/v1/') || path === '/v1/events') return [];
    if (path in single) return [single[path]];
    if (!path.includes('{')) return (queries[path] ?? ['']).map((query) => `${path}?${query}`);
    const resource = path.split('/')[2] ?? '';
    if (resource === 'threads')
      return threads.map(({ id, query }) => `${path.replace(/\{\w+\}/, id)}?${query}`);
    const known = values[resource];
    if (known === undefined) throw new Error(`reads.ts has no values for ${path}.`);
    return known.map((value) => path.replace(/\{\w+\}/, value));
  });
};

/** A later version may report more kinds of problems. */
export const withoutNewProblems = (path: string, recorded: unknown, read: unknown): unknown => {
  if (!path.startsWith('/v1/problems')) return read;
  const [before, after] = [recorded, read] as [Page<{ kind: string }>, Page<{ kind: string }>];
  return {
    ...after,
    items: after.items.filter(({ kind }) => before.items.some((item) => item.kind === kind)),
  };
};

/** An export as its lines by id. ec917450 mixed up the lines of a thread, so their order is not compared (R29). */
export const withoutOrderOfExport = (path: string, body: unknown): unknown =>
  path.startsWith('/v1/dead-tasks/export')
    ? String(body)
        .split('\n')
        .toSorted()
        .filter(Boolean)
        .map((line): unknown => JSON.parse(line))
    : body;

/** The places where a response lacks or changes a recorded value. It may have more members. */
export const differences = (recorded: unknown, read: unknown, place: string): string[] => {
  if (typeof recorded !== 'object' || recorded === null || typeof read !== 'object' || read === null)
    return recorded === read ? [] : [`${place}: ${JSON.stringify(recorded)} became ${JSON.stringify(read)}`];
  if (Array.isArray(recorded) && recorded.length !== Reflect.get(read, 'length'))
    return [`${place}: ${JSON.stringify(recorded)} became ${JSON.stringify(read)}`];
  return Object.entries(recorded).flatMap(([name, value]) =>
    differences(value, Reflect.get(read, name), `${place} ${name}`),
  );
};
