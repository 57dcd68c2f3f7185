import { afterEach, beforeEach, jest } from '@jest/globals';
import { Worker, type Handlers, type NewTask, type WorkerBehaviour } from '../src/index.js';
import { MemorySpool } from '../src/testing/memory-spool.js';
import { installClock, pass } from './fake-clock.js';

/** Responds in Spool's place, or returns undefined to let the request pass. */
export type Gateway = (request: {
  readonly url: string;
  readonly body: string;
  readonly signal: AbortSignal;
  readonly send: () => Promise<Response>;
}) => Response | Promise<Response> | undefined;

export const page = (status: number): Response => new Response('<html>', { status });
export const sleep = (durationMs: number) => new Promise((resolve) => setTimeout(resolve, durationMs));
export const hang = (signal: AbortSignal) =>
  new Promise<never>((_, reject) => {
    signal.throwIfAborted();
    signal.addEventListener('abort', () => reject(signal.reason));
  });

/** Fakes the timers of a file. Returns a function that makes a Spool in memory behind a gateway. */
export const setUpGateways = () => {
  const workers: Worker[] = [];
  beforeEach(installClock);
  afterEach(async () => {
    await Promise.all([...workers.splice(0).map((worker) => worker.stop({ graceMs: 0 })), pass(12_000)]);
    jest.restoreAllMocks();
  });
  return (gateway: Gateway = () => undefined, configuration = {}) => {
    const memory = new MemorySpool({ queues: { orders: configuration, mail: {} } });
    const client = memory.client.child({
      retry: {},
      fetch: async (url: string, init) => {
        const send = () => memory.fetch(url, init);
        return await (gateway({ url, body: init.body ?? '', signal: init.signal, send }) ?? send());
      },
    });
    const events: string[] = [];
    const work = (handlers: Handlers, more: Partial<WorkerBehaviour> = {}): Worker => {
      const worker = new Worker({ client, queue: 'orders', handlers, ...more });
      worker.on('error', () => undefined);
      for (const name of ['resultDropped', 'failed', 'leaseLost', 'overdue'] as const)
        worker.on(name, ({ task }) => events.push(`${name} ${JSON.stringify(task.payload)}`));
      workers.push(worker);
      void worker.start();
      return worker;
    };
    const enqueue = async (count: number, fields: Partial<NewTask> = {}): Promise<string[]> => {
      const batch = Array.from({ length: count }, (_, payload) => ({ payload, ...fields }));
      const [{ tasks }] = await Promise.all([memory.client.tasks.enqueueBatch('orders', batch), pass(0)]);
      return tasks.map(({ id }) => id);
    };
    const states = () => memory.tasks('orders').map(({ state }) => state);
    return { memory, client, events, work, enqueue, states };
  };
};
