import { setTimeout as wait } from 'node:timers/promises';
import type { NewOperation } from '@spool/client';
import {
  actionTraits,
  describeUndoEffects,
  filterNames,
  operationAction,
  operationOutcome,
  operationState,
  taskPhase,
  traitsOf,
  unitOf,
  type Operation,
  type OperationAction,
  type OperationDetail,
  type OperationOutcome,
  type OperationPreview,
  type OperationState,
  type OperationTask,
  type RepeatedFailure,
} from '@spool/contracts';
import { Option, type Command } from 'commander';
import {
  listCommand,
  printList,
  subcommand,
  timeArgument,
  wholeNumberArgument,
  type PagingOptions,
} from '../arguments.js';
import { withContext, type CommandContext } from '../context.js';
import { CommandError, endedEarly, exitCodes, usageError } from '../errors.js';
import {
  formatCounted,
  formatError,
  formatTime,
  ProgressBar,
  type Column,
  type ConfirmOptions,
} from '../terminal.js';
import { ifReadable, warnOfSideEffects } from './side-effects.js';

/** Describes a filter: `queue=orders errorType=HTTP_503`. */
/** A filter of a later release can have any JSON. */
const describeFilterValue = (name: string, value: unknown): string => {
  if (name === 'ids' && Array.isArray(value)) return formatCounted(value.length, 'id');
  return typeof value === 'string' ? value : JSON.stringify(value);
};

const describeFilter = (filter: Operation['filter']): string =>
  Object.entries(filter)
    .map(([name, value]) => `${name}=${describeFilterValue(name, value)}`)
    .join(' ');

const operationColumns: readonly Column<Operation>[] = [
  { title: 'ID', value: ({ id }) => id, align: 'right' },
  { title: 'ACTION', value: ({ action }) => action },
  { title: 'STATE', value: ({ state, undo }) => (undo === null ? state : `${state}, undo ${undo}`) },
  { title: 'DONE', value: ({ done, total }) => `${done}/${total}`, align: 'right' },
  { title: 'FAILED', value: ({ failed }) => failed, align: 'right' },
  { title: 'PASSED', value: ({ verified }) => verified.passed, align: 'right' },
  { title: 'AGAIN', value: ({ verified }) => verified.failedAgain, align: 'right' },
  { title: 'CREATED', value: ({ createdAt }) => formatTime(createdAt) },
  { title: 'BY', value: ({ createdBy }) => createdBy },
  { title: 'FILTER', value: ({ filter }) => describeFilter(filter) },
];

const operationTaskColumns: readonly Column<OperationTask>[] = [
  { title: 'PLACE', value: ({ place }) => place, align: 'right' },
  { title: 'TASK', value: ({ id }) => id, align: 'right' },
  { title: 'QUEUE', value: ({ queue }) => queue },
  { title: 'THREAD', value: ({ threadId }) => threadId },
  { title: 'OUTCOME', value: ({ outcome, code }) => (code === null ? outcome : `${outcome}: ${code}`) },
  { title: 'NEW ID', value: ({ newId }) => newId, align: 'right' },
  { title: 'GROUP', value: ({ newGroup, group }) => newGroup ?? group },
];

const repeatedFailureColumns: readonly Column<RepeatedFailure>[] = [
  { title: 'FAILED AGAIN', value: ({ count }) => count, align: 'right' },
  { title: 'NEW ERROR', value: ({ isNew }) => (isNew ? 'yes' : '') },
  { title: 'GROUP', value: ({ group }) => group },
  { title: 'ERROR', value: ({ errorType, message }) => formatError(errorType, message) },
  { title: 'SAMPLE', value: ({ sampleTaskId }) => sampleTaskId, align: 'right' },
];

const showOperation = async ({ output }: CommandContext, operation: OperationDetail): Promise<void> => {
  if (output.isJson) return await output.document(operation);
  const { verified, failures, failedAgain } = operation;
  const isRestart = traitsOf(operation.action).awaitsEnds === true;
  await output.details([
    ['operation', operation.id],
    ['action', operation.action],
    ['to', operation.scheduledAt ?? operation.priority ?? operation.toQueue ?? null],
    ['state', operation.state],
    ['undo', operation.undo],
    ['filter', describeFilter(operation.filter)],
    ['reason', operation.reason],
    ['tasks', operation.total],
    ['  done', operation.done],
    ['  failed', operation.failed],
    ['  undone', operation.undone],
    ['passed', isRestart ? verified.passed : null],
    ['failed again', isRestart ? verified.failedAgain : null],
    ['deleted since', isRestart ? verified.deleted : null],
    ['still to end', isRestart ? verified.waiting : null],
    ['rate', operation.ratePerSecond === null ? null : `${operation.ratePerSecond} a second`],
    ['canary', operation.canary],
    ['created', `${formatTime(operation.createdAt)} by ${operation.createdBy}`],
    ['finished', formatTime(operation.finishedAt)],
    ['verified', formatTime(operation.verifiedAt)],
    ...failures.map(({ code, count }) => [code, count] as const),
  ]);
  if (failedAgain.length === 0) return;
  await output.line('');
  await output.table(repeatedFailureColumns, failedAgain);
};

/** Prints the outcome of an operation. Throws a CommandError if it was cancelled or has failures. */
const printOutcome = async (context: CommandContext, operation: OperationDetail): Promise<void> => {
  const { id, action, done, failed, state, verified } = operation;
  const verb = traitsOf(action).done;
  const { passed, failedAgain } = verified;
  const since = passed + failedAgain === 0 ? '' : `, ${passed} passed and ${failedAgain} failed again since`;
  const not = failed === 0 ? '' : `, ${failed} not`;
  const sentence = `Operation ${id}: ${formatCounted(done, unitOf(action))} ${verb}${since}${not}.`;
  await context.output.result(operation, sentence);
  if (state === 'cancelled') throw new CommandError(`Operation ${id} was cancelled.`, exitCodes.refused);
  if (failed === 0) return;
  const message = `${formatCounted(failed, unitOf(action))} could not be ${verb}: spool operations tasks ${id} --outcome failed`;
  throw new CommandError(message, exitCodes.refused);
};

/** The option of commands that follow an operation. */
interface FollowOptions {
  /** Follows it until every restarted task has an outcome. */
  readonly verify?: true;
}

const pollIntervalMs = 300;

const hasEnded = (operation: OperationDetail, { verify }: FollowOptions): boolean =>
  operation.finishedAt !== null &&
  operation.undo !== 'running' &&
  (verify !== true || operation.verifiedAt !== null);

const progressOf = ({ action, state, total, done, failed, undone, verified }: OperationDetail) => {
  const { passed, failedAgain } = verified;
  const since = passed + failedAgain === 0 ? '' : `, ${passed} passed, ${failedAgain} failed again`;
  const text = `${state}: ${done.toLocaleString('en')} of ${formatCounted(total, unitOf(action))}${since}`;
  return { done: done + failed + undone, total, text };
};

/**
 * Shows an operation's progress until it has ended, and returns it. Throws a CommandError after Ctrl-C, which does not
 * stop the operation, and if the operation is paused.
 */
const followOperation = async (
  { client, output, signal }: CommandContext,
  id: string,
  options: FollowOptions = {},
): Promise<OperationDetail> => {
  const bar = new ProgressBar(output.terminal.stderr);
  const continues = `Operation ${id} continues. Show it: spool operations show ${id}; stop it: spool operations cancel ${id}`;
  output.terminal.ending.describe = () => `Show its state: spool operations show ${id}`;
  try {
    for (;;) {
      const operation = await client.operations.get(id, { signal });
      if (hasEnded(operation, options)) return operation;
      if (operation.state === 'paused')
        throw new CommandError(
          `Operation ${id} is paused. Show it: spool operations show ${id}; resume it: spool operations resume ${id}`,
          exitCodes.refused,
        );
      bar.show(progressOf(operation));
      await wait(pollIntervalMs, undefined, { signal });
    }
  } catch (error) {
    throw error instanceof CommandError ? error : endedEarly(signal.aborted ? null : error, continues);
  } finally {
    bar.clear();
  }
};

interface OperationListOptions extends PagingOptions {
  readonly queue?: string;
  readonly action?: OperationAction;
  readonly state?: OperationState;
}

interface OperationTaskListOptions extends PagingOptions {
  readonly outcome?: OperationOutcome;
}

const addReadCommands = (operations: Command): void => {
  listCommand(operations, 'list', 'List bulk operations, newest first')
    .option('-q, --queue <queue>', 'on this queue')
    .addOption(new Option('--action <action>', 'with this action').choices(operationAction.options))
    .addOption(new Option('-s, --state <state>', 'in this state').choices(operationState.options))
    .action(
      withContext((context, options: OperationListOptions) => {
        const { queue, action, state } = options;
        return printList(context, operationColumns, options, (paging) =>
          context.client.operations.list({ queue, action, state, ...paging }),
        );
      }),
    );
  listCommand(operations, 'tasks <id>', 'List the tasks of a bulk operation with their outcomes')
    .addOption(new Option('--outcome <outcome>', 'with this outcome').choices(operationOutcome.options))
    .action(
      withContext((context, id: string, options: OperationTaskListOptions) =>
        printList(context, operationTaskColumns, options, (paging) =>
          context.client.operations.tasks(id, { outcome: options.outcome, ...paging }),
        ),
      ),
    );
  subcommand(operations, 'show <id>', 'Show a bulk operation, its progress and its failures').action(
    withContext(async (context, id: string) =>
      showOperation(context, await context.client.operations.get(id)),
    ),
  );
  subcommand(operations, 'follow <id>', 'Show the progress of a bulk operation until it has ended')
    .option('--verify', 'wait until every restarted task has completed or failed again')
    .action(
      withContext(async (context, id: string, options: FollowOptions) =>
        printOutcome(context, await followOperation(context, id, options)),
      ),
    );
};

const addControlCommands = (operations: Command): void => {
  subcommand(operations, 'pause <id>', 'Pause a bulk operation').action(
    withContext(async ({ client, output }, id: string) =>
      output.result(await client.operations.pause(id), `Operation ${id} is paused.`),
    ),
  );
  subcommand(
    operations,
    'resume <id>',
    'Resume a paused bulk operation, even if its trial run (canary) failed',
  ).action(
    withContext(async ({ client, output }, id: string) =>
      output.result(await client.operations.resume(id), `Operation ${id} is resumed.`),
    ),
  );
  subcommand(operations, 'cancel <id>', 'Cancel a bulk operation, and keep the changes that it has made')
    .option('-y, --yes', 'do not ask for confirmation')
    .action(
      withContext(async ({ client, output }, id: string, options: ConfirmOptions) => {
        await output.confirm(`Cancel operation ${id}? The changes that it has made are kept.`, options);
        await output.result(await client.operations.cancel(id), `Operation ${id} is cancelled.`);
      }),
    );
  subcommand(operations, 'undo <id>', 'Cancel a bulk operation and revert what it did, as far as possible')
    .option('-y, --yes', 'do not ask for confirmation')
    .action(
      withContext(async (context, id: string, options: ConfirmOptions) => {
        const operation = await ifReadable(context.client.operations.get(id));
        for (const sentence of operation === null ? [] : describeUndoEffects(operation))
          context.output.warning(sentence);
        const question = `Cancel operation ${id} and revert what it did, as far as possible?`;
        await context.output.confirm(question, options);
        await context.client.operations.undo(id);
        await showOperation(context, await followOperation(context, id));
      }),
    );
};

/** `spool operations …` */
export const addOperations = (program: Command): void => {
  const operations = program
    .command('operations')
    .alias('operation')
    .description('Show and control bulk operations');
  addReadCommands(operations);
  addControlCommands(operations);
};

/** The options of a command that starts an operation. */
export interface RunOptions extends ConfirmOptions, FollowOptions {
  readonly all?: true;
  readonly rate?: number;
  readonly canary?: number;
  readonly reason?: string;
  readonly dryRun?: true;
  /** False with `--no-wait`. */
  readonly wait: boolean;
}

/** Adds the options that every operation has. */
export const withRunOptions = (command: Command): Command =>
  command
    .option('--rate <number>', 'change at most this many tasks or threads per second', wholeNumberArgument)
    .option('--reason <text>', 'the reason, which everybody can read')
    .option('--dry-run', 'print what would be done, and do nothing')
    .option('--no-wait', 'exit when the operation has started, without waiting for its end')
    .option('-y, --yes', 'do not ask for confirmation');

/** Adds the options of an operation that runs dead tasks again. */
export const withVerifyOptions = (command: Command): Command =>
  command
    .option(
      '--canary <number>',
      'restart this many tasks first, and the rest only if all of those complete',
      wholeNumberArgument,
    )
    .option('--verify', 'wait until every restarted task has completed or failed again');

/** Warns of a restart or a retry that passes a dead task of its thread. */
export const warnOfEarlierDead = (
  { output }: CommandContext,
  { action, earlierDead }: OperationPreview,
): void => {
  if (earlierDead === undefined) return;
  const { threadCount, sample } = earlierDead;
  const tasks = sample.map(({ id, threadId }) => `task ${id} of ${threadId}`).join(', ');
  output.warning(
    `In ${formatCounted(threadCount, 'thread')}, an earlier task stays dead: ${tasks}${threadCount > sample.length ? ', …' : ''}. ` +
      (action === 'restart'
        ? 'To restart the dead tasks of a thread in their order, use spool dead restart --thread ID.'
        : 'To keep the order, pause the queue, restart its dead tasks, retry, and then resume it.'),
  );
};

/** Previews an operation, asks for confirmation, creates it and follows it. Subjects that come after the preview stay out. */
export const runOperation = async (
  context: CommandContext,
  request: NewOperation,
  options: RunOptions,
): Promise<void> => {
  const { client, output } = context;
  const { action, filter } = request;
  const { subject, isFinal } = actionTraits[action];
  const doing = action === 'retry-now' ? 'retry' : action;
  if (Object.keys(filter).length === 0 && options.all !== true)
    throw usageError(
      `Say which ${subject}s to ${doing}: ${subject === 'dead task' ? 'ids, ' : ''}a filter such as --queue, or --all.`,
    );
  const preview = await client.operations.preview(request, { limit: 1 });
  const { eligible, queues, takenAt } = preview;
  const byQueue = queues.map(({ queue, count }) => `${count} of ${queue}`).join(', ');
  const subjects = `${formatCounted(eligible, subject)}${byQueue === '' ? '' : ` (${byQueue})`}`;
  for (const { code, count } of preview.notEligible) output.note(`${count} left out: ${code}`);
  warnOfEarlierDead(context, preview);
  warnOfSideEffects(output, preview);
  if (options.dryRun === true) return await output.result(preview, `This would ${doing} ${subjects}.`);
  // An erasure without tasks still removes the quoted errors of tasks that are no longer retained.
  if (eligible === 0 && action !== 'erase') return await output.result(preview, 'There are none.');
  const verb = doing.charAt(0).toUpperCase() + doing.slice(1);
  await context.output.confirm(`${verb}${isFinal === true ? ' for good' : ''} ${subjects}?`, options);
  const operation = await client.operations.create({
    ...request,
    filter: { to: takenAt, ...filter },
    ratePerSecond: options.rate,
    canary: options.canary,
    reason: options.reason,
  });
  const { id } = operation;
  output.terminal.ending.describe = () => `Operation ${id} has started: spool operations show ${id}`;
  if (!options.wait)
    return await output.result(operation, `Operation ${id} has started: spool operations show ${id}`);
  await printOutcome(context, await followOperation(context, id, options));
};

/** The options of filters, by their names in the REST API. */
const filterOptions = {
  ids: new Option('--ids <ids...>', 'only these tasks, 1,000 at most'),
  queue: new Option('-q, --queue <queue>', 'only in this queue'),
  threadId: new Option('--thread <id>', 'only in this thread'),
  type: new Option('--type <type>', 'only tasks of this type'),
  tag: new Option('--tag <tag>', 'only tasks with this tag'),
  joinId: new Option('--join <id>', 'only tasks of this join'),
  phase: new Option('--phase <phase>', 'in this phase').choices(taskPhase.options),
  priority: new Option('--priority <number>', 'only tasks with this priority').argParser(wholeNumberArgument),
  limitKey: new Option('--limit-key <key>', 'only tasks with this limit key'),
  group: new Option('--group <group>', 'only in this error group (see spool dead groups)'),
  from: new Option('--from <time>', 'only those that entered their state at this time or later').argParser(
    timeArgument,
  ),
  to: new Option('--to <time>', 'only those that entered their state before this time').argParser(
    timeArgument,
  ),
};

/** Tasks in every state have only the time of their enqueue in common. */
const enqueueTimeOptions = {
  from: new Option('--from <time>', 'only tasks that were enqueued at this time or later').argParser(
    timeArgument,
  ),
  to: new Option('--to <time>', 'only tasks that were enqueued before this time').argParser(timeArgument),
};

/** The options of the values that actions set, by their names in the REST API. */
const parameterOptions = {
  scheduledAt: new Option('--at <time>', 'the new time').argParser(timeArgument).makeOptionMandatory(),
  priority: new Option('--to-priority <number>', '0 (most urgent) to 9')
    .argParser(wholeNumberArgument)
    .makeOptionMandatory(),
  toQueue: new Option('--to-queue <queue>', 'the new queue').makeOptionMandatory(),
  until: new Option('--until <time>', 'the time at which the holds end automatically').argParser(
    timeArgument,
  ),
};

/** The given values of options, by their names in the REST API. The service validates them. */
const valuesOf = (command: Command, options: Readonly<Record<string, Option>>): object =>
  Object.fromEntries(
    Object.entries(options)
      .map(([name, option]): [string, unknown] => [name, command.getOptionValue(option.attributeName())])
      .filter(([, value]) => value !== undefined),
  );

const addAction = (bulk: Command, action: OperationAction, description: string): void => {
  const { subject, parameter, awaitsEnds } = actionTraits[action];
  const command = subcommand(bulk, action, description);
  if (parameter !== undefined) command.addOption(parameterOptions[parameter]);
  for (const [name, option] of Object.entries({
    ...filterOptions,
    ...(subject === 'task' && enqueueTimeOptions),
  }))
    if (filterNames[subject].includes(name)) command.addOption(option);
  if (awaitsEnds === true) withVerifyOptions(command);
  withRunOptions(command.option('--all', `all ${subject}s, without a filter`)).action(
    withContext((context, options: RunOptions) => {
      const filter = valuesOf(command, filterOptions);
      return runOperation(context, { action, filter, ...valuesOf(command, parameterOptions) }, options);
    }),
  );
};

/** `spool bulk …` */
export const addBulk = (program: Command): void => {
  const bulk = subcommand(program, 'bulk', 'Change all tasks or threads that match a filter').addHelpText(
    'after',
    '\nExamples:\n  spool bulk cancel --queue mail --type newsletter\n  spool bulk move --queue mail --to-queue mail-slow --rate 200',
  );
  addAction(bulk, 'cancel', 'Cancel ENQUEUED tasks; they can be restored');
  addAction(bulk, 'restore', 'Put cancelled tasks back in their queues, in their old positions');
  addAction(bulk, 'purge', 'Delete ENQUEUED tasks permanently');
  addAction(
    bulk,
    'erase',
    'Delete tasks in every state permanently, with their restarts and forwarded copies',
  );
  addAction(bulk, 'reschedule', 'Change the scheduled time of ENQUEUED tasks');
  addAction(
    bulk,
    'retry-now',
    'End the backoff of failed tasks, so that they are retried now, in the order in which they first ran',
  );
  addAction(bulk, 'prioritize', 'Give ENQUEUED tasks another priority');
  addAction(bulk, 'move', 'Move ENQUEUED tasks to another queue; threads keep their order');
  addAction(bulk, 'hold', 'Hold the threads of the tasks that match the filter; needs --reason');
  addAction(bulk, 'release', 'Release held threads, except threads that are held because a task died');
  addAction(bulk, 'retry', 'Release threads that are held because a task died, and run the dead tasks first');
  addAction(bulk, 'skip', 'Release threads that are held because a task died, and keep the dead tasks');
  addAction(bulk, 'drop', 'Release threads that are held because a task died, and delete the dead tasks');
};

/** `spool queues purge` */
export const addPurge = (queues: Command): void => {
  withRunOptions(
    subcommand(
      queues,
      'purge <queue>',
      'Delete the ENQUEUED tasks of a queue permanently; tasks that arrive later stay',
    ),
  ).action(
    withContext((context, queue: string, options: RunOptions) =>
      runOperation(context, { action: 'purge', filter: { queue } }, options),
    ),
  );
};
