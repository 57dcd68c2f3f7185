import { z } from 'zod';
import { paragraphs } from './descriptions.js';
import { limits } from './limits.js';
import { paging, searchedPageOf } from './paging.js';
import { noMembers, route } from './route.js';
import {
  decimalId,
  joinId,
  limitKey,
  priorityText,
  queueName,
  tag,
  taskType,
  threadId,
  viewName,
  workerId,
} from './scalars.js';
import { booleanText, type TaskQuery } from './task-query.js';
import { taskSummary, type TaskState } from './task.js';
import { timestampIn } from './time.js';

/** One part of a filter: `state:dead`, or a word. */
export interface FilterPart {
  /** The text before the colon; empty for a word. */
  readonly key: string;
  readonly value: string;
  /** Whether each `*` in a thread id or a type stands for any text. Otherwise it is a part of the name. */
  readonly isPattern?: true;
}

const filterKeys =
  'state queue type thread tag join priority key worker error errorType attempts payload age from until ended endedFrom endedUntil'.split(
    ' ',
  );

/** Whether a part has a key that no filter has, as the id `customer:77` does. */
export const hasUnknownKey = ({ key }: FilterPart): boolean => key !== '' && !filterKeys.includes(key);

/** Whether a `*` can mean both itself and any text. */
const hasWildcard = ({ key, value }: FilterPart): boolean =>
  ['thread', 'type'].includes(key) && value.includes('*');

/** Other products exclude with `-queue:c`. As a word it would silently find nothing, so it is a key that is refused. */
const negatedKey = String.raw`(?:[-!]|NOT\s+)(?:group|${filterKeys.join('|')})`;
const keyPattern = `[A-Za-z]+|${negatedKey}`;
const partPattern = new RegExp(String.raw`(?=\S)(?:(${keyPattern}):)?(?:"((?:[^"\\]|\\.)*)"?|(\S*))`, 'g');
const needsQuotes = new RegExp(String.raw`[\s"]|^$|^NOT$|^(?:${keyPattern}):`);

const unquote = (quoted: string): string => quoted.replaceAll(/\\(.)/g, '$1');

/** Parses a filter. Parts are separated by spaces; a value with spaces is quoted, and there `\*` is no wildcard. */
export const parseFilter = (text: string): FilterPart[] =>
  [...text.matchAll(partPattern)].map(([, key = '', quoted, plain = '']) => {
    const part = { key, value: quoted === undefined ? plain : unquote(quoted) };
    const isEscaped = quoted?.match(/\\./g)?.includes('\\*') === true;
    return hasWildcard(part) && !isEscaped ? { isPattern: true, ...part } : part;
  });

/** Formats a part as it is typed. */
export const formatFilterPart = (part: FilterPart): string => {
  const { key, value, isPattern } = part;
  const isLiteral = hasWildcard(part) && isPattern !== true;
  const text =
    isLiteral || needsQuotes.test(value)
      ? `"${value.replaceAll(isLiteral ? /["\\*]/g : /["\\]/g, '\\$&')}"`
      : value;
  return key === '' ? text : `${key}:${text}`;
};

/** Formats a filter; undefined for an empty one. */
export const formatFilter = (parts: readonly FilterPart[]): string | undefined =>
  parts.length === 0 ? undefined : parts.map(formatFilterPart).join(' ');

type StateQuery = Pick<TaskQuery, 'phase' | 'expired'> & {
  state?: TaskState | undefined;
  /** Only the live tasks that have failed an attempt, whatever they do now. */
  failing?: true;
};

/** The values of `state:`, with the tasks that each selects. */
export const filterStates: ReadonlyMap<string, StateQuery> = new Map<string, StateQuery>([
  ['ready', { state: 'ENQUEUED', phase: 'ready' }],
  ['scheduled', { state: 'ENQUEUED', phase: 'scheduled' }],
  ['backoff', { state: 'ENQUEUED', phase: 'backoff' }],
  ['waiting', { state: 'ENQUEUED', phase: 'waiting' }],
  ['paused', { state: 'ENQUEUED', phase: 'paused' }],
  ['running', { state: 'IN_PROGRESS' }],
  ['failing', { failing: true }],
  ['completed', { state: 'COMPLETED' }],
  ['dead', { state: 'DEAD' }],
  ['restarted', { state: 'RESTARTED' }],
  ['forwarded', { state: 'FORWARDED' }],
  ['cancelled', { state: 'CANCELLED' }],
  ['expired', { expired: true }],
]);

/** A text that is compared with each task, because no index finds it. */
export interface SearchedText {
  readonly field: 'word' | 'queue' | 'type' | 'thread' | 'worker' | 'error' | 'payload';
  readonly text: string;
}

/** The exact values of a filter. Ages and times are those of the enqueue, unless their names say otherwise. */
interface FilterValues extends StateQuery {
  readonly queue?: string;
  readonly type?: string;
  readonly threadId?: string;
  readonly priority?: number;
  readonly limitKey?: string;
  readonly tag?: string;
  readonly joinId?: string;
  readonly errorType?: string;
  readonly minAttempts?: number;
  readonly maxAttempts?: number;
  readonly minAgeMs?: number;
  readonly maxAgeMs?: number;
  readonly from?: number;
  readonly to?: number;
  readonly minEndAgeMs?: number;
  readonly maxEndAgeMs?: number;
  readonly endedFrom?: number;
  readonly endedTo?: number;
}

const timesOf = (
  {
    from,
    to,
    minAgeMs,
    maxAgeMs,
  }: Partial<Record<'from' | 'to' | 'minAgeMs' | 'maxAgeMs', number | undefined>>,
  nowMs: number,
) => ({
  from: maxAgeMs === undefined ? from : Math.max(from ?? 0, nowMs - maxAgeMs),
  to: minAgeMs === undefined ? to : Math.min(to ?? Infinity, Math.max(0, nowMs - minAgeMs)),
});

/** The times of the enqueue that both the times and the ages of a filter allow. */
export const enqueueTimesOf = (
  values: FilterValues,
  nowMs: number,
): { readonly from: number | undefined; readonly to: number | undefined } => timesOf(values, nowMs);

/** The same for the end of a task. */
export const endTimesOf = (
  { endedFrom, endedTo, minEndAgeMs, maxEndAgeMs }: FilterValues,
  nowMs: number,
): Pick<TaskQuery, 'endedFrom' | 'endedTo'> => {
  const { from, to } = timesOf(
    { from: endedFrom, to: endedTo, minAgeMs: minEndAgeMs, maxAgeMs: maxEndAgeMs },
    nowMs,
  );
  return { endedFrom: from, endedTo: to };
};

/** Whether a part of a filter is about the time at which a task ended. */
export const isAboutEnd = ({ key }: FilterPart): boolean =>
  ['ended', 'endedFrom', 'endedUntil'].includes(key);

/** A part of a filter that is not valid, by its position. */
export interface FilterIssue {
  readonly index: number;
  readonly message: string;
}

/** A compiled filter. A task must match every value and every text. A filter with issues must not be used. */
export interface TaskFilter {
  readonly values: FilterValues;
  readonly texts: readonly SearchedText[];
  readonly issues: readonly FilterIssue[];
}

type CompiledPart = { readonly values: FilterValues } | SearchedText | { readonly issue: string };

const unitMs: Readonly<Record<string, number>> = { s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 };
const agePattern = /^([<>])(\d{1,6})([smhd])$/;

const compileAge = (
  value: string,
  [min, max]: readonly [keyof FilterValues, keyof FilterValues],
): CompiledPart => {
  const [, sign, count, unit = ''] = agePattern.exec(value) ?? [];
  if (sign === undefined) return { issue: 'Write an age such as >2h or <30m, with s, m, h or d.' };
  const ageMs = Number(count) * (unitMs[unit] ?? 0);
  return { values: { [sign === '>' ? min : max]: ageMs } };
};

const compileAttempts = (value: string): CompiledPart => {
  const [, sign, digits] = /^([<>]=?|)(\d{1,5})$/.exec(value) ?? [];
  if (sign === undefined) return { issue: 'Write a number of attempts such as 1, >3 or <=5.' };
  const count = Number(digits);
  if (sign === '') return { values: { minAttempts: count, maxAttempts: count } };
  const step = sign.endsWith('=') ? 0 : 1;
  return { values: sign.startsWith('>') ? { minAttempts: count + step } : { maxAttempts: count - step } };
};

const compileState = (value: string): CompiledPart => {
  const values = filterStates.get(value);
  return values === undefined
    ? { issue: `A state is one of ${[...filterStates.keys()].join(', ')}.` }
    : { values };
};

const nameSchemas = { queue: queueName, type: taskType, thread: threadId, worker: workerId };

const compileName = (field: keyof typeof nameSchemas, part: FilterPart): CompiledPart => {
  const text = part.value;
  if (hasWildcard(part) ? part.isPattern : text.includes('*')) return { field, text };
  const issue = nameSchemas[field].safeParse(text).error?.issues[0]?.message;
  if (issue !== undefined) return { issue };
  if (field === 'worker') return { field, text };
  return { values: field === 'thread' ? { threadId: text } : { [field]: text } };
};

const compileExact = (
  name: 'priority' | 'limitKey' | 'tag' | 'joinId' | 'from' | 'to' | 'endedFrom' | 'endedTo',
  { data, error }: z.ZodSafeParseResult<unknown>,
): CompiledPart =>
  error === undefined ? { values: { [name]: data } } : { issue: error.issues[0]?.message ?? '' };

const compilePart = (part: FilterPart): CompiledPart => {
  const { key, value } = part;
  if (/[^A-Za-z]/.test(key))
    return { issue: 'A filter cannot exclude. Name what it should find, or put a text in quotes.' };
  if (value === '') return { issue: 'The value is missing.' };
  switch (key) {
    case '':
      return { field: 'word', text: value };
    case 'error':
    case 'payload':
      return { field: key, text: value };
    case 'state':
      return compileState(value);
    case 'priority':
      return compileExact('priority', priorityText.safeParse(value));
    case 'key':
      return compileExact('limitKey', limitKey.safeParse(value));
    case 'tag':
      return compileExact('tag', tag.safeParse(value));
    case 'join':
      return compileExact('joinId', joinId.safeParse(value));
    case 'errorType':
      return { values: { errorType: value } };
    case 'attempts':
      return compileAttempts(value);
    case 'age':
      return compileAge(value, ['minAgeMs', 'maxAgeMs']);
    case 'ended':
      return compileAge(value, ['minEndAgeMs', 'maxEndAgeMs']);
    case 'endedFrom':
      return compileExact('endedFrom', timestampIn.safeParse(value));
    case 'endedUntil':
      return compileExact('endedTo', timestampIn.safeParse(value));
    case 'from':
      return compileExact('from', timestampIn.safeParse(value));
    case 'until':
      return compileExact('to', timestampIn.safeParse(value));
    case 'queue':
    case 'type':
    case 'thread':
    case 'worker':
      return compileName(key, part);
    default:
      return {
        issue:
          `There is no filter "${key}". Use ${filterKeys.slice(0, -1).join(', ')} or ${filterKeys.at(-1)}, ` +
          `or put a text with a colon in quotes. For a tag, write tag:${key}:${value}.`,
      };
  }
};

/** Compiles the text of a filter. Each part that cannot take effect has an issue that names it. */
export const compileFilter = (text: string): TaskFilter => {
  const values: FilterValues = {};
  const texts: SearchedText[] = [];
  const issues: FilterIssue[] = [];
  for (const [index, part] of parseFilter(text).entries()) {
    const refuse = (reason: string) =>
      issues.push({ index, message: `${formatFilterPart(part)} is not valid. ${reason}` });
    const compiled = compilePart(part);
    if (index >= limits.filterParts) refuse(`A filter has at most ${limits.filterParts} parts.`);
    else if ('issue' in compiled) refuse(compiled.issue);
    else if ('field' in compiled) texts.push(compiled);
    else if (Object.keys(compiled.values).some((name) => name in values))
      refuse(`The filter already has "${part.key}": remove one of the two.`);
    else {
      Object.assign(values, compiled.values);
      const isTime = part.key === 'from' || part.key === 'until';
      if (isTime && (values.to ?? Infinity) <= (values.from ?? -1))
        refuse('The time of "until" must be after the time of "from".');
      const isEndTime = part.key === 'endedFrom' || part.key === 'endedUntil';
      if (isEndTime && (values.endedTo ?? Infinity) <= (values.endedFrom ?? -1))
        refuse('The time of "endedUntil" must be after the time of "endedFrom".');
    }
  }
  return { values, texts, issues };
};

/** The schema of the texts in which a compiler finds no issue. */
export const filterTextOf = (compile: (text: string) => TaskFilter) =>
  z
    .string()
    .max(limits.filterCharacters, {
      error: `A filter has at most ${limits.filterCharacters} characters.`,
      abort: true,
    })
    .refine((text) => text.isWellFormed(), 'A filter must be well-formed text.')
    .superRefine((text, context) => {
      for (const { message } of compile(text).issues) context.addIssue(message);
    });

/** The text of a filter without issues. */
export const filterText = filterTextOf(compileFilter).meta({
  description: 'Words and `key:value` parts.',
  examples: ['state:dead thread:order-* error:timeout'],
});

/** A search for tasks. */
export const searchQuery = z.strictObject({ q: filterText.default(''), ...paging });
export type SearchQuery = z.output<typeof searchQuery>;

/** The first place in a payload that `payload:` has matched. An ellipsis marks where the payload goes on. */
export const payloadMatch = z.object({ before: z.string(), text: z.string(), after: z.string() });
export type PayloadMatch = z.infer<typeof payloadMatch>;

/** A task that a search has found. */
export const foundTask = z.object({
  ...taskSummary.shape,
  payloadMatch: payloadMatch
    .optional()
    .describe(
      'Present in a search with `payload:`. It has the `text` that matched, and up to 40 bytes of the payload `before` and `after` that text.',
    ),
});
export type FoundTask = z.infer<typeof foundTask>;

/**
 * A thread with members whose id begins with a text, contains it, or differs from it by one typing error. A thread whose
 * tasks have all ended is suggested only for its complete id, and has the size 0.
 */
export const suggestedThread = z.object({
  threadId: z.string(),
  queue: queueName
    .nullable()
    .describe(
      'The queue that the thread belongs to, if that queue has `threadScope: "queue"`. Null for a thread that queues share.',
    ),
  size: z.int(),
  match: z.enum(['prefix', 'part', 'similar']),
});
export type SuggestedThread = z.infer<typeof suggestedThread>;

/** The task whose id is a text, and the queues and threads that the text may mean, the closest first. */
export const suggestions = z.object({
  task: taskSummary.nullable(),
  tagged: z
    .array(taskSummary)
    .max(limits.suggestions)
    .describe('Tasks that have the text as a tag, or as the value in a tag of the form `name:value`.'),
  queues: z.array(queueName).max(limits.suggestions),
  threads: z.array(suggestedThread).max(limits.suggestions),
  limitKeyQueues: z
    .array(queueName)
    .optional()
    .describe(
      'The queues in which the text is the `limitKey` of a live task, a dead task or an override. Present only with `limitKeys`, and if Spool found any.',
    ),
});
export type Suggestions = z.infer<typeof suggestions>;

/** The routes of the search. */
export const searchRoutes = {
  searchTasks: route('GET', '/v1/search', {
    permission: ['read'],
    summary: 'Search tasks by words and filters, newest first',
    description: paragraphs(
      'Finds the tasks that match every part of the query `q`. For example, `state:dead error:"no answer" order-47` finds dead tasks that failed with "no answer" and that mention `order-47`. The section "Search" of docs/reference/rest.md lists the parts of a query.',
    ),
    query: searchQuery,
    responses: { 200: searchedPageOf(foundTask) },
  }),
  getSuggestions: route('GET', '/v1/search/suggestions', {
    permission: ['read'],
    summary: 'Suggest tasks, queues and threads that match a search text',
    query: z.strictObject({
      text: z.string().min(1).max(limits.filterCharacters),
      limitKeys: booleanText
        .optional()
        .describe(
          'With true, Spool also looks for the text among the limit keys, as `GET /v1/limit-keys` lists them.',
        ),
    }),
    responses: { 200: suggestions },
  }),
};

const viewId = decimalId('A view id');

/** A filter of the search under a name. It replaces the operator's view of that name. */
export const newView = z.strictObject({
  name: viewName,
  filter: filterText,
  shared: z.boolean().default(false).describe('Whether other operators see the view.'),
});
export type NewView = z.output<typeof newView>;

/** A saved view. */
export const savedView = z.object({
  id: viewId,
  name: z.string(),
  filter: z.string(),
  shared: z.boolean(),
  owner: z.string().describe('The name of the operator who saved it.'),
  own: z.boolean().describe('Whether the caller is its owner.'),
  deletable: z.boolean().describe('Whether the caller may delete it.'),
});
export type SavedView = z.infer<typeof savedView>;

const aboutViews =
  'A saved view is a search that an operator has stored under a name. Views belong to operators, so an API key gets 403.';

/** The routes of saved views. They belong to operators: an API key has none. */
export const savedViewRoutes = {
  listViews: route('GET', '/v1/views', {
    permission: 'signed-in',
    summary: 'List your saved views, and the views that other operators share',
    description: paragraphs(aboutViews),
    query: noMembers,
    responses: { 200: z.object({ items: z.array(savedView) }) },
  }),
  saveView: route('POST', '/v1/views', {
    permission: 'signed-in',
    action: 'view.save',
    summary: 'Save a view, or replace your view of the same name',
    description: paragraphs(
      aboutViews,
      'If you share a view, other operators see its filter, but they do not gain access to any task. Only the owner can change a view.',
    ),
    query: noMembers,
    body: newView,
    responses: { 200: savedView },
  }),
  deleteView: route('DELETE', '/v1/views/:id', {
    permission: 'signed-in',
    action: 'view.delete',
    summary: 'Delete a saved view',
    description: paragraphs(
      aboutViews,
      'The owner can delete a view. An admin of every queue can also delete a shared view.',
    ),
    params: z.object({ id: viewId }),
    query: noMembers,
    responses: { 204: null },
  }),
};
