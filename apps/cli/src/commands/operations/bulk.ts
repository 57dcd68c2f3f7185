import { actionTraits, filterNames, taskPhase, type OperationAction } from '@spool/contracts';
import { Option, type Command } from 'commander';
import { subcommand, timeArgument, wholeNumberArgument } from '../../arguments.js';
import { withContext } from '../../context.js';
import { runOperation, withRunOptions, withVerifyOptions, type RunOptions } from './run-operation.js';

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
