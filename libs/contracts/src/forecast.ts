import { z } from 'zod';
import { paragraphs } from './descriptions.js';
import { limits } from './limits.js';
import { operationFilter, refuseOtherFilters } from './operation.js';
import { paging } from './paging.js';
import { queueLimits, queueParams } from './queue.js';
import { noMembers, route } from './route.js';
import { priority, queueName, taskId, threadId } from './scalars.js';
import { sideEffects } from './side-effects.js';
import { taskIds } from './batch-results.js';
import { cause } from './explanation.js';
import { taskSummary } from './task.js';
import { resolution, threadSummary } from './thread.js';
import { timestampIn, timestampOut } from './time.js';

/** A task that may not be dequeued yet, with the nearest reason. */
export const laterTask = z.object({
  ...taskSummary.shape,
  reason: cause.shape.code,
  at: timestampOut
    .nullable()
    .describe('When the reason stops applying. Null if that does not depend on the time.'),
  suspect: cause.shape.suspect,
  override: cause.shape.override,
});
export type LaterTask = z.infer<typeof laterTask>;

/** The tasks that a dequeue would get now, in order, and the first that it would not. */
export const nextTasks = z.object({ items: z.array(taskSummary), later: z.array(laterTask) });
export type NextTasks = z.infer<typeof nextTasks>;

/** An action that can be forecast. */
export const forecastAction = z.enum([
  'restart',
  'delete',
  'reschedule',
  'priority',
  'hold',
  'release',
  ...resolution.options,
  'limits',
]);
export type ForecastAction = z.infer<typeof forecastAction>;

const neededMembers = {
  restart: [],
  delete: [],
  reschedule: ['scheduledAt'],
  priority: ['priority'],
  hold: [],
  release: [],
  retry: ['threadId'],
  skip: ['threadId'],
  drop: ['threadId'],
  limits: ['queue', 'limits'],
} as const satisfies Record<ForecastAction, readonly string[]>;

/** A change to be played on a copy. It selects dead tasks for `restart`, and live ones, or their threads, otherwise. */
export const forecastRequest = z
  .strictObject({
    action: forecastAction,
    ids: taskIds.shape.ids.optional(),
    threadId: threadId.optional(),
    filter: operationFilter.optional(),
    queue: queueName
      .optional()
      .describe('The queue to which `limits` applies, or the queue that the thread `threadId` belongs to.'),
    scheduledAt: timestampIn.optional(),
    priority: priority.optional(),
    limits: queueLimits.optional(),
  })
  .superRefine((request, context) => {
    const { action, ids, filter } = request;
    const refuse = (name: string, message: string) =>
      context.addIssue({ code: 'custom', path: [name], message });
    for (const name of neededMembers[action])
      if (request[name] === undefined) refuse(name, `"${action}" needs "${name}".`);
    if (!resolution.safeParse(action).success)
      refuseOtherFilters(request, action === 'restart' ? 'dead task' : 'enqueued task', context);
    if (action !== 'restart' && filter?.ids !== undefined && Object.keys(filter).length > 1)
      refuse('filter', 'Select live tasks by "ids" or by other filters, not by both.');
    const selections = [ids, request.threadId, filter].filter((selection) => selection !== undefined);
    if (action !== 'limits' && selections.length !== 1)
      refuse('ids', 'Send exactly one of "ids", "threadId" and "filter".');
  });
export type ForecastRequest = z.output<typeof forecastRequest>;

const orders = { before: z.array(taskId), after: z.array(taskId) };

/** The running order of a thread around a change, if no task fails. A restart has the id of its dead task. */
export const threadForecast = z.object({
  ...threadSummary.pick({ threadId: true, queue: true }).shape,
  ...orders,
  heldBefore: z.boolean(),
  heldAfter: z.boolean(),
  overtakes: z.array(z.object({ taskId, passes: z.array(taskId) })),
  types: z
    .record(z.string(), z.string())
    .optional()
    .describe('The types of the tasks in `before` and `after`, by task id. Absent if none has a type.'),
  omitted: z
    .int()
    .describe(
      'How many tasks `before` and `after` leave out, because they are too far back in the thread or you cannot access them.',
    ),
});
export type ThreadForecast = z.infer<typeof threadForecast>;

/** The effect that a change would have now. */
export const forecast = z.object({
  action: forecastAction,
  takenAt: timestampOut,
  taskIds: z.array(taskId).describe('The selected tasks that the action applies to.'),
  complete: z.boolean().describe(`False if there may be more than these ${limits.lookAheadTasks} tasks.`),
  threads: z.array(threadForecast),
  queues: z
    .array(z.object({ queue: queueName, ...orders }))
    .describe('For `priority` and `limits`: the tasks that a dequeue would get.'),
  sideEffects: sideEffects
    .optional()
    .describe('What the change of these tasks would do to expiries and joins.'),
});
export type Forecast = z.infer<typeof forecast>;

/** The routes that look ahead. They change nothing. */
export const forecastRoutes = {
  getNextTasks: route('GET', '/v1/queues/:queue/next', {
    permission: ['read'],
    summary: 'List the tasks that a dequeue would get next, and the tasks that must still wait',
    params: queueParams,
    query: z.strictObject({ limit: paging.limit }),
    responses: { 200: nextTasks },
  }),
  forecast: route('POST', '/v1/forecast', {
    permission: ['read'],
    action: null,
    summary: 'Preview how a change would affect the order in which tasks run',
    description: paragraphs(
      'The call takes no locks and writes nothing. `before` gives the order in which the tasks would run without the change, and `after` gives the order with the change. Both assume that no task fails.',
      `A forecast covers up to ${limits.lookAheadTasks} tasks, and lists them in \`taskIds\`. If more tasks match, or if the search for them takes too long, the response has \`complete: false\` and shows the effect of changing only the listed tasks. For more tasks, preview a bulk operation with \`dryRun\`.`,
    ),
    query: noMembers,
    body: forecastRequest,
    responses: { 200: forecast },
  }),
};
