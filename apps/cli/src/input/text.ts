import { createReadStream, open } from 'node:fs';
import { stat } from 'node:fs/promises';
import { Socket } from 'node:net';
import type { Readable } from 'node:stream';
import { promisify } from 'node:util';
import { messageOf, usageError, type CommandError } from '../errors.js';

/** Decodes UTF-8, without its byte order mark. Throws at other bytes. */
export async function* decode(source: AsyncIterable<Uint8Array>): AsyncGenerator<string> {
  const decoder = new TextDecoder('utf-8', { fatal: true });
  const textOf = (chunk?: Uint8Array): string => {
    // UTF-16 without a byte order mark is often valid UTF-8, but has a NUL beside each ASCII character.
    if (chunk?.includes(0) === true) throw new Error('it has a NUL character, so save it as UTF-8.');
    try {
      return decoder.decode(chunk, { stream: chunk !== undefined });
    } catch (cause) {
      throw new Error('it is not UTF-8, so save it as UTF-8.', { cause });
    }
  };
  for await (const chunk of source) yield textOf(chunk);
  yield textOf();
}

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

/** The error of an input that cannot be opened or decoded. */
export const unreadableFile = (file: string, error: unknown): CommandError =>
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
    throw unreadableFile(file, error);
  }
};

export const mebibyte = 1024 * 1024;
export const maxFileMiB = 16;

/** Reads a whole file. Throws a usage error if it cannot be read, is too large, or is no text. */
export const readTextFile = async (file: string, maxMiB = maxFileMiB): Promise<string> => {
  const { stream } = await openFile(file);
  let text = '';
  let bytes = 0;
  try {
    for await (const part of decode(stream)) {
      text += part;
      bytes += Buffer.byteLength(part);
      if (bytes > maxMiB * mebibyte) throw new Error(`it is larger than ${maxMiB} MiB.`);
    }
  } catch (error) {
    throw unreadableFile(file, error);
  }
  return text;
};
