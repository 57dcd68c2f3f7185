import { expect, it } from '@jest/globals';
import { readConfigureGlobal } from 'fast-check';
import { readGivenSeed, readTestSeed } from './seed.ts';

it.each([{}, { SPOOL_TEST_SEED: '' }])('has a fixed seed when none is given: %j', (environment) => {
  expect([readGivenSeed(environment), readTestSeed(environment)]).toEqual([undefined, 1]);
});

it.each([1, 7, 2_147_483_647])('takes the seed %d', (seed) => {
  expect(readTestSeed({ SPOOL_TEST_SEED: String(seed) })).toBe(seed);
});

it.each(['0', '-1', '1.5', '1e3', 'random', '2147483648'])('refuses the seed %s', (text) => {
  expect(() => readTestSeed({ SPOOL_TEST_SEED: text })).toThrow(
    `SPOOL_TEST_SEED is a whole number from 1 to 2147483647, not "${text}".`,
  );
});

it('gives the seed to every property', () => {
  expect(readConfigureGlobal().seed).toBe(readTestSeed());
});
