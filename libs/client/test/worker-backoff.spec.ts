import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { SpoolProblem } from '../src/index.js';
import { Backoff } from '../src/worker/backoff.js';
import { installClock, pass } from './fake-clock.js';

const askingFor = (retryAfterMs: number): unknown =>
  Object.create(SpoolProblem.prototype, { retryAfterMs: { value: retryAfterMs } });

beforeEach(installClock);
afterEach(() => void jest.restoreAllMocks());

describe('A backoff', () => {
  it('follows a Retry-After for at most 15 seconds', async () => {
    const backoff = new Backoff(() => undefined);
    backoff.recordFailure(askingFor(3_600_000));
    await pass(15_000);
    expect(backoff.isActive).toBe(true);
    await pass(100);
    expect(backoff.isActive).toBe(false);
  });

  it.each([
    [0, 3_000],
    [1_000, 3_000],
    [3_000, 1_000],
    [3_000, 0],
  ])('ends once, after the longer of a Retry-After of %d and of %d ms', async (first, second) => {
    const onEnd = jest.fn();
    const backoff = new Backoff(onEnd);
    backoff.recordFailure(askingFor(first));
    backoff.recordFailure(askingFor(second));
    await pass(3_000);
    expect(backoff.isActive).toBe(true);
    await pass(100);
    expect([backoff.isActive, onEnd.mock.calls.length]).toEqual([false, 1]);
  });
});
