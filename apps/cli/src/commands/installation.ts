import { foldProblems, type HealthProblem, type ProblemFold, type Worker } from '@spool/contracts';
import type { Command } from 'commander';
import { listCommand, printList, subcommand, type PagingOptions } from '../arguments.js';
import { withContext } from '../context.js';
import { escapeText, formatTime, type Column } from '../terminal.js';

const workerColumns: readonly Column<Worker>[] = [
  { title: 'WORKER', value: ({ workerId }) => workerId },
  { title: 'LEASES', value: ({ leases }) => leases, align: 'right' },
  { title: 'LAST CALL', value: ({ lastCallAt }) => formatTime(lastCallAt) },
  { title: 'QUEUES', value: ({ queues }) => queues.join(', ') },
  { title: 'COMPLETED', value: ({ completed }) => completed ?? null, align: 'right' },
  { title: 'FAILED', value: ({ failed }) => failed ?? null, align: 'right' },
];

/** `spool workers` */
export const addWorkers = (program: Command): void => {
  listCommand(
    program,
    'workers',
    'List the workers that have tasks or asked for tasks in the last five minutes',
  ).action(
    withContext((context, options: PagingOptions) =>
      printList(context, workerColumns, options, (paging) => context.client.workers.list(paging)),
    ),
  );
};

const problemColumns: readonly Column<HealthProblem>[] = [
  { title: 'SEVERITY', value: ({ severity }) => severity },
  { title: 'KIND', value: ({ kind }) => kind },
  { title: 'SINCE', value: ({ since }) => formatTime(since) },
  { title: 'TASK', value: ({ taskId }) => taskId },
  { title: 'PROBLEM', value: ({ message }) => message },
];

const rowOf = ({ problem, severity }: ProblemFold): HealthProblem => ({
  ...problem,
  severity,
  message: problem.folded === undefined ? problem.message : `(+${problem.folded} related) ${problem.message}`,
});

/** `spool problems` */
export const addProblems = (program: Command): void => {
  subcommand(program, 'problems', 'List the problems that need an operator, most urgent first')
    .option('--queue <queue>', 'only in this queue')
    .option('--fold', 'print one line for the problems that have one cause')
    .action(
      withContext(async ({ client, output }, options: { readonly queue?: string; readonly fold?: true }) => {
        const problems = await client.problems.list({ queue: options.queue });
        if (output.isJson) return await output.document(problems);
        const { items, more, complete, failingChannels = [], writesRefused, commitStall } = problems;
        const rows = options.fold ? foldProblems(items).map(rowOf) : items;
        const outages = [writesRefused, commitStall].filter((outage) => outage !== undefined);
        for (const { message } of outages) await output.line(escapeText(message));
        if (rows.length > 0) await output.table(problemColumns, rows);
        else if (failingChannels.length === 0 && outages.length === 0) output.note('There are none.');
        for (const { message } of failingChannels) await output.line(escapeText(message));
        if (!options.fold && items.some(({ folded }) => folded !== undefined))
          output.note('Add --fold to see only the causes.');
        if (more > 0) output.note(`${more} further problems are not listed.`);
        if (!complete)
          output.note(
            'The list may be incomplete: Spool checked only some of the tasks, leases, schedules and errors.',
          );
      }),
    );
};

/** `spool health` */
export const addHealth = (program: Command): void => {
  subcommand(program, 'health', 'Print whether Spool is ready; exit with 3 if it is not').action(
    withContext(async ({ client, output, url }) => {
      const { status, checks } = await client.health.ready();
      await output.result({ url, status, checks }, `Spool at ${url} is ready.`);
    }),
  );
};
