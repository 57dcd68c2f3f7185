import { dedupMatch, finalTask, limits, type DedupMode, type NewTaskInput } from '@spool/contracts';
import { Option, type Command } from 'commander';
import {
  durationArgument,
  repeatedArgument,
  subcommand,
  timeArgument,
  wholeNumberArgument,
} from '../arguments.js';
import { withContext, type CommandContext } from '../context.js';
import { CommandError, exitCodes, usageError } from '../errors.js';
import { taskArgument } from '../input/task-text.js';
import { formatCounted } from '../terminal.js';
import { checkInput, describeIssue, type Input, type Pass } from './enqueue-check.js';
import { readTasks } from './enqueue-csv.js';
import { openSource, readElements, readLines, type Source } from './enqueue-input.js';
import { JoinBatch, type JoinRequest } from './enqueue-join.js';
import { readRowsAsPayloads } from './enqueue-rows.js';
import { BulkEnqueue } from './enqueue-send.js';
import type { ItemFormat } from './enqueue-task.js';
import { EnqueueWarnings } from './enqueue-warnings.js';

interface EnqueueOptions {
  readonly file?: string;
  readonly tasks?: true;
  readonly array?: true;
  readonly rows?: true;
  readonly threadFrom?: string;
  readonly allowRedacted?: true;
  readonly thread?: string;
  readonly type?: string;
  readonly delay?: number;
  readonly at?: string;
  readonly ttl?: number;
  readonly expiresAt?: string;
  readonly maxAttempts?: number;
  readonly priority?: number;
  readonly limitKey?: string;
  readonly tag?: string[];
  readonly dedupKey?: string;
  readonly dedupMode?: DedupMode;
  readonly dedupMatch?: NewTaskInput['dedupMatch'];
  readonly dedupPrefix?: string;
  readonly join?: JoinRequest['task'];
  readonly joinName?: string;
  readonly waitForDead?: true;
  readonly batch: number;
  readonly skip: number;
  readonly keepGoing?: true;
  readonly dryRun?: true;
}

const formatOf = (payloads: readonly string[], options: EnqueueOptions): ItemFormat => {
  const { thread, type, delay, at, maxAttempts, priority, limitKey, dedupKey, dedupPrefix } = options;
  if (dedupKey !== undefined && payloads.length !== 1)
    throw usageError('--dedup-key goes with one payload: give many a --dedup-prefix.');
  return {
    isWholeTask: options.tasks === true || options.rows === true,
    dedupPrefix: dedupPrefix ?? null,
    allowsRedacted: options.allowRedacted === true,
    defaults: {
      threadId: thread,
      type,
      delayMs: delay,
      scheduledAt: at,
      ttlMs: options.ttl,
      expiresAt: options.expiresAt,
      maxAttempts,
      priority,
      limitKey,
      tags: options.tag,
      dedupKey,
      dedupMode: options.dedupMode,
      dedupMatch: options.dedupMatch,
    },
  };
};

/** Throws a usage error for options that do not go together. */
const checkOptions = (payloads: readonly string[], options: EnqueueOptions): void => {
  if (options.batch < 1 || options.batch > limits.batchItems)
    throw usageError(`--batch is 1 to ${limits.batchItems}.`);
  if (payloads.length > 0 && options.file !== undefined)
    throw usageError('Give payloads or --file, not both.');
  if (payloads.length > 0 && options.rows === true)
    throw usageError('--rows reads --file or standard input, not payloads.');
  if (options.threadFrom !== undefined && options.rows !== true)
    throw usageError('--thread-from goes with --rows.');
  if ((options.joinName ?? options.waitForDead) !== undefined && options.join === undefined)
    throw usageError('--join-name and --wait-for-dead go with --join.');
};

const itemsOf = (
  { bytes }: Source,
  options: EnqueueOptions,
  warn: (message: string) => void,
): Input['items'] => {
  if (options.array === true) return readElements(bytes);
  if (options.rows === true) return readRowsAsPayloads(bytes, options.threadFrom, warn);
  return options.tasks === true ? readTasks(bytes, warn) : readLines(bytes);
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

const dryRun = async (context: CommandContext, pass: Pass, join?: JoinBatch): Promise<void> => {
  const { output } = context;
  const flaws: { readonly number: number; readonly flaw: string }[] = [];
  const good = await checkInput(context, pass, (item) => {
    flaws.push({ number: item.number, flaw: item.issue });
    output.note(describeIssue(pass.input, item));
  });
  if (flaws.length === 0) join?.check();
  await output.result(
    { good, bad: flaws.length, flaws },
    `Good: ${formatCounted(good, 'task')}; nothing was sent.`,
  );
  if (flaws.length > 0) throw usageError(`Bad: ${formatCounted(flaws.length, pass.input.noun)}.`);
};

const maxShownIssues = 10;

/** Throws a usage error with the first issues, unless every item is valid. */
const requireValid = async (context: CommandContext, pass: Pass): Promise<void> => {
  const issues: string[] = [];
  let bad = 0;
  await checkInput(context, pass, (item) => {
    bad += 1;
    if (bad <= maxShownIssues) issues.push(describeIssue(pass.input, item));
  });
  if (bad > issues.length)
    issues.push(`Bad: ${formatCounted(bad, pass.input.noun)}. --dry-run lists them all.`);
  if (bad > 0) throw usageError([...issues, 'Nothing was accepted.'].join('\n'));
};

const enqueueJoin = async (
  context: CommandContext,
  queue: string,
  pass: Pass & EnqueueOptions,
  task: JoinRequest['task'],
): Promise<void> => {
  const join = new JoinBatch({ task, name: pass.joinName, waitForDead: pass.waitForDead });
  const collecting = { ...pass, onValid: join.add };
  if (pass.dryRun === true) return await dryRun(context, collecting, join);
  await requireValid(context, collecting);
  join.check();
  await join.send(context, queue);
};

const enqueueAll = async (
  context: CommandContext,
  queue: string,
  payloads: readonly string[],
  options: EnqueueOptions,
): Promise<void> => {
  const { terminal } = context.output;
  checkOptions(payloads, options);
  const format = formatOf(payloads, options);
  if (payloads.length === 0 && options.file === undefined && terminal.stdin.isTTY === true)
    throw usageError('Give a payload, --file, or something on standard input.');
  const noun = payloads.length > 0 ? 'argument' : options.array === true ? 'element' : 'line';
  const file = options.file === '-' ? null : (options.file ?? null);
  const warnings = new EnqueueWarnings(context, { queue, noun, isWholeTask: format.isWholeTask });
  const open = async (): Promise<Input> => {
    const source = noun === 'argument' ? null : await openSource(file ?? '-', terminal);
    const items =
      source === null
        ? payloads.map((text, index) => ({ number: index + 1, text }))
        : itemsOf(source, options, (message) => warnings.warn(message));
    return { items, noun, file, source, format };
  };
  const first = { ...options, input: await open(), warnings };
  if (options.join !== undefined) return await enqueueJoin(context, queue, first, options.join);
  if (options.dryRun === true) return await dryRun(context, first);
  // A pipe can be read only once.
  const isCheckedFirst = first.input.source?.size !== null && options.keepGoing !== true;
  if (isCheckedFirst) await requireValid(context, first);
  const pass = isCheckedFirst ? { ...options, input: await open(), warnings: null } : first;
  const enqueue = new BulkEnqueue(context, queue, pass);
  await enqueue.run();
  await printSummary(context, queue, enqueue);
};

const examples = `
Examples:
  spool enqueue orders '{"step":"charge"}' --thread customer-42
  spool enqueue orders --file orders.ndjson --dedup-prefix import-7-
  psql … | spool enqueue orders --tasks          each line: { "payload": …, "threadId": …, "dedupKey": … }
  spool enqueue orders --tasks --file dead.csv   a file of spool dead export
  spool enqueue orders --array < orders.json
  spool enqueue orders --rows --thread-from customer --file orders.csv
  spool enqueue invoices --file march.ndjson --join '{"queue":"mail","payload":{"month":3}}'

A file is checked whole before anything is sent; a pipe is sent up to its first invalid line.
After a failure, --skip continues behind the last accepted line.`;

/** `spool enqueue …` */
export const addEnqueue = (program: Command): void => {
  subcommand(
    program,
    'enqueue <queue> [payloads...]',
    'Enqueue JSON payloads: arguments, or the lines of a file or of standard input',
  )
    .option('-f, --file <file>', 'read this file; - for standard input')
    .option('--tasks', 'each is a whole task as in the REST API or in an export, and not only a payload')
    .option('--allow-redacted', 'enqueue exported payloads although values of them are hidden')
    .option('--array', 'the input is one JSON array, not lines')
    .addOption(
      new Option('--rows', 'the input is CSV, and each row is a payload with a text per column').conflicts([
        'tasks',
        'array',
      ]),
    )
    .option('--thread-from <column>', 'with --rows: the column that has the thread')
    .option('--thread <id>', 'the default thread')
    .option('--type <type>', 'the default type')
    .option('--delay <duration>', 'not before so long from now', durationArgument)
    .addOption(new Option('--at <time>', 'not before this time').argParser(timeArgument).conflicts('delay'))
    .option('--ttl <duration>', 'expire so long after the task is due', durationArgument)
    .addOption(
      new Option('--expires-at <time>', 'do not start at or after this time')
        .argParser(timeArgument)
        .conflicts('ttl'),
    )
    .option('--priority <number>', '0 (most urgent) to 9; 5 by default', wholeNumberArgument)
    .option('--limit-key <key>', 'the key whose limits apply')
    .option('--tag <tag>', 'a tag by which the tasks are found; can be repeated', repeatedArgument)
    .option('--max-attempts <number>', 'instead of the queue’s', wholeNumberArgument)
    .option('--dedup-key <key>', 'the dedup key of one payload: a second enqueue returns the first task')
    .option('--dedup-mode <mode>', 'replace or debounce: a second enqueue changes the waiting task')
    .addOption(
      new Option('--dedup-match <match>', 'whether a known key needs the same task, or is enough').choices(
        dedupMatch.options,
      ),
    )
    .option('--dedup-prefix <text>', 'the prefix of dedup keys, which end with the number of the line')
    .addOption(
      new Option('--join <json>', 'a final task, which is enqueued when all these tasks have ended')
        .argParser((text) => taskArgument(finalTask, text))
        .conflicts(['batch', 'keepGoing']),
    )
    .option('--join-name <name>', 'with --join: the name of the join')
    .option('--wait-for-dead', 'with --join: a dead task keeps the join open')
    .option('--batch <number>', 'tasks per call', wholeNumberArgument, limits.batchItems)
    .option('--skip <number>', 'skip so many lines', wholeNumberArgument, 0)
    .option('--keep-going', 'report invalid lines and enqueue the others')
    .option('--dry-run', 'validate everything and send nothing')
    .addHelpText('after', examples)
    .action(withContext(enqueueAll));
};
