import { isUtf8 } from 'node:buffer';
import { createReadStream, existsSync, open, readFileSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { Socket } from 'node:net';
import type { Readable } from 'node:stream';
import { promisify } from 'node:util';
import { messageOf, usageError, type CommandError } from '../errors.js';

/** Stands for bytes that are invalid in their encoding. It is half of a surrogate pair, which no valid text has. */
const invalid = '\udc80';
const replacement = '\ufffd';
const replacementBytes = Buffer.from(replacement).toString('latin1');

const fromUtf8 = (bytes: Buffer): string => {
  if (isUtf8(bytes)) return bytes.toString();
  // A replacement character that the bytes really have is valid.
  const parts = bytes.toString('latin1').split(replacementBytes);
  return parts
    .map((part) => Buffer.from(part, 'latin1').toString().replaceAll(replacement, invalid))
    .join(replacement);
};

/** Decodes the chunks of one encoding. */
interface Encoding {
  /** The number of bytes at the start that need no later byte. */
  complete(bytes: Buffer): number;
  decode(bytes: Buffer): string;
}

const utf8: Encoding = {
  complete: (bytes) => {
    const start = bytes.findLastIndex((byte) => byte < 0x80 || byte >= 0xc0);
    return (bytes[start] ?? 0) >= 0xc0 && bytes.length - start < 4 ? start : bytes.length;
  },
  decode: fromUtf8,
};

const utf16 = (isBigEndian: boolean): Encoding => ({
  complete: ({ length }) => length - (length % 2),
  decode: (bytes) =>
    bytes.length % 2 === 1 ? invalid : (isBigEndian ? bytes.swap16() : bytes).toString('utf16le'),
});

/** UTF-16 begins with a byte order mark, or with an ASCII character, of which one byte is 0. */
const encodingOf = ([first, second]: Buffer): Encoding => {
  if ((first === 0xff && second === 0xfe) || second === 0) return utf16(false);
  return (first === 0xfe && second === 0xff) || first === 0 ? utf16(true) : utf8;
};

/**
 * Decodes UTF-8 or UTF-16, without the byte order mark. Invalid bytes do not end it: they are marked in the text, so
 * that {@link findTextIssue} refuses the line that has them.
 */
export async function* decode(
  source: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): AsyncGenerator<string> {
  let pending = Buffer.alloc(0);
  let encoding: Encoding | undefined;
  let isAtStart = true;
  for await (const chunk of source) {
    pending = Buffer.concat([pending, chunk]);
    if (encoding === undefined && pending.length < 2) continue;
    encoding ??= encodingOf(pending);
    const length = encoding.complete(pending);
    if (length === 0) continue;
    const text = encoding.decode(pending.subarray(0, length));
    pending = pending.subarray(length);
    yield isAtStart ? text.replace(/^\ufeff/, '') : text;
    isAtStart = false;
  }
  const rest = (encoding ?? utf8).decode(pending);
  yield isAtStart ? rest.replace(/^\ufeff/, '') : rest;
}

/** Why a part of a decoded input is no text; null if it is one. */
export const findTextIssue = (text: string): string | null => {
  if (!text.isWellFormed()) return 'It is not UTF-8: save or convert it as UTF-8.';
  return text.includes('\0')
    ? 'It has a NUL character, as UTF-32 and binary files do: save it as UTF-8.'
    : null;
};

export const lineEnd = /\r\n?|\n/;

/** The number of the line that has an offset, from 1. */
export const lineAt = (text: string, offset: number): number => text.slice(0, offset).split(lineEnd).length;

/** The value of a file, and the places of its parts. */
export interface ParsedFile {
  readonly value: unknown;
  /** The line of the part at a path, or of the nearest one around it. */
  readonly lineOf: (path: readonly PropertyKey[]) => number;
}

/** The error of an invalid file. */
export const fileError = (file: string, line: number, issue: string): CommandError =>
  usageError(`${file}: line ${line}: ${issue}`);

const unreadable = (file: string, error: unknown): CommandError =>
  usageError(`${file} cannot be read: ${messageOf(error)}`);

/** Opens a file; `size` is in bytes, and null for a pipe. Throws a usage error if it cannot be read. */
export const openFile = async (file: string): Promise<{ stream: Readable; size: number | null }> => {
  try {
    const found = await stat(file);
    if (found.isDirectory()) throw new Error('it is a directory. Name a file in it.');
    const fd = await promisify(open)(file, 'r');
    // No signal ends a read of a file, and a pipe can be silent for ever.
    if (found.isFIFO()) return { stream: new Socket({ fd, writable: false }), size: null };
    // On macOS, a second opening of /dev/stdin continues where the first has stopped.
    const stream = createReadStream(file, { fd, ...(found.isFile() && { start: 0 }) });
    return { stream, size: found.isFile() ? found.size : null };
  } catch (error) {
    throw unreadable(file, error);
  }
};

const maxFileCharacters = 64 * 1024 * 1024;

/** Reads a whole file of up to 64 MiB. Throws a usage error if it cannot be read, or is no text. */
export const readTextFile = async (file: string): Promise<string> => {
  const { stream } = await openFile(file);
  let text = '';
  try {
    for await (const part of decode(stream)) {
      text += part;
      if (text.length > maxFileCharacters) throw new Error('it is larger than 64 MiB.');
    }
  } catch (error) {
    throw unreadable(file, error);
  }
  for (const [index, line] of text.split(lineEnd).entries()) {
    const issue = findTextIssue(line);
    if (issue !== null) throw fileError(file, index + 1, issue);
  }
  return text;
};

const commandLineFile = '/proc/self/cmdline';

/** The arguments of the program. Node replaces their invalid bytes without a trace; on Linux they are marked instead. */
export const argumentsOfProcess = (): string[] => {
  const given = process.argv.slice(2);
  if (!given.some((text) => text.includes(replacement)) || !existsSync(commandLineFile)) return given;
  const marked = fromUtf8(readFileSync(commandLineFile))
    .split('\0')
    .slice(-given.length - 1, -1);
  return given.map((text, index) => (marked[index]?.toWellFormed() === text ? marked[index] : text));
};
