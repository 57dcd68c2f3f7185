import { z } from 'zod';
import { callerName } from './caller-text.js';
import { deadTaskFilter } from './dead-task.js';
import { describedEnum, paragraphs } from './descriptions.js';
import { headline, rootCause, sharedText } from './listed-error.js';
import { limits } from './limits.js';
import { overrideTerms } from './override.js';
import { paging } from './paging.js';
import { pendingOperations } from './pending-operation.js';
import { currentCounts, retryingTask } from './restart-result.js';
import { type AuditAction } from './route.js';
import {
  decimalId,
  joinId,
  priority,
  queueName,
  taskId,
  taskType,
  threadId,
  wholeNumber,
} from './scalars.js';
import { parseFilter } from './search.js';
import { sideEffects } from './side-effects.js';
import { liveTaskFilter } from './task-query.js';
import { taskPhase } from './task.js';
import { timestampIn, timestampOut } from './time.js';

/** An operation's id: a decimal string. */
export const operationId = decimalId('An operation id').meta({
  description: 'An operation id.',
  examples: ['17'],
});

/** The action of an operation. It decides what the filter selects: see {@link actionTraits}. */
export const operationAction = z.enum([
  'restart',
  'delete',
  'cancel',
  'purge',
  'reschedule',
  'prioritize',
  'move',
  'restore',
  'hold',
  'release',
  'retry',
  'skip',
  'drop',
  'retry-now',
  'erase',
]);
export type OperationAction = z.infer<typeof operationAction>;

/** The things that the filter of an operation selects. A failed thread is one that a death holds (R23). */
export type OperationSubject =
  | 'task'
  | 'dead task'
  | 'enqueued task'
  | 'cancelled task'
  | 'thread'
  | 'held thread'
  | 'failed thread';

const parameters = z.object({
  scheduledAt: timestampIn.optional().describe('The new time, for `reschedule`.'),
  priority: priority.optional().describe('The new priority, for `prioritize`.'),
  toQueue: queueName.optional().describe('The new queue, for `move`.'),
  until: timestampIn.optional().describe('When the holds end by themselves, for `hold`.'),
});
/** The value that an action sets. */
export type OperationParameters = z.output<typeof parameters>;

/** The properties of an action that the service, the console and the command line share. */
export interface ActionTraits {
  readonly subject: OperationSubject;
  /** The past participle, for messages. */
  readonly done: string;
  readonly audit: AuditAction;
  readonly parameter?: keyof OperationParameters;
  /** It runs dead tasks again, so it has a canary and a verification. */
  readonly awaitsEnds?: true;
  /** It cannot be undone. */
  readonly isFinal?: true;
}

/** The traits of each action. */
export const actionTraits: Readonly<Record<OperationAction, ActionTraits>> = {
  restart: { subject: 'dead task', done: 'restarted', audit: 'dead-task.restart', awaitsEnds: true },
  delete: { subject: 'dead task', done: 'deleted', audit: 'dead-task.delete', isFinal: true },
  cancel: { subject: 'enqueued task', done: 'cancelled', audit: 'task.cancel' },
  purge: { subject: 'enqueued task', done: 'deleted', audit: 'queue.purge', isFinal: true },
  erase: { subject: 'task', done: 'erased', audit: 'task.delete', isFinal: true },
  reschedule: {
    subject: 'enqueued task',
    done: 'rescheduled',
    audit: 'task.reschedule',
    parameter: 'scheduledAt',
  },
  'retry-now': { subject: 'enqueued task', done: 'made due', audit: 'task.reschedule' },
  prioritize: {
    subject: 'enqueued task',
    done: 'prioritized',
    audit: 'task.reschedule',
    parameter: 'priority',
  },
  move: { subject: 'enqueued task', done: 'moved', audit: 'task.move', parameter: 'toQueue' },
  restore: { subject: 'cancelled task', done: 'restored', audit: 'task.restore' },
  hold: { subject: 'thread', done: 'held', audit: 'thread.hold', parameter: 'until' },
  release: { subject: 'held thread', done: 'released', audit: 'thread.release' },
  retry: { subject: 'failed thread', done: 'retried', audit: 'thread.resolve', awaitsEnds: true },
  skip: { subject: 'failed thread', done: 'released', audit: 'thread.resolve' },
  drop: { subject: 'failed thread', done: 'released', audit: 'thread.resolve', isFinal: true },
};

/** Whether this release knows an action. A response or a stored operation can have one of a later release. */
export const isKnownAction = (action: string): boolean => Object.hasOwn(actionTraits, action);

/** The traits of an existing operation. An action of a later release has neutral ones. */
export const traitsOf = (action: OperationAction): ActionTraits =>
  isKnownAction(action)
    ? actionTraits[action]
    : { subject: 'task', done: 'processed', audit: 'operation.create' };

/** The noun in which the progress of an action is counted. */
export const unitOf = (action: OperationAction): 'task' | 'thread' =>
  traitsOf(action).subject.endsWith('thread') ? 'thread' : 'task';

/**
 * The state of an operation. `canary`: the first tasks are restarted, and the operation waits for their outcomes.
 * `failed`: it has ended without processing a single task.
 */
export const operationState = z
  .enum(['running', 'paused', 'canary', 'completed', 'cancelled', 'failed'])
  .describe(
    'In the state `canary`, the operation is waiting for the outcomes of its first few restarts. The state `failed` means that the operation could not process a single task.',
  );
export type OperationState = z.infer<typeof operationState>;

const liveTaskSelection = liveTaskFilter.extend({ joinId: joinId.optional() });
const deadTaskSelection = deadTaskFilter.extend({
  ...liveTaskSelection.pick({ ids: true, joinId: true }).shape,
  holdsThread: z.literal(true).optional().describe('Only the dead tasks whose deaths hold their threads.'),
});

/** The filters that apply to each subject. */
export const filterNames: Readonly<Record<OperationSubject, readonly string[]>> = {
  task: liveTaskSelection.omit({ phase: true }).keyof().options,
  'dead task': deadTaskSelection.keyof().options,
  'enqueued task': liveTaskSelection.keyof().options,
  'cancelled task': liveTaskSelection.omit({ phase: true }).keyof().options,
  thread: liveTaskSelection.keyof().options,
  'held thread': ['queue', 'threadId', 'from', 'to'],
  'failed thread': ['queue', 'threadId', 'group', 'ids', 'from', 'to'],
};

/**
 * The subjects of an operation: the filters of their list, or ids. `from` and `to` bound the time at which one became
 * such a subject: its death, enqueue, cancellation or hold. `hold` selects the threads of the live tasks that match.
 * `retry-now` selects the matching tasks that have failed, with the other failed members of their threads (R30).
 * `erase` selects tasks in every state by the time of their enqueue, with their restarts and forwarded copies (R32).
 */
export const operationFilter = z.strictObject({ ...deadTaskSelection.shape, ...liveTaskFilter.shape });
export type OperationFilter = z.output<typeof operationFilter>;

/** Whether a filter leaves nothing out. A part such as `state:dead` or `queue:*` names nothing. */
export const coversEverything = ({ q = '', ...others }: { readonly q?: string | undefined }): boolean =>
  Object.values(others).every((value) => value === undefined) &&
  parseFilter(q).every(({ key, value }) =>
    key === 'state' ? value === 'dead' : ['', 'queue', 'error'].includes(key) && /^\*+$/.test(value),
  );

/** Adds an issue for each filter that the subject of an action does not have, so that none is ignored. */
export const refuseOtherFilters = (
  { action, filter = {} }: { readonly action: string; readonly filter?: OperationFilter | undefined },
  subject: OperationSubject,
  context: z.RefinementCtx,
): void => {
  const names = filterNames[subject];
  const message = `"${action}" selects ${subject}s. You can filter them only by ${names.join(', ')}.`;
  for (const [name, value] of Object.entries(filter))
    if (value !== undefined && !names.includes(name))
      context.addIssue({ code: 'custom', path: ['filter', name], message });
};

const filterOut = z.object({
  ids: z.array(taskId).optional(),
  queue: queueName.optional(),
  threadId: threadId.optional(),
  type: taskType.optional(),
  tag: z.string().optional(),
  joinId: joinId.optional(),
  phase: taskPhase.optional(),
  priority: z.int().optional(),
  limitKey: z.string().optional(),
  errorType: z.string().optional(),
  group: z.string().optional(),
  groups: z.array(z.string()).optional(),
  queues: z.array(queueName).optional(),
  holdsThread: z.literal(true).optional(),
  q: z.string().optional(),
  from: timestampOut.optional(),
  to: timestampOut.optional(),
});
/** The filter of an operation in responses. */
export type OperationFilterOut = z.infer<typeof filterOut>;

/** Applies an action to everything that matches a filter, or previews that as a dry run. */
export const operationRequest = z
  .strictObject({
    action: operationAction,
    filter: operationFilter,
    ...parameters.shape,
    ratePerSecond: wholeNumber(1, limits.operationRatePerSecond).optional(),
    canary: wholeNumber(1, limits.operationCanary)
      .optional()
      .describe(
        'A `restart` or `retry` tries this many tasks first, and pauses if one dies. It takes them from different limit keys and threads, and keeps the order of each thread. It tries the tasks of a key whose live tasks have failed only after the others, and those of a paused queue or key or of a held thread last. A canary task that is cancelled or deleted is replaced by another, also with `canaryPerGroup`.',
      ),
    canaryPerGroup: wholeNumber(1, limits.operationCanary)
      .optional()
      .describe(
        paragraphs(
          'A `restart` tries this many tasks of each error group, and restarts the rest of a group when they have completed. One death stops its group, while the others go on.',
          'Canary tasks come from different limit keys, as far as the first 10,000 tasks allow. Each is the first pending task of its thread.',
          'A group that runs out of tasks passes if one has completed and none has died. A death stops its group whatever the new error is, and also if the queue forwards or discards the task. A death after the group has passed stops nothing. The operation pauses when it can restart no task and every canary task has ended.',
          'A task in a thread that is held for another reason is tried only when the operation has nothing else to restart or to wait for. The same holds for a paused task while its group has tasks that are not paused, and for a task of a key whose live tasks have failed while its group has healthy keys. A task counts as paused if its queue or limit key is, or if its restart would wait behind a first task of its thread that is.',
        ),
      ),
    first: wholeNumber(1, limits.pickedTasks)
      .optional()
      .describe('Limits a `restart` to this many tasks: those that ran first.'),
    maxCount: wholeNumber(0, limits.operationTasks)
      .optional()
      .describe(
        'Spool refuses the operation if it would select more. Send `eligible` of the preview. An action that cannot be undone needs it if the filter is empty, or has only `to`.',
      ),
    previewedAt: timestampIn
      .optional()
      .describe(
        'Send `takenAt` of the preview. Spool refuses the operation if another operation has worked on one of its tasks since then. A move, a restore or an undo brings in tasks that `filter.to` does not keep out.',
      ),
    lastId: taskId
      .optional()
      .describe(
        'With `first`, send `lastId` of the preview. Spool refuses the operation if other tasks have moved up.',
      ),
    dryRun: z.boolean().default(false),
    reason: z.string().max(limits.reasonCharacters).optional(),
  })
  .superRefine(({ action, filter, canary, ...given }, context) => {
    const { subject, parameter, awaitsEnds, isFinal } = actionTraits[action];
    const refuse = (path: string[], message: string) => context.addIssue({ code: 'custom', path, message });
    if (canary !== undefined && awaitsEnds !== true)
      refuse(
        ['canary'],
        `You can set "canary" only for actions that run dead tasks again, and "${action}" does not.`,
      );
    if (given.canaryPerGroup !== undefined && action !== 'restart')
      refuse(
        ['canaryPerGroup'],
        `You can set "canaryPerGroup" only for the action "restart".${action === 'retry' ? ' To restart held threads with it, add "holdsThread": true to the filter of a restart.' : ''}`,
      );
    if (given.canaryPerGroup !== undefined && canary !== undefined)
      refuse(['canaryPerGroup'], 'Set either "canary" or "canaryPerGroup", not both.');
    if (given.first !== undefined && action !== 'restart')
      refuse(['first'], 'You can set "first" only for the action "restart".');
    for (const name of parameters.keyof().options) {
      if (name === parameter && name !== 'until' && given[name] === undefined)
        refuse([name], `"${action}" needs "${name}".`);
      if (name !== parameter && given[name] !== undefined)
        refuse([name], `The action "${action}" does not take "${name}". Leave it out.`);
    }
    if (action === 'hold' && !given.dryRun && (given.reason ?? '') === '')
      refuse(['reason'], '"hold" needs a "reason", which Spool shows on each held thread.');
    // The console and the command line add `to` to every filter, so it does not show that the caller has named anything.
    const { to, ...named } = filter;
    if (isFinal === true && !given.dryRun && given.maxCount === undefined && coversEverything(named))
      refuse(
        ['filter'],
        `"${action}" cannot be undone, and this filter names nothing. Name a queue, a tag or the like. To select all ${subject}s${to === undefined ? '' : ' before "to"'}, preview the operation, and send its "eligible" as "maxCount".`,
      );
    refuseOtherFilters({ action, filter }, subject, context);
  });
export type OperationRequest = z.output<typeof operationRequest>;

const count = z.int().min(0);

/**
 * The outcomes of the restarted tasks: `passed` completed, `failedAgain` died, `deleted` were deleted before they ended,
 * `waiting` have not ended. Their sum is `done` of a restart.
 */
export const verification = z
  .object({ passed: count, failedAgain: count, deleted: count, waiting: count })
  .describe('How many restarted tasks have completed, have died again, were deleted, or have not ended yet.');

/**
 * A durable bulk action. `total` is fixed at its creation; `done` subjects were processed (and not undone), `failed`
 * ones had changed before their turn, `undone` ones were reverted. The rest is pending, or was left out
 * by a cancellation. `verifiedAt` is when the last restarted task ended.
 */
export const operation = z.object({
  id: operationId,
  action: operationAction,
  filter: filterOut,
  scheduledAt: timestampOut.optional(),
  priority: z.int().optional(),
  toQueue: queueName.optional(),
  until: timestampOut.optional(),
  first: z.int().optional(),
  queues: z.array(queueName),
  state: operationState,
  total: count.describe(
    'The number of tasks that the operation selected. It is the sum of `done`, `failed`, `undone` and the tasks that have not been processed.',
  ),
  done: count,
  failed: count.describe(
    'The number of tasks that the operation could not change when it reached them. When you get one operation, `failures` counts these tasks by code.',
  ),
  undone: count,
  verified: verification,
  current: currentCounts
    .optional()
    .describe(
      'For `restart` and `retry`: what has become of the tasks by now, also through later restarts. The counts add up to `total`. Only reads have this field, and a list leaves it out where over 100 tasks would have to be followed.',
    ),
  firstError: rootCause
    .pick({ type: true, message: true })
    .extend({ headline })
    .optional()
    .describe(
      'Only in a list, for `restart` and `retry`: the root cause of the first task, while that task is kept.',
    ),
  undo: z.enum(['running', 'completed']).nullable(),
  ratePerSecond: z.int().nullable(),
  canary: z.int().nullable(),
  canaryPerGroup: z.int().optional(),
  reason: z.string().nullable(),
  createdAt: timestampOut,
  createdBy: z.string(),
  createdByName: callerName,
  finishedAt: timestampOut.nullable(),
  verifiedAt: timestampOut
    .nullable()
    .describe(
      'When the last restarted task ended. Until then, `verified` keeps changing, even if the `state` is `completed`.',
    ),
  sideEffects: sideEffects
    .optional()
    .describe(
      'What the operation does to expiries, joins and holds, as counted at its creation. If somebody else created the operation, a key with limited queues sees no joins, follow-ups or schedules.',
    ),
  pendingIn: pendingOperations.describe(
    'The operations whose tasks this operation left out at its creation.',
  ),
  superseded: count
    .optional()
    .describe('How many superseded tasks a `restart` or `restore` left out at its creation. Absent if none.'),
});
export type Operation = z.infer<typeof operation>;

/** An operation, as a command has left it. */
export const operationAfterCommand = operation.extend({
  isUnchanged: z
    .boolean()
    .optional()
    .describe(
      'Present and true if the command has changed nothing, such as a second pause, or a resume of an operation that can only wait for its canary.',
    ),
});
export type OperationAfterCommand = z.infer<typeof operationAfterCommand>;

/** How an operation goes on. */
export const operationResumeRequest = z.strictObject({
  anyway: z
    .boolean()
    .optional()
    .describe(
      'Restarts the rest without waiting for canary tasks that have not ended. With `canaryPerGroup`, it forces each error group in the state `canary`. A stopped group stays stopped.',
    ),
});

/** The reason why an operation could not process a task. */
export const operationFailureCode = describedEnum(
  'Why the operation could not process a task or thread. Usually it has changed since the operation was created.',
  {
    task_not_found: 'The task was deleted, or has passed its retention.',
    already_restarted: 'Somebody else has already restarted the dead task.',
    task_not_enqueued: 'The task has started, ended or left its queue.',
    task_cancelled: 'The operation restarted the task, and the new task was then cancelled.',
    queue_not_found: 'The queue to which the operation should move the task was deleted.',
    thread_bound_to_queue:
      'The task cannot move, because it has a thread and the two queues do not share their threads.',
    hold_changed:
      'Somebody added, replaced or ended the hold of the thread before the operation reached that thread.',
    superseded: 'A newer task with the same `dedupKey` has superseded the task.',
    internal_error: 'Spool failed while it processed the item. The log of the service has the error.',
  },
);
export type OperationFailureCode = z.infer<typeof operationFailureCode>;

/** Restarted tasks that failed again with one error; `isNew` if they had died of another error before. */
export const repeatedFailure = z.object({
  group: z.string(),
  isNew: z.boolean(),
  count,
  sampleTaskId: taskId,
  errorType: z.string().nullable(),
  message: z.string().nullable(),
  rootCause: rootCause.optional(),
  headline,
  sharedText,
});
export type RepeatedFailure = z.infer<typeof repeatedFailure>;

/**
 * The state of an error group in a restart with `canaryPerGroup` (R29). `waiting`: it needs canary tasks, and none is
 * running. `canary`: some have not ended. `passed`: enough have completed. `stopped`: one died. `forced`: an operator
 * restarts the rest anyway. `untested`: no task is left to try, and none has completed.
 */
export const operationGroupState = z.enum(['waiting', 'canary', 'passed', 'stopped', 'forced', 'untested']);

/** An error group of a restart with `canaryPerGroup`. */
export const operationGroup = z.object({
  group: z.string(),
  queue: queueName,
  state: operationGroupState,
  errorType: z.string().nullable(),
  message: z.string().nullable(),
  rootCause: rootCause.optional(),
  headline,
  sharedText,
  canaries: z
    .array(
      z.object({
        id: taskId,
        newId: taskId.nullable(),
        outcome: z.enum(['restarted', 'passed', 'failed_again', 'removed', 'undone']),
      }),
    )
    .describe('The tasks of the latest canary, in the order of their restarts.'),
  total: count,
  pending: count.describe('The tasks that the operation has not restarted yet.'),
  failed: count.describe('The tasks that were deleted or restarted by another call before their turn.'),
  undone: count,
  verified: verification,
  current: currentCounts.optional(),
  blocked: count.describe(
    'The pending tasks that wait in their threads behind a task of another, stopped group, or behind a canary task that died. A stopped group has none. Spool counts among the first 50,000 pending tasks.',
  ),
  behind: count.describe(
    'The `blocked` tasks that wait behind this group. A task counts for the first such group in its thread.',
  ),
  deadCanaries: z
    .array(taskId)
    .describe(
      'The present ids of the canary tasks that are dead again. To keep the order of their threads, resume the group with `deadFirst`. A forced group has none.',
    ),
  triable: count.describe('How many tasks a new canary of a stopped group would restart now.'),
  wouldPass: count.describe(
    'The pending tasks that would pass a canary task of this group that died, if the rest were restarted anyway.',
  ),
  wouldPassRetry: count
    .optional()
    .describe(
      'The further pending tasks that would pass a canary task of this group that waits for its retry.',
    ),
});
export type OperationGroup = z.infer<typeof operationGroup>;

/** How a stopped error group goes on. */
export const operationGroupRequest = z
  .strictObject({
    restart: z
      .enum(['canary', 'rest'])
      .describe('`canary` tries as many tasks again as at first. `rest` restarts all that are left.'),
    deadFirst: z
      .boolean()
      .optional()
      .describe(
        'Only with `canary`. Restarts the canary tasks that are dead again, in an operation of their own. They are the new canary, so the rest follows when they have completed.',
      ),
  })
  .refine(({ restart, deadFirst }) => restart === 'canary' || deadFirst !== true, {
    path: ['deadFirst'],
    message: 'You can set "deadFirst" only with "restart": "canary".',
  });
export type OperationGroupRequest = z.output<typeof operationGroupRequest>;

/** An error group in a preview, with the error of one of its selected tasks. */
export const previewedGroup = z.object({
  group: z.string(),
  queue: queueName,
  count: count.describe('How many of its tasks the operation would change.'),
  errorType: z.string().nullable(),
  message: z.string().describe('Empty for a caller without the permission `read`.'),
  rootCause: rootCause.optional(),
  headline,
  sharedText,
});
export type PreviewedGroup = z.infer<typeof previewedGroup>;

/**
 * The dead tasks that are like those of a restart, but are not among them. The command line never restarts them unasked.
 * After a restart by `ids` or `q`, Spool says that no similar task is left only if `allDead` is 0.
 */
export const otherDeadTasks = z.object({
  matchedBy: describedEnum(
    'Which dead tasks count, besides those that hold a thread of the first 10,000 tasks of the restart.',
    {
      filter:
        'Those that match the filter without its `to`, and those that hold a thread with one of the same errors.',
      errors: 'All with one of the same errors, because the filter has `ids` or `q`.',
    },
  ),
  count,
  heldThreads: count.describe('How many threads these tasks hold.'),
  inOperations: count.describe('Further such tasks, which an unfinished operation has selected.'),
  heldInOperations: count.describe('How many threads those further tasks hold.'),
  pendingIn: pendingOperations.describe('The operation that has selected the first of those further tasks.'),
  isLowerBound: z
    .boolean()
    .describe('True if there were too many tasks to check them all. Each check stops at 2,000 rows.'),
  ids: z.array(taskId).describe('The ids of up to 1,000 of the tasks.'),
  oldestDiedAt: timestampOut.nullable(),
  groups: z.array(previewedGroup),
  allDead: count
    .optional()
    .describe('Only with `errors`: how many tasks are dead in all queues that the caller may access.'),
});
export type OtherDeadTasks = z.infer<typeof otherDeadTasks>;

/** An operation with its failures by code, and the repeated failures by error, largest first. */
export const operationDetail = z.object({
  ...operation.shape,
  failures: z.array(z.object({ code: operationFailureCode, count })),
  failedAgain: z.array(repeatedFailure),
  deadIds: z
    .array(taskId)
    .optional()
    .describe(
      'The present ids of the first 1,000 tasks of `current.dead`, in the order of the operation. Superseded tasks are left out, unless they hold their threads.',
    ),
  otherDead: otherDeadTasks
    .optional()
    .describe(
      'For an ended or paused `restart` or `retry`: similar tasks that are dead now, such as those that died after its preview. Absent if `current.unchecked` is above 0.',
    ),
  pausedKeys: z
    .array(z.object({ queue: queueName, limitKey: z.string(), override: overrideTerms }))
    .optional()
    .describe(
      'The paused keys that keep restarted tasks from starting. Spool checks up to 100 tasks, canary tasks first.',
    ),
  retrying: z
    .array(retryingTask)
    .optional()
    .describe(
      'The restarted tasks that have failed and have attempts left. Spool looks at up to 100 unfinished tasks, and at canary tasks first.',
    ),
  awaitedCanaries: z
    .array(taskId)
    .optional()
    .describe(
      'Up to five canary tasks that the operation waits for. They differ in queue, type or phase. Their explanations say why they have not ended.',
    ),
  wouldPass: count
    .optional()
    .describe(
      'While a restart rests at its `canary`: the pending tasks that would pass a dead canary task of their thread, if it went on. Spool counts among the first 50,000 pending tasks.',
    ),
  wouldPassRetry: count
    .optional()
    .describe('The further pending tasks that would pass a canary task that waits for its retry.'),
  groups: z
    .array(operationGroup)
    .optional()
    .describe('The error groups of a restart with `canaryPerGroup`, largest first.'),
  canaryRestarts: z
    .array(
      operation.pick({
        id: true,
        state: true,
        total: true,
        done: true,
        failed: true,
        undone: true,
        verified: true,
        undo: true,
      }),
    )
    .optional()
    .describe(
      'The operations in which `deadFirst` has restarted dead canary tasks. An undo of this operation also undoes them.',
    ),
});
export type OperationDetail = z.infer<typeof operationDetail>;

/** The filter of a list of operations. */
export const operationQuery = z.strictObject({
  queue: queueName.optional(),
  action: operationAction.optional(),
  state: operationState.optional(),
  ...paging,
});
export type OperationQuery = z.output<typeof operationQuery>;

/**
 * The outcome of a task of an operation: `pending` (not processed), `restarted` (not ended), `passed`, `failed_again`,
 * `removed` (deleted or cancelled after its restart), `deleted`, `done` (by any other action), `failed`, `undone`.
 */
export const operationOutcome = z.enum([
  'pending',
  'restarted',
  'passed',
  'failed_again',
  'removed',
  'deleted',
  'done',
  'failed',
  'undone',
]);
export type OperationOutcome = z.infer<typeof operationOutcome>;

/** The filter of a list of an operation's tasks. */
export const operationTaskQuery = z.strictObject({ outcome: operationOutcome.optional(), ...paging });
export type OperationTaskQuery = z.output<typeof operationTaskQuery>;

/** What has become of a task of a restart by now. */
export const currentOutcome = describedEnum(
  'What has become of the task by now, also through later restarts.',
  {
    pending: 'The task is dead, and this operation has yet to restart it.',
    waiting: 'The task is enqueued or running, or another operation is about to restart it.',
    completed: 'The task has completed.',
    dead: 'The task is dead, and this operation will not restart it.',
    forwarded: 'The task died, and went on to a dead letter queue.',
    cancelled: 'The task is cancelled.',
    deleted: 'The task was deleted before it completed.',
    unrecorded: 'Spool no longer has the task, nor a record of its end. It may have completed.',
    unchecked: 'The task was restarted more than 25 further times, which Spool does not follow.',
  },
);
export type CurrentOutcome = z.infer<typeof currentOutcome>;

/** A task or thread of an operation. `group` is the error group in which it died, `newGroup` the one of its new failure. */
export const operationTask = z.object({
  id: taskId
    .nullable()
    .describe(
      'The id of the task. For a thread, the id of the dead task that holds the thread, or null. Null for a final task that was erased before it was enqueued.',
    ),
  place: z.int(),
  queue: queueName.nullable().describe('Null for a hold that is listed under no queue.'),
  threadId: z.string().nullable(),
  outcome: operationOutcome,
  newId: taskId.nullable(),
  code: operationFailureCode.nullable(),
  group: z.string().nullable(),
  newGroup: z.string().nullable(),
  current: z
    .object({
      outcome: currentOutcome,
      id: taskId.nullable().describe('The id of the latest task. Null if the outcome is `unchecked`.'),
    })
    .optional()
    .describe('For `restart` and `retry`: the present outcome. `outcome` stays the first one.'),
  type: z
    .string()
    .optional()
    .describe('For `restart` and `retry`: the type of the dead task, while that task is kept.'),
  limitKey: z
    .string()
    .optional()
    .describe('For `restart` and `retry`: the limit key of the dead task, while that task is kept.'),
  error: z
    .object({
      type: z.string().nullable().describe('The type of the root cause.'),
      headline: z
        .string()
        .describe('The status and the reason of the error in one line. It is a guess, for display only.'),
    })
    .optional()
    .describe('For `restart` and `retry`: the error that the task had died of, while that task is kept.'),
});
export type OperationTask = z.infer<typeof operationTask>;
