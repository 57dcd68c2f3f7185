import type { Call } from '@spool/client';

/** The page of the console that shows whether a change was made. */
export interface OutcomePlace {
  /** Its name within a sentence. */
  readonly name: string;
  readonly address: string;
}

export const placeOfOperation = (id: string): OutcomePlace => ({
  name: `operation ${id}`,
  address: `/operations/${id}`,
});

const placeOfTask = (id: string): OutcomePlace => ({ name: `task ${id}`, address: `/tasks/${id}` });

const lists: Readonly<Record<string, OutcomePlace>> = {
  queues: { name: 'the queues', address: '/queues' },
  tasks: { name: 'the tasks', address: '/tasks' },
  views: { name: 'the saved views', address: '/tasks' },
  threads: { name: 'the held threads', address: '/threads?show=held' },
  'thread-holds': { name: 'the held threads', address: '/threads?show=held' },
  joins: { name: 'the joins', address: '/joins' },
  'dead-tasks': { name: 'the dead tasks', address: '/dlq' },
  operations: { name: 'the operations', address: '/operations' },
  schedules: { name: 'the schedules', address: '/schedules' },
  'alert-channels': { name: 'the alerts', address: '/alerts' },
  'alert-silences': { name: 'the alerts', address: '/alerts' },
  'api-keys': { name: 'the API keys', address: '/settings?part=keys' },
  operators: { name: 'the operators', address: '/settings?part=operators' },
  session: { name: 'your account', address: '/settings' },
  sessions: { name: 'your account', address: '/settings' },
};

const onlyIdOf = (body: unknown): string | undefined =>
  typeof body === 'object' &&
  body !== null &&
  'ids' in body &&
  Array.isArray(body.ids) &&
  body.ids.length === 1
    ? String(body.ids[0])
    : undefined;

/** The place that shows the outcome of a call. */
export const placeOf = ({ method, route, url, body }: Call): OutcomePlace => {
  const [kind = '', , part] = route.split('/').slice(2);
  const [, id = ''] = (url.split('?')[0] ?? '').split('/').slice(2 - route.split('/').length);
  const list = lists[kind] ?? { name: 'the activity', address: '/activity' };
  const deadId = kind === 'dead-tasks' ? onlyIdOf(body) : undefined;
  if (deadId !== undefined) return placeOfTask(deadId);
  if (id === '' || method === 'DELETE') return list;
  if (kind === 'tasks') return placeOfTask(id);
  if (kind === 'operations') return placeOfOperation(id);
  if (kind === 'queues' && part === 'tasks')
    return { name: `the tasks of ${id}`, address: `/tasks?q=queue%3A${id}` };
  if (kind === 'queues') return { name: `the queue ${id}`, address: `/queues/${id}` };
  if (kind === 'schedules') return { name: `the schedule ${id}`, address: `/schedules/${id}` };
  return list;
};
