import { z } from 'zod';
import { paragraphs } from './descriptions.js';
import { pageOf, paging } from './paging.js';
import { noMembers, route } from './route.js';
import { joinId, queueName, taskId } from './scalars.js';
import { joinCounts, taskPhase } from './task.js';
import { timestampOut } from './time.js';

/** A join is open until its final task has been enqueued (J2). */
export const joinState = z.enum(['open', 'closed']);
export type JoinState = z.infer<typeof joinState>;

/** The tasks of a batch with their follow-ups, and the task that is enqueued when they have ended (J1 to J5). */
export const join = z.object({
  id: joinId,
  name: z.string().nullable(),
  queue: queueName.describe('The queue into which the batch was enqueued.'),
  state: joinState,
  waitForDead: z.boolean(),
  counts: joinCounts,
  blocked: z
    .literal(true)
    .optional()
    .describe('Present if the join has no live tasks, and stays open until an operator acts.'),
  abandoned: z
    .int()
    .optional()
    .describe(
      'How many tasks keep the join open because they were cancelled, deleted before their end, forwarded or discarded. Absent if there are none.',
    ),
  forced: z
    .literal(true)
    .optional()
    .describe('Present if an operator has closed the join while it was blocked.'),
  finalTask: z
    .object({ queue: queueName.nullable(), type: z.string().nullable(), threadId: z.string().nullable() })
    .describe(
      'Describes the final task. All fields are null if you cannot access the queue of the final task.',
    ),
  createdAt: timestampOut,
  closedAt: timestampOut.optional(),
  taskId: taskId.optional().describe('The id of the final task, once the join is closed.'),
});
export type Join = z.infer<typeof join>;

/** The tasks of one queue that keep a join open for the same reason. */
export const joinCause = z.object({
  code: z
    .enum(['dead', ...taskPhase.options, 'running'])
    .describe('What the tasks are doing, as a value of `state:` in a search.'),
  queue: queueName,
  count: z.int(),
  oldestTaskId: taskId,
});
export type JoinCause = z.infer<typeof joinCause>;

/** What an open join waits for. A closed join has no causes. */
export const joinExplanation = z.object({
  causes: z.array(joinCause),
  others: z
    .int()
    .describe(
      'How many more tasks the join waits for. They are in queues that you cannot access, or beyond the number of tasks that one call reads.',
    ),
});
export type JoinExplanation = z.infer<typeof joinExplanation>;

/** The filter of a list of joins. */
export const joinQuery = z.strictObject({
  queue: queueName.optional(),
  state: joinState.optional(),
  ...paging,
});
export type JoinQuery = z.output<typeof joinQuery>;

const joinParams = z.object({ id: joinId });

/** The routes of joins. A batch creates one with its member `join`. */
export const joinRoutes = {
  listJoins: route('GET', '/v1/joins', {
    permission: ['read'],
    summary: 'List joins, newest first',
    query: joinQuery,
    responses: { 200: pageOf(join) },
  }),
  getJoin: route('GET', '/v1/joins/:id', {
    permission: ['read'],
    summary: 'Get a join with its task counts',
    description: paragraphs(
      'After its final task has ended, Spool keeps a join for as long as the queue of its batch keeps completed tasks. The results of its tasks follow the retention of their own queues.',
    ),
    params: joinParams,
    query: noMembers,
    responses: { 200: join },
  }),
  explainJoin: route('GET', '/v1/joins/:id/explain', {
    permission: ['read'],
    summary: 'Count the tasks that a join waits for, by cause and queue',
    params: joinParams,
    query: noMembers,
    responses: { 200: joinExplanation },
  }),
  closeJoin: route('POST', '/v1/joins/:id/close', {
    permission: ['operate'],
    action: 'join.close',
    summary: 'Run the final task of a blocked join anyway',
    description: paragraphs(
      'Spool refuses the call with `conflict` while the join has live tasks. A join that is already closed stays as it is, so you can repeat the call.',
    ),
    params: joinParams,
    query: noMembers,
    responses: { 200: join },
  }),
  deleteJoin: route('DELETE', '/v1/joins/:id', {
    permission: ['operate', 'enqueue'],
    action: 'join.delete',
    summary: 'Delete an open join, so that its final task is never enqueued; its other tasks stay',
    params: joinParams,
    query: noMembers,
    responses: { 204: null },
  }),
};
