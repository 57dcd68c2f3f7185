/** The limits of a YAML file. A file at all of them can be read with a heap of 512 MB. */
import { limits } from '@spool/contracts';
import { CST, Lexer } from 'yaml';
import { maxLevels } from './json-scan.js';
import { lineAt, lineEnd, maxFileMiB, mebibyte } from './text.js';

export const yamlLimits = {
  lines: 500_000,
  tokens: 1_000_000,
  /** Each of these tokens can begin a value, which takes up to a kilobyte while it is parsed. */
  separators: 350_000,
  tokenCharacters: limits.taskBodyBytes,
  levels: maxLevels,
  expandedValues: 2_000_000,
  expandedCharacters: 2 * maxFileMiB * mebibyte,
} as const;

const shown = (count: number): string => count.toLocaleString('en-US');
const split = 'Split it into several files.';
const expanded = 'With its aliases written out, the file has more than';

export const limitIssues = {
  lines: `The file has more than ${shown(yamlLimits.lines)} lines. ${split}`,
  tokens: `The file has more than ${shown(yamlLimits.tokens)} tokens, such as keys, values, colons and line ends. ${split}`,
  separators: `The file has more than ${shown(yamlLimits.separators)} colons, commas, dashes and opening brackets. ${split}`,
  tokenCharacters: `This text is longer than ${yamlLimits.tokenCharacters / mebibyte} MiB: shorten it, or close its quotes.`,
  levels: `The file is nested more than ${yamlLimits.levels} levels deep: flatten the value.`,
  expandedValues: `${expanded} ${shown(yamlLimits.expandedValues)} keys and values. ${split}`,
  expandedCharacters: `${expanded} ${yamlLimits.expandedCharacters / mebibyte} MiB of text. ${split}`,
} as const;

/** The lexer's marks, which are not in the text. */
const marks: ReadonlySet<string> = new Set([CST.DOCUMENT, CST.FLOW_END, CST.SCALAR]);
/** They do not count, so that indentation costs nothing. */
const spaces = /^[ \t]+$/;
const separator = /^[-?:,[{]$/;

/**
 * Returns the text with LF at the end of each line, or the first limit that it passes. Parsing takes seconds and
 * hundreds of megabytes for a large file, and this check takes a small part of that.
 */
export const checkSize = (written: string): string | { readonly line: number; readonly issue: string } => {
  const lines = written.split(lineEnd, yamlLimits.lines + 2);
  if (lines.length - Number(lines.at(-1) === '') > yamlLimits.lines)
    return { line: yamlLimits.lines + 1, issue: limitIssues.lines };
  const text = lines.join('\n');
  let [tokens, separators, offset] = [0, 0, 0];
  const past = (limit: keyof typeof yamlLimits) => ({
    line: lineAt(text, offset),
    issue: limitIssues[limit],
  });
  for (const token of new Lexer().lex(text)) {
    if (marks.has(token)) continue;
    if (!spaces.test(token)) tokens += 1;
    if (separator.test(token)) separators += 1;
    if (tokens > yamlLimits.tokens) return past('tokens');
    if (separators > yamlLimits.separators) return past('separators');
    if (token.length > yamlLimits.tokenCharacters) return past('tokenCharacters');
    offset += token.length;
  }
  return text;
};
