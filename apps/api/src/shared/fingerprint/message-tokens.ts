/** Splits a message into words, and classifies them by their spelling. */
import { isCommonWord } from './common-words.js';

export interface Token {
  readonly text: string;
  /** The characters between this token and the previous token, without spaces. */
  readonly gap: string;
  /** An `unknown` word may later be classified as a name, depending on the words around it. */
  kind: 'common' | 'symbol' | 'unknown' | 'value';
}

/**
 * A host, a path and an e-mail address are one token each. In scripts that use no spaces, such as Chinese, a digit ends
 * a token.
 */
const tokenPattern =
  /\p{Lo}[\p{Lo}\p{Lm}\p{M}]*|[/\\]?[\p{LC}\p{M}\p{N}_$]+(?:(?:[-./\\+%?&'’]{1,3}|@(?!\d+\.\d))[\p{LC}\p{M}\p{N}_$]+)*/gu;
const errno = /^(?:E[A-Z]{4,}|EIO|SIG[A-Z]{3,4})$/;
const hostEnding =
  /\.(?:internal|invalid|service|shop|store|bank|link|network|host|api|db|io|id|in|is|it|at|be|no|to|csv|pdf|json|xml|html|yaml|sql|zip|lock)$/;

const isTellingPart = (part: string): boolean => part.length > 2 && isCommonWord(part);

const kindOf = (text: string): Token['kind'] => {
  if (isCommonWord(text)) return 'common';
  if (/[\p{N}/\\@]|['’]s$|^[a-f]{6,}$/u.test(text)) return 'value';
  if (text.includes('-')) return text.split('-').every(isCommonWord) ? 'common' : 'value';
  const hasHumps = /\p{Ll}\p{Lu}/u.test(text);
  const parts = text.split(/[._$]|(?<=\p{Ll})(?=\p{Lu})/u);
  if (text.includes('.'))
    return /(?:Exception|Error)$/.test(text) || (!hostEnding.test(text) && parts.every(isTellingPart))
      ? 'symbol'
      : 'value';
  if (hasHumps && !parts.some(isTellingPart)) return 'value';
  if (hasHumps)
    return /^[a-z]/.test(text) ||
      parts.length > 2 ||
      parts.every(isCommonWord) ||
      /(?:Exception|Error|ed)$/.test(text)
      ? 'symbol'
      : 'unknown';
  if (text.includes('_')) return /^[_A-Z]/.test(text) || parts.every(isCommonWord) ? 'symbol' : 'unknown';
  if (errno.test(text)) return 'symbol';
  return /^(?:[a-z]{4,}(?:ed|ing|able|ible|tion|ly)|[A-Z][a-z]{6,}(?:ed|able|ly)|[A-Z]{4,}ED)$/.test(text)
    ? 'common'
    : 'unknown';
};

export const tokensOf = (text: string): Token[] => {
  let end = 0;
  return Array.from(text.matchAll(tokenPattern), ({ 0: word, index }) => {
    const gap = text.slice(end, index).replaceAll(' ', '');
    end = index + word.length;
    return { text: word, gap, kind: kindOf(word) };
  });
};
