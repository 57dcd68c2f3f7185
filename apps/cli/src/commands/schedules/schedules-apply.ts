import {
  type QueueConfiguration,
  queueConfiguration,
  type Schedule,
  withShortCatchUp,
} from '@spool/contracts';
import type { CommandContext } from '../../context.js';
import type { ApplyCheck } from '../apply/apply-check.js';
import type { Step } from '../apply/changes.js';
import { issuesOfUnknown, unknownOfSchedule } from '../apply/later-settings.js';
import {
  changedSettingsOf,
  hasRedactedValue,
  isAsListed,
  isNoteIgnored,
  newSettingsOf,
  type WantedSchedule,
} from './schedules-file.js';

/** The schedules of a file beside those of Spool. */
export class ScheduleApply {
  readonly #present: ReadonlyMap<string, Schedule>;

  /** `queues` are those that exist after the file is applied. */
  constructor(
    private readonly context: CommandContext,
    private readonly check: ApplyCheck,
    private readonly current: readonly Schedule[],
    private readonly queues: ReadonlyMap<string, QueueConfiguration>,
  ) {
    this.#present = new Map(current.map((schedule) => [schedule.name, schedule]));
  }

  /** Has every change checked, and prints warnings. */
  async plan(wanted: readonly WantedSchedule[], prune: boolean): Promise<Step[]> {
    const steps: Step[] = [];
    for (const schedule of wanted) steps.push(...(await this.#planPut(schedule)));
    const names = new Set(wanted.map(({ name }) => name));
    for (const { name, queue } of this.current.filter((schedule) => !names.has(schedule.name))) {
      const run = () => this.context.client.schedules.delete(name);
      if (prune) steps.push({ kind: 'schedule', name, change: 'delete', settings: [], run });
      else if (!this.queues.has(queue))
        this.check.issues.push(
          `--prune cannot delete queue ${queue}, which has the schedule ${name}: add it to the file.`,
        );
    }
    return steps;
  }

  async #planPut(schedule: WantedSchedule): Promise<Step[]> {
    const { schedules } = this.context.client;
    const { name, settings, describe } = schedule;
    const present = this.#present.get(name);
    if (isNoteIgnored(settings, present))
      this.#warn(schedule, 'note', [
        'Spool stores a note only as the reason for a pause. Use a YAML comment, or add paused: true.',
      ]);
    const queue = this.queues.get(settings.queue);
    if (queue === undefined)
      this.check.issues.push(
        describe(
          ['queue'],
          `There is no queue "${settings.queue}", or the API key has no access to it. Create it: spool queues create ${settings.queue}`,
        ),
      );
    // A Spool that redacts nothing would store the mark.
    if (present === undefined && hasRedactedValue(settings.task.payload)) {
      this.check.issues.push(
        describe(['task', 'payload'], '"[redacted]" stands for a hidden value: write the real value.'),
      );
      return [];
    }
    if (queue === undefined) return [];
    const configuration = withShortCatchUp(settings);
    const unknown = present === undefined ? [] : unknownOfSchedule(present);
    const compare = async (listed: Schedule) =>
      isAsListed(settings, listed)
        ? []
        : await this.check.compare(unknown, (query) => schedules.declare(name, configuration, query));
    const shown = present
      ? changedSettingsOf(present, settings, await compare(present))
      : newSettingsOf(settings);
    if (shown.length === 0) {
      this.#warn(schedule, 'specs', present?.warnings);
      return [];
    }
    const { warnings } = await this.check.ask(describe, () =>
      schedules.check(name, {
        configuration,
        // Spool has stored a scope that this release does not know, so nothing needs to be assumed.
        assumedThreadScope: queueConfiguration.shape.threadScope.safeParse(queue.threadScope).data,
      }),
    );
    this.#warn(schedule, 'specs', warnings);
    this.check.issues.push(...issuesOfUnknown(unknown, describe));
    // The schedule is as the difference showed it, or the call is refused.
    const condition = present ? { onlyVersion: present.version } : { onlyCreate: true as const };
    const run = async () =>
      this.#warn(schedule, 'specs', (await schedules.put(name, configuration, { condition })).warnings);
    return [{ kind: 'schedule', name, change: present ? 'replace' : 'create', settings: shown, run }];
  }

  #warn({ describe }: WantedSchedule, setting: string, warnings: readonly string[] = []): void {
    for (const warning of warnings) this.check.warn(describe([setting], warning));
  }
}
