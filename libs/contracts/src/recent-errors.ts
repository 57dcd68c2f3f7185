import { z } from 'zod';
import { paragraphs } from './descriptions.js';
import { errorKeys } from './error-keys.js';
import { headline, rootCause, sharedText } from './listed-error.js';
import { limits } from './limits.js';
import { noMembers, route } from './route.js';
import { queueName, taskId } from './scalars.js';
import { timestampOut } from './time.js';

const listedMessage = z
  .string()
  .describe(
    `One line of max ${limits.listedErrorCharacters} characters. For an HTML page, this is the title of the page.`,
  );

/** An error with which attempts of a queue have failed. */
export const recentError = z.object({
  queue: queueName,
  error: z.object({ type: z.string().nullable(), message: listedMessage }),
  rootCause: rootCause.optional().describe('The innermost error in the stack trace of the latest attempt.'),
  headline,
  sharedText,
  limitKeys: errorKeys
    .optional()
    .describe('The limit keys of the failed attempts, if they have any. Spool counts up to 50 keys.'),
  group: z
    .string()
    .optional()
    .describe('The error group that a task joins if it dies of the error of the latest attempt.'),
  count: z
    .int()
    .describe(
      'The number of failed attempts since `firstAt`. The count starts over after an hour without this error.',
    ),
  firstAt: timestampOut,
  lastAt: timestampOut,
  taskId: taskId.describe('The task of the latest attempt. It may have ended since.'),
});
export type RecentError = z.infer<typeof recentError>;

/** The errors of the last day, newest first. */
export const recentErrors = z.object({ items: z.array(recentError).max(limits.recentErrors) });
export type RecentErrors = z.infer<typeof recentErrors>;

/** The filter of recent errors; the default is every queue of the caller. */
export const recentErrorQuery = z.strictObject({ queue: queueName.optional() });
export type RecentErrorQuery = z.output<typeof recentErrorQuery>;

/** What came of a delivery. */
export const pushResponse = z.object({
  at: timestampOut,
  taskId,
  durationMs: z.int(),
  status: z.int().nullable().describe('The HTTP status, or null if the endpoint did not respond.'),
  error: z
    .object({ type: z.string(), message: listedMessage })
    .nullable()
    .describe('Null for a 2xx response, whose body is the result of the task.'),
  headline,
});
export type PushResponse = z.infer<typeof pushResponse>;

/** The last deliveries of a queue, newest first. */
export const pushResponses = z.object({
  items: z.array(pushResponse).max(limits.pushResponses),
  restingUntil: timestampOut
    .nullable()
    .describe(
      'Until this time a replica sends no tasks, because the endpoint responded with 429 to tasks of several threads.',
    ),
});
export type PushResponses = z.infer<typeof pushResponses>;

const aboutEntries = paragraphs(
  'Each replica saves its entries together with its statistics, so an attempt that ran on another replica can take five seconds to appear. The list shortens each error message to one line, and the task itself has the whole message.',
  'The retention of the queue does not apply to this list. Deleting a task removes its entries.',
);

/** The routes that show how the latest attempts ended. */
export const recentErrorRoutes = {
  listRecentErrors: route('GET', '/v1/recent-errors', {
    permission: ['read'],
    summary: 'List the errors of recent failed attempts, newest first',
    description: paragraphs(
      'Shows why attempts have failed in the last day, so you can see an error before any task has died of it. Pass `queue` to see one queue. Without that parameter, you see all queues that your key can access.',
      'Errors with the same type, the same codes and the same words in their message appear as one item with a `count`, wherever they were thrown. An error that wraps another one is counted under its root cause.',
      aboutEntries,
    ),
    query: recentErrorQuery,
    responses: { 200: recentErrors },
  }),
  listPushResponses: route('GET', '/v1/queues/:queue/push/responses', {
    permission: ['read'],
    summary: 'List the latest responses of a queue’s push endpoint, newest first',
    description: paragraphs(
      'Lists the status, the duration and the error of each request. The list does not include the body of a successful response.',
      aboutEntries,
    ),
    params: z.object({ queue: queueName }),
    query: noMembers,
    responses: { 200: pushResponses },
  }),
};
