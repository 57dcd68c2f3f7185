import { z } from 'zod';
import { jsonText } from './json.js';
import { limits } from './limits.js';
import { pageOf, paging } from './paging.js';
import { problemCode } from './problem.js';
import { backoff, queueParams } from './queue.js';
import { noMembers, route } from './route.js';
import {
  dedupKey,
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
export const taskState = z.enum([
  'ENQUEUED',
  'IN_PROGRESS',
  'COMPLETED',
  'DEAD',
  'RESTARTED',
  'FORWARDED',
  'CANCELLED',
]);
export type TaskState = z.infer<typeof taskState>;

/** Whether a task in this state has not ended. */
export const isLive = (state: TaskState): boolean => state === 'ENQUEUED' || state === 'IN_PROGRESS';

/** The phase of an ENQUEUED task: the first that applies, in this order. */
export const taskPhase = z.enum(['paused', 'waiting', 'backoff', 'scheduled', 'ready']);
export type TaskPhase = z.infer<typeof taskPhase>;

/** The error of a failed attempt. */
export const taskError = z.object({
  type: z.string().nullable(),
  message: z.string(),
  stack: z.string().optional(),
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
  priority: orUnset(priority),
  limitKey: limitKey.nullable().optional(),
  tags: orUnset(tags),
  maxAttempts: orUnset(wholeNumber(1, limits.attempts)),
  backoff: orUnset(backoff),
  ttlMs: orUnset(ttlMs).meta({
    description: 'It expires this long after it is first due (E1). By default that of the queue.',
  }),
};

/** What every response with a task shows of its attributes, to workers too. */
export const shownAttributes = {
  priority: z.int(),
  limitKey: z.string().optional(),
  tags: z.array(z.string()).optional(),
  schedule: scheduledBy.optional(),
  followsFrom: taskId.optional().meta({ description: 'The task whose completion enqueued it (F2).' }),
  joinId: joinId.optional().meta({ description: 'The join that it belongs to (J1).' }),
  join: endedJoin.optional(),
  expiresAt: timestampOut.optional().meta({ description: 'No attempt starts at or after this time (E1).' }),
};

/** The mark of A6. */
export const possiblyRun = z
  .boolean()
  .optional()
  .meta({ description: 'True if a worker that crashed may have run it, without an attempt (A6).' });

/** A task without its payload, as lists return it. */
export const taskSummary = z.object({
  id: taskId,
  queue: queueName,
  threadId: z.string().nullable(),
  type: z.string().nullable(),
  state: taskState,
  phase: taskPhase.nullable(),
  reserved: z
    .boolean()
    .optional()
    .meta({ description: 'True while the lease of its thread reserves it (A1).' }),
  possiblyRun,
  attempt: z.int(),
  maxAttempts: z.int(),
  refundedAttempts: z
    .int()
    .optional()
    .meta({ description: 'The attempts that a breaker has added to `maxAttempts` (B5).' }),
  ...shownAttributes,
  scheduledAt: timestampOut,
  enqueuedAt: timestampOut,
  finishedAt: timestampOut.optional(),
  error: taskError.omit({ stack: true }).optional(),
  lease: z
    .object({
      workerId: z.string(),
      expiresAt: timestampOut,
      startedAt: timestampOut,
      heardAt: timestampOut.meta({ description: 'When the worker last extended it, or took it.' }),
      progress: z.unknown().optional(),
    })
    .optional(),
  restartedFrom: taskId.optional(),
  restartedAs: taskId.optional(),
  forwardedAs: taskId.optional(),
  deadLetter: deadLetterRecord.optional(),
});
export type TaskSummary = z.infer<typeof taskSummary>;

/** A task with its payload, and its result after its completion. */
export const task = z.object({ ...taskSummary.shape, payload: z.unknown(), result: z.unknown().optional() });
export type Task = z.infer<typeof task>;

/** One attempt of a task. The running attempt has neither an end nor an outcome. */
export const taskAttempt = z.object({
  attempt: z.int(),
  workerId: z.string(),
  startedAt: timestampOut,
  endedAt: timestampOut.nullable(),
  outcome: z.enum(['completed', 'failed', 'lapsed']).nullable(),
  error: taskError.optional(),
});
export type TaskAttempt = z.infer<typeof taskAttempt>;

/** A thread that the death of a task holds (R23). Deleting the task does not end the hold. */
export const deathHold = z.object({
  threadId: z.string(),
  queue: queueName
    .nullable()
    .meta({ description: 'The queue whose own thread this is; null for the installation.' }),
  waiting: z.int().meta({ description: 'The members that wait behind the dead task.' }),
});
export type DeathHold = z.infer<typeof deathHold>;

/** The mark of a hold that has outlived its dead task. */
export const deadTaskGone = z
  .literal(true)
  .optional()
  .meta({ description: 'The task whose death holds the thread has left the DLQ, so it cannot be retried.' });

/** A task with its attempts. */
export const taskDetail = z.object({
  ...task.shape,
  history: z.array(taskAttempt),
  holds: deathHold.optional(),
  followUpIds: z.array(taskId).optional().meta({
    description:
      'The tasks that its completion enqueued (F2), also in queues that the caller does not cover.',
  }),
  traceId: z.string().optional().meta({ description: 'The trace of its `traceparent`.' }),
  traceUrl: z
    .string()
    .optional()
    .meta({ description: 'The page of that trace, where `SPOOL_TRACE_URL` is set.' }),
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
    payload: jsonText(limits.payloadBytes, 'payload'),
    type: taskType.nullable().optional(),
    threadId: threadId.nullable().optional(),
    scheduledAt: orUnset(timestampIn),
    delayMs: orUnset(delayMs),
    expiresAt: orUnset(timestampIn),
    ...givenAttributes,
    dedupKey: orUnset(dedupKey),
    dedupMatch: orUnset(dedupMatch),
    dedupMode: orUnset(dedupMode),
    dedupWindowMs: orUnset(wholeNumber(0, limits.dedupWindowMs)).meta({
      description: 'The window of its `dedupKey`, instead of that of the queue.',
    }),
    traceparent: orUnset(traceparent),
    awaited: orUnset(z.boolean()).meta({
      description:
        'Whether a read with `waitMs` follows, which then gets the outcome whatever the queue retains.',
    }),
  })
  .check(...timeRules)
  .refine((given) => given.dedupMode === undefined || given.dedupKey !== undefined, {
    path: ['dedupKey'],
    message: '"dedupMode" needs a "dedupKey".',
  })
  .refine((given) => given.dedupMode !== 'debounce' || (given.delayMs ?? given.scheduledAt) !== undefined, {
    path: ['delayMs'],
    message: 'A debounce needs "delayMs": the quiet time after which the task runs.',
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
  queue: orUnset(queueName).meta({ description: 'By default the queue of the completed task.' }),
  dedupMode: orUnset(z.literal('keep', 'A follow-up replaces no task: leave "dedupMode" out.')),
});
export type FollowUp = z.output<typeof followUp>;
export type FollowUpInput = z.input<typeof followUp>;

/** The task that is enqueued when a join ends. Its `delayMs` and `ttlMs` count from then. */
export const finalTask = z
  .strictObject(newTask.shape)
  .omit({ dedupKey: true, dedupMatch: true, dedupMode: true, dedupWindowMs: true, awaited: true })
  .extend({ queue: orUnset(queueName).meta({ description: 'By default the queue of the batch.' }) })
  .check(...timeRules)
  .meta({ dependentSchemas: dependentTimes });
export type FinalTask = z.output<typeof finalTask>;
export type FinalTaskInput = z.input<typeof finalTask>;

/** Makes a join of the tasks of a batch (J1 to J4). */
export const newJoin = z.strictObject({
  name: orUnset(joinName),
  task: finalTask,
  waitForDead: orDefault(
    z.boolean().meta({ description: 'Whether it stays open while one of its tasks is in the DLQ.' }),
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
export const acceptedTask = task.extend({ deduplicated: z.literal(true).optional() });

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
  reason: z.string().optional().meta({ description: 'The reason of a hold.' }),
  deadTaskGone,
  limitKey: z.string().optional().meta({ description: 'Set where the limit is that of a key.' }),
  limit: z.int().optional().meta({ description: 'The number of slots.' }),
  holders: z
    .array(z.object({ taskId, workerId: z.string() }))
    .optional()
    .meta({ description: 'The first tasks that have the slots.' }),
  priority: z.int().optional().meta({ description: 'The priority with which the head competes.' }),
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
    summary: 'Enqueue tasks, all or nothing',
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
    summary: 'A task in any state, with its history',
    params: taskParams,
    query: z.strictObject({
      waitMs: wholeNumberText('waitMs', 0, limits.waitMs)
        .optional()
        .meta({ description: 'How long to wait for the end of a live task.' }),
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
    summary: 'Change the time (R3) or the priority (R20) of an ENQUEUED task',
    params: taskParams,
    query: noMembers,
    body: rescheduleRequest,
    responses: { 200: task },
  }),
  deleteTask: route('DELETE', '/v1/tasks/:id', {
    permission: ['operate', 'enqueue'],
    action: 'task.delete',
    summary: 'Delete a task in any state (R8)',
    params: taskParams,
    query: noMembers,
    responses: { 204: null },
  }),
  deleteTasks: route('POST', '/v1/tasks/delete', {
    permission: ['operate', 'enqueue'],
    action: 'task.delete',
    summary: 'Delete tasks in any state (R8)',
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
  message: z.string().meta({ description: `Truncated to ${limits.logLineBytes} bytes, never refused.` }),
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
  dropped: z.int().meta({ description: 'The number of earlier lines that are no longer kept.' }),
});
export type TaskLog = z.infer<typeof taskLog>;

/** The routes of the logs of tasks. */
export const taskLogRoutes = {
  appendTaskLog: route('POST', '/v1/tasks/:id/logs', {
    permission: ['work'],
    action: 'task.log',
    summary: 'Add lines to the log of a leased task',
    params: taskParams,
    query: noMembers,
    body: newLogLines,
    bodyBytes: limits.itemBodyBytes,
    responses: { 204: null },
  }),
  getTaskLog: route('GET', '/v1/tasks/:id/logs', {
    permission: ['read'],
    summary: 'The log of a task in any state',
    params: taskParams,
    query: noMembers,
    responses: { 200: taskLog },
  }),
};
