import { z } from 'zod';
import { queueName, taskId } from './scalars.js';
import { taskState, taskPhase, deadTaskGone } from './task.js';
import { timestampOut } from './time.js';

/** The next event that lets a task or a thread run; `taskId` and `at` where they are known. */
export const nextStep = z.object({
  code: z.enum([
    'ready',
    'at_time',
    'after_task',
    'after_resume',
    'after_release',
    'after_slot',
    'after_probe',
    'none',
  ]),
  taskId: taskId.optional(),
  at: timestampOut.optional(),
});
export type NextStep = z.infer<typeof nextStep>;

/** One reason why a task is not running; `hidden` stands for a task that the caller may not read. */
export const cause = z.object({
  code: z.enum([
    'not_due',
    'backoff',
    'behind_in_thread',
    'blocking_retry',
    'thread_held',
    'in_progress',
    'queue_paused',
    'no_worker_seen',
    'no_worker_for_type',
    'in_progress_limit',
    'rate_limit',
    'breaker_open',
    'breaker_ramp',
    'less_urgent_head',
  ]),
  taskId: taskId.optional(),
  workerId: z.string().optional(),
  queue: queueName.optional(),
  since: timestampOut.optional(),
  until: timestampOut.optional(),
  reason: z.string().optional().describe('Why the thread is on hold.'),
  deadTaskGone,
  limitKey: z.string().optional().describe('Present if the limit is a `perKey` limit.'),
  suspect: z
    .literal(true)
    .optional()
    .describe(
      'Present if the task is a suspect that waits for other suspects to end, and not for a limit of its queue.',
    ),
  limit: z.int().optional().describe('How many tasks may run at once.'),
  holders: z
    .array(z.object({ taskId, workerId: z.string() }))
    .optional()
    .describe('Some of the running tasks that use up the limit.'),
  priority: z.int().optional().describe('The priority that applies to the next task of the thread.'),
  hidden: z.literal(true).optional(),
});
export type Cause = z.infer<typeof cause>;

/** The reasons why a task is not running, from the nearest cause to the root cause. */
export const explanation = z.object({
  state: taskState,
  phase: taskPhase.nullable(),
  causes: z.array(cause),
  next: nextStep,
});
export type Explanation = z.infer<typeof explanation>;
