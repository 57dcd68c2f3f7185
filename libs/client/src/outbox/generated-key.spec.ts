import { expect, it } from '@jest/globals';
import { generateKey } from './generated-key.js';

it('A generated key has a UUID of version 7', () => {
  expect(generateKey(0x01_7f_22_e2_79_b0)).toMatch(
    /^outbox-017f22e2-79b0-7[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/,
  );
});

it('Generated keys sort by their times', () => {
  const keys = [0, 15, 16, 65_535, 65_536, 2 ** 32, 2 ** 44].map((nowMs) => generateKey(nowMs));
  expect(keys.toSorted()).toEqual(keys);
});

it('Generated keys differ while the clock stands still', () => {
  expect(new Set(Array.from({ length: 100_000 }, () => generateKey(1))).size).toBe(100_000);
});
