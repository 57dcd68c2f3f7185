import { counted, dedupMatch, finalTask, limits, type DedupMode, type NewTaskInput } from '@spool/contracts';
import { Option, type Command } from 'commander';
import {
  durationArgument,
  exactNumbersOption,
  listOption,
  subcommand,
  timeArgument,
  wholeNumberArgument,
  withKeptNumbers,
} from '../../arguments.js';
import { withContext, type CommandContext } from '../../context.js';
import { CommandError, exitCodes, usageError } from '../../errors.js';
import { numbersKeptBy, type NumberOptions } from '../../exact-numbers.js';
import { taskArgument } from '../../input/task-text.js';
import { checkInput, describeIssue, requireText, type Input, type Pass } from './enqueue-check.js';
import { readTasks } from './enqueue-csv.js';
import { enqueueHelp } from './enqueue-help.js';
import { openSource, readElements, readLines, type Source } from './enqueue-input.js';
import { JoinBatch, type JoinRequest } from './enqueue-join.js';
import { readRowsAsPayloads, type Remarks } from './enqueue-rows.js';
import { BulkEnqueue } from './enqueue-send.js';
import type { ItemFormat } from './enqueue-task.js';
import { EnqueueWarnings } from './enqueue-warnings.js';

interface EnqueueOptions extends NumberOptions {
  readonly file?: string;
  readonly tasks?: true;
  readonly array?: true;
  readonly rows?: true;
  readonly threadFrom?: string;
  readonly allowRedacted?: true;
  readonly thread?: string;
  readonly type?: string;
  readonly delay?: number;
  readonly maxDelay?: number;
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
  readonly waitForDead?: boolean;
  readonly batch: number;
  readonly skip: number;
  readonly keepGoing?: true;
  readonly dryRun?: true;
}

const formatOf = (payloads: readonly string[], options: EnqueueOptions): ItemFormat => {
  const { thread, type, delay, at, maxAttempts, priority, limitKey, dedupKey, dedupPrefix } = options;
  if (dedupKey !== undefined && payloads.length !== 1)
    throw usageError('--dedup-key needs exactly one payload as an argument. Otherwise, use --dedup-prefix.');
  return {
    isWholeTask: options.tasks === true || options.rows === true,
    dedupPrefix: dedupPrefix ?? null,
    allowsRedacted: options.allowRedacted === true,
    hasExactNumbers: options.exactNumbers === true,
    defaults: {
      threadId: thread,
      type,
      delayMs: delay,
      maxDelayMs: options.maxDelay,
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
    throw usageError(`--batch must be from 1 to ${limits.batchItems}.`);
  if (payloads.length > 0 && options.file !== undefined)
    throw usageError('Give payloads or --file, not both.');
  if (payloads.length > 0 && options.rows === true)
    throw usageError('--rows reads --file or standard input, not payloads.');
  if (options.threadFrom !== undefined && options.rows !== true)
    throw usageError('--thread-from needs --rows.');
  if ((options.joinName ?? options.waitForDead) !== undefined && options.join === undefined)
    throw usageError('--join-name and --[no-]wait-for-dead need --join.');
};

const itemsOf = ({ bytes }: Source, options: EnqueueOptions, remarks: Remarks): Input['items'] => {
  if (options.array === true) return readElements(bytes);
  if (options.rows === true) return readRowsAsPayloads(bytes, options.threadFrom, remarks, options.skip > 0);
  return options.tasks === true ? readTasks(bytes, (message) => remarks.warn(message)) : readLines(bytes);
};

const printSummary = async (
  { output }: CommandContext,
  queue: string,
  { accepted, deduplicated, invalid, ids }: BulkEnqueue,
): Promise<void> => {
  if (!output.isJson) {
    const existing = deduplicated === 0 ? '' : `, ${deduplicated} of which were there already`;
    const shown = ids.length === accepted && accepted > 0 ? `: ${ids.join(', ')}` : '';
    await output.line(`Enqueued ${counted(accepted, 'task')} in ${queue}${existing}${shown}.`);
  }
  if (invalid > 0) throw new CommandError(`Invalid tasks that were left out: ${invalid}.`, exitCodes.usage);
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
    `Good: ${counted(good, 'task')}; nothing was sent.`,
  );
  if (flaws.length > 0) throw usageError(`Bad: ${counted(flaws.length, pass.input.noun)}.`);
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
  if (bad > issues.length) issues.push(`Bad: ${counted(bad, pass.input.noun)}. --dry-run lists them all.`);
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
  const join = withKeptNumbers('--join', options.join, numbersKeptBy(options));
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
        : itemsOf(source, options, warnings);
    return { items, noun, file, source, format };
  };
  const first = { ...options, input: await open(), warnings };
  if (join !== undefined) return await enqueueJoin(context, queue, first, join);
  if (options.dryRun === true) return await dryRun(context, first);
  // A pipe can be read only once.
  const isRepeatable = first.input.source?.size !== null;
  const isCheckedFirst = isRepeatable && options.keepGoing !== true;
  if (isCheckedFirst) await requireValid(context, first);
  else if (isRepeatable) await requireText(context, await open());
  const pass = isCheckedFirst ? { ...options, input: await open(), warnings: null } : first;
  const enqueue = new BulkEnqueue(context, queue, pass);
  await enqueue.run();
  await printSummary(context, queue, enqueue);
};

/** `spool enqueue …` */
export const addEnqueue = (program: Command): void => {
  subcommand(
    program,
    'enqueue <queue> [payloads...]',
    'Enqueue tasks from arguments, a file or standard input',
  )
    .option('-f, --file <file>', 'read this file; - for standard input')
    .option('--tasks', 'the input has whole tasks, as in the REST API or an export, instead of payloads')
    .option('--allow-redacted', 'enqueue exported payloads even if they contain redacted values')
    .addOption(exactNumbersOption())
    .option('--array', 'the input is one JSON array, not lines')
    .addOption(
      new Option(
        '--rows',
        'the input is CSV, and each row becomes a payload with one string per column',
      ).conflicts(['tasks', 'array']),
    )
    .option('--thread-from <column>', 'with --rows: the column that contains the thread id')
    .option('--thread <id>', 'the thread of tasks that do not set their own')
    .option('--type <type>', 'the type of tasks that do not set their own')
    .option('--delay <duration>', 'wait this long before a task may run', durationArgument)
    .addOption(
      new Option('--at <time>', 'do not run a task before this time')
        .argParser(timeArgument)
        .conflicts('delay'),
    )
    .option('--ttl <duration>', 'a task expires this long after it is due', durationArgument)
    .addOption(
      new Option('--expires-at <time>', 'a task expires at this time')
        .argParser(timeArgument)
        .conflicts('ttl'),
    )
    .option('--priority <number>', '0 (most urgent) to 9; 5 by default', wholeNumberArgument)
    .option('--limit-key <key>', 'the key under which the per-key limits of the queue count a task')
    .addOption(listOption('--tag <tag>', 'a tag to search for the tasks by; can be repeated'))
    .option(
      '--max-attempts <number>',
      'the max number of attempts, instead of the setting of the queue',
      wholeNumberArgument,
    )
    .option('--dedup-key <key>', 'the dedup key of one payload: a second enqueue returns the first task')
    .option('--dedup-mode <mode>', 'replace or debounce: a second enqueue changes the waiting task')
    .option(
      '--max-delay <duration>',
      'with debounce: a task is due at the latest this long after its first enqueue',
      durationArgument,
    )
    .addOption(
      new Option(
        '--dedup-match <match>',
        'whether a duplicate must have the same content, or only the same dedup key',
      ).choices(dedupMatch.options),
    )
    .option('--dedup-prefix <text>', 'give each task a dedup key: this text followed by the line number')
    .addOption(
      new Option('--join <json>', 'a final task, which is enqueued when all these tasks have ended')
        .argParser((text) => taskArgument(finalTask, text))
        .conflicts(['batch', 'keepGoing']),
    )
    .option('--join-name <name>', 'with --join: the name of the join')
    .option('--wait-for-dead', 'with --join: each task must complete (the default)')
    .option('--no-wait-for-dead', 'with --join: a dead or cancelled task counts as ended')
    .option('--batch <number>', 'the max number of tasks per request', wholeNumberArgument, limits.batchItems)
    .option('--skip <number>', 'resume an import after this line', wholeNumberArgument, 0)
    .option('--keep-going', 'report invalid lines and enqueue the others')
    .option('--dry-run', 'validate everything and send nothing')
    .addHelpText('after', enqueueHelp)
    .action(withContext(enqueueAll));
};
