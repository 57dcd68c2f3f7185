import { describe, expect, it } from '@jest/globals';
import { z } from 'zod';
import { defineJobs, idempotencyKeyOf, withDates, Worker } from '../src/index.js';
import { createTestTask, MemorySpool } from '../src/testing/memory-spool.js';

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

  it('is in a test task, and an object without one is refused', () => {
    const fields = { id: '7', enqueuedAt: '2026-11-30T01:02:03.004Z' };
    expect(idempotencyKeyOf(createTestTask({ ...fields, payload: 1 }))).toBe('task_7_1796000523004');
    expect(idempotencyKeyOf(createTestTask({ idempotencyKey: 'given', payload: 1 }))).toBe('given');
    expect(() => idempotencyKeyOf(fields)).toThrow('Task 7 has no idempotencyKey');
  });
});
