import { z } from 'zod';
import { errorGroupId } from './dead-task.js';
import { route } from './route.js';
import { limits, pageOf, paging, queueName, taskId, threadId, timestampIn } from './scalars.js';
import { threadHold, threadParams, threadScopeQuery, threadSummary } from './thread.js';

const reason = z.string().min(1).max(limits.reasonCharacters);
const threadName = threadSummary.pick({ threadId: true, queue: true }).shape;

/** A request to hold a thread (R22). */
export const holdRequest = z.strictObject({
  reason,
  until: timestampIn.nullable().optional().meta({ description: 'When the hold ends by itself.' }),
});
export type HoldRequest = z.output<typeof holdRequest>;

/** A request to end the hold of a thread. */
export const threadReleaseRequest = z.strictObject({ reason: reason.optional() });
export type ThreadReleaseRequest = z.output<typeof threadReleaseRequest>;

/** A decision about the dead task that holds a thread (R23): it runs again in front, stays in the DLQ, or is deleted. */
export const resolution = z.enum(['retry', 'skip', 'drop']);
export type Resolution = z.infer<typeof resolution>;

/** A request to resolve the hold of a death. */
export const resolveRequest = z.strictObject({
  action: resolution,
  deadTaskId: taskId
    .optional()
    .meta({ description: 'Refuses the call if another death holds the thread by now.' }),
  reason: reason.optional(),
});
export type ResolveRequest = z.output<typeof resolveRequest>;

/** The hold of a thread after a call. */
export const holdResult = z.object({
  ...threadName,
  hold: threadHold.nullable(),
  newId: taskId.optional().meta({ description: 'The id under which a dead task is retried.' }),
});
export type HoldResult = z.infer<typeof holdResult>;

/** A held thread in a list. Its `size` is 0 while the hold waits for a member. */
export const heldThread = z.object({ ...threadName, size: z.int(), ...threadHold.shape });
export type HeldThread = z.infer<typeof heldThread>;

/** A page of held threads, and the number of all that match. */
export const heldThreadPage = z.object({ ...pageOf(heldThread).shape, total: z.int() });
export type HeldThreadPage = z.infer<typeof heldThreadPage>;

/** The filter of a list of held threads. */
export const heldThreadQuery = z.strictObject({
  queue: queueName.optional(),
  threadId: threadId.optional(),
  group: errorGroupId.optional(),
  ...paging,
});
export type HeldThreadQuery = z.output<typeof heldThreadQuery>;

const operates = {
  permission: ['operate'],
  query: threadScopeQuery,
  responses: { 200: holdResult },
} as const;

/** The routes of holds. */
export const threadHoldRoutes = {
  listThreadHolds: route('GET', '/v1/thread-holds', {
    permission: ['read'],
    summary: 'List held threads, oldest hold first',
    query: heldThreadQuery,
    responses: { 200: heldThreadPage },
  }),
  holdThread: route('POST', '/v1/threads/:threadId/hold', {
    ...operates,
    action: 'thread.hold',
    summary: 'Hold a thread: none of its members is dequeued (R22)',
    params: threadParams,
    body: holdRequest,
  }),
  holdThreadByBody: route('POST', '/v1/thread-holds', {
    ...operates,
    action: 'thread.hold',
    summary: 'Hold a thread whose id no URL path can carry',
    body: holdRequest.extend({ threadId }),
  }),
  releaseThread: route('POST', '/v1/threads/:threadId/release', {
    ...operates,
    action: 'thread.release',
    summary: 'End the hold of a thread',
    params: threadParams,
    body: threadReleaseRequest.default({}),
  }),
  releaseThreadByBody: route('POST', '/v1/thread-holds/release', {
    ...operates,
    action: 'thread.release',
    summary: 'Release a thread whose id no URL path can carry',
    body: threadReleaseRequest.extend({ threadId }),
  }),
  resolveThread: route('POST', '/v1/threads/:threadId/resolve', {
    ...operates,
    action: 'thread.resolve',
    summary: 'Retry, skip or drop the dead task that holds a thread (R23)',
    params: threadParams,
    body: resolveRequest,
  }),
  resolveThreadByBody: route('POST', '/v1/thread-holds/resolve', {
    ...operates,
    action: 'thread.resolve',
    summary: 'Resolve a thread whose id no URL path can carry',
    body: resolveRequest.extend({ threadId }),
  }),
};
