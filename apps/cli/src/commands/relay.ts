import { InvalidArgumentError, Option, type Command } from 'commander';
import {
  durationArgument,
  listCommand,
  subcommand,
  wholeNumberArgument,
  type PagingOptions,
} from '../arguments.js';
import { environmentOf, withContext, type Program } from '../context.js';
import type { OutboxPlace } from '../relay/outbox.js';
import type { RunOptions } from '../relay/run.js';
import { formatDuration, type ConfirmOptions } from '../terminal.js';

type Given<Options> = Omit<OutboxPlace & Options, 'environment'>;

const help = `
Environment:
  SPOOL_OUTBOX_DATABASE_URL        postgres://user@host/database or mysql://user@host/database; also as _FILE
  SPOOL_OUTBOX_DATABASE_PASSWORD   the password; also as _FILE
  SPOOL_OUTBOX_DATABASE_TLS        off, preferred (default for another host), required, verify-ca or verify-identity
  SPOOL_OUTBOX_DATABASE_TLS_CA     a PEM file; _TLS_CERT and _TLS_KEY name those of a client certificate
  SPOOL_OUTBOX_DATABASE_CLEARTEXT_PLUGIN
                                   on allows MySQL's sign-in by token, in verified TLS or on a socket
  PGSSLMODE, PGSSLROOTCERT, ...    apply to PostgreSQL too; the strictest mode wins

Example:
  SPOOL_OUTBOX_DATABASE_URL=postgres://relay@db/shop spool relay --port 9464`;

const positiveDurationArgument = (text: string): number => {
  const ms = durationArgument(text);
  if (ms < 1) throw new InvalidArgumentError('It must be at least 1ms.');
  return ms;
};

const portArgument = (text: string): number => {
  const port = wholeNumberArgument(text);
  if (port < 1 || port > 65_535) throw new InvalidArgumentError('It must be from 1 to 65535.');
  return port;
};

const pauseOption = (flags: string, description: string, ms: number): Option =>
  new Option(flags, description).argParser(positiveDurationArgument).default(ms, formatDuration(ms));

const withTable = (command: Command): Command =>
  command.option('--table <name>', 'the outbox table', 'spool_outbox');

/** Adds `spool relay`. Its code and the database drivers load only when it runs. */
export const addRelay = (program: Program): void => {
  const placed = <Options>(options: Options) => ({
    environment: environmentOf(program.opts(), program.terminal),
    ...options,
  });
  const relay = subcommand(program, 'relay', 'Move the tasks of an outbox table to Spool').addHelpText(
    'afterAll',
    help,
  );
  withTable(relay.command('run', { isDefault: true }))
    .description('Move the rows of an outbox table to Spool, until Ctrl-C')
    .addOption(pauseOption('--poll <duration>', 'the pause before it looks for new rows', 200))
    .addOption(
      pauseOption('--refused-retry <duration>', 'the delay before a refused row is tried again', 30_000),
    )
    .option(
      '--dedup-window <duration>',
      'how long Spool remembers each row, from 1m to 30d (default: 30d)',
      durationArgument,
    )
    .option('--port <port>', 'serve /health/live, /health/ready and /metrics on this port', portArgument)
    .option('--host <address>', 'the address on which --port listens', '127.0.0.1')
    .action(
      withContext(async (context, options: Given<RunOptions>) => {
        const { runRelay } = await import('../relay/run.js');
        await runRelay(context, placed(options));
      }),
    );
  withTable(listCommand(relay, 'refused', 'List the refused rows of an outbox table, oldest first')).action(
    withContext(async (context, options: Given<PagingOptions>) => {
      const { listRefused } = await import('../relay/refused.js');
      await listRefused(context, placed(options));
    }),
  );
  withTable(subcommand(relay, 'discard <id>', 'Delete a refused row, so that its thread goes on'))
    .option('-y, --yes', 'do not ask for confirmation')
    .action(
      withContext(async (context, id: string, options: Given<ConfirmOptions>) => {
        const { discardRefused } = await import('../relay/refused.js');
        await discardRefused(context, id, placed(options));
      }),
    );
};
