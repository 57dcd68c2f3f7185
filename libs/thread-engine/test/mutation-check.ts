import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { findDisagreement, history } from './random-histories.js';
import { emptyWorld, search, searchedQueue, showCounterexample, startMs } from './search.js';

/** The short checks that `npm run mutate` runs on every mutant beside the specs. */
const fixedSeed = { seed: 1, numRuns: 200, endOnFailure: true };
const testTimeoutMs = 120_000;

describe('engine and model', () => {
  it(
    'agree in every state that a thread of 2 tasks can reach',
    () => {
      const space = { threadIds: ['A'], tasksPerThread: 2, workers: 2 };
      const { counterexample } = search(
        emptyWorld([searchedQueue], startMs),
        space,
        Number.POSITIVE_INFINITY,
      );
      expect(showCounterexample(counterexample)).toBe('none');
    },
    testTimeoutMs,
  );

  it(
    'agree after every command of random histories',
    async () => {
      const isCorrect = fc.property(history, (events) => findDisagreement(events) === null);
      await expect(fc.assert(isCorrect, fixedSeed)).resolves.toBeUndefined();
    },
    testTimeoutMs,
  );
});
