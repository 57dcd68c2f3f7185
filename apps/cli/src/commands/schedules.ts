import {
  isObject,
  issueMessage,
  scheduleConfiguration,
  scheduleName,
  type BackfillRequest,
  type CronSpec,
  type Schedule,
  type ScheduleConfiguration,
  type ScheduleConfigurationInput,
  type ScheduleRun,
} from '@spool/contracts';
import type { Command } from 'commander';
import { parse, YAMLParseError } from 'yaml';
import {
  listCommand,
  printList,
  readAll,
  subcommand,
  timeArgument,
  type PagingOptions,
} from '../arguments.js';
import { readTextFile, withContext, type CommandContext } from '../context.js';
import { usageError } from '../errors.js';
import { formatCounted, formatDuration, formatTime, type Column, type ConfirmOptions } from '../terminal.js';

/** A schedule of the file with its defaults. A pause that the file does not mention stays as it is. */
interface WantedSchedule {
  readonly name: string;
  readonly settings: ScheduleConfigurationInput;
}

/** One difference between the file and Spool. */
interface ScheduleChange {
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
  const current = await readAll((paging) => client.schedules.list(paging));
  const changes = changesBetween(wanted, current, { prune: options.prune === true });
  const isDryRun = options.dryRun === true;
  if (!output.isJson) for (const line of changes.flatMap(linesOf)) output.note(line);
  if (changes.length > 0 && !isDryRun) {
    await output.confirm(`Apply ${formatCounted(changes.length, 'change')}?`, options);
    for (const { name } of changes) await applyOne(context, name, { wanted, current });
  }
  const verb = isDryRun ? 'would be applied' : 'applied';
  await output.result({ changes, applied: !isDryRun }, `${formatCounted(changes.length, 'change')} ${verb}.`);
};

/** `spool schedules apply` */
const addApply = (schedules: Command): void => {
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

const describeSpec = (spec: Schedule['specs'][number]): string =>
  'cron' in spec ? `${spec.cron} ${spec.timeZone}` : `every ${formatDuration(spec.everyMs)}`;

const scheduleColumns: readonly Column<Schedule>[] = [
  { title: 'SCHEDULE', value: ({ name }) => name },
  { title: 'QUEUE', value: ({ queue }) => queue },
  { title: 'TIMES', value: ({ specs }) => specs.map(describeSpec).join(', ') },
  { title: 'NEXT', value: ({ nextAt }) => formatTime(nextAt) },
  { title: 'LAST', value: ({ lastRuns }) => formatTime(lastRuns[0]?.dueAt) },
  { title: 'OUTCOME', value: ({ lastRuns }) => lastRuns[0]?.outcome },
  { title: 'PAUSED', value: ({ paused, note }) => (paused ? (note ?? 'yes') : '') },
];

const runColumns: readonly Column<ScheduleRun>[] = [
  { title: 'DUE', value: ({ dueAt }) => formatTime(dueAt) },
  { title: 'OUTCOME', value: ({ outcome }) => outcome },
  { title: 'TASK', value: ({ taskId }) => taskId, align: 'right' },
  { title: 'STATE', value: ({ taskState }) => taskState },
];

const showSchedule = async ({ output }: CommandContext, schedule: Schedule): Promise<void> => {
  if (output.isJson) return await output.document(schedule);
  const { task } = schedule;
  await output.details([
    ['schedule', schedule.name],
    ['paused', schedule.paused ? (schedule.note ?? 'yes') : 'no'],
    ['next', formatTime(schedule.nextAt)],
    ['queue', schedule.queue],
    ...schedule.specs.map((spec) => ['times', describeSpec(spec)] as const),
    ['from', formatTime(schedule.startAt)],
    ['to', formatTime(schedule.endAt)],
    ['jitter', schedule.jitterMs === 0 ? null : formatDuration(schedule.jitterMs)],
    ['overlap', schedule.overlap],
    ['catch-up', `${schedule.catchUp} within ${formatDuration(schedule.catchUpWindowMs)}`],
    ['type', task.type],
    ['thread', task.threadId],
    ['payload', JSON.stringify(task.payload)],
    ['attempts', task.maxAttempts],
    ['priority', task.priority],
    ['limit key', task.limitKey],
    ['tags', task.tags?.join(', ')],
    ['version', schedule.version],
    ['changed', formatTime(schedule.updatedAt)],
    ...schedule.lastRuns.map(({ dueAt, outcome }) => ['run', `${formatTime(dueAt)} ${outcome}`] as const),
  ]);
};

interface PreviewOptions {
  readonly timeZone?: string;
}

const previewSpec = (cron: string, { timeZone }: PreviewOptions): CronSpec => ({
  cron,
  timeZone: timeZone ?? 'UTC',
});

const addReadCommands = (schedules: Command): void => {
  listCommand(schedules, 'list', 'List schedules by name')
    .option('-q, --queue <queue>', 'of this queue')
    .action(
      withContext((context, options: PagingOptions & { readonly queue?: string }) =>
        printList(context, scheduleColumns, options, (paging) =>
          context.client.schedules.list({ queue: options.queue, ...paging }),
        ),
      ),
    );
  subcommand(schedules, 'show <schedule>', 'Show a schedule: its times, its task and its latest runs').action(
    withContext(async (context, name: string) =>
      showSchedule(context, await context.client.schedules.get(name)),
    ),
  );
  listCommand(schedules, 'runs <schedule>', 'List the runs of a schedule, newest first').action(
    withContext((context, name: string, options: PagingOptions) =>
      printList(context, runColumns, options, (paging) => context.client.schedules.listRuns(name, paging)),
    ),
  );
  subcommand(schedules, 'preview <cron>', 'Print the next times of a cron expression')
    .option('--time-zone <zone>', 'an IANA time zone (default: UTC)')
    .addHelpText('after', "\nExample:\n  spool schedules preview '30 2 * * *' --time-zone Europe/Berlin")
    .action(
      withContext(async ({ client, output }, cron: string, options: PreviewOptions) => {
        const preview = await client.schedules.preview({ specs: [previewSpec(cron, options)] });
        if (output.isJson) return await output.document(preview);
        for (const { dueAt } of preview.items) await output.line(formatTime(dueAt));
      }),
    );
};

interface BackfillOptions extends ConfirmOptions {
  readonly from?: string;
  readonly to?: string;
  readonly dryRun?: true;
}

const rangeOf = ({ from, to }: BackfillOptions): { from: string; to: string } => {
  if (from === undefined || to === undefined) throw usageError('A backfill needs --from and --to.');
  return { from, to };
};

const fresh = (runs: readonly ScheduleRun[]): readonly ScheduleRun[] =>
  runs.filter(({ taskId }) => taskId === null);

const backfill = async (context: CommandContext, name: string, options: BackfillOptions): Promise<void> => {
  const { client, output } = context;
  const range = rangeOf(options);
  const call = (dryRun: BackfillRequest['dryRun']) => client.schedules.backfill(name, { ...range, dryRun });
  const planned = await call(true);
  const count = formatCounted(fresh(planned.runs).length, 'task');
  if (options.dryRun === true) {
    if (output.isJson) return await output.document(planned);
    if (planned.runs.length > 0) await output.table(runColumns, planned.runs);
    return output.note(`${count} would be enqueued.`);
  }
  await output.confirm(`Enqueue ${count} of ${name}?`, options);
  await output.result(await call(false), `${count} enqueued.`);
};

const addControlCommands = (schedules: Command): void => {
  subcommand(schedules, 'pause <schedule>', 'Pause a schedule')
    .option('--note <text>', 'the reason, which everybody can read')
    .action(
      withContext(async ({ client, output }, name: string, options: { readonly note?: string }) =>
        output.result(await client.schedules.pause(name, options), `${name} is paused.`),
      ),
    );
  subcommand(schedules, 'resume <schedule>', 'Resume a schedule from its next time on').action(
    withContext(async ({ client, output }, name: string) => {
      const schedule = await client.schedules.resume(name);
      await output.result(schedule, `${name} is resumed; its next time is ${formatTime(schedule.nextAt)}.`);
    }),
  );
  subcommand(schedules, 'trigger <schedule>', 'Enqueue a schedule’s task now').action(
    withContext(async ({ client, output }, name: string) => {
      const run = await client.schedules.trigger(name);
      await output.result(run, `Enqueued task ${run.taskId}.`);
    }),
  );
  subcommand(schedules, 'backfill <schedule>', 'Enqueue the tasks of past times that have none')
    .option('--from <time>', 'the first time', timeArgument)
    .option('--to <time>', 'the end, which is not included', timeArgument)
    .option('--dry-run', 'show the times, and enqueue nothing')
    .option('-y, --yes', 'do not ask')
    .addHelpText('after', '\nExample:\n  spool schedules backfill nightly-report --from -3d --to now')
    .action(withContext(backfill));
  subcommand(schedules, 'delete <schedule>', 'Delete a schedule and its runs; its tasks stay')
    .option('-y, --yes', 'do not ask')
    .action(
      withContext(async ({ client, output }, name: string, options: ConfirmOptions) => {
        await output.confirm(`Delete the schedule ${name} and its runs?`, options);
        await client.schedules.delete(name);
        await output.result({ schedule: name, deleted: true }, `${name} is deleted.`);
      }),
    );
};

/** `spool schedules …` */
export const addSchedules = (program: Command): void => {
  const schedules = program
    .command('schedules')
    .alias('schedule')
    .description('List, show, configure and run schedules');
  addReadCommands(schedules);
  addApply(schedules);
  addControlCommands(schedules);
};
