import { describe, expect, it } from '@jest/globals';
import { Worker, type WorkerBehaviour } from '../src/index.js';
import { MemorySpool } from '../src/testing/memory-spool.js';

/** Starts a task whose handler loses its lease after its signal has fired, and then returns a result. */
const loseLeaseAfterSignal = async (more: Partial<WorkerBehaviour>) => {
  const { client } = new MemorySpool({ queues: { orders: {} } });
  await client.tasks.enqueue('orders', { payload: null });
  const worker: Worker = new Worker({
    client,
    queue: 'orders',
    ...more,
    handlers: async (task) => {
      await new Promise((resolve) => task.signal.addEventListener('abort', resolve));
      await client.tasks.completeBatch([{ id: task.id, leaseToken: task.leaseToken }]);
      // The keepalive that carries the progress is refused.
      task.progress(1);
      await next('leaseLost');
      return 'late';
    },
  });
  const next = (name: 'taken' | 'leaseLost') => new Promise((resolve) => worker.on(name, resolve));
  const events: string[] = [];
  for (const name of ['completed', 'failed', 'settled', 'leaseLost'] as const)
    worker.on(name, () => events.push(name));
  await Promise.all([next('taken'), worker.start()]);
  return { worker, events, next };
};

describe('A lease that is lost after the signal of its handler has fired', () => {
  const none = { waiting: 0, running: 0, unsettled: 0, overdue: 0 };

  it('drops the result during a stop, and leaves no task behind', async () => {
    const { worker, events } = await loseLeaseAfterSignal({});
    await worker.stop({ graceMs: 0 });
    expect([events, worker.counts]).toEqual([['leaseLost'], none]);
  }, 30_000);

  it('drops the result after a timeout, and leaves no task behind', async () => {
    const { worker, events, next } = await loseLeaseAfterSignal({ timeoutMs: 20 });
    await next('leaseLost');
    await worker.stop({ graceMs: 0 });
    expect([events, worker.counts]).toEqual([['leaseLost'], none]);
  }, 30_000);
});
