// @nightly It builds and runs the last release.
import { beforeAll, describe, expect, it } from '@jest/globals';
import { until } from '@spool/test-bed/support/eventually.js';
import { buildTimeoutMs } from '../java/maven.js';
import { released, tree } from '../support/builds.js';
import { makeQueue, send, type Service, setUpServices, type Taken } from './service.js';

const startService = setUpServices();
const nightly = { queue: 'stored', task: { payload: 1 }, specs: [{ cron: '0 3 * * *' }] };

const kill = async (service: Service, settings: object): Promise<{ id: string; address: string }> => {
  const { address, take } = await makeQueue(service, settings, [{ payload: 1 }]);
  const [{ id, leaseToken }] = await take();
  await send(service, 'POST', `/v1/tasks/${id}/fail`, {
    leaseToken,
    retryable: false,
    error: { message: 'No.' },
  });
  return { id, address };
};

// Each test continues where the one before it ended.
describe('A rolling upgrade from the last release', () => {
  let old: Service;
  let next: Service;

  beforeAll(async () => {
    old = await startService(released);
    await send(old, 'PUT', '/v1/queues/stored', {});
    await send(old, 'PUT', '/v1/schedules/stored', nightly);
  }, buildTimeoutMs);

  it(
    'fails no call during the migration, and keeps the order of threads across both replicas',
    async () => {
      const completed: string[] = [];
      const work = async (service: Service): Promise<number> => {
        const { tasks } = await send<{ tasks: Taken[] }>(service, 'POST', '/v1/queues/stored/dequeue', {
          workerId: 'w',
          max: 5,
        });
        for (const { id, leaseToken, payload } of tasks) {
          completed.push(payload);
          await send(service, 'POST', `/v1/tasks/${id}/complete`, { leaseToken });
        }
        return tasks.length;
      };
      const sent: string[] = [];
      const enqueue = async (service: Service): Promise<void> => {
        const threadId = `thread-${sent.length % 3}`;
        sent.push(`${threadId} ${sent.length}`);
        await send(service, 'POST', '/v1/queues/stored/tasks', { threadId, payload: sent.at(-1) });
      };
      const upgrade = { hasStarted: false };
      const starting = startService(tree, old).finally(() => (upgrade.hasStarted = true));
      while (!upgrade.hasStarted) await enqueue(old).then(() => work(old));
      next = await starting;
      for (let round = 0; round < 30; round += 1) {
        await enqueue(old);
        await enqueue(next);
      }
      await until('all tasks', async () => {
        await Promise.all([work(old), work(next)]);
        return completed.length >= sent.length;
      });

      const byThread = (payloads: string[]) =>
        payloads.toSorted((left, right) => left.slice(0, 8).localeCompare(right.slice(0, 8)));
      expect(byThread(completed)).toEqual(byThread(sent));
    },
    buildTimeoutMs,
  );

  it('leaves the settings of stored queues and schedules as they were', async () => {
    for (const [address, name] of [
      ['/v1/queues/stored', 'retention'],
      ['/v1/schedules/stored', 'catchUpBeyondWindow'],
    ])
      expect((await send(next, 'GET', address))[name]).toEqual((await send(old, 'GET', address))[name]);
  });

  it('lets the old replica change what the new one has created, without ending a new setting', async () => {
    await send(next, 'PUT', '/v1/queues/created', {});
    await send(next, 'PUT', '/v1/schedules/created', nightly);
    await send(old, 'PATCH', '/v1/queues/created', { maxAttempts: 2 });
    await send(old, 'PATCH', '/v1/schedules/created', { jitterMs: 2 });
    expect(await send(next, 'GET', '/v1/queues/created')).toMatchObject({
      maxAttempts: 2,
      retention: { keepDead: true },
    });
    expect(await send(next, 'GET', '/v1/schedules/created')).toMatchObject({
      jitterMs: 2,
      catchUpBeyondWindow: true,
    });
  });

  it('keeps a dead task of the old replica from being restarted over a newer version', async () => {
    const version = { dedupKey: 'record', dedupMode: 'replace' };
    const { address, take } = await makeQueue(old, {}, [{ payload: 1, ...version }]);
    const [{ id, leaseToken }] = await take();
    await send(old, 'POST', `/v1/tasks/${id}/fail`, {
      leaseToken,
      retryable: false,
      error: { message: 'No.' },
    });
    await send(next, 'POST', `${address}/tasks`, { payload: 2, ...version });
    const filter = { queue: address.split('/').at(-1) };
    const restart = await send(next, 'POST', '/v1/operations', { action: 'restart', filter });
    expect(await send(old, 'GET', `/v1/operations/${String(restart.id)}`)).toMatchObject({ total: 0 });
    expect(await take()).toMatchObject([{ payload: 2 }]);
  });

  it('closes a join whose tasks both replicas complete', async () => {
    const { address, take } = await makeQueue(old, {}, [{ payload: 0 }]);
    await take();
    const batch = { tasks: [{ payload: 1 }, { payload: 2 }], join: { task: { payload: 3 } } };
    const { join } = await send(next, 'POST', `${address}/tasks/batch`, batch);
    const { tasks } = await send(old, 'POST', `${address}/dequeue`, { workerId: 'w', max: 2 });
    for (const [place, { id, leaseToken }] of tasks.entries())
      await send([old, next][place], 'POST', `/v1/tasks/${id}/complete`, { leaseToken });
    await until('the end', async () => (await send(next, 'GET', `/v1/joins/${join.id}`)).state === 'closed');
    expect(await take()).toMatchObject([{ payload: 3, join: { counts: { completed: 2 } } }]);
  });

  it(
    'can be taken back, and the old replica then deletes no dead task early',
    async () => {
      const kept = await kill(next, {});
      const brief = await kill(next, {});
      await next.stop();
      await old.stop();
      old = await startService(released, old);
      await send(old, 'PATCH', brief.address, { retention: { deadMs: 1 } });
      await until(
        'the retention',
        async () => (await old.call('GET', `/v1/tasks/${brief.id}`)).status === 404,
      );
      expect(await send(old, 'GET', `/v1/tasks/${kept.id}`)).toMatchObject({ state: 'DEAD' });
    },
    buildTimeoutMs,
  );
});
