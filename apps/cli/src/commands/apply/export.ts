import { JsonText } from '@spool/client';
import {
  counted,
  hasUnexpandedVariable,
  hiddenValue,
  isObject,
  type Queue,
  queueConfiguration,
  withShortRetention,
} from '@spool/contracts';
import type { Command } from 'commander';
import { Document, visit, type ScalarTag } from 'yaml';
import { readAll, subcommand } from '../../arguments.js';
import { whenAllowed, withContext, type CommandContext } from '../../context.js';
import { maxFileMiB, mebibyte } from '../../input/text.js';
import { checkSize } from '../../input/yaml-limits.js';
import { escapedJson } from '../../terminal.js';
import { withoutDefaults } from './changes.js';
import { describeUnknown, unknownOfQueue, unknownOfSchedule } from './later-settings.js';
import { configurationOf } from '../queues/queues-apply.js';
import { hasRedactedValue, scheduleEntry, settingsOf } from '../schedules/schedules-file.js';

const queueDefaults = queueConfiguration.parse({});

const queueEntry = (queue: Queue): Record<string, unknown> => {
  const { backoff, retention, ...others } = withShortRetention(configurationOf(queue));
  // The default of `maxMs` follows `initialMs`.
  const usualMaxMs = queueConfiguration.safeParse({ backoff: { initialMs: backoff.initialMs } }).data?.backoff
    .maxMs;
  const short = {
    ...others,
    // Elsewhere the push would get a random secret, and its receiver would refuse every task.
    push: others.push && { ...others.push, secret: hiddenValue },
    backoff: withoutDefaults(backoff, { ...queueDefaults.backoff, maxMs: usualMaxMs }),
    retention: withoutDefaults(retention, { completedMs: queueDefaults.retention.completedMs }),
  };
  return withoutDefaults(short, { ...queueDefaults, backoff: {}, retention: {} });
};

/** Every number of JSON is one of YAML too. */
const exactNumberTag: ScalarTag = {
  tag: 'tag:yaml.org,2002:float',
  default: true,
  identify: (value) => value instanceof JsonText,
  resolve: (text) => new JsonText(text),
  stringify: ({ value }) => String(value),
};

/** YAML that `parseYaml` reads as the same value. */
export const toYaml = (value: unknown): string => {
  const document = new Document(value, { aliasDuplicateObjects: false, customTags: [exactNumberTag] });
  visit(document, {
    Scalar: (_key, scalar) => {
      // Without quotes it is a merge key.
      if (scalar.value === '<<') scalar.type = 'QUOTE_DOUBLE';
      if (typeof scalar.value === 'string' && hasUnexpandedVariable(scalar.value))
        scalar.type = 'QUOTE_SINGLE';
    },
  });
  return document.toString({ lineWidth: 0, blockQuote: false });
};

/** JSON has no single quotes, so an escape keeps a `${NAME}` from being refused. */
export const toJson = (value: unknown): string => `${escapedJson(value, 2).replaceAll('${', '\\u0024{')}\n`;

/** Counts the limit keys that have their own limits, by queue. */
const countKeyLimits = async (context: CommandContext, names: readonly string[]) => {
  const counts = new Map<string, number>();
  for (const only of names.length === 0 ? [undefined] : new Set(names)) {
    const overrides = await readAll((paging) =>
      whenAllowed(context, () => context.client.overrides.list({ queue: only, ...paging })),
    );
    for (const { queue, limits } of overrides)
      if (limits !== null) counts.set(queue, (counts.get(queue) ?? 0) + 1);
  }
  return counts;
};

const exportAll = async (context: CommandContext, names: readonly string[]): Promise<void> => {
  const { client, output } = context;
  const queues: Queue[] = [];
  for (const name of names) queues.push(await whenAllowed(context, () => client.queues.get(name)));
  if (names.length === 0)
    queues.push(...(await readAll((paging) => whenAllowed(context, () => client.queues.list(paging)))));
  const schedules = (
    await readAll((paging) => whenAllowed(context, () => client.schedules.list(paging)))
  ).filter(({ queue }) => names.length === 0 || names.includes(queue));
  const elsewhere =
    'This installation keeps the stored values when you apply the file. For another installation, write the real values.';
  for (const { name } of queues.filter(({ push }) => isObject(push)))
    output.warning(
      `The push configuration of queue ${name} has secrets, which are written as ${hiddenValue}. ${elsewhere}`,
    );
  for (const { name } of schedules.filter(({ task }) => hasRedactedValue(task.payload)))
    output.warning(`The payload of schedule ${name} has redacted values. ${elsewhere}`);
  for (const [name, count] of await countKeyLimits(context, names))
    output.warning(
      `The file lacks the own limits of ${counted(count, 'limit key')} of queue ${name}. To see them: spool queues overrides list --queue ${name}`,
    );
  const unknown = [
    ...queues.map((queue) => [`queue ${queue.name}`, unknownOfQueue(queue)] as const),
    ...schedules.map((schedule) => [`schedule ${schedule.name}`, unknownOfSchedule(schedule)] as const),
  ];
  for (const [what, paths] of unknown.filter(([, some]) => some.length > 0))
    output.warning(`${describeUnknown(paths)} The file lacks them for ${what}. Upgrade the command.`);
  const file = {
    queues: Object.fromEntries(queues.map((queue) => [queue.name, queueEntry(queue)])),
    schedules: Object.fromEntries(
      schedules.map((schedule) => [schedule.name, scheduleEntry(settingsOf(schedule))]),
    ),
  };
  const text = output.isJson ? toJson(file) : toYaml(file);
  if (Buffer.byteLength(text) > maxFileMiB * mebibyte || typeof checkSize(text) !== 'string')
    output.warning(
      'The file is past the limits of spool apply. Export a few queues at a time: spool export <queues...>',
    );
  await output.write(text);
};

const help = `
Settings that have their default are left out. So are, with a warning, the
pauses and limits of single limit keys, and the settings of a newer Spool that
this command does not know. The command also warns if the file is too large for
spool apply. It adds exactNumbers: true to a schedule that needs it. For tasks,
see spool dead export.

Example:
  spool export > spool.yaml`;

/** `spool export` */
export const addExport = (program: Command): void => {
  subcommand(program, 'export [queues...]', 'Print queues and their schedules as a file for spool apply')
    .addHelpText('after', help)
    .action(withContext(exportAll));
};
