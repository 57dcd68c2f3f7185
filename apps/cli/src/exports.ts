/** What the commands that export have in common: their options, and how they write to a file or to standard output. */
import { randomBytes } from 'node:crypto';
import { createWriteStream } from 'node:fs';
import { lstat, rename, rm } from 'node:fs/promises';
import { pipeline } from 'node:stream/promises';
import { counted, type ExportFormat } from '@spool/contracts';
import type { CommandContext } from './context.js';
import { endedEarly, usageError } from './errors.js';
import { escapeText, ProgressBar } from './terminal.js';

export interface ExportOptions {
  readonly output?: string;
  readonly format?: ExportFormat;
}

/** The format of an export, and its file unless it goes to standard output. */
export const targetOf = ({ output }: CommandContext, options: ExportOptions) => {
  const file = options.output === '-' ? undefined : options.output;
  const format = options.format ?? (/\.csv$/i.test(file ?? '') ? 'csv' : 'jsonl');
  if (output.isJson && file === undefined && format === 'csv')
    throw usageError('--json cannot be combined with CSV on standard output: name a file with --output.');
  return { file, format };
};

const print = async ({ output }: CommandContext, parts: AsyncIterable<string>): Promise<void> => {
  const isTerminal = output.terminal.stdout.isTTY === true;
  for await (const text of parts) {
    await output.write(isTerminal ? text.split(/\r?\n/).map(escapeText).join('\n') : text);
    if (output.isLost) return;
  }
};

/** A file gets its name when it is whole. A device, a pipe or a link is written as it is, since a rename would replace it. */
const save = async (file: string, parts: AsyncIterable<string>): Promise<void> => {
  const present = await lstat(file).catch(() => null);
  if (present?.isFile() === false) return await pipeline(parts, createWriteStream(file));
  const partial = `${file}.${randomBytes(4).toString('hex')}.part`;
  try {
    await pipeline(parts, createWriteStream(partial, { flags: 'wx', mode: present?.mode ?? 0o666 }));
    await rename(partial, file);
  } finally {
    await rm(partial, { force: true });
  }
};

/** Writes the parts of an export as they arrive. `count` says how many records they have had so far. */
export const writeExport = async (
  context: CommandContext,
  file: string | undefined,
  parts: AsyncIterable<string>,
  { unit, count }: { readonly unit: string; readonly count: () => number },
): Promise<void> => {
  const { output, signal } = context;
  const bar = new ProgressBar(output.terminal.stderr);
  const withProgress = async function* (): AsyncGenerator<string> {
    for await (const text of parts) {
      bar.show({ done: count(), total: null, text: counted(count(), unit) });
      yield text;
    }
  };
  const describe = (): string => {
    if (file !== undefined) return `The export was not saved as ${file}.`;
    return count() === 0 ? 'Nothing was exported.' : 'The export is incomplete: run it again.';
  };
  output.terminal.ending.describe = describe;
  try {
    await (file === undefined ? print(context, parts) : save(file, withProgress()));
  } catch (error) {
    throw endedEarly(signal.aborted ? null : error, describe());
  } finally {
    bar.clear();
  }
};
