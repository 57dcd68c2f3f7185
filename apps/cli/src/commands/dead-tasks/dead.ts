import { type NewOperation, SpoolProblem } from '@spool/client';
import {
  counted,
  type DeadTask,
  type DeadTaskGroup,
  type DeadTaskGroupQuery,
  deadTaskGroupSort,
  deadTaskGroupStatus,
  exportFormat,
  needsTypedCount,
  hasUnknownKey,
  parseFilter,
  previewPageOf,
  withFixedAges,
} from '@spool/contracts';
import { type Command, Option, InvalidArgumentError } from 'commander';
import {
  exactNumbersOption,
  jsonArgument,
  listCommand,
  type PagingOptions,
  printList,
  reasonOf,
  subcommand,
  timeArgument,
  wholeNumberArgument,
  withKeptNumbers,
} from '../../arguments.js';
import { type CommandContext, withContext } from '../../context.js';
import { usageError } from '../../errors.js';
import {
  everyNumber,
  exactNumbersIn,
  type KeepsNumber,
  noNumber,
  type NumberOptions,
  numbersKeptBy,
} from '../../exact-numbers.js';
import type { ExportOptions } from '../../exports.js';
import { RepeatableOption } from '../../option-checks.js';
import { RelativeArgument } from '../../server-time.js';
import { type Column, formatTime, truncate } from '../../terminal.js';
import { formatCause } from '../tasks/error-names.js';
import { exportDeadTasks } from './dead-export.js';
import { withExactSearch } from './exact-search.js';
import { describeCause } from '../operations/operation-groups.js';
import { noteDeadOfErrors } from '../operations/other-dead.js';
import {
  checkMaxCount,
  runOperation,
  type RunOptions,
  warnOfEarlierDead,
  warnOfRanPast,
  warnOfHolds,
  warnOfPending,
  withRunOptions,
  withVerifyOptions,
} from '../operations/run-operation.js';
import { ifReadable, warnOfSideEffects } from '../operations/side-effects.js';
import { keyColumn, printResults, showTask } from '../tasks/tasks.js';

interface DeadFilterOptions {
  readonly queue?: readonly string[];
  readonly thread?: string;
  readonly type?: string;
  readonly tag?: string;
  readonly limitKey?: string;
  /** Only operations have this filter. */
  readonly join?: string;
  readonly errorType?: string;
  readonly group?: readonly string[];
  readonly search?: string;
  readonly from?: string;
  readonly to?: string;
  readonly holdsThread?: true;
}

type OperationOptions = DeadFilterOptions & RunOptions;

const collect = (value: string, before: readonly string[] = []): string[] => {
  const values = value.split(',');
  if (values.some((one) => one.trim() === '')) throw new InvalidArgumentError('It has an empty name.');
  return [...before, ...values];
};

const queueOption = (): Option =>
  new RepeatableOption('-q, --queue <queue>', 'only in this queue; repeat it for several', collect);

const collectSearch = (text: string, before?: RelativeArgument): RelativeArgument => {
  // An id such as `order:` only looks like a part without a value.
  const parts = parseFilter(text);
  if (parts.length === 0 || parts.some((part) => part.value === '' && !hasUnknownKey(part)))
    throw new InvalidArgumentError('It has an empty value.');
  return new RelativeArgument((nowMs) =>
    withFixedAges(before === undefined ? text : `${before.textAt(nowMs)} ${text}`, nowMs),
  );
};

/** Only the field for a single queue puts an operation or an export into that queue's activity. */
const oneOrSeveral = (name: 'queue' | 'group', values: readonly string[] | undefined) =>
  values === undefined ? {} : { [values.length === 1 ? name : `${name}s`]: values.join(',') };

const withDeadFilter = (command: Command): Command =>
  command
    .addOption(queueOption())
    .option('--thread <id>', 'only in this thread')
    .option('--type <type>', 'only tasks of this type')
    .option('--tag <tag>', 'only tasks with this tag')
    .option('--limit-key <key>', 'only tasks with this limit key')
    .option('--error-type <type>', 'only tasks with this error type')
    .addOption(
      new RepeatableOption(
        '--group <group>',
        'only in this error group (see spool dead groups); repeat it for several',
        collect,
      ),
    )
    .addOption(
      new RepeatableOption(
        '--search <text>',
        'only tasks that match a search, such as "error:deadlock attempts:>1"',
        collectSearch,
      ),
    )
    .option('--from <time>', 'only tasks that died at this time or later', timeArgument)
    .option('--to <time>', 'only tasks that died before this time', timeArgument);

const withOperationOptions = (command: Command): Command =>
  withRunOptions(
    withDeadFilter(command)
      .option('--join <id>', 'only tasks of this join')
      .option('--holds-thread', 'only tasks whose deaths hold their threads')
      .option('--all', 'all dead tasks, without a filter'),
  );

/** The filter as in the REST API. */
const filterOf = ({
  queue,
  thread,
  type,
  tag,
  limitKey,
  join,
  errorType,
  group,
  search,
  from,
  to,
  holdsThread,
}: DeadFilterOptions) => {
  const filter = {
    ...oneOrSeveral('queue', queue),
    threadId: thread,
    type,
    tag,
    limitKey,
    joinId: join,
    errorType,
    ...oneOrSeveral('group', group),
    q: search,
    from,
    to,
    holdsThread,
  };
  return Object.fromEntries(Object.entries(filter).filter(([, value]) => value !== undefined));
};

const hasFilter = (options: DeadFilterOptions): boolean => Object.keys(filterOf(options)).length > 0;

const deadColumns: readonly Column<DeadTask>[] = [
  { title: 'ID', value: ({ id }) => id, align: 'right' },
  { title: 'DIED', value: ({ diedAt }) => formatTime(diedAt) },
  { title: 'QUEUE', value: ({ queue }) => queue },
  keyColumn,
  { title: 'THREAD', value: ({ threadId }) => threadId },
  { title: 'TYPE', value: ({ type }) => type },
  { title: 'TRIES', value: ({ attempt }) => attempt, align: 'right' },
  { title: 'GROUP', value: ({ group }) => group },
  {
    title: 'ERROR',
    value: ({ error, rootCause = error, headline, lastFailure }) =>
      lastFailure === undefined
        ? formatCause(rootCause, headline)
        : `${error.type} after ${formatCause(lastFailure.rootCause ?? lastFailure, lastFailure.headline)}`,
  },
];

/** Only the last column may be long: any other one pads every row to its longest text. */
const noteColumns = 30;

const describeCount = ({ count, matches, isFoundByNote }: DeadTaskGroup): number | string => {
  if (isFoundByNote === true) return `0 of ${count}`;
  return matches === undefined || matches.count === count
    ? count
    : `${matches.count}${matches.isExact ? '' : '+'} of ${count}`;
};

const describeError = (group: DeadTaskGroup): string => {
  const { count = group.count, example } = group.matches ?? {};
  const cause = describeCause(example !== undefined && count < group.count ? example : group, count);
  return group.isFoundByNote === true ? `(found by its note) ${cause}` : cause;
};

const groupColumns: readonly Column<DeadTaskGroup>[] = [
  { title: 'GROUP', value: ({ group }) => group },
  { title: 'QUEUE', value: ({ queue }) => queue },
  { title: 'DEAD', value: describeCount, align: 'right' },
  {
    title: 'THREADS',
    value: ({ threads, matches, isFoundByNote }) =>
      isFoundByNote === true ? 0 : (matches?.threads ?? threads),
    align: 'right',
  },
  { title: 'FIRST', value: ({ firstSeenAt }) => formatTime(firstSeenAt) },
  { title: 'LAST', value: ({ lastSeenAt }) => formatTime(lastSeenAt) },
  { title: 'STATUS', value: ({ status }) => status },
  { title: 'NOTE', value: ({ note }) => truncate(note ?? '', noteColumns) },
  { title: 'ERROR', value: describeError, mayMoveBelow: true },
];

type GroupOptions = PagingOptions & DeadFilterOptions & Pick<DeadTaskGroupQuery, 'status' | 'sort'>;

const addReadCommands = (dead: Command): void => {
  withDeadFilter(listCommand(dead, 'list', 'List dead tasks, starting with the task that died last')).action(
    withContext(async (context, options: PagingOptions & DeadFilterOptions) => {
      const filter = filterOf(await withExactSearch(context, options, 'tasks'));
      await printList(context, deadColumns, options, (paging) =>
        context.client.deadTasks.list({ ...filter, ...paging }),
      );
    }),
  );
  listCommand(dead, 'groups', 'Group the dead tasks by their error, and list the largest group first')
    .addOption(queueOption())
    .option('--search <text>', 'only groups with these words in a task or in the note')
    .addOption(
      new Option('--status <status>', 'only groups with this status').choices(deadTaskGroupStatus.options),
    )
    .addOption(
      new Option('--sort <order>', 'the largest or latest value comes first').choices(
        deadTaskGroupSort.options,
      ),
    )
    .action(
      withContext(async (context, options: GroupOptions) => {
        const { queue, search, status, sort } = await withExactSearch(context, options, 'groups');
        await printList(context, groupColumns, options, (paging) =>
          context.client.deadTasks.groups({
            ...oneOrSeveral('queue', queue),
            q: search,
            status,
            sort,
            ...paging,
          }),
        );
      }),
    );
  subcommand(dead, 'show <id>', 'Show a dead task, with its payload and its attempts').action(
    withContext(async (context, id: string) => showTask(context, await context.client.tasks.get(id))),
  );
};

const addGroupCommands = (dead: Command): void => {
  for (const [name, status, description] of [
    ['resolve', 'resolved', 'Mark an error group as resolved, until another task dies with the same error'],
    ['reopen', 'open', 'Mark a resolved error group as open again'],
  ] as const) {
    dead
      .command(`${name} <group>`)
      .description(description)
      .option('--note <text>', 'a note on the group')
      .action(
        withContext(async ({ client, output }, group: string, { note }: { readonly note?: string }) => {
          const before = await ifReadable(client.deadTasks.getGroup(group));
          const updated = await client.deadTasks.updateGroup(group, { status, note });
          const isUnchanged = before?.status === status && before.note === updated.note;
          await output.result(
            updated,
            isUnchanged
              ? `Nothing changed: group ${group} was already ${status}.`
              : `Group ${group} is ${status}.`,
          );
        }),
      );
  }
};

interface RestartOptions extends OperationOptions, NumberOptions {
  readonly first?: number;
  readonly at?: string;
  readonly payload?: unknown;
}

/** A stored payload with exact numbers shows that its producer has chosen them, so its edit keeps them too. */
const numbersOfEdit = async (
  { client, output }: CommandContext,
  [id = '']: readonly string[],
  options: RestartOptions,
): Promise<KeepsNumber> => {
  if (options.exactNumbers === true || exactNumbersIn(options.payload ?? null).size === 0)
    return numbersKeptBy(options);
  try {
    const { payload } = await client.tasks.get(id);
    return exactNumbersIn(payload).size > 0 ? everyNumber : noNumber;
  } catch (error) {
    // The restart reports a task that does not exist.
    if (!(error instanceof SpoolProblem) || ![403, 404].includes(error.status)) throw error;
    if (error.status === 403)
      output.warning(
        'Without the scope read, the command cannot tell whether the task has exact numbers. To keep a number such as 19.90 as it is written, add --exact-numbers.',
      );
    return noNumber;
  }
};

const addRestart = (dead: Command): void => {
  const description = 'Enqueue dead tasks again: up to 1,000 by id, or all that match a filter';
  withVerifyOptions(withOperationOptions(subcommand(dead, 'restart [ids...]', description)))
    .addOption(
      new Option(
        '--canary-per-group <number>',
        'try this many tasks of each error group, and restart the rest of a group only if those complete',
      )
        .argParser(wholeNumberArgument)
        .conflicts(['canary', 'at', 'payload']),
    )
    .option(
      '--first <number>',
      'with a filter: only this many tasks, those that ran first',
      wholeNumberArgument,
    )
    .option('--at <time>', 'with ids: do not run the tasks before this time', timeArgument)
    .option(
      '--payload <json>',
      'with one id: the new payload; a changed payload gets a new idempotency key',
      jsonArgument,
    )
    .addOption(exactNumbersOption())
    .addHelpText(
      'after',
      '\nWith --payload, all new numbers stay exact if the old payload has a number such\nas 19.90 or a long id. To see the old payload, the command needs the scope read.\n\nExamples:\n  spool dead restart 4812 4813\n  spool dead restart --queue orders --error-type TimeoutError --canary 5 --rate 50\n  spool dead restart --holds-thread --canary-per-group 5',
    )
    .action(
      withContext(async (context, ids: readonly string[], options: RestartOptions) => {
        const { at: scheduledAt, payload, first } = options;
        if (ids.length === 0 && (scheduledAt !== undefined || payload !== undefined))
          throw usageError('--at and --payload need ids instead of a filter.');
        if (ids.length === 0)
          return await runOperation(
            context,
            { action: 'restart', filter: filterOf(await withExactSearch(context, options, 'change')), first },
            options,
          );
        if (hasFilter(options)) throw usageError('Give ids or a filter, not both.');
        if (first !== undefined) throw usageError('--first needs a filter or --all instead of ids.');
        checkMaxCount('restart', ids.length, options);
        const edited = withKeptNumbers('--payload', payload, await numbersOfEdit(context, ids, options));
        if (options.dryRun === true || options.canaryPerGroup !== undefined)
          return await runOperation(context, { action: 'restart', filter: { ids } }, options);
        const restart = { action: 'restart', filter: { ids: [...ids] } } as const;
        const preview = await context.client.operations.preview(restart, previewPageOf('restart'));
        warnOfPending(context, preview);
        warnOfEarlierDead(context, preview);
        warnOfRanPast(context, preview);
        warnOfSideEffects(context.output, preview);
        const request = { ids: [...ids], scheduledAt, payload: edited, reason: reasonOf(options) };
        const { results } = await context.client.deadTasks.restart(request);
        await printResults(context, results, 'restarted');
        await noteDeadOfErrors(context, preview);
      }),
    );
};

const addDelete = (dead: Command): void => {
  withOperationOptions(
    subcommand(
      dead,
      'delete [ids...]',
      'Delete dead tasks permanently: up to 1,000 by id, or all that match a filter',
    ),
  ).action(
    withContext(async (context, ids: readonly string[], options: OperationOptions) => {
      if (ids.length > 0 && hasFilter(options)) throw usageError('Give ids or a filter, not both.');
      const filter = ids.length === 0 ? filterOf(await withExactSearch(context, options, 'change')) : { ids };
      if (ids.length === 0 || options.dryRun === true)
        return await runOperation(context, { action: 'delete', filter }, options);
      const deletion: NewOperation = { action: 'delete', filter };
      const preview = await context.client.operations.preview(deletion, { limit: 1 });
      warnOfHolds(context, preview);
      warnOfPending(context, preview);
      warnOfSideEffects(context.output, preview);
      checkMaxCount('delete', ids.length, options);
      const typed = needsTypedCount(deletion, ids.length) ? ids.length : undefined;
      await context.output.confirm(`Delete ${counted(ids.length, 'dead task')} for good?`, options, typed);
      const { results } = await context.client.deadTasks.delete(ids, { reason: reasonOf(options) });
      await printResults(context, results, 'deleted');
    }),
  );
};

const addExport = (dead: Command): void => {
  const description = 'Export dead tasks with their payloads and attempts, as JSON Lines or CSV';
  withDeadFilter(subcommand(dead, 'export [ids...]', description))
    .option('-o, --output <file>', 'write to this file instead of standard output')
    .addOption(
      new Option(
        '--format <format>',
        'the format; by default csv if the file name ends with .csv, otherwise jsonl',
      ).choices(exportFormat.options),
    )
    .addHelpText(
      'after',
      '\nThe file of --output is created only when the export is complete.\n\nExamples:\n  spool dead export --queue orders --from -2h --output dead.csv\n  spool dead export --queue orders | spool enqueue orders-test --tasks',
    )
    .action(
      withContext(
        async (context, ids: readonly string[], options: DeadFilterOptions & ExportOptions) =>
          await exportDeadTasks(
            context,
            {
              ...filterOf(await withExactSearch(context, options, 'tasks')),
              ids: ids.length === 0 ? undefined : ids,
            },
            options,
          ),
      ),
    );
};

/** `spool dead …` */
export const addDead = (program: Command): void => {
  const dead = program
    .command('dead')
    .alias('dlq')
    .description('List, export, restart and delete tasks of the dead letter queue');
  addReadCommands(dead);
  addGroupCommands(dead);
  addExport(dead);
  addRestart(dead);
  addDelete(dead);
};
