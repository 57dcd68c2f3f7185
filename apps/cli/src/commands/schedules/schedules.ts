import {
  counted,
  type BackfillRequest,
  type CronSpec,
  type Schedule,
  type ScheduleRun,
} from '@spool/contracts';
import type { Command } from 'commander';
import { listCommand, printList, subcommand, timeArgument, type PagingOptions } from '../../arguments.js';
import { withContext, type CommandContext } from '../../context.js';
import { usageError } from '../../errors.js';
import { jsonOf } from '../../exact-numbers.js';
import { formatDuration, formatTime, type Column, type ConfirmOptions } from '../../terminal.js';
import { addScheduleApply } from '../apply/apply.js';
import { ifReadable } from '../operations/side-effects.js';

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
  for (const warning of schedule.warnings ?? []) output.warning(warning);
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
    [
      'catch-up',
      `${schedule.catchUp} within ${formatDuration(schedule.catchUpWindowMs)}${schedule.catchUpBeyondWindow === true && schedule.catchUp !== 'none' ? ', or else the latest' : ''}`,
    ],
    ['type', task.type],
    ['thread', task.threadId],
    ['payload', jsonOf(task.payload)],
    ['attempts', task.maxAttempts],
    ['time to live', task.ttlMs === undefined ? null : formatDuration(task.ttlMs)],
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
    .option('-q, --queue <queue>', 'only in this queue')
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
  listCommand(
    schedules,
    'runs <schedule>',
    'List the times at which a schedule was due and what happened, newest first',
  ).action(
    withContext((context, name: string, options: PagingOptions) =>
      printList(context, runColumns, options, (paging) => context.client.schedules.listRuns(name, paging)),
    ),
  );
  subcommand(schedules, 'preview <cron>', 'Print the next times at which a cron expression is due')
    .option('--time-zone <zone>', 'an IANA time zone (default: UTC)')
    .addHelpText('after', "\nExample:\n  spool schedules preview '30 2 * * *' --time-zone Europe/Berlin")
    .action(
      withContext(async ({ client, output }, cron: string, options: PreviewOptions) => {
        const preview = await client.schedules.preview({ specs: [previewSpec(cron, options)] });
        if (output.isJson) return await output.document(preview);
        for (const warning of preview.warnings ?? []) output.warning(warning);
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
  const count = counted(fresh(planned.runs).length, 'task');
  if (options.dryRun === true) {
    if (output.isJson) return await output.document(planned);
    if (planned.runs.length > 0) await output.table(runColumns, planned.runs);
    return output.note(`${count} would be enqueued.`);
  }
  await output.confirm(`Enqueue ${count} of ${name}?`, options);
  const made = await call(false);
  await output.result(made, `${counted(made.enqueued ?? 0, 'task')} enqueued.`);
};

const addControlCommands = (schedules: Command): void => {
  subcommand(schedules, 'pause <schedule>', 'Pause a schedule')
    .option('--note <text>', 'the reason, which everybody can read')
    .action(
      withContext(async ({ client, output }, name: string, options: { readonly note?: string }) => {
        const before = await ifReadable(client.schedules.get(name));
        // A second pause replaces the note of the first, even with none.
        const note = options.note ?? before?.note ?? undefined;
        await output.result(await client.schedules.pause(name, { note }), `${name} is paused.`);
        if (before?.paused === true)
          output.note(`It was already paused${before.note === null ? '' : ` (${before.note})`}.`);
      }),
    );
  subcommand(
    schedules,
    'resume <schedule>',
    'Resume a schedule, starting with the next time that it is due',
  ).action(
    withContext(async ({ client, output }, name: string) => {
      const before = await ifReadable(client.schedules.get(name));
      const schedule = await client.schedules.resume(name);
      const change = before?.paused === false ? 'was not paused' : 'is resumed';
      await output.result(schedule, `${name} ${change}; its next time is ${formatTime(schedule.nextAt)}.`);
    }),
  );
  subcommand(schedules, 'trigger <schedule>', 'Enqueue a schedule’s task now').action(
    withContext(async ({ client, output }, name: string) => {
      const run = await client.schedules.trigger(name);
      await output.result(run, `Enqueued task ${run.taskId}.`);
    }),
  );
  subcommand(
    schedules,
    'backfill <schedule>',
    'Enqueue the tasks that a schedule did not enqueue in a past period',
  )
    .option('--from <time>', 'the first time', timeArgument)
    .option('--to <time>', 'the end, which is not included', timeArgument)
    .option('--dry-run', 'show the times, and enqueue nothing')
    .option('-y, --yes', 'do not ask for confirmation')
    .addHelpText('after', '\nExample:\n  spool schedules backfill nightly-report --from -3d --to now')
    .action(withContext(backfill));
  subcommand(
    schedules,
    'delete <schedule>',
    'Delete a schedule and its history; the tasks that it enqueued stay',
  )
    .option('-y, --yes', 'do not ask for confirmation')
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
  addScheduleApply(schedules);
  addControlCommands(schedules);
};
