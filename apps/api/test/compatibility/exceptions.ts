import { readFileSync } from 'node:fs';
import { inRepository } from '@spool/test-bed/support/manual.js';

type Guard = 'openApi' | 'limits' | 'declarations' | 'commands' | 'settings' | 'metrics' | 'java' | 'python';

/** An intended break of an interface of the last release. The next release empties the list. */
interface Exception {
  readonly guard: Guard;
  readonly matches: RegExp;
  /** Words of the line in the changelog that tells users about the break. */
  readonly changelog: string;
}

const exceptions: readonly Exception[] = [];

/** Whether the changelog's first section, which the next release gets, has these words. */
export const isInChangelog = (words: string): boolean =>
  words.trim() !== '' &&
  (readFileSync(inRepository('CHANGELOG.md'), 'utf8').split(/^## /m)[1]?.includes(words) ?? false);

/** The breaks that no exception covers, and the exceptions that cover no break or are not in the changelog. */
export const unexpected = (guard: Guard, breaks: readonly string[]): string[] => {
  const own = exceptions.filter((one) => one.guard === guard);
  return [
    ...breaks.filter((text) => !own.some(({ matches }) => matches.test(text))),
    ...own
      .filter(({ matches }) => !breaks.some((text) => matches.test(text)))
      .map(({ matches }) => `This exception covers nothing: ${String(matches)}`),
    ...own
      .filter(({ changelog }) => !isInChangelog(changelog))
      .map(({ changelog }) => `The changelog lacks the line of this exception: ${changelog}`),
  ];
};
