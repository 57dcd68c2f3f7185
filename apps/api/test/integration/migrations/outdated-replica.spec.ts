// @slow It concerns only upgrades.
import { setTimeout as pause } from 'node:timers/promises';
import { expect, it, jest } from '@jest/globals';
import { limits } from '@spool/contracts';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { byHand, readRows } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { loopbackAllowed, startReceiver } from '@spool/test-bed/support/push-receiver.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { repeat, TaskCalls, untilWaiting } from '@spool/test-bed/support/task-calls.js';
import { ExpireLeases } from '../../../src/features/leases/expire-leases.job.js';

const spool = setUpSpool({
  environment: { ...loopbackAllowed, SPOOL_EXPIRE_LEASES_INTERVAL_MS: '10', SPOOL_LOG_LEVEL: 'silent' },
});
const here = new TaskCalls(spool.call);
const statusOf = async (path: string) => (await spool.call('GET', path)).status;

it('A replica below the schema floor drains, then runs no job and serves only health and metrics', async () => {
  const { url, deliveries, close } = await startReceiver(() => undefined);
  const [queue, pushing] = [await here.makeQueue(), await here.makeQueue({ push: { url, concurrency: 1 } })];
  await here.enqueueBatch(pushing, repeat(2));
  const poll = here.dequeue(queue, { waitMs: limits.waitMs });
  await untilWaiting(spool, queue);
  await until('a delivery', () => deliveries.length === 1);

  await byHand(spool, 'UPDATE schema_floor SET floor = 9999999999999');
  await until('a refusal', async () => (await statusOf('/v1/queues')) === 503);
  expect(await poll).toEqual([]);
  const runs = jest.spyOn(spool.application.app.get(ExpireLeases), 'run');
  deliveries[0].response.end();
  await until(
    'its report',
    async () => (await readRows(spool, 'SELECT id FROM finished_tasks')).length === 1,
  );

  expect(await spool.call('POST', `/v1/queues/${queue}/tasks`, { payload: 1 })).toMatchObject({
    status: 503,
    body: { code: 'unavailable', detail: expect.stringContaining('too old') },
  });
  expect(await Promise.all(['/', '/health/live', '/metrics'].map(statusOf))).toEqual([503, 200, 200]);
  // What has stopped does not start again.
  await byHand(spool, 'UPDATE schema_floor SET floor = 1764771000000');
  expect(await spool.call('GET', '/health/ready')).toMatchObject({
    status: 503,
    body: { checks: { migrations: expect.stringContaining('too new') } },
  });
  await pause(50);
  expect([runs.mock.calls.length, deliveries.length]).toEqual([0, 1]);
  close();
  await expectConsistent(spool);
});
