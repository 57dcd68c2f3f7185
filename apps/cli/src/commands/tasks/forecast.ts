import {
  type Forecast,
  type ForecastAction,
  forecastAction,
  type LaterTask,
  type TaskSummary,
} from '@spool/contracts';
import { Argument, type Command } from 'commander';
import { printList, subcommand, timeArgument, wholeNumberArgument } from '../../arguments.js';
import { withContext } from '../../context.js';
import { type Column, formatTime } from '../../terminal.js';
import { describeTerms } from '../queues/limit-texts.js';
import { keyColumn } from './tasks.js';

interface ForecastOptions {
  readonly queue?: string;
  readonly thread?: string;
  readonly group?: string;
  readonly at?: string;
  readonly priority?: number;
  readonly maxInProgress?: number;
}

type NextTask = TaskSummary & Partial<Pick<LaterTask, 'reason' | 'at' | 'suspect' | 'override'>>;

/** With an override, the reason `queue_paused` means that only the task's key is paused. */
const describeWait = ({ reason, suspect, override, limitKey }: NextTask): string => {
  if (suspect === true) return 'suspect';
  if (reason === undefined || override === undefined) return reason ?? 'no';
  const key = `key ${limitKey ?? ''}`;
  return `${reason === 'queue_paused' ? `${key} paused` : `${reason} of ${key}, set`} ${describeTerms(override)}`;
};

const nextColumns: readonly Column<NextTask>[] = [
  { title: 'ID', value: ({ id }) => id, align: 'right' },
  keyColumn,
  { title: 'THREAD', value: ({ threadId }) => threadId },
  { title: 'TYPE', value: ({ type }) => type },
  { title: 'PRIORITY', value: ({ priority }) => priority, align: 'right' },
  { title: 'WAITS', value: describeWait },
  { title: 'UNTIL', value: ({ at }) => formatTime(at ?? null) },
];

const selectionOf = (ids: string[], { queue, thread, group }: ForecastOptions) => {
  if (ids.length > 0) return { ids };
  return thread === undefined ? { filter: { queue, group } } : { threadId: thread };
};

const describeOrder = (ids: readonly string[], isHeld = false): string =>
  `${ids.join(', ') || 'nothing'}${isHeld ? ' (held)' : ''}`;

const detailsOf = ({ taskIds, complete, threads, queues }: Forecast): [string, string][] => [
  ['tasks', `${taskIds.length}${complete ? '' : ', and perhaps more'}`],
  ...threads.flatMap((thread): [string, string][] => [
    ['thread', thread.threadId],
    ['  before', describeOrder(thread.before, thread.heldBefore)],
    ['  after', describeOrder(thread.after, thread.heldAfter)],
    ...thread.overtakes.map(({ taskId, passes }): [string, string] => [
      `  ${taskId} passes`,
      describeOrder(passes),
    ]),
  ]),
  ...queues.flatMap(({ queue, before, after }): [string, string][] => [
    ['queue', queue],
    ['  before', describeOrder(before)],
    ['  after', describeOrder(after)],
  ]),
];

/** `spool next` and `spool forecast` */
export const addForecast = (program: Command): void => {
  subcommand(
    program,
    'next <queue>',
    'List the tasks that a queue hands out next, and why the other tasks wait',
  ).action(
    withContext(async (context, queue: string) => {
      const next = await context.client.queues.next(queue);
      if (context.output.isJson) return await context.output.document(next);
      const items = [...next.items, ...next.later];
      await printList(context, nextColumns, { limit: items.length, all: true }, () =>
        Promise.resolve({ items, nextCursor: null }),
      );
    }),
  );
  subcommand(program, 'forecast', 'Show what a change would do, without making the change')
    .addArgument(new Argument('<action>', 'the change').choices(forecastAction.options))
    .argument('[ids...]', 'the tasks')
    .option('-q, --queue <queue>', 'the tasks of this queue, or its limits')
    .option('--thread <id>', 'this thread, or its tasks')
    .option('--group <group>', 'the dead tasks of this error group')
    .option('--at <time>', 'the new time', timeArgument)
    .option('--priority <number>', 'the new priority', wholeNumberArgument)
    .option('--max-in-progress <number>', 'the new limit', wholeNumberArgument)
    .action(
      withContext(
        async ({ client, output }, action: ForecastAction, ids: string[], options: ForecastOptions) => {
          const { queue, at: scheduledAt, priority, maxInProgress } = options;
          const present =
            action === 'limits' && queue !== undefined ? await client.queues.get(queue) : undefined;
          const limits = present && { ...present.limits, maxInProgress };
          const forecast = await client.threads.forecast({
            action,
            ...selectionOf(ids, options),
            queue,
            scheduledAt,
            priority,
            limits,
          });
          await (output.isJson ? output.document(forecast) : output.details(detailsOf(forecast)));
        },
      ),
    );
};
