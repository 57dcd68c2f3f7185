import { counted, type Join, type JoinCause, readJoinEndings } from '@spool/contracts';
import { Option, type Command } from 'commander';
import { listCommand, printList, subcommand, type PagingOptions } from '../../arguments.js';
import { withContext, type CommandContext } from '../../context.js';
import { formatTime, type Column, type ConfirmOptions } from '../../terminal.js';

const countNames = ['live', 'completed', 'dead', 'removed'] as const;

const stateOf = ({ state, blocked, forced }: Join): string =>
  `${state}${blocked === true ? ', blocked' : ''}${forced === true ? ', forced' : ''}`;

const joinColumns: readonly Column<Join>[] = [
  { title: 'ID', value: ({ id }) => id, align: 'right' },
  { title: 'NAME', value: ({ name }) => name },
  { title: 'QUEUE', value: ({ queue }) => queue },
  { title: 'STATE', value: stateOf },
  ...countNames.map((name): Column<Join> => ({
    title: name.toUpperCase(),
    value: ({ counts }) => counts[name],
    align: 'right',
  })),
  { title: 'CREATED', value: ({ createdAt }) => formatTime(createdAt) },
];

const noteAbandoned = async ({ client, output }: CommandContext, join: Join): Promise<void> => {
  const { id, abandoned } = join;
  if (abandoned === undefined) return;
  // An API key cannot ask which queues it covers.
  const endings = await readJoinEndings(join, (query) => client.tasks.list(query), false);
  const remedy = endings.some(({ state }) => state === 'CANCELLED')
    ? 'Restore its cancelled tasks, or run'
    : 'Run';
  output.note(
    `${counted(abandoned, 'task')} ended without completing, so the join does not close by itself: ${endings.map(({ text }) => text).join('; ')}. ${remedy} its final task anyway: spool joins close ${id}`,
  );
};

const showJoin = async (context: CommandContext, id: string): Promise<void> => {
  const { client, output } = context;
  const join = await client.joins.get(id);
  if (output.isJson) return await output.document(join);
  await output.details([
    ['join', join.id],
    ['name', join.name],
    ['queue', join.queue],
    ['state', stateOf(join)],
    ['waits for dead', join.waitForDead ? 'yes' : 'no'],
    ...countNames.map((name) => [name, join.counts[name]] as const),
    ['created', formatTime(join.createdAt)],
    ['closed', formatTime(join.closedAt)],
    [
      'final task',
      join.taskId ?? (join.state === 'open' ? 'not enqueued yet' : 'in a queue that you cannot read'),
    ],
    ['  queue', join.finalTask.queue],
    ['  type', join.finalTask.type],
    ['  thread', join.finalTask.threadId],
  ]);
  if (join.state === 'open') output.note(`List its tasks: spool tasks --join ${join.id}`);
  await noteAbandoned(context, join);
};

const causeColumns: readonly Column<JoinCause>[] = [
  { title: 'CAUSE', value: ({ code }) => code },
  { title: 'QUEUE', value: ({ queue }) => queue },
  { title: 'TASKS', value: ({ count }) => count, align: 'right' },
  { title: 'OLDEST', value: ({ oldestTaskId }) => oldestTaskId, align: 'right' },
];

const explainJoin = async (context: CommandContext, id: string): Promise<void> => {
  const { client, output } = context;
  const explanation = await client.joins.explain(id);
  if (output.isJson) return await output.document(explanation);
  const { causes, others } = explanation;
  const join = await client.joins.get(id);
  await noteAbandoned(context, join);
  if (causes.length > 0) await output.table(causeColumns, causes);
  else if (others === 0 && join.abandoned === undefined) await output.line(`Join ${id} waits for no task.`);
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
  const joins = program.command('joins').alias('join').description('List, show, close and delete joins');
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
  subcommand(joins, 'close <id>', 'Run the final task of a blocked join anyway')
    .option('-y, --yes', 'do not ask for confirmation')
    .action(
      withContext(async ({ client, output }, id: string, options: ConfirmOptions) => {
        await output.confirm(`Run the final task of join ${id}, although its work is not done?`, options);
        const join = await client.joins.close(id);
        await output.result(join, `Join ${id} is closed, and its final task is enqueued.`);
      }),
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
