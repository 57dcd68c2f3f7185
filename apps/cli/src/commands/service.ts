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
    'This command needs the service: run it from the package spool, the image or a built clone.',
  );
};

/** Runs a program on this terminal, and ends with its exit code. */
const run = async (
  { signal }: Terminal,
  [file = '', ...options]: readonly string[],
  env: NodeJS.ProcessEnv,
): Promise<void> => {
  const child = spawn(process.execPath, ['--', fileURLToPath(serviceFile(file)), ...options], {
    env,
    stdio: 'inherit',
  });
  signal.addEventListener('abort', () => child.kill('SIGTERM'), { once: true });
  await once(child, 'exit');
  if (child.exitCode !== exitCodes.done) throw new ReportedError(child.exitCode ?? exitCodes.interrupted);
};

const serve = async (environment: NodeJS.ProcessEnv): Promise<void> => {
  const launcher = (await import(serviceFile('tools/launcher/server.mjs').href)) as Launcher;
  // A second signal must not end this process before its database.
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.removeAllListeners(name);
  const exitCode = await launcher.runServer({ directory: process.cwd(), environment });
  if (exitCode !== exitCodes.done) throw new ReportedError(exitCode);
};

interface MigrateOptions extends ConfirmOptions {
  readonly dryRun?: true;
}

/** `spool server`, `spool check`, `spool backup`, `spool restore`, `spool migrate`, `spool reset-admin`, `spool demo` */
export const addService = (program: Program): void => {
  const { terminal } = program;
  const options = (): GlobalOptions => program.opts<GlobalOptions>();
  const maintain = (...command: string[]): Promise<void> =>
    run(terminal, ['tools/launcher/maintain.mjs', ...command], environmentOf(options(), terminal));
  subcommand(
    program,
    'server',
    'Serve REST and the console, with a private database unless DATABASE_URL is set',
  ).action(() => serve(environmentOf(options(), terminal)));
  subcommand(program, 'check', 'Check the consistency of every row of the database')
    .addHelpText('after', '\nExits with 0 without inconsistencies, 1 with some, 2 if it could not check.')
    .action(() => maintain('check', ...(options().json === true ? ['--json'] : [])));
  subcommand(
    program,
    'backup <file>',
    'Write the whole database to a new file, also while Spool runs',
  ).action((file: string) => maintain('backup', file));
  subcommand(program, 'restore <file>', 'Load a backup into an empty database').action((file: string) =>
    maintain('restore', file),
  );
  subcommand(
    program,
    'migrate <step>',
    'Migrate the schema up, revert its newest migration, or print its status',
  )
    .usage('up | down | status [options]')
    .option('--dry-run', 'print the steps without running them')
    .option('-y, --yes', 'down: do not ask')
    .action(async (step: string, given: MigrateOptions) => {
      if (step === 'down' && given.dryRun !== true)
        await new Output(terminal, false).confirm(
          'Revert the newest migration, with the data of its tables and columns?',
          given,
        );
      await maintain('migrate', step, ...(given.dryRun === true ? ['--dry-run'] : []));
    });
  subcommand(
    program,
    'reset-admin [username]',
    'Make an operator (default: admin) an administrator with a new password',
  ).action((username: string | undefined) => maintain('reset-admin', username ?? 'admin'));
  subcommand(program, 'demo', 'Deliver 5,000 webhooks in order through a running Spool, and check the result')
    .option('--outage', 'show the breaker during an outage instead')
    .action(async ({ outage }: { readonly outage?: true }) => {
      const { url, apiKey } = await readSettings(options(), terminal);
      const file = `tools/demo/dist/${outage === true ? 'outage' : 'main'}.js`;
      await run(terminal, [file], { ...terminal.environment, SPOOL_URL: url, SPOOL_API_KEY: apiKey });
    });
};
