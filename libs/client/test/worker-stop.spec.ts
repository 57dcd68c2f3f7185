import { EventEmitter, once } from 'node:events';
import { inspect } from 'node:util';
import { describe, expect, it } from '@jest/globals';
import { pino } from 'pino';
import { z } from 'zod';
import { defineJobs, Worker, type WorkerBehaviour } from '../src/index.js';
import { MemorySpool } from '../src/testing/memory-spool.js';
import { createTestTask } from '../src/testing/task-for-test.js';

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

describe('A handler that returns after its signal has fired', () => {
  const untilAborted = ({ signal }) =>
    new Promise((resolve) => signal.addEventListener('abort', () => resolve()));
  const partial = (task) => untilAborted(task).then(() => ({ sent: 12 }));
  const blind = (_, stopped) => stopped.then(() => ({ sent: 100 }));
  let passed: AbortSignal;
  const passing = (change) => ({
    middleware: [
      (task, next) => {
        passed = change({ ...task }.signal);
        return next();
      },
    ],
  });
  const log = pino({}, { write: () => undefined });
  const blindAfter = (show) => (task, stopped) => {
    show(task);
    return blind(task, stopped);
  };
  const asItIs = passing((signal) => signal);
  const looksAtPassed = (_, stopped) => stopped.then(() => ({ sent: passed.aborted ? 12 : 100 }));
  const jobs = defineJobs({ job: { payload: z.null(), result: z.string() } });
  const [released, completed] = ['ENQUEUED 0', 'COMPLETED 1'];

  it.each([
    ['gives its task back at a stop, if it returns nothing', untilAborted, {}, released],
    ['gives its task back at a stop, if it returns a result', partial, {}, released],
    [
      'gives its task back, although its result is invalid',
      jobs.handlers({ job: partial }).job.handle,
      {},
      released,
    ],
    ['fails after a timeout', partial, { timeoutMs: 1 }, 'DEAD 1'],
    ['completes if nobody has taken the signal', blind, {}, completed],
    ['completes if it has logged its task', blindAfter((task) => log.info({ task })), {}, completed],
    [
      'completes after a timeout if it has serialised its task',
      blindAfter((task) => [JSON.stringify(task), inspect(task, { getters: true })]),
      { timeoutMs: 1 },
      completed,
    ],
    [
      'completes if middleware has logged its task',
      blind,
      { middleware: [(task, next) => (log.info({ task }), next())] },
      completed,
    ],
    ['gives its task back if it has copied its task', blindAfter((task) => ({ ...task })), {}, released],
    [
      'gives its task back if a logger has copied its task',
      blindAfter((task) => log.info(task)),
      {},
      released,
    ],
    ['gives its task back if middleware has taken the signal', blind, asItIs, released],
    ['gives its task back if it has read the signal of middleware', looksAtPassed, asItIs, released],
    [
      'gives its task back if middleware has derived a signal',
      looksAtPassed,
      passing((signal) => AbortSignal.any([signal])),
      released,
    ],
    [
      'gives its task back if it derives a signal from that of middleware only after the stop',
      (_, stopped) => stopped.then(() => ({ sent: AbortSignal.any([passed]).aborted ? 12 : 100 })),
      asItIs,
      released,
    ],
    [
      'gives its task back if middleware swallows the reason',
      partial,
      { middleware: [(_, next) => next().catch(() => null)] },
      released,
    ],
    [
      'completes if only its middleware was still running',
      (task) => task.signal.aborted,
      { middleware: [(task, next) => next().then(() => untilAborted(task))] },
      completed,
    ],
  ])('%s', async (_, handle, options, end) => {
    const memory = new MemorySpool({ queues: { orders: { maxAttempts: 1 } } });
    const { client } = memory;
    await client.tasks.enqueue('orders', { type: 'job', payload: null });
    const events = new EventEmitter();
    const [started, stopped] = [once(events, 'started'), once(events, 'stopped').then(() => undefined)];
    const handlers = (task) => {
      events.emit('started');
      return handle(task, stopped);
    };
    const worker = new Worker({ client, queue: 'orders', handlers, ...options });
    await Promise.all([worker.start(), started]);
    const stop = worker.stop({ graceMs: 'timeoutMs' in options ? 20_000 : 10 });
    // Timers fire in order, so this one follows the end of the grace period.
    setTimeout(() => events.emit('stopped'), 30);
    await stop;
    expect(memory.tasks().map(({ state, attempt }) => `${state} ${attempt}`)).toEqual([end]);
  });
});

describe('A logged task', () => {
  it('shows its fields without its signal, also if the logger redacts one', async () => {
    const lines: string[] = [];
    const log = pino({ redact: ['task.payload'] }, { write: (line) => void lines.push(line) });
    const { client } = new MemorySpool({ queues: { orders: {} } });
    const show = (task) => {
      log.info({ task });
      lines.push(JSON.stringify(task), inspect(task));
    };
    const worker = new Worker({ client, queue: 'orders', handlers: show });
    await worker.start();
    await client.tasks.enqueueAndWait('orders', { threadId: 'ann', payload: 'secret' });
    await worker.stop();
    show(createTestTask({ threadId: 'ann', payload: 'secret' }));

    const shown = lines.map((line) =>
      ['ann', 'secret', 'signal'].filter((word) => line.includes(word)).join(),
    );
    expect(shown).toEqual(['ann', 'ann,secret', 'ann,secret', 'ann', 'ann,secret', 'ann,secret']);
  });
});
