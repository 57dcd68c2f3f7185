import { z } from 'zod';
import { paragraphs } from './descriptions.js';
import { keyOverride } from './override.js';
import { pageOf, paging } from './paging.js';
import { route } from './route.js';
import { limitKey, queueName } from './scalars.js';
import { booleanText } from './task-query.js';
import { timestampOut } from './time.js';

/** The tasks of one limit key in one queue. The search finds the tasks of each count with `state:` and its name. */
export const limitKeyCounts = z.object({
  ready: z
    .int()
    .describe('Due, and not waiting for their thread. A pause or a limit of the key may keep them.'),
  waiting: z.int().describe('Waiting for their thread.'),
  scheduled: z.int().describe('Not due yet.'),
  backoff: z.int().describe('Waiting for a retry.'),
  paused: z.int().describe('The ENQUEUED tasks of a paused queue. The four counts above are then 0.'),
  running: z.int(),
  failing: z.int().describe('Those of the tasks above that have failed an attempt.'),
  dead: z.int(),
});
export type LimitKeyCounts = z.infer<typeof limitKeyCounts>;

/** How one limit key, such as a customer, is doing in one queue. */
export const limitKeySummary = z.object({
  ...keyOverride.shape,
  counts: limitKeyCounts,
  oldestReadyAt: timestampOut.nullable().describe('Since when its oldest ready task has waited.'),
  maxInProgress: z
    .int()
    .nullable()
    .describe('How many of its tasks may run at once: its own limit, or else that of `perKey`.'),
});
export type LimitKeySummary = z.infer<typeof limitKeySummary>;

/** What the list of limit keys can be sorted by. */
export const limitKeySort = z.enum([...limitKeyCounts.keyof().options, 'wait', 'trouble']);
export type LimitKeySort = z.infer<typeof limitKeySort>;

export const limitKeyQuery = z.strictObject({
  queue: queueName.optional().describe('Only the keys of this queue.'),
  limitKey: limitKey.meta({ description: 'Only this key.' }).optional(),
  prefix: limitKey.meta({ description: 'Only the keys that begin with this text.' }).optional(),
  overridden: booleanText
    .optional()
    .describe('Only the keys that are paused or have their own limits, or only the others.'),
  sort: limitKeySort
    .optional()
    .describe(
      'The largest count or the longest wait comes first. By default, that is the sum of `ready`, `waiting`, `backoff`, `paused` and `dead`. With `trouble`, it is the sum of `failing` and `dead`, and then the default.',
    ),
  ...paging,
});
export type LimitKeyQuery = z.output<typeof limitKeyQuery>;

export const limitKeyPage = pageOf(limitKeySummary).extend({
  total: z.int().describe('The number of items in all pages.'),
  countedAt: timestampOut.describe('When the oldest of the counts was made.'),
  incompleteQueues: z
    .array(queueName)
    .describe(
      'The queues with more than 500,000 live or dead tasks. Their counts are lower bounds, and keys may be missing.',
    ),
});
export type LimitKeyPage = z.infer<typeof limitKeyPage>;

/** The route of the list of limit keys. */
export const limitKeyRoutes = {
  listLimitKeys: route('GET', '/v1/limit-keys', {
    permission: ['read'],
    summary: 'List the limit keys with the counts of their tasks, the worst first',
    description: paragraphs(
      'The list has an item for each key and queue in which the key has a live task, a dead task or an override.',
      'The counts are exact. Callers share them for two seconds, and for longer if they were costly. If they change between two pages, a key can be skipped or repeated.',
    ),
    query: limitKeyQuery,
    responses: { 200: limitKeyPage },
  }),
};
