import { z } from 'zod';
import { deadTaskQuery } from './dead-task.js';
import { listQuery, noMembers, route } from './route.js';
import {
  decimalId,
  limits,
  pageOf,
  paging,
  queueName,
  taskId,
  taskType,
  threadId,
  timestampOut,
  wholeNumber,
} from './scalars.js';

/** An operation's id: a decimal string. */
export const operationId = decimalId('An operation id').meta({
  description: 'An operation id.',
  examples: ['17'],
});

/** The action of an operation on its dead tasks. */
export const operationAction = z.enum(['restart', 'delete']);
export type OperationAction = z.infer<typeof operationAction>;

/**
 * The state of an operation. `canary`: the first tasks are restarted, and the operation waits for their outcomes.
 * `failed`: it has ended without processing a single task.
 */
export const operationState = z.enum(['running', 'paused', 'canary', 'completed', 'cancelled', 'failed']);
export type OperationState = z.infer<typeof operationState>;

/** The dead tasks of an operation: the filters of their list, or ids. */
export const operationFilter = deadTaskQuery
  .omit({ limit: true, cursor: true })
  .extend({ ids: z.array(taskId).min(1).max(limits.batchItems).optional() });
export type OperationFilter = z.output<typeof operationFilter>;

const filterOut = z.object({
  ids: z.array(taskId).optional(),
  queue: queueName.optional(),
  threadId: threadId.optional(),
  type: taskType.optional(),
  tag: z.string().optional(),
  errorType: z.string().optional(),
  group: z.string().optional(),
  from: timestampOut.optional(),
  to: timestampOut.optional(),
});
/** The filter of an operation in responses. */
export type OperationFilterOut = z.infer<typeof filterOut>;

/** Restarts or deletes all dead tasks that match a filter, or previews that as a dry run. */
export const operationRequest = z
  .strictObject({
    action: operationAction,
    filter: operationFilter,
    ratePerSecond: wholeNumber(1, limits.operationRatePerSecond).optional(),
    canary: wholeNumber(1, limits.operationCanary).optional(),
    dryRun: z.boolean().default(false),
    reason: z.string().max(limits.reasonCharacters).optional(),
  })
  .refine(({ action, canary }) => action === 'restart' || canary === undefined, {
    path: ['canary'],
    message: 'A canary goes with "restart": what is deleted has nothing to verify.',
  });
export type OperationRequest = z.output<typeof operationRequest>;

/** The page of a preview's threads; only with `dryRun`. */
export type PreviewPaging = z.output<typeof listQuery>;

const count = z.int().min(0);

/**
 * The outcomes of the restarted tasks: `passed` completed, `failedAgain` died, `deleted` were deleted before they ended,
 * `waiting` have not ended. Their sum is `done` of a restart.
 */
export const verification = z.object({ passed: count, failedAgain: count, deleted: count, waiting: count });
export type Verification = z.infer<typeof verification>;

/**
 * A durable bulk restart or deletion. `total` is fixed at its creation; `done` tasks were restarted (and not undone) or
 * deleted, `failed` ones were no longer dead, `undone` ones went back to the DLQ. The rest is pending, or was left out
 * by a cancellation. `verifiedAt` is when the last restarted task ended.
 */
export const operation = z.object({
  id: operationId,
  action: operationAction,
  filter: filterOut,
  queues: z.array(queueName),
  state: operationState,
  total: count,
  done: count,
  failed: count,
  undone: count,
  verified: verification,
  undo: z.enum(['running', 'completed']).nullable(),
  ratePerSecond: z.int().nullable(),
  canary: z.int().nullable(),
  reason: z.string().nullable(),
  createdAt: timestampOut,
  createdBy: z.string(),
  finishedAt: timestampOut.nullable(),
  verifiedAt: timestampOut.nullable(),
});
export type Operation = z.infer<typeof operation>;

/** The reason why an operation could not process a task. */
export const operationFailureCode = z.enum(['task_not_found', 'already_restarted', 'internal_error']);
export type OperationFailureCode = z.infer<typeof operationFailureCode>;

/** Restarted tasks that failed again with one error; `isNew` if they had died of another error before. */
export const repeatedFailure = z.object({
  group: z.string(),
  isNew: z.boolean(),
  count,
  sampleTaskId: taskId,
  errorType: z.string().nullable(),
  message: z.string().nullable(),
});
export type RepeatedFailure = z.infer<typeof repeatedFailure>;

/** An operation with its failures by code, and the repeated failures by error, largest first. */
export const operationDetail = z.object({
  ...operation.shape,
  failures: z.array(z.object({ code: operationFailureCode, count })),
  failedAgain: z.array(repeatedFailure),
});
export type OperationDetail = z.infer<typeof operationDetail>;

/** The filter of a list of operations. */
export const operationQuery = z.strictObject({
  queue: queueName.optional(),
  action: operationAction.optional(),
  state: operationState.optional(),
  ...paging,
});
export type OperationQuery = z.output<typeof operationQuery>;

/**
 * The outcome of a task of an operation: `pending` (not processed), `restarted` (not ended), `passed`, `failed_again`,
 * `removed` (deleted after its restart, before it ended), `deleted`, `failed`, `undone`.
 */
export const operationOutcome = z.enum([
  'pending',
  'restarted',
  'passed',
  'failed_again',
  'removed',
  'deleted',
  'failed',
  'undone',
]);
export type OperationOutcome = z.infer<typeof operationOutcome>;

/** The filter of a list of an operation's tasks. */
export const operationTaskQuery = z.strictObject({ outcome: operationOutcome.optional(), ...paging });
export type OperationTaskQuery = z.output<typeof operationTaskQuery>;

/** A task of an operation. `group` is the error group in which it died, `newGroup` the one of its new failure. */
export const operationTask = z.object({
  id: taskId,
  place: z.int(),
  queue: queueName,
  threadId: z.string().nullable(),
  outcome: operationOutcome,
  newId: taskId.nullable(),
  code: operationFailureCode.nullable(),
  group: z.string().nullable(),
  newGroup: z.string().nullable(),
});
export type OperationTask = z.infer<typeof operationTask>;

/** A dead task in a preview, in the order of the restart. */
export const previewedTask = z.object({
  id: taskId,
  queue: queueName,
  scheduledAt: timestampOut,
  diedAt: timestampOut,
});
export type PreviewedTask = z.infer<typeof previewedTask>;

/**
 * A thread that an operation would change. `tasks`: its first ten dead tasks in restart order; `ahead` and `behind`: the
 * members that would run before and after them, at most 1,000; `ranPast`: the members that arrived after the first dead
 * task and completed after its death.
 */
export const previewedThread = z.object({
  threadId: z.string(),
  /** The queue that the thread belongs to; null for the installation. */
  queue: queueName.nullable(),
  count,
  tasks: z.array(previewedTask),
  inProgress: taskId.nullable(),
  ahead: count,
  behind: count,
  ranPast: count,
});
export type PreviewedThread = z.infer<typeof previewedThread>;

/** Why a dead task would be left out: another operation, not ended yet, has it. */
export const ineligibility = z.object({ code: z.enum(['in_another_operation']), count });

/**
 * What an operation would do. `takenAt` is the database's time: as `filter.to` it keeps later deaths out of the real
 * run. `queues`: the eligible tasks by queue; those of a paused one would wait.
 */
export const operationPreview = z.object({
  action: operationAction,
  takenAt: timestampOut,
  total: count,
  eligible: count,
  notEligible: z.array(ineligibility),
  queues: z.array(z.object({ queue: queueName, count, paused: z.boolean() })),
  withoutThread: count,
  threadCount: count.meta({ description: 'The threads of the eligible tasks, over all pages of `threads`.' }),
  lookedBackTo: timestampOut.nullable().meta({
    description: 'How far back `ranPast` has read; null if it has read all.',
  }),
  threads: pageOf(previewedThread),
});
export type OperationPreview = z.infer<typeof operationPreview>;

/** The path parameters of an operation's routes. */
export const operationParams = z.object({ id: operationId });

/** The routes of bulk operations on the DLQ. */
export const operationRoutes = {
  createOperation: route('POST', '/v1/operations', {
    permission: ['operate'],
    action: 'operation.create',
    summary: 'Restart or delete all dead tasks that match a filter, or preview that',
    query: listQuery,
    body: operationRequest,
    responses: { 200: operationPreview, 202: operation },
  }),
  listOperations: route('GET', '/v1/operations', {
    permission: ['read'],
    summary: 'List operations, newest first',
    query: operationQuery,
    responses: { 200: pageOf(operation) },
  }),
  getOperation: route('GET', '/v1/operations/:id', {
    permission: ['read'],
    summary: 'An operation with its progress and failures',
    params: operationParams,
    query: noMembers,
    responses: { 200: operationDetail },
  }),
  listOperationTasks: route('GET', '/v1/operations/:id/tasks', {
    permission: ['read'],
    summary: 'List the tasks of an operation with their outcomes',
    params: operationParams,
    query: operationTaskQuery,
    responses: { 200: pageOf(operationTask) },
  }),
  pauseOperation: route('POST', '/v1/operations/:id/pause', {
    permission: ['operate'],
    action: 'operation.pause',
    summary: 'Pause an operation',
    params: operationParams,
    query: noMembers,
    body: noMembers.default({}),
    responses: { 200: operation },
  }),
  resumeOperation: route('POST', '/v1/operations/:id/resume', {
    permission: ['operate'],
    action: 'operation.resume',
    summary: 'Resume an operation, also past its canary',
    params: operationParams,
    query: noMembers,
    body: noMembers.default({}),
    responses: { 200: operation },
  }),
  cancelOperation: route('POST', '/v1/operations/:id/cancel', {
    permission: ['operate'],
    action: 'operation.cancel',
    summary: 'Cancel an operation; processed tasks stay processed',
    params: operationParams,
    query: noMembers,
    body: noMembers.default({}),
    responses: { 200: operation },
  }),
  undoOperation: route('POST', '/v1/operations/:id/undo', {
    permission: ['operate'],
    action: 'operation.undo',
    summary: 'Cancel a restart and return tasks that have not started to the DLQ',
    params: operationParams,
    query: noMembers,
    body: noMembers.default({}),
    responses: { 200: operation },
  }),
};
