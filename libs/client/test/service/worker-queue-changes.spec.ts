// @slow It tests rare changes of a queue under a worker.
import { describe, expect, it } from '@jest/globals';
import { SpoolClient, type WorkerBehaviour, type WorkerTask } from '@spool/client';
import { until } from '@spool/test-bed/support/eventually.js';
import { hourMs, repeat, untilWaiting } from '@spool/test-bed/support/task-calls.js';
import { setUpWorkers, untilSettled } from '@spool/test-bed/support/worker-processes.js';

const { spool, here, startWorker } = setUpWorkers();

const leaseMsOf = async (id: string): Promise<number> => {
  const { lease } = await here.task(id);
  // A keepalive reads the clock twice.
  return Math.round((Date.parse(lease?.expiresAt ?? '') - Date.parse(lease?.heardAt ?? '')) / 1_000) * 1_000;
};

describe('A change of a queue', () => {
  it.each([
    [{ keepaliveTimeoutMs: 90_000 }, 90_000],
    [{ maxRunMs: 20_000 }, 20_000],
  ])('to %j applies to a dequeue that is waiting', async (change, leaseMs) => {
    const queue = await here.makeQueue();
    const waiting = here.takeOne(queue, { waitMs: 30_000 });
    await untilWaiting(spool, queue);
    await here.putQueue(queue, change);
    await here.enqueue(queue);
    const task = await waiting;
    expect([await leaseMsOf(task.id), task.keepaliveTimeoutMs]).toEqual([leaseMs, undefined]);
  });

  const leasesAfter = async (
    change: object,
    options: Partial<WorkerBehaviour> & { client?: SpoolClient },
  ) => {
    const queue = await here.makeQueue({ keepaliveTimeoutMs: 60_000 });
    const { record } = startWorker(queue, ({ id }) => leaseMsOf(id), options);
    await untilWaiting(spool, queue);
    await here.putQueue(queue, change);
    // A poll brings the first member, and an exchange the second.
    await here.enqueueBatch(queue, repeat(2, { threadId: queue }));
    await untilSettled(record, 2);
    return record.completed.map(({ result }) => result);
  };

  it.each([
    [{ keepaliveTimeoutMs: 90_000 }, {}, 90_000],
    [{ keepaliveTimeoutMs: 40_000 }, {}, 40_000],
    [{ keepaliveTimeoutMs: 60_000, maxRunMs: 50_000 }, {}, 50_000],
    [{ keepaliveTimeoutMs: 90_000 }, { keepaliveTimeoutMs: 70_000 }, 70_000],
  ])('to %j gives an idle worker with %j leases of %i ms', async (change, options, leaseMs) => {
    expect(await leasesAfter(change, options)).toEqual([leaseMs, leaseMs]);
  });

  it('reaches a worker whose key may not read the queue', async () => {
    const { body } = await spool.call<{ key: string }>('POST', '/v1/api-keys', {
      name: 'w',
      scopes: ['work'],
    });
    const client = new SpoolClient({ url: spool.url, apiKey: body.key });
    expect(await leasesAfter({ keepaliveTimeoutMs: 90_000 }, { client })).toEqual([90_000, 90_000]);
  });

  it('has the worker keep each lease alive by its own timeout', async () => {
    const queue = await here.makeQueue({ keepaliveTimeoutMs: hourMs });
    const untilAborted = ({ signal }: WorkerTask) =>
      new Promise((resolve) => signal.addEventListener('abort', resolve));
    let keepalives = 0;
    const { record } = startWorker(queue, untilAborted, {
      onMetric: ({ name }) => (keepalives += Number(name === 'keepalive')),
    });
    const timeouts = [hourMs, 5_000, hourMs / 2];
    const ids: string[] = [];
    for (const keepaliveTimeoutMs of timeouts) {
      await here.putQueue(queue, { keepaliveTimeoutMs });
      ids.push((await here.enqueue(queue)).id);
      await until('the task', () => record.taken.length === ids.length);
    }
    await until('two keepalives', () => keepalives >= 2);
    expect([await Promise.all(ids.map(leaseMsOf)), record.leaseLost]).toEqual([timeouts, []]);
  });

  it('switches the lookahead of an idle worker on and off', async () => {
    const queue = await here.makeQueue();
    const { record } = startWorker(queue, () => undefined);
    const leasesWith = async (lookahead: number): Promise<number> => {
      await untilWaiting(spool, queue);
      await here.putQueue(queue, { lookahead });
      const before = record.settled.length;
      await here.enqueueBatch(queue, repeat(10, { threadId: queue }));
      await untilSettled(record, before + 10);
      return new Set(record.settled.slice(before).map(({ task }) => task.leaseToken)).size;
    };
    expect(await leasesWith(0)).toBe(10);
    expect(await leasesWith(50)).toBeLessThan(10);
    expect(await leasesWith(0)).toBe(10);
  });
});

it('Spool-Keepalive-Timeout has no value but "queue"', async () => {
  const path = `/v1/queues/${await here.makeQueue()}/dequeue`;
  const { status, body } = await spool.call(
    'POST',
    path,
    { workerId: 'w' },
    { 'spool-keepalive-timeout': '5000' },
  );
  expect([status, body]).toMatchObject([400, { errors: [{ path: '/headers/spool-keepalive-timeout' }] }]);
});
