import {
  givenValue,
  isSameExactJson,
  type Schedule,
  scheduleConfiguration,
  type ScheduleConfiguration,
  type ScheduleConfigurationInput,
  scheduleName,
  scheduleSettings,
  settingChanges,
  splitUnknown,
  withShortCatchUp,
} from '@spool/contracts';
import { exactNumbersIn, jsonOf, parseExact, prepareTask } from '../../exact-numbers.js';
import type { ApplyFile, Entry } from '../apply/apply-file.js';
import { exactSetting } from '../apply/apply-numbers.js';
import { withoutDefaults, type SettingChange } from '../apply/changes.js';

/** A schedule of the file. A pause that the file does not mention stays as it is. */
export type WantedSchedule = Entry<ScheduleConfigurationInput>;

export const readSchedules = (file: ApplyFile): WantedSchedule[] =>
  file.read('schedules', scheduleName, scheduleConfiguration.transform(toInput));

export const hasRedactedValue = (payload: unknown): boolean =>
  JSON.stringify(payload).includes('"[redacted]"');

/** Whether the note of a schedule has no effect. A note is the reason of a pause, and Spool keeps no other. */
export const isNoteIgnored = (
  { note, paused }: ScheduleConfigurationInput,
  present: Schedule | undefined,
): boolean => typeof note === 'string' && !(paused ?? present?.paused ?? false);

const settingNames = scheduleSettings.keyof().options;

const isoTime = (ms: number): string => new Date(ms).toISOString();
const isoTimeOrNull = (ms: number | null): string | null => (ms === null ? null : isoTime(ms));

/** A configuration in the form of a request, with every default. */
const toInput = (configuration: ScheduleConfiguration): ScheduleConfigurationInput => {
  const { task, specs, startAt, endAt, ...others } = configuration;
  const payload = parseExact(task.payload);
  return {
    // A member without a value would not be shown as a change.
    catchUpBeyondWindow: false,
    ...others,
    // A patch removes a limit key by storing null.
    task: { ...task, limitKey: task.limitKey ?? undefined, payload },
    specs: specs.map((spec) => ('cron' in spec ? spec : { ...spec, anchor: isoTime(spec.anchor) })),
    startAt: isoTimeOrNull(startAt),
    endAt: isoTimeOrNull(endAt),
  };
};

/** The settings of a schedule that this release knows. A value that only a later release allows stays as it is. */
export const settingsOf = (schedule: Schedule): ScheduleConfigurationInput => {
  const known = splitUnknown(scheduleConfiguration, schedule).known as ScheduleConfigurationInput;
  const { data } = scheduleConfiguration.safeParse({ ...known, task: prepareTask(known.task) });
  return data === undefined ? known : toInput(data);
};

/** Whether a file has a schedule exactly as Spool lists it. Such a schedule needs no call that compares it. */
export const isAsListed = (wanted: ScheduleConfigurationInput, present: Schedule): boolean => {
  const listed = settingsOf(present);
  const { paused = listed.paused, note = listed.note } = wanted;
  return (
    settingChanges(listed, { ...wanted, paused, note }).length === 0 &&
    isSameExactJson(jsonOf(listed.task.payload), jsonOf(wanted.task.payload))
  );
};

const {
  queue: _,
  task: taskDefaults,
  specs: __,
  ...scheduleDefaults
} = scheduleSettings.parse({
  queue: 'any',
  task: { payload: null },
  specs: [{ cron: '@daily' }],
  paused: false,
  note: null,
});

/** The settings that differ from their defaults. */
export const scheduleEntry = ({
  queue,
  task,
  ...others
}: ScheduleConfigurationInput): Record<string, unknown> => {
  const { payload, ...attributes } = task;
  return {
    queue,
    ...(exactNumbersIn(payload).size > 0 && { [exactSetting]: true }),
    task: { ...withoutDefaults(attributes, taskDefaults), payload },
    ...withoutDefaults(withShortCatchUp(others), scheduleDefaults),
  };
};

/** Only Spool knows which values of the payload it redacts. */
export const newSettingsOf = (settings: ScheduleConfigurationInput): SettingChange[] =>
  Object.entries(scheduleEntry({ ...settings, task: { ...settings.task, payload: givenValue } }))
    .filter(
      ([name, after]) => after !== undefined && (name !== 'note' || !isNoteIgnored(settings, undefined)),
    )
    .map(([name, after]) => ({ name, before: undefined, after }));

/** The changed settings as the command shows them: a change inside `task` shows the whole task. */
export const changedSettingsOf = (
  present: Schedule,
  settings: ScheduleConfigurationInput,
  changes: readonly SettingChange[],
): SettingChange[] => {
  const isChanged = (path: string): boolean => changes.some(({ name }) => `${name}.`.startsWith(`${path}.`));
  const before = settingsOf(present);
  // A payload that stays as it is has its redacted values as Spool shows them.
  const { payload } = (isChanged('task.payload') ? settings : before).task;
  const after = { ...settings, task: { ...settings.task, payload } };
  return settingNames
    .filter((name) => isChanged(name) && after[name] !== undefined)
    .filter((name) => name !== 'note' || !isNoteIgnored(settings, present))
    .map((name) => ({ name, before: before[name], after: after[name] }));
};
