import { z } from 'zod';
import { deadFilterText, groupFilterText } from './dead-search.js';
import { paragraphs } from './descriptions.js';
import { errorKeys } from './error-keys.js';
import { headline, rootCause, sharedText } from './listed-error.js';
import { jsonText } from './json.js';
import { limits } from './limits.js';
import { pageOf, paging, searchedPageOf } from './paging.js';
import { pendingOperations } from './pending-operation.js';
import { noMembers, route } from './route.js';
import { limitKey, queueName, tag, taskId, taskType, threadId } from './scalars.js';
import { deleteResult, resultsOf, taskIds } from './batch-results.js';
import { deathHold, taskAttempt, taskError, taskSummary } from './task.js';
import { timeRange, timestampIn, timestampOut } from './time.js';

/** A dead task, with its last error and its error group. */
export const deadTask = z.object({
  ...taskSummary.shape,
  diedAt: timestampOut,
  error: taskError.omit({ stack: true }),
  group: z.string(),
  rootCause: rootCause
    .optional()
    .describe('Present if the stack trace has a cause, or a frame of the application.'),
  lastFailure: z
    .object({ ...taskError.omit({ stack: true }).shape, rootCause: rootCause.optional(), headline })
    .optional()
    .describe(
      'The error of the last failed attempt, if the task died because it expired after that attempt.',
    ),
  holds: deathHold.optional(),
});
export type DeadTask = z.infer<typeof deadTask>;

/** The id of an error group. */
export const errorGroupId = z
  .string()
  .regex(/^[0-9a-f]{16}$/, 'The id of an error group has 16 hexadecimal digits.');
const errorType = z.string().min(1).max(limits.errorTypeCharacters);

/** Several values: a list, a repeated parameter, or a text with commas. An empty list must not select everything. */
const severalOf = (value: z.ZodString, noun: string) =>
  z
    .custom<string | readonly string[]>()
    .transform((given) =>
      [given].flat().flatMap((one: unknown) => (typeof one === 'string' ? one.split(',') : [one])),
    )
    .pipe(
      z
        .array(value)
        .min(1, `The list of ${noun} is empty. Name one, or leave the list out.`)
        .max(limits.filterValues, `A filter takes ${limits.filterValues} ${noun} at most.`),
    )
    .meta({
      description: `Selects from any of these ${noun}.`,
      type: 'array',
      items: { type: 'string' },
      minItems: 1,
      maxItems: limits.filterValues,
    });

/** The filter by several queues. */
export const severalQueues = severalOf(queueName, 'queues');

/** The filter of a list of dead tasks; `from` and `to` bound `diedAt`. */
export const deadTaskQuery = z.strictObject({
  queue: queueName.optional(),
  queues: severalQueues.optional(),
  threadId: threadId.optional(),
  type: taskType.optional(),
  tag: tag.optional(),
  limitKey: limitKey.optional(),
  errorType: errorType.optional(),
  group: errorGroupId.optional(),
  groups: severalOf(errorGroupId, 'error groups').optional(),
  q: deadFilterText.optional(),
  ...timeRange,
  ...paging,
});
export type DeadTaskQuery = z.output<typeof deadTaskQuery>;

/** The filters of a list of dead tasks, without its paging. */
export const deadTaskFilter = deadTaskQuery.omit({ limit: true, cursor: true });
export type DeadTaskFilter = z.output<typeof deadTaskFilter>;

/** The dead tasks that match a filter, by their time of death. Buckets begin at multiples of `stepMs`, oldest first. */
export const deadTaskHistogram = z.object({
  from: timestampOut.describe('The start of the first bucket.'),
  to: timestampOut.describe('The end of the last bucket.'),
  stepMs: z.int(),
  total: z.int(),
  isExact: z
    .boolean()
    .describe(
      `False if Spool stopped counting after the newest ${limits.histogramTasks} dead tasks, or ${limits.histogramTextTasks} for a search by text. Older dead tasks may match too.`,
    ),
  buckets: z.array(z.object({ at: timestampOut, count: z.int() })),
});
export type DeadTaskHistogram = z.infer<typeof deadTaskHistogram>;

/** Stands for a value that the service hides. */
export const redactionMark = '[redacted]';

/** The format of an export: JSON Lines or CSV. */
export const exportFormat = z.enum(['jsonl', 'csv']);
export type ExportFormat = z.infer<typeof exportFormat>;

/** The content type of each format. */
export const exportContentTypes: Readonly<Record<ExportFormat, string>> = {
  jsonl: 'application/jsonl',
  csv: 'text/csv',
};

/** Ids in a query: separated by commas, or as a repeated parameter. */
const exportedIds = z
  .custom<string | readonly string[]>()
  .transform((given) => String(given).split(','))
  .pipe(
    z
      .array(taskId)
      .max(limits.exportIds, `An export takes ${limits.exportIds} ids at most: use a filter for more.`),
  )
  .meta({ type: 'array', items: { type: 'string' }, minItems: 1, maxItems: limits.exportIds });

/** The dead tasks to export: those that match every given filter. */
export const deadTaskExportQuery = deadTaskFilter.extend({
  ids: exportedIds.optional(),
  format: exportFormat.default('jsonl'),
});
export type DeadTaskExportQuery = z.output<typeof deadTaskExportQuery>;

/** A line of an export. `redacted` tells whether values of its payload are hidden. */
export const exportedTask = z.object({
  ...deadTask.omit({ holds: true, rootCause: true, headline: true, lastFailure: true }).shape,
  redacted: z.boolean(),
  payload: z.unknown(),
  history: z.array(taskAttempt),
});
export type ExportedTask = z.infer<typeof exportedTask>;

/** The columns of an export as CSV. */
export const exportColumns = [
  'id',
  'queue',
  'threadId',
  'type',
  'priority',
  'limitKey',
  'tags',
  'attempt',
  'maxAttempts',
  'scheduledAt',
  'enqueuedAt',
  'diedAt',
  'group',
  'errorType',
  'errorMessage',
  'redacted',
  'payload',
  'history',
] as const;
export type ExportColumn = (typeof exportColumns)[number];

/** The status of an error group. A resolved group regresses when a task dies in it. */
export const deadTaskGroupStatus = z.enum(['open', 'resolved', 'regressed']);
export type DeadTaskGroupStatus = z.infer<typeof deadTaskGroupStatus>;

/**
 * How often each reason occurs among some dead tasks. Like a `headline`, it needs the same scope as the errors'
 * messages, and is removed with them.
 */
export const headlineSample = z
  .object({
    tasks: z.int().describe('How many tasks were read: at most the 50 newest and the 50 oldest.'),
    headlines: z
      .array(z.object({ headline: z.string(), count: z.int() }))
      .describe('The four most frequent headlines. Those that differ only in ids and numbers count as one.'),
  })
  .describe('The headlines of the newest and the oldest dead tasks. Present wherever `messages` is.');
export type HeadlineSample = z.infer<typeof headlineSample>;

/** An error group: the dead tasks of a queue with one root cause. */
export const deadTaskGroup = z.object({
  group: z.string(),
  queue: queueName,
  errorType: z.string().nullable(),
  message: z
    .string()
    .describe(
      'The error message of the newest dead task, cut to 500 characters. A group without dead tasks quotes the task that left it last, and has an empty message once that task is no longer stored.',
    ),
  count: z.int().describe('How many tasks of the group are in the dead letter queue.'),
  matches: z
    .object({
      count: z.int(),
      isExact: z.boolean(),
      threads: z.int().optional().describe('How many threads the matching tasks belong to.'),
      example: z
        .object({
          errorType: z.string().nullable(),
          message: z.string(),
          rootCause: rootCause.optional(),
          headline,
          sharedText,
        })
        .optional()
        .describe('The error of one matching task.'),
    })
    .optional()
    .describe(
      'How many of those tasks match `q`. It is missing if `q` names only queues, or with `isFoundByNote`. `isExact` is false if Spool has counted only the newest tasks.',
    ),
  isFoundByNote: z
    .boolean()
    .optional()
    .describe('Present and true if `q` has found the group by its note, but none of its tasks.'),
  threads: z.int().describe('How many threads have a task of the group in the dead letter queue.'),
  firstSeenAt: timestampOut,
  lastSeenAt: timestampOut,
  sampleTaskId: taskId,
  rootCause: rootCause
    .optional()
    .describe('That of the sample task. A group that mixes several causes has none.'),
  headline,
  sharedText,
  limitKeys: errorKeys
    .optional()
    .describe(
      'The limit keys of the dead tasks, if they have any. Spool counts the newest 10,000 tasks of a response.',
    ),
  deathsPerHour: z
    .array(z.int())
    .length(limits.groupHours)
    .describe('How many tasks died in each of the last 24 hours (UTC). The current hour is last.'),
  status: deadTaskGroupStatus,
  statusChangedAt: timestampOut.nullable(),
  note: z.string().nullable(),
  messages: z
    .array(z.string())
    .optional()
    .describe('A few different messages of the root causes. A list of groups does not have this field.'),
  headlineSample: headlineSample.optional(),
  pendingIn: pendingOperations.describe(
    'The operations in which some of the newest or oldest tasks wait for their turn. A list of groups does not have this field.',
  ),
});
export type DeadTaskGroup = z.infer<typeof deadTaskGroup>;

/** The path parameters of an error group's routes. */
export const groupParams = z.object({ group: errorGroupId });

/** Resolves or reopens an error group. A note that is left out stays as it was. */
export const deadTaskGroupPatch = z.strictObject({
  status: deadTaskGroupStatus.exclude(['regressed']),
  note: z.string().max(limits.noteCharacters).nullable().optional(),
});
export type DeadTaskGroupPatch = z.output<typeof deadTaskGroupPatch>;

/** The largest or the latest group comes first. */
export const deadTaskGroupSort = z.enum(['count', 'last-seen', 'first-seen']);
export type DeadTaskGroupSort = z.infer<typeof deadTaskGroupSort>;

/** The filter of a list of error groups. */
export const deadTaskGroupQuery = z.strictObject({
  queue: queueName.optional(),
  queues: severalQueues.optional(),
  q: groupFilterText.optional(),
  status: deadTaskGroupStatus.optional(),
  sort: deadTaskGroupSort.optional(),
  ...paging,
});
export type DeadTaskGroupQuery = z.output<typeof deadTaskGroupQuery>;

const reason = z
  .string()
  .min(1)
  .max(limits.reasonCharacters)
  .optional()
  .describe(
    'Why you make the change. Everybody who can read the queue can read the reason, and it outlives an erasure of the task.',
  );

/** Restarts dead tasks as new arrivals (R9). A new payload goes with a single id. */
export const restartRequest = z
  .strictObject({
    ids: z.array(taskId).min(1).max(limits.batchItems),
    scheduledAt: timestampIn.optional(),
    payload: jsonText(limits.payloadBytes, 'payload').optional(),
    reason,
  })
  .refine(({ ids, payload }) => payload === undefined || ids.length === 1, {
    path: ['payload'],
    message: 'You can send a new payload only when you restart a single task.',
  });
export type RestartRequest = z.output<typeof restartRequest>;

/** Deletes dead tasks. */
export const deleteDeadRequest = taskIds.extend({ reason });
export type DeleteDeadRequest = z.output<typeof deleteDeadRequest>;

/** The new id of a restarted task. */
export const restartResult = z.object({ id: taskId, status: z.literal('ok'), newId: taskId });
export type RestartResult = z.infer<typeof restartResult>;

/** The routes of the DLQ. */
export const deadTaskRoutes = {
  listDeadTasks: route('GET', '/v1/dead-tasks', {
    permission: ['read'],
    summary: 'List dead tasks, starting with the task that died last',
    description: paragraphs(
      'A task must match one value of `groups`, one of `queues`, and every other filter. For several values, repeat the parameter or separate them with commas. The export, the histogram and a bulk restart or deletion take the same filters.',
    ),
    query: deadTaskQuery,
    responses: { 200: searchedPageOf(deadTask) },
  }),
  getDeadTaskHistogram: route('GET', '/v1/dead-tasks/histogram', {
    permission: ['read'],
    summary: 'Count dead tasks by their time of death',
    query: deadTaskFilter,
    responses: { 200: deadTaskHistogram },
  }),
  exportDeadTasks: route('GET', '/v1/dead-tasks/export', {
    permission: ['read'],
    summary: 'Export dead tasks with payloads and attempts, starting with the task that died first',
    description: paragraphs(
      'Within one thread, the tasks are in the order of their first attempts. JSON Lines has one task per line, with the same fields as in the API. CSV has one task per row, and the columns `tags`, `payload` and `history` contain JSON.',
      'In CSV, Spool puts an apostrophe before any value that a spreadsheet would run as a formula or convert, such as `=1` or `007`. It also puts one before a formula that follows a semicolon, a tab or a line break inside a cell.',
      'If the connection breaks, the export ends in the middle of a line and fails to parse.',
    ),
    query: deadTaskExportQuery,
    responses: { 200: z.string() },
  }),
  listDeadTaskGroups: route('GET', '/v1/dead-tasks/groups', {
    permission: ['read'],
    summary: 'List error groups of dead tasks',
    description: paragraphs(
      'Spool groups the dead tasks of a queue by the root cause of their error, which is the innermost cause in the stack trace. It reads the traces of Java, Python, Node, .NET and Go. An error without a cause, or without a trace, is its own root cause. A task gets its group when it dies, and an upgrade does not change it. Two root causes belong to one group if all of these parts match:',
      '- The name of the class. Its package and the types of its wrappers do not count.\n- The codes: an HTTP or SMTP status, an SQLSTATE, an errno or an exit code. Other numbers do not count.\n- The application’s function that threw. If a library threw, or the error has a code, the three innermost functions count. In Python, so does the text of the innermost line. Line numbers, folders, the numbers of lambdas and proxies do not count. Library frames count only if there are no others.\n- The words of the first line of the message, and quoted names of columns and properties. Of a JSON body, members such as `error` and `message` count. Ids, times, hosts, pods, paths, URLs, other quoted text and what looks like a name do not count.',
      'An `ExceptionGroup`, `AggregateError` or `AggregateException` is grouped by its first ten root causes, whatever their order and however often each occurs. A suppressed Java exception is no cause, and neither is the cancellation behind a timeout. In Python, a caught exception is a cause only if the `except` block raised another in its place.',
    ),
    query: deadTaskGroupQuery,
    responses: { 200: pageOf(deadTaskGroup) },
  }),
  getDeadTaskGroup: route('GET', '/v1/dead-tasks/groups/:group', {
    permission: ['read'],
    summary: 'Get an error group, even if it has no dead tasks left',
    params: groupParams,
    query: noMembers,
    responses: { 200: deadTaskGroup },
  }),
  updateDeadTaskGroup: route('PATCH', '/v1/dead-tasks/groups/:group', {
    permission: ['operate'],
    action: 'dead-task-group.update',
    summary: 'Resolve or reopen an error group',
    description: paragraphs(
      'For a key without the scope `read`, the response has an empty `message`, and no `rootCause`, `headline`, `sharedText` or `limitKeys`.',
    ),
    params: groupParams,
    query: noMembers,
    body: deadTaskGroupPatch,
    responses: { 200: deadTaskGroup },
  }),
  restartDeadTasks: route('POST', '/v1/dead-tasks/restart', {
    permission: ['operate'],
    action: 'dead-task.restart',
    summary: 'Restart dead tasks; each becomes a new task with a new id',
    description: paragraphs(
      'A `scheduledAt` in the past counts as now. A restart does not renew the `dedupKey` of the dead task. A FORWARDED task cannot be restarted.',
      'With a different `payload`, the new task gets a new `idempotencyKey`, and shows the `edit`. White space and the order of keys do not count as a difference, and `19.90` equals `19.9`. A number that needs `Spool-Numbers: exact` is compared character by character.',
      'This call and the deletion of dead tasks act at once, even on a task that a bulk operation has selected. That operation then reports the task as `failed`.',
      'The tasks of one thread are enqueued in the order in which they first ran. A task that was restarted and died again counts by the first attempt of the original task, for as long as Spool keeps the RESTARTED record of that task. A task that never ran, for example because it expired, goes ahead of every dead task of its thread with a larger id.',
    ),
    query: noMembers,
    body: restartRequest,
    bodyBytes: limits.taskBodyBytes,
    responses: { 200: resultsOf(restartResult) },
  }),
  deleteDeadTasks: route('POST', '/v1/dead-tasks/delete', {
    permission: ['operate'],
    action: 'dead-task.delete',
    summary: 'Delete dead tasks',
    query: noMembers,
    body: deleteDeadRequest,
    responses: { 200: resultsOf(deleteResult) },
  }),
};
