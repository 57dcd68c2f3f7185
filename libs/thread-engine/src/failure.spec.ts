import { describe, expect, it } from '@jest/globals';
import { backoffDelayMs, decideDeadRoute, decideForward, type BackoffPolicy } from './failure.js';

const policy = (given: Partial<BackoffPolicy> = {}): BackoffPolicy => ({
  type: 'exponential',
  initialMs: 1_000,
  factor: 2,
  maxMs: 60_000,
  jitter: 0,
  ...given,
});

describe('A backoff', () => {
  it('grows or stays fixed by its policy, up to maxMs', () => {
    expect([1, 2, 3, 20].map((attempt) => backoffDelayMs(policy(), attempt, 0))).toEqual([
      1_000, 2_000, 4_000, 60_000,
    ]);
    expect([1, 3].map((attempt) => backoffDelayMs(policy({ type: 'fixed' }), attempt, 0))).toEqual([
      1_000, 1_000,
    ]);
  });

  it('randomizes the part that jitter names', () => {
    const half = policy({ jitter: 0.5 });
    expect([0, 0.5, 1].map((chance) => backoffDelayMs(half, 1, chance))).toEqual([500, 750, 1_000]);
  });

  it('of 0 ms stays 0 after a thousand attempts', () => {
    expect(backoffDelayMs(policy({ initialMs: 0, factor: 10 }), 1_000, 1)).toBe(0);
  });
});

describe('A dead task', () => {
  it.each([
    ['retain', 1, false, 'retain'],
    ['retain', 0, false, 'discard'],
    ['forward', 0, true, 'forward'],
    ['forward', 1, false, 'retain'],
    ['forward', 0, false, 'retain'],
    ['discard', 1, false, 'discard'],
  ] as const)('under %s, with a retention of %d ms and a target queue (%p), has the route %s', (...given) => {
    const [mode, retentionMs, hasTarget, route] = given;
    expect(decideDeadRoute({ mode, retentionMs, hasTarget, holdsThread: false })).toBe(route);
  });

  it.each([
    ['retain', 'retain'],
    ['discard', 'discard'],
  ] as const)('that holds its thread has, under %s without a retention, the route %s', (mode, route) => {
    expect(decideDeadRoute({ mode, retentionMs: 0, hasTarget: false, holdsThread: true })).toBe(route);
  });

  it('is eligible at once where it is forwarded to, with the attempts of that queue', () => {
    expect(decideForward({ maxAttempts: 3 }, 100)).toEqual({
      attempt: 0,
      maxAttempts: 3,
      scheduledAtMs: 100,
      eligibleAtMs: 100,
    });
  });
});
