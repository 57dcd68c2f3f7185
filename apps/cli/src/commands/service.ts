import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { subcommand } from '../arguments.js';
import { environmentOf, type GlobalOptions, packageRoot, type Program, readSettings } from '../context.js';
import { exitCodes, ReportedError, usageError } from '../errors.js';
import { type ConfirmOptions, Output, type Terminal } from '../terminal.js';

interface Launcher {
  runServer(installation: { directory: string; environment: NodeJS.ProcessEnv }): Promise<number>;
}

/** A file of the service. The package `spool` has the layout of a clone; `@spool/cli` alone has no service. */
const serviceFile = (file: string): URL => {
  const root = new URL('../../', packageRoot);
  if (existsSync(new URL('apps/api/dist/main.js', root))) return new URL(file, root);
  throw usageError(
    'This command needs the server, which @spool/cli does not include. Run it from the package spool, the Docker image or a built clone.',
  );
};

/** A program of the launcher, which is TypeScript in a clone and compiled in the package. */
const launcherFile = (name: string): URL => {
  const compiled = serviceFile(`tools/launcher/${name}.js`);
  return existsSync(compiled) ? compiled : serviceFile(`tools/launcher/${name}.ts`);
};

/** Runs a program on this terminal, and ends with its exit code. */
const run = async (
  { signal }: Terminal,
  [file, ...options]: readonly [URL, ...string[]],
  env: NodeJS.ProcessEnv,
): Promise<void> => {
  const child = spawn(process.execPath, ['--', fileURLToPath(file), ...options], {
    env,
    stdio: 'inherit',
  });
  signal.addEventListener('abort', () => child.kill('SIGTERM'), { once: true });
  await once(child, 'exit');
  if (child.exitCode !== exitCodes.done) throw new ReportedError(child.exitCode ?? exitCodes.interrupted);
};

const serve = async (environment: NodeJS.ProcessEnv): Promise<void> => {
  const launcher = (await import(launcherFile('server').href)) as Launcher;
  // A second signal must not end this process before its database.
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.removeAllListeners(name);
  const exitCode = await launcher.runServer({ directory: process.cwd(), environment });
  if (exitCode !== exitCodes.done) throw new ReportedError(exitCode);
};

const checkHelp = `
The check also reports secrets that your encryption keys cannot decrypt, and
counts the secrets of each key, in the order of SPOOL_ENCRYPTION_KEY. It needs
only the SELECT privilege, but cannot check a database that lacks migrations.

Exits with 0 if the database is consistent, with 1 if it is not, and with 2 if
the check could not run.`;

const backupHelp = `
The command needs no API key, no running replica and no other program. Only the
owner can read the file. If the backup fails, the command exits with 2 and
leaves no file behind.`;

const restoreHelp = `
The command verifies the whole file before it writes anything. It creates the
schema that the backup had, which Spool migrates at its next start. Tables that
do not belong to Spool are not restored.

Spool refuses to start on a database whose restore was interrupted. The next
restore drops the tables there, and starts over.

The command raises lease tokens, and the ids of tasks, joins, operations,
silences, saved views, deploys and audit entries, to a number that it computes
from the current time. Other ids, such as those of operators, can be issued a
second time.

If SPOOL_ENCRYPTION_KEY lacks a key that the backup needs, the command prints
the key's id, and the queues and alert channels that need it. The restore still
completes, and exits with 0.`;

interface MigrateOptions extends ConfirmOptions {
  readonly dryRun?: true;
}

const migrateQuestions = new Map([
  ['down', 'Revert the newest migration, and delete the data in the tables and columns that it added?'],
  [
    'finish',
    'Finish the upgrade? Replicas of 0.13.0 then stop, and you can go back to that release only with a backup.',
  ],
]);

/** `spool server`, `spool check`, `spool backup`, `spool restore`, `spool migrate`, `spool reset-admin`, `spool demo` */
export const addService = (program: Program): void => {
  const { terminal } = program;
  const options = (): GlobalOptions => program.opts<GlobalOptions>();
  const maintain = (...command: string[]): Promise<void> =>
    run(terminal, [launcherFile('maintain'), ...command], environmentOf(options(), terminal));
  subcommand(
    program,
    'server',
    'Run the REST API and the console, with a private database unless DATABASE_URL is set',
  ).action(() => serve(environmentOf(options(), terminal)));
  subcommand(program, 'check', 'Check the consistency of every row of the database')
    .addHelpText('after', checkHelp)
    .action(() => maintain('check', ...(options().json === true ? ['--json'] : [])));
  subcommand(program, 'backup <file>', 'Write the whole database to a new file; Spool may keep running')
    .addHelpText('after', backupHelp)
    .action((file: string) => maintain('backup', file));
  subcommand(program, 'restore <file>', 'Load a backup into an empty database')
    .addHelpText('after', restoreHelp)
    .action((file: string) => maintain('restore', file));
  subcommand(
    program,
    'migrate <step>',
    'Apply the missing migrations (up), finish an upgrade (finish), revert the newest migration (down), or list the state of the schema (status)',
  )
    .usage('up | finish | down | status [options]')
    .option('--dry-run', 'print the steps without running them')
    .option('-y, --yes', 'with finish or down: do not ask for confirmation')
    .action(async (step: string, given: MigrateOptions) => {
      const question = migrateQuestions.get(step);
      if (question !== undefined && given.dryRun !== true)
        await new Output(terminal, false).confirm(question, given);
      await maintain('migrate', step, ...(given.dryRun === true ? ['--dry-run'] : []));
    });
  subcommand(
    program,
    'reset-admin [username]',
    'Give an operator a new password and the admin role; the default username is admin',
  ).action((username: string | undefined) => maintain('reset-admin', username ?? 'admin'));
  subcommand(program, 'demo', 'Deliver 5,000 webhooks in order through a running Spool, and check the result')
    .option('--outage', 'show the breaker during an outage instead')
    .action(async ({ outage }: { readonly outage?: true }) => {
      const { url, apiKey } = await readSettings(options(), terminal);
      const file = `tools/demo/dist/${outage === true ? 'outage' : 'main'}.js`;
      await run(terminal, [serviceFile(file)], {
        ...terminal.environment,
        SPOOL_URL: url,
        SPOOL_API_KEY: apiKey,
      });
    });
};
