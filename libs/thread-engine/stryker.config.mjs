/// <reference types="node" />
import { fileURLToPath } from 'node:url';
import jestConfig from '../../jest.config.ts';

/**
 * Mutation tests of the engine: `npm run mutate`. They take too long for `npm test`. Each mutant meets the specs and the
 * short search of test/mutation-check.ts. Some mutants have no effect, and so survive. The common kinds are:
 * - `<` as `<=` where the two sides are never equal;
 * - dropped checks that only narrow a type, such as those that tell an arrival from a member;
 * - a string added to an empty list of ids, which matches no task.
 */
const [unit] = jestConfig.projects;
// Jest's own configuration stays behind: its many projects would be run too.
const needed = ['libs', 'package.json'];

export default {
  mutate: ['libs/thread-engine/src/**/*.ts', '!libs/thread-engine/src/**/*.spec.ts'],
  ignorePatterns: ['/*', ...needed.map((name) => `!/${name}`), '/libs/*', '!/libs/thread-engine', 'dist'],
  tempDirName: '.data/mutations',
  testRunner: 'jest',
  testRunnerNodeArgs: ['--experimental-vm-modules', '--disable-warning=ExperimentalWarning'],
  jest: {
    projectType: 'custom',
    enableFindRelatedTests: false,
    config: {
      ...unit,
      // The mutants are in `.data`, which the repository's own configuration ignores.
      modulePathIgnorePatterns: [],
      testEnvironment: fileURLToPath(
        new URL('../../tools/testing/jest/bail-environment.ts', import.meta.url),
      ),
      testMatch: ['<rootDir>/libs/thread-engine/test/mutation-suite.ts'],
    },
  },
  coverageAnalysis: 'perTest',
  concurrency: 2,
  timeoutMS: 60_000,
  reporters: ['progress', 'clear-text', 'json'],
  jsonReporter: { fileName: '.data/mutations.json' },
  clearTextReporter: { allowColor: false, logTests: false, reportTests: false },
  // The margin is for mutants without an effect.
  thresholds: { high: 98, low: 98, break: 98 },
  allowEmpty: false,
};
