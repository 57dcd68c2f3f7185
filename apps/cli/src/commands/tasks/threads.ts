import { SpoolProblem, type ThreadView } from '@spool/client';
import {
  describeCaller,
  describeNextOfThread,
  describeWaitingHead,
  entriesOf,
  exportFormat,
  goneDeadTaskText,
  type HeldThread,
  hiddenFrontText,
  limits,
  type OneStrip,
  type Resolution,
  resolution,
  type ThreadHold,
  type ThreadMember,
  type ThreadSummary,
  untilResolvedText,
  waitingHeadOf,
} from '@spool/contracts';
import { Argument, Option, type Command } from 'commander';
import { listCommand, printList, subcommand, timeArgument, type PagingOptions } from '../../arguments.js';
import { withContext, type CommandContext } from '../../context.js';
import { CommandError, exitCodes, ReportedError } from '../../errors.js';
import { escapeText, formatTime, type Column, type ConfirmOptions } from '../../terminal.js';
import { ifReadable, warnOfSideEffects } from '../operations/side-effects.js';
import { describeHold, formatCause } from './error-names.js';
import { taskColumns } from './tasks.js';
import { exportHistory, type HistoryOptions, printFirstPage, printHistory } from './thread-history.js';

interface ScopeOptions {
  readonly queue?: string | undefined;
}

interface ThreadListOptions extends PagingOptions, ScopeOptions {
  readonly prefix?: string;
  readonly sort: 'oldest' | 'size';
}

const hidden = '(hidden)';

const describeMember = (member: ThreadMember | null): string | null => {
  if (member === null) return null;
  if ('hidden' in member) return hidden;
  const worker = member.lease === undefined ? '' : ` at ${member.lease.workerId}`;
  return `task ${member.id} of ${member.queue}${worker}`;
};

const threadColumns: readonly Column<ThreadSummary>[] = [
  { title: 'THREAD', value: ({ threadId }) => threadId },
  { title: 'OF QUEUE', value: ({ queue }) => queue },
  { title: 'SIZE', value: ({ size }) => size, align: 'right' },
  { title: 'SINCE', value: ({ since }) => formatTime(since) },
  { title: 'IN PROGRESS', value: ({ inProgress }) => describeMember(inProgress) },
  { title: 'HEAD', value: ({ head }) => describeMember(head) },
];

const memberColumns: readonly Column<ThreadMember>[] = taskColumns.map(({ value, ...column }) => ({
  ...column,
  value: (member) => ('hidden' in member ? (column.title === 'ID' ? hidden : '') : value(member)),
}));

const holdColumns: readonly Column<HeldThread>[] = [
  { title: 'THREAD', value: ({ threadId }) => threadId },
  { title: 'OF QUEUE', value: ({ queue }) => queue },
  { title: 'SIZE', value: ({ size }) => size, align: 'right' },
  { title: 'HELD', value: ({ heldAt }) => formatTime(heldAt) },
  { title: 'BY', value: ({ heldBy, heldByName }) => describeCaller(heldBy, heldByName) },
  { title: 'UNTIL', value: ({ until }) => formatTime(until) },
  { title: 'REASON', value: describeHold },
];

const withScopeOption = (command: Command): Command =>
  command.option('-q, --queue <queue>', 'the queue of the thread, if that queue has threadScope "queue"');

const isNotFound = (error: unknown): boolean =>
  error instanceof SpoolProblem && error.code === 'thread_not_found';

/** The last error of the task at the front, unless that task runs again. */
const blockingErrorOf = ({ front, rootCause, headline }: OneStrip): string | undefined =>
  front === null || 'hidden' in front || front.error === undefined || front.lease !== undefined
    ? undefined
    : formatCause(rootCause ?? front.error, headline);

/** What a thread without live tasks is waiting for. */
const describeEmpty = (id: string, strip: OneStrip | null | undefined): string[] => {
  const idle = `Thread ${id} is idle: it has no live tasks.`;
  if (!strip?.hold) return [idle];
  const { deadTaskId, deadTaskGone } = strip.hold;
  if (deadTaskId === undefined) return [idle, `It has ${describeTerms(strip.hold)}`];
  const error = blockingErrorOf(strip);
  return [
    `Thread ${id} is held ${untilResolvedText} ${deadTaskId}.`,
    ...(deadTaskGone === true ? [goneDeadTaskText] : []),
    ...(error === undefined ? [] : [`Its error: ${error}`]),
  ];
};

/**
 * Shows the history of a thread without live tasks, and passes on any other error. The command still fails, because
 * scripts tell by its exit code, or by the error of `--json`, that a thread has ended.
 */
const explainIdle = async (
  context: CommandContext,
  id: string,
  { queue }: ScopeOptions,
  error: unknown,
): Promise<never> => {
  const { client, output } = context;
  if (output.isJson || !isNotFound(error)) throw error;
  const history = await client.threads.history(id, { queue, limit: limits.defaultListItems, summary: true });
  const strip = await readStrip(context, id, { queue });
  if (entriesOf(history).length === 0 && !strip?.hold) {
    const hint = queue === undefined ? ', or add --queue if its queue has threadScope "queue"' : '';
    throw new CommandError(
      `Thread "${id}" has no live tasks and no history. Check its id${hint}.`,
      exitCodes.refused,
    );
  }
  for (const line of describeEmpty(id, strip)) await output.line(escapeText(line));
  await printFirstPage(context, history);
  throw new ReportedError(exitCodes.refused);
};

const addListCommands = (threads: Command): void => {
  listCommand(threads, 'list', 'List threads')
    .option('-q, --queue <queue>', 'only threads with tasks in this queue')
    .option('--prefix <text>', 'only threads whose id starts with this text')
    .addOption(new Option('--sort <order>', 'the order').choices(['oldest', 'size']).default('oldest'))
    .action(
      withContext((context, options: ThreadListOptions) => {
        const { queue, prefix, sort } = options;
        return printList(context, threadColumns, options, (paging) =>
          context.client.threads.list({ queue, prefix, sort, ...paging }),
        );
      }),
    );
  withScopeOption(
    listCommand(threads, 'members <id>', 'List the tasks of a thread, in the order in which they will run'),
  ).action(
    withContext((context, id: string, options: PagingOptions & ScopeOptions) =>
      printList(context, memberColumns, options, (paging) =>
        context.client.threads.members(id, { queue: options.queue, ...paging }),
      ).catch((error: unknown) => explainIdle(context, id, options, error)),
    ),
  );
};

const addHistory = (threads: Command): void => {
  const description = 'List or export the attempts, holds and departed tasks of a thread, newest first';
  const paging = ['limit', 'cursor'];
  withScopeOption(listCommand(threads, 'history <id>', description))
    .addOption(
      new Option('--format <format>', 'export the whole history in this format')
        .choices(exportFormat.options)
        .conflicts(paging),
    )
    .addOption(
      new Option(
        '-o, --output <file>',
        'export it to this file; by default as csv if the name ends with .csv, otherwise as jsonl',
      ).conflicts(paging),
    )
    .action(
      withContext((context, id: string, options: HistoryOptions) =>
        (options.format ?? options.output) === undefined
          ? printHistory(context, id, options)
          : exportHistory(context, id, options),
      ),
    );
};

interface EndOptions extends ScopeOptions, ConfirmOptions {
  readonly reason?: string;
}

interface HoldOptions extends EndOptions {
  readonly reason: string;
  readonly until?: string;
}

/** The holds of a thread id, with their root causes. Each queue with threads of its own may have one. */
const readHolds = async ({ client }: CommandContext, threadId: string): Promise<HeldThread[]> =>
  (await ifReadable(client.threads.holds({ threadId })))?.items ?? [];

/** The strip of a thread. Null if it has none, and undefined if the key may not read it. */
const readStrip = (
  { client }: CommandContext,
  id: string,
  { queue }: ScopeOptions,
): Promise<OneStrip | null | undefined> =>
  client.threads.strip(id, { queue }).catch((error: unknown) => (isNotFound(error) ? null : undefined));

/** The hold of a thread. Null if it has none, and undefined if the key may not read it. */
const readHold = (
  context: CommandContext,
  id: string,
  scope: ScopeOptions,
): Promise<ThreadHold | null | undefined> =>
  readStrip(context, id, scope).then((strip) => strip && strip.hold);

const describeHeld = ({ deadTaskId, deadTaskGone, heldBy, heldByName, reason, until }: ThreadHold): string =>
  deadTaskId === undefined
    ? `by ${describeCaller(heldBy, heldByName)}: ${reason}${until === null ? '' : `; it ends at ${formatTime(until)}`}`
    : `${untilResolvedText} ${deadTaskId}${deadTaskGone === true ? `. ${goneDeadTaskText}` : ''}`;

const describeTerms = ({ heldBy, until, reason }: ThreadHold): string =>
  `a hold ${until === null ? 'without an end' : `until ${formatTime(until)}`}, by ${heldBy}: ${reason}`;

/** Shows a hold before it ends. On a terminal it asks, unless the hold is the key's own, as that of a script is. */
const confirmEnd = async (
  { output, callerName }: CommandContext,
  doing: string,
  hold: ThreadHold,
  options: ConfirmOptions,
): Promise<void> => {
  const sentence = `This ${doing} ${describeTerms(hold)}`;
  if (output.canAsk && hold.heldBy !== callerName && options.yes !== true)
    await output.confirm(`${sentence}. Go on?`, options);
  else output.note(sentence);
};

/** Sends a change that ends only the hold that was seen, or one that the same key has placed since. */
const endingOnly = async <Result>(
  context: CommandContext,
  readAgain: () => ReturnType<typeof readHold>,
  seen: ThreadHold | null | undefined,
  send: (heldAt: string | null | undefined) => Promise<Result>,
): Promise<Result> => {
  try {
    return await send(seen && seen.heldAt);
  } catch (error) {
    const present =
      error instanceof SpoolProblem && error.code === 'conflict' ? await readAgain() : undefined;
    if (present === undefined || present?.heldAt === seen?.heldAt) throw error;
    if (present !== null && present.heldBy !== context.callerName) throw error;
    return await endingOnly(context, readAgain, present, send);
  }
};

const holdThread = async (context: CommandContext, id: string, options: HoldOptions): Promise<void> => {
  const { client, output } = context;
  const { queue, reason, until } = options;
  const seen = await readHold(context, id, options);
  if (seen && seen.deadTaskId === undefined) await confirmEnd(context, 'replaces', seen, options);
  const held = await endingOnly(
    context,
    () => readHold(context, id, options),
    seen,
    (heldAt) => client.threads.hold(id, { queue, reason, until, heldAt }),
  );
  const { deadTaskId } = held.hold ?? {};
  await output.result(
    held,
    deadTaskId === undefined
      ? `${id} is held: ${reason}`
      : `Nothing changed: ${id} stays held until you resolve its dead task ${deadTaskId}.`,
  );
};

const releaseThread = async (context: CommandContext, id: string, options: EndOptions): Promise<void> => {
  const { client, output } = context;
  const seen = await readHold(context, id, options);
  if (seen && seen.deadTaskId === undefined) await confirmEnd(context, 'ends', seen, options);
  const released = await endingOnly(
    context,
    () => readHold(context, id, options),
    seen,
    (heldAt) => client.threads.release(id, { queue: options.queue, heldAt }),
  );
  if (seen !== null) return await output.result(released, `${id} is released.`);
  await output.result(released, `Nothing changed: ${id} was not held.`);
  for (const { queue } of await readHolds(context, id))
    output.note(
      `Another thread with this id is held: ${queue === null ? 'leave out --queue' : `add --queue ${queue}`}`,
    );
};

const resolveThread = async (
  context: CommandContext,
  id: string,
  action: Resolution,
  options: EndOptions,
): Promise<void> => {
  const { client, output } = context;
  const { queue, reason } = options;
  const seen = await readHold(context, id, options);
  const forecast = await ifReadable(client.threads.forecast({ action, threadId: id, queue }));
  if (forecast !== null) warnOfSideEffects(output, forecast);
  if (seen?.deadTaskId !== undefined) await confirmEnd(context, 'ends', seen, options);
  const resolved = await client.threads.resolve(id, { action, queue, reason, deadTaskId: seen?.deadTaskId });
  await output.result(
    resolved,
    `${id} goes on${resolved.newId === undefined ? '' : ` with task ${resolved.newId}`}.`,
  );
};

/** The sentences of the console's page of a thread. */
const describeNext = async (
  { client }: CommandContext,
  thread: ThreadView,
  nowMs: number,
): Promise<string> => {
  const time = { nowMs, zone: 'UTC' };
  const head = waitingHeadOf(thread);
  if (head === null) return describeNextOfThread(thread, 0, time) || hiddenFrontText;
  // The head may have started or gone since the thread was read.
  const explanation = await ifReadable(client.tasks.explain(head.id));
  return explanation?.state === 'ENQUEUED' ? describeWaitingHead(head, explanation, time) : '';
};

const showThread = async (context: CommandContext, id: string, { queue }: ScopeOptions): Promise<void> => {
  const { client, output } = context;
  const thread = await client.threads
    .get(id, { queue })
    .catch((error: unknown) => explainIdle(context, id, { queue }, error));
  if (output.isJson) return await output.document(thread);
  const strip = await readStrip(context, id, { queue });
  const { hold } = thread;
  await output.details([
    ['thread', thread.threadId],
    ['of queue', thread.queue],
    ['members', thread.size],
    ['since', formatTime(thread.since)],
    ['held', hold && describeHeld(hold)],
    ['in progress', describeMember(thread.inProgress)],
    ['head', describeMember(thread.head)],
    ['error', strip && blockingErrorOf(strip)],
    ['next', await describeNext(context, thread, await context.serverNowMs())],
    ['dead', thread.deadCount],
  ]);
};

const yesOption = ['-y, --yes', 'do not ask before a hold of somebody else ends'] as const;

const addHoldCommands = (threads: Command): void => {
  listCommand(threads, 'held', 'List held threads')
    .option('-q, --queue <queue>', 'only in this queue')
    .option('--group <group>', 'only threads that are held because a task of this error group died')
    .action(
      withContext((context, options: PagingOptions & ScopeOptions & { readonly group?: string }) =>
        printList(context, holdColumns, options, (paging) =>
          context.client.threads.holds({ queue: options.queue, group: options.group, ...paging }),
        ),
      ),
    );
  withScopeOption(
    subcommand(
      threads,
      'hold <id>',
      'Hold a thread, so that no further task starts; a running task continues',
    ),
  )
    .requiredOption('--reason <text>', 'the reason, which everybody can read')
    .option('--until <time>', 'the time at which the hold ends automatically, such as +1h', timeArgument)
    .option(...yesOption)
    .action(withContext(holdThread));
  withScopeOption(subcommand(threads, 'release <id>', 'End the hold of a thread'))
    .option(...yesOption)
    .action(withContext(releaseThread));
  withScopeOption(
    subcommand(
      threads,
      'resolve <id>',
      'Release a thread that is held because a task died: retry, skip or drop the dead task',
    ),
  )
    .addArgument(
      new Argument(
        '<action>',
        'retry runs the dead task first, skip leaves it in the DLQ, drop deletes it',
      ).choices(resolution.options),
    )
    .option('--reason <text>', 'the reason, which everybody can read')
    .option(...yesOption)
    .action(withContext(resolveThread));
};

/** `spool threads …` */
export const addThreads = (program: Command): void => {
  const threads = program
    .command('threads')
    .alias('thread')
    .description('List, show, hold and release threads');
  addListCommands(threads);
  addHistory(threads);
  addHoldCommands(threads);
  withScopeOption(
    subcommand(threads, 'show <id>', 'Show a thread with its running task and its next task'),
  ).action(withContext(showThread));
};
