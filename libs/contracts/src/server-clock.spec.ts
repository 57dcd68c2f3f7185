import { describe, expect, it } from '@jest/globals';
import { ServerClock } from './server-clock.js';

const startMs = Date.parse('2027-01-02T10:00:00.400Z');

const setUpClock = (skewMs: number) => {
  let elapsedMs = 0;
  const clock = new ServerClock(() => elapsedMs, startMs + skewMs);
  const call = (durationMs: number, headers: Record<string, string> = {}) =>
    clock.observe(async () => {
      const date = new Date(startMs + elapsedMs).toUTCString();
      elapsedMs += durationMs;
      return { headers: new Headers({ date, ...headers }) };
    });
  return { call, errorMs: () => Math.abs(clock.nowMs() - startMs - elapsedMs) };
};

describe("The server's clock", () => {
  it.each([600_000, -600_000])(
    'corrects a skew of %d ms, and gets closer with more responses',
    async (skewMs) => {
      const { call, errorMs } = setUpClock(skewMs);
      await call(70);
      expect(errorMs()).toBeLessThan(1_000);
      for (let count = 0; count < 15; count += 1) await call(70);
      expect(errorMs()).toBeLessThan(140);
    },
  );

  it('keeps a right time after a slow, a cached or an undated response', async () => {
    const { call, errorMs } = setUpClock(0);
    await call(30_000);
    await call(5, { date: new Date(startMs - 86_400_000).toUTCString(), age: '86400' });
    await call(5, { date: '' });
    expect(errorMs()).toBe(0);
  });
});
