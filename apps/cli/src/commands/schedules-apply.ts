import {
  isObject,
  issueMessage,
  type Schedule,
  scheduleConfiguration,
  type ScheduleConfiguration,
  type ScheduleConfigurationInput,
  scheduleName,
} from '@spool/contracts';
import type { Command } from 'commander';
import { parse, YAMLParseError } from 'yaml';
import { pagesOf, subcommand } from '../arguments.js';
import { readTextFile, withContext, type CommandContext } from '../context.js';
import { usageError } from '../errors.js';
import { formatCount, type ConfirmOptions } from '../terminal.js';

/** A schedule of the file with its defaults. A pause that the file does not mention stays as it is. */
interface WantedSchedule {
  readonly name: string;
  readonly settings: ScheduleConfigurationInput;
}

/** One difference between the file and Spool. */
export interface ScheduleChange {
  readonly name: string;
  readonly change: 'create' | 'replace' | 'delete';
  /** The settings that differ, before and after. */
  readonly settings: readonly { readonly name: string; readonly before: unknown; readonly after: unknown }[];
}

/**
 * Reads the schedules of a YAML text: `schedules` has the configuration of each under its name. Throws a usage error that
 * names the line, or the schedule and its setting.
 */
export const readSchedules = (text: string, file: string): WantedSchedule[] => {
  const document = parseYaml(text, file);
  if (!isObject(document) || !isObject(document['schedules']) || Object.keys(document).length !== 1)
    throw usageError(`${file} has one member, "schedules", with a configuration for each name.`);
  return Object.entries(document['schedules']).map(([name, written]) => {
    const refuse = (issue: { path: readonly PropertyKey[]; message: string } | undefined): never => {
      throw usageError(`${file}: schedule ${name}: ${issue?.path.join('.')} ${issue?.message}`);
    };
    const named = scheduleName.safeParse(name);
    if (!named.success) return refuse(named.error.issues[0]);
    const configuration = scheduleConfiguration.safeParse(written, { error: issueMessage });
    if (!configuration.success) return refuse(configuration.error.issues[0]);
    return { name, settings: toInput(configuration.data) };
  });
};

const parseYaml = (text: string, file: string): unknown => {
  try {
    return parse(text);
  } catch (error) {
    if (error instanceof YAMLParseError) throw usageError(`${file}: ${error.message.trim()}`);
    throw error;
  }
};

const settingNames = [
  'queue',
  'task',
  'specs',
  'startAt',
  'endAt',
  'jitterMs',
  'overlap',
  'catchUp',
  'catchUpWindowMs',
  'paused',
  'note',
] as const;

const isoTime = (ms: number): string => new Date(ms).toISOString();
const isoTimeOrNull = (ms: number | null): string | null => (ms === null ? null : isoTime(ms));

/** A configuration in the form of a request, with every default. */
const toInput = (configuration: ScheduleConfiguration): ScheduleConfigurationInput => {
  const { task, specs, startAt, endAt, ...others } = configuration;
  const payload: unknown = JSON.parse(task.payload);
  return {
    ...others,
    task: { ...task, payload },
    specs: specs.map((spec) => ('cron' in spec ? spec : { ...spec, anchor: isoTime(spec.anchor) })),
    startAt: isoTimeOrNull(startAt),
    endAt: isoTimeOrNull(endAt),
  };
};

/** A value with the members of its objects in the order of their names. */
const ordered = (value: unknown): unknown => {
  if (Array.isArray(value)) return value.map(ordered);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).sort(([left], [right]) => (left < right ? -1 : 1));
  return Object.fromEntries(entries.map(([name, member]) => [name, ordered(member)]));
};

const settingsOf = (schedule: Schedule): ScheduleConfigurationInput =>
  toInput(
    scheduleConfiguration.parse(Object.fromEntries(settingNames.map((name) => [name, schedule[name]]))),
  );

/** The changes that give Spool the schedules of the file; without `prune`, other schedules stay. */
export const changesBetween = (
  wanted: readonly WantedSchedule[],
  current: readonly Schedule[],
  { prune }: { readonly prune: boolean },
): ScheduleChange[] => {
  const present = new Map(current.map((schedule) => [schedule.name, schedule]));
  const names = new Set(wanted.map(({ name }) => name));
  const changed = wanted.flatMap(({ name, settings }): ScheduleChange[] => {
    const schedule = present.get(name);
    if (schedule === undefined) return [{ name, change: 'create', settings: [] }];
    const before = settingsOf(schedule);
    const different = settingNames
      .filter((setting) => settings[setting] !== undefined)
      .map((setting) => ({ name: setting, before: before[setting], after: settings[setting] }))
      .filter((one) => JSON.stringify(ordered(one.before)) !== JSON.stringify(ordered(one.after)));
    return different.length === 0 ? [] : [{ name, change: 'replace', settings: different }];
  });
  const unwanted = prune ? current.filter(({ name }) => !names.has(name)) : [];
  return [...changed, ...unwanted.map(({ name }) => ({ name, change: 'delete' as const, settings: [] }))];
};

const signs = { create: '+', replace: '~', delete: '-' } as const;

const linesOf = ({ name, change, settings }: ScheduleChange): string[] => [
  `${signs[change]} ${name}`,
  ...settings.map(
    ({ name: setting, before, after }) =>
      `    ${setting}: ${JSON.stringify(before)} -> ${JSON.stringify(after)}`,
  ),
];

interface ApplyOptions extends ConfirmOptions {
  readonly prune?: true;
  readonly dryRun?: true;
}

const applyOne = async (
  { client }: CommandContext,
  name: string,
  { wanted, current }: { readonly wanted: readonly WantedSchedule[]; readonly current: readonly Schedule[] },
): Promise<void> => {
  const settings = wanted.find((one) => one.name === name)?.settings;
  const present = current.find((one) => one.name === name);
  if (settings === undefined) {
    await client.schedules.delete(name);
    return;
  }
  // The schedule is as the difference showed it, or the call is refused.
  const condition = present === undefined ? { onlyCreate: true as const } : { onlyVersion: present.version };
  await client.schedules.put(name, settings, { condition });
};

const apply = async (context: CommandContext, file: string, options: ApplyOptions): Promise<void> => {
  const { client, output } = context;
  const wanted = readSchedules(await readTextFile(file), file);
  const current: Schedule[] = [];
  for await (const { items } of pagesOf((paging) => client.schedules.list(paging), { limit: 0, all: true }))
    current.push(...items);
  const changes = changesBetween(wanted, current, { prune: options.prune === true });
  const isDryRun = options.dryRun === true;
  if (!output.isJson) for (const line of changes.flatMap(linesOf)) output.note(line);
  if (changes.length > 0 && !isDryRun) {
    await output.confirm(`Apply ${formatCount(changes.length, 'change')}?`, options);
    for (const { name } of changes) await applyOne(context, name, { wanted, current });
  }
  const verb = isDryRun ? 'would be applied' : 'applied';
  await output.result({ changes, applied: !isDryRun }, `${formatCount(changes.length, 'change')} ${verb}.`);
};

/** `spool schedules apply` */
export const addApply = (schedules: Command): void => {
  subcommand(schedules, 'apply <file>', 'Create and change schedules as a YAML file has them')
    .option('--prune', 'delete the schedules that are not in the file, of every queue that the key covers')
    .option('--dry-run', 'show the differences, and change nothing')
    .option('-y, --yes', 'do not ask')
    .addHelpText(
      'after',
      [
        '\nExample of a file, with the settings of the REST API:',
        '  schedules:',
        '    nightly-report:',
        '      queue: reports',
        '      task: { type: report, payload: { format: pdf } }',
        "      specs: [{ cron: '30 2 * * *', timeZone: Europe/Berlin }]",
      ].join('\n'),
    )
    .action(withContext(apply));
};
