/** The number in SPOOL_TEST_SEED; nothing if it is not set. Throws for any other text. */
export function readGivenSeed(environment?: NodeJS.ProcessEnv): number | undefined;

/** The given seed, or else the fixed one. */
export function readTestSeed(environment?: NodeJS.ProcessEnv): number;
