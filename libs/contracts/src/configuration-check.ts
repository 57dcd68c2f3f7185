import { z } from 'zod';
import { limits } from './limits.js';
import { problemCode } from './problem.js';
import { queueConfiguration, queueParams } from './queue.js';
import { noMembers, route } from './route.js';
import { queueName } from './scalars.js';
import { scheduleConfiguration, scheduleName } from './schedule.js';

/** A change of a queue that is not made, and the changes of other queues that would come before it. */
export const queueCheckRequest = z.strictObject({
  configuration: queueConfiguration
    .nullable()
    .meta({ description: 'Null checks the deletion of the queue.' }),
  assumedQueues: z
    .array(z.strictObject({ name: queueName, forwardsTo: queueName.nullable() }))
    .default([])
    .meta({ description: 'Other queues that count as existing, and where they forward their dead tasks.' }),
});
export type QueueCheckRequest = z.output<typeof queueCheckRequest>;

/** A change of a schedule that is not made. */
export const scheduleCheckRequest = z.strictObject({
  configuration: scheduleConfiguration,
  assumedThreadScope: queueConfiguration.shape.threadScope
    .unwrap()
    .optional()
    .meta({ description: 'With this, its queue counts as existing, and as having this `threadScope`.' }),
});
export type ScheduleCheckRequest = z.output<typeof scheduleCheckRequest>;

/** What would come of a change. */
export const configurationCheck = z.object({
  issues: z.array(z.object({ code: problemCode, path: z.string(), message: z.string() })).meta({
    description: 'Why the change would be refused. `path` is a JSON Pointer into the configuration.',
  }),
  warnings: z.array(z.string()),
  unchangedSecrets: z.array(z.string()).meta({
    description:
      'The paths of the hidden or redacted values that would stay as they are. Only an admin of every queue gets any.',
  }),
});
export type ConfigurationCheck = z.infer<typeof configurationCheck>;

/** They have paths of their own, so that a service which does not know them cannot take a check for a change. */
export const configurationCheckRoutes = {
  checkQueue: route('POST', '/v1/queues/:queue/check', {
    permission: ['read'],
    action: null,
    summary: 'Check a queue’s configuration or deletion, and change nothing',
    params: queueParams,
    query: noMembers,
    body: queueCheckRequest,
    bodyBytes: limits.taskBodyBytes,
    responses: { 200: configurationCheck },
  }),
  checkSchedule: route('POST', '/v1/schedules/:name/check', {
    permission: ['read'],
    action: null,
    summary: 'Check a schedule’s configuration, and change nothing',
    params: z.object({ name: scheduleName }),
    query: noMembers,
    body: scheduleCheckRequest,
    bodyBytes: limits.taskBodyBytes,
    responses: { 200: configurationCheck },
  }),
};
