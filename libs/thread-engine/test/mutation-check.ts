import { readdirSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { findDisagreement, history } from './random-histories.js';
import { emptyWorld, search, searchedQueue, showCounterexample, startMs } from './search.js';

/** These take minutes. The tests at the end of this file are their short forms. */
const slowSpecs = ['agreement.spec.ts', 'random-agreement.spec.ts', 'wrong-engines.spec.ts'];

// In a single file, the specs share one start of Jest's sandbox, and the first failure ends a mutant's run.
for (const folder of ['../src/', './'])
  for (const name of readdirSync(new URL(folder, import.meta.url)).sort())
    if (name.endsWith('.spec.ts') && !slowSpecs.includes(name)) await import(folder + name);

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
    () => {
      const isCorrect = fc.property(history, (events) => findDisagreement(events) === null);
      expect(fc.check(isCorrect, fixedSeed).failed).toBe(false);
    },
    testTimeoutMs,
  );
});
