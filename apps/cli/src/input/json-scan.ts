/** Finds what `JSON.parse` does not tell: a number that it changes, a member that it drops, and deep nesting. */
import {
  endOfNumber,
  endOfString,
  findNumberTextIssue,
  isPlainNumber,
  limits,
  looksPlain,
  maxNumberCharacters,
  startsNumber,
} from '@spool/contracts';
import type { KeepsNumber } from '../exact-numbers.js';

/** Room for the deepest payload inside a task or a file. Code that recurses is safe at this depth. */
export const maxLevels = limits.payloadLevels + 20;

const shownCharacters = 50;
const [quote, colon, openBrace, closeBrace, openBracket, closeBracket] = Buffer.from('":{}[]');

export interface Loss {
  readonly offset: number;
  readonly issue: string;
}

interface Scan {
  readonly members: number;
  /** Whether a number keeps characters that parsing would change. */
  readonly hasExactNumbers: boolean;
}

const lossAt = (offset: number, token: string, issue: string): Loss => ({
  offset,
  issue: `${token.slice(0, shownCharacters)}: ${issue}`,
});

const findIssueOfNumber = (number: string, keeps?: KeepsNumber): string | null => {
  const issue = findNumberTextIssue(number);
  if (issue === null || keeps === undefined || number.length > maxNumberCharacters) return issue;
  return keeps(number) ? null : `${issue} To keep the number as it is written, add --exact-numbers.`;
};

/** Compares the names of members only if it gets a list, which then holds those of each open object. */
const scan = (text: string, keeps: KeepsNumber | undefined, objects?: Set<string>[]): Scan | Loss => {
  let [members, levels, stringStart, hasExactNumbers] = [0, 0, 0, false];
  for (let at = 0; at < text.length;) {
    const start = at;
    const code = text.charCodeAt(at);
    at += 1;
    if (code === quote) {
      stringStart = start;
      at = endOfString(text, start);
    } else if (code === colon) {
      members += 1;
      if (objects === undefined) continue;
      const name = String(JSON.parse(text.slice(stringStart, start)));
      if (objects.at(-1)?.has(name) === true)
        return lossAt(stringStart, JSON.stringify(name), 'This field appears twice: send each field once.');
      objects.at(-1)?.add(name);
    } else if (startsNumber(code)) {
      at = endOfNumber(text, start);
      if (looksPlain(text, start, at)) continue;
      const number = text.slice(start, at);
      if (isPlainNumber(number)) continue;
      const issue = findIssueOfNumber(number, keeps);
      if (issue !== null) return lossAt(start, number, issue);
      hasExactNumbers ||= keeps?.(number) === true;
    } else if (code === openBrace || code === openBracket) {
      levels += 1;
      if (levels > maxLevels)
        return {
          offset: start,
          issue: `Nesting may go ${limits.payloadLevels} levels deep: flatten the value.`,
        };
      objects?.push(new Set());
    } else if (code === closeBrace || code === closeBracket) {
      levels -= 1;
      objects?.pop();
    }
  }
  return { members, hasExactNumbers };
};

const countMembers = (value: unknown): number => {
  if (typeof value !== 'object' || value === null) return 0;
  let count = 0;
  if (Array.isArray(value)) for (const item of value) count += countMembers(item);
  // A list of the members would take longer than the count.
  else for (const name in value) count += 1 + countMembers((value as Record<string, unknown>)[name]);
  return count;
};

/** Scans a valid text beside its parsed value, and returns its first loss if it has one. */
export const scanJson = (text: string, value: unknown, keeps?: KeepsNumber): Scan | Loss => {
  const found = scan(text, keeps);
  // Comparing the names takes most of a scan, and the counts differ exactly if a name appears twice.
  return 'members' in found && found.members === countMembers(value) ? found : scan(text, keeps, []);
};
