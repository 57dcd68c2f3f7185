import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import {
  NonRetryableError,
  withDates,
  Worker,
  type Handler,
  type Handlers,
  type WorkerOptions,
  type WorkerTask,
} from '../src/index.js';
import { MemorySpool } from '../src/testing/memory-spool.js';

jest.setTimeout(30_000);

interface Body {
  readonly lookahead?: number;
  readonly dequeue?: { readonly lookahead?: number };
  readonly complete?: readonly { readonly id: string }[];
  readonly running?: readonly { readonly id: string; readonly handBack: boolean }[];
}
type Gateway = (body: Body, send: () => Promise<Response>) => Promise<Response>;

let memory: MemorySpool;
let bodies: Body[];
let ran: number[];
let trouble: unknown[];
/** The workers' clock, which only tests move: a loaded machine makes no reservation stale. */
let nowMs: number;
const workers: Worker[] = [];

beforeEach(() => {
  memory = new MemorySpool({ queues: { orders: { lookahead: 100, keepaliveTimeoutMs: 60_000 } } });
  [bodies, ran, trouble, nowMs] = [[], [], [], 0];
  jest.spyOn(performance, 'now').mockImplementation(() => nowMs);
});
afterEach(async () => {
  await Promise.all(workers.splice(0).map((worker) => worker.stop({ graceMs: 0 })));
  jest.restoreAllMocks();
});

const numbers = (count: number): number[] => Array.from({ length: count }, (_, index) => index);
const enqueue = async (count: number, typeOf: (index: number) => string = () => 'step') => {
  const members = numbers(count).map((payload) => ({ payload, threadId: 'hot', type: typeOf(payload) }));
  return (await memory.client.tasks.enqueueBatch('orders', members)).tasks.map(({ id }) => id);
};
const until = async (holds: () => boolean): Promise<void> => {
  while (!holds()) await pause(2);
};
const untilAborted = ({ signal }: WorkerTask) =>
  new Promise<void>((_, reject) => signal.addEventListener('abort', () => reject(new Error('Aborted.'))));
const states = () => memory.tasks().map(({ state, attempt }) => `${state} ${attempt}`);
const repeated = (count: number, text: string) => numbers(count).map(() => text);
const asksForLookahead = (body: Body): boolean => (body.dequeue ?? body).lookahead !== undefined;

const recording =
  (special: Readonly<Record<number, Handler>> = {}): Handler =>
  (task) => {
    ran.push(Number(task.payload));
    return special[Number(task.payload)]?.(task);
  };

/** The first member runs alone, since a worker asks for none until it knows its speed. */
const startWorker = (
  handlers: Handlers,
  more: Partial<WorkerOptions> = {},
  gateway: Gateway = (_, send) => send(),
) => {
  const client = memory.client.child({
    fetch: (address, init) => {
      const body = JSON.parse(typeof init?.body === 'string' ? init.body : '{}') as Body;
      bodies.push(body);
      return gateway(body, () => memory.fetch(address, init));
    },
  });
  const worker = new Worker({ client, queue: 'orders', handlers, concurrency: 1, prefetch: 0, ...more });
  worker.on('error', ({ error }) => trouble.push(error));
  worker.on('leaseLost', ({ task }) => trouble.push(task.payload));
  workers.push(worker);
  void worker.start();
  return worker;
};

describe('A worker on a queue with lookahead', () => {
  it('runs a thread in order, with one report per reservation and one pair of events per member', async () => {
    const ids = await enqueue(203);
    const worker = startWorker(
      recording({ 1: (task) => 'reservation' in task, 5: (task) => task.log('Fifth.') }),
    );
    const [taken, settled]: [string[], string[]] = [[], []];
    worker.on('taken', ({ tasks }) => taken.push(...tasks.map(({ id }) => id)));
    worker.on('settled', ({ task }) => settled.push(task.id));
    await until(() => settled.length === 203);
    expect([ran, taken, settled, trouble]).toEqual([numbers(203), ids, ids, []]);
    expect(bodies.flatMap(({ complete }) => complete?.length ?? [])).toEqual([1, 101, 101]);
    expect(states()).toEqual(repeated(203, 'COMPLETED 1'));
    expect(memory.tasks()[1]?.result).toBe(false);
    expect((await memory.client.tasks.logs(ids[5] ?? '')).lines).toMatchObject([{ message: 'Fifth.' }]);
  });

  it.each([
    ['the option 0', { lookahead: 0 }, 0],
    ['slow handlers', {}, 60],
  ])('asks for none with %s', async (_, options, runMs) => {
    await enqueue(4);
    startWorker(() => (nowMs += runMs), options);
    await memory.drain();
    expect(bodies.filter(asksForLookahead)).toEqual([]);
  });

  it.each([-1, 251, 1.5])('refuses the option %p', (lookahead) => {
    expect(() => startWorker(recording(), { lookahead })).toThrow(
      '"lookahead" must be a whole number from 0 to 250',
    );
  });

  it('starts no member after a failure, and hands the rest back without an attempt', async () => {
    await memory.client.queues.put('orders', { lookahead: 100, onDeath: 'hold' });
    await enqueue(6);
    startWorker(recording({ 3: () => Promise.reject(new NonRetryableError('No.')) }));
    await memory.drain();
    expect([ran, trouble]).toEqual([numbers(4), []]);
    expect(states()).toEqual([...repeated(3, 'COMPLETED 1'), 'DEAD 1', ...repeated(2, 'ENQUEUED 0')]);
  });

  it('starts no member 100 ms after its request, until a result has listed it again', async () => {
    await enqueue(6);
    const hold = async () => {
      await memory.client.threads.hold('hot', { reason: 'Look.' });
      nowMs += 100;
    };
    startWorker(recording({ 2: hold }));
    await memory.drain();
    expect([ran, trouble]).toEqual([numbers(3), []]);
    expect(states()).toEqual([...repeated(3, 'COMPLETED 1'), ...repeated(3, 'ENQUEUED 0')]);
  });

  it('confirms the reservation of a poll whose response was late, and goes on with it', async () => {
    await enqueue(1);
    startWorker(recording());
    await until(() => bodies.some(({ lookahead }) => lookahead !== undefined));
    nowMs += 100;
    const ids = await enqueue(4);
    await memory.drain();
    expect(bodies.flatMap(({ running = [] }) => running)).toMatchObject([{ id: ids[0], handBack: false }]);
    expect(bodies.flatMap(({ complete }) => complete?.length ?? [])).toEqual([1, 0, 4]);
  });

  it('names a slow member and hands back the rest, so that its progress and its lapse are its own', async () => {
    await enqueue(6);
    const slow: Handler = (task) => {
      task.progress('half');
      nowMs += 100;
      return untilAborted(task);
    };
    startWorker(recording({ 3: slow }));
    await until(() => memory.tasks()[3]?.lease?.progress === 'half');
    expect(states()).toEqual([...repeated(3, 'COMPLETED 1'), 'IN_PROGRESS 1', ...repeated(2, 'ENQUEUED 0')]);
    await memory.client.queues.pause('orders');
    memory.advance(60_000);
    expect(memory.tasks()[3]).toMatchObject({ attempt: 1, error: { type: 'KEEPALIVE_LAPSED' } });
  });

  it('aborts a member that is deleted, and keeps the thread until its handler has returned', async () => {
    const ids = await enqueue(6);
    let during: string[] = [];
    const deleted: Handler = async (task) => {
      await memory.client.tasks.delete(task.id);
      nowMs += 100;
      await untilAborted(task).catch(() => undefined);
      await until(() => memory.tasks()[2]?.state === 'IN_PROGRESS');
      during = states();
    };
    startWorker(recording({ 3: deleted }));
    await until(() => during.length > 0);
    await memory.drain();
    expect(during).toEqual([...repeated(2, 'COMPLETED 1'), 'IN_PROGRESS 1', ...repeated(2, 'ENQUEUED 0')]);
    expect([ran, trouble, states()]).toEqual([numbers(ids.length), [3], repeated(5, 'COMPLETED 1')]);
  });

  it('repeats a report whose response was lost', async () => {
    await enqueue(6);
    let isLost = false;
    const worker = startWorker(recording(), {}, async ({ complete = [] }, send) => {
      const response = await send();
      if (complete.length < 5 || isLost) return response;
      isLost = true;
      throw new Error('Lost.');
    });
    let settled = 0;
    worker.on('settled', () => (settled += 1));
    await until(() => settled === 6);
    expect([ran, trouble.length, states()]).toEqual([numbers(6), 1, repeated(6, 'COMPLETED 1')]);
  });

  it('keeps a running member if a gateway answers its report, and repeats the report', async () => {
    await enqueue(4);
    let reports = 0;
    const slow: Handler = () => {
      nowMs += 100;
      return until(() => reports > 1 || trouble.includes(1));
    };
    startWorker(recording({ 1: slow }), {}, async ({ running }, send) => {
      if (running === undefined) return await send();
      reports += 1;
      return reports === 1 ? Response.json({ complete: [], fail: [], tasks: [] }) : await send();
    });
    await until(() => trouble.length > 0);
    expect(trouble).toMatchObject([{ code: 'unexpected_answer' }]);
    await memory.drain();
    expect([ran, trouble.length, states()]).toEqual([numbers(4), 1, repeated(4, 'COMPLETED 1')]);
  });

  it('keeps the lease through results that are too large for one request', async () => {
    await enqueue(102);
    startWorker(() => 'x'.repeat(60_000));
    await memory.drain();
    const reports = bodies.filter(({ complete }) => complete !== undefined).slice(1);
    expect(reports.map(({ running }) => running?.length ?? 0)).toEqual([1, 0]);
    expect([trouble, states()]).toEqual([[], repeated(102, 'COMPLETED 1')]);
  });

  it('reports what has finished at a stop, and releases the member that does not return', async () => {
    await enqueue(6);
    const worker = startWorker(recording({ 3: untilAborted }));
    await until(() => ran.length === 4);
    await worker.stop({ graceMs: 0 });
    expect([trouble, states()]).toEqual([[], [...repeated(3, 'COMPLETED 1'), ...repeated(3, 'ENQUEUED 0')]]);
  });

  it('starts no member whose type is at its concurrency', async () => {
    await memory.client.tasks.enqueue('orders', { type: 'limited', payload: -1 });
    await enqueue(5, (index) => (index === 3 ? 'limited' : 'step'));
    const handle = recording({ [-1]: untilAborted });
    const worker = startWorker({ '*': handle, limited: { handle, concurrency: 1 } }, { concurrency: 2 });
    await until(() => memory.tasks()[4]?.state === 'IN_PROGRESS' && worker.counts.waiting === 1);
    expect(ran).toEqual([-1, 0, 1, 2]);
  });
});

describe('A reservation of a Spool in memory', () => {
  const dequeue = async () => {
    const [task] = (await memory.client.tasks.dequeue('orders', { workerId: 'w', lookahead: 3 })).tasks;
    if (task === undefined) throw new Error('No task is ready.');
    const item = (id: string | undefined) => ({ id: id ?? '', leaseToken: task.leaseToken });
    return { task, item };
  };

  it('refuses a report that skips a member, and lists only the members that still stand', async () => {
    const { tasks } = memory.client;
    const ids = await enqueue(5);
    const { task, item } = await dequeue();
    expect(withDates(task).reservation?.[0]).toMatchObject({
      id: ids[1],
      attempt: 1,
      enqueuedAt: memory.now,
    });
    expect(memory.tasks().map(({ reserved }) => reserved)).toEqual([undefined, true, true, true, undefined]);
    const conflict = { code: 'conflict' };
    expect((await tasks.completeBatch([item(ids[0]), item(ids[2])])).results).toMatchObject([
      conflict,
      conflict,
    ]);
    await expect(tasks.complete(ids[1] ?? '', { leaseToken: task.leaseToken })).rejects.toMatchObject(
      conflict,
    );
    await tasks.reschedule(ids[3] ?? '', new Date(memory.now.getTime() + 5_000));
    const { running } = await tasks.exchange('orders', { complete: [item(ids[0])], running: [item(ids[1])] });
    expect(running).toMatchObject([{ reservedIds: [ids[2]] }]);
  });

  it('lapses without an attempt, and its members then run one per lease', async () => {
    await enqueue(5);
    await dequeue();
    memory.advance(60_000);
    expect(states()).toEqual(repeated(5, 'ENQUEUED 0'));
    expect(memory.tasks().map(({ possiblyRun }) => possiblyRun)).toEqual([true, true, true, true, undefined]);
    expect((await dequeue()).task.reservation).toBeUndefined();
    memory.advance(60_000);
    expect(states()[0]).toBe('ENQUEUED 1');
  });

  it('ends where a rate has no more tokens', async () => {
    await memory.client.queues.put('orders', {
      lookahead: 100,
      limits: { rate: { tasks: 2, burst: 2, perMs: 60_000 } },
    });
    await enqueue(5);
    expect((await dequeue()).task.reservation).toHaveLength(1);
  });
});
