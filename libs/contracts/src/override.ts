import { z } from 'zod';
import { callerName } from './caller-text.js';
import { paragraphs } from './descriptions.js';
import { limits } from './limits.js';
import { pageOf, paging } from './paging.js';
import { queueLimits, queueParams } from './queue.js';
import { noMembers, route } from './route.js';
import { limitKey, queueName, wholeNumber } from './scalars.js';
import { seenKeyLimits, seenKeyPause } from './seen-state.js';
import { timestampIn, timestampOut } from './time.js';

/** Who paused or limited a key, why, and for how long. */
export const overrideTerms = z.object({
  reason: z.string().nullable(),
  setBy: z.string().describe('Who set it, such as `operator:ann` or `key:3`.'),
  setByName: callerName,
  since: timestampOut,
  until: timestampOut
    .nullable()
    .describe('When it ends by itself. Null if it lasts until somebody removes it.'),
});
export type OverrideTerms = z.infer<typeof overrideTerms>;

const { maxInProgress, rate } = queueLimits.shape;

/** The pause and the own limits of one `limitKey` in one queue (L10, L11). */
export const keyOverride = z.object({
  queue: queueName,
  limitKey: z.string(),
  pause: overrideTerms.nullable().describe('Null unless the key is paused.'),
  limits: z
    .object({
      maxInProgress: z.int().optional(),
      rate: z.object({ tasks: z.int(), perMs: z.int(), burst: z.int() }).optional(),
      ...overrideTerms.shape,
    })
    .nullable()
    .describe('The own limits of the key. Null if only the `perKey` limits of the queue apply.'),
});
export type KeyOverride = z.infer<typeof keyOverride>;

/** What every request to change a key has. */
export const limitKeyRequest = z.strictObject({
  limitKey: limitKey.meta({ description: 'The `limitKey` of the tasks, such as a customer id.' }),
  reason: z.string().max(limits.reasonCharacters).optional().describe('Why you make the change.'),
});
export type LimitKeyRequest = z.output<typeof limitKeyRequest>;

export const keyResumeRequest = limitKeyRequest.extend({ seen: seenKeyPause });
export type KeyResumeRequest = z.output<typeof keyResumeRequest>;

export const keyLimitsRemoval = limitKeyRequest.extend({ seen: seenKeyLimits });
export type KeyLimitsRemoval = z.output<typeof keyLimitsRemoval>;

const ending = {
  until: timestampIn.nullable().optional().describe('When it ends by itself. By default, it has no end.'),
  forMs: wholeNumber(0, limits.delayMs)
    .optional()
    .describe('How long it lasts, by the clock of the database. Send either `forMs` or `until`.'),
};

const hasOneEnd = ({ until, forMs }: { until?: number | null | undefined; forMs?: number | undefined }) =>
  (until ?? null) === null || forMs === undefined;
const twoEnds = { path: ['forMs'], message: 'Send either "forMs" or "until", not both.' };

/** A request to pause a key. */
export const keyPauseRequest = z
  .strictObject({
    ...limitKeyRequest.shape,
    ...ending,
    shorten: z
      .boolean()
      .optional()
      .describe('With true, this pause also replaces a present pause that would end later.'),
    seen: seenKeyPause,
  })
  .refine(hasOneEnd, twoEnds);
export type KeyPauseRequest = z.output<typeof keyPauseRequest>;

/** A request to give a key its own limits. */
export const keyLimitsRequest = z
  .strictObject({ ...limitKeyRequest.shape, maxInProgress, rate, ...ending, seen: seenKeyLimits })
  .refine(hasOneEnd, twoEnds)
  .refine((given) => given.maxInProgress !== undefined || given.rate !== undefined, {
    path: ['maxInProgress'],
    message: 'Send "maxInProgress", "rate" or both. To stop the key, pause it.',
  });
export type KeyLimitsRequest = z.output<typeof keyLimitsRequest>;

export const overrideQuery = z.strictObject({
  queue: queueName.optional().describe('Only the overrides of this queue.'),
  limitKey: limitKey.meta({ description: 'Only the overrides of this key.' }).optional(),
  ...paging,
});
export type OverrideQuery = z.output<typeof overrideQuery>;

const ofKey = { params: queueParams, query: noMembers, responses: { 200: keyOverride } } as const;

/** The routes of overrides. A key can be any text, so requests have it in their bodies. */
export const overrideRoutes = {
  pauseLimitKey: route('POST', '/v1/queues/:queue/overrides/pause', {
    ...ofKey,
    permission: ['operate'],
    action: 'limit-key.pause',
    summary: 'Pause one limit key of a queue',
    description: paragraphs(
      'From the response on, workers get no task with this `limitKey`, including tasks that are enqueued later. Running tasks go on.',
      'If the key already has a pause that ends later, that pause stays, unless you send `shorten: true`.',
      'The key’s tasks still expire. A task that you move to another queue is subject to the overrides of that queue. An override does not change the `version` of its queue.',
    ),
    body: keyPauseRequest,
  }),
  resumeLimitKey: route('POST', '/v1/queues/:queue/overrides/resume', {
    ...ofKey,
    permission: ['operate'],
    action: 'limit-key.resume',
    summary: 'Resume a limit key, which keeps its own limits',
    body: keyResumeRequest,
  }),
  setKeyLimits: route('POST', '/v1/queues/:queue/overrides/set-limits', {
    ...ofKey,
    permission: ['operate', 'admin'],
    action: 'limit-key.set-limits',
    summary: 'Give one limit key of a queue its own limits',
    description: paragraphs(
      'The request replaces the own limits that the key had. Where it leaves out `maxInProgress` or `rate`, that limit of `perKey` applies. The limits of the whole queue always apply.',
      'Limits that allow more than `perKey` need the permission `admin`. A rate allows more if it is faster in the long run, or lets more tasks start within one `perMs` of `perKey`. The own limits stay as they are when you change `perKey`.',
    ),
    body: keyLimitsRequest,
  }),
  removeKeyLimits: route('POST', '/v1/queues/:queue/overrides/remove-limits', {
    ...ofKey,
    permission: ['operate', 'admin'],
    action: 'limit-key.remove-limits',
    summary: 'Remove the own limits of a limit key, which keeps its pause',
    body: keyLimitsRemoval,
  }),
  listOverrides: route('GET', '/v1/overrides', {
    permission: ['read'],
    summary: 'List the limit keys that are paused or have their own limits',
    query: overrideQuery,
    responses: { 200: pageOf(keyOverride) },
  }),
};
