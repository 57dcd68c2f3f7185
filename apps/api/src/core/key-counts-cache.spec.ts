import { describe, expect, it } from '@jest/globals';
import { shareMsOf } from './key-counts-cache.js';

const queues = (count: number, costMs: number) => Array.from({ length: count }, () => costMs);

describe('The time for which counts are shared', () => {
  it.each([
    ['one queue', [130]],
    ['equal queues', queues(20, 7)],
    ['hundreds of small queues', queues(500, 0.5)],
    ['a flood among small queues', [900, ...queues(19, 1)]],
  ])('keeps three replicas below a twentieth of a core with %s', (_, costsMs) => {
    const share = costsMs.reduce((sum, costMs) => sum + costMs / shareMsOf(costMs, costsMs), 0);
    expect(3 * share).toBeLessThan(1 / 20);
  });

  it('keeps a small queue fresh beside a flood', () => {
    expect(shareMsOf(1, [900, ...queues(19, 1)])).toBeLessThan(5_000);
  });

  it('ends within two minutes after a count that hung', () => {
    expect(shareMsOf(30_000, [30_000])).toBe(120_000);
  });
});
