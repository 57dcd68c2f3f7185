import { z } from 'zod';
import { counted } from './counts.js';
import { joinId, taskId } from './scalars.js';

const count = z.int().min(1);

/** What a change does to expiries (E5), joins (J3) and holds (R32). A member that would count nothing is absent. */
export const sideEffects = z.object({
  expireBeforeDue: z
    .object({ count, sample: z.array(taskId) })
    .optional()
    .describe(
      'The tasks that expire at or before their new time, and so never run. `sample` has up to ten ids.',
    ),
  heldByExpiry: count
    .optional()
    .describe('How many threads the deaths of the tasks in `expireBeforeDue` hold.'),
  leaveJoin: count.optional().describe('How many tasks their joins stop waiting for.'),
  blockJoin: count
    .optional()
    .describe('How many tasks keep their joins from closing, because they end without completing.'),
  closedJoins: z
    .object({ count, sample: z.array(joinId) })
    .optional()
    .describe('The joins that close, so that Spool enqueues their final tasks. `sample` has up to ten ids.'),
  returnWithoutJoin: count
    .optional()
    .describe(
      'How many tasks come back without their join, because it has ended. For `cancel`, this applies to an undo.',
    ),
  returnWithoutExpiry: count
    .optional()
    .describe('How many tasks come back without their expiry. For `cancel`, this applies to an undo.'),
  returnExpired: count
    .optional()
    .describe('How many of the tasks in `returnWithoutExpiry` have already expired.'),
  returnSuperseded: z
    .object({ count, sample: z.array(z.object({ id: taskId, supersededBy: taskId })) })
    .optional()
    .describe(
      'The tasks that are named by their ids, and come back although newer tasks supersede them. `sample` has up to ten.',
    ),
  endedHolds: count
    .optional()
    .describe('For `erase`: how many threads go on, because the task whose death holds them is erased.'),
  erasedFinalTasks: z
    .object({ count, sample: z.array(joinId) })
    .optional()
    .describe(
      'For `erase`: the open joins that are deleted, because their final tasks match. `sample` has up to ten ids of joins.',
    ),
  remainingFollowUps: z
    .object({ count, sample: z.array(taskId) })
    .optional()
    .describe(
      'For `erase`: the follow-ups of erased tasks that do not match, and so stay. `sample` has up to ten ids. Spool counts the direct follow-ups of up to 1,000 selected tasks.',
    ),
  remainingSchedules: z
    .object({ count, sample: z.array(z.string()) })
    .optional()
    .describe('For `erase`: the schedules whose tasks match. They stay. `sample` has up to ten names.'),
});
export type SideEffects = z.infer<typeof sideEffects>;

const listed = (some: { readonly count: number; readonly sample: readonly string[] }): string =>
  `${some.sample.join(', ')}${some.count > some.sample.length ? ', …' : ''}`;

const describeReturn = ({ returnExpired, returnWithoutExpiry, returnWithoutJoin }: SideEffects): string[] =>
  [
    returnExpired && `${counted(returnExpired, 'expired task')} will run.`,
    returnWithoutExpiry && `${counted(returnWithoutExpiry, 'task')} will have no expiry any more.`,
    returnWithoutJoin &&
      `${counted(returnWithoutJoin, 'task')} will belong to no join, because a join never opens again.`,
  ].filter((sentence) => typeof sentence === 'string');

const describeSuperseded = ({ returnSuperseded: tasks }: SideEffects): string | undefined => {
  if (tasks === undefined) return undefined;
  const sample = tasks.sample.map(({ id, supersededBy }) => `task ${supersededBy} has replaced task ${id}`);
  return `${counted(tasks.count, 'superseded task')} will run, and could overwrite newer data: ${listed({ ...tasks, sample })}.`;
};

const describeErasure = ({
  erasedFinalTasks: finals,
  remainingFollowUps: followUps,
  remainingSchedules: schedules,
}: SideEffects): (string | undefined)[] => [
  finals &&
    `${counted(finals.count, 'final task')} will be erased first, and ${finals.count === 1 ? 'its join' : 'their joins'} deleted: ${listed(finals)}.`,
  followUps &&
    `${counted(followUps.count, 'follow-up')} of erased tasks will stay, because the filter does not select ${followUps.count === 1 ? 'it' : 'them'}: ${listed(followUps)}.`,
  schedules &&
    `${counted(schedules.count, 'schedule')} will stay, and can enqueue more such tasks: ${listed(schedules)}.`,
];

/** A preview, a forecast or an operation. */
export interface ChangeWithSideEffects {
  readonly action: string;
  readonly sideEffects?: SideEffects | undefined;
}

/** The warnings of the console and the command line before a change. */
export const describeSideEffects = ({
  action,
  sideEffects: effects = {},
}: ChangeWithSideEffects): string[] => {
  const {
    expireBeforeDue: expiring,
    heldByExpiry,
    leaveJoin,
    blockJoin,
    closedJoins: closed,
    endedHolds,
  } = effects;
  return [
    expiring &&
      `${counted(expiring.count, 'task')} will expire before the new time, and will not run: ${listed(expiring)}. A reschedule does not move the expiry.`,
    heldByExpiry && `${counted(heldByExpiry, 'thread')} will then be held by the death of an expired task.`,
    leaveJoin && `${counted(leaveJoin, 'task')} will count as removed in a join, which can then close.`,
    blockJoin &&
      `${counted(blockJoin, 'task')} will not complete, which blocks ${blockJoin === 1 ? 'its join' : 'their joins'}. A blocked join runs its final task only if you close it.`,
    closed &&
      `${counted(closed.count, 'join')} will close, and Spool will enqueue ${closed.count === 1 ? 'its final task: join' : 'their final tasks: joins'} ${listed(closed)}. You cannot undo that.`,
    endedHolds && `${counted(endedHolds, 'held thread')} will go on without the task that died.`,
    describeSuperseded(effects),
    ...describeErasure(effects),
    ...describeReturn(effects).map((sentence) =>
      action === 'cancel' ? `After an undo, ${sentence}` : sentence,
    ),
  ].filter((sentence) => typeof sentence === 'string');
};

/** The warnings before the undo of an operation. Its counts are those of its start, so more joins may have closed. */
export const describeUndoEffects = ({
  action,
  sideEffects: effects = {},
}: ChangeWithSideEffects): string[] => {
  if (action !== 'cancel') return [];
  const uncertain = (effects.leaveJoin ?? 0) - (effects.returnWithoutJoin ?? 0);
  return [
    ...describeReturn(effects),
    ...(uncertain > 0
      ? [`${counted(uncertain, 'task')} will return to a join only if that join is still open.`]
      : []),
  ];
};
