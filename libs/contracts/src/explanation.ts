import { z } from 'zod';
import { counted } from './counts.js';
import { describedEnum } from './descriptions.js';
import { headline } from './listed-error.js';
import { overrideTerms } from './override.js';
import { queueName, taskId } from './scalars.js';
import { taskState, taskPhase, deadTaskGone, holdRootCause } from './task.js';
import { timestampOut } from './time.js';

const tasksAhead = z.object({
  tasks: z
    .int()
    .describe(
      'How many ready tasks with the same limit key come first, of any type. For a task without a key, these are the tasks without a key.',
    ),
  isAtLeast: z.boolean().describe('Whether Spool stopped counting, so that more tasks can come first.'),
  limitKey: z.string().optional().describe('The limit key of the task, if it has one.'),
  moreUrgent: z
    .boolean()
    .describe('Whether other keys, or the tasks without a key, have more urgent ready tasks.'),
  takesTurns: z
    .boolean()
    .describe('Whether other keys, or the tasks without a key, have ready tasks of the same priority.'),
});
export type TasksAhead = z.infer<typeof tasksAhead>;

/** Describes when a task runs, such as "after 12 earlier tasks of key acme". */
export const describeTasksAhead = ({
  tasks,
  isAtLeast,
  limitKey,
  moreUrgent,
  takesTurns,
}: TasksAhead): string => {
  const keyless = moreUrgent || takesTurns ? ' without a key' : '';
  const whose = limitKey === undefined ? keyless : ` of key ${limitKey}`;
  const before = [
    ...(tasks === 0 ? [] : [`${isAtLeast ? 'at least ' : ''}${counted(tasks, 'earlier task')}${whose}`]),
    ...(moreUrgent ? ['more urgent tasks'] : []),
  ];
  const turns = limitKey === undefined ? 'the tasks that have a key' : 'other keys';
  return [
    ...(before.length === 0 ? [] : [`after ${before.join(' and ')}`]),
    ...(takesTurns ? [`in turn with ${turns}`] : []),
  ].join(', ');
};

/** The next event that lets a task or a thread run; `taskId` and `at` where they are known. */
export const nextStep = z.object({
  code: describedEnum('What has to happen before the task can run.', {
    ready: 'A worker has to dequeue the task. Other ready tasks can come first.',
    at_time: 'The task must wait until the time `next.at`.',
    after_task: 'The task `next.taskId` must end.',
    after_resume: 'Somebody must resume the queue, or the limit key of the task.',
    after_release: 'The hold of the thread must end.',
    after_slot: 'A running task must end, so that the limit allows another task.',
    after_probe: 'A trial task must complete, so that the breaker closes.',
    none: 'The task is not waiting, because it is already running or has ended.',
  }),
  taskId: taskId.optional(),
  at: timestampOut.optional(),
  ahead: tasksAhead
    .optional()
    .describe(
      'The ready tasks that start before the task, or take turns with it. Only an explanation has this field, with the code `ready` or `after_slot`, and only if there are such tasks.',
    ),
});
export type NextStep = z.infer<typeof nextStep>;

/** One reason why a task is not running; `hidden` stands for a task that the caller may not read. */
export const cause = z.object({
  code: describedEnum('Why the task is not running.', {
    not_due: 'The `scheduledAt` of the task is in the future.',
    backoff: 'The task has failed, and is waiting for its retry.',
    behind_in_thread: 'Another task of the thread runs first. `taskId` is the id of that task.',
    blocking_retry:
      'The first task of the thread is waiting for its retry, and `retryOrder: "block"` makes the other tasks wait too.',
    thread_held: 'The thread is on hold.',
    in_progress: 'A worker is running the task `taskId`.',
    queue_paused: 'The queue is paused. If the cause has a `limitKey`, only that key of the queue is paused.',
    no_worker_seen:
      'No worker is busy in this queue, and none has asked for its tasks for half a minute. For a task that is not ready, the time is five minutes.',
    no_worker_for_type:
      'Workers ask for tasks of this queue, but none has asked for this type for half a minute, and no worker of this type is busy.',
    in_progress_limit:
      'The queue runs as many tasks as `maxInProgress` allows. `holders` lists some of the running tasks. If the cause has `suspect: true`, it means something else: the task is a suspect, and waits for other suspects to end.',
    rate_limit: 'The rate limit allows the next task to start at the time `until`.',
    breaker_open:
      'The breaker of the queue is open. It lets the next trial task through at the time `until`.',
    breaker_ramp:
      'The breaker has just closed, and allows only a few tasks at once. The queue is back at full speed at the time `until`.',
    less_urgent_head:
      'The first task of the thread has a less urgent `priority` than your task, and your task cannot pass it.',
  }),
  taskId: taskId.optional(),
  workerId: z.string().optional(),
  queue: queueName.optional(),
  since: timestampOut.optional(),
  until: timestampOut.optional(),
  reason: z.string().optional().describe('Why the thread is on hold.'),
  deadTaskGone,
  rootCause: holdRootCause,
  headline,
  limitKey: z.string().optional().describe('Present if the limit or the pause is that of one key.'),
  override: overrideTerms.optional().describe('Present if the key is paused, or if the limit is its own.'),
  suspect: z
    .literal(true)
    .optional()
    .describe(
      'Present if the task is a suspect that waits for other suspects to end, and not for a limit of its queue. Spool looks at the first 1,000 ready tasks of the queue. While some of its workers hold suspects, it assumes that one of those workers dequeues next.',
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
