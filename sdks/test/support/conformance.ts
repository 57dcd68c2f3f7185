// @builds conformance
import { fileURLToPath } from 'node:url';
import { beforeAll, describe, it } from '@jest/globals';
import { shortLivedNodeOptions } from '@spool/test-bed/replica.js';
import { cases, runSuite, type Verdict } from '../../conformance/src/suite.js';

/** The command of a program in sdks/conformance/src/programs. */
export const nodeProgram = (name: string): string[] => [
  process.execPath,
  ...shortLivedNodeOptions,
  fileURLToPath(new URL(`../../conformance/dist/programs/${name}.js`, import.meta.url)),
];

/**
 * Runs the suite once, and declares a test for each case. `prepare` builds the program, and returns its command. A case
 * in `findings` must fail with that finding, and every other case that matches `only` must pass.
 */
export const testConformance = (
  subject: string,
  prepare: () => readonly string[] | Promise<readonly string[]>,
  findings: Readonly<Record<string, RegExp>> = {},
  only = /./,
): void => {
  const selected = cases.filter(({ name }) => only.test(name));
  describe(`The conformance suite finds that ${subject}`, () => {
    let verdicts: Verdict[] = [];
    beforeAll(async () => {
      const [program = '', ...options] = await prepare();
      verdicts = await runSuite({
        command: [program, ...options],
        selected,
        serverUrl: process.env['SPOOL_TEST_DATABASE_URL'] ?? '',
      });
    }, 900_000);

    it.each(selected.map(({ name }) => [name in findings ? 'fails' : 'passes', name]))('%s %s', (_, name) => {
      const failure = verdicts.find((verdict) => verdict.name === name)?.failure;
      const expected = findings[name];
      if (failure === undefined) throw new Error('The case did not run.');
      if (failure === null ? expected !== undefined : expected?.test(failure.finding) !== true)
        throw new Error(failure?.report ?? `The case passed, but should find ${expected}.`);
    });
  });
};
