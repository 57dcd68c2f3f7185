import { z } from 'zod';
import { resultsOf, taskIds, deleteResult } from './batch-results.js';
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
    responses: { 200: searchedPageOf(taskSummary) },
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
  getTaskChain: route('GET', '/v1/tasks/:id/chain', {
    permission: ['read'],
    summary: 'Get the tasks before and after a task, across follow-ups, restarts and forwards',
    params: taskParams,
    query: noMembers,
    responses: { 200: taskChain },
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
