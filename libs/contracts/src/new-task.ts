import { z } from 'zod';
import { jsonText } from './json.js';
import { limits } from './limits.js';
import { backoff } from './queue.js';
import {
  dedupKey,
  defaultPriority,
  joinName,
  limitKey,
  orDefault,
  orUnset,
  priority,
  queueName,
  tags,
  taskId,
  taskType,
  threadId,
  traceparent,
  wholeNumber,
} from './scalars.js';
import { task } from './task.js';
import { delayMs, timestampIn, ttlMs } from './time.js';

/** What a producer or a schedule may give a task, besides its payload, type, thread and time. */
export const givenAttributes = {
  priority: orUnset(priority).describe(
    `How urgent the task is, from 0 (most urgent) to ${limits.leastUrgentPriority}. The default is ${defaultPriority}. A priority does not change the order within a thread.`,
  ),
  limitKey: limitKey
    .nullable()
    .optional()
    .describe(
      `The customer that the task belongs to. Workers get the ready tasks of different keys in turn. Tasks with the same key share the \`limits.perKey\` of their queue. Max ${limits.limitKeyBytes} bytes.`,
    ),
  tags: orUnset(tags).describe(
    `Up to ${limits.tags} labels by which you can find the task. A tag has max ${limits.tagBytes} bytes.`,
  ),
  maxAttempts: orUnset(wholeNumber(1, limits.attempts)).describe(
    'How many attempts this task gets, including the first. The default is the `maxAttempts` of the queue.',
  ),
  backoff: orUnset(backoff).describe(
    'The delays between the attempts of this task. This object replaces the whole `backoff` of the queue, and has the same fields.',
  ),
  ttlMs: orUnset(ttlMs).describe(
    'The task expires this long after it is first due. The default is the `ttlMs` of the queue.',
  ),
};

/**
 * The comparison for a repeated `dedupKey`. With `task`, the payload, type and thread must equal those of the first
 * task, else the request is a `dedup_conflict`. With `key`, the key alone decides.
 */
export const dedupMatch = z.enum(['task', 'key']);

/**
 * The effect of a repeated `dedupKey` on its task: `keep` has none. While the task has not started, `replace` gives it
 * the new payload, and `debounce` the new time as well. After its start, both enqueue a new task that supersedes it.
 */
export const dedupMode = z.enum(['keep', 'replace', 'debounce']);
export type DedupMode = z.infer<typeof dedupMode>;

const isUnset = (member: string) => ({ properties: { [member]: { type: 'null' } } });

/** A rule for JSON Schema: if `member` is set, then `needed` must match `schema`. */
const needs = (member: string, needed: string, schema: object) => ({
  [member]: { anyOf: [isUnset(member), { properties: { [needed]: schema }, required: [needed] }] },
});

/** The identity of a row in an outbox. */
const outboxKey = z
  .string()
  .regex(
    new RegExp(`^[ -~]{1,${limits.labelCharacters}}$`),
    `"outboxKey" has 1 to ${limits.labelCharacters} printable ASCII characters.`,
  );

interface GivenTimes {
  readonly scheduledAt?: number | undefined;
  readonly delayMs?: number | undefined;
  readonly expiresAt?: number | undefined;
  readonly ttlMs?: number | undefined;
}

const timeRules = [
  z.refine<GivenTimes>((given) => given.scheduledAt === undefined || given.delayMs === undefined, {
    path: ['delayMs'],
    message: 'Send "scheduledAt" or "delayMs", not both.',
  }),
  z.refine<GivenTimes>((given) => given.expiresAt === undefined || given.ttlMs === undefined, {
    path: ['ttlMs'],
    message: 'Send "expiresAt" or "ttlMs", not both.',
  }),
];

const modeNeedsKey = z.refine<{
  readonly dedupMode?: string | undefined;
  readonly dedupKey?: string | undefined;
}>((given) => given.dedupMode === undefined || given.dedupKey !== undefined, {
  path: ['dedupKey'],
  message: '"dedupMode" needs a "dedupKey".',
});

/** The rules of the times, for JSON Schema. */
const dependentTimes = {
  scheduledAt: { anyOf: [isUnset('scheduledAt'), isUnset('delayMs')] },
  expiresAt: { anyOf: [isUnset('expiresAt'), isUnset('ttlMs')] },
};

/** A new task in a request. */
export const newTask = z
  .strictObject({
    payload: jsonText(limits.payloadBytes, 'payload').describe(
      `The data for the worker: any JSON value, including null. Max ${limits.payloadBytes / 1024} KiB as compact JSON.`,
    ),
    type: taskType
      .nullable()
      .optional()
      .describe(
        `The kind of work, such as \`send-invoice\`. A worker chooses its handler by the type. Max ${limits.labelCharacters} characters.`,
      ),
    threadId: threadId
      .nullable()
      .optional()
      .describe(
        `Tasks with the same thread id run one at a time. Leave it out for a task that may run at the same time as any other task. Max ${limits.threadIdBytes} bytes.`,
      ),
    scheduledAt: orUnset(timestampIn).describe(
      'The earliest time at which the task may run, in ISO 8601 with an offset. By default the task is due at once.',
    ),
    delayMs: orUnset(delayMs).describe(
      'How long after the enqueue the task becomes due. Send either `delayMs` or `scheduledAt`.',
    ),
    expiresAt: orUnset(timestampIn).describe(
      'Spool starts no attempt at or after this time. Send either `expiresAt` or `ttlMs`.',
    ),
    ...givenAttributes,
    dedupKey: orUnset(dedupKey).describe(
      `Prevents duplicates. If you enqueue the same key into the same queue again within the dedup window, Spool returns the first task. Max ${limits.labelCharacters} characters.`,
    ),
    dedupMatch: orUnset(dedupMatch).describe(
      'With `task`, the default, Spool refuses a repeated `dedupKey` that comes with a different payload, type or thread. With `key`, Spool compares only the key.',
    ),
    dedupMode: orUnset(dedupMode).describe(
      'What a repeated `dedupKey` does to a task that has not started. `keep`, the default, changes nothing. `replace` sets the new payload. `debounce` sets the new payload and the new time. If the task has started, both enqueue a new task. The older task is then cancelled instead of being retried, and a restart by filter leaves it out.',
    ),
    maxDelayMs: orUnset(delayMs).describe(
      'With the `dedupMode` `debounce`, the task is due at the latest this long after its first enqueue. By default, repeated enqueues can delay it without end.',
    ),
    dedupWindowMs: orUnset(wholeNumber(0, limits.dedupWindowMs)).describe(
      'How long Spool remembers the `dedupKey` of this task. The default is the `dedupWindowMs` of the queue.',
    ),
    outboxKey: orUnset(outboxKey).describe(
      `Identifies the row of an outbox, so that a relay can send the row twice. Spool checks this key before the \`dedupKey\`, and a repeated \`outboxKey\` changes nothing. Max ${limits.labelCharacters} printable ASCII characters.`,
    ),
    outboxWindowMs: orUnset(wholeNumber(1, limits.dedupWindowMs)).describe(
      'How long Spool remembers the `outboxKey` of this task. The default is 30 days.',
    ),
    traceparent: orUnset(traceparent).describe(
      'A W3C trace context that Spool passes on to the worker. The default is the `traceparent` header of the request.',
    ),
    awaited: orUnset(z.boolean()).describe(
      'Set it to true if you will wait for the outcome of the task. You then get the outcome even if the queue does not keep finished tasks.',
    ),
  })
  .check(...timeRules, modeNeedsKey)
  .refine((given) => given.dedupMode !== 'debounce' || (given.delayMs ?? given.scheduledAt) !== undefined, {
    path: ['delayMs'],
    message: 'A debounce needs "delayMs": how long after the last enqueue the task runs.',
  })
  .refine((given) => given.maxDelayMs === undefined || given.dedupMode === 'debounce', {
    path: ['maxDelayMs'],
    message: '"maxDelayMs" needs the "dedupMode" "debounce".',
  })
  .refine((given) => given.outboxWindowMs === undefined || given.outboxKey !== undefined, {
    path: ['outboxKey'],
    message: '"outboxWindowMs" needs an "outboxKey".',
  })
  .meta({
    dependentSchemas: {
      ...needs('dedupMode', 'dedupKey', { type: 'string' }),
      ...needs('maxDelayMs', 'dedupMode', { const: 'debounce' }),
      ...needs('outboxWindowMs', 'outboxKey', { type: 'string' }),
      ...dependentTimes,
    },
  });
/** A new task after validation: the payload is JSON text, times are milliseconds. */
export type NewTask = z.output<typeof newTask>;
/** A new task before validation. */
export type NewTaskInput = z.input<typeof newTask>;

const onlyInEnqueues = { maxDelayMs: true, outboxKey: true, outboxWindowMs: true } as const;

/** A task that a completion enqueues (F1). */
export const followUp = z
  .strictObject(newTask.shape)
  .omit(onlyInEnqueues)
  .extend({
    queue: orUnset(queueName).describe(
      'The queue of the follow-up. The default is the queue of the completed task. In that queue, the follow-up also has the `limitKey` of the completed task, unless it names another.',
    ),
    dedupMode: orUnset(
      z.literal('keep', 'A follow-up cannot replace or debounce a task. Leave "dedupMode" out.'),
    ),
  })
  .check(...timeRules, modeNeedsKey);
export type FollowUp = z.output<typeof followUp>;
export type FollowUpInput = z.input<typeof followUp>;

/** The task that is enqueued when a join ends. Its `delayMs` and `ttlMs` count from then. */
export const finalTask = z
  .strictObject(newTask.shape)
  .omit({
    ...onlyInEnqueues,
    dedupKey: true,
    dedupMatch: true,
    dedupMode: true,
    dedupWindowMs: true,
    awaited: true,
  })
  .extend({
    queue: orUnset(queueName).describe('The queue of the final task. The default is the queue of the batch.'),
  })
  .check(...timeRules)
  .meta({
    description:
      'The final task. Spool enqueues it when all tasks of the batch, and their follow-ups, have ended.',
    dependentSchemas: dependentTimes,
  });
export type FinalTask = z.output<typeof finalTask>;

/** Makes a join of the tasks of a batch (J1 to J5). */
export const newJoin = z.strictObject({
  name: orUnset(joinName).describe('A name by which people can recognise the join.'),
  task: finalTask,
  waitForDead: orDefault(
    z
      .boolean()
      .describe(
        'With true, the join closes by itself only if each task has completed, or was deleted while it was dead. With false, it closes when no task is live, however its tasks ended.',
      ),
    true,
  ),
});
export type NewJoin = z.output<typeof newJoin>;

/** New tasks that are enqueued all or nothing. */
export const newTaskBatch = z.strictObject({
  tasks: z.array(newTask).min(1).max(limits.batchItems),
  join: orUnset(newJoin),
});

/** A new task, or the first task of its `dedupKey`. */
export const acceptedTask = task.extend({
  deduplicated: z
    .literal(true)
    .optional()
    .describe(
      'True if the `dedupKey` or the `outboxKey` matched an earlier task, so that Spool enqueued no new task.',
    ),
});

/** The first task of a `dedupKey` after its deletion or retention. */
export const forgottenTask = z.object({ id: taskId, deduplicated: z.literal(true) });

/** The result of an enqueue. */
export const enqueuedTask = z.union([acceptedTask, forgottenTask]);
export type EnqueuedTask = z.infer<typeof enqueuedTask>;
