import { findNumberTextIssue, maxNumberCharacters } from '@spool/contracts';
import { createScanner, printParseErrorCode, visit } from 'jsonc-parser';
import { messageOf } from '../errors.js';
import { noNumber, parseExact, type KeepsNumber } from '../exact-numbers.js';
import { fileError, lineAt, readTextFile, type ParsedFile } from './text.js';

/** A value, or the issue of its text with the line in that text. */
export type ParsedJson = { readonly value: unknown } | { readonly issue: string; readonly line: number };

const shownCharacters = 50;

const findIssueOfNumber = (number: string, keeps?: KeepsNumber): string | null => {
  const issue = findNumberTextIssue(number);
  if (issue === null || keeps === undefined || number.length > maxNumberCharacters) return issue;
  return keeps(number) ? null : `${issue} To keep the number as it is written, add --exact-numbers.`;
};

/** Finds the first number that JSON.parse changes, or member that it drops. The scanner takes any depth, unlike `visit`. */
const findLoss = (text: string, keeps?: KeepsNumber): ParsedJson | null => {
  const scanner = createScanner(text, true);
  const objects: Set<string>[] = [];
  const lossAt = (offset: number, token: string, issue: string): ParsedJson => ({
    issue: `${token.slice(0, shownCharacters)}: ${issue}`,
    line: lineAt(text, offset),
  });
  let [key, keyOffset] = ['', 0];
  for (scanner.scan(); scanner.getTokenOffset() < text.length; scanner.scan()) {
    const [offset, value] = [scanner.getTokenOffset(), scanner.getTokenValue()];
    const first = text.charAt(offset);
    if (first === '{') objects.push(new Set());
    else if (first === '}') objects.pop();
    else if (first === '"') [key, keyOffset] = [value, offset];
    else if (first === ':') {
      if (objects.at(-1)?.has(key) === true)
        return lossAt(keyOffset, JSON.stringify(key), 'This field appears twice: send each field once.');
      objects.at(-1)?.add(key);
    } else if (first === '-' || (first >= '0' && first <= '9')) {
      const issue = findIssueOfNumber(value, keeps);
      if (issue !== null) return lossAt(offset, value, issue);
    }
  }
  return null;
};

interface SyntaxIssue {
  readonly code: ReturnType<typeof printParseErrorCode>;
  readonly offset: number;
}

/** The comments of a text up to its first other error, and that error. JSON.parse does not always tell a position. */
const syntaxIssuesOf = (text: string): SyntaxIssue[] => {
  const issues: SyntaxIssue[] = [];
  const onError = (error: Parameters<typeof printParseErrorCode>[0], offset: number): void => {
    const code = printParseErrorCode(error);
    issues.push({ code, offset });
    if (code !== 'InvalidCommentToken') throw new SyntaxError(code);
  };
  try {
    visit(text, { onError }, { disallowComments: true, allowEmptyContent: true });
  } catch {
    // The visit ends at the first error, or where the nesting is too deep for the stack.
  }
  return issues;
};

/** The offset of the first comment of a text that is JSON without its comments, or nothing else; otherwise null. */
export const findJsonComment = (text: string): number | null => {
  const issues = syntaxIssuesOf(text);
  return issues.at(-1)?.code === 'InvalidCommentToken' ? (issues[0]?.offset ?? null) : null;
};

/** The offset of a comma that causes an issue: before a closing bracket, or behind the whole value. */
const findTrailingComma = (text: string, { code, offset }: SyntaxIssue): number | null => {
  const [before, rest] = [text.slice(0, offset).trimEnd(), text.slice(offset).trim()];
  if (before.endsWith(',') && /^[\]}]/.test(rest)) return before.length - 1;
  return rest === ',' && code === 'EndOfFileExpected' ? offset : null;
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
    const [first] = syntaxIssuesOf(text);
    const comma = first === undefined ? null : findTrailingComma(text, first);
    if (comma !== null)
      return { issue: 'JSON does not allow a trailing comma: remove the comma.', line: lineAt(text, comma) };
    return {
      issue: `It is not valid JSON: ${messageOf(error).replaceAll(/\s+/g, ' ')}.`,
      line: lineAt(text.trimEnd(), first?.offset ?? 0),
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
