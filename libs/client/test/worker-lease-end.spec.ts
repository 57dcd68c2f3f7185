import { describe, expect, it } from '@jest/globals';
import { pass } from './fake-clock.js';
import { hang, page, setUpGateways, sleep } from './gateway.js';

const setUp = setUpGateways();

describe('The signal of a handler', () => {
  it.each([
    ['a lease without keepalives', { keepaliveTimeoutMs: 30_000 }, 29_000],
    ['a short lease without keepalives', { keepaliveTimeoutMs: 3_000 }, 2_500],
    ['maxRunMs', { maxRunMs: 45_000 }, 44_000],
    ['a short maxRunMs', { maxRunMs: 1_200 }, 1_000],
  ])('fires before the end of %s, after a dequeue and after an exchange', async (_, queue, atMs) => {
    const { work, enqueue, events } = setUp(
      ({ url }) => (url.endsWith('/keepalive') && !('maxRunMs' in queue) ? page(502) : undefined),
      queue,
    );
    await enqueue(3);
    work(({ payload, signal }) => payload === 1 || hang(signal), { concurrency: 2, prefetch: 0 });
    await pass(atMs - 50);
    expect(events).toEqual([]);
    await pass(100);
    expect(events).toEqual(['leaseLost 0', 'leaseLost 2']);
  });
});

describe('A change of maxRunMs while a handler runs', () => {
  it.each(
    [
      { from: 6_000, to: 60_000, atMs: 2_000, stopMs: null },
      { from: 6_000, to: 60_000, atMs: 4_700, stopMs: null },
      { from: 6_000, to: 0, atMs: 2_000, stopMs: null },
      { from: 6_000, to: 9_000, atMs: 2_000, stopMs: 8_000 },
      { from: 6_000, to: 6_000, atMs: 2_000, stopMs: 5_000 },
      { from: 0, to: 35_000, atMs: 2_000, stopMs: 34_000 },
      { from: 600_000, to: 15_000, atMs: 2_000, stopMs: 14_000 },
      { from: 0, to: 1_000, atMs: 2_000, stopMs: 10_000 },
    ].flatMap((change) => [0, 10].map((lookahead) => ({ ...change, lookahead }))),
  )('applies to that handler (%j)', async ({ from, to, atMs, stopMs, lookahead }) => {
    const { client, work, enqueue, events, states } = setUp(undefined, { maxRunMs: from, lookahead });
    await enqueue(5, { threadId: 'customer' });
    work(({ payload, signal }) => payload !== 3 || Promise.race([sleep(50_000), hang(signal)]));
    await pass(atMs);
    await client.queues.put('orders', { maxRunMs: to, lookahead });
    await pass((stopMs ?? 51_000) - atMs - 200);
    expect(events).toEqual([]);
    await pass(400);
    expect([events, states()[3]]).toEqual(
      stopMs === null ? [[], 'COMPLETED'] : [['leaseLost 3'], 'IN_PROGRESS'],
    );
  });

  it('is not suspected because the clock of the database has stepped back', async () => {
    const { work, enqueue, states } = setUp(({ url, send }) =>
      url.endsWith('/keepalive')
        ? send().then(async (response) =>
            Response.json(
              JSON.parse(
                (await response.text()).replaceAll(/"leaseExpiresAt":"\d{4}/g, '"leaseExpiresAt":"2001'),
              ),
            ),
          )
        : undefined,
    );
    await enqueue(1);
    work(() => sleep(40_000));
    await pass(41_000);
    expect(states()).toEqual(['COMPLETED']);
  });

  it('is not suspected because a dequeue has travelled for long', async () => {
    const { work, enqueue, states } = setUp(
      ({ url, send }) => (url.endsWith('/dequeue') ? sleep(4_500).then(send) : undefined),
      { keepaliveTimeoutMs: 9_000 },
    );
    await enqueue(1);
    work(() => sleep(40_000));
    await pass(46_000);
    expect(states()).toEqual(['COMPLETED']);
  });
});

describe('A handler that ignores its signal', () => {
  it.each([0, 10])(
    'keeps its task from other workers at a stop, with a lookahead of %d',
    async (lookahead) => {
      const { work, enqueue, events, states } = setUp(undefined, { lookahead });
      await enqueue(5, { threadId: 'customer' });
      const worker = work(({ payload }) => payload !== 3 || sleep(10_000));
      await pass(20);
      await Promise.all([worker.stop({ graceMs: 0 }), pass(6_000)]);
      expect(events).toEqual(['overdue 3', 'leaseLost 3']);
      expect(states()).toEqual(['COMPLETED', 'COMPLETED', 'COMPLETED', 'IN_PROGRESS', 'ENQUEUED']);
    },
  );

  it.each([
    ['until it returns', {}, true],
    ['within a keepalive timeout of its time limit', { timeoutMs: 40_000 }, true],
    ['no longer than that', { timeoutMs: 1_000 }, false],
  ])('gets keepalives after an outage %s', async (_, options, isKept) => {
    let isDown = true;
    let keepalives = 0;
    const { work, enqueue } = setUp(
      ({ url, send }) => {
        if (!url.endsWith('/keepalive')) return undefined;
        if (isDown) return send().then(() => page(502));
        keepalives += 1;
        return undefined;
      },
      { maxAttempts: 1 },
    );
    await enqueue(1);
    work(() => sleep(70_000), options);
    await pass(30_000);
    isDown = false;
    await pass(41_000);
    expect(keepalives >= 3).toBe(isKept);
    keepalives = 0;
    await pass(30_000);
    expect(keepalives).toBe(0);
  });
});
