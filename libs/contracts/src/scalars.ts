import { z } from 'zod';
import { limits } from './limits.js';
import { utf8Bytes } from './utf8.js';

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
  .refine(
    (name) => name !== '.' && name !== '..',
    'A queue name cannot be "." or "..", because a URL path cannot contain these names.',
  )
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

/** A thread's id: 1 to 255 bytes of UTF-8, compared byte by byte. */
export const threadId = z
  .string()
  .min(1, 'A threadId has at least one character; leave it out (or send null) for a task without a thread.')
  .refine(
    (id) => utf8Bytes(id, limits.threadIdBytes) <= limits.threadIdBytes,
    `A threadId has at most ${limits.threadIdBytes} bytes of UTF-8. If yours is longer, send a hash of it.`,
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
    `A limitKey has at most ${limits.limitKeyBytes} bytes of UTF-8. If yours is longer, send a hash of it.`,
  )
  .refine(follows(plainText), `A limitKey ${plainText.requirement}.`)
  .meta({
    description:
      'Tasks with the same key share the `perKey` limits of their queue. A key has 1 to 255 bytes.',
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
    `A tag has at most ${limits.tagBytes} bytes of UTF-8. If yours is longer, send a hash of it.`,
  )
  .refine(follows(plainText), `A tag ${plainText.requirement}.`)
  .meta({ description: 'A tag: any text of 1 to 100 bytes.', examples: ['order:4711'] });

/** The tags of a task, in order, compared byte by byte. A repeated tag is kept once. */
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
  .describe(`${priorityRule} The default is ${defaultPriority}.`);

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
/** The id of a join. */
export const joinId = decimalId('A join id');
/** The name of a join, for people. */
export const joinName = label('name').meta({ examples: ['invoices of March'] });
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
    'A traceparent must be a W3C trace context, such as "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01".',
  );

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

/** A whole number within bounds in a query, where every value is text. */
export const wholeNumberText = (name: string, minimum: number, maximum: number) =>
  z
    .string()
    .regex(/^[0-9]{1,9}$/, `"${name}" is a whole number from ${minimum} to ${maximum}.`)
    .transform(Number)
    .pipe(wholeNumber(minimum, maximum))
    .meta({ type: 'integer', minimum, maximum });

/** Values in a query: separated by commas, or as a repeated parameter. */
export const someOf = <Value extends string>(options: readonly Value[]) =>
  z
    .custom<Value | readonly Value[]>()
    .transform((given, context): Value[] => {
      const names = String(given).split(',');
      const values = options.filter((value) => names.includes(value));
      if (values.length < names.length)
        context.addIssue(`This must be one or more of ${options.join(', ')}, each once.`);
      return values;
    })
    .meta({ type: 'array', items: { type: 'string', enum: [...options] }, minItems: 1, uniqueItems: true });
