import { z } from 'zod';
import { paragraphs } from './descriptions.js';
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
    .describe('The configuration to check. Send null to check whether you can delete the queue.'),
  assumedQueues: z
    .array(z.strictObject({ name: queueName, forwardsTo: queueName.nullable() }))
    .default([])
    .describe(
      'Queues that the check treats as existing, each with the queue to which it forwards dead tasks.',
    ),
});
export type QueueCheckRequest = z.output<typeof queueCheckRequest>;

/** A change of a schedule that is not made. */
export const scheduleCheckRequest = z.strictObject({
  configuration: scheduleConfiguration,
  assumedThreadScope: queueConfiguration.shape.threadScope
    .unwrap()
    .optional()
    .describe('Makes the check assume that the queue of the schedule exists and has this `threadScope`.'),
});
export type ScheduleCheckRequest = z.output<typeof scheduleCheckRequest>;

/** What would come of a change. */
export const configurationCheck = z.object({
  issues: z
    .array(z.object({ code: problemCode, path: z.string(), message: z.string() }))
    .describe('Why the change would be refused. `path` is a JSON Pointer into the configuration.'),
  warnings: z.array(z.string()),
  unchangedSecrets: z
    .array(z.string())
    .describe(
      'The paths of the secret values that equal the stored values. The list is empty unless you are an admin of every queue.',
    ),
});
export type ConfigurationCheck = z.infer<typeof configurationCheck>;

const howToCheck =
  'Send the body of the `PUT` as `configuration`. The response lists the `issues` for which Spool would refuse the change. A check stores nothing, and does not appear in the audit log. `spool apply` uses this call.';
const howSecretsAreChecked =
  'Responses never show secret values, so you cannot compare them yourself. Instead, Spool compares the hidden and redacted values in your configuration with the stored values, and lists the equal values in `unchangedSecrets`.';

/** They have paths of their own, so that a service which does not know them cannot take a check for a change. */
export const configurationCheckRoutes = {
  checkQueue: route('POST', '/v1/queues/:queue/check', {
    permission: ['read'],
    action: null,
    summary: 'Check whether Spool would accept the configuration or the deletion of a queue',
    description: paragraphs(
      howToCheck,
      'The check of a deletion ignores the schedules of the queue, because you may plan to delete them first. If your change depends on queues that you will create or change first, describe those queues in `assumedQueues`.',
      howSecretsAreChecked,
      'Unless you are an admin of every queue, Spool does not check whether a push URL is allowed.',
    ),
    params: queueParams,
    query: noMembers,
    body: queueCheckRequest,
    bodyBytes: limits.taskBodyBytes,
    responses: { 200: configurationCheck },
  }),
  checkSchedule: route('POST', '/v1/schedules/:name/check', {
    permission: ['read'],
    action: null,
    summary: 'Check whether Spool would accept the configuration of a schedule',
    description: paragraphs(
      howToCheck,
      'If you will create or change the queue of the schedule first, send its `threadScope` as `assumedThreadScope`.',
      howSecretsAreChecked,
      'Spool checks the redacted values of a payload only if your key has the scope `admin`.',
    ),
    params: z.object({ name: scheduleName }),
    query: noMembers,
    body: scheduleCheckRequest,
    bodyBytes: limits.taskBodyBytes,
    responses: { 200: configurationCheck },
  }),
};
