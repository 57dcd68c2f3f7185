import { AsyncLocalStorage } from 'node:async_hooks';
import { setImmediate as turn } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { context, ROOT_CONTEXT, trace, type Context } from '@opentelemetry/api';
import { silentLogger } from '../src/logger.js';
import { Worker, type WorkerOptions } from '../src/index.js';
import { OutboxRelay } from '../src/outbox/relay.js';
import { MemorySpool } from '../src/testing/memory-spool.js';

const tenant = new AsyncLocalStorage<string>();

/** A function that notes the store with which it begins, and then enters another. */
const probe = () => {
  const seen: unknown[] = [];
  const visit = (): void => {
    seen.push(tenant.getStore());
    tenant.enterWith(`tenant ${seen.length}`);
  };
  return { seen, visit };
};

const work = async (lookahead: number, options: Pick<WorkerOptions, 'handlers'> & Partial<WorkerOptions>) => {
  const memory = new MemorySpool({ queues: { orders: { lookahead } } });
  const tasks = Array.from({ length: 30 }, (_, payload) => ({ payload, threadId: `${payload % 2}` }));
  await memory.client.tasks.enqueueBatch('orders', tasks);
  const worker = tenant.run('made', () => new Worker({ client: memory.client, queue: 'orders', ...options }));
  const run = async (store: string | undefined): Promise<void> => {
    await (store === undefined ? worker.start() : tenant.run(store, () => worker.start()));
    await memory.drain();
    await worker.stop();
  };
  return { worker, run };
};

describe.each([0, 100])('With lookahead %i, the context of start() is that of', (lookahead) => {
  it.each(['start', undefined])('every handler, where the store is %s', async (store) => {
    const { seen, visit } = probe();
    const handlers = async ({ payload }: { payload: unknown }) => {
      if (Number(payload) % 3 === 0) await turn();
      visit();
    };
    await (await work(lookahead, { handlers })).run(store);
    expect(seen).toEqual(Array.from({ length: 30 }, () => store));
  });

  it('every onRun, which passes its own store on to the handler', async () => {
    const { seen, visit } = probe();
    const inHandlers = new Set<unknown>();
    const { run } = await work(lookahead, {
      onRun: (_task, next) => {
        visit();
        return next();
      },
      handlers: () => void inHandlers.add(tenant.getStore()),
    });
    await run('start');
    expect([new Set(seen), inHandlers.size]).toEqual([new Set(['start']), 30]);
  });

  it('every listener and measurement', async () => {
    const { seen, visit } = probe();
    const { worker, run } = await work(lookahead, { handlers: visit, onMetric: visit });
    for (const name of ['taken', 'completed', 'completed', 'settled'] as const) worker.on(name, visit);
    await run('start');
    expect(seen.length).toBeGreaterThan(150);
    expect(new Set(seen)).toEqual(new Set(['start']));
  });
});

it('each round of a relay begins in the context of its start()', async () => {
  const { seen, visit } = probe();
  let onThird = (): void => undefined;
  const table = {
    readDue: async () => {
      visit();
      if (seen.length === 3) onThird();
      return { rows: [], isFull: false };
    },
    markRefused: async () => undefined,
    delete: async () => undefined,
  };
  const relay = new OutboxRelay(table, { client: new MemorySpool().client, pollMs: 1, logger: silentLogger });
  tenant.run('start', () => relay.start());
  await new Promise<void>((resolve) => (onThird = resolve));
  await relay.stop();
  expect(seen).toEqual(['start', 'start', 'start']);
});

describe('A start inside a span', () => {
  const contexts = new AsyncLocalStorage<Context>();
  const span = trace.wrapSpanContext({ traceId: '1'.repeat(32), spanId: '1'.repeat(16), traceFlags: 1 });
  const startInSpan = (start: () => unknown) =>
    tenant.run('start', () => context.with(trace.setSpan(ROOT_CONTEXT, span), start));
  const current = () => `${tenant.getStore()} ${trace.getActiveSpan() === span ? 'in' : 'outside'} the span`;

  beforeEach(() => {
    context.setGlobalContextManager({
      active: () => contexts.getStore() ?? ROOT_CONTEXT,
      with: (entered, call) => contexts.run(entered, call),
      disable: () => undefined,
    });
  });
  afterEach(() => context.disable());

  it("keeps a worker's requests out of the span, but leaves them the other stores", async () => {
    const memory = new MemorySpool({ queues: { orders: {} } });
    await memory.client.tasks.enqueue('orders', { payload: 1 });
    const [ofRequests, ofHandlers] = [new Set<string>(), new Set<string>()];
    const client = memory.client.child({
      fetch: (url: string, init) => {
        ofRequests.add(current());
        return memory.fetch(url, init);
      },
    });
    const worker = new Worker({
      client,
      queue: 'orders',
      handlers: (task) => {
        task.progress(1);
        ofHandlers.add(current());
      },
    });
    await startInSpan(() => worker.start());
    await memory.drain();
    expect([[...ofRequests], [...ofHandlers]]).toEqual([['start outside the span'], ['start in the span']]);
    await worker.stop();
  });

  it("keeps a relay's rounds out of the span", async () => {
    let onRound = (_seen: string): void => undefined;
    const round = new Promise<string>((resolve) => (onRound = resolve));
    const table = {
      readDue: async () => {
        onRound(current());
        return { rows: [], isFull: false };
      },
      markRefused: async () => undefined,
      delete: async () => undefined,
    };
    const relay = new OutboxRelay(table, { client: new MemorySpool().client, logger: silentLogger });
    startInSpan(() => relay.start());
    expect(await round).toBe('start outside the span');
    await relay.stop();
  });
});
