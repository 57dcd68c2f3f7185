/**
 * Parses and writes JSON without changing any number. A number that parsing would change is first wrapped in a marked
 * string. The native parser does the rest, so strings and key order come out the same as for any other request. A
 * reviver would see each number's source too, but is ten times slower, and overflows the stack on a deep text.
 */
import { randomBytes } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { isPlainNumber, PreparedJson, replaceNumbers, withComparableNumbers } from '@spool/contracts';

/** The prefix of a string that stands for a number. It is random and never leaves the process, so no input has it. */
const mark = randomBytes(12).toString('base64url');
const markedNumbers = new RegExp(`"${mark}([^"]+)"`, 'g');

/** Whether this process has ever marked a number. Until then, searches for exact numbers can be skipped. */
let hasMarked = false;

/**
 * Replaces numbers in valid JSON text with strings that start with `mark`. Only numbers that need protection are
 * replaced: those that parsing would change, or that Spool refuses without the header `Spool-Numbers: exact`.
 */
export const markNumbers = (json: string): string =>
  replaceNumbers(json, (number) => {
    if (isPlainNumber(number)) return number;
    hasMarked = true;
    return `"${mark}${number}"`;
  });

/** Parses valid JSON, keeping exact numbers as marked strings. Serialise the result only with {@link writeExact}. */
export const parseExact = (json: string): unknown => JSON.parse(markNumbers(json));

/** Serialises a value, and turns marked strings back into numbers. */
export const writeExact = (value: unknown): string => JSON.stringify(value).replace(markedNumbers, '$1');

/** Wraps a value with marked numbers, so that it can be validated as a payload, result or progress. */
export const prepareExact = (value: unknown): PreparedJson => new PreparedJson(value, writeExact);

/** Normalises the numbers in a request's JSON text before it is hashed (N4). */
export const comparableText = (json: string): string => (hasMarked ? withComparableNumbers(json) : json);

/** Whether two valid JSON texts have the same value, whatever their white space, escapes and order of keys. */
export const isSameJson = (left: string, right: string): boolean =>
  left === right ||
  isDeepStrictEqual(parseExact(withComparableNumbers(left)), parseExact(withComparableNumbers(right)));
