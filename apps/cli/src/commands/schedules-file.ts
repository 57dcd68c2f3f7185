import {
  isObject,
  issueMessage,
  scheduleConfiguration,
  scheduleName,
  type Schedule,
  type ScheduleConfiguration,
  type ScheduleConfigurationInput,
} from '@spool/contracts';
import { usageError } from '../errors.js';
import { fileError } from '../input/text.js';
import { parseYaml } from '../input/yaml.js';

/** A schedule of the file with its defaults. A pause that the file does not mention stays as it is. */
export interface WantedSchedule {
  readonly name: string;
  readonly settings: ScheduleConfigurationInput;
  /** A message on the setting at a path, with the file, the line and the schedule. */
  readonly describe: (path: readonly PropertyKey[], message: string) => string;
}

/** One difference between the file and Spool. */
export interface ScheduleChange {
  readonly name: string;
  readonly change: 'create' | 'replace' | 'delete';
  /** The settings that differ, before and after. */
  readonly settings: readonly { readonly name: string; readonly before: unknown; readonly after: unknown }[];
}

/** The members of a file besides `schedules`, which hold anchors as in Docker Compose. */
const isExtension = (name: string): boolean => name.startsWith('x-');

/**
 * Reads the schedules of a YAML text: `schedules` has the configuration of each under its name. Throws a usage error that
 * names the line, the schedule and the setting of every issue.
 */
export const readSchedules = (text: string, file: string): WantedSchedule[] => {
  const { value, lineOf } = parseYaml(text, file);
  const { schedules, ...others } = isObject(value) ? value : {};
  const unknown = Object.keys(others).find((name) => !isExtension(name));
  if (!isObject(schedules) || unknown !== undefined) {
    const issue =
      'The file has "schedules", with a configuration for each name. Other members begin with "x-".';
    throw fileError(file, lineOf([unknown ?? 'schedules']), issue);
  }
  const issues: string[] = [];
  const wanted = Object.entries(schedules).flatMap(([name, written]) => {
    const describe: WantedSchedule['describe'] = (path, message) =>
      `${file}: line ${lineOf(['schedules', name, ...path])}: schedule ${name}: ${path.length === 0 ? '' : `${path.join('.')}: `}${message}`;
    const named = scheduleName.safeParse(name);
    const configuration = scheduleConfiguration.safeParse(written, { error: issueMessage });
    for (const issue of [...(named.error?.issues ?? []), ...(configuration.error?.issues ?? [])]) {
      const key = issue.code === 'unrecognized_keys' ? issue.keys.slice(0, 1) : [];
      issues.push(describe([...issue.path, ...key], issue.message));
    }
    return configuration.success ? [{ name, settings: toInput(configuration.data), describe }] : [];
  });
  if (issues.length > 0) throw usageError(issues.join('\n'));
  return wanted;
};

/** Whether the note of a schedule has no effect. A note is the reason of a pause, and Spool keeps no other. */
export const isNoteIgnored = (
  { note, paused }: ScheduleConfigurationInput,
  present: Schedule | undefined,
): boolean => typeof note === 'string' && !(paused ?? present?.paused ?? false);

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
      .filter((setting) => setting !== 'note' || !isNoteIgnored(settings, schedule))
      .map((setting) => ({ name: setting, before: before[setting], after: settings[setting] }))
      .filter((one) => JSON.stringify(ordered(one.before)) !== JSON.stringify(ordered(one.after)));
    return different.length === 0 ? [] : [{ name, change: 'replace', settings: different }];
  });
  const unwanted = prune ? current.filter(({ name }) => !names.has(name)) : [];
  return [...changed, ...unwanted.map(({ name }) => ({ name, change: 'delete' as const, settings: [] }))];
};
