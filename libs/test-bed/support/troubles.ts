/** Queues with the troubles that the console and the command line must explain. */
import { byHand } from './database-faults.js';
import { until } from './eventually.js';
import type { TestSpool } from './spool.js';
import { hourMs, repeat, TaskCalls } from './task-calls.js';
import { backdateEnqueues } from './waits.js';

/** In `mail`, pod-2 fails all its 12 attempts. In `codes`, 60 tasks expire. In `orders`, an outage blocks 20 threads. */
export const makeTroubles = async (spool: TestSpool): Promise<void> => {
  const calls = new TaskCalls(spool.call);
  const failure = { retryAfterMs: hourMs, error: { type: 'HTTP_503', message: 'The shop is down' } };
  await calls.putQueue('codes', { onExpiry: 'cancel' });
  await calls.enqueueBatch('codes', repeat(60, { expiresAt: '2020-01-01T00:00:00Z' }));

  await calls.putQueue('orders', { retryOrder: 'block' });
  const scheduledAt = new Date(Date.now() - hourMs / 6).toISOString();
  await calls.enqueueBatch(
    'orders',
    Array.from({ length: 40 }, (_, at) => ({ threadId: `order-${at % 20}`, scheduledAt })),
  );
  await backdateEnqueues(spool, 'orders');
  await calls.fail(await calls.dequeue('orders', { max: 20 }), failure);
  await byHand(spool, 'UPDATE failed_attempts SET ended_at = ended_at - INTERVAL 1 MINUTE');

  await calls.putQueue('mail');
  await calls.enqueueBatch('mail', repeat(42));
  await calls.fail(await calls.dequeue('mail', { workerId: 'pod-2', max: 11 }), failure);
  await calls.complete(await calls.dequeue('mail', { workerId: 'pod-1', max: 30 }));
  // One failure comes last, because a later completion would soon end the problem.
  await calls.fail(await calls.dequeue('mail', { workerId: 'pod-2', max: 1 }), failure);
  await until('the expiries', async () => (await calls.queue('codes')).counts.ready === 0);
};
