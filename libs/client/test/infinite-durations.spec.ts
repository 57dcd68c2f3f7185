import { describe, expect, it, jest } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { Outbox } from '@spool/client/outbox';
import { createTestTask, MemorySpool } from '@spool/client/testing';

const dayMs = 86_400_000;
const endless = Object.freeze({
  payload: { maxMs: 1 },
  dedupKey: 'k',
  dedupWindowMs: Infinity,
  backoff: Object.freeze({ maxMs: Infinity }),
});
const longest = { ...endless, dedupWindowMs: 30 * dayMs, backoff: { maxMs: 30 * dayMs } };

describe('An infinite duration', () => {
  it.each([false, true])('keeps a dedup key for 30 days (merging: %p)', async (mergeEnqueues) => {
    const memory = new MemorySpool({ queues: { q: {}, endless: { dedupWindowMs: Infinity } } });
    const { tasks } = new SpoolClient({ url: 'http://spool.invalid', fetch: memory.fetch, mergeEnqueues });
    const counts = [];
    for (const advanceMs of [0, 30 * dayMs - 1, 1]) {
      memory.advance(advanceMs);
      await Promise.all([tasks.enqueue('q', endless), tasks.enqueue('q', endless)]);
      await tasks.enqueue('endless', { payload: 1, dedupKey: 'k' });
      counts.push(memory.tasks().length);
    }
    expect(counts).toEqual([2, 2, 4]);
  });

  it('is sent as the longest that Spool takes, at any depth', async () => {
    const bodies: unknown[] = [];
    const warn = jest.fn();
    const { queues, tasks } = new SpoolClient({
      url: 'http://spool.invalid',
      logger: { ...console, warn },
      fetch: (_, init) => {
        bodies.push(JSON.parse(init?.body as string));
        return Promise.resolve(Response.json({ code: 'queue_not_found' }, { status: 404 }));
      },
    });
    const ended = () => undefined;
    await tasks.enqueueBatch('q', [{ payload: 1 }, endless]).catch(ended);
    await queues.patch('q', { retention: { deadMs: Infinity }, ttlMs: Infinity }).catch(ended);
    await tasks.dequeue('q', { workerId: 'w', waitMs: Infinity, keepaliveTimeoutMs: Infinity }).catch(ended);
    expect(bodies).toMatchObject([
      { tasks: [{ payload: 1 }, longest] },
      { retention: { deadMs: 400 * dayMs }, ttlMs: null },
      { waitMs: 30_000, keepaliveTimeoutMs: dayMs },
    ]);
    expect(warn).not.toHaveBeenCalled();
  });

  it('is the longest in a follow-up', () => {
    const task = createTestTask({ payload: 1 });
    task.followUp(endless);
    expect(task.recorded.followUps).toEqual([longest]);
  });

  it.each([60_000, Infinity])('is the longest in an outbox whose window is %p', async (dedupWindowMs) => {
    const write = jest.fn((_statement: string, _values: (string | null)[]) => Promise.resolve());
    const outbox = new Outbox(
      { dialect: 'mysql', read: () => Promise.resolve([]), write },
      { dedupWindowMs },
    );
    await outbox.enqueue({}, 'q', endless);
    expect(JSON.parse(write.mock.calls[0]?.[1][2] ?? '')).toEqual({
      ...longest,
      outboxKey: expect.any(String),
      outboxWindowMs: Math.min(dedupWindowMs, longest.dedupWindowMs),
    });
    await expect(outbox.enqueue({}, 'q', { ...endless, dedupWindowMs: Number.NaN })).rejects.toThrow('NaN');
  });
});

describe('A number or a time that JSON would send as null', () => {
  const invalid = new Date(Number.NaN);
  const calls: Record<string, (client: SpoolClient) => unknown> = {
    '/limits/maxInProgress cannot be NaN': ({ queues }) =>
      queues.patch('q', { limits: { maxInProgress: Number.NaN } }),
    '/limits/perKey/maxInProgress cannot be -Infinity': (client) =>
      client.declare({ queues: { q: { limits: { perKey: { maxInProgress: -Infinity } } } } }),
    '/maxAttempts cannot be Infinity': ({ queues }) => queues.put('q', { maxAttempts: Infinity }),
    '/priority cannot be NaN': ({ tasks }) => tasks.enqueue('q', { payload: 1, priority: Number.NaN }),
    '/tasks/0/maxAttempts cannot be Infinity': ({ tasks }) =>
      tasks.enqueueBatch('q', [{ payload: 1, maxAttempts: Infinity }]),
    '/max cannot be Infinity': ({ tasks }) => tasks.dequeue('q', { workerId: 'w', max: Infinity }),
    '/task/ttlMs cannot be Infinity': ({ schedules }) => schedules.patch('s', { task: { ttlMs: Infinity } }),
    '/until cannot be Invalid Date': ({ overrides }) =>
      overrides.pause('q', { limitKey: 'k', until: invalid }),
    '/dedupWindowMs cannot be -Infinity': () =>
      createTestTask({ payload: 1 }).followUp({ ...endless, dedupWindowMs: -Infinity }),
  };

  it.each(Object.entries(calls))('is refused: %s', async (message, call) => {
    const { client } = new MemorySpool({ queues: { q: {} } });
    await expect(async () => await call(client)).rejects.toThrow(message);
  });

  it('removes a limit if it is Infinity', async () => {
    const limited = (limit: number) => ({
      maxRunMs: limit,
      ttlMs: limit,
      limits: { maxInProgress: limit, maxLive: limit, perKey: { maxInProgress: limit } },
    });
    const fetch = jest.fn(async (_url: unknown, _init?: RequestInit) => Response.json({}, { status: 404 }));
    const { queues } = new SpoolClient({ url: 'http://spool.invalid', fetch });
    await expect(queues.patch('q', limited(Infinity))).rejects.toThrow('404');
    expect(fetch.mock.calls[0][1].body).toBe(JSON.stringify(limited(Infinity)));
  });
});
