import type { Readable } from 'node:stream';
import type { WorkerTask } from '@spool/client';
import { limits } from '@spool/contracts';

const cutMark = ' [... cut ...] ';

const continuesCharacter = (byte = 0): boolean => byte >= 0x80 && byte < 0xc0;

/** Cuts the middle out of a long line, because programs write the cause of an error at either end. */
export const cutLine = (line: string, maxBytes: number): string => {
  if (Buffer.byteLength(line) <= maxBytes) return line;
  const bytes = Buffer.from(line);
  let headEnd = Math.floor((maxBytes - cutMark.length) / 2);
  let tailStart = bytes.length - headEnd;
  while (continuesCharacter(bytes[headEnd])) headEnd -= 1;
  while (continuesCharacter(bytes[tailStart])) tailStart += 1;
  return `${bytes.toString('utf8', 0, headEnd)}${cutMark}${bytes.toString('utf8', tailStart)}`;
};

/** More than a message takes, so that the last cut removes the marks of the earlier ones. */
const heldBytes = 2 * limits.errorMessageBytes;

/** Adds the lines of standard error to the task's log; returns the last one. */
export const logLines = async (stream: Readable, task: WorkerTask): Promise<string> => {
  let last = '';
  let unfinished = '';
  const log = (line: string): void => {
    if (line.trim() === '') return;
    last = line;
    task.log(cutLine(last, limits.logLineBytes));
  };
  // A log with replaced bytes is better than none.
  for await (const part of stream.setEncoding('utf8') as AsyncIterable<string>) {
    const lines = `${unfinished}${part}`.split(/\r?\n/);
    unfinished = cutLine(lines.pop() ?? '', heldBytes);
    lines.forEach(log);
  }
  log(unfinished);
  return last;
};
