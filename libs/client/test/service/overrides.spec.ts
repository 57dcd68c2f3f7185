import { describe, expect, it } from '@jest/globals';
import { SpoolClient, Worker } from '@spool/client';
import { MemorySpool } from '@spool/client/testing';
import { freshName, setUpSpool } from '@spool/test-bed/support/spool.js';

const spool = setUpSpool();
const hourMs = 3_600_000;

const setUp = async (client: SpoolClient, keys: readonly string[], limits = {}) => {
  const { name } = await client.queues.put(freshName('queue'), { limits });
  for (const limitKey of keys) await client.tasks.enqueue(name, { limitKey, payload: limitKey });
  const take = async () =>
    (await client.tasks.dequeue(name, { workerId: 'w', max: 10 })).tasks.map(({ payload }) => payload);
  return { name, take, overrides: client.overrides };
};

describe.each([
  [
    'the service',
    () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey }),
    { setByName: 'first key' },
  ],
  ['MemorySpool', () => new MemorySpool().client, {}],
])('The overrides of %s', (_name, connect, named) => {
  it('stay if a request has seen an earlier state', async () => {
    const { name, overrides } = await setUp(connect(), ['a']);
    const { pause: seen } = await overrides.pause(name, 'a', { reason: 'down', seen: null });
    const { pause } = await overrides.pause(name, 'a', { reason: 'legal' });
    await expect(overrides.resume(name, 'a', { seen })).rejects.toMatchObject({ code: 'conflict' });
    expect(await overrides.resume(name, 'a', { seen: pause })).toMatchObject({ pause: null });
  });

  it('pause one key, which keeps its own limits after the resume', async () => {
    const { name, take, overrides } = await setUp(connect(), ['a', 'a', 'b']);
    await overrides.setLimits(name, 'a', { maxInProgress: 1 });
    const terms = { setBy: expect.any(String), ...named, since: expect.any(String), until: null };
    expect(await overrides.pause(name, 'a', { reason: 'down' })).toEqual({
      queue: name,
      limitKey: 'a',
      pause: { ...terms, reason: 'down' },
      limits: { ...terms, reason: null, maxInProgress: 1 },
    });
    expect(await take()).toEqual(['b']);
    await overrides.resume(name, 'a');
    expect(await take()).toEqual(['a']);
    await overrides.removeLimits(name, 'a');
    expect(await take()).toEqual(['a']);
    expect((await overrides.list({ queue: name })).items).toEqual([]);
  });

  it('replace each limit of perKey, upwards or downwards', async () => {
    const keys = ['a', 'a', 'a', 'b', 'b', 'b', 'c', 'c', 'c'];
    const { name, take, overrides } = await setUp(connect(), keys, { perKey: { maxInProgress: 2 } });
    await overrides.setLimits(name, 'a', { maxInProgress: 3 });
    await overrides.setLimits(name, 'b', { rate: { tasks: 1, perMs: hourMs } });
    expect(await take()).toEqual(['a', 'b', 'c', 'a', 'c', 'a']);
  });

  it('end the reservation of a paused key', async () => {
    const { queues, tasks, overrides } = connect();
    const { name } = await queues.put(freshName('queue'), { lookahead: 5 });
    await tasks.enqueueBatch(
      name,
      [1, 2].map((payload) => ({ payload, threadId: name, limitKey: 'a' })),
    );
    const [{ id, leaseToken, reservation }] = (await tasks.dequeue(name, { workerId: 'w', lookahead: 5 }))
      .tasks;
    expect(reservation).toHaveLength(1);
    await overrides.pause(name, 'a');
    expect(await tasks.exchange(name, { running: [{ id, leaseToken }] })).toMatchObject({
      running: [{ reservedIds: [] }],
    });
  });

  it('shorten a pause only on request', async () => {
    const { name, overrides } = await setUp(connect(), []);
    const until = new Date(Date.now() + hourMs);
    const long = await overrides.pause(name, 'a', { until });
    expect(long.pause?.until).toBe(until.toISOString());
    expect(await overrides.pause(name, 'a', { forMs: 1_000 })).toEqual(long);
    expect(await overrides.pause(name, 'a', { forMs: 0, shorten: true })).toMatchObject({ pause: null });
  });

  it('are listed page by page, also while a program resumes them', async () => {
    const { name, overrides } = await setUp(connect(), []);
    for (const key of ['c', 'a', 'b']) await overrides.pause(name, key);
    expect((await overrides.list({ queue: name, limitKey: 'b' })).items).toMatchObject([{ limitKey: 'b' }]);
    const resumed = [];
    for await (const { limitKey } of overrides.list({ queue: name, limit: 1 }))
      resumed.push((await overrides.resume(name, limitKey)).limitKey);
    expect(resumed).toEqual(['a', 'b', 'c']);
  });

  it('refuse a bad request, and change nothing', async () => {
    const { name, overrides } = await setUp(connect(), []);
    const calls = [
      overrides.pause(name, ''),
      overrides.pause(name, 'a', { until: new Date(Date.now() - hourMs) }),
      overrides.pause(name, 'a', { until: new Date(Date.now() + hourMs), forMs: 1 }),
      overrides.setLimits(name, 'a', {}),
      overrides.pause('missing', 'a'),
    ];
    const codes = await Promise.all(calls.map((call) => call.catch(({ code }) => code)));
    expect(codes).toEqual([...Array.from({ length: 4 }, () => 'validation_failed'), 'queue_not_found']);
    expect((await overrides.list({ queue: name })).items).toEqual([]);
  });

  it('stay when the queue is declared or replaced', async () => {
    const client = connect();
    const { name, overrides } = await setUp(client, []);
    await overrides.setLimits(name, 'a', { maxInProgress: 1 });
    const override = await overrides.pause(name, 'a');
    await client.declare({ queues: { [name]: { limits: { perKey: { maxInProgress: 5 } } } } });
    await client.queues.put(name, {});
    expect((await overrides.list({ queue: name })).items).toEqual([override]);
  });
});

describe('A handler that pauses its customer in a MemorySpool', () => {
  it('runs the thread in order, without a lost attempt, once the clock has reached the end', async () => {
    const memory = new MemorySpool({ queues: { hooks: { maxAttempts: 1 } } });
    const { client } = memory;
    const runs: unknown[] = [];
    const worker = new Worker({
      client,
      queue: 'hooks',
      handlers: async ({ id, leaseToken, payload }) => {
        if (runs.push(payload) > 1) return;
        await client.overrides.pause('hooks', 'a', { forMs: hourMs });
        await client.tasks.release(id, { leaseToken });
        throw new Error('429');
      },
    });
    for (const payload of [1, 2])
      await client.tasks.enqueue('hooks', { threadId: 't', limitKey: 'a', payload });
    await worker.start();
    try {
      await memory.drain();
      memory.advance(hourMs - 1);
      await memory.drain();
      expect(runs).toEqual([1]);
      memory.advance(1);
      await memory.drain();
    } finally {
      await worker.stop();
    }
    expect(runs).toEqual([1, 1, 2]);
    expect(memory.tasks().map(({ state }) => state)).toEqual(['COMPLETED', 'COMPLETED']);
  });
});
