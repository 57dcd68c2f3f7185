/** The seed of every test that draws its input: the number in SPOOL_TEST_SEED, or a fixed one. */

const fixedSeed = 1;
const largestSeed = 2_147_483_647;

/** @returns nothing if SPOOL_TEST_SEED is not set */
export function readGivenSeed(
  { SPOOL_TEST_SEED: text = '' }: NodeJS.ProcessEnv = process.env,
): number | undefined {
  if (text === '') return undefined;
  if (/^[1-9]\d*$/.test(text) && Number(text) <= largestSeed) return Number(text);
  throw new Error(`SPOOL_TEST_SEED is a whole number from 1 to ${largestSeed}, not "${text}".`);
}

export function readTestSeed(environment?: NodeJS.ProcessEnv): number {
  return readGivenSeed(environment) ?? fixedSeed;
}
