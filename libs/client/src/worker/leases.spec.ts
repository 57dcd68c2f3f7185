import { describe, expect, it } from '@jest/globals';
import { HeldTask, keepaliveDelayMs, leaseEndAfterWaitMs } from './leases.js';

const at = '2026-11-30T01:02:03.004Z';
const heldTask = (): HeldTask => {
  const ids = { id: '1', queue: 'orders', threadId: null, type: null, leaseToken: '7' };
  const times = { scheduledAt: at, enqueuedAt: at, leaseExpiresAt: at };
  return new HeldTask(
    { ...ids, ...times, payload: null, attempt: 1, maxAttempts: 5, priority: 5 },
    0,
    30_000,
  );
};

describe('A held task', () => {
  const cancelTwice = (held: HeldTask): void => {
    held.cancel(new Error('First.'));
    held.cancel(new Error('Second.'));
  };

  it('is cancelled once, with the first reason', () => {
    const held = heldTask();
    let calls = 0;
    held.onCancel = () => (calls += 1);
    cancelTwice(held);
    expect([calls, held.cancelReason]).toEqual([1, new Error('First.')]);
  });

  it('fires its signal, whether that was read before or after the cancellation', () => {
    const [before, after] = [heldTask(), heldTask()];
    const { signal } = before;
    cancelTwice(before);
    cancelTwice(after);
    expect([signal.reason, after.signal.reason]).toEqual([new Error('First.'), new Error('First.')]);
  });
});

const timeoutMs = 30_000;

describe('The end of a lease after a waiting dequeue', () => {
  it('is counted from the response, minus its assumed travel time', () => {
    expect(leaseEndAfterWaitMs({ sentAtMs: 0, respondedAtMs: 20_000 }, timeoutMs)).toBe(47_000);
  });

  it('is counted from the request if the response came at once', () => {
    expect(leaseEndAfterWaitMs({ sentAtMs: 1_000, respondedAtMs: 1_005 }, timeoutMs)).toBe(31_000);
  });
});

describe('The delay between keepalives', () => {
  it('is a third of the timeout, and a twelfth after a failure', () => {
    expect(keepaliveDelayMs(timeoutMs, false)).toBe(10_000);
    expect(keepaliveDelayMs(timeoutMs, true)).toBe(2_500);
  });

  it('leaves time for a retry before a lease ends', () => {
    const callMs = timeoutMs / 4;
    const retryMs = keepaliveDelayMs(timeoutMs, false) + callMs + keepaliveDelayMs(timeoutMs, true);
    expect(retryMs + callMs).toBeLessThan(timeoutMs);
  });
});
