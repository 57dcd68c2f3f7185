// @slow It runs many seeds.
import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, it } from '@jest/globals';
import { RetryAfterError, SpoolClient, Worker, type Handler } from '@spool/client';
import { type Choices, choicesOf, testSeed } from '@spool/test-bed/support/choices.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';

const spool = setUpSpool();

const seeds = Array.from(
  { length: Number(process.env['SPOOL_TEST_SEEDS'] ?? 2) },
  (_, index) => testSeed + index,
);

const pages = [
  ...[200, 400, 401, 403, 404, 413, 502].map((status) => () => new Response('<html>', { status })),
  () => new Response(null, { status: 204 }),
];
/** The last reads as Spool's response to a dequeue without tasks, so it never replaces a real one. */
const foreignResponses = [...pages, () => Response.json({ results: [], complete: [], fail: [], tasks: [] })];

/** Stands between workers and Spool: delays, outages, responses of its own, and lost responses. */
class Gateway {
  isCalm = false;
  #awayUntilMs = 0;

  constructor(private readonly choices: Choices) {}

  readonly fetch: typeof fetch = async (address, init) => {
    const { below, oneOf } = this.choices;
    const fate = this.isCalm ? -1 : below(40);
    if (fate === 0) this.#awayUntilMs = performance.now() + below(150);
    if (performance.now() < this.#awayUntilMs) throw new Error('Away.');
    if (fate > 0 && fate <= 4) return oneOf(foreignResponses)();
    const response = await fetch(address, init);
    const text = await response.text();
    if (fate === 5 || fate === 6) throw new Error('Lost.');
    if (fate === 7 || fate === 8) return oneOf(pages)();
    await pause(below(30), null, { signal: init?.signal ?? undefined });
    return new Response(text === '' ? null : text, { status: response.status, headers: response.headers });
  };
}

const oddResults = [() => new Response('Sent.'), () => 1n, () => 'x'.repeat(70_000), () => [Number.NaN]];

/** A handler, and its record: the runs of each task, the results of those that succeeded, and the threads that overlapped. */
const recordingHandler = ({ below, oneOf }: Choices) => {
  const runs = new Map<string, number>();
  const results = new Map<string, unknown[]>();
  const running = new Set<string>();
  const overlaps: string[] = [];
  const handle: Handler = async (task) => {
    const { id } = task;
    const thread = task.threadId ?? id;
    if (running.has(thread)) overlaps.push(thread);
    running.add(thread);
    runs.set(id, (runs.get(id) ?? 0) + 1);
    const progress = { text: '' };
    task.progress(progress);
    task.progress(progress);
    progress.text = 'x'.repeat(9_000);
    await pause(below(20));
    running.delete(thread);
    if (below(6) === 0) throw new RetryAfterError(0);
    const isOdd = below(4) === 0;
    results.set(id, [...(results.get(id) ?? []), isOdd ? undefined : id]);
    return isOdd ? oneOf<() => unknown>(oddResults)() : id;
  };
  return { handle, runs, results, overlaps };
};

describe('Workers behind a faulty gateway, which stop at any moment,', () => {
  it.each(seeds.map((seed) => ({ seed, lookahead: seed % 2 === 0 ? 5 : 0 })))(
    'count only attempts that ran, drop no finished work and never overlap (seed $seed, lookahead $lookahead)',
    async ({ seed, lookahead }) => {
      const choices = choicesOf(seed);
      const { below, oneOf } = choices;
      const direct = new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
      const { name: queue } = await direct.queues.put(freshName('queue'), {
        lookahead,
        maxAttempts: 100,
        keepaliveTimeoutMs: 600_000,
      });
      const gateway = new Gateway(choices);
      const { handle, runs, results, overlaps } = recordingHandler(choices);
      const startWorker = (): Worker => {
        const worker = new Worker({
          client: direct.child({ fetch: gateway.fetch }),
          queue,
          concurrency: 1 + below(4),
          handlers: { plain: handle, limited: { handle, concurrency: 1 } },
        });
        for (const name of ['error', 'resultDropped'] as const) worker.on(name, () => undefined);
        void worker.start();
        return worker;
      };

      const ids: string[] = [];
      const workers = [startWorker(), startWorker()];
      const stops: Promise<void>[] = [];
      for (let step = 0; step < 30; step += 1) {
        const threadId = oneOf([null, `${queue}-a`, `${queue}-b`]);
        const task = { type: oneOf(['plain', 'limited']), threadId, payload: step };
        const burst = Array.from({ length: 1 + below(lookahead + 1) }, () => task);
        ids.push(...(await direct.tasks.enqueueBatch(queue, burst)).tasks.map(({ id }) => id));
        await pause(below(15));
        if (below(3) === 0) {
          const stopped = workers.splice(below(2), 1, startWorker());
          stops.push(
            ...stopped.map((worker) => worker.stop({ graceMs: oneOf([20_000, Number.POSITIVE_INFINITY]) })),
          );
        }
        await pause(below(60));
      }
      gateway.isCalm = true;
      await Promise.all([...stops, ...workers.map((worker) => worker.stop())]);
      expect((await direct.tasks.list({ queue, state: 'IN_PROGRESS' })).items).toEqual([]);

      const last = startWorker();
      const isDone = async () =>
        (await direct.tasks.list({ queue, state: ['ENQUEUED', 'IN_PROGRESS'] })).items.length === 0;
      await until('the end of every task', isDone).finally(() => last.stop());
      const tasks = await Promise.all(ids.map((id) => direct.tasks.get(id)));
      expect(
        tasks.map(({ id, state, attempt, result }) => ({ id, state, attempt, results: [result] })),
      ).toEqual(
        ids.map((id) => ({ id, state: 'COMPLETED', attempt: runs.get(id), results: results.get(id) })),
      );
      expect(overlaps).toEqual([]);
    },
  );
});

describe('A worker behind a firewall', () => {
  it.each([0, 20])(
    'completes every task, and drops only the refused result (lookahead %i)',
    async (lookahead) => {
      const direct = new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
      const { name: queue } = await direct.queues.put(freshName('queue'), { lookahead });
      const results = ['a', 'b', '<script>', 'c', 'd'];
      const threadId = lookahead === 0 ? null : queue;
      const { tasks } = await direct.tasks.enqueueBatch(
        queue,
        results.map((payload) => ({ payload, threadId })),
      );
      const client = direct.child({
        fetch: async (address, init) =>
          typeof init?.body === 'string' && init.body.includes('<script>')
            ? new Response('<html>', { status: 406 })
            : await fetch(address, init),
      });
      const worker = new Worker({ client, queue, handlers: ({ payload }) => payload });
      for (const name of ['error', 'resultDropped'] as const) worker.on(name, () => undefined);
      await worker.start();
      const ended = await Promise.all(tasks.map(({ id }) => direct.tasks.waitFor(id))).finally(() =>
        worker.stop(),
      );
      expect(ended.map(({ state, result }) => result ?? state)).toEqual(['a', 'b', 'COMPLETED', 'c', 'd']);
      expect(ended.map(({ attempt }) => attempt)).toEqual([1, 1, 1, 1, 1]);
    },
  );
});
