import { z } from 'zod';
import { auditActor } from './audit.js';
import { headline, rootCause } from './listed-error.js';
import { limits } from './limits.js';
import { pendingOperations } from './pending-operation.js';
import { joinId, queueName, taskId } from './scalars.js';
import { timestampOut } from './time.js';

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

/** What every response with a task shows of its attributes, to workers too. */
export const shownAttributes = {
  // A task that no restart or forward has created has the key `task_<id>_<enqueuedAt in milliseconds since 1970>`.
  idempotencyKey: z
    .string()
    .optional()
    .describe(
      'A key that a handler can send to other systems, so that they recognise a repeated request. It stays the same through retries, restarts and forwards, unless a restart or an enqueue changes the payload. It has at most 40 letters, digits and underscores, and is unrelated to the `Idempotency-Key` header of an enqueue.',
    ),
  priority: z
    .int()
    .describe(`How urgent the task is, from 0 (most urgent) to ${limits.leastUrgentPriority}.`),
  limitKey: z
    .string()
    .optional()
    .describe(
      'The key under which the task takes turns with other keys, and counts towards the `limits.perKey` of its queue.',
    ),
  tags: z
    .array(z.string())
    .optional()
    .describe(
      'The tags that the producer gave the task. They do not affect how it runs. Like `priority` and `limitKey`, they stay through retries, restarts and forwards.',
    ),
  schedule: scheduledBy
    .optional()
    .describe(
      'Present if a schedule enqueued the task. It has the `name` of the schedule, and the time `dueAt` at which the schedule was due. It stays through retries and restarts.',
    ),
  followsFrom: taskId
    .optional()
    .describe(
      'Present if the task is a follow-up. It is the id of the task whose completion enqueued this task. A restart keeps it, but a forwarded copy does not.',
    ),
  joinId: joinId.optional().describe('The id of the join that the task belongs to.'),
  join: endedJoin
    .optional()
    .describe(
      'Present if the task is the final task of a join. It has the `id` and `name` of the join, and `counts` of how the tasks of the join ended. It stays through restarts and forwards.',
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
      'How many attempts the breaker of the queue has added to `maxAttempts`, to make up for failures during an outage. Refunds stop at a `maxAttempts` of 1,000, and a restarted task has the original `maxAttempts`.',
    ),
  ...shownAttributes,
  ...taskTimes,
  expiresBeforeDue: z
    .boolean()
    .optional()
    .describe(
      'True if the task is ENQUEUED and its `expiresAt` is not after its `scheduledAt`. The task will expire instead of running.',
    ),
  expired: z
    .boolean()
    .optional()
    .describe('True if the task died of its expiry, or was cancelled at or after its `expiresAt`.'),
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
  resultError: z
    .string()
    .optional()
    .describe(
      'Why a COMPLETED task has no `result` although its handler returned one, for example because that was too large.',
    ),
  rootCause: rootCause
    .optional()
    .describe('In a list of tasks, the innermost error in the stack trace of `error`.'),
  headline,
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
  supersededBy: taskId
    .optional()
    .describe(
      'Present if a newer task with the same `dedupKey` has taken the place of this task. It is the id of the newer task. A live task is cancelled unless its attempt completes. A dead or cancelled task runs again only if you name its id, or if it holds its thread.',
    ),
  deadLetter: deadLetterRecord
    .optional()
    .describe(
      'Present if another queue forwarded a dead task as this task. It has the `taskId`, `queue`, `threadId`, `attempt`, `diedAt` and `error` of the dead task.',
    ),
});
export type TaskSummary = z.infer<typeof taskSummary>;

/** A task with its payload, and its result after its completion. */
export const task = z.object({
  ...taskSummary.omit({ rootCause: true, headline: true }).shape,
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

/** Who changed a payload in a restart, when and why. It has no value of either payload. */
export const payloadEdit = z.object({
  at: timestampOut,
  actor: auditActor.omit({ id: true }),
  reason: z.string().nullable(),
  hasHiddenChange: z
    .boolean()
    .describe('True if the edit changed, added or removed a value that the redaction hides.'),
});
export type PayloadEdit = z.infer<typeof payloadEdit>;

/** A task with its attempts. */
export const taskDetail = z.object({
  ...task.shape,
  history: z.array(taskAttempt).describe('The attempts of the task, oldest first.'),
  holds: deathHold
    .optional()
    .describe(
      'Present if the thread is on hold because this task died. It has the `threadId`, and the number of tasks that are `waiting` in the thread.',
    ),
  pendingIn: pendingOperations.describe(
    'Present if the task is dead and waits for its turn in a bulk restart or deletion. It has the `id`, `action` and `createdBy` of that operation.',
  ),
  edit: payloadEdit
    .optional()
    .describe(
      'Present if the restart that created this task changed the payload. It has the time `at`, the `actor` and the `reason` of the restart, and `hasHiddenChange`, which is true if a redacted value changed. An API key sees the name of the actor only if it may read the audit log. The `edit` lasts as long as the audit entry of the restart, and does not pass to a later restart or forward.',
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

/** The `reason` of a hold has only the type that the worker reported, which may be that of a wrapper. */
export const holdRootCause = rootCause
  .optional()
  .describe('The innermost error of the dead task that put the thread on hold.');
