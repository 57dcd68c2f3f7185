// In a single file, all tests share one start of Jest's sandbox, and the first failure ends a mutant's run.
import { readdirSync } from 'node:fs';
import { expect, it } from '@jest/globals';
import { configureGlobal } from 'fast-check';

// Every mutant must meet the same input, or a failure would say nothing about the mutant.
configureGlobal({ seed: 1 });

/** These take minutes. `mutation-check.ts` has their short forms. */
const slowSpecs = ['agreement.spec.ts', 'random-agreement.spec.ts', 'wrong-engines.spec.ts'];

const specs = ['../src/', './'].flatMap((folder) =>
  readdirSync(new URL(folder, import.meta.url))
    .filter((name) => name.endsWith('.spec.ts') && !slowSpecs.includes(name))
    .sort()
    .map((name) => folder + name),
);

const errors: unknown[] = [];

// Stryker leaves a mutant out of the score if a file throws while it loads.
it('Every test file loads', () => {
  expect(errors).toEqual([]);
});

for (const file of [...specs, './mutation-check.ts'])
  await import(file).catch((error: unknown) => errors.push(error));
