import { describe, expect, it } from '@jest/globals';
import { DequeueSizer, lookaheadCount } from './dequeue-sizer.js';

describe('The number of members to reserve', () => {
  it.each([
    [null, 0],
    [0.01, 250],
    [10, 25],
    [50, 5],
    [51, 0],
  ])('for runs of %p ms is %p', (averageRunMs, count) => {
    expect(lookaheadCount(250, averageRunMs)).toBe(count);
  });
});

describe('A dequeue with lookahead', () => {
  it('asks for every free slot where it expects no reservations, and else for few tasks', () => {
    const sizer = new DequeueSizer(250);
    expect(sizer.sizeOf(500, 1, 0)).toEqual({ max: 500, lookahead: 250 });
    expect(sizer.sizeOf(0, 1, 0).max).toBe(0);
    sizer.expect(32);
    expect(sizer.sizeOf(500, 1, 0).max).toBe(8);
    expect(sizer.sizeOf(500, 60, 0)).toEqual({ max: 500 });
  });

  it('is halved once for the late reports of one moment', () => {
    const sizer = new DequeueSizer(250);
    sizer.noteDuration('dequeue', -200, 0);
    expect(sizer.sizeOf(1, 1, 0).lookahead).toBe(250);
    for (const nowMs of [100, 110, 120]) sizer.noteDuration('report', 0, nowMs);
    expect(sizer.sizeOf(1, 1, 120).lookahead).toBe(128);
  });

  it('asks for none for ten seconds where even the smallest responses are late', () => {
    const sizer = new DequeueSizer(250);
    for (let sentAtMs = 0; sentAtMs < 400; sentAtMs += 100)
      sizer.noteDuration('report', sentAtMs, sentAtMs + 100);
    expect([10_399, 10_400].map((nowMs) => sizer.sizeOf(1, 1, nowMs).lookahead)).toEqual([undefined, 128]);
  });
});
