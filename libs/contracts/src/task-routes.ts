import { z } from 'zod';
import { resultsOf, taskIds, deleteResult } from './batch-results.js';
import { paragraphs } from './descriptions.js';
import { explanation } from './explanation.js';
import { limits } from './limits.js';
import { newTask, newTaskBatch, acceptedTask, enqueuedTask } from './new-task.js';
import { searchedPageOf } from './paging.js';
import { queueParams } from './queue.js';
import { noMembers, route } from './route.js';
import { joinId, priority, taskId, wholeNumberText } from './scalars.js';
import { taskChain } from './task-chain.js';
import { taskQuery } from './task-query.js';
import { taskSummary, task, taskDetail } from './task.js';
import { timestampIn } from './time.js';

/** A new time, a new priority, or both, for an ENQUEUED task. */
export const rescheduleRequest = z
  .strictObject({ scheduledAt: timestampIn.optional(), priority: priority.optional() })
  .refine((given) => given.scheduledAt !== undefined || given.priority !== undefined, {
    path: ['scheduledAt'],
    message: 'Send "scheduledAt", "priority", or both.',
  })
  .meta({ minProperties: 1 });
export type RescheduleRequest = z.output<typeof rescheduleRequest>;

/** The path parameters of a task's routes. */
export const taskParams = z.object({ id: taskId });

/** The routes of tasks for producers and operators. */
export const taskRoutes = {
  enqueueTask: route('POST', '/v1/queues/:queue/tasks', {
    permission: ['enqueue'],
    action: 'task.enqueue',
    summary: 'Enqueue a task',
    description: paragraphs(
      'Spool responds with 201 after it has committed a new task. If the `dedupKey` matches an earlier task, Spool responds with 200 and returns that task.',
      'The response to a duplicate has the id of the first task, even if that task is gone. Spool compares a repeated task with the values with which the first task was enqueued, and compares payloads as compact JSON. If the dedup window is 0, an enqueue with `replace` or `debounce` gets `conflict`.',
    ),
    params: queueParams,
    query: noMembers,
    body: newTask,
    bodyBytes: limits.taskBodyBytes,
    location: '/v1/tasks/:id',
    responses: { 201: acceptedTask, 200: enqueuedTask },
  }),
  enqueueBatch: route('POST', '/v1/queues/:queue/tasks/batch', {
    permission: ['enqueue'],
    action: 'task.enqueue',
    summary: 'Enqueue a batch of tasks; Spool stores either all of them or none',
    description: paragraphs(
      'If a task is invalid, the error gives its index. Two tasks with the same `dedupKey` in one batch are deduplicated like two separate enqueues. Of several such tasks with the `dedupMode` `replace` or `debounce`, Spool uses only the last.',
      'With `join`, Spool checks now that your key may use the queue and the thread of the final task. It does not check again when the join closes. Send an `Idempotency-Key`, so that a repeated request does not create a second join.',
    ),
    params: queueParams,
    query: noMembers,
    body: newTaskBatch,
    bodyBytes: limits.requestBodyBytes,
    location: '/v1/tasks?queue=:queue',
    responses: { 201: z.object({ tasks: z.array(enqueuedTask), join: z.object({ id: joinId }).optional() }) },
  }),
  listTasks: route('GET', '/v1/tasks', {
    permission: ['read'],
    summary: 'List tasks, newest first',
    description: paragraphs('`state=CANCELLED&expired=false` lists only the tasks that somebody cancelled.'),
    query: taskQuery,
    responses: { 200: searchedPageOf(taskSummary) },
  }),
  getTask: route('GET', '/v1/tasks/:id', {
    permission: ['read'],
    summary: 'Get a task with its attempts, or wait until it ends',
    description: paragraphs(
      'With `waitMs`, Spool responds as soon as the task has ended, no matter which replica the worker reported to. You get the task as COMPLETED with its `result`, or as DEAD with its `error`. A failed attempt does not end the wait if the task will be retried.',
      'If `waitMs` passes first, or if the replica stops, you get the unfinished task. Repeat the call to keep waiting. If somebody deletes the task, the wait ends with `task_not_found`.',
      'You can wait for a task even if its queue does not keep finished tasks, provided that your first waiting call arrives before the task ends. If the task could end sooner than that, enqueue it with `"awaited": true`. You also get the outcome if the queue stops keeping finished tasks during your wait.',
    ),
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
    description: paragraphs(
      'The list `causes` starts with the immediate cause and ends with the root cause. For example, a task waits behind another task of its thread, and that other task waits for its retry.',
    ),
    params: taskParams,
    query: noMembers,
    responses: { 200: explanation },
  }),
  getTaskChain: route('GET', '/v1/tasks/:id/chain', {
    permission: ['read'],
    summary: 'Get the tasks before and after a task, across follow-ups, restarts and forwards',
    description: paragraphs(
      'The chain ends at a task that Spool no longer stores. The final task of a join starts a chain of its own.',
    ),
    params: taskParams,
    query: noMembers,
    responses: { 200: taskChain },
  }),
  rescheduleTask: route('PATCH', '/v1/tasks/:id', {
    permission: ['operate', 'enqueue'],
    action: 'task.reschedule',
    summary: 'Change the time or the priority of an ENQUEUED task',
    description: paragraphs(
      'A new priority leaves `scheduledAt` as it is. For a key without the scope `read`, the response has the payload `"[redacted]"`, and no `error` or `deadLetter`.',
    ),
    params: taskParams,
    query: noMembers,
    body: rescheduleRequest,
    responses: { 200: task },
  }),
  deleteTask: route('DELETE', '/v1/tasks/:id', {
    permission: ['operate', 'enqueue'],
    action: 'task.delete',
    summary: 'Delete a task in any state',
    description: paragraphs(
      'Deleting a running task ends its lease, but does not stop code that is already running. The worker normally finds out at its next keepalive.',
      'Spool also removes the task’s errors from the places that quote them:',
      '- The entry in the recent errors and push responses is dropped at once, or 10 seconds later if a replica was just writing it.\n- Within about a second, an error group quotes its newest remaining dead task, if there is any. It keeps its status, note and hourly counts.\n- Within about 5 seconds, problems no longer quote the task.\n- An alert whose delivery has failed loses all errors of the task’s queue before its next attempt, and is still sent.\n- Within about 10 seconds, a hold that the task’s death caused loses the error type in its reason. The hold stays.',
      'A restart deletes none of this, so an error group can quote a restarted task until you delete that task or its retention ends.',
    ),
    params: taskParams,
    query: noMembers,
    responses: { 204: null },
  }),
  deleteTasks: route('POST', '/v1/tasks/delete', {
    permission: ['operate', 'enqueue'],
    action: 'task.delete',
    summary: 'Delete several tasks in any state',
    query: noMembers,
    body: taskIds.extend({
      reason: z
        .string()
        .max(limits.reasonCharacters)
        .optional()
        .describe('Why you delete the tasks, for the audit log and the history of their threads.'),
    }),
    responses: { 200: resultsOf(deleteResult) },
  }),
};
