import { randomBytes } from 'node:crypto';
import { createWriteStream } from 'node:fs';
import { lstat, rename, rm } from 'node:fs/promises';
import { pipeline } from 'node:stream/promises';
import type { QueryOf } from '@spool/client';
import { counted, type ExportFormat, readExportEnd, type routes } from '@spool/contracts';
import type { CommandContext } from '../../context.js';
import { endedEarly, usageError } from '../../errors.js';
import { escapeText, ProgressBar } from '../../terminal.js';

/** The options of `spool dead export`, besides its filter. */
export interface ExportOptions {
  readonly output?: string;
  readonly format?: ExportFormat;
}

/** Counts the tasks in the parts of an export. A line break within the quotes of a CSV cell ends none. */
class TaskCounter {
  #lines = 0;
  #isQuoted = false;

  constructor(private readonly format: ExportFormat) {}

  get count(): number {
    return Math.max(0, this.#lines - (this.format === 'csv' ? 1 : 0));
  }

  add(text: string): void {
    for (const [character] of text.matchAll(this.format === 'csv' ? /["\n]/g : /\n/g)) {
      if (character === '"') this.#isQuoted = !this.#isQuoted;
      else if (!this.#isQuoted) this.#lines += 1;
    }
  }
}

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

/** Writes the dead tasks of a filter to a file or to standard output. */
export const exportDeadTasks = async (
  context: CommandContext,
  filter: Omit<QueryOf<typeof routes.exportDeadTasks>, 'format'>,
  options: ExportOptions,
): Promise<void> => {
  const { client, output, signal } = context;
  const file = options.output === '-' ? undefined : options.output;
  const format = options.format ?? (/\.csv$/i.test(file ?? '') ? 'csv' : 'jsonl');
  if (output.isJson && file === undefined && format === 'csv')
    throw usageError('--json cannot be combined with CSV on standard output: name a file with --output.');
  let { to } = filter;
  const counter = new TaskCounter(format);
  const bar = new ProgressBar(output.terminal.stderr);
  const parts = async function* (): AsyncGenerator<string> {
    to = await readExportEnd(client.deadTasks, filter, Date.now());
    for await (const text of client.deadTasks.export({ ...filter, to, format }, { signal })) {
      counter.add(text);
      if (file !== undefined)
        bar.show({ done: counter.count, total: null, text: counted(counter.count, 'task') });
      yield text;
    }
  };
  const describe = (): string => {
    if (file !== undefined) return `The export was not saved as ${file}.`;
    return counter.count === 0 ? 'Nothing was exported.' : 'The export is incomplete: run it again.';
  };
  output.terminal.ending.describe = describe;
  try {
    await (file === undefined ? print(context, parts()) : save(file, parts()));
  } catch (error) {
    throw endedEarly(signal.aborted ? null : error, describe());
  } finally {
    bar.clear();
  }
  const exported = `Exported ${counted(counter.count, 'dead task')}`;
  if (file !== undefined)
    await output.result({ file, format, tasks: counter.count, to }, `${exported} to ${file}.`);
  else if (!output.isLost) output.note(`${exported}.`);
  if (filter.ids === undefined && counter.count > 0 && !output.isLost)
    output.note(
      `To delete only these tasks, give spool dead delete the same filter, with --to ${String(to)}`,
    );
};
