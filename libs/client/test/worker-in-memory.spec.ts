import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { SpoolClient, Worker, type Handlers, type WorkerEvents, type WorkerOptions } from '../src/index.js';
import { MemorySpool } from '../src/testing/memory-spool.js';

jest.setTimeout(30_000);

let memory: MemorySpool;
const workers: Worker[] = [];

beforeEach(() => {
  memory = new MemorySpool({ queues: { orders: { maxAttempts: 1, keepaliveTimeoutMs: 5_000 } } });
});
afterEach(() => Promise.all(workers.splice(0).map((worker) => worker.stop({ graceMs: 0 }))));

const makeWorker = (handlers: Handlers, more: Partial<WorkerOptions> = {}): Worker => {
  const worker = new Worker({ client: memory.client, queue: 'orders', handlers, ...more });
  workers.push(worker);
  return worker;
};
const next = <Name extends keyof WorkerEvents>(worker: Worker, name: Name) =>
  new Promise<WorkerEvents[Name]>((resolve) => void worker.on(name, resolve));
const enqueue = (...types: string[]) =>
  memory.client.tasks.enqueueBatch(
    'orders',
    types.map((type) => ({ type, payload: null })),
  );
const untilAborted = ({ signal }: { readonly signal: AbortSignal }) =>
  new Promise<void>((resolve) => signal.addEventListener('abort', () => resolve()));

describe('A worker', () => {
  it('completes a task without a result that cannot be stored, and keeps a double', async () => {
    await enqueue('fetch', 'count');
    const worker = makeWorker({ fetch: () => new Response('Sent.'), count: () => 6.022e23 });
    const [dropped] = await Promise.all([next(worker, 'resultDropped'), worker.start(), memory.drain()]);
    expect(dropped.error.message).toContain('Response');
    expect(memory.tasks().map(({ state, result }) => [state, result])).toEqual([
      ['COMPLETED', undefined],
      ['COMPLETED', 6.022e23],
    ]);
  });

  it('gets the keepalive timeout that its queue has at the claim', async () => {
    const worker = makeWorker(({ keepaliveTimeoutMs }) => keepaliveTimeoutMs);
    await worker.start();
    await memory.client.queues.put('orders', { keepaliveTimeoutMs: 90_000 });
    await enqueue('any');
    await memory.drain();
    expect(memory.tasks()).toMatchObject([{ result: 90_000 }]);
  });

  it('sends a progress and a result as they were when it got them', async () => {
    await enqueue('grow');
    const state = { text: 'a' };
    const worker = makeWorker(async (task) => {
      task.progress({ text: 'first' });
      task.progress(state);
      state.text = 'x'.repeat(9_000);
      while (JSON.stringify(memory.tasks()[0]?.lease?.progress) !== '{"text":"a"}')
        await pause(5, null, task);
      state.text = 'b';
      return state;
    });
    worker.on('completed', () => (state.text = 'x'.repeat(70_000)));
    await Promise.all([worker.start(), memory.drain()]);
    expect(memory.tasks()).toMatchObject([{ result: { text: 'b' } }]);
  });

  it.each([{}, { concurrency: 1 }])(
    'releases a task that waits behind a long one, with %j',
    async (limits) => {
      await enqueue('quick');
      const busy = makeWorker(
        { quick: () => undefined, long: untilAborted, third: { handle: untilAborted, ...limits } },
        { concurrency: 1 },
      );
      await Promise.all([busy.start(), memory.drain()]);
      await enqueue('long');
      await next(busy, 'taken');
      await enqueue('third');
      expect(await next(busy, 'settled')).toMatchObject({ task: { type: 'third' }, outcome: 'released' });
    },
  );

  it('releases the task of a response that is on its way at the stop', async () => {
    const client = memory.client.child({
      fetch: async (address, init) => {
        const response = await memory.fetch(address, init);
        await pause(20, null, { signal: init?.signal ?? undefined });
        return response;
      },
    });
    const worker = makeWorker(() => undefined, { client });
    await worker.start();
    await pause(10);
    await enqueue('late');
    await worker.stop();
    expect(memory.tasks()).toMatchObject([{ state: 'ENQUEUED', attempt: 0 }]);
  });

  it.each(['/dequeue', '/exchange'])(
    'runs a task whose response to %s is lost, after an outage',
    async (path) => {
      let failures: number | null = null;
      const client = memory.client.child({
        fetch: async (address, init) => {
          if (failures !== null && (failures -= 1) >= 0) throw new Error('Away.');
          const response = await memory.fetch(address, init);
          if (failures !== null || typeof address !== 'string' || !address.endsWith(path)) return response;
          failures = 3;
          return new Response('<html>', { status: 502 });
        },
      });
      await enqueue('first', 'second');
      const worker = makeWorker(() => undefined, { client, concurrency: 1, prefetch: 0 });
      await Promise.all([next(worker, 'error'), worker.start(), memory.drain()]);
      const ran = { state: 'COMPLETED', attempt: 1 };
      expect(memory.tasks()).toMatchObject([ran, ran]);
    },
  );

  it('asks a service without cancels once, and releases the task of its last response itself', async () => {
    let cancels = 0;
    const client = memory.client.child({
      fetch: async (address, init) => {
        if (typeof address !== 'string' || !address.endsWith('/cancel-dequeues'))
          return memory.fetch(address, init);
        cancels += 1;
        await enqueue('late');
        return memory.fetch(`${address}-unknown`, init);
      },
    });
    const worker = makeWorker(() => undefined, { client });
    await worker.start();
    await pause(10);
    const [settled] = await Promise.all([next(worker, 'settled'), worker.stop()]);
    expect([cancels, settled.outcome]).toEqual([1, 'released']);
    expect(memory.tasks()).toMatchObject([{ state: 'ENQUEUED', attempt: 0 }]);
  });

  it('gets no traceparent that is invalid', async () => {
    const valid = `00-${'a'.repeat(32)}-${'b'.repeat(16)}-01`;
    const given = [valid, valid.replaceAll('a', '0'), valid.replaceAll('b', '0'), valid.replace('00', 'ff')];
    const { tasks } = memory.client;
    for (const traceparent of given) await tasks.enqueue('orders', { payload: null, traceparent });
    const leased = (await tasks.dequeue('orders', { workerId: 'w', max: 4 })).tasks;
    expect(leased.map(({ traceparent }) => traceparent)).toEqual([valid, undefined, undefined, undefined]);
  });

  it.each([400, 401, 403, 404, 413])('keeps a result through a gateway’s %p', async (status) => {
    let refusals = 2;
    const client = memory.client.child({
      fetch: (address, init) =>
        typeof address === 'string' && address.endsWith('/exchange') && (refusals -= 1) >= 0
          ? Promise.resolve(new Response('<html>', { status }))
          : memory.fetch(address, init),
    });
    await enqueue('ship');
    const worker = makeWorker(() => 'sent', { client });
    await Promise.all([next(worker, 'error'), worker.start(), memory.drain()]);
    expect(memory.tasks()).toMatchObject([{ state: 'COMPLETED', result: 'sent' }]);
  });

  it('passes the options of a client on, and takes more types than a dequeue can name', async () => {
    const connection = { url: 'http://spool.invalid', fetch: memory.fetch };
    const handlers = Object.fromEntries(
      Array.from({ length: 201 }, (_, index) => [`t${index}`, () => index]),
    );
    const worker = new Worker({ ...connection, queue: 'orders', handlers });
    workers.push(worker);
    await enqueue('t200');
    await Promise.all([worker.start(), memory.drain()]);
    expect(memory.tasks()).toMatchObject([{ result: 200 }]);
  });

  it('logs a value that is no text as JSON', async () => {
    const { tasks } = await enqueue('talk');
    const worker = makeWorker((task) => Reflect.apply(task.log.bind(task), task, [{ page: 1 }]));
    await Promise.all([worker.start(), memory.drain()]);
    expect((await memory.client.tasks.logs(tasks[0]?.id ?? '')).lines).toMatchObject([
      { message: '{"page":1}' },
    ]);
  });

  it('keeps the lines of a log beside one of an unknown level', async () => {
    const { tasks } = await enqueue('talk');
    const worker = makeWorker((task) => {
      task.log('First.');
      task.log('Second.', 'verbose' as 'info');
    });
    await Promise.all([worker.start(), memory.drain()]);
    expect((await memory.client.tasks.logs(tasks[0]?.id ?? '')).lines).toHaveLength(2);
  });

  it('waits for its queue when nothing awaits its start', async () => {
    const worker = makeWorker(() => undefined, { queue: 'later' });
    void worker.start();
    expect(await next(worker, 'error')).toMatchObject({ error: { code: 'queue_not_found' } });
    await memory.client.queues.put('later');
    expect(await memory.client.tasks.enqueueAndWait('later', { payload: 1 })).toMatchObject({
      state: 'COMPLETED',
    });
  });
});

describe('A duration', () => {
  it.each([Number.POSITIVE_INFINITY, 30 * 86_400_000, 20_000.5])(
    'of %p ms does not end early',
    async (timeoutMs) => {
      const slow: typeof fetch = (...request) => pause(10).then(() => memory.fetch(...request));
      await memory.client.child({ timeoutMs, fetch: slow }).tasks.enqueue('orders', { payload: 1 });
      const worker = makeWorker({ '*': { handle: (task) => pause(50, 1, task), timeoutMs } }, { timeoutMs });
      await Promise.all([next(worker, 'taken'), worker.start()]);
      await Promise.all([worker.stop({ graceMs: timeoutMs }), memory.drain({ timeoutMs })]);
      expect(memory.tasks()).toMatchObject([{ state: 'COMPLETED' }]);
    },
  );

  it.each<unknown>([Number.NaN, 0, -1, '10s'])('of %p is refused as a timeout', async (value) => {
    const timeoutMs = value as number;
    expect(() => new SpoolClient({ url: '', timeoutMs })).toThrow(RangeError);
    expect(() => makeWorker(() => undefined, { timeoutMs })).toThrow(RangeError);
    expect(() => makeWorker({ ship: { handle: () => undefined, timeoutMs } })).toThrow(RangeError);
    await expect(memory.client.queues.list({}, { timeoutMs })).rejects.toThrow(RangeError);
  });

  it.each<unknown>([Number.NaN, -1, '10000'])('of %p is refused as a grace period', async (value) => {
    await expect(makeWorker(() => undefined).stop({ graceMs: value as number })).rejects.toThrow(RangeError);
  });

  it.each([Number.NaN, Number.POSITIVE_INFINITY])('of %p is refused as a delay', async (delayMs) => {
    await expect(memory.client.tasks.enqueue('orders', { payload: 1, delayMs })).rejects.toThrow('/delayMs');
  });
});

describe('A Spool in memory', () => {
  it('rejects a drain for a task that no worker takes', async () => {
    const { tasks } = await enqueue('known', 'unknown');
    await makeWorker({ known: () => undefined }).start();
    await expect(memory.drain()).rejects.toThrow(`Task ${tasks[1]?.id} of "orders" is ready`);
  });

  it('names drain({ queue }) if a follow-up waits in the queue of another service', async () => {
    await memory.client.queues.put('parcels');
    await enqueue('known');
    await makeWorker({ known: (task) => task.followUp({ queue: 'parcels', payload: 1 }) }).start();

    await memory.drain({ queue: 'orders' });
    await expect(memory.drain({ timeoutMs: 1 })).rejects.toThrow(/"parcels" is ready.*drain\(\{ queue \}\)/);
    await expect(memory.drain({ queue: 'parcels', timeoutMs: 1 })).rejects.toThrow(/for its type\.$/);
  });

  it('lists members by their times, and renews a lease by the duration of its dequeue', async () => {
    const { tasks, threads } = memory.client;
    const running = await tasks.enqueue('orders', { payload: 1, threadId: 'a' });
    const dequeued = await tasks.dequeue('orders', { workerId: 'w', keepaliveTimeoutMs: 600_000 });
    const earlier = await tasks.enqueue('orders', {
      payload: 2,
      threadId: 'a',
      scheduledAt: new Date(1_000),
    });
    expect((await threads.members('a')).items).toMatchObject([{ id: earlier.id }, { id: running.id }]);
    const { leaseExpiresAt } = await tasks.keepalive(running.id, {
      leaseToken: dequeued.tasks[0]?.leaseToken ?? '',
    });
    expect(Date.parse(leaseExpiresAt) - memory.now.getTime()).toBe(600_000);
  });
});

describe('A worker without a queue', () => {
  it.each([undefined, null, '', '..'])(
    'refuses to start with %j',
    async (queue) => {
      const worker = makeWorker(() => 1, { queue, waitForQueue: true });
      await expect(worker.start()).rejects.toThrow('"queue" must be the name of a queue');
    },
    2_000,
  );
});
