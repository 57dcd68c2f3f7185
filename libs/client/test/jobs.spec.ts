import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { z } from 'zod';
import { defineJobs, JobResultError, JobValidationError, Worker, type Handlers } from '../src/index.js';
import { MemorySpool } from '../src/testing/memory-spool.js';

jest.setTimeout(120_000);

let spool: MemorySpool;
let worker: Worker | undefined;

beforeEach(() => {
  spool = new MemorySpool({ queues: { orders: {} }, now: new Date(0) });
});
afterEach(() => worker?.stop({ graceMs: 0 }));

const work = (handlers: Handlers): Promise<void> => {
  worker = new Worker({ client: spool.client, queue: 'orders', handlers });
  return worker.start();
};

const day = z.iso.date().transform((text) => new Date(text));
const jobs = defineJobs({
  ship: { payload: z.object({ on: day, days: z.int().default(2) }), result: day },
  note: { payload: z.date() },
});

describe('A typed job', () => {
  it('is stored as the input of its schemas and read as their output', async () => {
    await work(
      jobs.handlers({ ship: ({ payload }) => `2026-01-0${payload.on.getUTCDate() + payload.days}` }),
    );
    const arrival = await jobs.queue(spool.client, 'orders').enqueueAndWait('ship', { on: '2026-01-01' });
    expect(arrival.getUTCDate()).toBe(3);
    expect(spool.tasks()).toMatchObject([{ payload: { on: '2026-01-01' }, result: '2026-01-03' }]);
  });

  it('is refused by the producer when it is wrong, or would be after JSON', async () => {
    const orders = jobs.queue(spool.client, 'orders');
    await expect(orders.enqueue('ship', { on: 1 })).rejects.toThrow('The payload of "ship" is invalid: on: ');
    await expect(orders.enqueueBatch([{ type: 'toString', payload: 1 }])).rejects.toThrow(
      'The defined types are: ship, note.',
    );
    await expect(orders.enqueue('note', new Date())).rejects.toBeInstanceOf(JobValidationError);
    expect(spool.tasks()).toEqual([]);
  });

  it('keeps its retries if its schema throws, and a schema that is none is reported at the start', async () => {
    const warn = jest.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
    const broken = defineJobs({
      throws: { payload: z.unknown().transform((value) => value.absent.member) },
      rejects: { payload: { '~standard': { validate: () => Promise.reject(new Error('No database.')) } } },
      shape: { payload: { id: z.int() } },
    });
    const types = Object.keys(broken.definitions);
    const handlers = broken.handlers(Object.fromEntries(types.map((type) => [type, () => 'ran'])));
    const warnings = warn.mock.calls.map(([message]) => message);
    warn.mockRestore();
    expect(warnings).toEqual([expect.stringContaining('The payload of "shape" has no Standard Schema')]);

    for (const type of types) await spool.client.tasks.enqueue('orders', { type, payload: { id: 1 } });
    await Promise.all([work(handlers), spool.drain()]);
    expect(spool.tasks().map(({ state, attempt }) => `${state} ${attempt}`)).toEqual(
      types.map(() => 'ENQUEUED 1'),
    );
  });

  it('rejects its wait if it has completed without its result, while the plain wait returns the reason', async () => {
    const { tasks } = spool.client;
    const queue = jobs.queue(spool.client, 'orders');
    const { id } = await queue.enqueue('ship', { on: '2026-01-01' });
    const [{ leaseToken }] = (await tasks.dequeue('orders', { workerId: 'w' })).tasks;
    await tasks.complete(id, { leaseToken, resultError: 'It is too large.' });

    const failure = await queue.waitFor('ship', id).catch((error) => error);
    expect(failure).toBeInstanceOf(JobResultError);
    expect(failure).toMatchObject({
      taskId: id,
      message: `Task ${id} has completed, but its result is missing. It is too large.`,
    });
    expect(await tasks.waitFor(id)).toMatchObject({ state: 'COMPLETED', resultError: 'It is too large.' });
  });

  it('dies at once of an invalid payload or result', async () => {
    await work(jobs.handlers({ ship: ({ payload }) => (payload.days === 2 ? 7 : new Map()) }));
    const unchecked = defineJobs(jobs.definitions, { validate: 'worker' }).queue(spool.client, 'orders');
    await expect(unchecked.enqueueAndWait('ship', { on: 'never' })).rejects.toThrow(
      'is DEAD: The payload of',
    );
    await expect(unchecked.enqueueAndWait('ship', { on: '2026-01-01' })).rejects.toThrow(
      'is DEAD: The result of',
    );
    await expect(unchecked.enqueueAndWait('ship', { on: '2026-01-01', days: 1 })).rejects.toThrow(
      'instance of Map',
    );
  });
});

describe('A Spool in memory', () => {
  it('lets leases lapse and backoffs, holds, windows and retention end by its clock', async () => {
    const { tasks, threads } = spool.client;
    await tasks.enqueue('orders', { payload: 1, dedupKey: 'a' });
    await tasks.dequeue('orders', { workerId: 'crashing' });
    await threads.hold('ann', { reason: 'audit', until: new Date(40_000) });
    await tasks.enqueue('orders', { payload: 2, threadId: 'ann' });
    await work(() => undefined);
    const after = async (durationMs: number) => {
      spool.advance(durationMs);
      await spool.drain();
      return spool.tasks().map(({ phase, state }) => phase ?? state);
    };

    expect(await after(30_999)).toEqual(['backoff', 'waiting']);
    expect(await after(1)).toEqual(['COMPLETED', 'waiting']);
    expect(await after(9_000)).toEqual(['COMPLETED', 'COMPLETED']);
    expect(spool.tasks()[0]?.history).toMatchObject([{ outcome: 'lapsed' }, { outcome: 'completed' }]);
    expect(await after(86_400_000)).toEqual([]);
    expect(await tasks.enqueue('orders', { payload: 1, dedupKey: 'a' })).not.toHaveProperty('deduplicated');
  });

  it('gives a new hold a later time than the hold that it replaces', async () => {
    const heldAtMs = async () => {
      const { hold } = await spool.client.threads.hold('ann', { reason: 'audit' });
      return Date.parse(hold?.heldAt ?? '');
    };

    expect(await heldAtMs()).toBe(0);
    expect(await heldAtMs()).toBe(1);
    spool.advance(5_000);
    expect(await heldAtMs()).toBe(5_000);
  });

  it('keeps a rate, and gives awaited results in a queue that retains nothing', async () => {
    const { tasks, queues } = spool.client;
    await queues.put('orders', {
      limits: { rate: { tasks: 1, perMs: 1_000 } },
      retention: { completedMs: 0 },
    });
    await work(() => spool.now.getTime());
    expect(await tasks.enqueueAndWait('orders', { payload: 1 })).toMatchObject({ result: 0 });
    const { id } = await tasks.enqueue('orders', { payload: 2, awaited: true });
    await spool.drain();
    spool.advance(1_000);
    expect(await tasks.waitFor(id)).toMatchObject({ result: 1_000 });
  });

  it('names what it does not support, and the task that nobody takes', async () => {
    const { tasks, queues, schedules } = spool.client;
    await expect(schedules.preview({ specs: [] })).rejects.toThrow(
      'does not support previewSchedule (POST /v1/schedule-preview)',
    );
    await expect(queues.pushSecret('orders')).rejects.toThrow('does not support getPushSecret');
    await expect(queues.testPush('orders')).rejects.toThrow('does not support testPush');
    await expect(tasks.list({ workerId: 'w' })).rejects.toThrow('filter "workerId"');
    await tasks.enqueue('orders', { payload: 1 });
    await expect(spool.drain({ timeoutMs: 1 })).rejects.toThrow(
      'Task 1 of "orders" is ready: start a worker',
    );
  });
});
