import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { installClock, pass } from '../../test/fake-clock.js';
import { silentLogger } from '../logger.js';
import { MemorySpool } from '../testing/memory-spool.js';
import { OutboxRelay } from './relay.js';

afterEach(() => void jest.restoreAllMocks());

/** Each read takes 100 ms and each mark 10 ms. Returns the times at which row 0 is refused. */
const flush = async (malformed: number, valid: number, refusedRetryMs: number) => {
  let nowMs = 1;
  jest.spyOn(Date, 'now').mockImplementation(() => nowMs);
  const rows = new Map(Array.from({ length: malformed + valid }, (_, id) => [String(id), 0]));
  const tries: number[] = [];
  const table = {
    readDue: async (dueMs: number) => {
      nowMs += 100;
      if (nowMs > 100_000) throw new Error('The refused rows crowd out the others.');
      const ids = [...rows].filter(([, retryAtMs]) => retryAtMs <= dueMs).map(([id]) => id);
      const page = ids.slice(0, 100).map((id) => {
        const text = Number(id) < malformed ? '{' : `{"dedupKey":"${id}","payload":1}`;
        return { id, queue: 'q', threadHex: null, bytes: new TextEncoder().encode(text) };
      });
      return { rows: page, isFull: page.length === 100 };
    },
    markRefused: async (id: string, _refusal: string, retryAtMs: number) => {
      if (id === '0') tries.push(nowMs);
      nowMs += 10;
      rows.set(id, retryAtMs);
    },
    delete: async (ids: readonly string[]) => ids.forEach((id) => rows.delete(id)),
  };
  const { client } = new MemorySpool({ queues: { q: {} } });
  await new OutboxRelay(table, { client, refusedRetryMs, logger: silentLogger }).flush();
  expect(rows.size).toBe(malformed);
  return tries;
};

describe('A busy relay', () => {
  it('tries a refused row again whenever it is due', async () => {
    expect(await flush(1, 1_000, 200)).toEqual([101, 411, 721, 1_031]);
  });

  it('sends the rows behind pages of refused rows that are always due', async () => {
    expect((await flush(250, 500, 1)).length).toBeLessThan(4);
  });
});

describe('The confirmed rows of a page', () => {
  const deletionsOf = async (onRequest: (count: number) => void) => {
    const queues = ['a', 'b', 'c'];
    const rows = [...queues, ...queues].map((queue, id) => ({
      id: String(id),
      queue,
      threadHex: null,
      bytes: Buffer.from(`{"dedupKey":"${id}","payload":1}`),
    }));
    const deletions: unknown[] = [];
    const table = {
      readDue: async () => ({ rows, isFull: false }),
      markRefused: async () => undefined,
      delete: async (ids: readonly string[]) => void deletions.push(ids.join('')),
    };
    let count = 0;
    const client = new MemorySpool({ queues: { a: {}, b: {}, c: {} } }).client.child({
      middleware: [
        (_call, next) => {
          onRequest((count += 1));
          return next();
        },
      ],
    });
    const relay = new OutboxRelay(table, { client, logger: silentLogger });
    await relay.flush().catch((error: Error) => deletions.push(error.message));
    return deletions;
  };

  it('are deleted together', async () => {
    jest.spyOn(Date, 'now').mockReturnValue(1);
    expect(await deletionsOf(() => undefined)).toEqual(['031425']);
  });

  it('are deleted after a failed batch too', async () => {
    jest.spyOn(Date, 'now').mockReturnValue(1);
    const failThird = (count: number) => {
      if (count >= 3) throw new Error('Spool is away.');
    };
    expect(await deletionsOf(failThird)).toEqual(['0314', 'Spool is away.']);
  });

  it('are deleted once a second if the page is slow', async () => {
    const now = jest.spyOn(Date, 'now').mockReturnValue(0);
    expect(await deletionsOf((count) => now.mockReturnValue(count * 500))).toEqual(['0314', '25']);
  });
});

it('logs the start of an outage, a reminder each minute, and the end', async () => {
  installClock();
  let isDown = true;
  const table = {
    readDue: async () =>
      isDown ? Promise.reject(new Error('The database is away.')) : { rows: [], isFull: false },
    markRefused: async () => undefined,
    delete: async () => undefined,
  };
  const lines: string[] = [];
  const write = (_fields: unknown, message: string) => void lines.push(message);
  const logger = { ...silentLogger, warn: write, error: write };
  const relay = new OutboxRelay(table, { client: new MemorySpool().client, logger });
  relay.start();
  await pass(90_000);
  isDown = false;
  await pass(10_000);
  await relay.stop();

  expect(relay.activity.failures).toBeGreaterThan(10);
  expect(lines).toEqual(
    [/failed .* The database is away/, /still fails/, /works again/].map((line) =>
      expect.stringMatching(line),
    ),
  );
});

it.each([5_000, '5000'])('logs a full queue again after a refusedRetryMs of %p', async (refusedRetryMs) => {
  const now = jest.spyOn(Date, 'now');
  const { client } = new MemorySpool({ queues: { q: { limits: { maxLive: 1 } } } });
  await client.tasks.enqueue('q', { payload: 0 });
  const row = { id: '1', queue: 'q', threadHex: null, bytes: Buffer.from('{"dedupKey":"1","payload":1}') };
  const due = [];
  const table = {
    readDue: async () => ({ rows: due.splice(0), isFull: false }),
    markRefused: jest.fn(),
    delete: jest.fn(),
  };
  const logger = { ...silentLogger, error: jest.fn() };
  const relay = new OutboxRelay(table, { client, refusedRetryMs, logger });
  for (const [nowMs, lines] of [
    [1_000, 1],
    [3_000, 1],
    [6_000, 2],
  ]) {
    now.mockReturnValue(nowMs);
    due.push(row);
    await relay.flush();
    expect(logger.error).toHaveBeenCalledTimes(lines);
  }
});
