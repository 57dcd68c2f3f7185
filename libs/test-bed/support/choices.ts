import { readTestSeed } from '@spool/test-bed/machine.js';

/** The seed of this run. */
export const testSeed = readTestSeed();

/** A series of choices that a seed fixes. Among concurrent callers, the timing decides who gets which. */
export interface Choices {
  /** A whole number from 0 to just under `bound`. */
  readonly below: (bound: number) => number;
  readonly oneOf: <Item>(items: readonly Item[]) => Item;
}

const modulus = 2_147_483_647;

/** Lehmer's generator, which would never leave the state 0. */
export const choicesOf = (seed: number = testSeed): Choices => {
  let state = Math.max(1, (seed * 7_919) % modulus);
  const below = (bound: number): number => (state = (state * 48_271) % modulus) % bound;
  return {
    below,
    oneOf: (items) => {
      const item = items[below(items.length)];
      if (item === undefined) throw new Error('There is nothing to choose from.');
      return item;
    },
  };
};
