import { setTimeout as wait } from 'node:timers/promises';
import {
  changedCounts,
  counted,
  currentPhrases,
  describeAllClear,
  describeCaller,
  describePassing,
  describeUndoEffects,
  passingTasksOf,
  reasonOfWait,
  type Operation,
  operationAction,
  type OperationAction,
  type OperationAfterCommand,
  type OperationDetail,
  operationOutcome,
  type OperationOutcome,
  type OperationState,
  operationState,
  type OperationTask,
  type PassingTasks,
  type RepeatedFailure,
  traitsOf,
  unitOf,
} from '@spool/contracts';
import { Option, type Command } from 'commander';
import { listCommand, printList, subcommand, type PagingOptions } from '../../arguments.js';
import { withContext, type CommandContext } from '../../context.js';
import { CommandError, endedEarly, exitCodes, usageError } from '../../errors.js';
import {
  formatError,
  formatTime,
  ProgressBar,
  truncate,
  type Column,
  type ConfirmOptions,
} from '../../terminal.js';
import { describeWait, readCanaryWaits } from './canary-waits.js';
import {
  describeCause,
  describeDelayedCanary,
  describeGoingOn,
  describePause,
  describePausedKeys,
  printGroups,
  printRetrying,
} from './operation-groups.js';
import { keyColumn } from '../tasks/tasks.js';
import { noteOtherDead } from './other-dead.js';
import { ifReadable } from './side-effects.js';

/** A filter of a later release can have any JSON. */
const describeFilterValue = (name: string, value: unknown): string => {
  if (name === 'ids' && Array.isArray(value)) return counted(value.length, 'id');
  return typeof value === 'string' ? value : JSON.stringify(value);
};

const describeFilter = (filter: Operation['filter']): string =>
  Object.entries(filter)
    .map(([name, value]) => `${name}=${describeFilterValue(name, value)}`)
    .join(' ');

/** Only the last column may be long: any other one pads every row to its longest text. */
const textColumns = 24;

const operationColumns: readonly Column<Operation>[] = [
  { title: 'ID', value: ({ id }) => id, align: 'right' },
  { title: 'ACTION', value: ({ action }) => action },
  { title: 'STATE', value: ({ state, undo }) => (undo === null ? state : `${state}, undo ${undo}`) },
  { title: 'DONE', value: ({ done, total }) => `${done}/${total}`, align: 'right' },
  { title: 'FAILED', value: ({ failed }) => failed, align: 'right' },
  { title: 'RESULT', value: (operation) => describeCurrent(operation) ?? describeFirstEnds(operation) },
  { title: 'QUEUES', value: ({ queues }) => truncate(queues.join(','), textColumns) },
  {
    title: 'FIRST ERROR',
    value: ({ firstError }) =>
      firstError &&
      truncate(formatError(firstError.type, firstError.headline ?? firstError.message), textColumns),
  },
  { title: 'CREATED', value: ({ createdAt }) => formatTime(createdAt) },
  { title: 'BY', value: ({ createdBy, createdByName }) => describeCaller(createdBy, createdByName) },
  { title: 'FILTER', value: ({ filter }) => describeFilter(filter) },
];

const operationTaskColumns: readonly Column<OperationTask>[] = [
  { title: 'PLACE', value: ({ place }) => place, align: 'right' },
  { title: 'TASK', value: ({ id }) => id, align: 'right' },
  { title: 'QUEUE', value: ({ queue }) => queue },
  { title: 'THREAD', value: ({ threadId }) => threadId },
  keyColumn,
  { title: 'OUTCOME', value: ({ outcome, code }) => (code === null ? outcome : `${outcome}: ${code}`) },
  { title: 'NEW ID', value: ({ newId }) => newId, align: 'right' },
  { title: 'GROUP', value: ({ newGroup, group }) => newGroup ?? group },
];

const repeatedFailureColumns: readonly Column<RepeatedFailure>[] = [
  { title: 'FAILED AGAIN', value: ({ count }) => count, align: 'right' },
  { title: 'NEW ERROR', value: ({ isNew }) => (isNew ? 'yes' : '') },
  { title: 'GROUP', value: ({ group }) => group },
  { title: 'ERROR', value: (failure) => describeCause(failure, failure.count), mayMoveBelow: true },
  { title: 'SAMPLE', value: ({ sampleTaskId }) => sampleTaskId, align: 'right' },
];

/** What has become of the tasks of a restart, also through later restarts. */
const describeCurrent = ({ current }: Operation): string | null => {
  if (current === undefined) return null;
  const { pending } = current;
  const phrases = currentPhrases(current);
  if (pending > 0) phrases.push(`${pending.toLocaleString('en')} not restarted yet`);
  return phrases.join(', ');
};

/** A list does not follow the tasks of a restart in which many died again. */
const describeFirstEnds = ({
  action,
  undo,
  undone,
  verified: { passed, failedAgain },
}: Operation): string | null => {
  const ends =
    traitsOf(action).awaitsEnds === true ? [`at first ${passed} completed, ${failedAgain} failed again`] : [];
  return [...ends, ...(undo === null ? [] : [`${undone} undone`])].join(', ') || null;
};

const delaysOf = (operation: OperationDetail): string[] => [
  ...describePausedKeys(operation),
  ...describeDelayedCanary(operation),
];

const showOperation = async (context: CommandContext, operation: OperationDetail): Promise<void> => {
  const { output } = context;
  if (output.isJson) return await output.document(operation);
  const { verified, failures, failedAgain } = operation;
  const isRestart = traitsOf(operation.action).awaitsEnds === true;
  const allClear = describeAllClear(operation);
  const atFirst = changedCounts(operation) === null ? '' : ' at first';
  await output.details([
    ['operation', operation.id],
    ['action', operation.action],
    ['to', operation.scheduledAt ?? operation.priority ?? operation.toQueue ?? null],
    ['state', operation.state],
    ['now', describeCurrent(operation)],
    ...(allClear === null ? [] : [['left to do', allClear] as const]),
    ['undo', operation.undo],
    ['filter', describeFilter(operation.filter)],
    ['first', operation.first ?? null],
    ['reason', operation.reason],
    ['tasks', operation.total],
    ['  done', operation.done],
    ['  failed', operation.failed],
    ['  undone', operation.undone],
    ['passed', isRestart ? `${verified.passed}${atFirst}` : null],
    ['failed again', isRestart ? `${verified.failedAgain}${atFirst}` : null],
    ['deleted since', isRestart ? verified.deleted : null],
    ['still to end', isRestart ? verified.waiting : null],
    ['rate', operation.ratePerSecond === null ? null : `${operation.ratePerSecond} a second`],
    ['canary', operation.canary],
    ...(operation.canaryPerGroup === undefined
      ? []
      : [['canary per group', operation.canaryPerGroup] as const]),
    [
      'created',
      `${formatTime(operation.createdAt)} by ${describeCaller(operation.createdBy, operation.createdByName)}`,
    ],
    ['finished', formatTime(operation.finishedAt)],
    ['verified', formatTime(operation.verifiedAt)],
    ...failures.map(({ code, count }) => [code, count] as const),
  ]);
  await printGroups(context, operation);
  await printRetrying(context, operation);
  for (const one of await readCanaryWaits(context, operation)) output.note(describeWait(one));
  for (const sentence of delaysOf(operation)) output.note(sentence);
  noteOtherDead(context, operation);
  if (failedAgain.length === 0 || operation.current?.completed === operation.total) return;
  await output.line('');
  await output.table(repeatedFailureColumns, failedAgain);
};

/** Prints the outcome of an operation. Throws a CommandError if it was cancelled or has failures. */
export const printOutcome = async (context: CommandContext, operation: OperationDetail): Promise<void> => {
  const { id, action, done, failed, state, verified } = operation;
  const verb = traitsOf(action).done;
  const { passed, failedAgain } = verified;
  const since = passed + failedAgain === 0 ? '' : `, ${passed} passed and ${failedAgain} failed again since`;
  const not = failed === 0 ? '' : `, ${failed} not`;
  const now = changedCounts(operation) === null ? '' : ` Now: ${describeCurrent(operation)}.`;
  const sentence = `Operation ${id}: ${counted(done, unitOf(action))} ${verb}${since}${not}.${now}`;
  await context.output.result(operation, sentence);
  await printGroups(context, operation);
  noteOtherDead(context, operation);
  if (state === 'cancelled') throw new CommandError(`Operation ${id} was cancelled.`, exitCodes.refused);
  if (failed === 0) return;
  const message = `${counted(failed, unitOf(action))} could not be ${verb}: spool operations tasks ${id} --outcome failed`;
  throw new CommandError(message, exitCodes.refused);
};

/** The option of commands that follow an operation. */
export interface FollowOptions {
  /** Follows it until every restarted task has an outcome. */
  readonly verify?: true;
}

const pollIntervalMs = 300;
/** Most canaries end within this time, and need no explanation. */
const explainIntervalMs = 5_000;

const hasEnded = (operation: OperationDetail, { verify }: FollowOptions): boolean =>
  operation.finishedAt !== null &&
  operation.undo !== 'running' &&
  (verify !== true || operation.verifiedAt !== null);

const progressOf = ({ action, state, total, done, failed, undone, verified }: OperationDetail) => {
  const { passed, failedAgain } = verified;
  const since = passed + failedAgain === 0 ? '' : `, ${passed} passed, ${failedAgain} failed again`;
  const text = `${state}: ${done.toLocaleString('en')} of ${counted(total, unitOf(action))}${since}`;
  return { done: done + failed + undone, total, text };
};

/**
 * Shows an operation's progress until it has ended, and returns it. Throws a CommandError after Ctrl-C, which does not
 * stop the operation, and if the operation is paused.
 */
export const followOperation = async (
  context: CommandContext,
  id: string,
  options: FollowOptions = {},
): Promise<OperationDetail> => {
  const { client, output, signal } = context;
  const bar = new ProgressBar(output.terminal.stderr);
  const said = new Set<string>();
  const sayOnce = (sentence: string, key = sentence): void => {
    if (said.has(key)) return;
    bar.clear();
    output.note(sentence);
    said.add(key);
  };
  let explainedAtMs = performance.now();
  const continues = `Operation ${id} continues. Show it: spool operations show ${id}; stop it: spool operations cancel ${id}`;
  output.terminal.ending.describe = () => `Show its state: spool operations show ${id}`;
  try {
    for (;;) {
      const operation = await client.operations.get(id, { signal });
      if (hasEnded(operation, options)) return operation;
      if (operation.state === 'paused') {
        bar.clear();
        await printGroups(context, operation);
        noteOtherDead(context, operation);
        throw new CommandError(describePause(operation), exitCodes.refused);
      }
      for (const sentence of delaysOf(operation)) sayOnce(sentence);
      if (performance.now() - explainedAtMs >= explainIntervalMs) {
        for (const one of await readCanaryWaits(context, operation))
          sayOnce(describeWait(one), reasonOfWait(one));
        explainedAtMs = performance.now();
      }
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

interface ResumeOptions {
  readonly group?: string;
  readonly anyway?: true;
  readonly deadFirst?: true;
}

/** Prints the result of a command. `done` is the sentence for a command that has changed the operation. */
const printCommand = (
  { output }: CommandContext,
  operation: OperationAfterCommand,
  done: string,
): Promise<void> => {
  const { id, state, isUnchanged } = operation;
  const status = state === 'canary' ? 'still waits for its canary tasks' : `was already ${state}`;
  return output.result(
    operation,
    isUnchanged === true ? `Nothing changed: operation ${id} ${status}.` : done,
  );
};

const resumeGroup = async (
  context: CommandContext,
  id: string,
  group: string,
  { anyway, deadFirst }: ResumeOptions,
) => {
  const restart = anyway === true ? 'rest' : 'canary';
  const trying = deadFirst === true ? 'tries the dead canary tasks' : 'tries more tasks';
  const doing = anyway === true ? 'restarts the rest' : trying;
  const operation = await context.client.operations.resumeGroup(id, group, { restart, deadFirst });
  await printCommand(context, operation, `Operation ${id} ${doing} of the group ${group}.`);
  return operation;
};

const resumeWhole = async (context: CommandContext, id: string, { anyway }: ResumeOptions) => {
  const operation = await context.client.operations.resume(id, { anyway });
  await printCommand(context, operation, `Operation ${id} is resumed.`);
  return operation;
};

/** The tasks that a resume lets overtake canary tasks. Any resume ends the canary of a whole restart. */
const passingAfter = (operation: OperationDetail, { group, anyway }: ResumeOptions): PassingTasks => {
  if (operation.groups !== undefined && anyway !== true) return {};
  if (group === undefined) return passingTasksOf(operation);
  return operation.groups?.find((one) => one.group === group) ?? {};
};

const resume = async (context: CommandContext, id: string, options: ResumeOptions): Promise<void> => {
  const { client, output } = context;
  const { group, anyway, deadFirst } = options;
  if (deadFirst === true && (group === undefined || anyway === true))
    throw usageError('--dead-first needs --group, and excludes --anyway.');
  const before = await ifReadable(client.operations.get(id));
  const { isUnchanged, state } = await (group === undefined
    ? resumeWhole(context, id, options)
    : resumeGroup(context, id, group, options));
  if (isUnchanged !== true) {
    const passing = before === null ? null : describePassing(passingAfter(before, options));
    if (passing !== null) output.warning(passing);
    return;
  }
  if (state === 'canary') output.note(describeGoingOn(id));
  const paused = state === 'paused' ? await ifReadable(client.operations.get(id)) : null;
  if (paused !== null) for (const line of describePause(paused).split('\n')) output.note(line);
};

const addControlCommands = (operations: Command): void => {
  subcommand(operations, 'pause <id>', 'Pause a bulk operation').action(
    withContext(async (context, id: string) =>
      printCommand(context, await context.client.operations.pause(id), `Operation ${id} is paused.`),
    ),
  );
  subcommand(
    operations,
    'resume <id>',
    'Resume a paused bulk operation, even if its trial run (canary) failed',
  )
    .option('--group <group>', 'after --canary-per-group: try more tasks of this stopped error group')
    .option('--dead-first', 'with --group: restart the canary tasks that died, and then the rest in order')
    .option('--anyway', 'do not wait for canary tasks; with --group: restart the rest of that group')
    .action(withContext(resume));
  subcommand(operations, 'cancel <id>', 'Cancel a bulk operation, and keep the changes that it has made')
    .option('-y, --yes', 'do not ask for confirmation')
    .action(
      withContext(async (context, id: string, options: ConfirmOptions) => {
        const { client, output } = context;
        await output.confirm(`Cancel operation ${id}? The changes that it has made are kept.`, options);
        await printCommand(context, await client.operations.cancel(id), `Operation ${id} is cancelled.`);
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
        const after = await followOperation(context, id);
        await showOperation(context, after);
        if (
          after.undone === operation?.undone &&
          after.state === operation.state &&
          after.canaryRestarts === undefined
        )
          context.output.note('Nothing changed: the operation had nothing left that could be reverted.');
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
