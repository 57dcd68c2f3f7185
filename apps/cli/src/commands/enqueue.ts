import { setTimeout as wait } from 'node:timers/promises';
import { SpoolProblem } from '@spool/client';
import { limits, type DedupMode, type NewTaskInput } from '@spool/contracts';
import { Option, type Command } from 'commander';
import {
  durationArgument,
  repeatedArgument,
  subcommand,
  timeArgument,
  wholeNumberArgument,
} from '../arguments.js';
import { withContext, type CommandContext } from '../context.js';
import { CommandError, errorReportOf, exitCodes, isOutcomeUnknown, usageError } from '../errors.js';
import { formatCounted, ProgressBar, type Terminal } from '../terminal.js';
import {
  InputError,
  openSource,
  parseTask,
  readElements,
  readLines,
  type InputItem,
  type ItemFormat,
  type Source,
} from './enqueue-input.js';

interface EnqueueOptions {
  readonly file?: string;
  readonly tasks?: true;
  readonly array?: true;
  readonly thread?: string;
  readonly type?: string;
  readonly delay?: number;
  readonly at?: string;
  readonly maxAttempts?: number;
  readonly priority?: number;
  readonly limitKey?: string;
  readonly tag?: string[];
  readonly dedupKey?: string;
  readonly dedupMode?: DedupMode;
  readonly dedupPrefix?: string;
  readonly batch: number;
  readonly skip: number;
  readonly keepGoing?: true;
  readonly dryRun?: true;
}

/** The items to enqueue, and how they become tasks. */
interface Input {
  readonly items: AsyncIterable<InputItem> | Iterable<InputItem>;
  readonly noun: 'line' | 'element' | 'argument';
  readonly source: Source | null;
  readonly format: ItemFormat;
}

/** Well below the 16 MiB of a request. */
const maxBatchBytes = 8 * 1024 * 1024;
const maxShownIds = 10;
const defaultDelayMs = 1_000;

/**
 * Enqueues items in their order, in batches; it reads the next batch after the last one was accepted. Thus all items up
 * to a number are accepted when it ends early, and the CommandError names that number.
 */
class BulkEnqueue {
  /** The number of accepted tasks. */
  accepted = 0;
  deduplicated = 0;
  invalid = 0;
  /** The ids of the accepted tasks, if these are few. */
  readonly ids: string[] = [];
  #lastAccepted: number;
  #batch: { readonly number: number; readonly task: NewTaskInput }[] = [];
  #batchBytes = 0;
  readonly #bar: ProgressBar;

  constructor(
    private readonly context: CommandContext,
    private readonly queue: string,
    private readonly input: Input,
    private readonly options: EnqueueOptions,
  ) {
    this.#lastAccepted = options.skip;
    this.#bar = new ProgressBar(context.output.terminal.stderr);
  }

  async run(): Promise<void> {
    try {
      await this.#addAll();
      await this.#send();
    } finally {
      this.#bar.clear();
    }
  }

  async #addAll(): Promise<void> {
    try {
      for await (const item of this.input.items) if (item.number > this.options.skip) await this.#add(item);
    } catch (error) {
      if (this.context.signal.aborted) throw this.#interrupted();
      if (!(error instanceof InputError)) throw error;
      await this.#failAt(error.number, error.message);
    }
  }

  async #add(item: InputItem): Promise<void> {
    const parsed = parseTask(item, this.input.format);
    if ('issue' in parsed) {
      if (this.options.keepGoing !== true) await this.#failAt(parsed.number, parsed.issue);
      this.invalid += 1;
      this.context.output.problem(`${this.#place(parsed.number)}: ${parsed.issue}`);
      return;
    }
    if (this.#batchBytes + parsed.bytes > maxBatchBytes) await this.#send();
    this.#batch.push(parsed);
    this.#batchBytes += parsed.bytes;
    if (this.#batch.length >= this.options.batch) await this.#send();
  }

  /** Enqueues the items before an invalid one, and fails. */
  async #failAt(number: number, issue: string): Promise<never> {
    await this.#send();
    const message = `${this.#place(number)}: ${issue}\n${this.#describeAccepted(number - 1)}`;
    throw new CommandError(message, exitCodes.usage);
  }

  async #send(): Promise<void> {
    const { output, signal } = this.context;
    const numbers = this.#batch.map(({ number }) => number);
    const [first] = numbers;
    const last = numbers.at(-1);
    if (first === undefined || last === undefined) return;
    if (signal.aborted) throw this.#interrupted();
    const tasks = this.#batch.map(({ task }) => task);
    const response = await this.#enqueue(tasks).catch((error: unknown) => this.#fail(error, numbers));
    const deduplicated = response.tasks.filter((task) => task.deduplicated === true).length;
    const ids = response.tasks.map(({ id }) => id);
    this.#batch = [];
    this.#batchBytes = 0;
    this.#lastAccepted = last;
    this.accepted += tasks.length;
    this.deduplicated += deduplicated;
    if (this.ids.length + ids.length <= maxShownIds) this.ids.push(...ids);
    if (output.isJson) await output.jsonLine({ first, last, tasks: tasks.length, deduplicated, ids });
    const { source } = this.input;
    const text = formatCounted(this.accepted, 'task');
    this.#bar.show({ done: source?.readBytes() ?? 0, total: source?.size ?? null, text });
  }

  /** Enqueues tasks. A call over the rate limit has no effect; it is sent again after the delay in `Retry-After`. */
  async #enqueue(tasks: NewTaskInput[]) {
    const { client, signal } = this.context;
    for (;;) {
      try {
        return await client.tasks.enqueueBatch(this.queue, tasks);
      } catch (error) {
        if (!(error instanceof SpoolProblem) || error.code !== 'rate_limited') throw error;
        await wait(error.retryAfterMs ?? defaultDelayMs, undefined, { signal }).catch(() => {
          throw this.#interrupted();
        });
      }
    }
  }

  #interrupted(): CommandError {
    return new CommandError(this.#describeAccepted(this.#lastAccepted), exitCodes.interrupted);
  }

  #fail(error: unknown, numbers: readonly number[]): never {
    if (error instanceof CommandError) throw error;
    const range = this.#describeRange(numbers[0] ?? 0, numbers.at(-1) ?? 0);
    const effect = isOutcomeUnknown(error)
      ? `It is unknown whether ${range} took effect: check before you send them again, unless each has a dedup key.`
      : `Not accepted: ${range}. A batch is all or nothing.`;
    const issues = error instanceof SpoolProblem ? this.#issuesOf(error, numbers) : [];
    const message = [...issues, this.#describeAccepted(this.#lastAccepted), effect].join('\n');
    throw new CommandError(message, errorReportOf(error)?.exitCode ?? exitCodes.refused, { cause: error });
  }

  /** The issues of the response, with the items' numbers instead of their places in the batch. */
  #issuesOf({ errors }: SpoolProblem, numbers: readonly number[]): string[] {
    return errors.flatMap(({ path, message }) => {
      const [, place, rest = ''] = /^\/tasks\/(\d+)(.*)$/.exec(path) ?? [];
      const number = numbers[Number(place)];
      if (number === undefined) return [];
      return [`${this.#place(number)}${rest === '' ? '' : ` ${rest}`}: ${message}`];
    });
  }

  #describeAccepted(last: number): string {
    if (this.accepted === 0) return 'Nothing was accepted.';
    const range = this.#describeRange(this.options.skip + 1, last);
    return `Accepted: ${formatCounted(this.accepted, 'task')}, ${range}. Go on with --skip ${last}.`;
  }

  #describeRange(first: number, last: number): string {
    return first === last ? this.#place(first) : `${this.input.noun}s ${first} to ${last}`;
  }

  #place(number: number): string {
    return `${this.input.noun} ${number}`;
  }
}

const formatOf = (payloads: readonly string[], options: EnqueueOptions): ItemFormat => {
  const { thread, type, delay, at, maxAttempts, priority, limitKey, dedupKey, dedupPrefix } = options;
  if (dedupKey !== undefined && payloads.length !== 1)
    throw usageError('--dedup-key goes with one payload: give many a --dedup-prefix.');
  return {
    isWholeTask: options.tasks === true,
    dedupPrefix: dedupPrefix ?? null,
    defaults: {
      threadId: thread,
      type,
      delayMs: delay,
      scheduledAt: at,
      maxAttempts,
      priority,
      limitKey,
      tags: options.tag,
      dedupKey,
      dedupMode: options.dedupMode,
    },
  };
};

const openInput = async (
  payloads: readonly string[],
  options: EnqueueOptions,
  terminal: Terminal,
): Promise<Input> => {
  const format = formatOf(payloads, options);
  if (payloads.length > 0) {
    if (options.file !== undefined) throw usageError('Give payloads or --file, not both.');
    const items = payloads.map((text, index) => ({ number: index + 1, text }));
    return { items, noun: 'argument', source: null, format };
  }
  if (options.file === undefined && terminal.stdin.isTTY === true)
    throw usageError('Give a payload, --file, or something on standard input.');
  const source = await openSource(options.file ?? '-', terminal);
  return options.array === true
    ? { items: readElements(source.bytes), noun: 'element', source, format }
    : { items: readLines(source.bytes), noun: 'line', source, format };
};

const printSummary = async (
  { output }: CommandContext,
  queue: string,
  { accepted, deduplicated, invalid, ids }: BulkEnqueue,
): Promise<void> => {
  if (!output.isJson) {
    const existing = deduplicated === 0 ? '' : `, ${deduplicated} of which were there already`;
    const shown = ids.length === accepted && accepted > 0 ? `: ${ids.join(', ')}` : '';
    await output.line(`Enqueued ${formatCounted(accepted, 'task')} in ${queue}${existing}${shown}.`);
  }
  if (invalid > 0) throw new CommandError(`${invalid} of them are bad and were left out.`, exitCodes.usage);
};

/** Reads and validates everything, prints the issues, and sends nothing. */
const checkAll = async ({ output }: CommandContext, { items, noun, format }: Input): Promise<void> => {
  let good = 0;
  const issues: { readonly number: number; readonly flaw: string }[] = [];
  const report = (number: number, issue: string): void => {
    issues.push({ number, flaw: issue });
    output.note(`${noun} ${number}: ${issue}`);
  };
  try {
    for await (const item of items) {
      const parsed = parseTask(item, format);
      if ('issue' in parsed) report(parsed.number, parsed.issue);
      else good += 1;
    }
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    report(error.number, error.message);
  }
  const summary = { good, bad: issues.length, flaws: issues };
  await output.result(summary, `Good: ${formatCounted(good, 'task')}; nothing was sent.`);
  if (issues.length > 0)
    throw new CommandError(`Bad: ${formatCounted(issues.length, noun)}.`, exitCodes.usage);
};

const examples = `
Examples:
  spool enqueue orders '{"step":"charge"}' --thread customer-42
  spool enqueue orders --file orders.ndjson --dedup-prefix import-7-
  psql … | spool enqueue orders --tasks          each line: { "payload": …, "threadId": …, "dedupKey": … }
  spool enqueue orders --array < orders.json

After a failure, --skip continues behind the last accepted line.`;

/** `spool enqueue …` */
export const addEnqueue = (program: Command): void => {
  subcommand(
    program,
    'enqueue <queue> [payloads...]',
    'Enqueue JSON payloads: arguments, or the lines of a file or of standard input',
  )
    .option('-f, --file <file>', 'read this file; - for standard input')
    .option('--tasks', 'each is a whole task as in the REST API, and not only a payload')
    .option('--array', 'the input is one JSON array, not lines')
    .option('--thread <id>', 'the default thread')
    .option('--type <type>', 'the default type')
    .option('--delay <duration>', 'not before so long from now', durationArgument)
    .addOption(new Option('--at <time>', 'not before this time').argParser(timeArgument).conflicts('delay'))
    .option('--priority <number>', '0 (most urgent) to 9; 5 by default', wholeNumberArgument)
    .option('--limit-key <key>', 'the key whose limits apply')
    .option('--tag <tag>', 'a tag by which the tasks are found; can be repeated', repeatedArgument)
    .option('--max-attempts <number>', 'instead of the queue’s', wholeNumberArgument)
    .option('--dedup-key <key>', 'the dedup key of one payload: a second enqueue returns the first task')
    .option('--dedup-mode <mode>', 'replace or debounce: a second enqueue changes the waiting task')
    .option('--dedup-prefix <text>', 'the prefix of dedup keys, which end with the number of the line')
    .option('--batch <number>', 'tasks per call', wholeNumberArgument, limits.batchItems)
    .option('--skip <number>', 'skip so many lines', wholeNumberArgument, 0)
    .option('--keep-going', 'report invalid lines and enqueue the others')
    .option('--dry-run', 'validate everything and send nothing')
    .addHelpText('after', examples)
    .action(
      withContext(async (context, queue: string, payloads: readonly string[], options: EnqueueOptions) => {
        if (options.batch < 1 || options.batch > limits.batchItems)
          throw usageError(`--batch is 1 to ${limits.batchItems}.`);
        const input = await openInput(payloads, options, context.output.terminal);
        if (options.dryRun === true) return await checkAll(context, input);
        const enqueue = new BulkEnqueue(context, queue, input, options);
        await enqueue.run();
        await printSummary(context, queue, enqueue);
      }),
    );
};
