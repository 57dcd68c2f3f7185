import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { HealthProblem, Worker } from '@spool/contracts';
import type { Command } from 'commander';
import { listCommand, printList, subcommand, type PagingOptions } from '../arguments.js';
import { withContext, type Program } from '../context.js';
import { exitCodes, ReportedError, usageError } from '../errors.js';
import { formatTime, Output, type Column, type ConfirmOptions, type Terminal } from '../terminal.js';

const workerColumns: readonly Column<Worker>[] = [
  { title: 'WORKER', value: ({ workerId }) => workerId },
  { title: 'LEASES', value: ({ leases }) => leases, align: 'right' },
  { title: 'LAST CALL', value: ({ lastCallAt }) => formatTime(lastCallAt) },
  { title: 'QUEUES', value: ({ queues }) => queues.join(', ') },
];

/** `spool workers` */
export const addWorkers = (program: Command): void => {
  listCommand(
    program,
    'workers',
    'List the workers that dequeued in the last five minutes or hold tasks',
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

/** `spool problems` */
export const addProblems = (program: Command): void => {
  subcommand(program, 'problems', 'List what needs an operator, the most urgent first')
    .option('--queue <queue>', 'only in this queue')
    .action(
      withContext(async ({ client, output }, options: { readonly queue?: string }) => {
        const { items, more, complete, checkedAt } = await client.problems.list(options);
        if (output.isJson) return await output.document({ items, more, complete, checkedAt });
        if (items.length > 0) await output.table(problemColumns, items);
        else output.note('There are none.');
        if (more > 0) output.note(`${more} further problems are not listed.`);
        if (!complete) output.note('Only the oldest leases and the latest errors were looked at.');
      }),
    );
};

interface MigrateOptions extends ConfirmOptions {
  readonly dryRun?: true;
}

/** The file of a program of the service, which the repository and the image have beside this one. */
const programOf = (name: string): string => {
  const file = fileURLToPath(new URL(`../../api/dist/${name}.js`, import.meta.url));
  if (existsSync(file)) return file;
  throw usageError(
    'This command needs the service’s programs: run it in the repository (after npm start or npm run build) or in the image.',
  );
};

/** Runs a program of the service on this terminal, and ends with its exit code. */
const run = async ({ signal }: Terminal, name: string, options: readonly string[]): Promise<void> => {
  const child = spawn(process.execPath, [programOf(name), ...options], { stdio: 'inherit' });
  signal.addEventListener('abort', () => child.kill('SIGTERM'), { once: true });
  await once(child, 'exit');
  if (child.exitCode !== exitCodes.done) throw new ReportedError(child.exitCode ?? exitCodes.interrupted);
};

/** `spool health`, `spool check`, `spool migrate` */
export const addInstallation = (program: Program): void => {
  const { terminal } = program;
  subcommand(program, 'health', 'Print whether Spool is ready; exits with 3 if it is not').action(
    withContext(async ({ client, output, url }) => {
      const { status, checks } = await client.health.ready();
      await output.result({ url, status, checks }, `Spool at ${url} is ready.`);
    }),
  );
  subcommand(program, 'check', 'Check the consistency of every row of the database of DATABASE_URL')
    .addHelpText('after', '\nExits with 0 without inconsistencies, 1 with some, 2 if it could not check.')
    .action((_options: unknown, command: Command) =>
      run(terminal, 'check', command.optsWithGlobals<{ json?: true }>().json === true ? ['--json'] : []),
    );
  subcommand(
    program,
    'migrate <step>',
    'Migrate the schema of the database of DATABASE_URL up, revert its newest migration, or print its status',
  )
    .usage('up | down | status [options]')
    .option('--dry-run', 'print the steps without running them')
    .option('-y, --yes', 'down: do not ask')
    .action(async (step: string, options: MigrateOptions) => {
      if (step === 'down' && options.dryRun !== true)
        await new Output(terminal, false).confirm(
          'Revert the newest migration, with the data of its tables and columns?',
          options,
        );
      await run(terminal, 'migrate', [step, ...(options.dryRun === true ? ['--dry-run'] : [])]);
    });
};
