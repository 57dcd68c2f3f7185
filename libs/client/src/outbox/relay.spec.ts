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
      return ids.slice(0, 100).map((id) => {
        const text = Number(id) < malformed ? '{' : `{"dedupKey":"${id}","payload":1}`;
        return { id, queue: 'q', threadHex: null, bytes: new TextEncoder().encode(text) };
      });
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

it('logs the start of an outage, a reminder each minute, and the end', async () => {
  installClock();
  let isDown = true;
  const table = {
    readDue: async () => (isDown ? Promise.reject(new Error('The database is away.')) : []),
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
  const table = { readDue: async () => due.splice(0), markRefused: jest.fn(), delete: jest.fn() };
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
