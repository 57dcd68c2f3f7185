import { describe, expect, it } from '@jest/globals';
import { chosenOf, durationMsOf, wholeWorkload } from './variants.js';

describe('chosenOf', () => {
  const choice = { variants: ['64', 'exchange', '1'], seconds: null };

  it('keeps the named variants in the order of the workload', () => {
    expect(chosenOf([1, 8, 64], choice)).toEqual([1, 64]);
    expect(chosenOf(['enqueue', 'exchange'], choice)).toEqual(['exchange']);
  });

  it('keeps all variants if none of them is named', () => {
    expect(chosenOf([30, 'peak'], choice)).toEqual([30, 'peak']);
  });
});

describe('durationMsOf', () => {
  it('scales the duration down to one second', () => {
    expect(durationMsOf(60_000, 0.2, wholeWorkload)).toBe(12_000);
    expect(durationMsOf(60_000, 0.001, wholeWorkload)).toBe(1_000);
  });

  it('takes the given seconds at any size', () => {
    expect(durationMsOf(60_000, 0.2, { variants: [], seconds: 0.5 })).toBe(500);
  });
});
