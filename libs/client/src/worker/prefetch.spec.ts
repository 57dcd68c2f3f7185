import { describe, expect, it } from '@jest/globals';
import { prefetchCount } from './prefetch.js';

describe('The prefetch count', () => {
  it('is 0 while the duration of runs is unknown', () => {
    expect(prefetchCount(10, 10, null)).toBe(0);
  });

  it.each([
    [0.01, 10],
    [50, 10],
    [200, 5],
    [1_000, 1],
    [1_001, 0],
  ])('for runs of %p ms is %p: the tasks that begin within 100 ms', (averageRunMs, count) => {
    expect(prefetchCount(10, 10, averageRunMs)).toBe(count);
  });

  it('is at most the configured prefetch', () => {
    expect(prefetchCount(0, 10, 1)).toBe(0);
  });
});
