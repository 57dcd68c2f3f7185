/**
 * A test's pace says how often it runs. `npm test` runs the quick tests, the default of `.ci/run` adds the slow tests,
 * and `.ci/run all` the nightly tests.
 *
 * A comment such as `// @slow <reason>` gives the pace of a file. A tag at the end of a title, such as `@nightly`, gives
 * another pace to one test or `describe` block.
 */
import { readFileSync } from 'node:fs';
import { pragmaOf } from './pragmas.ts';

type Pace = (typeof paces)[number];
/** A test, or a block of tests. */
interface Entry {
  name: string;
  children?: Entry[];
}

export const paces = ['quick', 'slow', 'nightly'] as const;

/** @returns the paces of this run of Jest, from the quickest to the slowest */
export const readChosenPaces = (): Pace[] =>
  paces.filter((pace) => process.env['SPOOL_TEST_PACE']?.split(',').includes(pace) ?? true);

export const paceOf = (file: string): Pace =>
  paces.find((pace) => pace !== 'quick' && pragmaOf(file, pace) !== undefined) ?? 'quick';

/**
 * Whether a file has tests of a pace. CI runs the slow integration tests on another server than the quick tests, so a
 * file with `// @eachServer` counts as slow too.
 */
export const hasPace = (file: string, pace: Pace) =>
  paceOf(file) === pace ||
  new RegExp(` @${pace}['"\`]`).test(readFileSync(file, 'utf8')) ||
  (pace === 'slow' && pragmaOf(file, 'eachServer') !== undefined);

/**
 * Removes the tests that are slower than all chosen paces, and the blocks that this leaves empty. Quicker tests stay,
 * because a test may build on the tests before it.
 *
 * @param inherited the pace of the enclosing block or file
 * @returns whether anything is left to run
 */
export function dropSlowerTests(entry: Entry, inherited: Pace, chosen: readonly Pace[]): boolean {
  const pace = paces.find((one) => entry.name.endsWith(` @${one}`)) ?? inherited;
  if (entry.children === undefined) return chosen.some((one) => paces.indexOf(one) >= paces.indexOf(pace));
  entry.children = entry.children.filter((child) => dropSlowerTests(child, pace, chosen));
  return entry.children.length > 0;
}
