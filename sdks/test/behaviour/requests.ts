/** Keys with a single scope, and responses that are sent back as the next request. */
import { isDeepStrictEqual } from 'node:util';
import { callerOf, type Call } from '@spool/test-bed/caller.js';
import type { Outcomes } from './differences.js';
import { makeQueue, send, type Service } from './service.js';

const payload = 'the stored payload';

const makeSchedule = async (service: Service, queue: string) => {
  const address = `/v1/schedules/${queue}`;
  const specs = [{ cron: '@yearly' }];
  await send(service, 'PUT', address, { queue, task: { payload }, specs, startAt: '2090-01-01T00:00:00Z' });
  return address;
};

const callerWith = async (service: Service, scope: string) => {
  const { key } = await send(service, 'POST', '/v1/api-keys', { name: scope, scopes: [scope] });
  return callerOf(service.url, String(key));
};

/** The ordinary calls of producers, workers and operators, each on a task that the others leave alone. */
const prepareCalls = async (service: Service): Promise<Record<string, Parameters<Call>>> => {
  const { name, address, take } = await makeQueue(service, {}, [{ payload }, { payload }, { payload }]);
  const [running, dead] = await take({ max: 2 });
  const failure = { leaseToken: dead?.leaseToken, error: { message: 'Declined.' }, retryable: false };
  await send(service, 'POST', `/v1/tasks/${dead?.id}/fail`, failure);
  const { id } = await send<{ id: string }>(service, 'POST', `${address}/tasks`, {
    payload,
    dedupKey: 'once',
  });
  const schedule = await makeSchedule(service, name);
  const lease = { leaseToken: running?.leaseToken };
  return {
    enqueue: ['POST', `${address}/tasks`, { payload: null }],
    'enqueue a duplicate': ['POST', `${address}/tasks`, { payload: null, dedupKey: 'once' }],
    dequeue: ['POST', `${address}/dequeue`, { workerId: 'worker' }],
    keepalive: ['POST', `/v1/tasks/${running?.id}/keepalive`, lease],
    complete: ['POST', `/v1/tasks/${running?.id}/complete`, lease],
    'read a task': ['GET', `/v1/tasks/${id}`],
    'change a task': ['PATCH', `/v1/tasks/${id}`, { priority: 1 }],
    'delete a task': ['DELETE', `/v1/tasks/${id}`],
    'list dead tasks': ['GET', `/v1/dead-tasks?queue=${name}`],
    'restart a dead task': ['POST', '/v1/dead-tasks/restart', { ids: [dead?.id] }],
    'read a queue': ['GET', address],
    'change a queue': ['PATCH', address, { maxAttempts: 2 }],
    'pause a queue': ['POST', `${address}/pause`, {}],
    'read a schedule': ['GET', schedule],
    'pause a schedule': ['POST', `${schedule}/pause`, {}],
  };
};

export const observeScopes = async (service: Service): Promise<Outcomes> => {
  const outcomes: Record<string, string> = {};
  for (const scope of ['enqueue', 'work', 'read', 'operate', 'admin']) {
    const call = await callerWith(service, scope);
    for (const [name, request] of Object.entries(await prepareCalls(service))) {
      const { status, body = null } = await call<unknown>(...request);
      outcomes[`${scope}: ${name}`] =
        `${status}${JSON.stringify(body).includes(payload) ? ' with the payload' : ''}`;
    }
  }
  return outcomes;
};

export const observeEchoes = async (service: Service): Promise<Outcomes> => {
  const outcomes: Record<string, string> = {};
  const callers = { 'all scopes': service.call, 'only admin': await callerWith(service, 'admin') };
  const settings = {
    limits: { maxInProgress: 9, perKey: { rate: { tasks: 10, perMs: 2_000 } } },
    backoff: { type: 'fixed', initialMs: 2_000 },
    retention: { completedMs: 60_000 },
  };
  for (const [key, call] of Object.entries(callers))
    for (const method of ['PUT', 'PATCH']) {
      const queue = await makeQueue(service, settings, [{ payload }]);
      const resources = [
        { name: 'queue', address: queue.address, members: Object.keys(settings) },
        {
          name: 'schedule',
          address: await makeSchedule(service, queue.name),
          members: ['queue', 'task', 'specs', 'startAt'],
        },
      ];
      for (const { name, address, members } of resources) {
        const settingsOf = (body: Record<string, unknown>) =>
          Object.fromEntries(members.map((member) => [member, body[member]]));
        const before = await send(service, 'GET', address);
        // A key without the scope `read` sees a resource only in the response to a change.
        const shown = await send({ ...service, call }, 'PATCH', address, {});
        const { status } = await call(method, address, settingsOf(shown));
        const after = await send(service, 'GET', address);
        const changed = members.filter((member) => !isDeepStrictEqual(before[member], after[member]));
        outcomes[`${key}: ${method} of a ${name}`] =
          `${status}, changes ${changed.join(' and ') || 'nothing'}`;
      }
    }
  return outcomes;
};
