import { z } from 'zod';
import { jsonText } from './json.js';
import { limits } from './limits.js';
import { queueParams } from './queue.js';
import { noMembers, route } from './route.js';
import {
  leaseToken,
  orDefault,
  orUnset,
  queueName,
  taskId,
  taskType,
  wholeNumber,
  workerId,
} from './scalars.js';
import { followUp, itemRefusal, possiblyRun, resultsOf, shownAttributes, taskParams } from './task.js';
import { delayMs, keepaliveTimeoutMs, timestampIn, timestampOut } from './time.js';

const typesToDequeue = z
  .array(taskType.nullable())
  .min(1, '"types" names at least one type: leave it out to dequeue tasks of every type.')
  .max(
    limits.dequeueTypes,
    `"types" names at most ${limits.dequeueTypes} types: leave it out to dequeue tasks of every type, or use several queues.`,
  )
  .meta({
    description: 'Only tasks of these types; null stands for tasks without a type. Default every task.',
  });

/** A request for tasks; it waits up to `waitMs` for the first. */
export const dequeueRequest = z.strictObject({
  max: orDefault(wholeNumber(1, limits.dequeueTasks), 1),
  waitMs: orDefault(wholeNumber(0, limits.waitMs), 0),
  workerId,
  keepaliveTimeoutMs: orUnset(keepaliveTimeoutMs),
  types: orUnset(typesToDequeue),
  lookahead: orUnset(
    wholeNumber(0, limits.lookahead).meta({
      description:
        'The max number of members to reserve behind each task, if its queue allows that (A2). Default 0.',
    }),
  ),
});
export type DequeueRequest = z.output<typeof dequeueRequest>;

/** A member that a lease reserves behind its task. It has the token of that lease (A1). */
export const reservedTask = z.object({
  id: taskId,
  queue: queueName,
  threadId: z.string().nullable(),
  type: z.string().nullable(),
  payload: z.unknown(),
  attempt: z.int(),
  maxAttempts: z.int(),
  ...shownAttributes,
  scheduledAt: timestampOut,
  enqueuedAt: timestampOut,
  leaseToken,
  leaseExpiresAt: timestampOut,
  keepaliveTimeoutMs: z.int().optional().meta({
    description: 'How long the lease lasts without a keepalive. Only with `Spool-Keepalive-Timeout: queue`.',
  }),
  traceparent: z.string().optional(),
});

const waitedMs = z.int().optional().meta({
  description:
    'How long the request had been in Spool when these members were confirmed. It does not count against A4.',
});

/** A task that is leased to a worker. */
export const leasedTask = z.object({
  ...reservedTask.shape,
  possiblyRun,
  reservation: z.array(reservedTask).optional().meta({
    description: 'The members that are reserved behind it, in order (A2). Absent if there are none.',
  }),
  waitedMs,
});
export type LeasedTask = z.infer<typeof leasedTask>;

/** The dequeued tasks; empty when the wait ended first. */
export const dequeueResponse = z.object({ tasks: z.array(leasedTask) });

/** The request header that names a dequeue or an exchange, so that it can be cancelled. */
export const dequeueIdHeader = 'spool-dequeue-id';
/** The value of that header: random, and new for each call. */
export const dequeueId = z
  .string()
  .regex(/^[\w-]{16,64}$/, 'The id of a dequeue has 16 to 64 letters, digits, "_" and "-", such as a UUID.');
/**
 * With the value `queue`, this request header asks for the timeout that the queue has at the claim. It is no member of the
 * body, so that a service that does not know it falls back to the body's `keepaliveTimeoutMs`.
 */
export const keepaliveTimeoutHeader = 'spool-keepalive-timeout';
/** The max number of ids in one cancel. */
export const maxCancelledDequeues = 100;
/** A reserved member starts only this long after Spool has confirmed it (A4). */
export const freshMs = 100;

const leased = { id: taskId, leaseToken };
const keepaliveFields = {
  leaseToken,
  extendMs: orUnset(keepaliveTimeoutMs),
  progress: jsonText(limits.progressBytes, 'progress').optional(),
};
const followUpRule = `A request has at most ${limits.followUps} follow-ups: let one of them enqueue the rest, or send the other completions in the next request.`;
const completeFields = {
  leaseToken,
  result: jsonText(limits.resultBytes, 'result').optional(),
  followUps: orUnset(z.array(followUp).max(limits.followUps, followUpRule)).meta({
    description: 'Tasks that are enqueued if and only if the completion is accepted (F1).',
  }),
};

const hasFewFollowUps = (
  items: readonly { readonly followUps?: readonly unknown[] | undefined }[],
): boolean => items.reduce((sum, { followUps }) => sum + (followUps?.length ?? 0), 0) <= limits.followUps;
const failFields = {
  leaseToken,
  error: z.strictObject({
    // An exception in Java can have null for a message.
    message: z
      .string()
      .nullable()
      .transform((message) => message ?? ''),
    type: z.string().nullable().optional(),
    stack: z.string().nullable().optional(),
  }),
  retryAfterMs: orUnset(delayMs),
  retryable: orDefault(z.boolean(), true),
};
const releaseFields = { leaseToken, delayMs: orUnset(delayMs) };

/** Prolongs a lease (R12). */
export const keepaliveItem = z.strictObject({ ...leased, ...keepaliveFields });
export type KeepaliveItem = z.output<typeof keepaliveItem>;
/** Completes a task (R12). */
export const completeItem = z.strictObject({ ...leased, ...completeFields });
export type CompleteItem = z.output<typeof completeItem>;
/** Fails an attempt (R5, R6, R12). */
export const failItem = z.strictObject({ ...leased, ...failFields });
export type FailItem = z.output<typeof failItem>;
/** Releases a task; the attempt is not counted (R11, R12). */
export const releaseItem = z.strictObject({ ...leased, ...releaseFields });
export type ReleaseItem = z.output<typeof releaseItem>;

/** Names the member that a worker is running, which becomes IN_PROGRESS (A3). */
export const runningItem = z.strictObject({
  ...leased,
  handBack: orDefault(
    z
      .boolean()
      .meta({ description: 'Whether the worker hands back the members behind it. It must not start them.' }),
    false,
  ),
});
export type RunningItem = z.output<typeof runningItem>;

const batchOf = <Item extends z.ZodType>(item: Item) =>
  z.strictObject({ items: z.array(item).min(1).max(limits.batchItems) });

export const keepaliveBatch = batchOf(keepaliveItem);
export const completeBatch = batchOf(completeItem).refine(({ items }) => hasFewFollowUps(items), {
  path: ['items'],
  message: followUpRule,
});
export const failBatch = batchOf(failItem);
export const releaseBatch = batchOf(releaseItem);
/** Leases that a worker believes to hold. */
export const leaseCheck = batchOf(z.strictObject(leased));
export type LeaseCheck = z.output<typeof leaseCheck>;
export const keepaliveOne = z.strictObject(keepaliveFields);
export const completeOne = z.strictObject(completeFields);
export const failOne = z.strictObject(failFields);
export const releaseOne = z.strictObject(releaseFields);

const ok = { id: taskId, status: z.literal('ok') };
/** The thread's new head after the whole batch. */
const promoted = { promoted: taskId.optional() };

/** A prolonged lease. */
export const keepaliveResult = z.object({ ...ok, leaseExpiresAt: timestampOut });
export type KeepaliveResult = z.infer<typeof keepaliveResult>;
/** The member in progress, and what is left of its reservation. */
export const runningResult = z.object({
  ...ok,
  leaseExpiresAt: timestampOut,
  reservedIds: z
    .array(taskId)
    .meta({ description: 'The members that the worker may start next, in order (A4).' }),
  waitedMs,
});
export type RunningResult = z.infer<typeof runningResult>;
/** A completed task. */
export const completeResult = z.object({
  ...ok,
  ...promoted,
  followUpIds: z
    .array(taskId)
    .optional()
    .meta({ description: 'In the order of `followUps`. A duplicate has the id of its first task.' }),
});
export type CompleteResult = z.infer<typeof completeResult>;
/** A failed attempt: the task is retried at `scheduledAt`, or dead. */
export const failResult = z.object({
  ...ok,
  outcome: z.enum(['retrying', 'dead']),
  scheduledAt: timestampOut.optional(),
  ...promoted,
});
export type FailResult = z.infer<typeof failResult>;
/** A released task, with its new `scheduledAt`. */
export const releaseResult = z.object({ ...ok, scheduledAt: timestampOut, ...promoted });
export type ReleaseResult = z.infer<typeof releaseResult>;

const takeBackOptions = {
  countsAttempt: z.boolean().default(true).meta({
    description: 'Whether the attempt counts: the task is then retried after its backoff, or dies.',
  }),
  reason: z.string().max(limits.reasonCharacters).optional(),
  dryRun: z.boolean().default(false).meta({ description: 'Whether only the results are returned.' }),
};
const leaseStartedAt = timestampIn.optional().meta({
  description: 'The start of the lease to end: a later lease of the task is kept.',
});

/** Ends leases of workers, as lapses do (R7), or without counting the attempts. */
export const takeBackBatch = z.strictObject({
  items: z
    .array(z.strictObject({ id: taskId, leaseStartedAt }))
    .min(1)
    .max(limits.batchItems),
  ...takeBackOptions,
});
export type TakeBackBatch = z.output<typeof takeBackBatch>;
/** The same for one task. */
export const takeBackOne = z.strictObject({ leaseStartedAt, ...takeBackOptions }).prefault({});

/** A task that was taken back: enqueued again at `scheduledAt`, or dead. */
export const takeBackResult = z.object({
  ...ok,
  outcome: z.enum(['returned', 'retrying', 'dead']),
  workerId: z.string(),
  scheduledAt: timestampOut.optional(),
  ...promoted,
});
export type TakeBackResult = z.infer<typeof takeBackResult>;

/** Settles tasks and dequeues others in one transaction. */
export const exchangeRequest = z
  .strictObject({
    complete: orDefault(z.array(completeItem).max(limits.batchItems), []),
    fail: orDefault(z.array(failItem).max(limits.batchItems), []),
    running: orDefault(z.array(runningItem).max(limits.batchItems), []),
    dequeue: orUnset(dequeueRequest),
  })
  .refine(({ complete, fail }) => complete.length + fail.length <= limits.batchItems, {
    message: `An exchange settles at most ${limits.batchItems} tasks: send the rest in the next.`,
  })
  .refine(({ complete }) => hasFewFollowUps(complete), { path: ['complete'], message: followUpRule })
  .refine(
    ({ complete, fail, running, dequeue }) =>
      complete.length + fail.length + running.length > 0 || dequeue !== undefined,
    {
      message: 'An exchange settles or dequeues something: send "complete", "fail" or "dequeue".',
    },
  )
  .meta({ minProperties: 1 });
export type ExchangeRequest = z.output<typeof exchangeRequest>;

/** One result per settled item, in request order, and the dequeued tasks. */
export const exchangeResponse = z.object({
  complete: z.array(z.union([completeResult, itemRefusal])),
  fail: z.array(z.union([failResult, itemRefusal])),
  running: z
    .array(z.union([runningResult, itemRefusal]))
    .optional()
    .meta({ description: 'Absent if the request named no member.' }),
  tasks: z.array(leasedTask),
});

/** The routes of tasks for workers. */
export const leaseRoutes = {
  dequeue: route('POST', '/v1/queues/:queue/dequeue', {
    permission: ['work'],
    action: 'task.dequeue',
    summary: 'Dequeue tasks, with an optional wait (R2)',
    params: queueParams,
    query: noMembers,
    body: dequeueRequest,
    responses: { 200: dequeueResponse },
  }),
  exchange: route('POST', '/v1/queues/:queue/exchange', {
    permission: ['work'],
    action: 'task.exchange',
    summary: 'Settle tasks and dequeue others in one transaction',
    params: queueParams,
    query: noMembers,
    body: exchangeRequest,
    bodyBytes: limits.requestBodyBytes,
    responses: { 200: exchangeResponse },
  }),
  cancelDequeues: route('POST', '/v1/queues/:queue/cancel-dequeues', {
    permission: ['work'],
    action: 'task.release',
    summary: 'Cancel dequeues by their `Spool-Dequeue-Id`, and release their tasks (R11)',
    params: queueParams,
    query: noMembers,
    body: z.strictObject({ dequeueIds: z.array(dequeueId).min(1).max(maxCancelledDequeues) }),
    responses: { 200: z.object({ releasedIds: z.array(taskId) }) },
  }),
  keepaliveTasks: route('POST', '/v1/tasks/keepalive', {
    permission: ['work'],
    action: 'task.keepalive',
    summary: 'Extend leases (R12)',
    query: noMembers,
    body: keepaliveBatch,
    bodyBytes: limits.requestBodyBytes,
    responses: { 200: resultsOf(keepaliveResult) },
  }),
  checkLeases: route('POST', '/v1/tasks/check-leases', {
    permission: ['work'],
    action: null,
    summary: 'Find lost leases, without extending any',
    query: noMembers,
    body: leaseCheck,
    bodyBytes: limits.taskBodyBytes,
    responses: { 200: z.object({ lost: z.array(taskId) }) },
  }),
  completeTasks: route('POST', '/v1/tasks/complete', {
    permission: ['work'],
    action: 'task.complete',
    summary: 'Complete tasks (R12)',
    query: noMembers,
    body: completeBatch,
    bodyBytes: limits.requestBodyBytes,
    responses: { 200: resultsOf(completeResult) },
  }),
  failTasks: route('POST', '/v1/tasks/fail', {
    permission: ['work'],
    action: 'task.fail',
    summary: 'Fail attempts (R5, R6)',
    query: noMembers,
    body: failBatch,
    bodyBytes: limits.requestBodyBytes,
    responses: { 200: resultsOf(failResult) },
  }),
  releaseTasks: route('POST', '/v1/tasks/release', {
    permission: ['work'],
    action: 'task.release',
    summary: 'Release tasks; the attempts are not counted (R11)',
    query: noMembers,
    body: releaseBatch,
    bodyBytes: limits.requestBodyBytes,
    responses: { 200: resultsOf(releaseResult) },
  }),
  keepaliveTask: route('POST', '/v1/tasks/:id/keepalive', {
    permission: ['work'],
    action: 'task.keepalive',
    summary: 'Extend one lease',
    params: taskParams,
    query: noMembers,
    body: keepaliveOne,
    responses: { 200: keepaliveResult },
  }),
  completeTask: route('POST', '/v1/tasks/:id/complete', {
    permission: ['work'],
    action: 'task.complete',
    summary: 'Complete one task',
    params: taskParams,
    query: noMembers,
    body: completeOne,
    bodyBytes: limits.itemBodyBytes,
    responses: { 200: completeResult },
  }),
  failTask: route('POST', '/v1/tasks/:id/fail', {
    permission: ['work'],
    action: 'task.fail',
    summary: 'Fail one attempt',
    params: taskParams,
    query: noMembers,
    body: failOne,
    bodyBytes: limits.itemBodyBytes,
    responses: { 200: failResult },
  }),
  takeBackTasks: route('POST', '/v1/tasks/take-back', {
    permission: ['operate'],
    action: 'task.take-back',
    summary: 'Take tasks back from their workers (R7), or preview that',
    query: noMembers,
    body: takeBackBatch,
    bodyBytes: limits.taskBodyBytes,
    responses: { 200: resultsOf(takeBackResult) },
  }),
  takeBackTask: route('POST', '/v1/tasks/:id/take-back', {
    permission: ['operate'],
    action: 'task.take-back',
    summary: 'Take one task back from its worker, or preview that',
    params: taskParams,
    query: noMembers,
    body: takeBackOne,
    responses: { 200: takeBackResult },
  }),
  releaseTask: route('POST', '/v1/tasks/:id/release', {
    permission: ['work'],
    action: 'task.release',
    summary: 'Release one task',
    params: taskParams,
    query: noMembers,
    body: releaseOne,
    responses: { 200: releaseResult },
  }),
};
