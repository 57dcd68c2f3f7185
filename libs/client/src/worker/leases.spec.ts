import { describe, expect, it } from '@jest/globals';
import { keepaliveDelayMs, leaseEndAfterWaitMs } from './leases.js';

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
