/** Compares declared settings with stored ones, for the service and for `MemorySpool`. */
import type { DeclarationResult, SettingChange } from './declaration.js';
import { isObject, replaceNumbers } from './json.js';
import { hiddenValue } from './push.js';
import { queueConfiguration, type QueueConfiguration } from './queue.js';
import type { SchedulePatch } from './schedule.js';

/** Stands for a declared secret or payload that differs from the stored one, or that Spool does not compare. */
export const givenValue = '(given)';

const withSortedKeys = (_name: string, value: unknown): unknown =>
  isObject(value)
    ? Object.fromEntries(Object.entries(value).sort(([left], [right]) => (left < right ? -1 : 1)))
    : value;

const canonicalText = (json: string): string => {
  // Parsing would round long numbers, so every number is rewritten as `[0,"digits"]`. A plain `"digits"` would make the
  // number equal to a string with the same digits.
  const quoted = replaceNumbers(json, (number) => `[0,"${number}"]`);
  return JSON.stringify(JSON.parse(quoted), withSortedKeys);
};

/** Whether two JSON texts differ at most in the order of their keys. Numbers must have the same characters. */
export const isSameExactJson = (left: string, right: string): boolean =>
  left === right || canonicalText(left) === canonicalText(right);

/** A missing setting means the same as null and as an empty list. */
const textOf = (value: unknown): string =>
  JSON.stringify(Array.isArray(value) && value.length === 0 ? null : (value ?? null), withSortedKeys);

/** The innermost settings that differ. A list counts as one setting. */
export const settingChanges = (before: unknown, after: unknown, path = ''): SettingChange[] => {
  if (!isObject(before) || !isObject(after))
    return textOf(before) === textOf(after) ? [] : [{ path, before, after }];
  const [stored, declared] = [new Map(Object.entries(before)), new Map(Object.entries(after))];
  return [...new Set([...stored.keys(), ...declared.keys()])].flatMap((name) =>
    settingChanges(stored.get(name), declared.get(name), `${path}/${name}`),
  );
};

const resultOf = (isNew: boolean, changes: SettingChange[]): DeclarationResult => {
  if (isNew) return { outcome: 'created', changes };
  return { outcome: changes.length > 0 ? 'changed' : 'unchanged', changes };
};

/** Compares a queue's settings. `stored` is undefined for a new queue. */
export const compareQueue = (
  stored: QueueConfiguration | undefined,
  declared: QueueConfiguration,
): DeclarationResult => {
  // The settings that an earlier release has stored can lack a default.
  const before = queueConfiguration.safeParse(stored ?? {}).data ?? stored;
  return resultOf(stored === undefined, settingChanges(before, declared));
};

interface ScheduleSettings {
  readonly task: { readonly backoff?: object | undefined };
}

/** Compares a schedule's settings, in the form of a response. The result shows neither payload. */
export const compareSchedule = (
  stored: ScheduleSettings | undefined,
  declared: ScheduleSettings,
  isSamePayload: boolean,
): DeclarationResult => {
  const before = stored === undefined ? {} : { ...stored, task: { ...stored.task, payload: hiddenValue } };
  const task = { ...declared.task, payload: isSamePayload ? hiddenValue : givenValue };
  return resultOf(stored === undefined, settingChanges(before, { ...declared, task }));
};

/** A patch replaces a task's whole `backoff`. A declaration does that only if a part that it names differs. */
export const patchOfDeclaration = (
  { task: { backoff } }: ScheduleSettings,
  declared: SchedulePatch,
): SchedulePatch => {
  const named = declared.task?.['backoff'];
  const isKept = isObject(named) && settingChanges(backoff, { ...backoff, ...named }).length === 0;
  return isKept ? { ...declared, task: { ...declared.task, backoff } } : declared;
};
