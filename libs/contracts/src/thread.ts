import { z } from 'zod';
import { callerName } from './caller-text.js';
import { errorGroupId } from './dead-task.js';
import { paragraphs } from './descriptions.js';
import { headline, rootCause } from './listed-error.js';
import { limits } from './limits.js';
import { pageOf, paging } from './paging.js';
import { route } from './route.js';
import { queueName, taskId, threadId } from './scalars.js';
import { nextStep } from './explanation.js';
import { deadTaskGone, holdRootCause, taskAttempt, taskError, taskSummary } from './task.js';
import { historySummary, threadEvent } from './thread-event.js';
import { timestampIn, timestampOut } from './time.js';
import { booleanText } from './task-query.js';

/** A member in a queue that the caller may not read. */
export const hiddenMember = z.object({ hidden: z.literal(true) });
/** A member of a thread, or a placeholder where the caller may not read it. */
export const threadMember = z.union([taskSummary, hiddenMember]);
export type ThreadMember = z.infer<typeof threadMember>;

/** The hold of a thread (R22). The hold of a death names the dead task and its error group (R23). */
export const threadHold = z.object({
  reason: z.string(),
  until: timestampOut.nullable(),
  heldAt: timestampOut,
  heldBy: z
    .string()
    .describe('Who put the thread on hold: `operator:NAME`, `key:ID`, or `system` if a task died.'),
  heldByName: callerName,
  deadTaskId: taskId.optional(),
  deadTaskGone,
  group: z.string().optional(),
});
export type ThreadHold = z.infer<typeof threadHold>;

/** A thread in a list. */
export const threadSummary = z.object({
  threadId: z.string(),
  queue: queueName
    .nullable()
    .describe(
      'The queue that the thread belongs to, if that queue has `threadScope: "queue"`. Null for a thread that queues share.',
    ),
  size: z.int(),
  since: timestampOut.describe('When the thread began. It has had at least one task ever since.'),
  inProgress: threadMember.nullable(),
  head: threadMember.nullable(),
  hold: threadHold.nullable(),
  pinned: z
    .literal(true)
    .optional()
    .describe(
      'The first task keeps its place at the front of the thread, even if other tasks are due earlier.',
    ),
});
export type ThreadSummary = z.infer<typeof threadSummary>;

/** The outcome if the current attempt of the member IN_PROGRESS fails now (R5, R6). */
export const failureForecast = z.union([
  z.object({
    outcome: z.literal('retrying'),
    attempt: z.int(),
    at: timestampOut.describe('When the next attempt is due, at the latest.'),
    blocksThread: z
      .literal(true)
      .optional()
      .describe('The other tasks of the thread would wait for the retry.'),
  }),
  z.object({ outcome: z.literal('dead'), holdsThread: z.literal(true).optional() }),
  z.object({ outcome: z.literal('cancelled'), supersededBy: taskId }),
]);
export type FailureForecast = z.infer<typeof failureForecast>;

/** A thread: its running member, its head, and when the head runs (R1, R2). */
export const thread = z.object({
  ...threadSummary.shape,
  next: nextStep,
  ifItFails: failureForecast
    .optional()
    .describe(
      'What happens if the running attempt fails now. Present while a task that you can access is IN_PROGRESS.',
    ),
  deadCount: z.int(),
});
export type Thread = z.infer<typeof thread>;

/** The filter of a list of threads, ordered by age (`oldest`) or by the number of members (`size`). */
export const threadQuery = z.strictObject({
  queue: queueName.optional(),
  prefix: threadId.optional(),
  threadId: threadId.optional(),
  sort: z.enum(['oldest', 'size']).default('oldest'),
  ...paging,
});
export type ThreadQuery = z.output<typeof threadQuery>;

const ofHistory = {
  from: timestampIn.optional().describe('Leaves out the attempts and events before this time.'),
  summary: booleanText
    .optional()
    .describe('With true, the response counts how the tasks of the thread have ended.'),
};
/** Selects the threads of one queue, for queues with `threadScope: "queue"`. */
export const threadScopeQuery = z.strictObject({ queue: queueName.optional() });
/** The query of a thread's members by path. */
export const memberQuery = z.strictObject({ queue: queueName.optional(), ...paging });
/** The same by query alone, for ids that no URL path can carry. */
export const memberByThreadQuery = z.strictObject({ threadId, queue: queueName.optional(), ...paging });
export type MemberByThreadQuery = z.output<typeof memberByThreadQuery>;
/** The query of a thread's history by path. */
export const historyQuery = memberQuery.extend(ofHistory);
/** The same by query alone. */
export const historyByThreadQuery = memberByThreadQuery.extend(ofHistory);
export type HistoryByThreadQuery = z.output<typeof historyByThreadQuery>;

/** A run of a thread: one attempt of one of its tasks. */
export const threadRun = z.object({
  ...taskAttempt.shape,
  taskId,
  queue: queueName,
  type: z.string().optional().describe('The type of the task, if it has one.'),
  error: taskError.omit({ stack: true }).optional(),
  rootCause: rootCause.optional().describe('The innermost error in the stack trace of `error`.'),
  headline,
  overtook: z
    .object({ taskId, reason: z.enum(['backoff', 'restart', 'scheduled_at']) })
    .optional()
    .describe(
      'Present if this attempt ran before a task that arrived earlier. It has the earliest such task, and the reason why that task was delayed.',
    ),
});
export type ThreadRun = z.infer<typeof threadRun>;

/** A page of a thread's history. */
export const threadHistory = z.object({
  ...pageOf(threadRun).shape,
  events: z
    .array(threadEvent)
    .optional()
    .describe(
      `What else happened in the time that this page covers, newest first. \`limit\` counts only the attempts, but a page ends early after ${limits.listItems} events.`,
    ),
  summary: historySummary
    .optional()
    .describe('Present on the first page if you ask for it. `from` does not narrow it.'),
  lookedBackTo: timestampOut
    .nullable()
    .describe(
      'The time of the oldest attempt or event of this page. Null if the page reaches `from`, or the oldest entry that Spool keeps.',
    ),
});
export type ThreadHistory = z.infer<typeof threadHistory>;

/** The path parameters of a thread's routes. */
export const threadParams = z.object({ threadId });

/** The routes of threads. */
export const threadRoutes = {
  listThreads: route('GET', '/v1/threads', {
    permission: ['read'],
    summary: 'List threads',
    query: threadQuery,
    responses: { 200: pageOf(threadSummary) },
  }),
  getThread: route('GET', '/v1/threads/:threadId', {
    permission: ['read'],
    summary: 'Get a thread with its running task, its next task, and when the next task can run',
    params: threadParams,
    query: threadScopeQuery,
    responses: { 200: thread },
  }),
  listMembers: route('GET', '/v1/threads/:threadId/members', {
    permission: ['read'],
    summary: 'List the tasks of a thread in running order',
    params: threadParams,
    query: memberQuery,
    responses: { 200: pageOf(threadMember) },
  }),
  listMembersByQuery: route('GET', '/v1/thread-members', {
    permission: ['read'],
    summary: 'List the tasks of a thread, with the thread id in the query',
    query: memberByThreadQuery,
    responses: { 200: pageOf(threadMember) },
  }),
  listThreadHistory: route('GET', '/v1/threads/:threadId/history', {
    permission: ['read'],
    summary: 'List the attempts and events of a thread, newest first',
    description: paragraphs(
      '`events` has the holds, and each task that left the thread without completing, even if it was deleted (R35). You can still read the history after the thread has ended. It leaves out the attempts of deleted tasks, and attempts that a worker released.',
    ),
    params: threadParams,
    query: historyQuery,
    responses: { 200: threadHistory },
  }),
  listThreadHistoryByQuery: route('GET', '/v1/thread-history', {
    permission: ['read'],
    summary: 'List the attempts and events of a thread, with the thread id in the query',
    query: historyByThreadQuery,
    responses: { 200: threadHistory },
  }),
};

const reason = z.string().min(1).max(limits.reasonCharacters);
const threadName = threadSummary.pick({ threadId: true, queue: true }).shape;

const seenHold = timestampIn
  .nullable()
  .optional()
  .describe(
    'The `heldAt` of the hold that you saw, or null if you saw none. If the thread has a different hold by now, Spool refuses the call with `conflict`.',
  );

/** A request to hold a thread (R22). */
export const holdRequest = z.strictObject({
  reason,
  until: timestampIn.nullable().optional().describe('When the hold ends by itself.'),
  heldAt: seenHold,
});
export type HoldRequest = z.output<typeof holdRequest>;

/** A request to end the hold of a thread. */
export const threadReleaseRequest = z.strictObject({ reason: reason.optional(), heldAt: seenHold });
export type ThreadReleaseRequest = z.output<typeof threadReleaseRequest>;

/** A decision about the dead task that holds a thread (R23): it runs again in front, stays in the DLQ, or is deleted. */
export const resolution = z.enum(['retry', 'skip', 'drop']);
export type Resolution = z.infer<typeof resolution>;

/** A request to resolve the hold of a death. */
export const resolveRequest = z.strictObject({
  action: resolution,
  deadTaskId: taskId
    .optional()
    .describe(
      'The dead task that you saw. If a different dead task holds the thread by now, Spool refuses the call.',
    ),
  reason: reason.optional(),
});
export type ResolveRequest = z.output<typeof resolveRequest>;

/** The hold of a thread after a call. */
export const holdResult = z.object({
  ...threadName,
  hold: threadHold.nullable(),
  newId: taskId.optional().describe('After a retry, the id of the new task.'),
});
export type HoldResult = z.infer<typeof holdResult>;

/** A held thread in a list. Its `size` is 0 while the hold waits for a member. */
export const heldThread = z.object({
  ...threadName,
  size: z.int(),
  ...threadHold.shape,
  rootCause: holdRootCause,
  headline,
});
export type HeldThread = z.infer<typeof heldThread>;

/** A page of held threads, and the number of all that match. */
export const heldThreadPage = z.object({ ...pageOf(heldThread).shape, total: z.int() });
export type HeldThreadPage = z.infer<typeof heldThreadPage>;

/** The filter of a list of held threads. */
export const heldThreadQuery = z.strictObject({
  queue: queueName.optional(),
  threadId: threadId.optional(),
  group: errorGroupId.optional(),
  sort: z
    .enum(['oldest', 'deaths-first'])
    .optional()
    .describe('`deaths-first` lists the holds of dead tasks before the others. The default is `oldest`.'),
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
    summary: 'List the threads that are on hold, oldest hold first',
    description: paragraphs(
      'A hold that a dead task caused is listed under that task’s queue. Any other hold is listed under the queue of the thread’s first task.',
    ),
    query: heldThreadQuery,
    responses: { 200: heldThreadPage },
  }),
  holdThread: route('POST', '/v1/threads/:threadId/hold', {
    ...operates,
    action: 'thread.hold',
    summary: 'Put a thread on hold, so that none of its tasks starts',
    description: paragraphs(
      'You can hold a thread before its first task is enqueued, and the hold remains after the last task has left. A hold alone does not make the thread exist. A new hold replaces an earlier hold, unless a death caused that one.',
      'If your key is limited to some queues, the thread must have a task in one of them. You can change a hold only if it is listed under one of your queues.',
    ),
    params: threadParams,
    body: holdRequest,
  }),
  holdThreadByBody: route('POST', '/v1/thread-holds', {
    ...operates,
    action: 'thread.hold',
    summary: 'Put a thread on hold, with the thread id in the body',
    body: holdRequest.extend({ threadId }),
  }),
  releaseThread: route('POST', '/v1/threads/:threadId/release', {
    ...operates,
    action: 'thread.release',
    summary: 'End the hold of a thread',
    description:
      'If a dead task holds the thread, Spool responds with `conflict`. Resolve that hold instead.',
    params: threadParams,
    body: threadReleaseRequest.default({}),
  }),
  releaseThreadByBody: route('POST', '/v1/thread-holds/release', {
    ...operates,
    action: 'thread.release',
    summary: 'End the hold of a thread, with the thread id in the body',
    body: threadReleaseRequest.extend({ threadId }),
  }),
  resolveThread: route('POST', '/v1/threads/:threadId/resolve', {
    ...operates,
    action: 'thread.resolve',
    summary: 'Retry, skip or delete the dead task that put a thread on hold',
    description: paragraphs(
      'After `retry`, the new task is due at once. It keeps the `scheduledAt` of the dead task, or gets the current time if that is in the future. To name a future time, restart the dead task instead.',
      'With `deadTaskId`, the call gets `conflict` unless that task holds the thread, also if your first call has already succeeded.',
    ),
    params: threadParams,
    body: resolveRequest,
  }),
  resolveThreadByBody: route('POST', '/v1/thread-holds/resolve', {
    ...operates,
    action: 'thread.resolve',
    summary: 'Retry, skip or delete the dead task that put a thread on hold, with the thread id in the body',
    body: resolveRequest.extend({ threadId }),
  }),
};
