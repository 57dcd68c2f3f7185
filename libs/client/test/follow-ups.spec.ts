import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { z } from 'zod';
import {
  defineJobs,
  FollowUpRefusedError,
  NotSerializableError,
  SpoolClient,
  Worker,
  type Handlers,
  type WorkerBehaviour,
  type WorkerTask,
} from '../src/index.js';
import { MemorySpool } from '../src/testing/memory-spool.js';

jest.setTimeout(30_000);

interface Completion {
  readonly id: string;
  readonly followUps?: readonly unknown[];
}
type Gateway = (complete: readonly Completion[], send: () => Promise<Response>) => Promise<Response>;

let memory: MemorySpool;
let failures: Error[];
let trouble: unknown[];
const workers: Worker[] = [];

beforeEach(() => {
  memory = new MemorySpool({ queues: { orders: { maxAttempts: 2, lookahead: 100 }, mail: {} } });
  [failures, trouble] = [[], []];
});
afterEach(async () => {
  await Promise.all(workers.splice(0).map((worker) => worker.stop({ graceMs: 0 })));
  jest.restoreAllMocks();
});

const numbers = (count: number): number[] => Array.from({ length: count }, (_, index) => index);
const enqueue = (count: number, threadId: string | null = null) =>
  memory.client.tasks.enqueueBatch(
    'orders',
    numbers(count).map((payload) => ({ type: 'charge', payload, threadId })),
  );
const work = async (
  handlers: Handlers,
  { gateway = (_, send) => send(), ...more }: Partial<WorkerBehaviour> & { gateway?: Gateway } = {},
): Promise<void> => {
  const client = new SpoolClient({
    url: 'http://spool.invalid',
    fetch: (address, init) => {
      const body = JSON.parse(typeof init?.body === 'string' ? init.body : '{}') as {
        complete?: Completion[];
      };
      return gateway(body.complete ?? [], () => memory.fetch(address, init));
    },
  });
  const worker = new Worker({ client, queue: 'orders', handlers, ...more });
  workers.push(worker);
  worker.on('failed', ({ error }) => failures.push(error));
  worker.on('error', ({ error }) => trouble.push(error.name));
  worker.on('leaseLost', ({ loss }) => trouble.push(loss));
  await worker.start();
  await memory.drain({ queue: 'orders' });
};
const outcomes = () => memory.tasks('orders').map(({ state, error }) => error?.type ?? state);
const mails = () => memory.tasks('mail').map(({ payload }) => payload);
const untilAborted = ({ signal }: WorkerTask) =>
  new Promise<void>((resolve) => signal.addEventListener('abort', () => resolve()));
/** No reservation becomes stale on a loaded machine. */
const stopClock = () => jest.spyOn(performance, 'now').mockReturnValue(0);

describe('A follow-up', () => {
  it('is stored once, as it was at the call, when its handler runs twice', async () => {
    await enqueue(1, 'ann');
    await work({
      charge: (task) => {
        const payload = { attempt: task.attempt };
        task.followUp({ type: 'ship', threadId: task.threadId, payload });
        task.followUp({ queue: 'mail', payload, scheduledAt: new Date(0) });
        payload.attempt = 0;
        if (task.attempt === 1) throw new Error('Declined.');
      },
      ship: ({ followsFrom }) => followsFrom,
    });
    expect(memory.tasks()).toHaveLength(1);
    memory.advance(60_000);
    await memory.drain({ queue: 'orders' });
    const [charge, ship, mail] = memory.tasks();
    expect(charge?.followUpIds).toEqual([ship?.id, mail?.id]);
    expect([ship?.result, ship?.threadId, mails()]).toEqual([charge?.id, 'ann', [{ attempt: 2 }]]);
  });

  it('is checked at once, and refused after the end of its handler', async () => {
    await enqueue(1);
    let ended: WorkerTask | undefined;
    await work((task) => {
      ended = task;
      const add = (next: unknown) => () => task.followUp(next as never);
      expect(add({ payload: new Map() })).toThrow(NotSerializableError);
      expect(add({ type: 'ship' })).toThrow('/payload cannot be sent as JSON');
      expect(add([{ payload: 1 }])).toThrow('is one task');
      expect(add({ payload: 1, priority: 10 })).toThrow('priority');
      expect(add({ payload: 1, delayMs: Number.NaN })).toThrow(RangeError);
      expect(add({ payload: 1, dedupKey: 'a', dedupMode: 'replace' })).toThrow('dedupMode');
      for (const payload of numbers(1_000)) task.followUp({ queue: 'mail', payload });
      expect(add({ payload: 1 })).toThrow('at most 1000 follow-ups');
    });
    expect([failures, mails()]).toEqual([[], numbers(1_000)]);
    expect(() => ended?.followUp({ payload: 1 })).toThrow('has ended');
  });

  it.each([
    ['é'.repeat(125_000), '4063234 bytes'],
    [Array.from({ length: 10_000 }, () => 0), '98304 JSON values'],
  ])('is refused beyond the size of an item, case %#', async (payload, limit) => {
    await enqueue(1);
    await work((task) => {
      for (const _ of numbers(17)) task.followUp({ payload });
    });
    expect(failures.map(({ message }) => message)).toEqual([expect.stringContaining(limit)]);
  });

  it('is dropped with its completion when a stop cuts its handler short', async () => {
    await enqueue(1);
    let begin = (): void => undefined;
    const begun = new Promise<void>((resolve) => (begin = resolve));
    const handlers = (task: WorkerTask) => {
      task.followUp({ queue: 'mail', payload: 1 });
      begin();
      return untilAborted(task);
    };
    const worker = new Worker({ client: memory.client, queue: 'orders', handlers });
    await worker.start();
    await begun;
    await worker.stop({ graceMs: 0 });
    expect(await memory.client.tasks.list({})).toMatchObject({ items: [{ state: 'ENQUEUED', attempt: 0 }] });
  });

  it('fails its task when middleware returns before the handler', async () => {
    await enqueue(1);
    const handlers = (task: WorkerTask) => {
      task.followUp({ queue: 'mail', payload: 1 });
      return new Promise(() => undefined);
    };
    await work(handlers, { onRun: (_task, run) => Promise.race([run(), Promise.resolve('fallback')]) });
    expect([failures[0]?.message, mails()]).toEqual([expect.stringContaining('Middleware returned'), []]);
  });

  it('is dropped after a timeout, a lost lease, and an exception that middleware catches', async () => {
    await memory.client.tasks.enqueueBatch(
      'orders',
      ['slow', 'lost', 'caught'].map((type) => ({ type, payload: null })),
    );
    const after = (end: (task: WorkerTask) => Promise<unknown>) => (task: WorkerTask) => {
      task.followUp({ queue: 'mail', payload: task.type });
      return end(task);
    };
    const handlers = {
      slow: { timeoutMs: 1, handle: after(untilAborted) },
      lost: after(({ id }) => memory.client.tasks.delete(id)),
      caught: after(() => Promise.reject(new Error('No.'))),
    };
    await work(handlers, { onRun: (_task, run) => run().catch(() => null) });
    expect([outcomes(), mails()]).toEqual([['HANDLER_TIMEOUT', 'COMPLETED'], []]);
  });

  it('is not stored again after a lost response', async () => {
    await enqueue(1);
    let repeat: () => void;
    const repeated = new Promise<void>((resolve) => (repeat = resolve));
    let sent = 0;
    const gateway: Gateway = async (complete, send) => {
      const response = await send();
      if (complete.length > 0 && ++sent === 1) throw new Error('Reset.');
      if (sent === 2) repeat();
      return response;
    };
    await work((task) => task.followUp({ queue: 'mail', payload: 1 }), { gateway });
    await repeated;
    expect([outcomes(), mails(), failures]).toEqual([['COMPLETED'], [1], []]);
  });
});

describe('A worker with follow-ups', () => {
  it.each([
    { count: 400, payload: '', perRequest: 800 },
    { count: 12, payload: 'x'.repeat(200_000), perRequest: 12 },
  ])('splits completions with $count each into requests that fit', async ({ count, payload, perRequest }) => {
    await enqueue(3);
    const sizes: number[] = [];
    const gateway: Gateway = (complete, send) => {
      sizes.push(complete.flatMap(({ followUps = [] }) => followUps).length);
      return send();
    };
    await work((task) => numbers(count).forEach(() => task.followUp({ queue: 'mail', payload })), {
      gateway,
    });
    expect([Math.max(...sizes), mails().length, trouble]).toEqual([perRequest, 3 * count, []]);
  });

  it('starts no reserved member before the completion is accepted', async () => {
    stopClock();
    await enqueue(20, 'hot');
    const ran: unknown[] = [];
    const tokens = new Set<string>();
    await work((task) => {
      ran.push(task.payload);
      tokens.add(task.leaseToken);
      if (task.payload === 9) task.followUp({ threadId: 'hot', payload: 'urgent', scheduledAt: new Date(0) });
    });
    expect(ran).toEqual([...numbers(10), 'urgent', ...numbers(20).slice(10)]);
    expect(tokens.size).toBeLessThan(10);
  });

  it('reserves no members while every task has follow-ups, so a rate counts each task once', async () => {
    stopClock();
    await memory.client.queues.put('orders', {
      lookahead: 100,
      limits: { rate: { tasks: 1, perMs: 1_000, burst: 60 } },
    });
    await enqueue(20, 'hot');
    await work((task) => task.followUp({ queue: 'mail', payload: task.payload }));
    expect(mails()).toEqual(numbers(20));
  });

  const refusingService =
    (namesPaths: boolean): Gateway =>
    async (complete, send) => {
      const errors = complete.flatMap(({ followUps }, index) =>
        followUps ? { path: `/complete/${index}/followUps`, message: 'Invalid.' } : [],
      );
      if (errors.length === 0) return send();
      const problem = { type: 'about:blank', title: 'Invalid', status: 400, requestId: 'r', detail: 'No.' };
      const body = { ...problem, code: 'validation_failed', errors: namesPaths ? errors : [] };
      return Response.json(body, { status: 400 });
    };
  const smallGateway: Gateway = async (complete, send) =>
    complete.some(({ followUps }) => followUps) ? new Response('Too large', { status: 413 }) : send();
  const refusals = [
    { cause: 'an unknown queue', code: 'queue_not_found', next: { queue: 'nowhere' }, isQuiet: true },
    {
      cause: 'a dedup conflict',
      code: 'dedup_conflict',
      next: { queue: 'mail', dedupKey: 'a' },
      isQuiet: true,
    },
    { cause: 'a 400 with paths', code: 'validation_failed', gateway: refusingService(true), isQuiet: true },
    { cause: 'a 400 without paths', code: 'validation_failed', gateway: refusingService(false) },
    { cause: 'a gateway', code: 'unexpected_answer', gateway: smallGateway },
  ];

  describe.each([null, 'hot'])('in the thread %s', (threadId) => {
    it.each(refusals)(
      'lets only the task die that $cause refuses',
      async ({ code, next, gateway, isQuiet }) => {
        stopClock();
        await enqueue(8, threadId);
        const ran: unknown[] = [];
        const handle = (task: WorkerTask) => {
          ran.push(task.payload);
          if (task.payload !== 4) return;
          task.followUp({ queue: 'mail', payload: 'fine', dedupKey: 'a' });
          task.followUp({ payload: 'other', ...next });
        };
        await work(handle, gateway && { gateway });
        expect(outcomes()).toEqual(
          numbers(8).map((index) => (index === 4 ? 'FOLLOW_UP_REFUSED' : 'COMPLETED')),
        );
        expect(memory.tasks()[4]).toMatchObject({ state: 'DEAD', attempt: 1 });
        expect([ran, mails(), failures]).toMatchObject([numbers(8), [], [{ code }]]);
        expect(failures[0]).toBeInstanceOf(FollowUpRefusedError);
        expect(new Set(trouble)).toEqual(new Set(isQuiet ? [] : ['SpoolProblem']));
      },
    );
  });
});

describe('A report in a Spool in memory', () => {
  it('counts up to the member whose follow-ups are refused, which keeps the lease', async () => {
    const { tasks } = memory.client;
    const ids = (await enqueue(3, 'hot')).tasks.map(({ id }) => id);
    const leaseToken =
      (await tasks.dequeue('orders', { workerId: 'w', lookahead: 5 })).tasks[0]?.leaseToken ?? '';
    const queues = ['mail', 'nowhere', 'mail'];
    const { results } = await tasks.completeBatch(
      ids.map((id, payload) => ({ id, leaseToken, followUps: [{ queue: queues[payload], payload }] })),
    );
    expect(results).toMatchObject([
      { followUpIds: [memory.tasks('mail')[0]?.id] },
      { code: 'queue_not_found' },
      { code: 'conflict' },
    ]);
    expect([outcomes(), mails()]).toEqual([['COMPLETED', 'IN_PROGRESS', 'ENQUEUED'], [0]]);
  });
});

describe('The follow-up of a typed job', () => {
  const jobs = defineJobs({
    charge: { payload: z.number() },
    ship: { payload: z.object({ parcels: z.int().default(1) }) },
    insure: { payload: z.number().refine((cents) => Promise.resolve(cents > 0)) },
  });

  it('is validated by its schema, and needs a queue if the jobs do not define it', async () => {
    await enqueue(5);
    const handlers = jobs.handlers({
      charge: (task) => {
        task.followUp({ queue: 'mail', type: 'receipt', payload: task.payload });
        if (task.payload === 0) task.followUp({ type: 'ship', payload: {} });
        if (task.payload === 1) task.followUp({ queue: 'mail', type: 'ship', payload: { parcels: 'two' } });
        if (task.payload === 2) task.followUp({ type: 'shop', payload: {} });
        if (task.payload >= 3) task.followUp({ type: 'insure', payload: task.payload - 3 });
      },
      ship: ({ payload }) => payload.parcels,
      insure: () => undefined,
    });
    await work(handlers);
    const invalid = 'JobValidationError';
    expect(outcomes().slice(0, 5)).toEqual(['COMPLETED', invalid, 'RangeError', invalid, 'COMPLETED']);
    expect(mails()).toEqual([0, 4]);
    expect(memory.tasks().find(({ type }) => type === 'ship')).toMatchObject({ payload: {}, result: 1 });
  });
});
