import { describe, expect, it, jest } from '@jest/globals';
import type { WorkerTask } from '../src/index.js';
import { block, pass } from './fake-clock.js';
import { page, setUpGateways, sleep } from './gateway.js';

jest.setTimeout(30_000);
const behind = setUpGateways();

describe('A task whose thread or id is running in the process', () => {
  const recording = () => {
    const steps: string[] = [];
    const tasks: WorkerTask[] = [];
    const handle = async (task: WorkerTask) => {
      tasks.push(task);
      steps.push('start');
      await sleep(4_000);
      steps.push(task.signal.aborted ? 'aborted' : 'end');
    };
    return { steps, tasks, handle };
  };

  it.each([
    { threadId: null, slots: [2], lookahead: 0 },
    { threadId: 'ann', slots: [2], lookahead: 0 },
    { threadId: 'ann', slots: [1, 1], lookahead: 0 },
    { threadId: 'ann', slots: [2], lookahead: 5 },
  ])('starts after the run that has lost its lease (%j)', async ({ threadId, slots, lookahead }) => {
    const { client, work, enqueue } = behind(undefined, { lookahead });
    const { steps, tasks, handle } = recording();
    await enqueue(threadId === null ? 1 : 2, { threadId });
    for (const concurrency of slots) work(handle, { concurrency });
    await pass(20);
    const [{ id, leaseToken }] = tasks;
    await (threadId === null ? client.tasks.release(id, { leaseToken }) : client.tasks.delete(id));
    await pass(9_000);
    expect(steps).toEqual(['start', 'aborted', 'start', 'end']);
  });

  it('waits, and aborts nothing, while the leases cannot be checked', async () => {
    const { client, work, enqueue } = behind(({ url }) =>
      url.endsWith('/keepalive') ? page(502) : undefined,
    );
    const { steps, handle } = recording();
    const [id] = await enqueue(2, { threadId: 'ann' });
    work(handle);
    await pass(20);
    await client.tasks.delete(id);
    await pass(9_000);
    expect(steps).toEqual(['start', 'end', 'start', 'end']);
  });

  it.each([null, 'ann'])('runs beside a task of another installation (thread %p)', async (threadId) => {
    const { steps, handle } = recording();
    for (const { work, enqueue } of [behind(), behind(), behind()]) {
      await enqueue(1, { threadId });
      work(handle);
    }
    await pass(4_100);
    expect(steps).toEqual(['start', 'start', 'start', 'end', 'end', 'end']);
  });
});

describe.each([0, 5])('A handler that outlasts its timeout with lookahead %p', (lookahead) => {
  it.each([
    ['completes if it never looks', 20_000, false, 'COMPLETED'],
    ['fails at its end if it has read the signal', 20_000, true, 'DEAD'],
    ['fails after the keepalive timeout if it hangs', 60_000, false, 'DEAD'],
  ])('keeps its thread, and %s', async (_, runMs, looks, state) => {
    const { memory, work, enqueue, states } = behind(undefined, { lookahead, maxAttempts: 1 });
    await enqueue(3, { threadId: 'ann' });
    const handle = async (task: WorkerTask) => {
      if (task.payload === 1) await sleep(runMs);
      return looks && task.signal.aborted ? 'half' : 'all';
    };
    work(handle, { timeoutMs: 1_000 });
    await pass(Math.min(runMs, 31_000) - 500);
    expect(states()).toEqual(['COMPLETED', 'IN_PROGRESS', 'ENQUEUED']);
    expect((await memory.client.tasks.dequeue('orders', { workerId: 'other' })).tasks).toEqual([]);
    await pass(1_000);
    expect(states()[1]).toBe(state);
    expect(memory.tasks()[1]?.error?.type).toBe(state === 'DEAD' ? 'HANDLER_TIMEOUT' : undefined);
    await pass(40_000);
  });

  it('keeps its lease through a stop', async () => {
    const { work, enqueue, states } = behind(undefined, { lookahead });
    await enqueue(2, { threadId: 'ann' });
    const worker = work(() => sleep(20_000), { timeoutMs: 1_000 });
    await pass(2_000);
    await Promise.all([worker.stop({ graceMs: 1_000 }), pass(2_000)]);
    expect(states()).toEqual(['IN_PROGRESS', 'ENQUEUED']);
    await pass(20_000);
  });
});

describe('A task behind a handler that hangs', () => {
  it.each([
    { threadId: null, slots: [2], queue: {} },
    { threadId: 'ann', slots: [10], queue: { maxAttempts: 1 } },
    { threadId: 'ann', slots: [2, 2], queue: { maxAttempts: 1, lookahead: 5 } },
    { threadId: 'ann', slots: [2], queue: { maxAttempts: 1, maxRunMs: 4_000 } },
  ])(
    'goes to another process, seldom comes back, and takes no slot (%j)',
    async ({ threadId, slots, queue }) => {
      let releases = 0;
      const { memory, work, enqueue } = behind(
        ({ url }) => void (releases += Number(url.endsWith('/release'))),
        {
          backoff: { type: 'fixed', initialMs: 0 },
          keepaliveTimeoutMs: 1_500,
          ...queue,
        },
      );
      const ids = await enqueue(threadId === null ? 1 : 3, { threadId });
      const payloads: unknown[] = [];
      const handle = ({ payload }: WorkerTask) => payloads.push(payload) === 1 && sleep(100_000);
      for (const concurrency of slots) work(handle, { concurrency, prefetch: 0, timeoutMs: 1_000 });
      await pass(3_000);
      await enqueue(1, { payload: 'other' });
      await pass(27_000);
      expect(payloads).toEqual([0, 'other']);
      expect(releases).toBeLessThanOrEqual(24);
      // This process never waits, and so is never ahead of an open poll.
      const tasks = [];
      for (let tries = 0; tries < 14 && tasks.length === 0; tries += 1) {
        await pass(500);
        tasks.push(...(await memory.client.tasks.dequeue('orders', { workerId: 'healthy' })).tasks);
      }
      expect(tasks).toMatchObject([
        threadId === null ? { id: ids[0], attempt: 2 } : { id: ids[1], attempt: 1 },
      ]);
      await pass(70_000);
    },
  );
});

describe('A worker whose handlers hang', () => {
  it.each([
    ['all', { concurrency: 2 }, {}, /queue orders ignore/],
    ['all of a type', {}, { concurrency: 2 }, /for the type video/],
  ])('has a problem and takes no task while %s do', async (_, ofWorker, ofType, message) => {
    const { work, enqueue, states } = behind(undefined, { maxAttempts: 1, keepaliveTimeoutMs: 1_000 });
    const worker = work({ video: { handle: () => sleep(20_000), timeoutMs: 1_000, ...ofType } }, ofWorker);
    await enqueue(1, { type: 'video' });
    await pass(2_000);
    await enqueue(1, { type: 'video' });
    await pass(900);
    expect(worker.problem).toBeNull();
    await pass(1_000);
    expect(worker.problem?.message).toMatch(message);
    await enqueue(1, { type: 'video' });
    await pass(600);
    expect(states()).toEqual(['DEAD', 'DEAD', 'ENQUEUED']);
    await pass(15_600);
    expect(worker.problem).toBeNull();
    await pass(21_000);
  });
});

describe('The default id of a worker', () => {
  it('is that of its process, unless a worker of its queue has that', async () => {
    const { work } = behind();
    // Other test files of this process can hold ids for the usual queues.
    const [first, second, ofMail] = ['named', 'named', 'named-mail'].map((queue) =>
      work(() => null, { queue }),
    );
    expect([second.workerId, ofMail.workerId]).toEqual([`${first.workerId}-2`, first.workerId]);
    await Promise.all([first.stop(), pass(100)]);
    expect(work(() => null, { queue: 'named' }).workerId).toBe(ofMail.workerId);
  });
});

describe('Handlers that run for five times their lease', () => {
  it('start once and are not aborted', async () => {
    const { work, enqueue } = behind(undefined, { keepaliveTimeoutMs: 1_000 });
    const aborted: boolean[] = [];
    await enqueue(3);
    work(async ({ signal }) => {
      await sleep(5_000);
      aborted.push(signal.aborted);
    });
    await pass(12_000);
    expect(aborted).toEqual([false, false, false]);
  });
});

describe('A handler that blocks the event loop beyond the leases', () => {
  it('lets no other task of its response start', async () => {
    const { memory, work, enqueue } = behind(undefined, { maxAttempts: 1 });
    const handle = jest.fn(() => {
      block(30_001);
      memory.advance(30_001);
    });
    await enqueue(3);
    work(handle);
    await pass(100);
    expect(handle).toHaveBeenCalledTimes(1);
  });
});

describe('A response that waits for a blocked event loop', () => {
  it.each([
    { route: '/dequeue', ttlMs: 500, blockMs: 5_000, ran: [0] },
    { route: '/exchange', ttlMs: 500, blockMs: 5_000, ran: [0] },
    { route: '/dequeue', ttlMs: 9_000, blockMs: 5_000, ran: [0, 'late'] },
    { route: '/dequeue', ttlMs: undefined, blockMs: 30_001, ran: [0] },
    { route: '/exchange', ttlMs: undefined, blockMs: 30_001, ran: [0] },
  ])('starts no task after its expiry or its lease (%j)', async ({ route, ttlMs, blockMs, ran }) => {
    const { memory, work, enqueue } = behind(
      async ({ url, send }) => {
        const response = await send();
        const text = await response.text();
        if (url.endsWith(route) && text.includes('"late"')) {
          block(blockMs);
          memory.advance(blockMs);
        }
        return new Response(text, response);
      },
      { maxAttempts: 1 },
    );
    const payloads: unknown[] = [];
    await enqueue(1);
    work(({ payload }) => payloads.push(payload) && sleep(50), { concurrency: 1, prefetch: 0 });
    await pass(route === '/dequeue' ? 200 : 20);
    await enqueue(1, { payload: 'late', ttlMs });
    await pass(500);
    expect(payloads).toEqual(ran);
  });
});
