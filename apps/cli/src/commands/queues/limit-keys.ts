import { limitKeySort, type LimitKeySort, type LimitKeySummary } from '@spool/contracts';
import { type Command, Option } from 'commander';
import { listCommand, type PagingOptions, printList, subcommand } from '../../arguments.js';
import { withContext } from '../../context.js';
import { type Column, formatQueues, formatTime } from '../../terminal.js';
import { describeOverride } from './limit-texts.js';
import { keyArgument } from './queues-overrides.js';

interface ListOptions extends PagingOptions {
  readonly queue?: string;
  readonly limitKey?: string;
  readonly prefix?: string;
  readonly sort?: LimitKeySort;
}

/** The width that a terminal needs to show these columns. The column that the list is sorted by is always shown. */
const leastRoom = { wait: 100, scheduled: 130, backoff: 130 } as const;

const countColumn = (count: keyof LimitKeySummary['counts']): Column<LimitKeySummary> => ({
  title: count.toUpperCase(),
  value: ({ counts }) => counts[count],
  align: 'right',
});

const noteOf = (key: LimitKeySummary): string =>
  [key.counts.paused > 0 ? `${key.counts.paused} enqueued in the paused queue` : '', describeOverride(key)]
    .filter(Boolean)
    .join('; ');

const columnsOf = (room: number | null, sort: LimitKeySort | undefined): Column<LimitKeySummary>[] => {
  const hasRoomFor = (name: keyof typeof leastRoom): boolean =>
    room === null || room >= leastRoom[name] || name === sort;
  return [
    { title: 'KEY', value: ({ limitKey }) => limitKey },
    { title: 'QUEUE', value: ({ queue }) => queue },
    ...(['ready', 'waiting'] as const).map(countColumn),
    ...(['scheduled', 'backoff'] as const).filter(hasRoomFor).map(countColumn),
    {
      ...countColumn('running'),
      value: ({ counts, maxInProgress }) =>
        maxInProgress === null ? counts.running : `${counts.running} of ${maxInProgress}`,
    },
    ...(['failing', 'dead'] as const).map(countColumn),
    ...(hasRoomFor('wait')
      ? [{ title: 'OLDEST READY', value: ({ oldestReadyAt }: LimitKeySummary) => formatTime(oldestReadyAt) }]
      : []),
    { title: 'NOTE', value: noteOf, mayMoveBelow: true },
  ];
};

const listHelp = `
Without --sort, the keys with the most tasks that are ready, waiting, in backoff
or dead come first.

Examples:
  spool limit-keys --limit 5
  spool limit-keys --queue orders --sort failing
  spool limit-keys --limit-key acme`;

/** `spool limit-keys` */
export const addLimitKeys = (program: Command): void => {
  const limitKeys = subcommand(program, 'limit-keys', 'See how each limit key, such as a customer, is doing');
  listCommand(limitKeys, 'list', 'List the limit keys with the counts of their tasks, the worst first')
    .option('-q, --queue <queue>', 'only in this queue')
    .option('--limit-key <key>', 'only this limit key', keyArgument)
    .option('--prefix <text>', 'only the keys that begin with this text', keyArgument)
    .addOption(new Option('--sort <column>', 'the largest or longest first').choices(limitKeySort.options))
    .addHelpText('after', listHelp)
    .action(
      withContext(async (context, options: ListOptions) => {
        const { client, output } = context;
        const { queue, limitKey, prefix, sort } = options;
        let incomplete: readonly string[] = [];
        await printList(context, columnsOf(output.columns, sort), options, async (paging) => {
          const page = await client.limitKeys.list({ queue, limitKey, prefix, sort, ...paging });
          incomplete = page.incompleteQueues;
          return page;
        });
        if (incomplete.length > 0)
          output.warning(
            `Spool has not counted all tasks of ${formatQueues(incomplete)}. These counts are lower bounds, and keys may be missing.`,
          );
      }),
    );
};
