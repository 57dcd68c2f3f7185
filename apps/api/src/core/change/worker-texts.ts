/** Sanitizes and truncates workers' errors and log lines for storage. No input is rejected. */
import {
  type CompleteItem,
  type FailItem,
  limits,
  shortenStack,
  stackWithoutSecrets,
  textWithoutSecrets,
} from '@spool/contracts';
import type { Failure } from './locked-tasks.js';

const typeCharacters = 200;
/** Control characters except line feed, carriage return and tab. */
const controlCharacters = /[^\P{Cc}\n\r\t]/gu;

/** Truncates a string to at most `bytes` bytes of UTF-8, without splitting a character. */
const truncate = (text: string, bytes: number): string => {
  const encoded = Buffer.from(text, 'utf8');
  if (encoded.length <= bytes) return text;
  let end = bytes;
  while (end > 0 && ((encoded[end] ?? 0) & 0xc0) === 0x80) end -= 1;
  return encoded.subarray(0, end).toString('utf8');
};

const storable = (text: string): string => text.toWellFormed().replaceAll(controlCharacters, '');

/** Removes control characters, replaces unpaired surrogates, and truncates the result to at most `bytes` bytes. */
export const cleanText = (text: string, bytes: number): string =>
  truncate(storable(text.slice(0, bytes)), bytes);

/** Hides passwords first, because a cut could separate one from the `@` by which it is recognised. */
const errorText = (text: string, bytes: number): string =>
  truncate(textWithoutSecrets(storable(text)), bytes);

/** Cleans and truncates an error that a worker reports; no error is refused. */
export const failureOf = ({ type, message, stack }: FailItem['error']): Failure => ({
  type: [...errorText(type ?? '', 4 * typeCharacters)].slice(0, typeCharacters).join('') || null,
  message: errorText(message, limits.errorMessageBytes),
  stack: stack === null || stack === undefined ? null : shortenStack(stackWithoutSecrets(storable(stack))),
  lapsed: false,
});

/** Cleans and truncates the reason why a completion has no result. */
export const resultErrorOf = ({ result, resultError }: CompleteItem): string | null =>
  result !== undefined || resultError === undefined ? null : errorText(resultError, limits.resultErrorBytes);
