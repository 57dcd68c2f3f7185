import { JsonText } from '@spool/client';
import { counted, durationText, limits, timestampIn, type Page } from '@spool/contracts';
import { InvalidArgumentError, Option, type Command } from 'commander';
import type { CommandContext } from './context.js';
import { endedEarly, usageError } from './errors.js';
import { everyNumber, jsonOf, type KeepsNumber } from './exact-numbers.js';
import { parseJson } from './input/json.js';
import { RepeatableOption } from './option-checks.js';
import { RelativeArgument } from './server-time.js';
import { escapedJson, formatTime, ProgressBar, type Column } from './terminal.js';

const valueOf = (parsed: ReturnType<typeof durationText.safeParse>): number => {
  if (parsed.success) return parsed.data;
  throw new InvalidArgumentError(parsed.error.issues[0]?.message ?? 'It cannot be read.');
};

/** Parses a duration such as `10s`, `5m`, `1h`, `7d`, or milliseconds. */
export const durationArgument = (text: string): number => valueOf(durationText.safeParse(text));

/** Parses a whole number. */
export const wholeNumberArgument = (text: string): number => {
  if (!/^[0-9]{1,15}$/.test(text)) throw new InvalidArgumentError('It must be a whole number.');
  return Number(text);
};

/** Parses a number. */
export const numberArgument = (text: string): number => {
  const value = Number(text);
  if (text.trim() === '' || !Number.isFinite(value)) throw new InvalidArgumentError('It must be a number.');
  return value;
};

const fromNow = (offsetMs: number): RelativeArgument => {
  if (Number.isNaN(new Date(Date.now() + offsetMs).getTime()))
    throw new InvalidArgumentError('The time must be between 1970 and 9999.');
  return new RelativeArgument((nowMs) => new Date(nowMs + offsetMs).toISOString());
};

/** Parses a time: ISO 8601, `now`, or a duration from now such as `+10m` or `-1h`. The command gets it as ISO 8601. */
export const timeArgument = (text: string): string | RelativeArgument => {
  if (text === 'now') return fromNow(0);
  const { sign, length } = /^(?<sign>[+-])(?<length>\w+)$/.exec(text)?.groups ?? {};
  if (length === undefined) return new Date(valueOf(timestampIn.safeParse(text))).toISOString();
  const ms = durationArgument(length);
  return fromNow(sign === '-' ? -ms : ms);
};

/** An option that can be repeated, and gives the list of its values. */
export const listOption = (flags: string, description: string): Option =>
  new RepeatableOption(flags, description, (text, before: readonly string[] = []) => [...before, text]);

/** Checks a JSON value. Pass it to {@link withKeptNumbers} once all options are known. */
export const jsonArgument = (text: string): unknown => {
  const parsed = parseJson(text, everyNumber);
  if ('issue' in parsed) throw new InvalidArgumentError(parsed.issue);
  return new JsonText(text);
};

export const exactNumbersOption = (): Option =>
  new Option('--exact-numbers', 'keep numbers as they are written, such as 19.90 or an id of 19 digits');

/** The JSON value of an option as it is sent. Throws a usage error for a number that would lose digits. */
export const withKeptNumbers = <Value>(option: string, value: Value, keeps: KeepsNumber): Value => {
  if (value === undefined) return value;
  const parsed = parseJson(jsonOf(value), keeps);
  if ('issue' in parsed) throw usageError(`${option}: ${parsed.issue}`);
  return parsed.value as Value;
};

/** The options of a list: its length, and where it begins. */
export interface PagingOptions {
  readonly limit: number;
  readonly all?: true;
  readonly cursor?: string;
}

/** Adds a command to a group, or to the program. */
export const subcommand = (parent: Command, usage: string, description: string): Command =>
  parent.command(usage).description(description);

/** A script may pass an empty reason, which Spool would refuse. */
export const reasonOf = ({ reason }: { readonly reason?: string }) => (reason === '' ? undefined : reason);

const fullNameOf = (command: Command): string =>
  command.parent === null ? 'spool' : `${fullNameOf(command.parent)} ${command.name()}`;

/** Refuses the arguments of a default command: each is an unknown command of its group. */
const refuseUnknownCommand = ({ parent, args: [unknown] }: Command): void => {
  if (parent === null || unknown === undefined) return;
  const known = parent.commands.map((command) => command.name()).join(', ');
  parent.error(`error: unknown command '${unknown}' of ${fullNameOf(parent)}; its commands are ${known}`);
};

/** Adds a command that prints a list. The command `list` is the default of its group. */
export const listCommand = (parent: Command, usage: string, description: string): Command => {
  const isDefault = usage === 'list';
  const command = parent
    .command(usage, { isDefault })
    .description(description)
    .option(
      '-n, --limit <number>',
      'the max number of items to list',
      wholeNumberArgument,
      limits.defaultListItems,
    )
    .option('--all', 'list all items')
    .option('--cursor <cursor>', 'continue a list from the cursor that it printed');
  return isDefault ? command.allowExcessArguments().hook('preAction', refuseUnknownCommand) : command;
};

type ReadPage<Item> = (paging: {
  readonly limit: number;
  readonly cursor?: string;
}) => Promise<Page<Item> & { readonly lookedBackTo?: string | null | undefined }>;

/** Says in a terminal how far a long search has come, while it waits for the next page. */
const withProgress = <Item>({ output }: CommandContext, read: ReadPage<Item>): ReadPage<Item> => {
  const bar = new ProgressBar(output.terminal.stderr);
  let text: string | null = null;
  return async (paging) => {
    if (text !== null) bar.show({ done: 0, total: null, text });
    const page = await read(paging).finally(() => bar.clear());
    const reached = formatTime(page.lookedBackTo);
    const progress = reached ? `Searched back to ${reached}` : 'Still searching';
    text = page.items.length < paging.limit ? `${progress}. Press Ctrl+C to stop.` : null;
    return page;
  };
};

/** Reads as many pages of a list as the options ask for. Pages of a long search may be short, or empty. */
async function* pagesOf<Item>(read: ReadPage<Item>, options: PagingOptions): AsyncGenerator<Page<Item>> {
  let wanted = options.all === true ? Number.POSITIVE_INFINITY : options.limit;
  let cursor = options.cursor ?? null;
  do {
    const limit = Math.min(wanted, limits.listItems);
    const page = await read({ limit, ...(cursor === null ? {} : { cursor }) });
    yield page;
    wanted -= page.items.length;
    cursor = page.nextCursor;
  } while (cursor !== null && wanted > 0);
}

/** Reads all items of a list. */
export const readAll = async <Item>(read: ReadPage<Item>): Promise<Item[]> => {
  const all: Item[] = [];
  for await (const { items } of pagesOf(read, { limit: 0, all: true })) all.push(...items);
  return all;
};

/** Passes pages on while somebody reads them. An error or a signal after the first page names the cursor of the next. */
async function* whileRead<Item>(
  { output, signal }: CommandContext,
  pages: AsyncIterable<Page<Item>>,
): AsyncGenerator<Page<Item>> {
  let count = 0;
  let cursor: string | null = null;
  const describe = (): string =>
    cursor === null
      ? 'The list is incomplete.'
      : `Listed: ${counted(count, 'item')}. Continue with --cursor ${cursor}`;
  output.terminal.ending.describe = describe;
  try {
    for await (const page of pages) {
      yield page;
      if (output.isLost) return;
      count += page.items.length;
      cursor = page.nextCursor;
      if (cursor !== null) signal.throwIfAborted();
    }
  } catch (error) {
    throw cursor === null ? error : endedEarly(error === signal.reason ? null : error, describe());
  }
}

const listedPages = <Item>(context: CommandContext, options: PagingOptions, read: ReadPage<Item>) =>
  whileRead(context, pagesOf(withProgress(context, read), options));

/**
 * Prints a list as one JSON document, page by page. Nothing is printed if the first page cannot be read. If a later one
 * cannot be read, the document ends with the cursor of that page. `others` gives the members that follow the cursor.
 */
export const printJsonList = async <Item>(
  context: CommandContext,
  options: PagingOptions,
  read: ReadPage<Item>,
  others: () => object = () => ({}),
): Promise<void> => {
  const { output } = context;
  let nextCursor: string | null | undefined;
  let count = 0;
  try {
    for await (const page of listedPages(context, options, read)) {
      if (nextCursor === undefined) await output.write('{"items":[');
      ({ nextCursor } = page);
      for (const item of page.items) {
        await output.write(`${count === 0 ? '' : ','}\n${escapedJson(item)}`);
        count += 1;
      }
    }
  } finally {
    if (nextCursor !== undefined) await output.line(`],${escapedJson({ nextCursor, ...others() }).slice(1)}`);
  }
};

/** Prints a list: one table per page, or one JSON document. */
export const printList = async <Item>(
  context: CommandContext,
  columns: readonly Column<Item>[],
  options: PagingOptions,
  read: ReadPage<Item>,
): Promise<void> => {
  const { output } = context;
  if (output.isJson) return await printJsonList(context, options, read);
  let nextCursor: string | null = null;
  let count = 0;
  for await (const page of listedPages(context, options, read)) {
    if (page.items.length > 0) await output.table(columns, page.items);
    count += page.items.length;
    ({ nextCursor } = page);
  }
  if (output.isLost) return;
  if (count === 0) output.note(nextCursor === null ? 'There are none.' : 'None were found so far.');
  if (nextCursor !== null) output.note(`There are more: use --all, or --cursor ${nextCursor}`);
};
