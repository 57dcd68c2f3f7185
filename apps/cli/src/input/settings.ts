import { JsonText } from '@spool/client';
import {
  durationRule,
  durationText,
  findNumberTextIssue,
  isObject,
  issueMessage,
  memberPaths,
  newTask,
  queueConfiguration,
  scheduleSettings,
} from '@spool/contracts';
import type { z } from 'zod';

export type Path = readonly (string | number)[];

/** What reading the settings of a file needs. Paths begin at one configuration or task. */
export interface SettingsReader {
  /** A number as the file has it; undefined where its digits are not certain. */
  textOf(number: number, path: Path): string | undefined;
  /** Replaces a value before anything else reads it. */
  resolve?(value: unknown, path: Path): unknown;
}

const textSetting =
  /^(?:(?:task\.)?(?:threadId|type|limitKey|dedupKey|tags\.\d+)|(?:deadLetter\.)?queue|description|note|breaker\.errorTypes\.\d+|push\.headers\.[^.]+)$/;
const durationSetting = /^(?!push\.headers\.).*Ms$/;
const countSettings = new Set(
  [newTask, queueConfiguration, scheduleSettings]
    .flatMap((schema) => memberPaths(schema, 'integer'))
    .filter((name) => !durationSetting.test(name)),
);
const tagsSetting = /^(?:task\.)?tags$/;
const payloadSetting = /^(?:task\.)?payload$/;
/** The deepest settings are such as `limits.perKey.rate.perMs`. */
const maxDepth = 4;

/** For a file that has no single quotes. */
export const unexpandedIssue =
  'Spool does not expand ${NAME}: write the value itself. To keep such a text, put it in single quotes in a file for spool apply.';

/** `a,b` may be one tag or two. */
export const isOneTag = (text: string): boolean => !/[,;|\n]|^\s*[[{]/.test(text);

/** Only a payload has exact numbers. A long one, such as an id, fits a setting that takes a text, and no other. */
const settingOf = ({ text }: JsonText): number | string =>
  findNumberTextIssue(text) === null ? Number(text) : text;

/**
 * Rewrites the values that have only one reading to the form of the API: `30s` for milliseconds, a number for a text,
 * digits for a count, and one tag for a list. Payloads stay as they are, and so does what the schema has to refuse.
 */
export const readSettings = (written: unknown, reader: SettingsReader, path: Path = []): unknown => {
  const value = reader.resolve === undefined ? written : reader.resolve(written, path);
  const name = path.join('.');
  if (payloadSetting.test(name) || path.length > maxDepth) return value;
  if (value instanceof JsonText) return readSettings(settingOf(value), reader, path);
  if (Array.isArray(value)) return value.map((item, index) => readSettings(item, reader, [...path, index]));
  if (isObject(value)) return readMembers(value, reader, path);
  const isTags = tagsSetting.test(name);
  const isText = isTags || textSetting.test(name);
  const read = typeof value === 'number' && isText ? (reader.textOf(value, path) ?? value) : value;
  if (typeof read !== 'string') return read;
  if (countSettings.has(name) && /^(?:0|[1-9]\d{0,14})$/.test(read)) return Number(read);
  if (isTags && isOneTag(read)) return [read];
  return durationSetting.test(name) ? (durationText.safeParse(read).data ?? read) : read;
};

/** The same for the members of an object. */
export const readMembers = (
  members: Readonly<Record<string, unknown>>,
  reader: SettingsReader,
  path: Path = [],
): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(members).map(([key, member]) => [key, readSettings(member, reader, [...path, key])]),
  );

/** Whether a value that has passed {@link readSettings} is a text in place of a duration. */
export const isUnreadDuration = (value: unknown, path: readonly PropertyKey[]): boolean =>
  typeof value === 'string' && durationSetting.test(path.join('.'));

/** The messages of the API, except that a file may also have a duration where the API takes only a number. */
export const settingIssueMessage: z.core.$ZodErrorMap = (issue) =>
  isUnreadDuration(issue.input, issue.path ?? []) ? durationRule : issueMessage(issue);

/** For JSON, whose parser does not keep how a fraction was written. */
export const wholeNumbersAsText: SettingsReader = {
  textOf: (number) => (Number.isSafeInteger(number) ? String(number) : undefined),
};
