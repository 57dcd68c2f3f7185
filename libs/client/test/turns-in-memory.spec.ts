import { describe, expect, it } from '@jest/globals';
import { MemorySpool } from '../src/testing/memory-spool.js';

/** Each letter stands for a task with that key, and a dash for a task without a key. */
const setUp = (settings = {}) => {
  const memory = new MemorySpool({ queues: { orders: settings } });
  const { tasks } = memory.client;
  const enqueue = async (keys: string, more = {}) => {
    for (const key of keys)
      await tasks.enqueue('orders', { payload: key, ...(key !== '-' && { limitKey: key }), ...more });
  };
  const dequeue = async (max, more = {}) =>
    (await tasks.dequeue('orders', { workerId: 'w', max, ...more })).tasks;
  const take = async (max, more = {}) => (await dequeue(max, more)).map(({ payload }) => payload).join('');
  return { memory, enqueue, dequeue, take };
};

describe('R20: MemorySpool', () => {
  it.each([[[9]], [[1, 1, 1, 1, 1, 1, 1, 1]], [[2, 5, 1]]])(
    'lets keys take turns in dequeues of %j',
    async (sizes) => {
      const { enqueue, take } = setUp();
      await enqueue('bbbbbaac');
      let order = '';
      for (const max of sizes) order += await take(max);
      expect(order).toBe('bacbabbb');
    },
  );

  it('keeps the order within a key', async () => {
    const { memory, enqueue, dequeue } = setUp();
    await enqueue('a', { delayMs: 10 });
    await enqueue('aab');
    memory.advance(10);
    expect((await dequeue(9)).map(({ id }) => id)).toEqual(['2', '4', '3', '1']);
  });

  it('gives every other start to tasks without a key', async () => {
    const { enqueue, take } = setUp();
    await enqueue('aaab---');
    expect(await take(9)).toBe('-a-b-aa');
  });

  it('starts urgent tasks first, and keeps a round for each priority', async () => {
    const { enqueue, take } = setUp();
    await enqueue('aabbcc');
    expect(await take(1)).toBe('a');
    await enqueue('cc', { priority: 0 });
    expect(await take(4)).toBe('ccbc');
  });

  it('keeps a round for each set of types', async () => {
    const { enqueue, take } = setUp();
    await enqueue('aabb', { type: 'mail' });
    await enqueue('aabb', { type: 'bill' });
    let order = '';
    for (const type of ['mail', 'bill', 'mail', 'bill']) order += await take(1, { types: [type] });
    expect(order).toBe('aabb');
  });

  it('lets a key that comes back wait for the next round', async () => {
    const { enqueue, take } = setUp();
    await enqueue('abbcc');
    expect(await take(1)).toBe('a');
    await enqueue('a');
    expect(await take(9)).toBe('bcbca');
  });

  it('gives the turns of a full key to the other keys', async () => {
    const { memory, enqueue, take } = setUp();
    await memory.client.overrides.setLimits('orders', 'a', { maxInProgress: 1 });
    await enqueue('aaabbb----');
    expect(await take(20)).toBe('-a-b-b-b');
  });

  it('lets keys take turns at the only slot of a queue', async () => {
    const { memory, enqueue, dequeue } = setUp({ limits: { maxInProgress: 1 } });
    await enqueue('aaabb');
    let order = '';
    for (let held = await dequeue(9); held.length > 0; held = await dequeue(9)) {
      expect(held).toHaveLength(1);
      order += held[0].payload;
      await memory.client.tasks.complete(held[0].id, { leaseToken: held[0].leaseToken });
    }
    expect(order).toBe('ababa');
  });
});
