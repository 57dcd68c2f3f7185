/**
 * Parses and writes JSON without changing a number. Node 20 cannot read the source of a number, so such a number passes
 * through the native parser as a marked string. Strings and the order of keys thus come out as they do for any request.
 */
import { randomBytes } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { isPlainNumber, PreparedJson, replaceNumbers, withComparableNumbers } from '@spool/contracts';

/** The prefix of a string that stands for a number. It is random and never leaves the process, so no input has it. */
const mark = randomBytes(12).toString('base64url');
const markedNumbers = new RegExp(`"${mark}([^"]+)"`, 'g');

/** Until this process has marked a number, no request has an exact one, and no text needs to be searched for one. */
let hasMarked = false;

/** A valid JSON text with a marked string for each number that parsing would change or Spool would refuse. */
export const markNumbers = (json: string): string =>
  replaceNumbers(json, (number) => {
    if (isPlainNumber(number)) return number;
    hasMarked = true;
    return `"${mark}${number}"`;
  });

/** Parses a valid JSON text. Only {@link writeExact} may write the value. */
export const parseExact = (json: string): unknown => JSON.parse(markNumbers(json));

/** The compact text of a value with marked numbers. */
export const writeExact = (value: unknown): string => JSON.stringify(value).replace(markedNumbers, '$1');

/** A value with marked numbers as the schema of a payload, result or progress takes it. */
export const prepareExact = (value: unknown): PreparedJson => new PreparedJson(value, writeExact);

/** Whether a text from a request has a number that only `Spool-Numbers: exact` keeps. */
export const hasExactNumber = (json: string): boolean => hasMarked && markNumbers(json) !== json;

/** A text from a request as it goes into a digest (N4). */
export const comparableText = (json: string): string => (hasMarked ? withComparableNumbers(json) : json);

/** Whether two valid JSON texts have the same value, whatever their white space, escapes and order of keys. */
export const isSameJson = (left: string, right: string): boolean =>
  left === right ||
  isDeepStrictEqual(parseExact(withComparableNumbers(left)), parseExact(withComparableNumbers(right)));
