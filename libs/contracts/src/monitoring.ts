import { z } from 'zod';
import { limits } from './limits.js';
import { pageOf } from './paging.js';
import { listQuery, noMembers, route } from './route.js';
import { decimalId, deployNote, queueName, taskId } from './scalars.js';
import { durationText, timeRange, timestampOut } from './time.js';

/** The kinds of problems, the most urgent first among those of one severity. */
export const healthProblemKind = z.enum([
  'no-workers',
  'refused-push',
  'open-breaker',
  'failing-attempts',
  'silent-worker',
  'blocked-thread',
  'held-threads',
  'blocked-join',
  'rising-error',
  'stopped-operation',
  'late-schedule',
  'invalid-schedule',
  'falling-behind',
  'long-wait',
  'long-lease',
  'old-snapshot',
  'regressed-error',
  'dead-tasks',
  'paused-queue',
]);
export type HealthProblemKind = z.infer<typeof healthProblemKind>;

/** `critical` stops work, `warning` may stop it soon or waits for an operator, `info` is a deliberate state. */
export const healthProblemSeverity = z.enum(['critical', 'warning', 'info']);
export type HealthProblemSeverity = z.infer<typeof healthProblemSeverity>;

/** The object that has a problem. */
export const healthProblemSubject = z.object({
  type: z.enum(['queue', 'thread', 'worker', 'dead-task-group', 'schedule', 'operation', 'join']),
  id: z.string(),
  scope: queueName
    .nullable()
    .meta({ description: 'Of a thread: the queue whose own thread it is; null for the installation.' }),
});

/** Something that needs an operator. */
export const healthProblem = z.object({
  kind: healthProblemKind,
  severity: healthProblemSeverity,
  since: timestampOut.meta({ description: 'When it began.' }),
  queue: queueName,
  subject: healthProblemSubject,
  taskId: taskId
    .nullable()
    .meta({ description: 'A task to begin with; null where no single task stands out.' }),
  message: z.string().meta({ description: 'The problem in a sentence. It can contain names from outside.' }),
  numbers: z.record(z.string(), z.number()).meta({ description: 'The numbers of the sentence, by name.' }),
});
export type HealthProblem = z.infer<typeof healthProblem>;

/** A channel of alerts that fails. It is no `HealthProblem`, because each of those has a queue. */
export const failingChannel = z.object({ channel: z.string(), since: timestampOut, message: z.string() });
export type FailingChannel = z.infer<typeof failingChannel>;

/** The problems that need an operator now. */
export const healthProblems = z.object({
  items: z.array(healthProblem).max(limits.problems),
  more: z.int().meta({ description: 'How many further problems were found and are not listed.' }),
  complete: z.boolean().meta({
    description:
      'False when the installation has more leases, late schedules or failing error groups than are looked at.',
  }),
  checkedAt: timestampOut,
  failingChannels: z.array(failingChannel).optional().meta({
    description: 'Only where a channel fails, the caller covers every queue, and no `queue` is given.',
  }),
});
export type HealthProblems = z.infer<typeof healthProblems>;

/** The filter of problems; the default is every queue of the caller. */
export const healthProblemQuery = z.strictObject({ queue: queueName.optional() });
export type HealthProblemQuery = z.output<typeof healthProblemQuery>;

/** The route of problems. */
export const healthProblemRoutes = {
  listProblems: route('GET', '/v1/problems', {
    permission: ['read'],
    summary: 'List what needs an operator, the most urgent first',
    query: healthProblemQuery,
    responses: { 200: healthProblems },
  }),
};

/** The queue and time range of statistics. The default is all queues of the caller, and the last hour in sixty steps. */
export const statisticsQuery = z.strictObject({
  queue: queueName.optional(),
  ...timeRange,
  step: durationText
    .refine((ms) => ms > 0, 'A step is longer than nothing.')
    .optional()
    .meta({ description: 'Such as 10s, 5m, 1h, or milliseconds; rounded up to what is kept.' }),
});
export type StatisticsQuery = z.output<typeof statisticsQuery>;

const quantiles = z.object({ p50Ms: z.int(), p95Ms: z.int() });

/** The statistics of one time step; the last three values are as of its end. */
export const statisticsPoint = z.object({
  at: timestampOut.meta({ description: 'The beginning of the step.' }),
  enqueued: z.int(),
  completed: z.int(),
  failed: z.int().meta({ description: 'Failed attempts, including last attempts.' }),
  died: z.int(),
  wait: quantiles.nullable().meta({ description: 'From a task’s scheduled time to its dequeue.' }),
  run: quantiles.nullable().meta({ description: 'From a dequeue to its complete or fail.' }),
  depth: z.int().meta({ description: 'Live tasks that are not in progress.' }),
  inProgress: z.int(),
  dead: z.int(),
});
export type StatisticsPoint = z.infer<typeof statisticsPoint>;

/** A deploy that happens now. Without a queue it concerns every queue. */
export const newDeploy = z.strictObject({ note: deployNote, queue: queueName.optional() });
export type NewDeploy = z.output<typeof newDeploy>;

/** A deploy, which charts mark. */
export const deploy = z.object({
  id: decimalId('A deploy id'),
  at: timestampOut,
  note: z.string(),
  queue: queueName.nullable(),
});
export type Deploy = z.infer<typeof deploy>;

/** A pause of a queue, which charts mark. */
export const pauseSpan = z.object({
  from: timestampOut,
  to: timestampOut.nullable().meta({ description: 'Null while it lasts.' }),
  reason: z.string().nullable(),
});
export type PauseSpan = z.infer<typeof pauseSpan>;

/** Rates, latencies and queue depth over time. */
export const statistics = z.object({
  from: timestampOut,
  to: timestampOut,
  stepMs: z.int(),
  points: z.array(statisticsPoint).max(limits.statisticsPoints),
  deploys: z
    .array(deploy)
    .max(limits.statisticsDeploys)
    .meta({ description: 'The latest deploys of the range, newest first.' }),
  pauses: z
    .array(pauseSpan)
    .meta({ description: 'The latest pauses of the range, oldest first; empty without a `queue`.' }),
});
export type Statistics = z.infer<typeof statistics>;

/** The recent activity of a queue. */
export const queueActivity = z.object({
  queue: queueName,
  enqueuedPerSecond: z.number().meta({ description: 'Over the last minute, to the hundredth.' }),
  finishedPerSecond: z
    .number()
    .meta({ description: 'Tasks that were completed or died, over the last minute.' }),
  depths: z
    .array(z.int())
    .max(limits.activityDepths)
    .meta({ description: 'The depth at the end of each five minutes of the last hour, oldest first.' }),
});
export type QueueActivity = z.infer<typeof queueActivity>;

/**
 * The kind of rows that changed: `queues` (created, configured, paused, deleted), `tasks` (with their counts and
 * threads), `dead-tasks` (with their groups), `operations`.
 */
export const changeKind = z.enum(['queues', 'tasks', 'dead-tasks', 'operations']);
export type ChangeKind = z.infer<typeof changeKind>;

/** The data of a `change` event: the kinds of changes, without the rows. */
export const changeEvent = z.object({
  changes: z.array(
    z.object({
      kind: changeKind,
      queues: z
        .array(queueName)
        .nullable()
        .meta({ description: 'The queues with changes; null for more than 1,000.' }),
    }),
  ),
});
export type ChangeEvent = z.infer<typeof changeEvent>;

/** The data of an `end` event, the last event of a stream that the service closes. */
export const endEvent = z.object({ reason: z.enum(['unauthenticated', 'stopping', 'too-slow']) });
export type EndEvent = z.infer<typeof endEvent>;

/** A worker that has called in the last minutes, or holds tasks. */
export const worker = z.object({
  workerId: z.string(),
  queues: z.array(queueName),
  leases: z.int(),
  lastCallAt: timestampOut.meta({ description: 'Its last dequeue or keepalive.' }),
});
export type Worker = z.infer<typeof worker>;

/** The health of the service. */
export const health = z.object({
  status: z.enum(['ok', 'unavailable']),
  checks: z.record(z.string(), z.string()).optional(),
});

/** The routes of statistics, events, workers, health and metrics. */
export const monitoringRoutes = {
  listWorkers: route('GET', '/v1/workers', {
    permission: ['read'],
    summary: 'List workers that called in the last minutes or hold tasks',
    query: listQuery.extend({ queue: queueName.optional() }),
    responses: { 200: pageOf(worker) },
  }),
  getStatistics: route('GET', '/v1/statistics', {
    permission: ['read'],
    summary: 'Rates, latencies and queue depth over time',
    query: statisticsQuery,
    responses: { 200: statistics },
  }),
  listQueueActivity: route('GET', '/v1/statistics/queues', {
    permission: ['read'],
    summary: 'List queues with their rates of the last minute and their depths of the last hour',
    query: listQuery,
    responses: { 200: pageOf(queueActivity) },
  }),
  createDeploy: route('POST', '/v1/deploys', {
    permission: ['operate'],
    action: 'deploy.create',
    summary: 'Note a deploy, which the statistics and their charts show',
    query: noMembers,
    body: newDeploy,
    takesIdempotencyKey: true,
    location: '/v1/statistics',
    responses: { 201: deploy },
  }),
  streamEvents: route('GET', '/v1/events', {
    permission: ['read'],
    summary: 'Stream changes as server-sent events',
    query: noMembers,
    responses: { 200: z.string() },
  }),
  live: route('GET', '/health/live', {
    permission: 'public',
    summary: 'Whether the process runs',
    responses: { 200: health },
  }),
  ready: route('GET', '/health/ready', {
    permission: 'public',
    summary: 'Whether the database is reachable, suitable and writable, and the migrations are current',
    responses: { 200: health },
  }),
  metrics: route('GET', '/metrics', {
    permission: ['read'],
    summary: 'Prometheus metrics',
    responses: { 200: z.string() },
  }),
  openapi: route('GET', '/openapi.json', {
    permission: 'public',
    summary: 'The OpenAPI document',
    responses: { 200: z.unknown() },
  }),
};
