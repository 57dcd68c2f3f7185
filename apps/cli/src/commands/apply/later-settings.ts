/** A newer Spool has settings that this release does not know. A PUT would reset them, so they are changed with a PATCH. */
import {
  isObject,
  type Queue,
  queueConfiguration,
  type QueueConfiguration,
  queueDetail,
  type Schedule,
  schedule as scheduleSchema,
  type ScheduleConfigurationInput,
  scheduleSettings,
  splitUnknown,
} from '@spool/contracts';
import type { z } from 'zod';
import { differs } from './changes.js';

type Members = Readonly<Record<string, unknown>>;

/** The paths of the unknown members that can be settings. At the top, a response does not tell settings from state. */
const unknownOf = (value: Members, response: z.ZodObject, configuration: z.ZodObject): string[] => {
  const mayBeSetting = (name: string): boolean => name in configuration.shape || !(name in response.shape);
  const settings = Object.fromEntries(Object.entries(value).filter(([name]) => mayBeSetting(name)));
  return splitUnknown(configuration, settings).unknownPaths;
};

export const unknownOfQueue = (queue: Queue): string[] => unknownOf(queue, queueDetail, queueConfiguration);

export const unknownOfSchedule = (schedule: Schedule): string[] =>
  unknownOf(schedule, scheduleSchema, scheduleSettings);

export const describeUnknown = (paths: readonly string[]): string =>
  `Spool is newer than this command, which does not know ${paths.join(', ')}.`;

/** The options of a patch that Spool refuses unless the queue or schedule has this version. */
export const onlyVersion = (version: number) => ({ headers: { 'if-match': `"${version}"` } });

/** The members that differ, with null for those that go. Objects are merged down to the depth `levels`. */
const patchBetween = (before: Members, after: Members, levels: number): Record<string, unknown> => {
  const names = new Set([...Object.keys(before), ...Object.keys(after)]);
  const changed = [...names].filter((name) => differs({ before: before[name], after: after[name] }));
  return Object.fromEntries(
    changed.map((name) => {
      const [old, wanted = null] = [before[name], after[name]];
      const isMerged = levels > 1 && isObject(old) && isObject(wanted);
      return [name, isMerged ? patchBetween(old, wanted, levels - 1) : wanted];
    }),
  );
};

export const queuePatchOf = (before: QueueConfiguration, wanted: QueueConfiguration): Members => {
  // A push without `headers` keeps the stored ones.
  const push = wanted.push && { ...wanted.push, headers: wanted.push.headers ?? before.push?.headers };
  const patch = patchBetween(before, { ...wanted, push }, Number.POSITIVE_INFINITY);
  // Spool drops the target with the mode, and refuses null for it.
  return 'deadLetter' in patch ? { ...patch, deadLetter: wanted.deadLetter } : patch;
};

/** Spool merges the members of `task`, and nothing below them. A pause that is not mentioned stays. */
export const schedulePatchOf = (
  before: ScheduleConfigurationInput,
  { paused = before.paused, note = before.note, ...wanted }: ScheduleConfigurationInput,
): Members => patchBetween(before, { ...wanted, paused, note }, 2);
