import { expect, it } from '@jest/globals';
import { MemorySpool } from '../src/testing/memory-spool.js';

it('In MemorySpool, a new task with a time in the past is ready since its enqueue', async () => {
  const { client } = new MemorySpool({ queues: { orders: {} } });
  const { enqueuedAt } = await client.tasks.enqueue('orders', { payload: 1, scheduledAt: new Date(0) });
  expect((await client.queues.get('orders')).oldestReadyAt).toBe(enqueuedAt);
});
