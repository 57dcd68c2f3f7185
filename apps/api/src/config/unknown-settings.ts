import { secretNames } from './secret-files.js';
import { environmentSchema } from './settings.js';
import type { Variables } from './tracing-settings.js';

/**
 * `SPOOL_` variables that cause no warning. They belong to other programs in this repository, or are set by Kubernetes
 * for a service named spool.
 */
const foreignVariables =
  /^SPOOL_(URL|PROFILE|MYSQLD|SCREENSHOTS|(TEST|BENCH|PROVE|SERVICE|OUTBOX)_.*|PORT(_.*)?)$/;

/** The number of letters to insert, delete or replace between two texts (Levenshtein). */
const distance = (from: string, to: string): number => {
  let row = Array.from({ length: to.length + 1 }, (_, index) => index);
  for (const letter of from) {
    const next = [(row[0] ?? 0) + 1];
    for (const [index, other] of [...to].entries()) {
      const replaced = (row[index] ?? 0) + (letter === other ? 0 : 1);
      next.push(Math.min(replaced, (row[index + 1] ?? 0) + 1, (next[index] ?? 0) + 1));
    }
    row = next;
  }
  return row[to.length] ?? 0;
};

/** Returns a warning for each unknown `SPOOL_` variable, which suggests the most similar setting. */
export const unknownSettings = (variables: Variables): string[] => {
  const known = [
    ...Object.keys(environmentSchema.shape),
    ...secretNames.map((name) => `${name}_FILE`),
  ].filter((name) => name.startsWith('SPOOL_'));
  const nearest = (name: string): string | undefined =>
    known
      .map((setting) => ({ setting, letters: distance(name, setting) }))
      .toSorted((left, right) => left.letters - right.letters)[0]?.setting;
  return Object.keys(variables)
    .filter((name) => name.startsWith('SPOOL_') && !known.includes(name) && !foreignVariables.test(name))
    .map(
      (name) =>
        `${name} is not a setting of Spool and has no effect. The most similar setting is ${nearest(name)}.`,
    );
};
