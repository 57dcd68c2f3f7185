import { describe, expect, it } from '@jest/globals';
import { MemorySpool } from '../src/testing/memory-spool.js';

const afterLapses = async (count, settings = {}) => {
  const queue = { keepaliveTimeoutMs: 5_000, backoff: { type: 'fixed', initialMs: 0 }, ...settings };
  const memory = new MemorySpool({ queues: { orders: queue, mails: queue } });
  const { tasks } = memory.client;
  const dequeue = async (workerId, name = 'orders') =>
    (await tasks.dequeue(name, { workerId, max: 9 })).tasks;
  for (const name of ['orders', 'orders', 'mails']) await tasks.enqueue(name, { payload: name });
  for (let crash = 0; crash < count; crash += 1) {
    await Promise.all([dequeue('crashing'), dequeue('crashing', 'mails')]);
    memory.advance(5_000);
  }
  return { tasks, dequeue };
};

describe('R33: MemorySpool', () => {
  it.each([2, 3])('runs tasks together after %i crashes', async (crashes) => {
    const { dequeue } = await afterLapses(crashes);
    expect([...(await dequeue('w')), ...(await dequeue('w', 'mails'))]).toHaveLength(3);
  });

  it.each([
    [4, { maxAttempts: 9 }],
    [2, { maxAttempts: 3 }],
    [4, { maxAttempts: 9, maxRunMs: 2_000 }],
  ])(
    'after %i crashes with %j gives a worker one suspect of all queues, and passes the others',
    async (crashes, settings) => {
      const { tasks, dequeue } = await afterLapses(crashes, settings);
      await tasks.enqueue('orders', { payload: 'new' });
      const held = await dequeue('w');
      expect(held.map(({ payload }) => payload)).toEqual(['orders', 'new']);
      expect([await dequeue('w'), await dequeue('w', 'mails')]).toEqual([[], []]);
      await tasks.complete(held[0].id, { leaseToken: held[0].leaseToken });
      expect(await dequeue('w')).toHaveLength(1);
    },
  );

  it('clears a suspect that reports a failure', async () => {
    const { tasks, dequeue } = await afterLapses(4, { maxAttempts: 9 });
    const [{ id, leaseToken }] = await dequeue('w');
    await tasks.fail(id, { leaseToken, error: { message: 'No.' } });
    expect(await dequeue('w')).toHaveLength(2);
  });

  it('names both causes of a lapse at maxRunMs', async () => {
    const { tasks, dequeue } = await afterLapses(1, { maxRunMs: 2_000 });
    const [{ id }] = await dequeue('w');
    expect((await tasks.get(id)).history[0].error).toMatchObject({
      type: 'KEEPALIVE_LAPSED',
      message: 'The worker crashed, or the attempt took longer than the maxRunMs of its queue, 2000 ms.',
    });
  });
});
