import { z } from 'zod';
import { limits } from './limits.js';
import { pageOf } from './paging.js';
import { queuePush, queuePushRequest } from './push.js';
import { listQuery, noMembers, route } from './route.js';
import { orDefault, orUnset, queueName, wholeNumber } from './scalars.js';
import { keepaliveTimeoutMs, timestampOut, ttlMs } from './time.js';

/** The delays between the attempts of a task. Every part has a default. */
export const backoff = z
  .strictObject({
    type: orDefault(z.enum(['fixed', 'exponential']), 'exponential'),
    initialMs: orDefault(wholeNumber(0, limits.backoffInitialMs), 1_000),
    factor: orDefault(z.number().min(1).max(limits.backoffFactor), 2),
    maxMs: orUnset(wholeNumber(0, limits.backoffMaxMs)),
    jitter: orDefault(z.number().min(0).max(1), 0),
  })
  .transform((given) => ({ ...given, maxMs: given.maxMs ?? Math.max(3_600_000, given.initialMs) }))
  .refine((given) => given.maxMs >= given.initialMs, {
    path: ['maxMs'],
    message: '"maxMs" is at least "initialMs".',
  });
export type Backoff = z.output<typeof backoff>;

const deadLetter = z
  .strictObject({
    mode: z.enum(['retain', 'forward', 'discard']).default('retain'),
    queue: queueName.optional(),
  })
  .refine((policy) => policy.mode !== 'forward' || policy.queue !== undefined, {
    path: ['queue'],
    message: 'Forwarding needs "queue": the queue that receives dead tasks.',
  })
  .refine((policy) => policy.mode === 'forward' || policy.queue === undefined, {
    path: ['queue'],
    message: '"queue" goes with the mode "forward" only.',
  });

const retention = z.strictObject({
  completedMs: wholeNumber(0, limits.retentionMs).default(86_400_000),
  deadMs: wholeNumber(0, limits.retentionMs).default(30 * 86_400_000),
  cancelledMs: wholeNumber(0, limits.retentionMs)
    .optional()
    .meta({ description: 'Without it, cancelled tasks are kept as long as dead ones.' }),
});

const limit = z.strictObject({
  maxInProgress: wholeNumber(1, limits.maxInProgress).optional(),
  rate: z
    .strictObject({
      tasks: wholeNumber(1, limits.rateTasks),
      perMs: wholeNumber(1, limits.ratePerMs),
      burst: wholeNumber(0, limits.rateTasks).default(0),
    })
    .optional(),
});

/** How many tasks of a queue run at once (L1), how fast they start (L2), and both for each `limitKey` (L3). */
export const queueLimits = z.strictObject({ ...limit.shape, perKey: limit.optional() });
export type QueueLimits = z.output<typeof queueLimits>;

const ratioRule = 'A failureRatio is above 0 and at most 1: 0.5 is half of the attempts.';

/** Stops a queue while too many attempts fail, and probes until one completes (B1 to B6). Every part has a default. */
export const queueBreaker = z.strictObject({
  minAttempts: wholeNumber(1, limits.breakerAttempts).default(20),
  failureRatio: z.number().gt(0, ratioRule).max(1, ratioRule).default(0.5),
  windowMs: wholeNumber(1, limits.breakerMs).default(10_000),
  probeEveryMs: wholeNumber(1, limits.breakerMs).default(5_000),
  rampMs: wholeNumber(0, limits.breakerMs).default(0),
  refundAttempts: z.boolean().default(true),
  errorTypes: z
    .array(z.string().min(1).max(limits.errorTypeCharacters))
    .max(limits.breakerErrorTypes)
    .default([])
    .meta({ description: 'The error types that count as failures; empty for all.' }),
});
export type QueueBreaker = z.output<typeof queueBreaker>;

/** The state of a queue's breaker. */
export const breakerStatus = z.object({
  state: z.enum(['closed', 'open']),
  since: timestampOut.nullable().meta({ description: 'Null if it has never been open.' }),
  reason: z.string().nullable().meta({ description: 'Why it is open.' }),
  nextProbeAt: timestampOut.nullable().meta({ description: 'From when an open breaker allows a probe.' }),
  rampUntil: timestampOut.nullable().meta({ description: 'Set during the ramp after it has closed.' }),
});
export type BreakerStatus = z.infer<typeof breakerStatus>;

/** A queue's configuration. Every setting has a default. */
export const queueConfiguration = z.strictObject({
  maxAttempts: wholeNumber(1, limits.attempts).default(5),
  backoff: backoff.prefault({}),
  keepaliveTimeoutMs: keepaliveTimeoutMs.default(30_000),
  maxRunMs: z.union([z.literal(0), wholeNumber(1_000, limits.maxRunMs)]).default(0),
  deadLetter: deadLetter.prefault({}),
  retention: retention.prefault({}),
  dedupWindowMs: wholeNumber(0, limits.dedupWindowMs).default(600_000),
  ordering: z.enum(['scheduled', 'fair']).default('scheduled'),
  retryOrder: z.enum(['compete', 'block']).default('compete'),
  onDeath: z.enum(['advance', 'hold']).default('advance'),
  ttlMs: ttlMs
    .nullable()
    .default(null)
    .meta({ description: 'The time to live of new tasks that have no expiry of their own (E1).' }),
  onExpiry: z.enum(['die', 'cancel']).default('die'),
  limits: queueLimits.prefault({}),
  breaker: queueBreaker.nullable().default(null),
  inheritPriority: z.boolean().default(false),
  lookahead: wholeNumber(0, limits.lookahead)
    .default(0)
    .meta({ description: 'The max number of members that a lease reserves behind its task (A2).' }),
  push: queuePushRequest.nullable().default(null),
  threadScope: z.enum(['installation', 'queue']).default('installation'),
  description: z.string().max(limits.descriptionCharacters).default(''),
});
export type QueueConfiguration = z.output<typeof queueConfiguration>;

/** A partial configuration. It is merged with the current one (RFC 7396), and the result is validated as a whole. */
export const queuePatch = z
  .strictObject({
    maxAttempts: z.unknown(),
    backoff: z.record(z.string(), z.unknown()).optional(),
    keepaliveTimeoutMs: z.unknown(),
    maxRunMs: z.unknown(),
    deadLetter: z.record(z.string(), z.unknown()).optional(),
    retention: z.record(z.string(), z.unknown()).optional(),
    dedupWindowMs: z.unknown(),
    ordering: z.unknown(),
    retryOrder: z.unknown(),
    onDeath: z.unknown(),
    ttlMs: z.unknown(),
    onExpiry: z.unknown(),
    limits: z.record(z.string(), z.unknown()).nullable().optional(),
    breaker: z.record(z.string(), z.unknown()).nullable().optional(),
    inheritPriority: z.unknown(),
    lookahead: z.unknown(),
    push: z.record(z.string(), z.unknown()).nullable().optional(),
    threadScope: z.unknown(),
    description: z.unknown(),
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
    .meta({ description: 'When the rate allows the next task; null if it does now.' }),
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

/** A request to pause a queue, or to open or close its breaker. */
export const pauseRequest = z
  .strictObject({ reason: z.string().max(limits.reasonCharacters).optional() })
  .default({});

/** The path parameters of a queue's routes. */
export const queueParams = z.object({ queue: queueName });

/** The routes of queues. */
export const queueRoutes = {
  putQueue: route('PUT', '/v1/queues/:queue', {
    permission: ['admin'],
    action: 'queue.put',
    summary: 'Create a queue, or replace its configuration',
    params: queueParams,
    query: noMembers,
    body: queueConfiguration.prefault({}),
    isVersioned: true,
    responses: { 200: queue, 201: queue },
  }),
  patchQueue: route('PATCH', '/v1/queues/:queue', {
    permission: ['admin'],
    action: 'queue.patch',
    summary: 'Change a part of a queue’s configuration',
    params: queueParams,
    query: noMembers,
    body: queuePatch,
    isVersioned: true,
    responses: { 200: queue },
  }),
  listQueues: route('GET', '/v1/queues', {
    permission: ['read'],
    summary: 'List queues with their counts',
    query: listQuery,
    responses: { 200: pageOf(queue) },
  }),
  getQueue: route('GET', '/v1/queues/:queue', {
    permission: ['read'],
    summary: 'A queue with its counts, and the types that no worker asks for',
    params: queueParams,
    query: noMembers,
    isVersioned: true,
    responses: { 200: queueDetail },
  }),
  pauseQueue: route('POST', '/v1/queues/:queue/pause', {
    permission: ['operate'],
    action: 'queue.pause',
    summary: 'Pause a queue (R14)',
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
    body: noMembers.default({}),
    responses: { 200: queue },
  }),
  openBreaker: route('POST', '/v1/queues/:queue/breaker/open', {
    permission: ['operate'],
    action: 'queue.open-breaker',
    summary: 'Open the breaker of a queue (B6)',
    params: queueParams,
    query: noMembers,
    body: pauseRequest,
    responses: { 200: queue },
  }),
  closeBreaker: route('POST', '/v1/queues/:queue/breaker/close', {
    permission: ['operate'],
    action: 'queue.close-breaker',
    summary: 'Close the breaker of a queue (B6)',
    params: queueParams,
    query: noMembers,
    body: pauseRequest,
    responses: { 200: queue },
  }),
  deleteQueue: route('DELETE', '/v1/queues/:queue', {
    permission: ['admin'],
    action: 'queue.delete',
    summary: 'Delete an empty queue',
    params: queueParams,
    query: noMembers,
    responses: { 204: null },
  }),
};
