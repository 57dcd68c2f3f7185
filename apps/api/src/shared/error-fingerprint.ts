import { createHash } from 'node:crypto';
import { errorSummary, topFrameOf } from '@spool/contracts';

/** The properties by which errors are grouped. */
export interface ErrorTraits {
  /** The queue in which the task died: groups are per queue. */
  readonly queue: string;
  readonly type: string | null;
  readonly message: string;
  readonly stack: string | null;
}

const fingerprintBytes = 8;
const fingerprintedCharacters = 2_000;
const frameCharacters = 500;
const shortestIdentifier = 6;
const shortestPrefixed = 8;
const shortestScrambled = 12;

/**
 * The parts of a message that vary. An alternative starts where the last one ended or at the beginning of its own run of
 * characters, and backtracks over that run only: linear for any text.
 */
const wordEnd = String.raw`(?![\p{L}\p{N}_])`;
const uuid = '[0-9a-fA-F]{8}(?:-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}';
const quoted = String.raw`"[^"]*"|${'`[^`]*`'}|“[^”]*”|«[^»]*»|(?<![\p{L}\p{N}])'[^']*'(?![\p{L}\p{N}])`;
const email = String.raw`(?<![\p{L}\p{N}._%+-])[\p{L}\p{N}._%+-]+@(?:[\p{L}\p{N}-]+\.)+\p{L}{2,}`;
const clock = String.raw`\d{2}:\d{2}(?::\d{2}(?:[.,]\d+)?)?(?: ?(?:Z|[+-]\d{2}:?\d{2})${wordEnd})?`;
const isoDate = String.raw`\d{4}-\d{2}-\d{2}(?:[T ]${clock})?${wordEnd}`;
const month = '(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)';
const weekday = '(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun),? ';
const dayFirst = String.raw`(?:${weekday})?\d{1,2}[ /-]${month}[ /-]\d{4}(?:[ :]${clock})?`;
const monthFirst = String.raw`${weekday}${month} \d{1,2} \d{4}(?: ${clock})?`;
/** IPv6 and hardware addresses. */
const address = String.raw`(?<![\p{L}\p{N}_:])(?=[0-9a-fA-F:]*\d)(?:[0-9a-fA-F]{0,4}:){2,7}(?:\d+(?:\.\d+){3}|[0-9a-fA-F]{0,4})(?![\p{L}\p{N}_:]|\.\d)`;
/** 21 characters with hyphens, as nanoid makes them. */
const shortId = String.raw`(?<![\w-])(?=[\w-]*\d)(?=[\w-]*[a-z])(?=[\w-]*[A-Z])[\w-]{21}(?![\w-])`;
const digits = String.raw`\d+(?:[.,:]\d+)*`;
const unit = String.raw`(?:[nuµμm]?s|secs?|seconds?|m|mins?|minutes?|hr?s?|hours?|d|days?|bytes?|[kKMGTP]?i?B|st|nd|rd|th)`;
/** A number, with its unit: a duration can be in seconds once and in milliseconds the next time. */
const quantity = String.raw`(?:${digits}${unit})+${wordEnd}|${digits} ${unit}${wordEnd}|${digits}${wordEnd}`;
const word = String.raw`([\p{L}\p{N}_]+)`;
const varyingParts = new RegExp(
  [uuid, quoted, email, isoDate, dayFirst, monthFirst, address, shortId, quantity, word].join('|'),
  'gu',
);
const framePart = new RegExp(`${uuid}|${word}`, 'gu');

const isHex = /^(?:0x)?[0-9a-f]+$/i;
/** The prefix of an identifier says what it identifies: `req_`, `sk_live_`. */
const prefixed = /^((?:[a-z]+_)+)(.+)$/;

/** Whether the case changes at more than two of five characters, which is the sign of a random id. */
const isScrambled = (text: string): boolean =>
  (text.match(/(?<=[a-z])[A-Z]|(?<=[A-Z])[a-z]/g) ?? []).length * 5 > text.length * 2;

const isIdentifier = (text: string): boolean =>
  (isHex.test(text) && (text.length >= shortestIdentifier || text.startsWith('0x'))) ||
  (text.length >= shortestIdentifier && (text.match(/\d+/g) ?? []).length > 1) ||
  (text.length >= shortestScrambled && isScrambled(text));

/** After a prefix, a mix of digits and letters is an id. */
const isPrefixedIdentifier = (text: string): boolean =>
  text.length >= shortestPrefixed && (/\d[^\d]/.test(text) || isScrambled(text));

/** A word without its varying parts: an id is replaced, and a name and the prefix of an id keep their letters. */
const plainWord = (text: string): string => {
  const [, prefix = '', rest = text] = prefixed.exec(text) ?? [];
  if (prefix !== '' && isPrefixedIdentifier(rest)) return `${prefix}#`;
  if (!/\d/.test(text)) return text;
  return isIdentifier(rest) ? `${prefix}#` : text.replaceAll(/\d+/g, '#');
};

const plainPart = (_part: string, found: string | undefined): string =>
  found === undefined ? '#' : plainWord(found);

/** A message's first line without ids, numbers, times, addresses and quoted values. */
export const normalisedMessage = (message: string): string =>
  (message.slice(0, fingerprintedCharacters).split('\n', 1)[0] ?? '')
    .trim()
    .replaceAll(varyingParts, plainPart);

const topFrame = (stack: string | null): string =>
  topFrameOf(stack ?? '')
    .slice(0, frameCharacters)
    .trimEnd()
    .replaceAll(framePart, plainPart);

/** The group of an error, by queue, type, normalised message and innermost frame: 16 hexadecimal digits. */
export const fingerprintOf = ({ queue, type, message, stack }: ErrorTraits): string =>
  createHash('sha256')
    .update(JSON.stringify([queue, type, normalisedMessage(errorSummary(message)), topFrame(stack)]))
    .digest()
    .subarray(0, fingerprintBytes)
    .toString('hex');
