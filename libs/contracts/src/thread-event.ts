import { z } from 'zod';
import { auditActor } from './audit.js';
import { queueName, taskId } from './scalars.js';
import { timestampOut } from './time.js';

/** What can happen in a thread besides an attempt. */
export const threadEventKind = z
  .enum([
    'completed',
    'died',
    'expired',
    'forwarded',
    'discarded',
    'cancelled',
    'superseded',
    'purged',
    'deleted',
    'dropped',
    'restarted',
    'held',
    'released',
  ])
  .describe(
    '`completed` stands for the attempt of a completed task that has been deleted. `dropped` is the deletion of the dead task that held the thread. `held` and `released` are the beginning and the end of a hold.',
  );
export type ThreadEventKind = z.infer<typeof threadEventKind>;

/** An entry of a thread's history that is no attempt (R35). It never quotes a payload, a result or an error. */
export const threadEvent = z.object({
  kind: threadEventKind,
  at: timestampOut,
  taskId: taskId.optional().describe('The task. A hold has one only if the death of that task caused it.'),
  queue: queueName.nullable().describe('Null for the hold of a thread that had no task.'),
  type: z.string().optional().describe('The type of the task, if it has one.'),
  leftThread: z
    .boolean()
    .describe(
      'Whether the task left its thread with this event. A task has one such event. False for a later restart or deletion, and for a hold.',
    ),
  by: auditActor
    .nullable()
    .describe(
      'Who caused it, as `GET /v1/activity` shows actors. Null if an earlier release did not record it.',
    ),
  reason: z.string().nullable(),
  successorId: taskId
    .optional()
    .describe('The restart, the forwarded copy, or the newer version of the task.'),
  until: timestampOut.optional().describe('When a hold was to end by itself.'),
  taskGone: z.literal(true).optional().describe('Spool no longer has the task.'),
});
export type ThreadEvent = z.infer<typeof threadEvent>;

/** How many tasks of a thread have ended in which way, as far as its history goes back. */
export const historySummary = z.object({
  completed: z.int(),
  notCompleted: z
    .int()
    .describe('The tasks that left the thread without completing, and were not restarted.'),
  restarted: z
    .int()
    .describe('The dead tasks that were restarted. Each restart counts as a task of its own.'),
  isAtLeast: z.boolean().describe('True if Spool has stopped counting, so that there may be more.'),
  completeSince: timestampOut.describe(
    'Every task of `queues` that has left the thread since this time is in the history, unless it was erased. The time follows from the upgrade that began the history, and from the `retention.completedMs` that those queues have had.',
  ),
  queues: z
    .array(queueName)
    .optional()
    .describe(
      'The queues for which the summary holds: those with entries, or all that were searched if there is no entry. The thread may have had tasks in another queue that has deleted them, or that you cannot read.',
    ),
});
export type HistorySummary = z.infer<typeof historySummary>;
