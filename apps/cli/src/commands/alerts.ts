import { SpoolProblem } from '@spool/client';
import {
  type AlertChannel,
  alertChannel,
  type AlertChannelType,
  alertChannelType,
  type AlertSilence,
  describeCaller,
  hasUnexpandedVariable,
  healthProblemKind,
  type HealthProblemKind,
  healthProblemSeverity,
  type HealthProblemSeverity,
} from '@spool/contracts';
import { Option, type Command } from 'commander';
import { durationArgument, subcommand } from '../arguments.js';
import { withContext, type CommandContext } from '../context.js';
import { CommandError, exitCodes, ReportedError, usageError } from '../errors.js';
import { readTextFile } from '../input/text.js';
import { formatTime, type Column, type ConfirmOptions } from '../terminal.js';
import { printSigningSecret } from './queues/push.js';

const channelColumns: readonly Column<AlertChannel>[] = [
  { title: 'CHANNEL', value: ({ name }) => name },
  { title: 'TYPE', value: ({ type }) => type },
  { title: 'MIN SEVERITY', value: ({ minSeverity }) => minSeverity },
  { title: 'QUEUES', value: ({ queues }) => queues.join(',') },
  { title: 'TO', value: ({ to }) => to.join(',') },
  { title: 'LAST SENT', value: ({ lastSentAt }) => formatTime(lastSentAt) },
  { title: 'ERROR', value: ({ error }) => error },
];

const silenceColumns: readonly Column<AlertSilence>[] = [
  { title: 'ID', value: ({ id }) => id, align: 'right' },
  { title: 'QUEUES', value: ({ queue }) => queue },
  { title: 'KIND', value: ({ kind }) => kind ?? 'all' },
  { title: 'UNTIL', value: ({ until }) => formatTime(until) },
  { title: 'BY', value: ({ createdBy, createdByName }) => describeCaller(createdBy, createdByName) },
  { title: 'REASON', value: ({ reason }) => reason },
];

const printAll = async <Item>(
  { output }: CommandContext,
  columns: readonly Column<Item>[],
  list: { readonly items: readonly Item[] },
): Promise<void> => {
  if (output.isJson) await output.document(list);
  else if (list.items.length > 0) await output.table(columns, list.items);
  else output.note('There are none.');
};

interface ChannelOptions {
  readonly type?: AlertChannelType;
  readonly address?: string;
  readonly addressFile?: string;
  readonly minSeverity?: HealthProblemSeverity;
  readonly queue?: string[];
  readonly from?: string;
  readonly to?: string[];
}

type Client = CommandContext['client'];

/**
 * A PUT resets what it leaves out, so it repeats the members that only a newer Spool knows. A response does not tell
 * settings from state, but a refusal names the members that are no settings.
 */
const putKeepingUnknown = async (
  { alerts }: Client,
  name: string,
  stored: AlertChannel | undefined,
  settings: Parameters<Client['alerts']['putChannel']>[1],
): Promise<AlertChannel> => {
  const unknown = Object.entries(stored ?? {}).filter(([member]) => !(member in alertChannel.shape));
  try {
    return await alerts.putChannel(name, { ...Object.fromEntries(unknown), ...settings });
  } catch (error) {
    if (!(error instanceof SpoolProblem) || error.code !== 'validation_failed') throw error;
    const kept = unknown.filter(([member]) => !error.errors.some(({ path }) => path === `/${member}`));
    if (kept.length === unknown.length) throw error;
    return await alerts.putChannel(name, { ...Object.fromEntries(kept), ...settings });
  }
};

const setChannel = async ({ client, output }: CommandContext, name: string, options: ChannelOptions) => {
  const stored = (await client.alerts.listChannels()).items.find((channel) => channel.name === name);
  const type = options.type ?? stored?.type;
  const { address, addressFile } = options;
  const url = addressFile === undefined ? address : (await readTextFile(addressFile)).trim();
  if (hasUnexpandedVariable(url ?? ''))
    throw usageError(
      'Spool does not expand ${NAME} in an address: write the value itself, and a real "$" as %24.',
    );
  if (type === undefined || (url === undefined && type !== stored?.type))
    throw usageError(
      'To create a channel or change its type, give --type and either --address or --address-file.',
    );
  const mail = type === 'email' ? stored : undefined;
  const channel = await putKeepingUnknown(client, name, stored, {
    type,
    url,
    minSeverity: options.minSeverity ?? stored?.minSeverity,
    queues: options.queue ?? stored?.queues,
    from: options.from ?? mail?.from,
    to: options.to ?? mail?.to,
  });
  await output.result(channel, `${name} is set. Try it: spool alerts test ${name}`);
};

const testChannel = async ({ client, output }: CommandContext, name: string): Promise<void> => {
  const delivery = await client.alerts.testChannel(name);
  if (delivery.error === null) return await output.result(delivery, `${name} accepted the test message.`);
  if (!output.isJson) throw new CommandError(`${name} fails: ${delivery.error}`, exitCodes.refused);
  await output.document(delivery);
  throw new ReportedError(exitCodes.refused);
};

const rotateSecret = async (
  context: CommandContext,
  name: string,
  options: ConfirmOptions,
): Promise<void> => {
  const { client, output } = context;
  await output.confirm(
    `Rotate the secret of ${name}? The receiver must switch to the new secret within a day.`,
    options,
  );
  await printSigningSecret(
    context,
    `spool alerts secret ${name}`,
    await client.alerts.rotateChannelSecret(name),
  );
};

const addChannelCommands = (alerts: Command): void => {
  alerts
    .command('list', { isDefault: true })
    .description('List the alert channels, without their addresses')
    .action(
      withContext(async (context) =>
        printAll(context, channelColumns, await context.client.alerts.listChannels()),
      ),
    );
  subcommand(alerts, 'set <channel>', 'Create an alert channel, or change some of its settings')
    .addOption(new Option('--type <type>', 'the type of the channel').choices(alertChannelType.options))
    .addOption(
      new Option('--address <url>', 'an http or https URL; for e-mail, an smtp or smtps URL').conflicts(
        'addressFile',
      ),
    )
    .option('--address-file <file>', 'a file with the address, which keeps it out of the shell’s history')
    .addOption(
      new Option(
        '--min-severity <severity>',
        'the lowest severity that the channel receives (default: warning)',
      ).choices(healthProblemSeverity.options),
    )
    .option('--queue <patterns...>', 'limit it to these queues; * matches any characters (default: all)')
    .option('--from <address>', 'the sender of an e-mail')
    .option('--to <addresses...>', 'the recipients of an e-mail')
    .addHelpText('after', '\nExample:\n  spool alerts set on-call --type slack --address-file slack-url.txt')
    .action(withContext(setChannel));
  subcommand(alerts, 'test <channel>', 'Send a test alert; exit with 1 if the delivery fails').action(
    withContext(testChannel),
  );
  subcommand(
    alerts,
    'secret <channel>',
    'Print the secret that signs the alerts of a webhook channel',
  ).action(
    withContext(async ({ client, output }, name: string) => {
      const result = await client.alerts.channelSecret(name);
      await output.result(result, result.secret);
    }),
  );
  subcommand(
    alerts,
    'rotate <channel>',
    'Replace the signing secret of a webhook channel; Spool signs with both secrets for a day',
  )
    .option('-y, --yes', 'do not ask for confirmation')
    .action(withContext(rotateSecret));
  subcommand(alerts, 'delete <channel>', 'Delete an alert channel')
    .option('-y, --yes', 'do not ask for confirmation')
    .action(
      withContext(async ({ client, output }, name: string, options: ConfirmOptions) => {
        await output.confirm(`Delete the channel ${name}?`, options);
        await client.alerts.deleteChannel(name);
        await output.result({ channel: name, deleted: true }, `${name} is deleted.`);
      }),
    );
};

interface SilenceOptions {
  readonly for: number;
  readonly queue?: string;
  readonly kind?: HealthProblemKind;
  readonly reason?: string;
}

const addSilenceCommands = (alerts: Command): void => {
  subcommand(alerts, 'silence', 'Send no alerts about new problems for a time')
    .requiredOption('--for <duration>', 'how long the silence lasts', durationArgument)
    .option('-q, --queue <pattern>', 'silence only these queues; * matches any characters')
    .addOption(
      new Option('--kind <kind>', 'silence only this kind of problem').choices(healthProblemKind.options),
    )
    .option('--reason <text>', 'the reason for the silence')
    .addHelpText('after', '\nExample:\n  spool alerts silence --queue orders --kind dead-tasks --for 2h')
    .action(
      withContext(async ({ client, output }, { for: durationMs, queue, kind, reason }: SilenceOptions) => {
        const silence = await client.alerts.createSilence({ durationMs, queue, kind, reason });
        await output.result(silence, `Silence ${silence.id} lasts until ${formatTime(silence.until)}.`);
      }),
    );
  subcommand(alerts, 'silences', 'List the active alert silences').action(
    withContext(async (context) =>
      printAll(context, silenceColumns, await context.client.alerts.listSilences()),
    ),
  );
  subcommand(alerts, 'unsilence <id>', 'End an alert silence early').action(
    withContext(async ({ client, output }, id: string) => {
      await client.alerts.deleteSilence(id);
      await output.result({ id, deleted: true }, `Silence ${id} has ended.`);
    }),
  );
};

/** `spool alerts …` */
export const addAlerts = (program: Command): void => {
  const alerts = program
    .command('alerts')
    .alias('alert')
    .description('Send problems to a webhook, Slack or e-mail, and silence them');
  addChannelCommands(alerts);
  addSilenceCommands(alerts);
};
