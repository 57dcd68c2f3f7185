import { SpoolProblem } from '@spool/client';
import type { Schedule } from '@spool/contracts';
import type { Command } from 'commander';
import { readAll, subcommand } from '../arguments.js';
import { whenAllowed, withContext, type CommandContext } from '../context.js';
import { CommandError, endedEarly, isOutcomeUnknown, usageError } from '../errors.js';
import { readTextFile } from '../input/text.js';
import { formatCounted, type ConfirmOptions } from '../terminal.js';
import {
  changesBetween,
  isNoteIgnored,
  readSchedules,
  type ScheduleChange,
  type WantedSchedule,
} from './schedules-file.js';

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

/** The schedules of a file beside those of Spool. */
class ScheduleApply {
  readonly changes: readonly ScheduleChange[];
  readonly #present: ReadonlyMap<string, Schedule>;
  readonly #warnings = new Set<string>();

  constructor(
    private readonly context: CommandContext,
    private readonly wanted: readonly WantedSchedule[],
    current: readonly Schedule[],
    prune: boolean,
  ) {
    this.changes = changesBetween(wanted, current, { prune });
    this.#present = new Map(current.map((schedule) => [schedule.name, schedule]));
  }

  /** Has Spool judge the queues and the times of all changes, and prints warnings. Throws a usage error with every issue. */
  async check(): Promise<void> {
    const changed = new Set(this.changes.map(({ name }) => name));
    const queues = new Map<string, boolean>();
    const issues: string[] = [];
    for (const schedule of this.wanted) {
      const { name, settings, describe } = schedule;
      const present = this.#present.get(name);
      if (isNoteIgnored(settings, present))
        this.#warn(schedule, 'note', [
          'It is not stored: a note is the reason of a pause. Use a comment, or add paused: true.',
        ]);
      if (!changed.has(name)) {
        this.#warn(schedule, 'specs', present?.warnings);
        continue;
      }
      const { queue } = settings;
      if (!queues.has(queue)) queues.set(queue, await this.#hasQueue(queue));
      if (queues.get(queue) === false)
        issues.push(
          describe(
            ['queue'],
            `There is no queue "${queue}", or the key does not cover it. Create it: spool queues create ${queue}`,
          ),
        );
      issues.push(...(await this.#issuesOfTimes(schedule, present)));
    }
    if (issues.length > 0) throw usageError([...issues, 'Nothing was changed.'].join('\n'));
  }

  /** Makes the changes in their order. Throws a CommandError that says how far it came. */
  async run(): Promise<void> {
    const { signal, output } = this.context;
    const { ending } = output.terminal;
    for (const [index, { name }] of this.changes.entries()) {
      const describe = (state: string): string =>
        `Applied: ${index} of ${formatCounted(this.changes.length, 'change')}. That of schedule ${name} ${state}. Apply the file again to go on.`;
      ending.describe = () => describe('may be applied');
      await whenAllowed(this.context, () => this.#applyOne(name)).catch((error: unknown) => {
        const state = isOutcomeUnknown(error) ? 'may be applied' : 'is not applied';
        throw endedEarly(error === signal.reason ? null : error, describe(state));
      });
    }
    ending.describe = () =>
      `Applied: ${formatCounted(this.changes.length, 'change')}. The whole file is done.`;
  }

  async #hasQueue(queue: string): Promise<boolean> {
    try {
      await whenAllowed(this.context, () => this.context.client.queues.get(queue));
      return true;
    } catch (error) {
      if (error instanceof SpoolProblem && error.code === 'queue_not_found') return false;
      throw error;
    }
  }

  async #issuesOfTimes(schedule: WantedSchedule, present: Schedule | undefined): Promise<string[]> {
    const { specs, startAt, endAt } = schedule.settings;
    try {
      const preview = await whenAllowed(this.context, () =>
        this.context.client.schedules.preview({ specs, startAt, endAt }),
      );
      this.#warn(schedule, 'specs', preview.warnings);
      return [];
    } catch (error) {
      if (!(error instanceof SpoolProblem) || error.code !== 'validation_failed' || error.errors.length === 0)
        throw error;
      return error.errors.flatMap(({ path, message }) => {
        const parts = path.split('/').slice(1);
        const spec = specs[Number(parts[1])];
        // A schedule may keep an expression that the preview refuses.
        const isStored = present?.specs.some(
          (one) => 'cron' in one && one.cron === spec?.cron && one.timeZone === spec.timeZone,
        );
        if (isStored !== true) return [schedule.describe(parts, message)];
        this.#warn(schedule, 'specs', present?.warnings);
        return [];
      });
    }
  }

  async #applyOne(name: string): Promise<void> {
    const { schedules } = this.context.client;
    const schedule = this.wanted.find((one) => one.name === name);
    if (schedule === undefined) return await schedules.delete(name);
    const present = this.#present.get(name);
    // The schedule is as the difference showed it, or the call is refused.
    const condition =
      present === undefined ? { onlyCreate: true as const } : { onlyVersion: present.version };
    const { warnings } = await schedules.put(name, schedule.settings, { condition });
    this.#warn(schedule, 'specs', warnings);
  }

  /** Prints each warning once. */
  #warn({ describe }: WantedSchedule, setting: string, warnings: readonly string[] = []): void {
    for (const warning of warnings) {
      const message = describe([setting], warning);
      if (!this.#warnings.has(message)) this.context.output.warning(message);
      this.#warnings.add(message);
    }
  }
}

const apply = async (context: CommandContext, file: string, options: ApplyOptions): Promise<void> => {
  const { client, output, signal } = context;
  const unchanged = 'Nothing was changed.';
  output.terminal.ending.describe = () => unchanged;
  const wanted = readSchedules(await readTextFile(file), file);
  const current = await readAll((paging) => client.schedules.list(paging));
  const applying = new ScheduleApply(context, wanted, current, options.prune === true);
  await applying.check().catch((error: unknown) => {
    throw error instanceof CommandError
      ? error
      : endedEarly(error === signal.reason ? null : error, unchanged);
  });
  const { changes } = applying;
  const isDryRun = options.dryRun === true;
  for (const line of changes.flatMap(linesOf)) output.note(line);
  if (changes.length > 0 && !isDryRun) {
    await output.confirm(`Apply ${formatCounted(changes.length, 'change')}?`, options);
    await applying.run();
  }
  const verb = isDryRun ? 'would be applied' : 'applied';
  await output.result({ changes, applied: !isDryRun }, `${formatCounted(changes.length, 'change')} ${verb}.`);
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
