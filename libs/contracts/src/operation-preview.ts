import { z } from 'zod';
import { headlineSample } from './dead-task.js';
import { describedEnum, paragraphs } from './descriptions.js';
import { limits } from './limits.js';
import { operationAction, operationTask, previewedGroup } from './operation.js';
import { pageOf } from './paging.js';
import { pendingOperations } from './pending-operation.js';
import { listQuery } from './route.js';
import { queueName, taskId } from './scalars.js';
import { sideEffects } from './side-effects.js';
import { deathHold } from './task.js';
import { timestampOut } from './time.js';

/** The page of a preview's threads; only with `dryRun`. */
export type PreviewPaging = z.output<typeof listQuery>;

const count = z.int().min(0);

/** A dead task in a preview, in the order of the restart. */
export const previewedTask = z.object({
  id: taskId,
  queue: queueName,
  type: z.string().optional(),
  scheduledAt: timestampOut,
  diedAt: timestampOut,
});

/**
 * A thread that an operation would change. `tasks`: its first ten dead tasks in restart order; `ahead` and `behind`:
 * the members that would run before and after them, at most 1,000; `ranPast`: the later tasks that completed after
 * one of `tasks` first failed. A restart has the place of the task that it restarts (R29).
 */
export const previewedThread = z.object({
  threadId: z.string(),
  /** The queue that the thread belongs to; null for the installation. */
  queue: queueName.nullable(),
  count,
  tasks: z.array(previewedTask),
  inProgress: taskId.nullable(),
  ahead: count,
  behind: count,
  ranPast: count.describe(
    'How many later tasks have completed since the first failure of a selected task, which may lie before a restart. A task is later if it first ran after the dead task, or has not run yet. Spool looks at the first ten selected tasks of the thread.',
  ),
  laterAhead: count
    .optional()
    .describe(
      'How many later tasks would run before a restarted task, because they are running or due, or their retry blocks the thread. No task is ahead of a task that holds its thread. Absent if there are none.',
    ),
});
export type PreviewedThread = z.infer<typeof previewedThread>;

/** Why a task or thread would be left out. */
export const ineligibility = z.object({
  code: describedEnum('Why the operation would leave these tasks or threads out.', {
    in_another_operation: 'Another operation has selected the task and has not processed it yet.',
    superseded:
      'A newer task with the same `dedupKey` has superseded the task. To run it anyway, name it in `filter.ids`.',
    held_by_death:
      'A dead task holds the thread, and the action `release` does not end such holds. Use `retry`, `skip` or `drop`.',
  }),
  count,
});

/**
 * The effect that an operation would have. `takenAt` is the database's time: as `filter.to` it keeps later subjects out
 * of the real run. `queues`: the eligible tasks by queue; those of a paused one would wait.
 */
export const operationPreview = z.object({
  action: operationAction,
  takenAt: timestampOut,
  lastId: z.string().optional().describe('With `first`: the last of those tasks.'),
  total: count,
  eligible: count.describe('How many tasks or threads the operation would change, including `mayReturn`.'),
  mayReturn: count
    .optional()
    .describe(
      paragraphs(
        'How many of the eligible tasks do not match at this moment, because they are running or between two attempts. The operation changes only those that match when you create it.',
        'These are the running tasks that match the rest of the filter. For `retry-now`, and for a filter by `phase`, they are also the failed tasks that are due within 60 seconds. They count in `total`, `eligible`, `queues` and `withoutThread`. The other fields describe only the tasks that match now.',
      ),
    ),
  notEligible: z.array(ineligibility),
  pendingIn: pendingOperations.describe('Up to ten of the operations behind `in_another_operation`.'),
  messages: z
    .array(z.string())
    .optional()
    .describe('A few different messages of the root causes of the matching dead tasks.'),
  headlineSample: headlineSample.optional(),
  queues: z.array(z.object({ queue: queueName, count, paused: z.boolean() })),
  groups: z
    .array(previewedGroup)
    .optional()
    .describe(
      `The ${limits.filterValues} largest error groups of the eligible dead tasks. Only the first page has this field.`,
    ),
  groupCount: count
    .optional()
    .describe('The number of error groups of the eligible dead tasks. Present if `groups` is full.'),
  limitKeys: z
    .object({
      count: count.describe('How many different limit keys the tasks have.'),
      withoutKey: count.describe('How many tasks have no limit key.'),
      largest: z
        .array(z.object({ limitKey: z.string(), count }))
        .describe(`The ${limits.filterValues} keys with the most tasks.`),
      isAtLeast: z.boolean().describe('True if Spool has counted only 10,000 of the tasks.'),
    })
    .optional()
    .describe(
      'The limit keys of the eligible tasks. Only the first page of an action on tasks has this field, and only for a caller with the permission `read`.',
    ),
  withoutThread: count,
  threadCount: count.describe(
    'The number of threads that the eligible tasks belong to, over all pages of `threads`.',
  ),
  lookedBackTo: timestampOut
    .nullable()
    .describe(
      'How far back in time Spool searched to count `ranPast`. Null if it searched all completed tasks.',
    ),
  threads: pageOf(previewedThread).describe(
    'The affected threads. Spool lists them only for actions on dead tasks.',
  ),
  sample: z
    .array(operationTask.pick({ id: true, queue: true, threadId: true }))
    .optional()
    .describe('Up to ten of the selected tasks or threads, for actions that are not on dead tasks.'),
  heldThreads: z
    .object({ count, waiting: count, sample: z.array(deathHold) })
    .optional()
    .describe(
      'For `delete`: the threads that are on hold because of the selected dead tasks. These threads stay on hold. `sample` has up to ten of the largest.',
    ),
  earlierDead: z
    .object({
      threadCount: count,
      sample: z.array(
        previewedTask.pick({ id: true, queue: true, type: true }).extend({ threadId: z.string() }),
      ),
    })
    .optional()
    .describe(
      'Warns of threads in which a selected task would run again while an earlier task stays dead. `sample` has the earlier task for up to ten threads. Only the first page for `restart` and `retry-now` has this field.',
    ),
  sideEffects: sideEffects
    .optional()
    .describe(
      'What the operation would do to expiries, joins and holds. Only the first page has this field.',
    ),
});
export type OperationPreview = z.infer<typeof operationPreview>;
