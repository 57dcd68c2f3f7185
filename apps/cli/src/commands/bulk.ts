import type { NewOperation } from '@spool/client';
import { actionTraits, filterNames, type OperationAction, taskPhase } from '@spool/contracts';
import { type Command, Option } from 'commander';
import { subcommand, timeArgument, wholeNumberArgument } from '../arguments.js';
import { withContext, type CommandContext } from '../context.js';
import { usageError } from '../errors.js';
import { formatCount, type ConfirmOptions } from '../terminal.js';
import { followOperation, printOutcome, type FollowOptions } from './operations.js';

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
    .option('--rate <number>', 'at most so many a second', wholeNumberArgument)
    .option('--reason <text>', 'the reason, which everybody can read')
    .option('--dry-run', 'print what would be done, and do nothing')
    .option('--no-wait', 'do not follow the operation')
    .option('-y, --yes', 'do not ask');

/** Adds the options of an operation that runs dead tasks again. */
export const withVerifyOptions = (command: Command): Command =>
  command
    .option('--canary <number>', 'so many first; the others if all of these passed', wholeNumberArgument)
    .option('--verify', 'follow until every restarted task has completed or failed again');

/** Previews an operation, asks for confirmation, creates it and follows it. Subjects that come after the preview stay out. */
export const runOperation = async (
  context: CommandContext,
  request: NewOperation,
  options: RunOptions,
): Promise<void> => {
  const { client, output } = context;
  const { action, filter } = request;
  const { subject, isFinal } = actionTraits[action];
  if (Object.keys(filter).length === 0 && options.all !== true)
    throw usageError(`Say which ${subject}s to ${action}: ids, a filter such as --queue, or --all.`);
  const preview = await client.operations.preview(request, { limit: 1 });
  const { eligible, queues, takenAt } = preview;
  const byQueue = queues.map(({ queue, count }) => `${count} of ${queue}`).join(', ');
  const subjects = `${formatCount(eligible, subject)}${byQueue === '' ? '' : ` (${byQueue})`}`;
  for (const { code, count } of preview.notEligible) output.note(`${count} left out: ${code}`);
  if (options.dryRun === true) return await output.result(preview, `This would ${action} ${subjects}.`);
  if (eligible === 0) return await output.result(preview, 'There are none.');
  const verb = action.charAt(0).toUpperCase() + action.slice(1);
  await context.output.confirm(`${verb}${isFinal === true ? ' for good' : ''} ${subjects}?`, options);
  const operation = await client.operations.create({
    ...request,
    filter: { to: takenAt, ...filter },
    ratePerSecond: options.rate,
    canary: options.canary,
    reason: options.reason,
  });
  const { id } = operation;
  if (!options.wait)
    return await output.result(operation, `Operation ${id} has started: spool operations show ${id}`);
  await printOutcome(context, await followOperation(context, id, options));
};

/** The options of filters, by their names in the REST API. */
const filterOptions = {
  ids: new Option('--ids <ids...>', 'only these tasks, 1,000 at most'),
  queue: new Option('-q, --queue <queue>', 'of this queue'),
  threadId: new Option('--thread <id>', 'of this thread'),
  type: new Option('--type <type>', 'of this type'),
  tag: new Option('--tag <tag>', 'with this tag'),
  phase: new Option('--phase <phase>', 'in this phase').choices(taskPhase.options),
  priority: new Option('--priority <number>', 'of this priority').argParser(wholeNumberArgument),
  limitKey: new Option('--limit-key <key>', 'of this limit key'),
  group: new Option('--group <group>', 'of this error group: spool dead groups'),
  from: new Option('--from <time>', 'in their state since this time or later').argParser(timeArgument),
  to: new Option('--to <time>', 'in their state since before this time').argParser(timeArgument),
};

/** The options of the values that actions set, by their names in the REST API. */
const parameterOptions = {
  scheduledAt: new Option('--at <time>', 'the new time').argParser(timeArgument).makeOptionMandatory(),
  priority: new Option('--to-priority <number>', '0 (most urgent) to 9')
    .argParser(wholeNumberArgument)
    .makeOptionMandatory(),
  toQueue: new Option('--to-queue <queue>', 'the new queue').makeOptionMandatory(),
  until: new Option('--until <time>', 'when the holds end by themselves').argParser(timeArgument),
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
  for (const [name, option] of Object.entries(filterOptions))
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
  const bulk = subcommand(
    program,
    'bulk',
    'Change all live tasks or threads that match a filter',
  ).addHelpText(
    'after',
    '\nExamples:\n  spool bulk cancel --queue mail --type newsletter\n  spool bulk move --queue mail --to-queue mail-slow --rate 200',
  );
  addAction(bulk, 'cancel', 'Cancel ENQUEUED tasks; they can be restored');
  addAction(bulk, 'restore', 'Return cancelled tasks to their places');
  addAction(bulk, 'purge', 'Delete ENQUEUED tasks for good');
  addAction(bulk, 'reschedule', 'Give ENQUEUED tasks another time');
  addAction(bulk, 'prioritize', 'Give ENQUEUED tasks another priority');
  addAction(bulk, 'move', 'Move ENQUEUED tasks to another queue; threads keep their order');
  addAction(bulk, 'hold', 'Hold the threads of the live tasks that match; needs --reason');
  addAction(bulk, 'release', 'Release held threads, except those that a death holds');
  addAction(bulk, 'retry', 'Run the dead tasks that hold threads again, in front');
  addAction(bulk, 'skip', 'Release threads that a death holds; the dead tasks stay in the DLQ');
  addAction(bulk, 'drop', 'Release threads that a death holds, and delete the dead tasks for good');
};

/** `spool queues purge` */
export const addPurge = (queues: Command): void => {
  withRunOptions(
    subcommand(queues, 'purge <queue>', 'Delete the ENQUEUED tasks of a queue for good; later arrivals stay'),
  ).action(
    withContext((context, queue: string, options: RunOptions) =>
      runOperation(context, { action: 'purge', filter: { queue } }, options),
    ),
  );
};
