import { describe, expect, it } from '@jest/globals';
import { z } from 'zod';
import { defineJobs, idempotencyKeyOf, withDates, Worker } from '../src/index.js';
import { MemorySpool } from '../src/testing/memory-spool.js';

describe('The idempotency key of a task', () => {
  it('is the same for a typed job, a read and a read with Dates', async () => {
    const { client } = new MemorySpool({ queues: { orders: {} } });
    const jobs = defineJobs({ pay: { payload: z.number(), result: z.string() } });
    const handlers = jobs.handlers({ pay: (task) => idempotencyKeyOf(task) });
    const worker = new Worker({ client, queue: 'orders', handlers });
    await worker.start();
    const task = await client.tasks
      .enqueueAndWait('orders', { type: 'pay', payload: 1 })
      .finally(() => worker.stop());

    const key = `task_${task.id}_${Date.parse(task.enqueuedAt)}`;
    expect([task.result, idempotencyKeyOf(task), idempotencyKeyOf(withDates(task))]).toEqual([key, key, key]);
  });
});
