import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { Worker } from '../src/index.js';
import { MemorySpool } from '../src/testing/memory-spool.js';
import { installClock, pass } from './fake-clock.js';

beforeEach(installClock);
afterEach(() => void jest.restoreAllMocks());

describe('MemorySpool', () => {
  it.each([
    [0, 42_000, undefined],
    [5_000, 17_000, 17_000],
    [60_000, 42_000, 72_000],
  ])(
    'R31: adds the wait to the times of a lease, with a maxRunMs of %d',
    async (maxRunMs, leaseMs, maxLeaseMs) => {
      const { client, now } = new MemorySpool({ queues: { orders: { maxRunMs } } });
      const request = { workerId: 'w', waitMs: 20_000 };
      const waiting = [
        client.tasks.dequeue('orders', request),
        client.tasks.exchange('orders', { dequeue: request }),
      ];
      await pass(12_000);
      await Promise.all([client.tasks.enqueueBatch('orders', [{ payload: 1 }, { payload: 2 }]), pass(0)]);
      const receivedAt = new Date(now.getTime() - 12_000).toISOString();
      for (const response of await Promise.all(waiting)) {
        expect(response).toMatchObject({ leaseMs, keepaliveTimeoutMs: 30_000, receivedAt });
        expect(response.maxLeaseMs).toBe(maxLeaseMs);
      }
    },
  );

  it('keeps both ends of a long stack trace', async () => {
    jest.restoreAllMocks();
    const { tasks } = new MemorySpool({ queues: { orders: {} } }).client;
    const { id } = await tasks.enqueue('orders', { payload: 1 });
    const leaseToken = (await tasks.dequeue('orders', { workerId: 'w' })).tasks[0]?.leaseToken ?? '';
    await tasks.fail(id, { leaseToken, error: { message: '', stack: `first${'你'.repeat(20_000)}last` } });
    expect((await tasks.get(id)).history[0]?.error?.stack).toMatch(/^first你+\n.*left out.*\n\.{3}你+last$/);
  });
});

describe('A worker with leases of 3 s, whose poll has waited 10 s', () => {
  it.each([
    ['starts the task of a prompt response', 0, 0],
    ['does not start the task of a response that travelled for longer than the lease', 4_000, 1],
  ])('%s', async (_title, travelMs, firstUsed) => {
    const { client } = new MemorySpool({ queues: { orders: { keepaliveTimeoutMs: 3_000 } } });
    const dequeue = client.tasks.dequeue.bind(client.tasks);
    const given: string[] = [];
    jest.spyOn(client.tasks, 'dequeue').mockImplementation(async (...request) => {
      const response = await dequeue(...request);
      if (response.tasks.length > 0 && given.length === 0)
        await new Promise((resolve) => setTimeout(resolve, travelMs));
      return response;
    });
    const started: unknown[] = [];
    const worker = new Worker({
      client,
      queue: 'orders',
      handlers: ({ leaseToken, attempt }) => void started.push({ leaseToken, attempt }),
    });
    worker.on('taken', ({ tasks }) => given.push(...tasks.map(({ leaseToken }) => leaseToken)));
    await Promise.all([worker.start(), pass(10_000)]);
    await Promise.all([client.tasks.enqueue('orders', { payload: 1 }), pass(6_000)]);
    await Promise.all([worker.stop({ graceMs: 0 }), pass(1_000)]);
    expect(started).toEqual([{ leaseToken: given[firstUsed], attempt: 1 }]);
  });
});
