import { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import type { CommandContext } from '../../context.js';
import { endedEarly, messageOf, usageError } from '../../errors.js';
import { decode } from '../../input/text.js';
import { Batch } from './enqueue-batch.js';
import { InputError, type InputItem, type Source } from './enqueue-input.js';
import { parseTask, type InvalidItem, type ItemFormat, type ValidTask } from './enqueue-task.js';
import type { EnqueueWarnings, Reading } from './enqueue-warnings.js';

/** The items to enqueue, and how they become tasks. */
export interface Input {
  readonly items: AsyncIterable<InputItem> | Iterable<InputItem>;
  readonly noun: Reading['noun'];
  /** Null for arguments and standard input. */
  readonly file: string | null;
  readonly source: Source | null;
  readonly format: ItemFormat;
}

/** One pass over an input. */
export interface Pass {
  readonly input: Input;
  /** Null where an earlier pass has printed the warnings. */
  readonly warnings: EnqueueWarnings | null;
  readonly batch: number;
  readonly skip: number;
  /** Is given each valid task of a check. */
  readonly onValid?: (task: ValidTask) => void;
}

export const describeIssue = ({ file, noun }: Input, { number, line, issue }: InvalidItem): string =>
  `${file === null ? '' : `${file}: `}${noun} ${number}${line === undefined ? '' : ` (line ${line})`}: ${issue}`;

export const unreadable = ({ file }: Input, error: unknown) =>
  usageError(`${file ?? 'The input'} cannot be read: ${messageOf(error)}`);

/** Reads an input to its end, and throws a CommandError unless it is UTF-8. */
export const requireText = async ({ signal }: CommandContext, input: Input): Promise<void> => {
  if (input.source === null) return;
  try {
    await finished(Readable.from(decode(input.source.bytes)).resume());
  } catch (error) {
    throw endedEarly(signal.aborted ? null : unreadable(input, error), 'Nothing was sent.');
  }
};

/** Reads and validates everything behind `skip`, and sends nothing. Returns the number of valid tasks. */
export const checkInput = async (
  { output, signal }: CommandContext,
  { input, warnings, batch: batchTasks, skip, onValid }: Pass,
  report: (item: InvalidItem) => void,
): Promise<number> => {
  output.terminal.ending.describe = () => 'Nothing was sent.';
  const batch = new Batch(batchTasks, input.source);
  let good = 0;
  try {
    for await (const item of input.items) {
      if (item.number <= skip) continue;
      const parsed = parseTask(item, input.format);
      if ('issue' in parsed) {
        report(parsed);
        continue;
      }
      if (!batch.hasRoomFor(parsed)) {
        await warnings?.see(batch.tasks);
        batch.clear();
      }
      batch.add(parsed);
      onValid?.(parsed);
      good += 1;
    }
  } catch (error) {
    if (signal.aborted) throw endedEarly(null, 'Interrupted. Nothing was sent.');
    if (!(error instanceof InputError)) throw endedEarly(unreadable(input, error), 'Nothing was sent.');
    report({ number: error.number, issue: error.message });
  }
  await warnings?.see(batch.tasks);
  warnings?.end();
  return good;
};
