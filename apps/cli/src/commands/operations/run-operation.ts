import type { NewOperation } from '@spool/client';
import {
  actionTraits,
  asPreviewed,
  counted,
  coversEverything,
  createConfirmed,
  describeExcess,
  describePending,
  describePreviewedKeys,
  describeRanPast,
  describeReturning,
  limits,
  needsTypedCount,
  previewPageOf,
  selectionTimeoutMs,
  type Operation,
  type OperationAction,
  type OperationPreview,
} from '@spool/contracts';
import type { Command } from 'commander';
import { wholeNumberArgument } from '../../arguments.js';
import type { CommandContext } from '../../context.js';
import { CommandError, exitCodes, usageError } from '../../errors.js';
import { maxNamedQueues, type ConfirmOptions } from '../../terminal.js';
import { describeGroup } from './operation-groups.js';
import { followOperation, printOutcome, type FollowOptions } from './operations.js';
import { warnOfSideEffects } from './side-effects.js';

/** The options of a command that starts an operation. */
export interface RunOptions extends ConfirmOptions, FollowOptions {
  readonly all?: true;
  readonly rate?: number;
  readonly canary?: number;
  readonly canaryPerGroup?: number;
  readonly reason?: string;
  readonly maxCount?: number;
  readonly dryRun?: true;
  /** False with `--no-wait`. */
  readonly wait: boolean;
}

/** Adds the options that every operation has. */
export const withRunOptions = (command: Command): Command =>
  command
    .option('--rate <number>', 'change at most this many tasks or threads per second', wholeNumberArgument)
    .option('--reason <text>', 'the reason, which everybody can read')
    .option(
      '--max-count <number>',
      'do nothing if the filter selects more than this many',
      wholeNumberArgument,
    )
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
    `In ${counted(threadCount, 'thread')}, an earlier task stays dead: ${tasks}${threadCount > sample.length ? ', …' : ''}. ` +
      (action === 'restart'
        ? 'To restart the dead tasks of a thread in their order, use spool dead restart --thread ID.'
        : 'To keep the order, pause the queue, restart its dead tasks, retry, and then resume it.'),
  );
};

/** For a restart that asks no question, which would otherwise say this. */
export const warnOfRanPast = ({ output }: CommandContext, preview: OperationPreview): void => {
  const warning = describeRanPast(preview);
  if (warning !== null) output.warning(warning);
};

/** A hold outlasts the deletion of its dead task, which then cannot be retried. */
export const warnOfHolds = ({ output }: CommandContext, { heldThreads }: OperationPreview): void => {
  if (heldThreads === undefined) return;
  const { count, waiting, sample } = heldThreads;
  const names = `${sample.map(({ threadId }) => threadId).join(', ')}${count > sample.length ? ', …' : ''}`;
  output.warning(
    `${counted(count, 'thread')} (${names}) with ${counted(waiting, 'waiting task')} will stay held. ` +
      'To delete a dead task and release its thread, use spool bulk drop.',
  );
};

export const warnOfPending = (
  { output }: CommandContext,
  { pendingIn = [] }: Pick<Operation, 'pendingIn'>,
): void => {
  for (const other of pendingIn)
    output.warning(`Matching tasks wait for their turn in ${describePending(other)}.`);
};

/** The queues that the text of a preview names: all of them, or else those with the most subjects. */
const namedQueuesOf = ({ queues }: OperationPreview): OperationPreview['queues'] =>
  queues.length <= maxNamedQueues
    ? queues
    : queues.toSorted((left, right) => right.count - left.count).slice(0, maxNamedQueues);

const describeQueues = (preview: OperationPreview): string => {
  const named = namedQueuesOf(preview);
  const others = preview.queues.filter((one) => !named.includes(one));
  const inOthers = others.reduce((sum, { count }) => sum + count, 0);
  return [
    ...named.map(({ queue, count }) => `${count} of ${queue}`),
    ...(others.length === 0 ? [] : [`${inOthers} of ${counted(others.length, 'more queue')}`]),
  ].join(', ');
};

const noteGroups = ({ output }: CommandContext, preview: OperationPreview): void => {
  const { groups = [], groupCount = groups.length, queues } = preview;
  if (groups.length < 2) return;
  const named = new Set(namedQueuesOf(preview).map(({ queue }) => queue));
  const shown = named.size === queues.length ? groups : groups.filter(({ queue }) => named.has(queue));
  for (const group of shown) output.note(describeGroup(group));
  if (shown.length < groupCount)
    output.note(`Not shown: ${counted(groupCount - shown.length, 'error group')}. See spool dead groups.`);
};

export const checkMaxCount = (action: OperationAction, count: number, { maxCount }: RunOptions): void => {
  if (maxCount !== undefined && count > maxCount)
    throw new CommandError(describeExcess(action, maxCount), exitCodes.refused);
};

/**
 * With `--yes` nobody has confirmed a count, so `--max-count` is the bound. Without that option, the preview still bounds
 * what cannot be undone. An erasure is the exception, because it must also remove the copies that are made meanwhile. If
 * its filter names nothing, the highest bound tells Spool that every task is meant.
 */
const maxCountOf = (
  { action, filter }: NewOperation,
  eligible: number,
  { maxCount }: RunOptions,
): number | undefined => {
  if (maxCount !== undefined || actionTraits[action].isFinal !== true) return maxCount;
  if (action !== 'erase') return eligible;
  return Object.keys(filter).every((name) => name === 'to') ? limits.operationTasks : undefined;
};

const createAsPreviewed = async (
  { client }: CommandContext,
  request: NewOperation,
  preview: OperationPreview,
  options: RunOptions,
): Promise<Operation> => {
  const operation = await createConfirmed(client.operations, {
    ...asPreviewed(request, preview),
    ...(options.yes === true && {
      maxCount: maxCountOf(request, preview.eligible, options),
      previewedAt: undefined,
      lastId: undefined,
    }),
    ratePerSecond: options.rate,
    canary: options.canary,
    canaryPerGroup: options.canaryPerGroup,
    reason: options.reason,
  });
  if (typeof operation === 'string') throw new CommandError(operation, exitCodes.refused);
  return operation;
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
  const preview = await client.operations.preview(request, previewPageOf(action), {
    timeoutMs: selectionTimeoutMs,
    signal: context.signal,
  });
  const { eligible } = preview;
  const byQueue = describeQueues(preview);
  const subjects = `${counted(eligible, subject)}${byQueue === '' ? '' : ` (${byQueue})`}`;
  noteGroups(context, preview);
  const keys = describePreviewedKeys(preview);
  if (keys !== null) output.note(keys);
  for (const { code, count } of preview.notEligible)
    output.note(
      `${count} left out: ${code}${code === 'superseded' ? ' by newer tasks. To run one anyway, name its id.' : ''}`,
    );
  warnOfHolds(context, preview);
  warnOfPending(context, preview);
  warnOfEarlierDead(context, preview);
  warnOfSideEffects(output, preview);
  const caveat = [describeReturning(preview), describeRanPast(preview)]
    .map((sentences) => (sentences === null ? '' : ` ${sentences}`))
    .join('');
  if (options.dryRun === true)
    return await output.result(preview, `This would ${doing} ${subjects}.${caveat}`);
  // An erasure without tasks still removes the quoted errors of tasks that are no longer retained.
  if (eligible === 0 && action !== 'erase') return await output.result(preview, 'There are none.');
  const verb = doing.charAt(0).toUpperCase() + doing.slice(1);
  checkMaxCount(action, eligible, options);
  const reach =
    coversEverything(filter) && request.first === undefined
      ? ` That is every ${subject} in all of your queues.`
      : '';
  const question = `${verb}${isFinal === true ? ' for good' : ''} ${subjects}?${reach}${caveat}`;
  if (options.yes === true) warnOfRanPast(context, preview);
  await output.confirm(question, options, needsTypedCount(request, eligible) ? eligible : undefined);
  const operation = await createAsPreviewed(context, request, preview, options);
  if (operation.total < eligible) warnOfPending(context, operation);
  const { id } = operation;
  output.terminal.ending.describe = () => `Operation ${id} has started: spool operations show ${id}`;
  if (!options.wait)
    return await output.result(operation, `Operation ${id} has started: spool operations show ${id}`);
  await printOutcome(context, await followOperation(context, id, options));
};
