import { describe, expect, it } from '@jest/globals';
import { exceedsPerKey } from './key-limits.js';

describe('A limit of a key', () => {
  it.each([
    [{ maxInProgress: 5 }, false],
    [{ maxInProgress: 6 }, true],
    [{ rate: { tasks: 600, perMs: 60_000, burst: 2 } }, false],
    [{ rate: { tasks: 11, perMs: 1_000, burst: 0 } }, true],
    [{ rate: { tasks: 1, perMs: 1_000, burst: 11 } }, false],
    [{ rate: { tasks: 1, perMs: 1_000, burst: 12 } }, true],
  ])('L11: with %j exceeds perKey: %s', (own, expected) => {
    const perKey = { maxInProgress: 5, rate: { tasks: 10, perMs: 1_000, burst: 2 } };
    expect([exceedsPerKey(own, perKey), exceedsPerKey(own, {})]).toEqual([expected, false]);
  });
});
