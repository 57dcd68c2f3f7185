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
import { changesBetween, hasRedactedValue, isNoteIgnored, type WantedSchedule } from './schedules-file.js';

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
    const compared: WantedSchedule[] = [];
    for (const schedule of wanted) compared.push(await this.#checkOne(schedule));
    const byName = new Map(wanted.map((schedule) => [schedule.name, schedule]));
    for (const { name, queue } of prune ? [] : this.current)
      if (!byName.has(name) && !this.queues.has(queue))
        this.check.issues.push(
          `--prune cannot delete queue ${queue}, which has the schedule ${name}: add it to the file.`,
        );
    const changes = changesBetween(compared, this.current, { prune });
    for (const { name } of changes) {
      const [present, schedule] = [this.#present.get(name), byName.get(name)];
      if (present !== undefined && schedule !== undefined)
        this.check.issues.push(...issuesOfUnknown(unknownOfSchedule(present), schedule.describe));
    }
    return changes.map((change) => ({
      ...change,
      kind: 'schedule',
      run: () => this.#applyOne(change.name, byName.get(change.name)),
    }));
  }

  /** Returns the schedule to compare: a payload that stays as it is has its redacted values as Spool shows them. */
  async #checkOne(schedule: WantedSchedule): Promise<WantedSchedule> {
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
      return schedule;
    }
    if (present !== undefined && changesBetween([schedule], [present], { prune: false }).length === 0) {
      this.#warn(schedule, 'specs', present.warnings);
      return schedule;
    }
    if (queue === undefined) return schedule;
    const { warnings, unchangedSecrets } = await this.check.ask(describe, () =>
      this.context.client.schedules.check(name, {
        configuration: withShortCatchUp(settings),
        // Spool has stored a scope that this release does not know, so nothing needs to be assumed.
        assumedThreadScope: queueConfiguration.shape.threadScope.safeParse(queue.threadScope).data,
      }),
    );
    this.#warn(schedule, 'specs', warnings);
    if (present === undefined || !unchangedSecrets.includes('/task/payload')) return schedule;
    return {
      ...schedule,
      settings: { ...settings, task: { ...settings.task, payload: present.task.payload } },
    };
  }

  async #applyOne(name: string, schedule: WantedSchedule | undefined): Promise<void> {
    const { schedules } = this.context.client;
    if (schedule === undefined) return await schedules.delete(name);
    const present = this.#present.get(name);
    // The schedule is as the difference showed it, or the call is refused.
    const condition =
      present === undefined ? { onlyCreate: true as const } : { onlyVersion: present.version };
    const { warnings } = await schedules.put(name, withShortCatchUp(schedule.settings), { condition });
    this.#warn(schedule, 'specs', warnings);
  }

  #warn({ describe }: WantedSchedule, setting: string, warnings: readonly string[] = []): void {
    for (const warning of warnings) this.check.warn(describe([setting], warning));
  }
}
