/** The order of tasks behind a backlog that their worker cannot take. */
import { repeat } from '@spool/test-bed/support/task-calls.js';
import type { Outcomes } from './differences.js';
import { makeQueue, send, type Service, type Taken } from './service.js';

/** The longest types, and types that a collation would take for equal. */
const types = ['😀'.repeat(100), `${'😀'.repeat(99)}😁`, 'Mail', 'mail', 'maïl', '邮件', "it's?"];

const payloadsOf = (tasks: readonly Taken[]) => tasks.map(({ payload }) => payload).join(' ');

/** Each type has a usual and an urgent task, and the worker asks for the first `count` types. */
const behindType = async (service: Service, count: number) => {
  const wanted = types.flatMap((type, place) => [
    { type, payload: `${place}` },
    { type, payload: `urgent-${place}`, priority: 0 },
  ]);
  const backlog = repeat(700, { type: 'report', priority: 0, payload: null });
  const { take } = await makeQueue(service, {}, [...backlog, ...wanted.toReversed()]);
  return payloadsOf(await take({ types: types.slice(0, count), max: 20 }));
};

/** The backlog is longer than a claim parks, and the resume may come before the rest is parked. */
const behindPausedKey = async (service: Service) => {
  const limitKey = '😀'.repeat(63);
  const backlog = Array.from({ length: 999 }, (_, place) => ({ limitKey, payload: `${place}` }));
  const { address, take } = await makeQueue(service, {}, [...backlog, { payload: 'other' }]);
  const { status } = await service.call('POST', `${address}/overrides/pause`, { limitKey });
  if (status === 404) return 'no such route';
  const meanwhile = await take({ max: 3 });
  await send(service, 'POST', `${address}/overrides/resume`, { limitKey });
  return `${payloadsOf(meanwhile)}, then ${payloadsOf(await take({ max: 3 }))}`;
};

/** Every probe of an open breaker fails, and counts as an attempt. */
const smallKeyInOutage = async (service: Service) => {
  const tasks = [...repeat(200, { limitKey: 'large', payload: null }), { limitKey: 'small', payload: null }];
  const breaker = { probeEveryMs: 1, refundAttempts: false };
  const { name, address, take } = await makeQueue(service, { maxAttempts: 3, breaker }, tasks);
  await send(service, 'POST', `${address}/breaker/open`, {});
  const failure = { error: { message: 'The provider is away.' }, retryAfterMs: 0 };
  for (let probes = 0; probes < 12; probes += 1)
    for (const { id, leaseToken } of await take({ waitMs: 10_000 }))
      await send(service, 'POST', `/v1/tasks/${id}/fail`, { leaseToken, ...failure });
  const { items } = await send<{ items: unknown[] }>(service, 'GET', `/v1/dead-tasks?queue=${name}`);
  return `${items.length} dead`;
};

export const observeBacklogs = async (service: Service): Promise<Outcomes> => ({
  'one type': await behindType(service, 1),
  'three types': await behindType(service, 3),
  'all types': await behindType(service, types.length),
  'paused key': await behindPausedKey(service),
  'small key in an outage': await smallKeyInOutage(service),
});
