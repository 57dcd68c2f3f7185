import { describe, expect, it } from '@jest/globals';
import { PauseLimitKeyError, SpoolClient } from '@spool/client';
import { until } from '@spool/test-bed/support/eventually.js';
import { setUpWorkers } from '@spool/test-bed/support/worker-processes.js';

const { spool, here, makeClient, startWorker } = setUpWorkers();

const hourMs = 3_600_000;
const numbers = (count: number): number[] => Array.from({ length: count }, (_, index) => index);

describe('Workers whose partner refuses one of two customers', () => {
  it.each([
    [{}, { prefetch: 0 }],
    [{}, { prefetch: 20 }],
    [{ lookahead: 20 }, {}],
    [{ lookahead: 20, limits: { perKey: { maxInProgress: 3 } } }, { prefetch: 20 }],
  ])('use no attempt and keep the order, in the queue %j with %j', async (configuration, options) => {
    const queue = await here.makeQueue({ maxAttempts: 1, ...configuration });
    const threads = ['acme', 'globex'].flatMap((limitKey) =>
      numbers(4).map((number) => ({ limitKey, threadId: `${queue} ${limitKey} ${number}` })),
    );
    await here.enqueueBatch(
      queue,
      numbers(15).flatMap((payload) => threads.map((thread) => ({ payload, ...thread }))),
    );
    const { apiKeys, overrides } = makeClient();
    const { key } = await apiKeys.create({ name: queue, scopes: ['work'] });
    const delivered = new Map(threads.map(({ threadId }): [string, unknown[]] => [threadId, []]));
    let [isRefusing, refusals] = [true, 0];
    const handle = async ({ limitKey, threadId, payload }) => {
      if (limitKey === 'globex' && payload >= 7 && isRefusing) {
        refusals += 1;
        throw new PauseLimitKeyError(hourMs, 'HTTP 429');
      }
      delivered.get(threadId).push(payload);
    };
    const workers = numbers(2).map(() =>
      startWorker(queue, handle, {
        client: new SpoolClient({ url: spool.url, apiKey: key }),
        concurrency: 3,
        ...options,
      }),
    );
    const all = (event) => workers.flatMap(({ record }) => record[event]);
    const completed = (limitKey) =>
      all('settled').filter(({ task, outcome }) => task.limitKey === limitKey && outcome === 'completed');

    await until('the tasks of the other customer', () => completed('acme').length === 60);
    await until('the pause', async () => (await overrides.list({ queue })).items.length > 0);
    await until('idle workers', () =>
      workers.every(({ worker }) => Object.values(worker.counts).every((count) => count === 0)),
    );
    isRefusing = false;
    await overrides.resume(queue, 'globex');
    await until('the tasks of the paused customer', () => completed('globex').length === 60);

    expect([...delivered.values()]).toEqual(threads.map(() => numbers(15)));
    expect([all('failed'), all('leaseLost'), all('error')]).toEqual([[], [], []]);
    // Each of the four threads can be refused once for each worker.
    expect(refusals).toBeLessThanOrEqual(8);
  });
});
