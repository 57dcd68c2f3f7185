import { printParseErrorCode, visit } from 'jsonc-parser';
import { messageOf } from '../errors.js';
import { parseExact, type KeepsNumber } from '../exact-numbers.js';
import { scanJson } from './json-scan.js';
import { fileError, lineAt, readTextFile, type ParsedFile } from './text.js';

/** A value, or the issue of its text with the line in that text. */
export type ParsedJson = { readonly value: unknown } | { readonly issue: string; readonly line: number };

interface SyntaxIssue {
  readonly code: ReturnType<typeof printParseErrorCode>;
  readonly offset: number;
}

/** The first and the last issue of a text, up to the first that is no comment. JSON.parse does not always tell a position. */
const syntaxIssuesOf = (text: string): SyntaxIssue[] => {
  const issues: SyntaxIssue[] = [];
  const onError = (error: Parameters<typeof printParseErrorCode>[0], offset: number): void => {
    const code = printParseErrorCode(error);
    issues[Math.min(issues.length, 1)] = { code, offset };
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
 * Parses JSON as the service does: it refuses a number that would change, a member that is there twice, and deep
 * nesting. `keeps` is given for a text with a payload or a result.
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
  const scan = scanJson(text, value, keeps);
  if ('issue' in scan) return { issue: scan.issue, line: lineAt(text, scan.offset) };
  return { value: scan.hasExactNumbers ? parseExact(text, keeps) : value };
};

/** The line of the last key of a path, each searched behind the one before it. */
const lineOfPath = (text: string, path: readonly PropertyKey[]): number =>
  lineAt(
    text,
    path.reduce<number>((from, key) => Math.max(from, text.indexOf(JSON.stringify(key), from)), 0),
  );

/** Such a file has the settings of one queue, or the profiles. */
const maxJsonFileMiB = 1;

/** Reads the value of a JSON file. Throws a usage error that names the line. */
export const readJsonFile = async (file: string): Promise<ParsedFile> => {
  const text = await readTextFile(file, maxJsonFileMiB);
  const parsed = parseJson(text);
  if ('issue' in parsed) throw fileError(file, parsed.line, parsed.issue);
  return { value: parsed.value, lineOf: (path) => lineOfPath(text, path) };
};
