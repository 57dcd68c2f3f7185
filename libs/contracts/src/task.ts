import { z } from 'zod';
import { jsonText } from './json.js';
import { limits } from './limits.js';
import { pageOf, paging } from './paging.js';
import { problemCode } from './problem.js';
import { backoff, queueParams } from './queue.js';
import { noMembers, route } from './route.js';
import {
  dedupKey,
  defaultPriority,
  joinId,
  joinName,
  leaseToken,
  limitKey,
  orDefault,
  orUnset,
  priority,
  priorityText,
  queueName,
  tag,
  tags,
  taskId,
  taskType,
  threadId,
  traceparent,
  wholeNumber,
  wholeNumberText,
  workerId,
} from './scalars.js';
import { delayMs, timeRange, timestampIn, timestampOut, ttlMs } from './time.js';

/** A task's state. RESTARTED and FORWARDED tasks have left the DLQ and are kept until their retention ends. */
export const taskState = z
  .enum(['ENQUEUED', 'IN_PROGRESS', 'COMPLETED', 'DEAD', 'RESTARTED', 'FORWARDED', 'CANCELLED'])
  .describe('The state of the task.');
export type TaskState = z.infer<typeof taskState>;

/** Whether a task in this state has not ended. */
export const isLive = (state: TaskState): boolean => state === 'ENQUEUED' || state === 'IN_PROGRESS';

/** The phase of an ENQUEUED task: the first that applies, in this order. */
export const taskPhase = z.enum(['paused', 'waiting', 'backoff', 'scheduled', 'ready']);
export type TaskPhase = z.infer<typeof taskPhase>;

/** The error of a failed attempt. */
export const taskError = z.object({
  type: z.string().nullable().describe('The type of the error, as the worker or Spool reported it.'),
  message: z.string().describe('The message of the error.'),
  stack: z.string().optional().describe('The stack trace, if the worker sent a trace.'),
});
export type TaskError = z.infer<typeof taskError>;

/** The origin of a task that was forwarded from a DLQ. */
export const deadLetterRecord = z.object({
  taskId,
  queue: queueName,
  threadId: z.string().nullable(),
  attempt: z.int(),
  diedAt: timestampOut,
  error: taskError.omit({ stack: true }),
});
export type DeadLetterRecord = z.infer<typeof deadLetterRecord>;

/** The run of a schedule that enqueued a task: the schedule's name, and the time that was due. */
export const scheduledBy = z.object({ name: z.string(), dueAt: timestampOut });
export type ScheduledBy = z.infer<typeof scheduledBy>;

/** The tasks of a join by what became of them. A forwarded task is `dead`; a deleted or cancelled one is `removed` (J3). */
export const joinCounts = z.object({ live: z.int(), completed: z.int(), dead: z.int(), removed: z.int() });
export type JoinCounts = z.infer<typeof joinCounts>;

/** The join whose end enqueued a task (J2). */
export const endedJoin = z.object({ id: joinId, name: z.string().nullable(), counts: joinCounts });
export type EndedJoin = z.infer<typeof endedJoin>;

/** What a producer or a schedule may give a task, besides its payload, type, thread and time. */
export const givenAttributes = {
  priority: orUnset(priority).describe(
    `How urgent the task is, from 0 (most urgent) to ${limits.leastUrgentPriority}. The default is ${defaultPriority}. A priority does not change the order within a thread.`,
  ),
  limitKey: limitKey
    .nullable()
    .optional()
    .describe(
      `Tasks with the same key, such as a customer id, share the \`limits.perKey\` of their queue. Max ${limits.limitKeyBytes} bytes.`,
    ),
  tags: orUnset(tags).describe(
    `Up to ${limits.tags} labels by which you can find the task. A tag has max ${limits.tagBytes} bytes.`,
  ),
  maxAttempts: orUnset(wholeNumber(1, limits.attempts)).describe(
    'How many attempts this task gets, including the first. The default is the `maxAttempts` of the queue.',
  ),
  backoff: orUnset(backoff).describe(
    'The delays between the attempts of this task. This object replaces the whole `backoff` of the queue, and has the same fields.',
  ),
  ttlMs: orUnset(ttlMs).describe(
    'The task expires this long after it is first due. The default is the `ttlMs` of the queue.',
  ),
};

/** What every response with a task shows of its attributes, to workers too. */
export const shownAttributes = {
  priority: z
    .int()
    .describe(`How urgent the task is, from 0 (most urgent) to ${limits.leastUrgentPriority}.`),
  limitKey: z
    .string()
    .optional()
    .describe('The key under which the task counts towards the `limits.perKey` of its queue.'),
  tags: z.array(z.string()).optional().describe('The tags that the producer gave the task.'),
  schedule: scheduledBy
    .optional()
    .describe(
      'Present if a schedule enqueued the task. It has the `name` of the schedule, and the time `dueAt` at which the schedule was due.',
    ),
  followsFrom: taskId
    .optional()
    .describe(
      'Present if the task is a follow-up. It is the id of the task whose completion enqueued this task.',
    ),
  joinId: joinId.optional().describe('The id of the join that the task belongs to.'),
  join: endedJoin
    .optional()
    .describe(
      'Present if the task is the final task of a join. It has the `id` and `name` of the join, and `counts` of how the tasks of the join ended.',
    ),
  expiresAt: timestampOut
    .optional()
    .describe('When the task expires. Spool starts no attempt at or after this time.'),
};

/** What every response with a task begins with, to workers too. */
export const taskIdentity = {
  id: taskId.describe('The id of the task, as a decimal string. It stays the same across retries.'),
  queue: queueName.describe('The name of the queue that the task is in.'),
  threadId: z.string().nullable().describe('The thread of the task, or null for a task without a thread.'),
  type: z.string().nullable().describe('The type that the producer gave the task, or null.'),
};

/** The times that every response with a task has. */
export const taskTimes = {
  scheduledAt: timestampOut.describe(
    'When the task is or was due. After a failed attempt, this is the time of the retry.',
  ),
  enqueuedAt: timestampOut.describe('When Spool stored the task.'),
};

/** The mark of A6. */
export const possiblyRun = z
  .boolean()
  .optional()
  .describe(
    'True if a worker with lookahead lost its lease and may already have run the task. Such a run is not counted in `attempt`.',
  );

/** A task without its payload, as lists return it. */
export const taskSummary = z.object({
  ...taskIdentity,
  state: taskState,
  phase: taskPhase
    .nullable()
    .describe('Whether an ENQUEUED task is ready, or why it waits. It is null in every other state.'),
  reserved: z
    .boolean()
    .optional()
    .describe(
      'True while a worker with lookahead has reserved the task, to run it after the current task of the thread.',
    ),
  possiblyRun,
  attempt: z
    .int()
    .describe(
      'The number of attempts that have started. It is 0 before the first dequeue. An attempt that the worker released does not count.',
    ),
  maxAttempts: z.int().describe('How many attempts the task gets in total.'),
  refundedAttempts: z
    .int()
    .optional()
    .describe(
      'How many attempts the breaker of the queue has added to `maxAttempts`, to make up for failures during an outage.',
    ),
  ...shownAttributes,
  ...taskTimes,
  expiresBeforeDue: z
    .boolean()
    .optional()
    .describe(
      'True if the task is ENQUEUED and its `expiresAt` is not after its `scheduledAt`. The task will expire instead of running.',
    ),
  finishedAt: timestampOut
    .optional()
    .describe(
      'When the task was completed, cancelled, restarted or forwarded. A DEAD task does not have this field.',
    ),
  error: taskError
    .omit({ stack: true })
    .optional()
    .describe(
      'The `type` and `message` of the error that the task died of. For a task that has not ended, this is the error of the latest failed attempt.',
    ),
  lease: z
    .object({
      workerId: z.string().describe('The worker that is running the task.'),
      expiresAt: timestampOut.describe('When the lease expires, unless the worker extends it.'),
      startedAt: timestampOut.describe('When the attempt started.'),
      heardAt: timestampOut.describe(
        'When the worker last extended the lease. Before the first keepalive, this is the time of the dequeue.',
      ),
      progress: z.unknown().optional().describe('The latest progress that the worker reported.'),
    })
    .optional()
    .describe('The lease of the worker that is running the task. Present while the task is IN_PROGRESS.'),
  restartedFrom: taskId
    .optional()
    .describe('Present if a restart created this task. It is the id of the dead task that was restarted.'),
  restartedAs: taskId
    .optional()
    .describe('Present on a RESTARTED task. It is the id of the new task that the restart created.'),
  forwardedAs: taskId
    .optional()
    .describe('Present on a FORWARDED task. It is the id of the new task in the other queue.'),
  deadLetter: deadLetterRecord
    .optional()
    .describe(
      'Present if another queue forwarded a dead task as this task. It has the `taskId`, `queue`, `threadId`, `attempt`, `diedAt` and `error` of the dead task.',
    ),
});
export type TaskSummary = z.infer<typeof taskSummary>;

/** A task with its payload, and its result after its completion. */
export const task = z.object({
  ...taskSummary.shape,
  payload: z.unknown().describe('The JSON value that the producer enqueued.'),
  result: z.unknown().optional().describe('The JSON value with which the worker completed the task.'),
});
export type Task = z.infer<typeof task>;

/** One attempt of a task. The running attempt has neither an end nor an outcome. */
export const taskAttempt = z.object({
  attempt: z.int().describe('The number of the attempt, starting at 1.'),
  workerId: z.string().describe('The worker that ran the attempt.'),
  startedAt: timestampOut.describe('When the attempt started.'),
  endedAt: timestampOut.nullable().describe('When the attempt ended, or null while it is running.'),
  outcome: z
    .enum(['completed', 'failed', 'lapsed'])
    .nullable()
    .describe(
      'How the attempt ended, or null while it is running. `lapsed` means that the lease ended before the worker reported an outcome.',
    ),
  error: taskError
    .optional()
    .describe('The `type`, `message` and `stack` of the error, if the attempt did not complete.'),
});
export type TaskAttempt = z.infer<typeof taskAttempt>;

/** A thread that the death of a task holds (R23). Deleting the task does not end the hold. */
export const deathHold = z.object({
  threadId: z.string(),
  queue: queueName
    .nullable()
    .describe(
      'The queue that the thread belongs to, if that queue has `threadScope: "queue"`. Null for a thread that queues share.',
    ),
  waiting: z.int().describe('The number of tasks that wait in the thread.'),
});
export type DeathHold = z.infer<typeof deathHold>;

/** The mark of a hold that has outlived its dead task. */
export const deadTaskGone = z
  .literal(true)
  .optional()
  .describe(
    'The dead task that put the thread on hold is not in the dead letter queue, so you cannot retry it.',
  );

/** A task with its attempts. */
export const taskDetail = z.object({
  ...task.shape,
  history: z.array(taskAttempt).describe('The attempts of the task, oldest first.'),
  holds: deathHold
    .optional()
    .describe(
      'Present if the thread is on hold because this task died. It has the `threadId`, and the number of tasks that are `waiting` in the thread.',
    ),
  followUpIds: z
    .array(taskId)
    .optional()
    .describe(
      'The ids of the follow-ups that were enqueued when this task completed. The list includes follow-ups in queues that you cannot access.',
    ),
  traceId: z.string().optional().describe('The trace id from the `traceparent` of the task.'),
  traceUrl: z
    .string()
    .optional()
    .describe(
      'A link to the trace in your tracing tool. Present if the service has the setting `SPOOL_TRACE_URL`.',
    ),
});
export type TaskDetail = z.infer<typeof taskDetail>;

/**
 * The comparison for a repeated `dedupKey`. With `task`, the payload, type and thread must equal those of the first
 * task, else the request is a `dedup_conflict`. With `key`, the key alone decides.
 */
export const dedupMatch = z.enum(['task', 'key']);

/**
 * The effect of a repeated `dedupKey` on its task: `keep` has none. While the task has not started, `replace` gives it
 * the new payload, and `debounce` the new time as well. After its start, both enqueue a new task.
 */
export const dedupMode = z.enum(['keep', 'replace', 'debounce']);
export type DedupMode = z.infer<typeof dedupMode>;

const isUnset = (member: string) => ({ properties: { [member]: { type: 'null' } } });

interface GivenTimes {
  readonly scheduledAt?: number | undefined;
  readonly delayMs?: number | undefined;
  readonly expiresAt?: number | undefined;
  readonly ttlMs?: number | undefined;
}

const timeRules = [
  z.refine<GivenTimes>((given) => given.scheduledAt === undefined || given.delayMs === undefined, {
    path: ['delayMs'],
    message: 'Send "scheduledAt" or "delayMs", not both.',
  }),
  z.refine<GivenTimes>((given) => given.expiresAt === undefined || given.ttlMs === undefined, {
    path: ['ttlMs'],
    message: 'Send "expiresAt" or "ttlMs", not both.',
  }),
];

/** The same for JSON Schema. */
const dependentTimes = {
  scheduledAt: { anyOf: [isUnset('scheduledAt'), isUnset('delayMs')] },
  expiresAt: { anyOf: [isUnset('expiresAt'), isUnset('ttlMs')] },
};

/** A new task in a request. */
export const newTask = z
  .strictObject({
    payload: jsonText(limits.payloadBytes, 'payload').describe(
      `The data for the worker: any JSON value, including null. Max ${limits.payloadBytes / 1024} KiB as compact JSON.`,
    ),
    type: taskType
      .nullable()
      .optional()
      .describe(
        `The kind of work, such as \`send-invoice\`. A worker chooses its handler by the type. Max ${limits.labelCharacters} characters.`,
      ),
    threadId: threadId
      .nullable()
      .optional()
      .describe(
        `Tasks with the same thread id run one at a time. Leave it out for a task that may run at the same time as any other task. Max ${limits.threadIdBytes} bytes.`,
      ),
    scheduledAt: orUnset(timestampIn).describe(
      'The earliest time at which the task may run, in ISO 8601 with an offset. By default the task is due at once.',
    ),
    delayMs: orUnset(delayMs).describe(
      'How long after the enqueue the task becomes due. Send either `delayMs` or `scheduledAt`.',
    ),
    expiresAt: orUnset(timestampIn).describe(
      'Spool starts no attempt at or after this time. Send either `expiresAt` or `ttlMs`.',
    ),
    ...givenAttributes,
    dedupKey: orUnset(dedupKey).describe(
      `Prevents duplicates. If you enqueue the same key into the same queue again within the dedup window, Spool returns the first task. Max ${limits.labelCharacters} characters.`,
    ),
    dedupMatch: orUnset(dedupMatch).describe(
      'With `task`, the default, Spool refuses a repeated `dedupKey` that comes with a different payload, type or thread. With `key`, Spool compares only the key.',
    ),
    dedupMode: orUnset(dedupMode).describe(
      'What a repeated `dedupKey` does to a task that has not started. `keep`, the default, changes nothing. `replace` sets the new payload. `debounce` sets the new payload and the new time.',
    ),
    dedupWindowMs: orUnset(wholeNumber(0, limits.dedupWindowMs)).describe(
      'How long Spool remembers the `dedupKey` of this task. The default is the `dedupWindowMs` of the queue.',
    ),
    traceparent: orUnset(traceparent).describe(
      'A W3C trace context that Spool passes on to the worker. The default is the `traceparent` header of the request.',
    ),
    awaited: orUnset(z.boolean()).describe(
      'Set it to true if you will wait for the outcome of the task. You then get the outcome even if the queue does not keep finished tasks.',
    ),
  })
  .check(...timeRules)
  .refine((given) => given.dedupMode === undefined || given.dedupKey !== undefined, {
    path: ['dedupKey'],
    message: '"dedupMode" needs a "dedupKey".',
  })
  .refine((given) => given.dedupMode !== 'debounce' || (given.delayMs ?? given.scheduledAt) !== undefined, {
    path: ['delayMs'],
    message: 'A debounce needs "delayMs": how long after the last enqueue the task runs.',
  })
  .meta({
    dependentSchemas: {
      dedupMode: {
        anyOf: [
          isUnset('dedupMode'),
          { properties: { dedupKey: { type: 'string' } }, required: ['dedupKey'] },
        ],
      },
      ...dependentTimes,
    },
  });
/** A new task after validation: the payload is JSON text, times are milliseconds. */
export type NewTask = z.output<typeof newTask>;
/** A new task before validation. */
export type NewTaskInput = z.input<typeof newTask>;

/** A task that a completion enqueues (F1). */
export const followUp = newTask.safeExtend({
  queue: orUnset(queueName).describe(
    'The queue of the follow-up. The default is the queue of the completed task.',
  ),
  dedupMode: orUnset(
    z.literal('keep', 'A follow-up cannot replace or debounce a task. Leave "dedupMode" out.'),
  ),
});
export type FollowUp = z.output<typeof followUp>;
export type FollowUpInput = z.input<typeof followUp>;

/** The task that is enqueued when a join ends. Its `delayMs` and `ttlMs` count from then. */
export const finalTask = z
  .strictObject(newTask.shape)
  .omit({ dedupKey: true, dedupMatch: true, dedupMode: true, dedupWindowMs: true, awaited: true })
  .extend({
    queue: orUnset(queueName).describe('The queue of the final task. The default is the queue of the batch.'),
  })
  .check(...timeRules)
  .meta({
    description:
      'The final task. Spool enqueues it when all tasks of the batch, and their follow-ups, have ended.',
    dependentSchemas: dependentTimes,
  });
export type FinalTask = z.output<typeof finalTask>;
export type FinalTaskInput = z.input<typeof finalTask>;

/** Makes a join of the tasks of a batch (J1 to J4). */
export const newJoin = z.strictObject({
  name: orUnset(joinName).describe('A name by which people can recognise the join.'),
  task: finalTask,
  waitForDead: orDefault(
    z
      .boolean()
      .describe('With true, the final task also waits while a task of the join is in the dead letter queue.'),
    false,
  ),
});
export type NewJoin = z.output<typeof newJoin>;
export type NewJoinInput = z.input<typeof newJoin>;

/** New tasks that are enqueued all or nothing. */
export const newTaskBatch = z.strictObject({
  tasks: z.array(newTask).min(1).max(limits.batchItems),
  join: orUnset(newJoin),
});

/** A new task, or the first task of its `dedupKey`. */
export const acceptedTask = task.extend({
  deduplicated: z
    .literal(true)
    .optional()
    .describe('True if the `dedupKey` matched an earlier task, so that Spool enqueued no new task.'),
});

/** The first task of a `dedupKey` after its deletion or retention. */
export const forgottenTask = z.object({ id: taskId, deduplicated: z.literal(true) });

/** The result of an enqueue. */
export const enqueuedTask = z.union([acceptedTask, forgottenTask]);
export type EnqueuedTask = z.infer<typeof enqueuedTask>;

/** States in a query: separated by commas, or as a repeated parameter. */
const taskStates = z
  .custom<TaskState | readonly TaskState[]>()
  .transform((given, context): TaskState[] => {
    const names = String(given).split(',');
    const states = taskState.options.filter((state) => names.includes(state));
    if (states.length < names.length)
      context.addIssue(`This must be one or more of ${taskState.options.join(', ')}, each once.`);
    return states;
  })
  .meta({
    type: 'array',
    items: { type: 'string', enum: taskState.options },
    minItems: 1,
    uniqueItems: true,
  });

/** The filter of a list of tasks; `from` and `to` bound `enqueuedAt`. */
export const taskQuery = z.strictObject({
  queue: queueName.optional(),
  state: taskStates.optional(),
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
});
export type TaskQuery = z.output<typeof taskQuery>;

/** The ENQUEUED tasks that a bulk change is about: the filters of their list, or ids. */
export const liveTaskFilter = taskQuery
  .omit({ state: true, workerId: true, joinId: true, limit: true, cursor: true })
  .extend({ priority: priority.optional(), ids: z.array(taskId).min(1).max(limits.batchItems).optional() });

/** A new time, a new priority, or both, for an ENQUEUED task. */
export const rescheduleRequest = z
  .strictObject({ scheduledAt: timestampIn.optional(), priority: priority.optional() })
  .refine((given) => given.scheduledAt !== undefined || given.priority !== undefined, {
    path: ['scheduledAt'],
    message: 'Send "scheduledAt", "priority", or both.',
  })
  .meta({ minProperties: 1 });
export type RescheduleRequest = z.output<typeof rescheduleRequest>;

/** The next event that lets a task or a thread run; `taskId` and `at` where they are known. */
export const nextStep = z.object({
  code: z.enum([
    'ready',
    'at_time',
    'after_task',
    'after_resume',
    'after_release',
    'after_slot',
    'after_probe',
    'none',
  ]),
  taskId: taskId.optional(),
  at: timestampOut.optional(),
});
export type NextStep = z.infer<typeof nextStep>;

/** One reason why a task is not running; `hidden` stands for a task that the caller may not read. */
export const cause = z.object({
  code: z.enum([
    'not_due',
    'backoff',
    'behind_in_thread',
    'blocking_retry',
    'thread_held',
    'in_progress',
    'queue_paused',
    'no_worker_seen',
    'no_worker_for_type',
    'in_progress_limit',
    'rate_limit',
    'breaker_open',
    'breaker_ramp',
    'less_urgent_head',
  ]),
  taskId: taskId.optional(),
  workerId: z.string().optional(),
  queue: queueName.optional(),
  since: timestampOut.optional(),
  until: timestampOut.optional(),
  reason: z.string().optional().describe('Why the thread is on hold.'),
  deadTaskGone,
  limitKey: z.string().optional().describe('Present if the limit is a `perKey` limit.'),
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

/** The path parameters of a task's routes. */
export const taskParams = z.object({ id: taskId });

/** The outcome of a settled attempt. */
export const settledOutcome = z.enum(['completed', 'retrying', 'dead']);
export type SettledOutcome = z.infer<typeof settledOutcome>;

/** An item of a batch that was refused. */
export const itemRefusal = z.object({
  id: taskId,
  status: z.literal('error'),
  code: problemCode,
  detail: z.string(),
  outcome: settledOutcome.optional(),
  newId: taskId.optional(),
});
export type ItemRefusal = z.infer<typeof itemRefusal>;

/** The response of a batch: one result per item, in request order. */
export const resultsOf = <Result extends z.ZodType>(result: Result) =>
  z.object({ results: z.array(z.union([result, itemRefusal])) });

/** The ids of the tasks that a batch is about. */
export const taskIds = z.strictObject({ ids: z.array(taskId).min(1).max(limits.batchItems) });

/** The result of a deletion; `promoted` is the new head of the thread after the whole batch. */
export const deleteResult = z.object({ id: taskId, status: z.literal('ok'), promoted: taskId.optional() });
export type DeleteResult = z.infer<typeof deleteResult>;

/** The routes of tasks for producers and operators. */
export const taskRoutes = {
  enqueueTask: route('POST', '/v1/queues/:queue/tasks', {
    permission: ['enqueue'],
    action: 'task.enqueue',
    summary: 'Enqueue a task',
    params: queueParams,
    query: noMembers,
    body: newTask,
    bodyBytes: limits.taskBodyBytes,
    takesIdempotencyKey: true,
    location: '/v1/tasks/:id',
    responses: { 201: acceptedTask, 200: enqueuedTask },
  }),
  enqueueBatch: route('POST', '/v1/queues/:queue/tasks/batch', {
    permission: ['enqueue'],
    action: 'task.enqueue',
    summary: 'Enqueue a batch of tasks; Spool stores either all of them or none',
    params: queueParams,
    query: noMembers,
    body: newTaskBatch,
    bodyBytes: limits.requestBodyBytes,
    takesIdempotencyKey: true,
    location: '/v1/tasks?queue=:queue',
    responses: { 201: z.object({ tasks: z.array(enqueuedTask), join: z.object({ id: joinId }).optional() }) },
  }),
  listTasks: route('GET', '/v1/tasks', {
    permission: ['read'],
    summary: 'List tasks, newest first',
    query: taskQuery,
    responses: { 200: pageOf(taskSummary) },
  }),
  getTask: route('GET', '/v1/tasks/:id', {
    permission: ['read'],
    summary: 'Get a task with its attempts, or wait until it ends',
    params: taskParams,
    query: z.strictObject({
      waitMs: wholeNumberText('waitMs', 0, limits.waitMs)
        .optional()
        .describe('How long Spool waits for the task to end before it responds.'),
    }),
    responses: { 200: taskDetail },
  }),
  explainTask: route('GET', '/v1/tasks/:id/explain', {
    permission: ['read'],
    summary: 'Explain why a task is not running',
    params: taskParams,
    query: noMembers,
    responses: { 200: explanation },
  }),
  rescheduleTask: route('PATCH', '/v1/tasks/:id', {
    permission: ['operate', 'enqueue'],
    action: 'task.reschedule',
    summary: 'Change the time or the priority of an ENQUEUED task',
    params: taskParams,
    query: noMembers,
    body: rescheduleRequest,
    responses: { 200: task },
  }),
  deleteTask: route('DELETE', '/v1/tasks/:id', {
    permission: ['operate', 'enqueue'],
    action: 'task.delete',
    summary: 'Delete a task in any state',
    params: taskParams,
    query: noMembers,
    responses: { 204: null },
  }),
  deleteTasks: route('POST', '/v1/tasks/delete', {
    permission: ['operate', 'enqueue'],
    action: 'task.delete',
    summary: 'Delete several tasks in any state',
    query: noMembers,
    body: taskIds,
    responses: { 200: resultsOf(deleteResult) },
  }),
};

/** The severity of a line in a task's log. */
export const logLevel = z.enum(['debug', 'info', 'warn', 'error']);
export type LogLevel = z.infer<typeof logLevel>;

/** A line that a worker adds to the log of its task. */
export const newLogLine = z.strictObject({
  message: z.string().describe(`The text of the line. Spool cuts it off after ${limits.logLineBytes} bytes.`),
  level: logLevel.default('info'),
});
export type NewLogLine = z.output<typeof newLogLine>;

/** Lines for the log of a leased task (R12). */
export const newLogLines = z.strictObject({
  leaseToken,
  lines: z.array(newLogLine).min(1).max(limits.logLinesPerCall),
});
export type NewLogLines = z.output<typeof newLogLines>;

/** A line of a task's log; `at` is the time of its arrival. */
export const logLine = z.object({ at: timestampOut, attempt: z.int(), level: logLevel, message: z.string() });
export type LogLine = z.infer<typeof logLine>;

/** The latest lines of all attempts of a task, oldest first. */
export const taskLog = z.object({
  lines: z.array(logLine),
  dropped: z.int().describe('How many older lines Spool has dropped, because the log was full.'),
});
export type TaskLog = z.infer<typeof taskLog>;

/** The routes of the logs of tasks. */
export const taskLogRoutes = {
  appendTaskLog: route('POST', '/v1/tasks/:id/logs', {
    permission: ['work'],
    action: 'task.log',
    summary: 'Add lines to the log of a running task',
    params: taskParams,
    query: noMembers,
    body: newLogLines,
    bodyBytes: limits.itemBodyBytes,
    responses: { 204: null },
  }),
  getTaskLog: route('GET', '/v1/tasks/:id/logs', {
    permission: ['read'],
    summary: 'Get the log of a task',
    params: taskParams,
    query: noMembers,
    responses: { 200: taskLog },
  }),
};
