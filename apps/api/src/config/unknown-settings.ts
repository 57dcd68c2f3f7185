import { secretNames } from './secret-files.js';
import { environmentSchema } from './settings.js';
import type { Variables } from './tracing-settings.js';

/** `SPOOL_` variables of other programs in this repository. */
const foreignVariables = /^SPOOL_(URL|PROFILE|MYSQLD|SCREENSHOTS|(TEST|BENCH|PROVE|OUTBOX)_.*)$/;

/** Kubernetes sets these for each service of the namespace, such as spool or spool-database. */
const serviceLinks = /_(SERVICE_HOST|SERVICE_PORT(_.*)?|PORT(_\d+_(TCP|UDP|SCTP)(_.*)?)?)$/;

/** Without one of these settings, Spool shows, sends or deletes data that the operator means to protect. */
const protectingSettings = [
  'SPOOL_REDACTED_PATHS',
  'SPOOL_ENCRYPTION_KEY',
  'SPOOL_ENCRYPTION_KEY_FILE',
  'SPOOL_DATABASE_TLS',
  'SPOOL_DATABASE_TLS_CA',
  'SPOOL_LOCAL_SIGN_IN',
  'SPOOL_AUDIT_RETENTION_DAYS',
];
const maxMistypedLetters = 2;

const knownSettings = [...Object.keys(environmentSchema.shape), ...secretNames.map((name) => `${name}_FILE`)];

const isUnknown = (name: string): boolean =>
  !knownSettings.includes(name) && !foreignVariables.test(name) && !serviceLinks.test(name);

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

/** Returns an issue for each variable that is almost the name of a protecting setting, if that setting is not set. */
export const misspeltSettings = (variables: Variables, isRead: (setting: string) => boolean): string[] => {
  const given = Object.keys(variables).filter((name) => Boolean(variables[name]));
  const isSet = (setting: string): boolean =>
    given.some((name) => name.replace(/_FILE$/, '') === setting.replace(/_FILE$/, '') && !isUnknown(name));
  const unset = protectingSettings.filter((setting) => isRead(setting) && !isSet(setting));
  return given.filter(isUnknown).flatMap((name) => {
    // Most database clients call TLS by its old name.
    const spelt = name.toUpperCase().replace('_SSL', '_TLS');
    const meant = unset.find((setting) => distance(spelt, setting) <= maxMistypedLetters);
    return meant === undefined
      ? []
      : `${name} is not a setting of Spool: rename it to ${meant}, or remove it`;
  });
};

/** Returns a warning for each unknown `SPOOL_` variable, which suggests the most similar setting. */
export const unknownSettings = (variables: Variables): string[] => {
  const nearest = (name: string): string | undefined =>
    knownSettings
      .filter((setting) => setting.startsWith('SPOOL_'))
      .map((setting) => ({ setting, letters: distance(name, setting) }))
      .toSorted((left, right) => left.letters - right.letters)[0]?.setting;
  return Object.keys(variables)
    .filter((name) => name.startsWith('SPOOL_') && isUnknown(name))
    .map(
      (name) =>
        `${name} is not a setting of Spool and has no effect. The most similar setting is ${nearest(name)}.`,
    );
};
