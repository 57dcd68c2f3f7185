import { describe, expect, it, jest } from '@jest/globals';
import { Outbox } from './outbox.js';

const generated = expect.stringMatching(/^outbox-[\da-f-]{36}$/);

/** An outbox with a window of one minute, and the tasks of each of its INSERTs. */
const setUp = () => {
  const inserts: unknown[][] = [];
  const write = async (_statement: string, values: string[]) =>
    inserts.push(values.filter((_, index) => index % 3 === 2).map((text) => JSON.parse(text)));
  const outbox = new Outbox({ dialect: 'mysql', read: async () => [], write }, { dedupWindowMs: 60_000 });
  return { outbox, inserts };
};

describe('The writer of an outbox', () => {
  it.each([
    [{}, 60_000],
    [{ dedupWindowMs: 1 }, 60_000],
    [{ outboxKey: 'old', outboxWindowMs: 1 }, 60_000],
    [{ dedupKey: null, dedupWindowMs: 90_000 }, 90_000],
  ])('gives a task without a key only a dedupKey: %j', async (fields, dedupWindowMs) => {
    const { outbox, inserts } = setUp();
    await outbox.enqueue({}, 'q', { payload: 1, ...fields });

    expect(inserts).toEqual([[{ payload: 1, dedupKey: generated, dedupWindowMs }]]);
  });

  it.each([
    {},
    { outboxKey: 'old', outboxWindowMs: 1 },
    { dedupMatch: 'key', dedupWindowMs: 1_000 },
    { dedupMode: 'debounce', threadId: 't', delayMs: 5, maxDelayMs: 9 },
  ])("leaves the user's dedup fields alone, and adds an outboxKey: %j", async (fields) => {
    const { outbox, inserts } = setUp();
    const task = { payload: 1, dedupKey: 'k', ...fields };
    await outbox.enqueue({}, 'q', task);

    expect(inserts).toEqual([[{ ...task, outboxKey: generated, outboxWindowMs: 60_000 }]]);
  });

  it.each([
    [{ payload: 1, dedupMode: 'replace', threadId: 't' }, 'needs a "dedupKey"'],
    [{ payload: 1, dedupMode: 'replace', dedupKey: 'k' }, 'needs a "threadId"'],
    [{ payload: 1, dedupMode: 'debounce', dedupKey: 'k', delayMs: 1, threadId: null }, 'needs a "threadId"'],
    [{ payload: 1, dedupMode: 'replace', dedupKey: 'k', threadId: 't', dedupWindowMs: 0 }, 'above 0'],
    [{ payload: 1, maxDelayMs: 1 }, 'maxDelayMs'],
    [{ payload: 1, priority: 10 }, 'A priority is'],
    [{ payload: 1, ttlMs: 0 }, 'ttlMs'],
    [{ payload: 1, ttlMs: 1, expiresAt: new Date() }, 'not both'],
    [undefined, 'A task is an object'],
  ])('writes no task of a batch that has %j, and names the index', async (task, reason) => {
    const { outbox, inserts } = setUp();
    const batch = outbox.enqueueBatch({}, 'q', [
      ...Array.from({ length: 1_001 }, () => ({ payload: 1 })),
      task,
    ]);

    await expect(batch).rejects.toThrow(new RegExp(`at index 1001\\.[^]*${reason}`));
    await expect(outbox.enqueue({}, 'q', task)).rejects.toThrow(reason);
    expect(inserts).toEqual([]);
  });

  it.each([
    [{}, { expiresAt: '2030-01-01T00:00:01.000Z' }],
    [{ delayMs: 0, expiresAt: null }, { expiresAt: '2030-01-01T00:00:01.000Z' }],
    [{ scheduledAt: '2029-01-01T00:00:00Z' }, { expiresAt: '2030-01-01T00:00:01.000Z' }],
    [{ delayMs: 1 }, { ttlMs: 1_000 }],
    [{ scheduledAt: new Date('2031-01-01T00:00:00Z') }, { ttlMs: 1_000 }],
  ])('counts ttlMs from the write only if the task is due: %j', async (fields, expiry) => {
    const { outbox, inserts } = setUp();
    const clock = jest.spyOn(Date, 'now').mockReturnValue(Date.parse('2030-01-01T00:00:00Z'));
    await outbox.enqueue({}, 'q', { payload: 1, ttlMs: 1_000, ...fields }).finally(() => clock.mockRestore());

    const [[{ ttlMs, expiresAt }]] = inserts;
    expect({ ttlMs, expiresAt }).toEqual(expiry);
  });

  it('names the index of a payload that JSON cannot represent', async () => {
    const batch = setUp().outbox.enqueueBatch({}, 'q', [{ payload: 1 }, { payload: new Map() }]);

    await expect(batch).rejects.toThrow('/tasks/1/payload');
  });

  it.each([
    [0, 1, []],
    [2_001, 1, [1_000, 1_000, 1]],
    [17, 260_000, [16, 1]],
  ])('splits %i tasks of %i bytes into the statements %j', async (length, bytes, sizes) => {
    const { outbox, inserts } = setUp();
    await outbox.enqueueBatch(
      {},
      'q',
      Array.from({ length }, () => ({ payload: 'x'.repeat(bytes) })),
    );

    expect(inserts.map((tasks) => tasks.length)).toEqual(sizes);
  });
});
