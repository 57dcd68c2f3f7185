import { describe, expect, it } from '@jest/globals';
import { MemorySpool } from '../src/testing/memory-spool.js';

const afterTwoLapses = async (settings = {}) => {
  const queue = { keepaliveTimeoutMs: 5_000, backoff: { type: 'fixed', initialMs: 0 }, ...settings };
  const memory = new MemorySpool({ queues: { orders: queue, mails: queue } });
  const { tasks } = memory.client;
  const dequeue = async (workerId, name = 'orders') =>
    (await tasks.dequeue(name, { workerId, max: 9 })).tasks;
  for (const name of ['orders', 'orders', 'mails']) await tasks.enqueue(name, { payload: name });
  for (const workerId of ['first', 'second']) {
    await Promise.all([dequeue(workerId), dequeue(workerId, 'mails')]);
    memory.advance(5_000);
  }
  return { tasks, dequeue };
};

describe('R33: MemorySpool', () => {
  it('gives a worker one suspect at a time, of all queues, and passes the others', async () => {
    const { tasks, dequeue } = await afterTwoLapses();
    await tasks.enqueue('orders', { payload: 'new' });
    const held = await dequeue('w');
    expect(held.map(({ payload }) => payload)).toEqual(['orders', 'new']);
    expect([await dequeue('w'), await dequeue('w', 'mails')]).toEqual([[], []]);
    await tasks.fail(held[0].id, { leaseToken: held[0].leaseToken, error: { message: 'No.' } });
    expect(await dequeue('w')).toHaveLength(2);
  });

  it('makes no suspect of a run that reached maxRunMs, and names that limit', async () => {
    const { tasks, dequeue } = await afterTwoLapses({ maxRunMs: 2_000 });
    const held = await dequeue('w');
    expect(held).toHaveLength(2);
    expect((await tasks.get(held[0].id)).history[0].error).toMatchObject({
      type: 'KEEPALIVE_LAPSED',
      message: 'The attempt did not end within the maxRunMs of its queue, 2000 ms.',
    });
  });
});
