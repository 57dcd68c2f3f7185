import { z } from 'zod';
import { limits } from './limits.js';
import { paging } from './paging.js';
import {
  joinId,
  limitKey,
  priority,
  priorityText,
  queueName,
  someOf,
  tag,
  taskId,
  taskType,
  threadId,
  workerId,
} from './scalars.js';
import { taskState, taskPhase } from './task.js';
import { timeRange, timestampIn } from './time.js';

/** A boolean in a query, where it arrives as text. */
export const booleanText = z
  .custom<boolean>((given) => ['true', 'false'].includes(String(given)), 'This must be true or false.')
  .transform((given) => String(given) === 'true')
  .meta({ type: 'boolean' });

/** The filter of a list of tasks; `from` and `to` bound `enqueuedAt`. */
export const taskQuery = z.strictObject({
  queue: queueName.optional(),
  state: someOf(taskState.options).optional(),
  phase: taskPhase.optional(),
  threadId: threadId.optional(),
  type: taskType.optional(),
  workerId: workerId.optional(),
  priority: priorityText.optional(),
  limitKey: limitKey.optional(),
  tag: tag.optional(),
  joinId: joinId.optional(),
  ...timeRange,
  ...paging,
  expired: booleanText.optional().describe('Only the tasks that have `expired: true`, or only the others.'),
  endedFrom: timestampIn
    .optional()
    .describe(
      'Only tasks that ended at this time or later. A dead task ended when it died, any other at `finishedAt`.',
    ),
  endedTo: timestampIn.optional().describe('Only tasks that ended before this time.'),
});
export type TaskQuery = z.output<typeof taskQuery>;

/** The ENQUEUED tasks that a bulk change is about: the filters of their list, or ids. */
export const liveTaskFilter = taskQuery
  .omit({
    state: true,
    workerId: true,
    joinId: true,
    expired: true,
    endedFrom: true,
    endedTo: true,
    limit: true,
    cursor: true,
  })
  .extend({ priority: priority.optional(), ids: z.array(taskId).min(1).max(limits.batchItems).optional() });
