import { describe, expect, it } from '@jest/globals';
import type { NewTask } from '../src/index.js';
import { MemorySpool } from '../src/testing/memory-spool.js';

const hourMs = 3_600_000;

const setUp = (orders: Parameters<MemorySpool['client']['queues']['put']>[1] = {}) => {
  const memory = new MemorySpool({ queues: { parked: {}, orders } });
  const { tasks, deadTasks } = memory.client;
  const inState = (wanted: string, queue = 'orders') =>
    memory.tasks(queue).filter(({ state }) => state === wanted);
  return {
    memory,
    waiting: (queue?: string) => inState('ENQUEUED', queue),
    enqueue: (type: string, more: Partial<NewTask> = {}) =>
      tasks.enqueue('orders', { threadId: 'T', type, payload: 1, ...more }),
    restartAll: (queue?: string) => deadTasks.restart({ ids: inState('DEAD', queue).map(({ id }) => id) }),
    failNext: async (queue = 'orders', retryable = false) => {
      for (const { id, leaseToken } of (await tasks.dequeue(queue, { workerId: 'w' })).tasks)
        await tasks.fail(id, {
          leaseToken,
          error: { message: 'No.' },
          retryable,
          ...(retryable && { retryAfterMs: hourMs }),
        });
    },
  };
};

describe('A restart in memory', () => {
  it('marks the new task only if its payload has changed', async () => {
    const { memory, enqueue, failNext, waiting } = setUp();
    await enqueue('pay', { payload: { a: 1, b: 2 } });
    const editAfter = async (payload: unknown) => {
      const ids = waiting().map(({ id }) => id);
      await failNext();
      await memory.client.deadTasks.restart({ ids, payload, reason: 'A typo' });
      return waiting()[0]?.edit;
    };
    expect(await editAfter({ a: 1, b: 3 })).toMatchObject({ reason: 'A typo', hasHiddenChange: false });
    expect(await editAfter({ b: 3, a: 1 })).toBeUndefined();
  });

  it('R23: is due at once for a task that expired in its backoff', async () => {
    const { memory, enqueue, failNext, restartAll, waiting } = setUp({
      retryOrder: 'block',
      onDeath: 'hold',
    });
    await enqueue('create', { ttlMs: 4_000 });
    await enqueue('pay');
    await failNext('orders', true);
    const [inBackoff] = waiting();
    memory.advance(4_000);
    await restartAll();
    expect(waiting()).toMatchObject([
      { type: 'pay', phase: 'waiting' },
      { type: 'create', phase: 'ready' },
    ]);
    expect(inBackoff).toMatchObject({ expiresBeforeDue: true });
  });

  it('R29: puts a task that never ran before the dead tasks with larger ids', async () => {
    const { memory, enqueue, failNext, restartAll, waiting } = setUp();
    const steps = ['create', 'pay', 'ship', 'mail'];
    for (const [place, type] of steps.entries()) await enqueue(type, place % 2 === 1 ? { ttlMs: 1 } : {});
    memory.advance(1);
    for (let lives = 0; lives < 2; lives += 1) {
      while (waiting().length > 0) await failNext();
      await restartAll();
      expect(waiting().map(({ type }) => type)).toEqual(steps);
    }
  });

  it('keeps the join and the origin of a final task that was forwarded', async () => {
    const { memory, failNext, restartAll, waiting } = setUp({
      deadLetter: { mode: 'forward', queue: 'parked' },
    });
    const { join } = await memory.client.tasks.enqueueJoin('parked', [{ payload: 1 }], {
      task: { queue: 'orders', payload: 2 },
      waitForDead: false,
    });
    await failNext('parked');
    await failNext();
    const forwarded = { join: { id: join.id }, deadLetter: { queue: 'orders' } };
    expect(waiting('parked')).toMatchObject([forwarded]);
    await failNext('parked');
    await restartAll('parked');
    expect(waiting('parked').at(-1)).toMatchObject(forwarded);
  });
});
