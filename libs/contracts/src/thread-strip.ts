import { z } from 'zod';
import { paragraphs } from './descriptions.js';
import { cause } from './explanation.js';
import { headline, rootCause } from './listed-error.js';
import { limits } from './limits.js';
import { overrideTerms } from './override.js';
import { pageOf, paging } from './paging.js';
import { route } from './route.js';
import { queueName, taskId, threadId, wholeNumberText } from './scalars.js';
import { taskSummary } from './task.js';
import { threadEvent, threadEventKind } from './thread-event.js';
import { hiddenMember, threadHold, threadMember, threadSummary } from './thread.js';
import { timestampOut } from './time.js';

/** A task before or behind the front of a strip. */
export const stripTask = z.object({
  ...taskSummary.pick({ id: true, queue: true, type: true, state: true, attempt: true, scheduledAt: true })
    .shape,
  startedAt: timestampOut.optional().describe('When the attempt that completed the task started.'),
  endedAt: timestampOut.optional().describe('When the task ended. Absent while the task waits.'),
  expiresAt: timestampOut.optional().describe('When a waiting task expires.'),
});
export type StripTask = z.infer<typeof stripTask>;

/** A task in a strip that has left its thread, and that `ended` does not have. */
export const stripGap = z.object({
  ...threadEvent.shape,
  taskId,
  queue: queueName,
  afterwards: threadEventKind
    .optional()
    .describe('`restarted`, `dropped` or `deleted`, if that has happened to the task since.'),
});
export type StripGap = z.infer<typeof stripGap>;

/** Why a thread makes no progress. */
export const stuckReason = z
  .enum(['held', 'retry', 'long-run', 'paused', 'open-breaker', 'no-workers', 'no-worker-for-type', 'ready'])
  .describe(
    '`held`: the thread is on hold. `retry`: due tasks have waited for five minutes behind a retry. ' +
      '`long-run`: tasks wait behind a run that takes unusually long. ' +
      'With the other reasons, the first task has been ready for five minutes, or for an hour if its queue or its key is paused. ' +
      '`ready` means that Spool names no cause: the task may wait for a worker or for a limit.',
  );
export type StuckReason = z.infer<typeof stuckReason>;

/** A thread in running order: what ended, the task at the front, and what waits. */
export const threadStrip = z.object({
  ...threadSummary.pick({ threadId: true, queue: true }).shape,
  ended: z
    .array(stripTask)
    .describe('The latest tasks that completed, are dead or were forwarded, oldest first.'),
  gaps: z
    .array(stripGap)
    .optional()
    .describe(
      'The other tasks that left the thread in the same time, such as cancelled and deleted ones, oldest first.',
    ),
  hasMoreEnded: z.boolean().describe('Whether earlier tasks of the period are left out.'),
  front: threadMember
    .nullable()
    .describe(
      'The running task, or else the dead task that holds the thread, or else the task that runs next. Null if there is none.',
    ),
  rootCause: rootCause
    .optional()
    .describe(
      'The root cause of the `error` of `front`. Absent if the stack trace adds nothing to the error.',
    ),
  headline,
  waiting: z
    .array(z.union([stripTask, hiddenMember]))
    .describe('The first tasks behind `front`, in running order.'),
  moreWaiting: z.int().describe('How many further tasks wait.'),
  hold: threadHold.nullable(),
  stuck: z
    .object({ reason: stuckReason, since: timestampOut })
    .nullable()
    .describe('Why the thread makes no progress, and since when. Null if the thread is not stuck.'),
  obstacle: z
    .enum(['paused', 'open-breaker', 'no-workers', 'no-worker-for-type'])
    .optional()
    .describe(
      'What is known to keep the due task at the front from starting, also before the thread is stuck. A pause or an open breaker is named as soon as the task is due, and a missing worker 30 seconds later.',
    ),
  override: overrideTerms
    .optional()
    .describe(
      'Present if the `limitKey` of the due task at the front is paused, and `obstacle` is then `paused`. Without an `obstacle`, the key has its own lower limits.',
    ),
  limit: cause
    .optional()
    .describe(
      'The limit that keeps the due task at the front from starting, if there is no `obstacle`. It lists no `holders`.',
    ),
});
export type ThreadStrip = z.infer<typeof threadStrip>;

const stripCount = z.object({
  count: z.int(),
  isAtLeast: z.boolean().describe('True if Spool has looked at only a sample, so that there may be more.'),
});

/** A page of strips, with the numbers of all threads that match the filter. */
export const threadStripPage = z.object({
  ...pageOf(threadStrip).shape,
  stuck: stripCount,
  running: stripCount,
  checkedAt: timestampOut.describe('When the strips were read, by the clock of their other times.'),
});
export type ThreadStripPage = z.infer<typeof threadStripPage>;

export const threadStripQuery = z.strictObject({
  show: z
    .enum(['active', 'stuck', 'running', 'all'])
    .default('active')
    .describe(
      '`active` lists the stuck threads, the running threads, and then a sample of those whose next task is ready or being retried. ' +
        'Among the stuck threads, those that a death holds come first, and those that somebody paused or held come last. ' +
        '`all` lists every thread that has a task, oldest first.',
    ),
  queue: queueName.optional(),
  prefix: threadId.optional().describe('The text with which the thread id begins.'),
  limit: wholeNumberText('limit', 1, limits.strips)
    .default(limits.defaultStrips)
    .describe(
      `The largest number of strips in the page, from 1 to ${limits.strips}. The default is ${limits.defaultStrips}.`,
    ),
  cursor: paging.cursor,
});
export type ThreadStripQuery = z.output<typeof threadStripQuery>;

export const oneStripQuery = z.strictObject({
  threadId,
  queue: queueName.optional().describe('The queue of the thread, if that queue has `threadScope: "queue"`.'),
  taskId: taskId.optional().describe('A task to return as `outside` if the strip does not reach it.'),
});
export type OneStripQuery = z.output<typeof oneStripQuery>;

/** The strip of one thread, which is longer than a strip in a list. */
export const oneStrip = z.object({
  ...threadStrip.shape,
  outside: z
    .object({
      task: stripTask,
      ahead: z
        .int()
        .optional()
        .describe(
          `For a task that waits, how many waiting tasks run before it. Absent if they are ${limits.stripTasksCounted} or more.`,
        ),
    })
    .optional()
    .describe('The task of `taskId`, if it belongs to the thread and is not among the tasks above.'),
  checkedAt: threadStripPage.shape.checkedAt,
});
export type OneStrip = z.infer<typeof oneStrip>;

export const threadStripRoutes = {
  listThreadStrips: route('GET', '/v1/thread-strips', {
    permission: ['read'],
    summary: 'List threads with their recent and waiting tasks, stuck threads first',
    description: paragraphs(
      'A strip is the summary of one thread. It leaves out cancelled and restarted tasks. For a queue that your key does not cover, it has `{"hidden": true}` for each live task, and none of the ended tasks.',
      'Stuck threads come first: those that a death holds, those stuck for another reason, those that are paused, and those that somebody held. Each group starts with the thread that has been stuck longest. The count `running` and `show=running` include stuck threads whose task runs.',
      'Every held thread is listed. The others come from the problems and from a sample of all queues: 2,000 leases, 500 ready and 500 parked tasks. With `queue`, 1,000 waiting tasks add the threads that are stuck in other queues. `prefix` adds the first 200 matching threads. The sample can be a few seconds old, so a thread can be on two pages, and a page can be shorter than its limit.',
      'If the problems take over 300 ms to read, Spool uses those of the last minute. If it has read none, the list has `isAtLeast`, and a ready task has the reason `ready`.',
    ),
    query: threadStripQuery,
    responses: { 200: threadStripPage },
  }),
  getThreadStrip: route('GET', '/v1/thread-strip', {
    permission: ['read'],
    summary: 'Get the ended and waiting tasks of a thread, and why it is stuck',
    description: paragraphs('Unlike a strip in a list, this strip has ended tasks of any age.'),
    query: oneStripQuery,
    responses: { 200: oneStrip },
  }),
};
