/** A newer Spool has settings that this release does not know. A PUT would reset them, and an export lacks them. */
import {
  type Queue,
  queueConfiguration,
  queueDetail,
  type Schedule,
  schedule as scheduleSchema,
  scheduleSettings,
  splitUnknown,
} from '@spool/contracts';
import type { z } from 'zod';
import type { Describe } from './changes.js';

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

/** The issues of a change to a queue or schedule that has these unknown members. */
export const issuesOfUnknown = (paths: readonly string[], describe: Describe): string[] =>
  paths.length === 0
    ? []
    : [describe([], `${describeUnknown(paths)} This change could reset them. Upgrade the command.`)];
