import { z } from 'zod';
import { limits } from './limits.js';
import { utf8Bytes } from './utf8.js';

/** Whether a parsed JSON value is an object, and not an array or null. */
export const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** A JSON text that {@link jsonText} has checked. It is stored and returned as it is, and never parsed again. */
export type JsonText = string & { readonly __json: unique symbol };

interface JsonIssue {
  readonly path: (string | number)[];
  readonly message: string;
}

/**
 * Whether a number is written as a whole number whose last digits may be rounded, as happens to a long id. A double
 * keeps any 15 digits, and from 1e21 on it is written with an exponent.
 */
const mayBeRounded = (value: number): boolean =>
  Math.abs(value) > Number.MAX_SAFE_INTEGER &&
  Math.abs(value) < 1e21 &&
  Number(value.toPrecision(15)) !== value;

/** Why a number would not come out of the API as it went in; null for any other number. */
export const findNumberIssue = (value: number): string | null => {
  if (Number.isNaN(value)) return 'JSON has no NaN: send null, or a string.';
  if (!Number.isFinite(value)) return 'This number is too large for JSON consumers: send it as a string.';
  if (mayBeRounded(value)) return 'A whole number beyond ±(2^53 − 1) would lose digits: send it as a string.';
  return Object.is(value, -0) ? '-0 would lose its sign: send 0, or a string.' : null;
};

/** The max length of a number in the text of a request. */
export const maxNumberCharacters = limits.numberCharacters;
/** A double is identified by 17 digits. */
const maxDigits = 17;

const digitsOf = (number: string): string => number.replace(/e.*|[-.]/gi, '').replace(/^0+|0+$/g, '');

/** Why a number that is written so would not come out of the API with all its digits; null when it would. */
export const findNumberTextIssue = (text: string): string | null => {
  if (text.length > maxNumberCharacters)
    return `A number has at most ${maxNumberCharacters} characters: send a string.`;
  const value = Number(text);
  if (String(value) === text && value !== 0) return findNumberIssue(value);
  const digits = digitsOf(text);
  if (value === 0 && digits !== '')
    return 'This number is too close to 0 for JSON consumers: send it as a string.';
  const issue = findNumberIssue(value);
  if (issue !== null || digits === '') return issue;
  // Consumers with long integers read a whole number digit by digit, so it must come out with the same digits.
  const kept = /[.e]/i.test(text)
    ? value.toExponential(Math.min(digits.length, maxDigits) - 1)
    : String(value);
  const isKept = digits === digitsOf(kept);
  return isKept ? null : 'This number has more digits than JSON consumers keep: send it as a string.';
};

/** Recursion is safe, because it ends at the limit of levels. */
const issueWithin = (value: unknown, level: number): JsonIssue | null => {
  if (typeof value === 'number') {
    const message = findNumberIssue(value);
    return message === null ? null : { path: [], message };
  }
  if (typeof value !== 'object' || value === null) return null;
  if (level >= limits.payloadLevels)
    return { path: [], message: `Nesting may go ${limits.payloadLevels} levels deep: flatten the value.` };
  if (Array.isArray(value)) {
    for (let index = 0; index < value.length; index += 1) {
      const issue = issueWithin(value[index], level + 1);
      if (issue !== null) return { ...issue, path: [index, ...issue.path] };
    }
    return null;
  }
  // Object.values would take three times as long for a large payload.
  for (const name in value) {
    const issue = issueWithin((value as Record<string, unknown>)[name], level + 1);
    if (issue !== null && Object.hasOwn(value, name)) return { ...issue, path: [name, ...issue.path] };
  }
  return null;
};

/**
 * Finds the first part of a parsed JSON value that would not come out as it went in: a number that JSON consumers
 * would change, or nesting beyond the limit. Null when there is none.
 */
export const findJsonIssue = (root: unknown): JsonIssue | null => issueWithin(root, 0);

/** A JSON value in a request that was checked and written as compact text before its validation. */
export class PreparedJson {
  readonly issue: JsonIssue | null;
  /** Empty where there is an issue. */
  readonly text: string;
  /** The length of the text in UTF-8. */
  readonly bytes: number;

  constructor(value: unknown, write: (value: unknown) => string = JSON.stringify) {
    this.issue = findJsonIssue(value);
    this.text = this.issue === null ? write(value) : '';
    this.bytes = utf8Bytes(this.text);
  }
}

/** Whether an issue reports a valid value that is too large. The API reports it as `payload_too_large`. */
export const isTooLarge = (issue: z.core.$ZodIssue): boolean =>
  issue.code === 'custom' && issue.params?.['isTooLarge'] === true;

/**
 * Any JSON value, as its compact text. Refuses an absent value, a text over `maxBytes` bytes of UTF-8, more than 100
 * levels, and a number that JSON consumers would change (docs/reference/rest.md). Keeps the key `__proto__`, an
 * unpaired surrogate and `\u0000`.
 */
export const jsonText = (maxBytes: number, name: string) =>
  z
    .unknown()
    .transform((value, context): JsonText => {
      const refuse = (
        message: string,
        more: { path?: (string | number)[]; params?: object } = {},
      ): JsonText => {
        context.issues.push({ code: 'custom', input: undefined, message, path: [], ...more });
        // oxlint-disable-next-line typescript/no-unsafe-never -- zod discards this value after an issue
        return z.NEVER;
      };
      if (value === undefined) return refuse(`"${name}" is required. Send null if you have no data.`);
      const { issue, text, bytes } = value instanceof PreparedJson ? value : new PreparedJson(value);
      if (issue !== null) return refuse(issue.message, { path: issue.path });
      if (bytes > maxBytes) {
        return refuse(
          `"${name}" can have at most ${maxBytes} bytes as compact JSON. Store the data elsewhere, and send a reference to it.`,
          { params: { isTooLarge: true } },
        );
      }
      return text as JsonText;
    })
    .describe(`Any JSON value, at most ${maxBytes} bytes as compact JSON.`);

/** With this header of a request, the numbers of payloads, results and progress keep their characters. Spool echoes it. */
export const numbersHeader = 'spool-numbers';
/** The only value of {@link numbersHeader}. */
export const exactNumbers = 'exact';

const quote = 0x22;
const plus = 0x2b;
const minus = 0x2d;
const point = 0x2e;
const zero = 0x30;
const nine = 0x39;
const upperE = 0x45;
const backslash = 0x5c;
const lowerE = 0x65;

export const startsNumber = (code: number): boolean => (code >= zero && code <= nine) || code === minus;

const continuesNumber = (code: number): boolean =>
  startsNumber(code) || code === point || code === lowerE || code === upperE || code === plus;

/** The offset behind the number that begins at `start` of a valid JSON text. */
export const endOfNumber = (json: string, start: number): number => {
  let at = start + 1;
  while (at < json.length && continuesNumber(json.charCodeAt(at))) at += 1;
  return at;
};

/** The same for a string. */
export const endOfString = (json: string, start: number): number => {
  for (let at = json.indexOf('"', start + 1); at >= 0; at = json.indexOf('"', at + 1)) {
    let before = at - 1;
    while (json.charCodeAt(before) === backslash) before -= 1;
    if ((at - before) % 2 === 1) return at + 1;
  }
  return json.length;
};

/** A double keeps any 15 digits. */
const keptDigits = 15;

/**
 * Whether the characters of a number alone show that it is {@link isPlainNumber plain}: it is short, and has no exponent
 * and no needless zero. That holds for most numbers, and takes a small part of the time of a conversion.
 */
export const looksPlain = (json: string, start: number, end: number): boolean => {
  if (end - start > keptDigits) return false;
  let hasPoint = false;
  for (let at = start; at < end; at += 1) {
    const code = json.charCodeAt(at);
    if (code > nine) return false;
    hasPoint ||= code === point;
  }
  const first = json.charCodeAt(start) === minus ? start + 1 : start;
  if (!hasPoint) return first === start || json.charCodeAt(first) !== zero;
  // JavaScript writes a smaller number with an exponent.
  return (
    json.charCodeAt(end - 1) !== zero &&
    (json.charCodeAt(first) !== zero || !json.startsWith('0.000000', first))
  );
};

/** Replaces each number of a valid JSON text, in order, unless `skips` holds for it. All other characters stay. */
export const replaceNumbers = (
  json: string,
  replace: (number: string) => string,
  skips?: typeof looksPlain,
): string => {
  let replaced = '';
  let copied = 0;
  let at = 0;
  while (at < json.length) {
    const start = at;
    const code = json.charCodeAt(at);
    at = code === quote ? endOfString(json, at) : at + 1;
    if (!startsNumber(code)) continue;
    at = endOfNumber(json, start);
    if (skips?.(json, start, at) === true) continue;
    const number = json.slice(start, at);
    const other = replace(number);
    if (other === number) continue;
    replaced += json.slice(copied, start) + other;
    copied = at;
  }
  return replaced + json.slice(copied);
};

/** Whether a number is accepted and keeps its characters also without {@link numbersHeader}. */
export const isPlainNumber = (number: string): boolean => {
  const value = Number(number);
  return String(value) === number && findNumberIssue(value) === null;
};

/**
 * A JSON text as deduplication and idempotency keys compare it. A number that is accepted without
 * {@link numbersHeader} is written as it is stored then, so `19.90` equals `19.9`. Others keep their characters.
 */
export const withComparableNumbers = (json: string): string =>
  replaceNumbers(json, (number) => {
    const shortest = String(Number(number));
    return shortest === number || findNumberTextIssue(number) !== null ? number : shortest;
  });
