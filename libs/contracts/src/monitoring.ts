import { z } from 'zod';
import { severalQueues } from './dead-task.js';
import { meaningsOf, paragraphs } from './descriptions.js';
import { errorKeys } from './error-keys.js';
import { headline, sharedText } from './listed-error.js';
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
  'full-queue',
  'failing-worker',
  'failing-attempts',
  'silent-worker',
  'blocked-thread',
  'held-threads',
  'blocked-join',
  'lost-commits',
  'rising-error',
  'stopped-operation',
  'late-schedule',
  'invalid-schedule',
  'falling-behind',
  'long-wait',
  'expired-tasks',
  'long-lease',
  'old-snapshot',
  'regressed-error',
  'dead-tasks',
  'paused-queue',
]);
export type HealthProblemKind = z.infer<typeof healthProblemKind>;

/** `critical` stops work, `warning` may stop it soon or waits for an operator, `info` needs no action. */
export const healthProblemSeverity = z.enum(['critical', 'warning', 'info']);
export type HealthProblemSeverity = z.infer<typeof healthProblemSeverity>;

/** The object that has a problem. */
export const healthProblemSubject = z.object({
  type: z.enum(['queue', 'thread', 'worker', 'dead-task-group', 'schedule', 'operation', 'join']),
  id: z.string(),
  scope: queueName
    .nullable()
    .describe('For a thread of a queue with `threadScope: "queue"`, the name of that queue. Otherwise null.'),
});

/** Something that needs an operator. */
export const healthProblem = z.object({
  kind: healthProblemKind,
  severity: healthProblemSeverity,
  since: timestampOut.describe('When the problem began.'),
  queue: queueName,
  subject: healthProblemSubject,
  taskId: taskId.nullable().describe('The task to look at first. Null if no single task stands out.'),
  deadTaskId: taskId.optional().describe('The dead task of a `dead-tasks` problem, if it has only one.'),
  message: z
    .string()
    .describe(
      'The problem in one sentence. It can contain text from producers and workers, such as thread ids.',
    ),
  headline: headline.describe(
    'Present if `message` quotes an error: its status and its reason in one line. It is a guess, for display only. Alerts do not have it.',
  ),
  sharedText,
  errorType: z.string().optional().describe('The type of the error of `headline`, if it has one.'),
  limitKeys: errorKeys
    .optional()
    .describe('The limit keys that have the error of `message`, if there are any.'),
  numbers: z.record(z.string(), z.number()).describe('The numbers that `message` mentions, by name.'),
  isAtLeast: z
    .boolean()
    .optional()
    .describe('True if Spool counted only some of the waiting tasks, so that their number is a lower bound.'),
  isEstimate: z
    .boolean()
    .optional()
    .describe('True if Spool estimated the size of the backlog from a sample.'),
  blockedBy: z
    .string()
    .optional()
    .describe(
      'What the tasks of a `blocked-thread` wait behind, in a few words, such as "a hold in shipping". It names another queue only if you can access that queue.',
    ),
  limitKey: z
    .string()
    .optional()
    .describe('The limit key that has most of a backlog, or most of the part that Spool checked.'),
  group: z
    .string()
    .optional()
    .describe('Problems with one cause have the same value. Absent if the problem stands alone.'),
  folded: z
    .int()
    .optional()
    .describe(
      'Present on the problem that stands for its `group`: the number of other problems in the group, listed or not.',
    ),
});
export type HealthProblem = z.infer<typeof healthProblem>;

/** In the message of a problem, a task's error follows these words. */
export const lastErrorWords = ' Last error: ';
/** These words take their place if the problem counts several errors. */
export const mostFrequentErrorWords = ' Most frequent error: ';

/** A problem with the others that have the same cause. */
export interface ProblemFold {
  readonly problem: HealthProblem;
  readonly related: readonly HealthProblem[];
  /** The worst of them all, so that folding hides no urgency. */
  readonly severity: HealthProblemSeverity;
}

/** Folds problems under their causes. Where a cause is not among them, the first problem of its group stands for it. */
export const foldProblems = (problems: readonly HealthProblem[]): ProblemFold[] =>
  [...Map.groupBy(problems, (one) => one.group ?? one).values()].flatMap((members) => {
    const problem = members.find(({ folded }) => folded !== undefined) ?? members[0];
    if (problem === undefined) return [];
    const worst = healthProblemSeverity.options.find((one) =>
      members.some(({ severity }) => severity === one),
    );
    return {
      problem,
      related: members.filter((one) => one !== problem),
      severity: worst ?? problem.severity,
    };
  });

/** A channel of alerts that fails. It is no `HealthProblem`, because each of those has a queue. */
export const failingChannel = z.object({ channel: z.string(), since: timestampOut, message: z.string() });
export type FailingChannel = z.infer<typeof failingChannel>;

/** The problems that need an operator now. */
export const healthProblems = z.object({
  items: z.array(healthProblem).max(limits.problems),
  more: z.int().describe('How many further problems were found and are not listed.'),
  overall: z
    .object({
      problems: z.int().describe('Problems with one cause count once, and notes do not count.'),
      notes: z.int(),
      queues: z.int().describe('The number of queues that have problems or notes.'),
      worstQueues: z.array(queueName).max(limits.problems).describe('The first of them, the worst first.'),
    })
    .optional()
    .describe('Covers the listed and the unlisted problems. Present if `more` is above 0.'),
  complete: z
    .boolean()
    .describe(
      'False if there are more waiting tasks, leases, late schedules or failing error groups than Spool has checked, so that problems may be missing.',
    ),
  checkedAt: timestampOut,
  failingChannels: z
    .array(failingChannel)
    .optional()
    .describe(
      'The alert channels that are failing, if any. Present only if you can access every queue and did not filter by `queue`.',
    ),
  commitStall: z
    .object({ since: timestampOut, message: z.string() })
    .optional()
    .describe('Present while the database does not commit, which stops every queue.'),
  writesRefused: z
    .object({ since: timestampOut, message: z.string() })
    .optional()
    .describe(
      "Present while this replica refuses writes because the database's address leads to another server or to a read-only server. Also present for a minute after the database could not store a write, as on a full disk.",
    ),
});
export type HealthProblems = z.infer<typeof healthProblems>;

/** The filter of problems; the default is every queue of the caller. */
export const healthProblemQuery = z.strictObject({
  queue: queueName.optional(),
  queues: severalQueues.optional(),
  subjectType: healthProblemSubject.shape.type.optional().describe('Selects by `subject.type`.'),
  subjectId: z.string().min(1).optional().describe('Selects by `subject.id`.'),
});
export type HealthProblemQuery = z.output<typeof healthProblemQuery>;

/** The route of problems. */
export const healthProblemRoutes = {
  listProblems: route('GET', '/v1/problems', {
    permission: ['read'],
    summary: 'List the problems that need an operator, most urgent first',
    description: paragraphs(
      'A problem is a condition that needs the attention of an operator, such as a queue without workers. The list is up to 5 seconds old. docs/reference/problems.md says when Spool reports each kind, and a later release can add kinds.',
      'If there are more problems than the list holds, Spool leaves out folded problems first. It keeps the queues with the most harm, and gives each an equal share of the list. To fold the problems with one cause yourself, call `foldProblems` from `@spool/contracts`.',
      'These cases have their own names in `numbers`:',
      meaningsOf({
        suspects: 'A `long-wait` in which suspects wait for other suspects.',
        lockedMs: 'A `long-wait` in which one transaction keeps the limits of the queue locked.',
        expiredForMs:
          'A `long-lease` for expired leases that Spool has not ended. Such a lease causes neither `silent-worker` nor a `blocked-thread` of its own.',
        pausedKeys:
          'A `paused-queue` for limit keys, which also has `limitedKeys`. The message describes one key, whose wait is `waitMs`.',
      }),
    ),
    query: healthProblemQuery,
    responses: { 200: healthProblems },
  }),
};

/** The queue and time range of statistics. The default is all queues of the caller, and the last hour in sixty steps. */
export const statisticsQuery = z.strictObject({
  queue: queueName.optional(),
  ...timeRange,
  step: durationText
    .refine((ms) => ms > 0, '"step" must be greater than 0.')
    .optional()
    .describe(
      'The length of one step, such as 10s, 5m, 1h or a number of milliseconds. Spool rounds it up to fit the steps that it stores.',
    ),
});
export type StatisticsQuery = z.output<typeof statisticsQuery>;

const quantiles = z.object({ p50Ms: z.int(), p95Ms: z.int() });

/** The statistics of one time step; the last three values are as of its end. */
export const statisticsPoint = z.object({
  at: timestampOut.describe('The beginning of the step.'),
  enqueued: z.int(),
  completed: z.int(),
  failed: z.int().describe('Failed attempts, including last attempts.'),
  died: z.int(),
  expired: z.int().optional().describe('Tasks that expired, whether they died or were cancelled.'),
  wait: quantiles.nullable().describe('How long tasks waited, from their scheduled time to their dequeue.'),
  run: quantiles
    .nullable()
    .describe('How long attempts ran, from the dequeue until the worker completed or failed the task.'),
  depth: z.int().describe('The number of ENQUEUED tasks.'),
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
  to: timestampOut.nullable().describe('When the pause ended. Null if the queue is still paused.'),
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
    .describe('The latest deploys of the range, newest first.'),
  pauses: z
    .array(pauseSpan)
    .describe('The latest pauses of the range, oldest first; empty without a `queue`.'),
});
export type Statistics = z.infer<typeof statistics>;

/** The recent activity of a queue. */
export const queueActivity = z.object({
  queue: queueName,
  enqueuedPerSecond: z.number().describe('The average of the last minute, rounded to two decimals.'),
  finishedPerSecond: z
    .number()
    .describe('The tasks that completed or died per second, averaged over the last minute.'),
  depths: z
    .array(z.int())
    .max(limits.activityDepths)
    .describe('The number of ENQUEUED tasks at every five minutes of the last hour, oldest first.'),
  workers: z
    .int()
    .optional()
    .describe('How many workers `GET /v1/workers` lists for the queue. Present if you filter by `queues`.'),
  presentWorkers: z
    .int()
    .optional()
    .describe('How many of these workers have the queue in their `presentIn`.'),
});
export type QueueActivity = z.infer<typeof queueActivity>;

/** A page of the activity of queues; the default is every queue of the caller. */
export const queueActivityQuery = listQuery.extend({ queues: severalQueues.optional() });
export type QueueActivityQuery = z.output<typeof queueActivityQuery>;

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
        .describe('The queues that changed. Null if more than 1,000 queues changed.'),
    }),
  ),
});
export type ChangeEvent = z.infer<typeof changeEvent>;

/** The data of an `end` event, the last event of a stream that the service closes. */
export const endEvent = z.object({ reason: z.enum(['unauthenticated', 'stopping', 'too-slow']) });
export type EndEvent = z.infer<typeof endEvent>;

/** The attempts of workers are counted over so many minutes. */
export const workerAttemptMinutes = 15;

/** A worker that has called in the last minutes, or holds tasks. */
export const worker = z.object({
  workerId: z.string(),
  queues: z.array(queueName),
  presentIn: z
    .array(queueName)
    .optional()
    .describe(
      'Those of `queues` in which the worker is present: it has asked for tasks in about the last half minute, or it is running a task. A replica that pushes is present while it is listed.',
    ),
  leases: z.int(),
  completed: z
    .int()
    .optional()
    .describe(`The attempts that the worker completed in the last ${workerAttemptMinutes} minutes.`),
  failed: z
    .int()
    .optional()
    .describe(
      `The attempts of the worker that failed in the last ${workerAttemptMinutes} minutes, including expired leases.`,
    ),
  lastCallAt: timestampOut.describe('When the worker last sent a dequeue or a keepalive.'),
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
    summary: 'List the workers that called Spool in the last few minutes or are running tasks',
    query: listQuery.extend({
      queue: queueName.optional(),
      name: z
        .string()
        .min(1)
        .max(255)
        .optional()
        .describe('A text that the id of the worker contains, in upper or lower case.'),
    }),
    responses: { 200: pageOf(worker) },
  }),
  getStatistics: route('GET', '/v1/statistics', {
    permission: ['read'],
    summary: 'Get rates, latencies and queue depth over time',
    description: paragraphs(
      'Spool keeps the points for a limited time, and older points cover longer intervals.',
      'A reported percentile is always a duration that really occurred, and is at most 8% above the exact percentile. Each replica writes its counts every five seconds, so a replica that is killed loses the counts of its last seconds.',
    ),
    query: statisticsQuery,
    responses: { 200: statistics },
  }),
  listQueueActivity: route('GET', '/v1/statistics/queues', {
    permission: ['read'],
    summary: 'List queues with their rates of the last minute and their depths of the last hour',
    query: queueActivityQuery,
    responses: { 200: pageOf(queueActivity) },
  }),
  createDeploy: route('POST', '/v1/deploys', {
    permission: ['operate'],
    action: 'deploy.create',
    summary: 'Record a deploy of your application, so that the charts mark it',
    description: paragraphs(
      'Send this call when you deploy your workers. If you send no `queue`, the mark applies to every queue, and your key must have access to all queues.',
    ),
    query: noMembers,
    body: newDeploy,
    location: '/v1/statistics',
    responses: { 201: deploy },
  }),
  streamEvents: route('GET', '/v1/events', {
    permission: ['read'],
    summary: 'Stream changes as server-sent events',
    description: paragraphs(
      'The stream tells you when to read data again. It reports the changes of all replicas, at most once per second. An event says what kind of data has changed, but does not contain that data. Keepalives and progress reports cause no event. The stream has these events:',
      meaningsOf({
        ready: 'The stream has started. Read the data that you need.',
        change:
          'Data has changed, so read it again. Each change has the `kind` `queues`, `tasks`, `dead-tasks` or `operations`.',
        reset: 'Spool cannot say what you have missed, so read everything again.',
        alive: 'The connection works. Spool sends this event every two seconds.',
        end: 'Spool is closing the stream. The `reason` is `unauthenticated`, `stopping` or `too-slow`.',
      }),
      'When you reconnect, send the header `Last-Event-ID`. If you reach the same replica, it replays what you missed, up to five minutes back. A different replica sends `reset`. Spool disconnects a client that stops reading for 30 seconds.',
    ),
    query: noMembers,
    responses: { 200: z.string() },
  }),
  live: route('GET', '/health/live', {
    permission: 'public',
    summary: 'Check that the process is running',
    responses: { 200: health },
  }),
  ready: route('GET', '/health/ready', {
    permission: 'public',
    summary:
      'Check that the database is reachable, suitable and writable, and that its migrations are current',
    description: paragraphs(
      'The check returns 200 if the database responds within 2 seconds, accepts writes, and has the required settings and schema. Otherwise, and while the replica shuts down, it returns 503 with the reason.',
      'While commits hang, or a full disk refuses only some writes, the check names the cause but returns 200, so that reads and open consoles keep working. If the schema is newer than the replica but still compatible, the check returns 200 and lists the newer migrations.',
    ),
    responses: { 200: health },
  }),
  metrics: route('GET', '/metrics', {
    permission: ['read'],
    summary: 'Get the Prometheus metrics',
    description: paragraphs(
      'A scrape waits for the database for up to 80% of the header `X-Prometheus-Scrape-Timeout-Seconds`, and for 48 seconds at most. Without that header, it waits for four seconds. If the read takes longer, the response has the values of the last finished read, unless those are a minute old. While the database is down, the response comes within a second.',
    ),
    responses: { 200: z.string() },
  }),
  openapi: route('GET', '/openapi.json', {
    permission: 'public',
    summary: 'Get the OpenAPI document',
    responses: { 200: z.unknown() },
  }),
};
