import type { QueryOf } from '@spool/client';
import { counted, type ExportFormat, readExportEnd, type routes } from '@spool/contracts';
import type { CommandContext } from '../../context.js';
import { type ExportOptions, targetOf, writeExport } from '../../exports.js';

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

/** Writes the dead tasks of a filter to a file or to standard output. */
export const exportDeadTasks = async (
  context: CommandContext,
  filter: Omit<QueryOf<typeof routes.exportDeadTasks>, 'format'>,
  options: ExportOptions,
): Promise<void> => {
  const { client, output, signal } = context;
  const { file, format } = targetOf(context, options);
  let { to } = filter;
  const counter = new TaskCounter(format);
  const parts = async function* (): AsyncGenerator<string> {
    to = await readExportEnd(client.deadTasks, filter, Date.now());
    for await (const text of client.deadTasks.export({ ...filter, to, format }, { signal })) {
      counter.add(text);
      yield text;
    }
  };
  await writeExport(context, file, parts(), { unit: 'task', count: () => counter.count });
  const exported = `Exported ${counted(counter.count, 'dead task')}`;
  if (file !== undefined)
    await output.result({ file, format, tasks: counter.count, to }, `${exported} to ${file}.`);
  else if (!output.isLost) output.note(`${exported}.`);
  if (filter.ids === undefined && counter.count > 0 && !output.isLost)
    output.note(
      `To keep later deaths out of a deletion, give spool dead delete the same filter, with --to ${String(to)}`,
    );
};
