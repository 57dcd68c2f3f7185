import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { DurationSketch } from './duration-sketch.js';

const sketchOf = (durations: readonly number[]): DurationSketch => {
  const sketch = new DurationSketch();
  for (const ms of durations) sketch.add(ms);
  return sketch;
};

describe('A sketch of durations', () => {
  it('has no quantile while it is empty', () => {
    expect(sketchOf([]).quantile(0.5)).toBeNull();
  });

  it('counts a negative duration as none', () => {
    expect(sketchOf([-5, 0]).toText()).toBe('2x0');
  });

  it('has observed quantiles within 8 %, also after it was split, stored and joined', async () => {
    const duration = fc
      .double({ min: 0, max: 26, noNaN: true })
      .map((power) => Math.floor(Math.exp(power)) - 1);
    const durations = fc.array(duration, { minLength: 1, maxLength: 200 });
    const property = fc.property(durations, durations, fc.constantFrom(0.5, 0.95), (left, right, part) => {
      const joined = new DurationSketch();
      joined.addText(sketchOf(left).toText());
      joined.addAll(sketchOf(right));
      const all = [...left, ...right].sort((one, other) => one - other);
      const exact = all[Math.ceil(part * all.length) - 1] ?? Number.NaN;
      expect(all).toContain(joined.quantile(part));
      expect(joined.quantile(part)).toBeGreaterThanOrEqual(exact);
      expect(joined.quantile(part)).toBeLessThanOrEqual(exact * 1.08);
    });
    await fc.assert(property);
  });
});
