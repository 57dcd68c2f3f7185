import { z } from 'zod';

/** Every limit of the REST API. */
export const limits = {
  /** Of a batch. */
  requestBodyBytes: 16 * 1024 * 1024,
  /** Of one task: white space and escapes may make its JSON six times as long. */
  taskBodyBytes: 2 * 1024 * 1024,
  /** Of a failure, and of an item of a batch: the texts of an error are cut, not refused. */
  itemBodyBytes: 4 * 1024 * 1024,
  /** Of every other request. */
  smallBodyBytes: 64 * 1024,
  payloadBytes: 256 * 1024,
  payloadLevels: 100,
  /** The capacity of the column. */
  resultBytes: 64 * 1024 - 1,
  progressBytes: 8 * 1024,
  responseBytes: 8 * 1024 * 1024,
  errorMessageBytes: 8 * 1024,
  errorStackBytes: 32 * 1024,
  batchItems: 1_000,
  dequeueTasks: 500,
  dequeueTypes: 200,
  lookahead: 250,
  /** The reserved members of all tasks of one response. */
  reservedMembers: 1_000,
  waitMs: 30_000,
  urlCharacters: 2_048,
  minPushTimeoutMs: 100,
  pushTimeoutMs: 3_600_000,
  pushGraceMs: 3_600_000,
  pushConcurrency: 500,
  pushHeaders: 20,
  pushHeaderCharacters: 4_096,
  pushResponseBytes: 16 * 1024 * 1024,
  pushThrottledThreads: 5,
  pushRestMs: 60_000,
  pushRetryAfterMs: 86_400_000,
  pushSecretOverlapMs: 86_400_000,
  /** How long waiting reads find an awaited task after its end, whatever its queue retains. */
  awaitedEndingMs: 60_000,
  logLineBytes: 2 * 1024,
  logLinesPerCall: 100,
  /** Of one task, over all its attempts: the oldest lines are dropped. */
  logLines: 1_000,
  logBytes: 64 * 1024,
  idempotencyKeyCharacters: 255,
  idempotencyKeyMs: 86_400_000,
  requestIdCharacters: 64,
  listItems: 200,
  defaultListItems: 50,
  historyCompletions: 50_000,
  queueNameCharacters: 100,
  threadIdBytes: 255,
  limitKeyBytes: 255,
  tags: 8,
  tagBytes: 100,
  leastUrgentPriority: 9,
  maxInProgress: 100_000,
  rateTasks: 1_000_000,
  ratePerMs: 86_400_000,
  breakerAttempts: 1_000_000,
  /** Of the window, the time between probes, and the ramp. */
  breakerMs: 86_400_000,
  breakerErrorTypes: 20,
  errorTypeCharacters: 200,
  /** The keys and the holders of slots that a response names. */
  namedInUse: 10,
  /** The tasks of a thread or a queue that a look ahead shows, and that a forecast plays. */
  lookAheadTasks: 100,
  labelCharacters: 100,
  descriptionCharacters: 500,
  reasonCharacters: 500,
  noteCharacters: 500,
  groupHours: 24,
  histogramBuckets: 60,
  /** The newest dead tasks that a histogram looks at. */
  histogramTasks: 100_000,
  /** So many fit into an address. */
  exportIds: 500,
  /** Of one replica. */
  exportsPerCaller: 10,
  eventStreams: 1_000,
  eventStreamsPerCaller: 50,
  eventQueues: 1_000,
  statisticsPoints: 1_000,
  statisticsDeploys: 100,
  activityDepths: 12,
  problems: 200,
  recentErrors: 50,
  recentErrorsPerQueue: 10,
  listedErrorCharacters: 200,
  pushResponses: 10,
  alertChannels: 20,
  alertRecipients: 20,
  alertSilences: 100,
  minSilenceMs: 1_000,
  silenceMs: 30 * 86_400_000,
  /** Further ones wait for the next message. */
  alertsPerMessage: 200,
  problemsPerAlert: 3,
  alertTextCharacters: 500,
  alertMessageBytes: 64 * 1024,
  alertTimeoutMs: 10_000,
  alertMailTimeoutMs: 300_000,
  alertMailTestTimeoutMs: 25_000,
  filterCharacters: 1_000,
  filterParts: 10,
  suggestions: 5,
  ownViews: 50,
  sharedViews: 200,
  queuePatterns: 50,
  keyOverlapMs: 30 * 86_400_000,
  defaultKeyOverlapMs: 86_400_000,
  minPasswordCharacters: 8,
  passwordCharacters: 1_000,
  auditIds: 100,
  attempts: 1_000,
  delayMs: 400 * 86_400_000,
  maxRunMs: 30 * 86_400_000,
  minKeepaliveTimeoutMs: 1_000,
  keepaliveTimeoutMs: 86_400_000,
  backoffInitialMs: 86_400_000,
  backoffMaxMs: 30 * 86_400_000,
  backoffFactor: 10,
  dedupWindowMs: 30 * 86_400_000,
  retentionMs: 400 * 86_400_000,
  scheduleSpecs: 10,
  cronCharacters: 200,
  minEveryMs: 1_000,
  everyMs: 400 * 86_400_000,
  jitterMs: 86_400_000,
  minCatchUpWindowMs: 10_000,
  catchUpWindowMs: 30 * 86_400_000,
  scheduleRuns: 100,
  backfillRuns: 100,
  previewTimes: 20,
  operationTasks: 1_000_000,
  operationRatePerSecond: 10_000,
  operationCanary: 1_000,
} as const;

const largestBigint = '9223372036854775807';

const isWithinBigint = (digits: string): boolean =>
  digits.length < largestBigint.length || (digits.length === largestBigint.length && digits <= largestBigint);

/** A positive BIGINT as a decimal string; `noun` begins the sentences of its issues. */
export const decimalId = (noun: string) =>
  z
    .string()
    .regex(/^[1-9][0-9]{0,18}$/, `${noun} is a decimal string such as "4812".`)
    .refine(isWithinBigint, `${noun} is at most ${largestBigint}.`);

/** A task's id: a decimal string, compared as a number. */
export const taskId = decimalId('A task id').meta({
  description: 'A task id, at most 2^63 − 1.',
  examples: ['4812'],
});

/** Compares two task ids as numbers: negative when `left` is smaller. The engine imports nothing and has its own. */
export const compareTaskIds = (left: string, right: string): number =>
  left.length - right.length || Number(left > right) - Number(left < right);

/** The token of one dequeue. It grows with every later dequeue of a thread, so it is a fencing token (R12). */
export const leaseToken = decimalId('A lease token').meta({
  description: 'A lease token.',
  examples: ['90210'],
});

/** A queue's name. */
export const queueName = z
  .string()
  .regex(
    /^[A-Za-z0-9._-]{1,100}$/,
    'A queue name has 1 to 100 characters of A-Z, a-z, 0-9, dot, underscore and hyphen.',
  )
  .refine((name) => name !== '.' && name !== '..', 'A queue name is not "." or "..": no URL can carry them.')
  .meta({ description: 'A queue name.', not: { enum: ['.', '..'] }, examples: ['orders'] });

interface TextRule {
  /** Part of the OpenAPI document, so it uses no flags and no Unicode properties. */
  readonly form: RegExp;
  /** Completes the sentence that begins with the field's name. */
  readonly requirement: string;
}

const controlCharacters = String.raw`\x00-\x1f\x7f-\x9f`;
const withoutCharacters = (ranges: string): RegExp => new RegExp(`^[^${ranges}]*$`);

const plainText: TextRule = {
  form: withoutCharacters(controlCharacters),
  requirement: 'must be well-formed text without control characters',
};
/** For names that people read: one name cannot be displayed as another. */
const plainName: TextRule = {
  form: withoutCharacters(`${controlCharacters}\\u202a-\\u202e\\u2066-\\u2069`),
  requirement:
    'must be well-formed text without control characters and without characters that turn the direction of ' +
    'writing (U+202A to U+202E, U+2066 to U+2069)',
};
const follows =
  ({ form }: TextRule) =>
  (text: string): boolean =>
    form.test(text) && text.isWellFormed();

const longestUtf8PerCodeUnit = 3;

/** Whether the surrogate at an index has its counterpart. */
const isSurrogatePair = (text: string, index: number): boolean => {
  const first = text.charCodeAt(index) < 0xdc00 ? index : index - 1;
  const high = text.charCodeAt(first);
  const low = text.charCodeAt(first + 1);
  return high >= 0xd800 && high < 0xdc00 && low >= 0xdc00 && low < 0xe000;
};

/** The length of a text in UTF-8 bytes. A text that cannot exceed `enough` bytes is not counted exactly. */
export const utf8Bytes = (text: string, enough = 0): number => {
  if (text.length * longestUtf8PerCodeUnit <= enough) return text.length;
  let bytes = text.length;
  for (let index = 0; index < text.length; index += 1) {
    const unit = text.charCodeAt(index);
    if (unit < 0x80) continue;
    // A pair of surrogates has four bytes: two for each.
    const isPaired = unit >= 0xd800 && unit < 0xe000 && isSurrogatePair(text, index);
    bytes += unit < 0x800 || isPaired ? 1 : 2;
  }
  return bytes;
};

/** A thread's id: 1 to 255 bytes of UTF-8, compared byte by byte. */
export const threadId = z
  .string()
  .min(1, 'A threadId has at least one character; leave it out (or send null) for a task without a thread.')
  .refine(
    (id) => utf8Bytes(id, limits.threadIdBytes) <= limits.threadIdBytes,
    `A threadId has at most ${limits.threadIdBytes} bytes of UTF-8: send a hash of a longer one.`,
  )
  .refine(follows(plainText), `A threadId ${plainText.requirement}.`)
  .meta({
    description: 'A thread id: any text of 1 to 255 bytes.',
    maxLength: limits.threadIdBytes,
    pattern: plainText.form.source,
    examples: ['customer-42'],
  });

/** Names the tasks of a queue that share its `perKey` limits (L3): 1 to 255 bytes of UTF-8, compared byte by byte. */
export const limitKey = z
  .string()
  .min(1, 'A limitKey has at least one character; leave it out (or send null) for a task without one.')
  .refine(
    (key) => utf8Bytes(key, limits.limitKeyBytes) <= limits.limitKeyBytes,
    `A limitKey has at most ${limits.limitKeyBytes} bytes of UTF-8: send a hash of a longer one.`,
  )
  .refine(follows(plainText), `A limitKey ${plainText.requirement}.`)
  .meta({
    description: 'Tasks of one key share the perKey limits of their queue. 1 to 255 bytes.',
    maxLength: limits.limitKeyBytes,
    pattern: plainText.form.source,
    examples: ['customer-42'],
  });

/** A text by which tasks are found: 1 to 100 bytes of UTF-8, compared byte by byte. */
export const tag = z
  .string()
  .min(1, 'A tag has at least one character.')
  .refine(
    (text) => utf8Bytes(text, limits.tagBytes) <= limits.tagBytes,
    `A tag has at most ${limits.tagBytes} bytes of UTF-8: send a hash of a longer one.`,
  )
  .refine(follows(plainText), `A tag ${plainText.requirement}.`)
  .meta({ description: 'A tag: any text of 1 to 100 bytes.', examples: ['order:4711'] });

/** The tags of a task, in order. A repeated tag is kept once. */
export const tags = z
  .array(tag)
  .max(limits.tags, {
    error: `A task has at most ${limits.tags} tags: put further values into its payload.`,
    abort: true,
  })
  .overwrite((given) => [...new Set(given)]);

const priorityRule = `A priority is a whole number from 0 (most urgent) to ${limits.leastUrgentPriority}.`;

/** The priority of a task that names none. */
export const defaultPriority = 5;

/** A task's priority among the ready tasks of its queue (R20). */
export const priority = z
  .int(priorityRule)
  .min(0, priorityRule)
  .max(limits.leastUrgentPriority, priorityRule)
  .meta({ description: `${priorityRule} The default is ${defaultPriority}.` });

/** A priority in a query. */
export const priorityText = z
  .string()
  .regex(/^[0-9]$/, priorityRule)
  .transform(Number)
  .meta({ type: 'integer', minimum: 0, maximum: limits.leastUrgentPriority });

const label = (name: string, rule: TextRule = plainText) =>
  z
    .string()
    .min(1, `"${name}" has at least one character.`)
    .refine(
      (text) => [...text].length <= limits.labelCharacters,
      `"${name}" has at most ${limits.labelCharacters} characters.`,
    )
    .refine(follows(rule), `"${name}" ${rule.requirement}.`)
    .meta({ maxLength: limits.labelCharacters, pattern: rule.form.source });

/** The name that an operator signs in with. */
export const username = label('username', plainName).meta({ examples: ['ann'] });
/** The name of an API key. */
export const apiKeyName = label('name', plainName).meta({ examples: ['billing'] });
/** The name of a saved view. */
export const viewName = label('name', plainName).meta({ examples: ['Dead invoices'] });
/** The note of a deploy. */
export const deployNote = label('note', plainName).meta({ examples: ['billing 2.4.1'] });
/** The type of a task; workers choose its handler by it. */
export const taskType = label('type').meta({ examples: ['send-webhook'] });
/** A key that makes an enqueue idempotent within the queue's dedup window. */
export const dedupKey = label('dedupKey');
/** A worker's name. */
export const workerId = label('workerId', plainName).meta({ examples: ['worker-1'] });

/** A W3C `traceparent`, passed on to the worker. */
export const traceparent = z
  .string()
  .regex(
    /^[0-9a-f]{2}-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}$/,
    'A traceparent has the form of the W3C trace context.',
  );

const earliestMs = 0;
const latestMs = Date.parse('9999-12-31T23:59:59.999Z');

const timeForm =
  /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d)(?::(\d\d)(?:[.,](\d+))?)? ?(?:Z|UTC|([+-]\d\d)(?::?(\d\d))?)(?:\[[\w/+-]+\])?$/i;

/** Rewrites the forms that psql, Java and `date` print as RFC 3339. Each has an offset, so none is ambiguous. */
const asRfc3339 = (text: string): string => {
  const [, day, minute, second = '00', fraction = '0', hours, minutes = '00'] = timeForm.exec(text) ?? [];
  if (day === undefined) return text;
  return `${day}T${minute}:${second}.${fraction}${hours === undefined ? 'Z' : `${hours}:${minutes}`}`;
};

const timeRule = 'A time is ISO 8601 with an offset, such as "2026-11-30T01:02:03.004Z".';

/** A time in a request: ISO 8601 with any offset, parsed to milliseconds since 1970. */
export const timestampIn = z
  .string(timeRule)
  .overwrite(asRfc3339)
  .check(z.iso.datetime({ offset: true, error: timeRule }))
  .transform((text) => Date.parse(text))
  .refine((ms) => ms >= earliestMs && ms <= latestMs, 'A time lies between 1970 and 9999.')
  .meta({ description: 'ISO 8601 with any offset, from 1970 on.' });

/** A time in a response: ISO 8601 in UTC with milliseconds. */
export const timestampOut = z.string().meta({ format: 'date-time', examples: ['2026-11-30T01:02:03.004Z'] });

/** The two optional bounds of a time range: `from` is included, `to` is not. */
export const timeRange = { from: timestampIn.optional(), to: timestampIn.optional() };

/** A member that may be left out or be null, as the serializers of many languages write one that is not set. */
export const orUnset = <Schema extends z.ZodType>(schema: Schema) =>
  schema
    .nullable()
    .transform((value) => value ?? undefined)
    .optional();

/** The same for a member with a default. */
export const orDefault = <Schema extends z.ZodType>(
  schema: Schema,
  fallback: z.core.util.NoUndefined<z.output<Schema>>,
) =>
  schema
    .nullable()
    .default(fallback)
    .transform((value) => value ?? fallback);

/** A whole number within bounds. */
export const wholeNumber = (minimum: number, maximum: number) => z.int().min(minimum).max(maximum);

/** A delay from now, in milliseconds. */
export const delayMs = wholeNumber(0, limits.delayMs);
/** How long a lease lasts without a keepalive, in milliseconds. */
export const keepaliveTimeoutMs = wholeNumber(limits.minKeepaliveTimeoutMs, limits.keepaliveTimeoutMs);

const unitMs = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 } as const;
const durationForm = /^(0|[1-9][0-9]{0,12})(ms|s|m|h|d)?$/;

const durationOf = (text: string): number => {
  const [, digits, unit = 'ms'] = durationForm.exec(text) ?? [];
  return Number(digits) * unitMs[unit as keyof typeof unitMs];
};

/** A duration such as `5m`, parsed to milliseconds. */
export const durationText = z
  .string()
  .regex(durationForm, 'A length of time is such as 10s, 5m, 1h, 7d, or a number of milliseconds.')
  .transform(durationOf);

/** A whole number within bounds in a query, where every value is text. */
export const wholeNumberText = (name: string, minimum: number, maximum: number) =>
  z
    .string()
    .regex(/^[0-9]{1,9}$/, `"${name}" is a whole number from ${minimum} to ${maximum}.`)
    .transform(Number)
    .pipe(wholeNumber(minimum, maximum))
    .meta({ type: 'integer', minimum, maximum });

/** The query parameters that every list has: page size and cursor. */
export const paging = {
  limit: wholeNumberText('limit', 1, limits.listItems)
    .default(limits.defaultListItems)
    .meta({ description: `1 to ${limits.listItems}, default ${limits.defaultListItems}.` }),
  cursor: z.string().min(1).max(2_000).optional().meta({ description: 'The nextCursor of the page before.' }),
};

/** One page of a list; `nextCursor` is null on the last. */
export const pageOf = <Item extends z.ZodType>(item: Item) =>
  z.object({ items: z.array(item), nextCursor: z.string().nullable() });
/** One page of a list; `nextCursor` is null on the last. */
export interface Page<Item> {
  readonly items: readonly Item[];
  readonly nextCursor: string | null;
}

/** Whether a parsed JSON value is an object, and not an array or null. */
export const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** A JSON text that {@link jsonText} has checked. It is stored and returned as it is, and never parsed again. */
export type JsonText = string & { readonly __json: unique symbol };

interface JsonIssue {
  readonly path: (string | number)[];
  readonly message: string;
}

/**
 * Whether a number is written as a whole number whose last digits may be rounded, as happens to a long id. A double
 * keeps any 15 digits, and from 1e21 on it is written with an exponent.
 */
const mayBeRounded = (value: number): boolean =>
  Math.abs(value) > Number.MAX_SAFE_INTEGER &&
  Math.abs(value) < 1e21 &&
  Number(value.toPrecision(15)) !== value;

/** Why a number would not come out of the API as it went in; null for any other number. */
export const findNumberIssue = (value: number): string | null => {
  if (Number.isNaN(value)) return 'JSON has no NaN: send null, or a string.';
  if (!Number.isFinite(value)) return 'This number is too large for JSON consumers: send it as a string.';
  if (mayBeRounded(value)) return 'A whole number beyond ±(2^53 − 1) would lose digits: send it as a string.';
  return Object.is(value, -0) ? '-0 would lose its sign: send 0, or a string.' : null;
};

/** The path is in reverse. Recursion is safe, because it ends at the limit of levels. */
const issueWithin = (value: unknown, level: number): JsonIssue | null => {
  if (typeof value === 'number') {
    const message = findNumberIssue(value);
    return message === null ? null : { path: [], message };
  }
  if (typeof value !== 'object' || value === null) return null;
  if (level >= limits.payloadLevels)
    return { path: [], message: `Nesting may go ${limits.payloadLevels} levels deep: flatten the value.` };
  const children: unknown[] = Array.isArray(value) ? value : Object.values(value);
  for (let index = 0; index < children.length; index += 1) {
    const issue = issueWithin(children[index], level + 1);
    if (issue === null) continue;
    issue.path.push(Array.isArray(value) ? index : (Object.keys(value)[index] ?? ''));
    return issue;
  }
  return null;
};

/**
 * Finds the first part of a parsed JSON value that would not come out as it went in: a number that JSON consumers
 * would change, or nesting beyond the limit. Null when there is none.
 */
export const findJsonIssue = (root: unknown): JsonIssue | null => {
  const issue = issueWithin(root, 0);
  return issue === null ? null : { ...issue, path: issue.path.toReversed() };
};

/** A JSON value in a request that was checked and written as compact text before its validation. */
export class PreparedJson {
  readonly issue: JsonIssue | null;
  /** Empty where there is an issue. */
  readonly text: string;
  /** The length of the text in UTF-8. */
  readonly bytes: number;

  constructor(value: unknown) {
    this.issue = findJsonIssue(value);
    this.text = this.issue === null ? JSON.stringify(value) : '';
    this.bytes = utf8Bytes(this.text);
  }
}

/** Whether an issue reports a valid value that is too large. The API reports it as `payload_too_large`. */
export const isTooLarge = (issue: z.core.$ZodIssue): boolean =>
  issue.code === 'custom' && issue.params?.['isTooLarge'] === true;

/**
 * Any JSON value, as its compact text. Refuses an absent value, a text over `maxBytes` bytes of UTF-8, more than 100
 * levels, and a number that JSON consumers would change (docs/reference/rest.md).
 */
export const jsonText = (maxBytes: number, name: string) =>
  z
    .unknown()
    .transform((value, context): JsonText => {
      const refuse = (
        message: string,
        more: { path?: (string | number)[]; params?: object } = {},
      ): JsonText => {
        context.issues.push({ code: 'custom', input: undefined, message, path: [], ...more });
        return z.NEVER;
      };
      if (value === undefined) return refuse(`"${name}" is required; null is a value.`);
      const { issue, text, bytes } = value instanceof PreparedJson ? value : new PreparedJson(value);
      if (issue !== null) return refuse(issue.message, { path: issue.path });
      if (bytes > maxBytes) {
        return refuse(
          `"${name}" may have ${maxBytes} bytes as compact JSON: store it elsewhere and send a reference.`,
          { params: { isTooLarge: true } },
        );
      }
      return text as JsonText;
    })
    .meta({ description: `Any JSON value, at most ${maxBytes} bytes as compact JSON.` });
