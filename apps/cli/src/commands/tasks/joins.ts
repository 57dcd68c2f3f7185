import { counted, type Join, type JoinCause } from '@spool/contracts';
import { Option, type Command } from 'commander';
import { listCommand, printList, subcommand, type PagingOptions } from '../../arguments.js';
import { withContext, type CommandContext } from '../../context.js';
import { formatTime, type Column, type ConfirmOptions } from '../../terminal.js';

const countNames = ['live', 'completed', 'dead', 'removed'] as const;

const joinColumns: readonly Column<Join>[] = [
  { title: 'ID', value: ({ id }) => id, align: 'right' },
  { title: 'NAME', value: ({ name }) => name },
  { title: 'QUEUE', value: ({ queue }) => queue },
  { title: 'STATE', value: ({ state }) => state },
  ...countNames.map((name): Column<Join> => ({
    title: name.toUpperCase(),
    value: ({ counts }) => counts[name],
    align: 'right',
  })),
  { title: 'CREATED', value: ({ createdAt }) => formatTime(createdAt) },
];

const showJoin = async ({ client, output }: CommandContext, id: string): Promise<void> => {
  const join = await client.joins.get(id);
  if (output.isJson) return await output.document(join);
  await output.details([
    ['join', join.id],
    ['name', join.name],
    ['queue', join.queue],
    ['state', join.state],
    ['waits for dead', join.waitForDead ? 'yes' : 'no'],
    ...countNames.map((name) => [name, join.counts[name]] as const),
    ['created', formatTime(join.createdAt)],
    ['closed', formatTime(join.closedAt)],
    ['final task', join.taskId ?? 'not enqueued yet'],
    ['  queue', join.finalTask.queue],
    ['  type', join.finalTask.type],
    ['  thread', join.finalTask.threadId],
  ]);
  if (join.state === 'open') output.note(`List its tasks: spool tasks --join ${join.id}`);
};

const causeColumns: readonly Column<JoinCause>[] = [
  { title: 'CAUSE', value: ({ code }) => code },
  { title: 'QUEUE', value: ({ queue }) => queue },
  { title: 'TASKS', value: ({ count }) => count, align: 'right' },
  { title: 'OLDEST', value: ({ oldestTaskId }) => oldestTaskId, align: 'right' },
];

const explainJoin = async ({ client, output }: CommandContext, id: string): Promise<void> => {
  const explanation = await client.joins.explain(id);
  if (output.isJson) return await output.document(explanation);
  const { causes, others } = explanation;
  if (causes.length > 0) await output.table(causeColumns, causes);
  else if (others === 0) await output.line(`Join ${id} waits for no task.`);
  if (others > 0)
    output.note(
      `Not listed: ${counted(others, 'task')}, in queues that you may not read or beyond what one call counts.`,
    );
};

interface JoinListOptions extends PagingOptions {
  readonly queue?: string;
  readonly state?: Join['state'];
}

/** `spool joins …` */
export const addJoins = (program: Command): void => {
  const joins = program.command('joins').alias('join').description('List, show and delete joins');
  listCommand(joins, 'list', 'List joins, newest first')
    .option('-q, --queue <queue>', 'only joins whose batch was enqueued in this queue')
    .addOption(new Option('-s, --state <state>', 'in this state').choices(['open', 'closed']))
    .addHelpText('after', '\nExample:\n  spool joins --state open')
    .action(
      withContext((context, options: JoinListOptions) =>
        printList(context, joinColumns, options, (paging) =>
          context.client.joins.list({ queue: options.queue, state: options.state, ...paging }),
        ),
      ),
    );
  subcommand(joins, 'show <id>', 'Show a join with its counts and its final task').action(
    withContext(showJoin),
  );
  subcommand(joins, 'explain <id>', 'Count the tasks that a join waits for, by cause and queue').action(
    withContext(explainJoin),
  );
  subcommand(
    joins,
    'delete <id>',
    'Delete an open join; its tasks stay, but its final task is never enqueued',
  )
    .option('-y, --yes', 'do not ask for confirmation')
    .action(
      withContext(async ({ client, output }, id: string, options: ConfirmOptions) => {
        await output.confirm(`Delete join ${id}, so that its final task is never enqueued?`, options);
        await client.joins.delete(id);
        await output.result({ join: id, deleted: true }, `Join ${id} is deleted.`);
      }),
    );
};
