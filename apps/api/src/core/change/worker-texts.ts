/** Makes the errors and log lines of workers fit for storing. No text is refused. */
import { type FailItem, limits, shortenStack } from '@spool/contracts';
import type { Failure } from '../transaction/locked-tasks.js';

const typeCharacters = 200;
/** Control characters except line feed, carriage return and tab. */
const controlCharacters = /[^\P{Cc}\n\r\t]/gu;

/** Truncates a text to so many bytes of UTF-8, never inside a character. */
const truncate = (text: string, bytes: number): string => {
  const encoded = Buffer.from(text, 'utf8');
  if (encoded.length <= bytes) return text;
  let end = bytes;
  while (end > 0 && ((encoded[end] ?? 0) & 0xc0) === 0x80) end -= 1;
  return encoded.subarray(0, end).toString('utf8');
};

const storable = (text: string): string => text.toWellFormed().replaceAll(controlCharacters, '');

/** A worker's text without control characters and unpaired surrogates, truncated to so many bytes. */
export const cleanText = (text: string, bytes: number): string =>
  truncate(storable(text.slice(0, bytes)), bytes);

/** Cleans and truncates an error that a worker reports; no error is refused. */
export const failureOf = ({ type, message, stack }: FailItem['error']): Failure => ({
  type: [...cleanText(type ?? '', 4 * typeCharacters)].slice(0, typeCharacters).join('') || null,
  message: cleanText(message, limits.errorMessageBytes),
  stack: stack === null || stack === undefined ? null : shortenStack(storable(stack)),
  lapsed: false,
});
