import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { z } from 'zod';
import {
  defineJobs,
  JobValidationError,
  SpoolClient,
  Worker,
  type Handlers,
  type NewJoin,
} from '../src/index.js';
import { MemorySpool } from '../src/testing/memory-spool.js';

jest.setTimeout(30_000);

let memory: MemorySpool;
let worker: Worker | undefined;

beforeEach(() => {
  memory = new MemorySpool({ queues: { mail: {}, invoices: { maxAttempts: 1 } } });
});
afterEach(() => worker?.stop({ graceMs: 0 }));

const summary = { queue: 'mail', type: 'summary', payload: 3 };
const open = async (payloads: readonly unknown[], more: Partial<NewJoin> = {}) => {
  const batch = payloads.map((payload) => ({ payload }));
  const { tasks, join } = await memory.client.tasks.enqueueJoin('invoices', batch, {
    task: summary,
    ...more,
  });
  return { id: join.id, ids: tasks.map(({ id }) => id) };
};
const drain = () => memory.drain({ queue: 'invoices' });
const work = async (handlers: Handlers): Promise<void> => {
  worker = new Worker({ client: memory.client, queue: 'invoices', handlers });
  await worker.start();
  await drain();
};
const failWrong: Handlers = ({ payload }) => {
  if (payload === 'wrong') throw new Error('No address.');
};
const finalCounts = () => memory.tasks('mail').flatMap(({ join }) => join?.counts ?? []);
const counts = (more: object) => ({ live: 0, completed: 0, dead: 0, removed: 0, ...more });

describe('A join in memory', () => {
  it('waits for follow-ups in any queue but for no duplicate, and enqueues its final task once', async () => {
    const { tasks, joins } = memory.client;
    await tasks.enqueue('mail', { payload: 'known', dedupKey: 'a', delayMs: 60_000 });
    const { id } = await open([1], { name: 'March' });
    await work((task) => {
      if (task.payload === 1) return task.followUp({ payload: 2 });
      task.followUp({ queue: 'mail', payload: task.joinId });
      task.followUp({ queue: 'mail', payload: 'known', dedupKey: 'a' });
    });
    expect(await joins.get(id)).toMatchObject({ state: 'open', counts: counts({ live: 1, completed: 2 }) });

    const [last] = (await tasks.dequeue('mail', { workerId: 'w' })).tasks;
    expect(last).toMatchObject({ joinId: id, payload: id });
    await tasks.complete(last?.id ?? '', { leaseToken: last?.leaseToken ?? '' });
    const finals = (await tasks.dequeue('mail', { workerId: 'w', max: 5 })).tasks;
    expect(finals).toMatchObject([
      { ...summary, join: { id, name: 'March', counts: counts({ completed: 3 }) } },
    ]);
    expect(finals[0]).not.toHaveProperty('joinId');
    expect((await joins.list({ state: 'closed' })).items).toMatchObject([{ id, taskId: finals[0]?.id }]);
    expect((await tasks.list({ joinId: id })).items).toHaveLength(3);
    await expect(joins.delete(id)).rejects.toMatchObject({ code: 'conflict' });
    await memory.client.tasks.delete((await joins.get(id)).taskId);
    memory.advance(400 * 86_400_000);
    await expect(joins.get(id)).rejects.toMatchObject({ code: 'join_not_found' });
  });

  it('counts dead and deleted tasks, and never opens again', async () => {
    const { id, ids } = await open(['wrong', 'fine', 'deleted'], { waitForDead: false });
    await memory.client.tasks.delete(ids[2] ?? '');
    await work(failWrong);
    await memory.client.deadTasks.restart({ ids: ids.slice(0, 1), payload: 'mended' });
    await drain();
    const ended = counts({ completed: 1, dead: 1, removed: 1 });
    expect([finalCounts(), (await memory.client.joins.get(id)).counts]).toEqual([[ended], ended]);
    expect(memory.tasks('invoices').at(-1)).toMatchObject({ payload: 'mended', joinId: undefined });
  });

  it('waits for dead tasks beyond their retention, until they are mended or deleted', async () => {
    const { ids } = await open(['wrong', 'wrong', 'fine']);
    await work(failWrong);
    memory.advance(400 * 86_400_000);
    await memory.client.deadTasks.restart({ ids: ids.slice(0, 1), payload: 'mended' });
    await drain();
    expect(finalCounts()).toEqual([]);
    await memory.client.tasks.delete(ids[1] ?? '');
    expect(finalCounts()).toEqual([counts({ completed: 2, removed: 1 })]);
  });

  it.each([{ mode: 'discard' }, { mode: 'forward', queue: 'mail' }] as const)(
    'is blocked by a dead task that is not in the DLQ, with %j, until it is closed',
    async (deadLetter) => {
      await memory.client.queues.put('invoices', { maxAttempts: 1, deadLetter });
      const { id } = await open(['wrong'], { waitForDead: true });
      await expect(memory.client.joins.close(id)).rejects.toMatchObject({ code: 'conflict' });
      await work(failWrong);
      expect(await memory.client.joins.get(id)).toMatchObject({ blocked: true, abandoned: 1 });
      expect(await memory.client.joins.close(id)).toEqual(await memory.client.joins.close(id));
      expect(finalCounts()).toEqual([counts({ dead: 1 })]);
      expect(memory.tasks('mail').filter(({ joinId }) => joinId !== undefined)).toEqual([]);
    },
  );

  it('keeps its completed tasks while it is open, and for their retention after the end of its final task', async () => {
    const { id, ids } = await open(['fine', 'deleted']);
    await memory.client.tasks.delete(ids[1]);
    await work(failWrong);
    const countAfter = (days) => {
      memory.advance(days * 86_400_000);
      return memory.tasks('invoices').length;
    };
    expect([countAfter(3), finalCounts()]).toEqual([1, []]);
    expect(await memory.client.joins.close(id)).toMatchObject({ forced: true });
    const { tasks, deadTasks } = memory.client;
    const take = async () => (await tasks.dequeue('mail', { workerId: 'test' })).tasks[0];
    const first = await take();
    await tasks.fail(first.id, { leaseToken: first.leaseToken, error: { message: 'No.' }, retryable: false });
    expect(countAfter(3)).toBe(1);
    await deadTasks.restart({ ids: [first.id] });
    expect(countAfter(3)).toBe(1);
    const second = await take();
    await tasks.complete(second.id, { leaseToken: second.leaseToken });
    expect([countAfter(0.5), countAfter(0.5)]).toEqual([1, 0]);
  });

  it('closes when its last lease lapses, and counts the delay of its final task from then', async () => {
    await open([1], { task: { ...summary, delayMs: 5_000 }, waitForDead: false });
    const [task] = (await memory.client.tasks.dequeue('invoices', { workerId: 'crashing' })).tasks;
    memory.advance(60_000);
    expect(Date.parse(memory.tasks('mail')[0]?.scheduledAt ?? '')).toBe(
      Date.parse(task?.leaseExpiresAt ?? '') + 5_000,
    );
  });

  it('has no final task after its deletion', async () => {
    const { id } = await open([1]);
    await memory.client.joins.delete(id);
    await work(() => undefined);
    expect(memory.tasks()).toMatchObject([{ state: 'COMPLETED' }]);
    await expect(memory.client.joins.get(id)).rejects.toMatchObject({ code: 'join_not_found' });
  });

  it('stores nothing for a duplicate, an unknown queue, no task or no join', async () => {
    const { tasks, joins } = memory.client;
    const keyed = { payload: 1, dedupKey: 'a' };
    await expect(tasks.enqueueJoin('invoices', [keyed, keyed], { task: summary })).rejects.toMatchObject({
      code: 'dedup_conflict',
    });
    await expect(open([1], { task: { ...summary, queue: 'nowhere' } })).rejects.toMatchObject({
      code: 'queue_not_found',
    });
    await expect(open([])).rejects.toMatchObject({ code: 'validation_failed' });
    await expect(tasks.enqueueJoin('invoices', [keyed], undefined as never)).rejects.toThrow(TypeError);
    expect([memory.tasks(), (await joins.list()).items]).toEqual([[], []]);
  });
});

describe('enqueueJoin', () => {
  it('makes one join after a lost response, and keeps the key of its caller', async () => {
    const keys: unknown[] = [];
    const { tasks, joins } = new SpoolClient({
      url: 'http://spool.invalid',
      retry: { initialDelayMs: 0 },
      fetch: async (address, init) => {
        const response = await memory.fetch(address, init);
        if (keys.push(new Headers(init?.headers).get('idempotency-key')) === 1) throw new Error('Reset.');
        return response;
      },
    });
    await tasks.enqueueJoin('invoices', [{ payload: 1 }], { task: summary });
    await tasks.enqueueJoin(
      'invoices',
      [{ payload: 2 }],
      { task: summary },
      { headers: { 'Idempotency-Key': 'april' } },
    );
    expect(keys).toEqual([expect.any(String), keys[0], 'april']);
    expect([memory.tasks().length, (await joins.list()).items.length]).toEqual([2, 2]);
  });

  it('validates typed jobs and their final task', async () => {
    const jobs = defineJobs({ bill: { payload: z.int() }, sum: { payload: z.string(), result: z.int() } });
    const invoices = jobs.queue(memory.client, 'invoices');
    const bills = [{ type: 'bill', payload: 1 }] as const;
    await expect(invoices.enqueueJoin(bills, { task: { type: 'sum', payload: 3 } })).rejects.toThrow(
      JobValidationError,
    );
    await expect(invoices.enqueueJoin(bills, { task: { type: 'some', payload: 3 } })).rejects.toThrow(
      RangeError,
    );
    expect(memory.tasks()).toEqual([]);

    await invoices.enqueueJoin(bills, { task: summary });
    await invoices.enqueueJoin(bills, { task: { type: 'sum', payload: 'March' } });
    await work(jobs.handlers({ bill: () => undefined, sum: ({ join }) => join?.counts.completed ?? 0 }));
    expect([memory.tasks('invoices').at(-1)?.result, finalCounts().length]).toEqual([1, 1]);
  });
});
