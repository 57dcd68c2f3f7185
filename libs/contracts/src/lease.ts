import { z } from 'zod';
import { paragraphs } from './descriptions.js';
import { jsonText } from './json.js';
import { limits } from './limits.js';
import { queueParams } from './queue.js';
import { noMembers, route } from './route.js';
import { leaseToken, orDefault, orUnset, taskId, taskType, wholeNumber, workerId } from './scalars.js';
import { itemRefusal, resultsOf } from './batch-results.js';
import { followUp } from './new-task.js';
import { taskParams } from './task-routes.js';
import { possiblyRun, shownAttributes, taskIdentity, taskTimes } from './task.js';
import { delayMs, keepaliveTimeoutMs, timestampIn, timestampOut } from './time.js';

const typesToDequeue = z
  .array(taskType.nullable())
  .min(1, '"types" must have at least one type. Leave it out to dequeue tasks of every type.')
  .max(
    limits.dequeueTypes,
    `"types" can have at most ${limits.dequeueTypes} types. Leave it out to dequeue tasks of every type, or use several queues.`,
  )
  .describe(
    'Spool returns only tasks of these types. A null in the list stands for tasks without a type. By default, Spool returns tasks of every type.',
  );

/** A request for tasks; it waits up to `waitMs` for the first. */
export const dequeueRequest = z.strictObject({
  max: orDefault(wholeNumber(1, limits.dequeueTasks), 1).describe('The largest number of tasks to return.'),
  waitMs: orDefault(wholeNumber(0, limits.waitMs), 0).describe(
    'How long Spool waits for a task if no task is ready. Spool responds as soon as it has one task.',
  ),
  workerId: workerId.describe(
    `A name for your worker process, which the console and the history of a task show. Max ${limits.labelCharacters} characters.`,
  ),
  keepaliveTimeoutMs: orUnset(keepaliveTimeoutMs).describe(
    'How long each lease lasts without a keepalive. The default is the `keepaliveTimeoutMs` of the queue.',
  ),
  types: orUnset(typesToDequeue),
  lookahead: orUnset(
    wholeNumber(0, limits.lookahead).describe(
      'How many further tasks of the thread to reserve with each task, up to the `lookahead` of the queue. The default is 0.',
    ),
  ),
});
export type DequeueRequest = z.output<typeof dequeueRequest>;

/** A member that a lease reserves behind its task. It has the token of that lease (A1). */
export const reservedTask = z.object({
  ...taskIdentity,
  payload: z.unknown().describe('The JSON value that the producer enqueued.'),
  attempt: z.int().describe('The number of this attempt, starting at 1.'),
  maxAttempts: z.int().describe('How many attempts the task gets in total.'),
  ...shownAttributes,
  ...taskTimes,
  leaseToken: leaseToken.describe(
    'Proves that you have the lease. Send it with every keepalive, and when you complete, fail or release the task.',
  ),
  leaseExpiresAt: timestampOut.describe(
    'When the lease expires unless you extend it, by the clock of the database.',
  ),
  keepaliveTimeoutMs: z
    .int()
    .optional()
    .describe(
      'How long the lease lasts without a keepalive. Present if the request had the header `Spool-Keepalive-Timeout: queue`.',
    ),
  traceparent: z
    .string()
    .optional()
    .describe('The W3C trace context of the producer, with which you can continue the trace.'),
});

const waitedMs = z
  .int()
  .optional()
  .describe(
    'With lookahead, how long the request had waited in Spool before Spool confirmed the reserved tasks. Add it to the 100 ms within which you may start them.',
  );

/** A task that is leased to a worker. */
export const leasedTask = z.object({
  ...reservedTask.shape,
  possiblyRun,
  reservation: z
    .array(reservedTask)
    .optional()
    .describe(
      'With lookahead, the next tasks of the thread that Spool has reserved for you, in running order.',
    ),
  waitedMs,
});
export type LeasedTask = z.infer<typeof leasedTask>;

/** What a response with tasks says about all their leases (R31). */
const leaseTerms = z.object({
  leaseMs: z
    .int()
    .optional()
    .describe(
      'The leases last at least this long from the moment when you sent the request, including its wait. Present if there are tasks.',
    ),
  keepaliveTimeoutMs: z
    .int()
    .optional()
    .describe('How long a lease lasts after a keepalive without `extendMs`. Present if there are tasks.'),
  maxLeaseMs: z
    .int()
    .optional()
    .describe(
      'How long keepalives can keep the leases, from the moment when you sent the request. Present if there are tasks and the queue has `maxRunMs`.',
    ),
  receivedAt: timestampOut
    .optional()
    .describe(
      'When Spool received the request, by the clock of the database. Add the time since you sent the request, and compare the sum with `expiresAt`. Present if there are tasks.',
    ),
});
export type LeaseTerms = z.infer<typeof leaseTerms>;

/** The dequeued tasks; empty when the wait ended first. */
export const dequeueResponse = z.object({ tasks: z.array(leasedTask), ...leaseTerms.shape });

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
  extendMs: orUnset(keepaliveTimeoutMs).describe(
    'The lease then lasts this long from now. The default is the timeout that the lease got at its dequeue.',
  ),
  progress: jsonText(limits.progressBytes, 'progress')
    .optional()
    .describe(
      `Any JSON value that describes the progress of the task. Max ${limits.progressBytes} bytes as compact JSON.`,
    ),
};
const followUpRule = `A request has at most ${limits.followUps} follow-ups: let one of them enqueue the rest, or send the other completions in the next request.`;
const completeFields = {
  leaseToken,
  result: jsonText(limits.resultBytes, 'result')
    .optional()
    .describe(
      `Any JSON value, which Spool stores as the result of the task. Max ${limits.resultBytes} bytes as compact JSON.`,
    ),
  resultError: orUnset(z.string().min(1)).describe(
    `Why the result is missing, for example because it is too large. Spool stores this text only without a \`result\`, and shortens it to ${limits.resultErrorBytes} bytes.`,
  ),
  followUps: orUnset(z.array(followUp).max(limits.followUps, followUpRule)).describe(
    'New tasks that Spool enqueues in the same transaction as the completion. If Spool refuses the completion, it does not enqueue them.',
  ),
};

const hasFewFollowUps = (
  items: readonly { readonly followUps?: readonly unknown[] | undefined }[],
): boolean => items.reduce((sum, { followUps }) => sum + (followUps?.length ?? 0), 0) <= limits.followUps;
const failFields = {
  leaseToken,
  error: z
    .strictObject({
      // An exception in Java can have null for a message.
      message: z
        .string()
        .nullable()
        .transform((message) => message ?? ''),
      type: z.string().nullable().optional(),
      stack: z.string().nullable().optional(),
    })
    .describe('Why the attempt failed. Spool shortens texts that are too long.'),
  retryAfterMs: orUnset(delayMs).describe(
    'The delay before the next attempt. It replaces the backoff for this one retry.',
  ),
  retryable: orDefault(z.boolean(), true).describe(
    'With false, the task dies at once, even if it has attempts left.',
  ),
};
const releaseFields = {
  leaseToken,
  delayMs: orUnset(delayMs).describe(
    'The task becomes due this long from now. Without a delay, the task keeps its `scheduledAt`.',
  ),
};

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
      .describe(
        'With true, the worker gives up the reserved tasks after this task, and must not start them.',
      ),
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
const promoted = {
  promoted: taskId
    .optional()
    .describe(
      paragraphs(
        'The id of the task that is next in the thread after this call.',
        'All items of one thread in a batch report the same task. It can be a follow-up, can be in another queue, and may not be due yet. It is never a task that the call has settled. The field is missing if a task of the thread is still IN_PROGRESS, or if you cannot access the queue of the next task.',
      ),
    ),
};

const extended = {
  leaseExpiresAt: timestampOut,
  leaseMs: z
    .int()
    .optional()
    .describe(
      'The lease lasts this long from the moment when you sent the request. This is less than you asked for if the `maxRunMs` of the queue ends it.',
    ),
};

/** A prolonged lease. */
export const keepaliveResult = z.object({ ...ok, ...extended });
export type KeepaliveResult = z.infer<typeof keepaliveResult>;
/** The member in progress, and what is left of its reservation. */
export const runningResult = z.object({
  ...ok,
  ...extended,
  reservedIds: z
    .array(taskId)
    .describe('The reserved tasks that the worker may start next, in running order.'),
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
    .describe(
      'The ids of the follow-ups, in the order of the request. For a duplicate, this is the id of the earlier task with the same `dedupKey`. A response with `already_settled` lacks the ids, but you can read them from the completed task.',
    ),
});
export type CompleteResult = z.infer<typeof completeResult>;
/** A failed attempt: the task is retried at `scheduledAt`, dead, or cancelled because a newer task supersedes it. */
export const failResult = z.object({
  ...ok,
  outcome: z.enum(['retrying', 'dead', 'cancelled']),
  scheduledAt: timestampOut.optional(),
  ...promoted,
});
export type FailResult = z.infer<typeof failResult>;
/** A released task, with its new `scheduledAt`. */
export const releaseResult = z.object({
  ...ok,
  scheduledAt: timestampOut,
  outcome: z
    .enum(['cancelled'])
    .optional()
    .describe('Present if the task will not run again, because a newer task supersedes it.'),
  ...promoted,
});
export type ReleaseResult = z.infer<typeof releaseResult>;

/** A worker's request to pause the key of a task that it holds (L12). */
export const workerPauseRequest = z.strictObject({
  leaseToken,
  forMs: wholeNumber(limits.shortestWorkerPauseMs, limits.longestWorkerPauseMs).describe(
    'How long the pause lasts, by the clock of the database.',
  ),
  reason: orUnset(z.string().max(limits.reasonCharacters)).describe('Why the key must wait.'),
});
export type WorkerPauseRequest = z.output<typeof workerPauseRequest>;

/** The pause of a key after a worker's request. */
export const workerPauseResult = z.object({
  id: taskId,
  status: z.literal('ok'),
  limitKey: z.string(),
  until: timestampOut
    .nullable()
    .describe('When the pause ends. Null if it lasts until somebody resumes the key.'),
  changed: z.boolean().describe('False if the key was already paused for about that long, or longer.'),
});
export type WorkerPauseResult = z.infer<typeof workerPauseResult>;

const takeBackOptions = {
  countsAttempt: z
    .boolean()
    .default(true)
    .describe('With true, the attempt counts as failed, so the task is retried after its backoff or dies.'),
  reason: z.string().max(limits.reasonCharacters).optional(),
  dryRun: z
    .boolean()
    .default(false)
    .describe('With true, Spool returns what would happen and changes nothing.'),
};
const leaseStartedAt = timestampIn
  .optional()
  .describe(
    'The `lease.startedAt` that you saw. If the task has a newer lease, Spool does not take it back.',
  );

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

/** A task that was taken back: enqueued again at `scheduledAt`, dead, or cancelled because it is superseded. */
export const takeBackResult = z.object({
  ...ok,
  outcome: z.enum(['returned', 'retrying', 'dead', 'cancelled']),
  workerId: z.string(),
  scheduledAt: timestampOut.optional(),
  holdsThread: z
    .literal(true)
    .optional()
    .describe('Present if the task dies, and its death holds its thread.'),
  ...promoted,
});
export type TakeBackResult = z.infer<typeof takeBackResult>;

/** Settles tasks and dequeues others in one transaction. */
export const exchangeRequest = z
  .strictObject({
    complete: orDefault(z.array(completeItem).max(limits.batchItems), []).describe('The tasks to complete.'),
    fail: orDefault(z.array(failItem).max(limits.batchItems), []).describe(
      'The tasks whose attempts have failed.',
    ),
    running: orDefault(z.array(runningItem).max(limits.batchItems), []).describe(
      'With lookahead, the reserved tasks that the worker is running now.',
    ),
    dequeue: orUnset(dequeueRequest).describe(
      'The dequeue that Spool runs after it has completed and failed the tasks.',
    ),
  })
  .refine(({ complete, fail }) => complete.length + fail.length <= limits.batchItems, {
    message: `An exchange can complete or fail at most ${limits.batchItems} tasks. Send the rest in another request.`,
  })
  .refine(({ complete }) => hasFewFollowUps(complete), { path: ['complete'], message: followUpRule })
  .refine(
    ({ complete, fail, running, dequeue }) =>
      complete.length + fail.length + running.length > 0 || dequeue !== undefined,
    {
      message: 'This exchange is empty. Send "complete", "fail" or "dequeue".',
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
    .describe('Present if the request had `running` items.'),
  ...dequeueResponse.shape,
});

/** The routes of tasks for workers. */
export const leaseRoutes = {
  dequeue: route('POST', '/v1/queues/:queue/dequeue', {
    permission: ['work'],
    action: 'task.dequeue',
    takesIdempotencyKey: false,
    summary: 'Dequeue tasks, and optionally wait until a task is ready',
    description: paragraphs(
      'A dequeue with `types` skips all other tasks, which keep their places and use no attempt. If it skips the head of a thread, it cannot get the later tasks of that thread either. If thousands of limit keys have a more urgent backlog of another type, such a dequeue is slow, so give that type its own queue.',
      'If Spool notices before its response that you have disconnected, the tasks return to the queue and use no attempt. If you disconnect later, the tasks stay leased.',
      'A change of the queue’s settings also applies to dequeues that are waiting, on every replica. If the queue is deleted, they end with `queue_not_found`. But if a new queue gets the same name before the replica notices the deletion, they get the tasks of the new queue.',
      'With the header `Spool-Keepalive-Timeout: queue`, a dequeue or an exchange uses the queue’s timeout whatever the body says.',
    ),
    params: queueParams,
    query: noMembers,
    body: dequeueRequest,
    responses: { 200: dequeueResponse },
  }),
  exchange: route('POST', '/v1/queues/:queue/exchange', {
    permission: ['work'],
    action: 'task.exchange',
    takesIdempotencyKey: false,
    summary: 'Complete or fail tasks, and dequeue new tasks, in one transaction',
    description: paragraphs(
      'An exchange can complete and fail tasks of any queue, not only of the queue in its path. An exchange does not wait for new tasks if it completes or fails a task, or lists a task as `running`.',
      'You need the list `running`, and the `lookahead` of the dequeue, only to speed up busy threads.',
      'Spool settles first, so the call can dequeue the next task of the same thread. If a task id occurs twice, here or in a batch, Spool applies the first item, and checks the second against the task’s new state.',
      'With lookahead, the items with one lease token are a report (rule A3). A report in the wrong order changes nothing, and its items get `conflict`. If the `running` task has left the thread or the queue, that item gets the code of an outdated token, and the other items get `conflict`. You keep the lease, so that no other task of the thread starts. When the handler has returned, send the report again without that task.',
      'A reserved task that you list as `running` gets `attempt` 1, and its history shows the time of the report as its start.',
    ),
    params: queueParams,
    query: noMembers,
    body: exchangeRequest,
    bodyBytes: limits.requestBodyBytes,
    responses: { 200: exchangeResponse },
  }),
  cancelDequeues: route('POST', '/v1/queues/:queue/cancel-dequeues', {
    permission: ['work'],
    action: 'task.release',
    takesIdempotencyKey: false,
    summary: 'Cancel dequeues by their `Spool-Dequeue-Id`, and release their tasks',
    description: paragraphs(
      'Use this call when the response to a dequeue or an exchange is lost. Spool releases the tasks of that call without using up an attempt. Cancelling an exchange does not undo the completions and failures that the exchange reported.',
      'Any replica takes the call. Spool does not release a task whose worker has already sent a keepalive. If the dequeue gets a lease within a minute after the cancel, Spool releases that lease too, as long as the replica that received the cancel is still running.',
    ),
    params: queueParams,
    query: noMembers,
    body: z.strictObject({ dequeueIds: z.array(dequeueId).min(1).max(maxCancelledDequeues) }),
    responses: { 200: z.object({ releasedIds: z.array(taskId) }) },
  }),
  keepaliveTasks: route('POST', '/v1/tasks/keepalive', {
    permission: ['work'],
    action: 'task.keepalive',
    takesIdempotencyKey: false,
    summary: 'Extend several leases',
    description: paragraphs(
      'A lease that another transaction has locked does not delay the other leases. If it stays locked, its item gets `unavailable` after one second. A call whose leases are all locked gets 503 after six seconds. A keepalive for a reserved task gets `conflict`.',
    ),
    query: noMembers,
    body: keepaliveBatch,
    bodyBytes: limits.requestBodyBytes,
    responses: { 200: resultsOf(keepaliveResult) },
  }),
  checkLeases: route('POST', '/v1/tasks/check-leases', {
    permission: ['work'],
    action: null,
    summary: 'Check which leases are lost, without extending them',
    description: paragraphs(
      'Use this call to find out before the next keepalive that a task was deleted or taken back. The call writes nothing to the database, so a worker can send it more often than keepalives.',
    ),
    query: noMembers,
    body: leaseCheck,
    bodyBytes: limits.taskBodyBytes,
    responses: { 200: z.object({ lost: z.array(taskId) }) },
  }),
  completeTasks: route('POST', '/v1/tasks/complete', {
    permission: ['work'],
    action: 'task.complete',
    takesIdempotencyKey: false,
    summary: 'Complete several tasks',
    query: noMembers,
    body: completeBatch,
    bodyBytes: limits.requestBodyBytes,
    responses: { 200: resultsOf(completeResult) },
  }),
  failTasks: route('POST', '/v1/tasks/fail', {
    permission: ['work'],
    action: 'task.fail',
    takesIdempotencyKey: false,
    summary: 'Report that several attempts have failed',
    query: noMembers,
    body: failBatch,
    bodyBytes: limits.requestBodyBytes,
    responses: { 200: resultsOf(failResult) },
  }),
  releaseTasks: route('POST', '/v1/tasks/release', {
    permission: ['work'],
    action: 'task.release',
    takesIdempotencyKey: false,
    summary: 'Give several tasks back without using up an attempt',
    query: noMembers,
    body: releaseBatch,
    bodyBytes: limits.requestBodyBytes,
    responses: { 200: resultsOf(releaseResult) },
  }),
  keepaliveTask: route('POST', '/v1/tasks/:id/keepalive', {
    permission: ['work'],
    action: 'task.keepalive',
    takesIdempotencyKey: false,
    summary: 'Extend one lease',
    params: taskParams,
    query: noMembers,
    body: keepaliveOne,
    responses: { 200: keepaliveResult },
  }),
  completeTask: route('POST', '/v1/tasks/:id/complete', {
    permission: ['work'],
    action: 'task.complete',
    takesIdempotencyKey: false,
    summary: 'Complete one task',
    description: paragraphs(
      'If you repeat a completion or a failure, you get `already_settled`, even if the task has run again since. Spool recognizes the token for as long as it keeps the ended task, or the failed attempt in the task’s history. After that, you get `task_not_found`. The token of a lapsed lease gets `lease_lost`, even if the task died of the lapse.',
      'If Spool refuses a follow-up, you keep the lease. Complete the task again with corrected follow-ups, or fail it.',
    ),
    params: taskParams,
    query: noMembers,
    body: completeOne,
    bodyBytes: limits.itemBodyBytes,
    responses: { 200: completeResult },
  }),
  failTask: route('POST', '/v1/tasks/:id/fail', {
    permission: ['work'],
    action: 'task.fail',
    takesIdempotencyKey: false,
    summary: 'Report that one attempt has failed',
    description: paragraphs(
      'Spool never rejects a failure because of the text of its error. It removes control characters other than tabs and line breaks, replaces unpaired surrogates, and truncates long texts.',
      'In a stack trace that is too long, `[... part of the stack trace is left out ...]` marks each cut. Spool keeps the start of each cause’s message and your application’s innermost frames, root cause first. If these all fit, the error group stays the same.',
    ),
    params: taskParams,
    query: noMembers,
    body: failOne,
    bodyBytes: limits.itemBodyBytes,
    responses: { 200: failResult },
  }),
  takeBackTasks: route('POST', '/v1/tasks/take-back', {
    permission: ['operate'],
    action: 'task.take-back',
    summary: 'Take several running tasks away from their workers, or preview the effect',
    query: noMembers,
    body: takeBackBatch,
    bodyBytes: limits.taskBodyBytes,
    responses: { 200: resultsOf(takeBackResult) },
  }),
  takeBackTask: route('POST', '/v1/tasks/:id/take-back', {
    permission: ['operate'],
    action: 'task.take-back',
    summary: 'Take one running task away from its worker, or preview the effect',
    description: paragraphs(
      'Taking a task back ends its lease, but does not stop code that is already running. The worker normally finds out at its next keepalive.',
      'Pass `leaseStartedAt` to end only the lease that you saw. If the task has a newer lease, Spool changes nothing and returns `lease_lost`.',
    ),
    params: taskParams,
    query: noMembers,
    body: takeBackOne,
    responses: { 200: takeBackResult },
  }),
  releaseTask: route('POST', '/v1/tasks/:id/release', {
    permission: ['work'],
    action: 'task.release',
    takesIdempotencyKey: false,
    summary: 'Give one task back without using up an attempt',
    params: taskParams,
    query: noMembers,
    body: releaseOne,
    responses: { 200: releaseResult },
  }),
  pauseLimitKeyOfTask: route('POST', '/v1/tasks/:id/pause-limit-key', {
    permission: ['work'],
    action: 'limit-key.pause',
    takesIdempotencyKey: false,
    summary: 'Pause the limit key of a task that you are working on',
    description: paragraphs(
      'From the response on, workers get no task of that queue with the `limitKey` of this task. You keep the lease, so release the task afterwards.',
      'The call never shortens a pause. A pause that it extends keeps its author and its reason.',
      `Spool responds with \`conflict\` if the task has no \`limitKey\`, or if the queue already has ${limits.overridesOfWorkers} overrides for other keys.`,
      'The lease must not have expired, although other calls still accept such a lease for a moment. Spool stores nothing for an extension of less than a second, or less than a tenth of the requested duration.',
    ),
    params: taskParams,
    query: noMembers,
    body: workerPauseRequest,
    responses: { 200: workerPauseResult },
  }),
};
