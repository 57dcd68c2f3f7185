import { findNumberTextIssue, maxNumberCharacters } from '@spool/contracts';
import { messageOf } from '../errors.js';
import { noNumber, parseExact, type KeepsNumber } from '../exact-numbers.js';
import { fileError, lineAt, readTextFile, type ParsedFile } from './text.js';

/** A value, or the issue of its text with the line in that text. */
export type ParsedJson = { readonly value: unknown } | { readonly issue: string; readonly line: number };

/** The strings, keys, numbers and braces of a valid text. */
const tokens = /("[^"\\]*(?:\\.[^"\\]*)*")(\s*:)?|(-?\d[\d.eE+-]*)|[{}]/g;
const shownCharacters = 50;

const findIssueOfNumber = (number: string, keeps?: KeepsNumber): string | null => {
  const issue = findNumberTextIssue(number);
  if (issue === null || keeps === undefined || number.length > maxNumberCharacters) return issue;
  return keeps(number) ? null : `${issue} To keep the number as it is written, add --exact-numbers.`;
};

/** Finds the first number that JSON.parse changes, or member that it drops. */
const findLoss = (text: string, keeps?: KeepsNumber): ParsedJson | null => {
  const objects: Set<unknown>[] = [];
  for (const { 0: token, 1: string = '', 2: colon, 3: number, index } of text.matchAll(tokens)) {
    let issue: string | null = null;
    if (token === '{') objects.push(new Set());
    else if (token === '}') objects.pop();
    else if (number !== undefined) issue = findIssueOfNumber(number, keeps);
    else if (colon !== undefined) {
      const key: unknown = JSON.parse(string);
      if (objects.at(-1)?.has(key) === true) issue = 'This field appears twice: send each field once.';
      objects.at(-1)?.add(key);
    }
    if (issue !== null)
      return {
        issue: `${(number ?? string).slice(0, shownCharacters)}: ${issue}`,
        line: lineAt(text, index),
      };
  }
  return null;
};

const hasUnexpectedToken = (text: string): boolean => {
  try {
    JSON.parse(text);
    return false;
  } catch (error) {
    return messageOf(error).startsWith('Unexpected token');
  }
};

/** The message of an unexpected token has no position, so the shortest beginning with that error is searched. */
const offsetOf = (text: string, message: string): number => {
  const [, position] = /at position (\d+)/.exec(message) ?? [];
  if (position !== undefined) return Number(position);
  let [low, high] = [0, text.trimEnd().length];
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2);
    if (hasUnexpectedToken(text.slice(0, middle))) high = middle;
    else low = middle;
  }
  return low;
};

/** The offset of a comma that causes the error at `offset`: before a closing bracket, or behind the whole value. */
const findTrailingComma = (text: string, offset: number, message: string): number | null => {
  const [before, rest] = [text.slice(0, offset).trimEnd(), text.slice(offset).trim()];
  if (before.endsWith(',') && /^[\]}]/.test(rest)) return before.length - 1;
  return rest === ',' && message.includes('after JSON') ? offset : null;
};

const stringsAndComments = /"[^"\\\n]*(?:\\.[^"\\\n]*)*"?|\/\/.*|\/\*[^]*?(?:\*\/|$)/g;

/** The offset of the first comment of a text that is JSON without its comments, or nothing else; otherwise null. */
export const findJsonComment = (text: string): number | null => {
  let first: number | null = null;
  const rest = text.replace(stringsAndComments, (token: string, offset: number) => {
    if (token.startsWith('"')) return token;
    first ??= offset;
    return ' ';
  });
  try {
    if (first !== null && rest.trim() !== '') JSON.parse(rest);
    return first;
  } catch {
    return null;
  }
};

/**
 * Parses JSON as the service does: it refuses a number that would change, and a member that is there twice. `keeps` is
 * given for a text with a payload or a result.
 */
export const parseJson = (text: string, keeps?: KeepsNumber): ParsedJson => {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    const comment = findJsonComment(text);
    if (comment !== null)
      return {
        issue: 'JSON does not allow comments: remove the comment.',
        line: lineAt(text, comment),
      };
    const message = messageOf(error);
    const offset = offsetOf(text, message);
    const comma = findTrailingComma(text, offset, message);
    if (comma !== null)
      return { issue: 'JSON does not allow a trailing comma: remove the comma.', line: lineAt(text, comma) };
    return {
      issue: `It is not valid JSON: ${message.replaceAll(/\s+/g, ' ')}.`,
      line: lineAt(text, offset),
    };
  }
  const isPlain = keeps === undefined || keeps === noNumber;
  return findLoss(text, keeps) ?? { value: isPlain ? value : parseExact(text, keeps) };
};

/** The line of the last key of a path, each searched behind the one before it. */
const lineOfPath = (text: string, path: readonly PropertyKey[]): number =>
  lineAt(
    text,
    path.reduce<number>((from, key) => Math.max(from, text.indexOf(JSON.stringify(key), from)), 0),
  );

/** Reads the value of a JSON file. Throws a usage error that names the line. */
export const readJsonFile = async (file: string): Promise<ParsedFile> => {
  const text = await readTextFile(file);
  const parsed = parseJson(text);
  if ('issue' in parsed) throw fileError(file, parsed.line, parsed.issue);
  return { value: parsed.value, lineOf: (path) => lineOfPath(text, path) };
};
