import { z } from 'zod';
import { paragraphs } from './descriptions.js';
import { limits } from './limits.js';
import { pageOf } from './paging.js';
import { queuePush, queuePushRequest } from './push.js';
import { listQuery, noMembers, route } from './route.js';
import { orDefault, orUnset, queueName, wholeNumber } from './scalars.js';
import { patchShapeOf } from './schema-members.js';
import { seenBreaker, seenPause } from './seen-state.js';
import { keepaliveTimeoutMs, timestampOut, ttlMs } from './time.js';

/** The delays between the attempts of a task. Every part has a default. */
export const backoff = z
  .strictObject({
    type: orDefault(z.enum(['fixed', 'exponential']), 'exponential').describe(
      'With `fixed`, every retry waits `initialMs`. With `exponential`, the delay grows after each failed attempt.',
    ),
    initialMs: orDefault(wholeNumber(0, limits.backoffInitialMs), 1_000).describe(
      'The delay before the first retry.',
    ),
    factor: orDefault(z.number().min(1).max(limits.backoffFactor), 2).describe(
      'With `exponential`, each delay is this many times as long as the previous delay.',
    ),
    maxMs: orUnset(wholeNumber(0, limits.backoffMaxMs)).describe(
      'The longest delay. The default is one hour, or `initialMs` if that is longer.',
    ),
    jitter: orDefault(z.number().min(0).max(1), 0).describe(
      'The share of each delay that is random. With 0.5, a delay of 10 s becomes a delay between 5 s and 10 s.',
    ),
  })
  .transform((given) => ({ ...given, maxMs: given.maxMs ?? Math.max(3_600_000, given.initialMs) }))
  .refine((given) => given.maxMs >= given.initialMs, {
    path: ['maxMs'],
    message: '"maxMs" must be at least "initialMs".',
  });
export type Backoff = z.output<typeof backoff>;

const deadLetter = z
  .strictObject({
    mode: z
      .enum(['retain', 'forward', 'discard'])
      .default('retain')
      .describe(
        'What happens to a dead task. `retain` keeps it in the dead letter queue, `forward` enqueues it into another queue, and `discard` deletes it.',
      ),
    queue: queueName
      .optional()
      .describe(
        'The queue that receives the dead tasks. Set it only with the mode `forward`, which requires it.',
      ),
  })
  .refine((policy) => policy.mode !== 'forward' || policy.queue !== undefined, {
    path: ['queue'],
    message: 'Forwarding needs "queue": the queue that receives dead tasks.',
  })
  .refine((policy) => policy.mode === 'forward' || policy.queue === undefined, {
    path: ['queue'],
    message: 'You can set "queue" only with the mode "forward".',
  });

export const defaultDeadMs = 30 * 86_400_000;

const retentionMs = wholeNumber(0, limits.retentionMs);

/** How long a queue keeps the tasks that have ended. */
export type Retention = {
  completedMs: number;
  deadMs: number;
  /** Present only if it is true. */
  keepDead?: boolean | undefined;
  cancelledMs?: number | undefined;
};

const retention = z
  .strictObject({
    completedMs: retentionMs
      .default(86_400_000)
      .describe('How long Spool keeps a completed task. With 0, Spool does not keep completed tasks.'),
    deadMs: retentionMs
      .optional()
      .describe(
        'How long Spool keeps a restarted or forwarded task, and without `keepDead` also a dead task. The default is 30 days. With 0, Spool does not keep these tasks. A dead task that holds its thread always stays.',
      ),
    keepDead: z
      .boolean()
      .optional()
      .describe(
        'With true, a dead task stays until somebody restarts or deletes it. The default is true, unless you set `deadMs`. While it stays true, Spool refuses a new `deadMs`, except in a patch without `completedMs`.',
      ),
    cancelledMs: retentionMs
      .optional()
      .describe('How long Spool keeps a cancelled task. The default is `deadMs`.'),
  })
  .transform(({ completedMs, deadMs, keepDead = deadMs === undefined, ...others }): Retention => ({
    completedMs,
    deadMs: deadMs ?? defaultDeadMs,
    ...(keepDead && { keepDead }),
    ...others,
  }));

/** How long a queue keeps a dead task that holds no thread. */
export const deadRetentionMsOf = ({ keepDead, deadMs }: Retention): number =>
  keepDead === true ? Infinity : deadMs;

const limit = z.strictObject({
  maxInProgress: wholeNumber(1, limits.maxInProgress)
    .optional()
    .describe('The largest number of tasks that may run at once, counted over all workers.'),
  rate: z
    .strictObject({
      tasks: wholeNumber(1, limits.rateTasks).describe(
        'How many tasks may start in each period of `perMs`. Spool spreads the starts evenly.',
      ),
      perMs: wholeNumber(1, limits.ratePerMs).describe('The length of the period of the rate.'),
      burst: wholeNumber(0, limits.rateTasks)
        .default(0)
        .describe('How many tasks may start at once after a quiet time.'),
    })
    .optional()
    .describe('Limits how many tasks may start in a period. Retries count too.'),
});

/** How many tasks of a queue run at once (L1), how fast they start (L2), both for each `limitKey` (L3), and its size (L8). */
export const queueLimits = z.strictObject({
  ...limit.shape,
  maxLive: wholeNumber(1, limits.maxLive)
    .optional()
    .describe(
      'While the queue has this many ENQUEUED and IN_PROGRESS tasks, Spool refuses new tasks with `queue_full`.',
    ),
  perKey: limit
    .optional()
    .describe(
      'Limits that apply to each `limitKey` separately. The object takes `maxInProgress` and `rate`, as `limits` does.',
    ),
});
export type QueueLimits = z.output<typeof queueLimits>;

const ratioRule =
  '"failureRatio" must be above 0 and at most 1. For example, 0.5 means half of the attempts.';

/** Stops a queue while too many attempts fail, and probes until one completes (B1 to B6). Every part has a default. */
export const queueBreaker = z.strictObject({
  minAttempts: wholeNumber(1, limits.breakerAttempts)
    .default(20)
    .describe('The breaker opens only if at least this many attempts ended within `windowMs`.'),
  failureRatio: z
    .number()
    .gt(0, ratioRule)
    .max(1, ratioRule)
    .default(0.5)
    .describe(
      'The breaker opens if at least this share of the attempts within `windowMs` failed. 0.5 means half of the attempts.',
    ),
  windowMs: wholeNumber(1, limits.breakerMs)
    .default(10_000)
    .describe('How far back the breaker counts attempts.'),
  probeEveryMs: wholeNumber(1, limits.breakerMs)
    .default(5_000)
    .describe(
      'While the breaker is open, Spool hands out one trial task at this interval. The breaker closes when such a task completes.',
    ),
  rampMs: wholeNumber(0, limits.breakerMs)
    .default(0)
    .describe('How long the queue takes to return to full speed after the breaker closes.'),
  refundAttempts: z
    .boolean()
    .default(true)
    .describe(
      'With true, a task gets an extra attempt for each failure that opens the breaker or happens while the breaker is open.',
    ),
  errorTypes: z
    .array(z.string().min(1).max(limits.errorTypeCharacters))
    .max(limits.breakerErrorTypes)
    .default([])
    .describe('The error types that the breaker counts as failures. With an empty list, every error counts.'),
});
export type QueueBreaker = z.output<typeof queueBreaker>;

/** The state of a queue's breaker. */
export const breakerStatus = z.object({
  state: z.enum(['closed', 'open']),
  since: timestampOut
    .nullable()
    .describe('When the breaker last opened or closed. Null if it has never been open.'),
  reason: z.string().nullable().describe('Why the breaker is open.'),
  nextProbeAt: timestampOut.nullable().describe('When the open breaker lets the next trial task through.'),
  rampUntil: timestampOut
    .nullable()
    .describe('When the queue is back at full speed. Set only for `rampMs` after the breaker has closed.'),
});
export type BreakerStatus = z.infer<typeof breakerStatus>;

/** A queue's configuration. Every setting has a default. docs/contributing/recipes.md says how to add one. */
export const queueConfiguration = z.strictObject({
  maxAttempts: wholeNumber(1, limits.attempts)
    .default(5)
    .describe(
      'How many attempts a task gets, including the first. A change applies only to tasks that are enqueued afterwards.',
    ),
  backoff: backoff.prefault({}).describe('The delays between the attempts of a task.'),
  keepaliveTimeoutMs: keepaliveTimeoutMs
    .default(30_000)
    .describe(
      'How long a lease lasts without a keepalive. When a lease expires, the attempt counts as failed.',
    ),
  maxRunMs: z
    .union([z.literal(0), wholeNumber(1_000, limits.maxRunMs)])
    .default(0)
    .describe('The longest time that one attempt may run, even with keepalives. 0 means no limit.'),
  deadLetter: deadLetter.prefault({}).describe('What happens to dead tasks.'),
  retention: retention.prefault({}).describe('How long Spool keeps tasks that have ended.'),
  dedupWindowMs: wholeNumber(0, limits.dedupWindowMs)
    .default(600_000)
    .describe('How long Spool remembers the `dedupKey` of a task. 0 turns deduplication off.'),
  ordering: z
    .enum(['scheduled', 'fair'])
    .default('scheduled')
    .describe(
      'The order among ready tasks with the same priority and `limitKey`. Different keys always take turns. With `scheduled`, the task that has been due longest runs first. With `fair`, a thread goes to the back of the line after each of its tasks.',
    ),
  retryOrder: z
    .enum(['compete', 'block'])
    .default('compete')
    .describe(
      'With `compete`, later tasks of a thread may run while a failed task waits for its retry. With `block`, the later tasks wait for the retry.',
    ),
  onDeath: z
    .enum(['advance', 'hold'])
    .default('advance')
    .describe(
      'What happens to a thread when one of its tasks dies. With `advance`, the next task runs. With `hold`, the thread stops until an operator decides.',
    ),
  ttlMs: ttlMs
    .nullable()
    .default(null)
    .describe(
      'A new task expires this long after it is first due, unless the task has its own expiry. With null, such tasks never expire.',
    ),
  onExpiry: z
    .enum(['die', 'cancel'])
    .default('die')
    .describe(
      'What happens to a task that expires. With `die`, it becomes a dead task. With `cancel`, Spool cancels it.',
    ),
  limits: queueLimits
    .prefault({})
    .describe('How many tasks may run at once, how fast they may start, and how many the queue may hold.'),
  breaker: queueBreaker
    .nullable()
    .default(null)
    .describe(
      'A circuit breaker, which stops the queue while too many attempts fail. `{}` turns it on with its defaults.',
    ),
  inheritPriority: z
    .boolean()
    .default(false)
    .describe(
      'With true, the next task of a thread is as urgent as the most urgent task that the thread has in this queue.',
    ),
  lookahead: wholeNumber(0, limits.lookahead)
    .default(0)
    .describe(
      'How many further tasks of a thread a worker may reserve with one dequeue. This speeds up busy threads. 0 turns it off.',
    ),
  push: queuePushRequest
    .nullable()
    .default(null)
    .describe('Makes Spool send the tasks of the queue to your HTTP endpoint.'),
  threadScope: z
    .enum(['installation', 'queue'])
    .default('installation')
    .describe(
      'With `installation`, a thread id means the same thread in every queue that has this value. With `queue`, the queue has its own threads.',
    ),
  description: z
    .string()
    .max(limits.descriptionCharacters)
    .default('')
    .describe(
      `A note about the queue, which the console shows. Max ${limits.descriptionCharacters} characters.`,
    ),
});
export type QueueConfiguration = z.output<typeof queueConfiguration>;

/** Settings as a request. It leaves out `deadMs` and `keepDead` if both have their defaults, which depend on each other. */
export const withShortRetention = <Settings extends { readonly retention: Retention }>(
  settings: Settings,
): Omit<Settings, 'retention'> & { retention: Partial<Retention> } => {
  const { deadMs, keepDead, ...others } = settings.retention;
  return keepDead === true && deadMs === defaultDeadMs ? { ...settings, retention: others } : settings;
};

/** A partial configuration. It is merged with the current one (RFC 7396), and the result is validated as a whole. */
export const queuePatch = z
  .strictObject({
    ...patchShapeOf(queueConfiguration.shape),
    // Null removes every limit.
    limits: z.record(z.string(), z.unknown()).nullable(),
  })
  .partial();
export type QueuePatch = z.output<typeof queuePatch>;

/** The counts of a queue's tasks; `ready` to `waiting` are the phases of ENQUEUED tasks. */
export const queueCounts = z.object({
  ready: z.int(),
  scheduled: z.int(),
  backoff: z.int(),
  waiting: z.int(),
  inProgress: z.int(),
  dead: z.int(),
  completed: z.int(),
});
export type QueueCounts = z.infer<typeof queueCounts>;

/** A queue: its configuration, whether it is paused, and its counts. */
export const queue = z.object({
  name: queueName,
  ...queueConfiguration.shape,
  retention: retention.in.required({ deadMs: true }).prefault({ deadMs: defaultDeadMs }),
  push: queuePush.nullable().default(null),
  paused: z.boolean(),
  pauseReason: z.string().nullable(),
  pausedAt: timestampOut.nullable(),
  breakerStatus: breakerStatus.optional(),
  version: z.int(),
  createdAt: timestampOut,
  updatedAt: timestampOut,
  counts: queueCounts,
  oldestReadyAt: timestampOut.nullable(),
  countedAt: timestampOut,
});
export type Queue = z.output<typeof queue>;

/** The use of a queue's limits (L7). */
export const limitUsage = z.object({
  inProgress: z.int(),
  rateFreeAt: timestampOut
    .nullable()
    .describe('When the rate limit allows the next task to start. Null if a task may start now.'),
  busiestKeys: z.array(z.object({ limitKey: z.string(), inProgress: z.int() })),
});
export type LimitUsage = z.infer<typeof limitUsage>;

/**
 * A queue, and the types of its ready tasks that no worker asks for: workers were seen in the last minutes, and each of
 * them dequeues by `types` without this one. Counted among the first ready tasks.
 */
export const queueDetail = z.object({
  ...queue.shape,
  unhandledTypes: z.array(z.object({ type: z.string().nullable(), ready: z.int() })),
  limitUsage: limitUsage.optional(),
});
export type QueueDetail = z.output<typeof queueDetail>;
export type UnhandledType = QueueDetail['unhandledTypes'][number];

/** The limit keys with the most ENQUEUED tasks in a queue, largest first. */
export const queueBacklog = z.object({
  keys: z.array(z.object({ limitKey: z.string(), enqueued: z.int() })).max(limits.namedInUse),
  enqueued: z.int().describe('The ENQUEUED tasks that the counts cover, with or without a key.'),
  estimated: z
    .boolean()
    .describe('Whether the queue has more than 500,000 tasks, so that the counts are lower bounds.'),
});
export type QueueBacklog = z.infer<typeof queueBacklog>;

/** The names of the caller's queues, in alphabetical order. */
export const queueNameList = z.object({
  items: z.array(queue.pick({ name: true, threadScope: true })),
  dead: z.int().describe('The number of dead tasks in all of these queues.'),
});
export type QueueNameList = z.output<typeof queueNameList>;

/** The sums of the counts of the caller's queues. */
export const queueTotals = z.object({
  counts: queueCounts,
  estimatedCounts: z
    .array(z.enum(['ready', 'scheduled', 'backoff']))
    .describe(
      'The counts that rest on a sample, because a queue has thousands of tasks that are not due. An estimate of `ready` is a lower bound.',
    ),
  oldest: queue
    .pick({ name: true, paused: true, oldestReadyAt: true })
    .nullable()
    .describe('The queue of the ready task that has waited longest. Null if no task is ready.'),
  troubled: z
    .array(queue.pick({ name: true, paused: true, counts: true }))
    .describe('The queues that are paused, or have dead tasks or tasks in backoff.'),
  countedAt: timestampOut,
});
export type QueueTotals = z.output<typeof queueTotals>;

const givenReason = z.string().max(limits.reasonCharacters).optional();

/** A request to pause a queue, or to open or close its breaker. */
export const pauseRequest = z.strictObject({ reason: givenReason, seen: seenPause }).default({});

/** A request to resume a queue or a schedule. */
export const resumeRequest = z.strictObject({ seen: seenPause }).default({});

/** A request to open or close a breaker. */
export const breakerRequest = z.strictObject({ reason: givenReason, seen: seenBreaker }).default({});

/** The path parameters of a queue's routes. */
export const queueParams = z.object({ queue: queueName });

/** The routes of queues. */
export const queueRoutes = {
  putQueue: route('PUT', '/v1/queues/:queue', {
    permission: ['admin'],
    action: 'queue.put',
    summary: 'Create a queue, or replace its configuration',
    description: paragraphs(
      'A paused queue stays paused, and the overrides of its limit keys stay, also after a `PATCH`.',
      'Spool refuses a `deadLetter` that forwards to the same queue, to a missing queue, or in a cycle. A task is forwarded in the same transaction as its death. If somebody removes the target queue directly in the database, dead tasks stay in their own dead letter queue.',
      'Changing the settings does not open or close a breaker. If you remove a breaker and add it again, it starts closed.',
      'After a change of `threadScope`, the holds on the queue’s own threads end, and a dead task that you restart joins a thread by the new scope. A filter by thread id and the history of a thread still find the tasks that ended before the change.',
      'A change of `inheritPriority` applies only to heads that become eligible afterwards. If a change of `onDeath` or `onExpiry` means that an expired task no longer has to wait for its turn, the task dies or is cancelled within a minute.',
    ),
    params: queueParams,
    query: noMembers,
    body: queueConfiguration.prefault({}),
    isVersioned: true,
    responses: { 200: queue, 201: queue },
  }),
  patchQueue: route('PATCH', '/v1/queues/:queue', {
    permission: ['admin'],
    action: 'queue.patch',
    summary: 'Change some settings of a queue',
    params: queueParams,
    query: noMembers,
    body: queuePatch,
    isVersioned: true,
    responses: { 200: queue },
  }),
  listQueues: route('GET', '/v1/queues', {
    permission: ['read'],
    summary: 'List queues with their task counts',
    query: listQuery,
    responses: { 200: pageOf(queue) },
  }),
  listQueueNames: route('GET', '/v1/queue-names', {
    permission: ['read'],
    summary: 'List the names of all queues',
    description:
      'The response has every queue that the caller may read, and is not paged. Spool reads no tasks for it.',
    query: noMembers,
    responses: { 200: queueNameList },
  }),
  getQueueTotals: route('GET', '/v1/queue-totals', {
    permission: ['read'],
    summary: 'Get the sums of the task counts of all queues',
    description:
      'The sums cover every queue that the caller may read. They are as old as the list of problems.',
    query: noMembers,
    responses: { 200: queueTotals },
  }),
  getQueue: route('GET', '/v1/queues/:queue', {
    permission: ['read'],
    summary: 'Get a queue with its task counts, and the task types that no worker asks for',
    description: paragraphs(
      'The `counts` are at most 5 seconds old, and `countedAt` says when Spool counted. The tasks of a paused queue are counted as `ready`, `waiting` and so on, as if the queue were not paused.',
      '`limitUsage` shows the use of the limits, and the limit keys with the most running tasks.',
    ),
    params: queueParams,
    query: noMembers,
    isVersioned: true,
    responses: { 200: queueDetail },
  }),
  getQueueBacklog: route('GET', '/v1/queues/:queue/backlog', {
    permission: ['read'],
    summary: 'Get the limit keys with the most enqueued tasks',
    description: paragraphs(
      'Above 5,000 live and dead tasks, callers share the counts like those of `GET /v1/limit-keys`.',
    ),
    params: queueParams,
    query: noMembers,
    responses: { 200: queueBacklog },
  }),
  pauseQueue: route('POST', '/v1/queues/:queue/pause', {
    permission: ['operate'],
    action: 'queue.pause',
    summary: 'Pause a queue',
    params: queueParams,
    query: noMembers,
    body: pauseRequest,
    responses: { 200: queue },
  }),
  resumeQueue: route('POST', '/v1/queues/:queue/resume', {
    permission: ['operate'],
    action: 'queue.resume',
    summary: 'Resume a queue',
    params: queueParams,
    query: noMembers,
    body: resumeRequest,
    responses: { 200: queue },
  }),
  openBreaker: route('POST', '/v1/queues/:queue/breaker/open', {
    permission: ['operate'],
    action: 'queue.open-breaker',
    summary: 'Open the circuit breaker of a queue',
    params: queueParams,
    query: noMembers,
    body: breakerRequest,
    responses: { 200: queue },
  }),
  closeBreaker: route('POST', '/v1/queues/:queue/breaker/close', {
    permission: ['operate'],
    action: 'queue.close-breaker',
    summary: 'Close the circuit breaker of a queue',
    params: queueParams,
    query: noMembers,
    body: breakerRequest,
    responses: { 200: queue },
  }),
  deleteQueue: route('DELETE', '/v1/queues/:queue', {
    permission: ['admin'],
    action: 'queue.delete',
    summary: 'Delete an empty queue',
    description: paragraphs(
      'You can delete a queue only if it has no live or dead tasks, no other queue forwards dead tasks to it, and no schedule enqueues into it. No open join may have its batch or its final task in the queue.',
      'Spool also deletes the queue’s completed and cancelled tasks, its overrides, and the holds on its own threads. In the background, it removes the errors of its tasks from the places that quote them.',
    ),
    params: queueParams,
    query: noMembers,
    responses: { 204: null },
  }),
};
