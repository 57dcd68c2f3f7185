import {
  auditAction,
  type AuditAction,
  consolePath,
  deadTaskGroupSort,
  deadTaskGroupStatus,
  limitKeySort,
  operationAction,
  taskPhase,
  timestampIn,
} from '@spool/contracts';
import { z } from 'zod';
import type { AuditFilter } from '../../api/access.js';
import { queueSort } from '../../api/queue-sort.js';

/** Parses search parameters as plain text: an id that looks like a number stays text. */
export const parseSearch = (search: string): Record<string, string> =>
  Object.fromEntries(new URLSearchParams(search));

/** Formats search parameters and leaves out those without a value. */
export const stringifySearch = (search: Readonly<Record<string, unknown>>): string => {
  const parameters = new URLSearchParams();
  for (const [name, value] of Object.entries(search)) {
    if (typeof value === 'string') parameters.set(name, value);
  }
  const query = parameters.toString();
  return query === '' ? '' : `?${query}`;
};

const text = z.string().optional().catch(undefined);

const choice = <const Values extends readonly [string, ...string[]]>(values: Values) =>
  z.enum(values).optional().catch(undefined);

/** The sign-in; `from` is the page to open afterwards. */
export const signInSearch = z.object({ from: consolePath.optional().catch(undefined) });

/** The list of queues; `name` is a part of their names, and `create` opens the form of a new queue. */
export const queuesSearch = z.object({
  name: text,
  create: text,
  sort: queueSort.optional().catch(undefined),
});

/**
 * One queue; `edit` opens the form of its configuration, or of its push if it is `push`; `enqueue` the form of a new
 * task, as a copy if it is an id; the charts show a range, or the span that was selected.
 */
export const queueSearch = z.object({
  edit: text,
  enqueue: text,
  range: choice(['1h', '6h', '24h', '8d']),
  from: text,
  to: text,
});

export type QueueSearch = z.output<typeof queueSearch>;

/** One task; `tab` is the open tab. */
export const taskSearch = z.object({
  tab: choice(['error', 'payload', 'attempts', 'log', 'result', 'audit']),
});

/** The tabs of a task. */
export type TaskTab = NonNullable<z.output<typeof taskSearch>['tab']>;

/** The list of tasks; `q` is the filter as it is typed, `open` the id in the panel. */
export const tasksSearch = taskSearch.extend({ q: text, terms: text, open: text });

export type TasksSearch = z.output<typeof tasksSearch>;

const filledText = z.string().min(1).optional().catch(undefined);

/** The list of limit keys; `key` is one complete key, and `cursor` the page. */
export const limitKeysSearch = z.object({
  queue: filledText,
  prefix: filledText,
  key: filledText,
  show: choice(['overridden']),
  sort: limitKeySort.exclude(['trouble']).optional().catch(undefined),
  cursor: filledText,
});

export type LimitKeysSearch = z.output<typeof limitKeysSearch>;

/** The list of joins. */
export const joinsSearch = z.object({ queue: text, state: choice(['open', 'closed']) });

/** The list of threads. */
export const threadsSearch = z.object({
  queue: text,
  prefix: text,
  sort: choice(['oldest', 'size']),
  show: choice(['active', 'stuck', 'running', 'held', 'all']),
});

export type ThreadsSearch = z.output<typeof threadsSearch>;

/** The list of schedules; `create` opens the form of a new one. */
export const schedulesSearch = z.object({ queue: text, create: text });

/** The list of workers; `name` is a part of their ids. */
export const workersSearch = z.object({ name: text, queue: text });

/** One thread; `task` is the selected chip, and `runs` the shown span of its history, in milliseconds since 1970. */
export const threadSearch = z.object({ threadId: z.string().catch(''), queue: text, runs: text, task: text });

const deadTaskSearch = z.object({
  queue: text,
  thread: text,
  type: text,
  tag: text,
  error: text,
  group: text,
  q: text,
  /** The words of the search that have become exact terms, or that the operator has widened again. */
  terms: text,
  from: text,
  to: text,
});

/** Dead tasks, by error or by task; `open` is the id in the panel, `tab` its tab. */
export const dlqSearch = deadTaskSearch.extend({
  ...taskSearch.shape,
  view: choice(['tasks', 'errors']),
  open: text,
  status: deadTaskGroupStatus.optional().catch(undefined),
  order: deadTaskGroupSort.optional().catch(undefined),
});

export type DlqSearch = z.output<typeof dlqSearch>;

/** The filter of dead tasks in an address, without the state of its page. */
export const deadTaskFilterOf = (search: z.output<typeof deadTaskSearch>) => deadTaskSearch.parse(search);

/** An address has several error groups in `group`, with commas between them. */
export const groupFilterOf = (
  group: string | undefined,
): { readonly group?: string | undefined; readonly groups?: string } =>
  group?.includes(',') === true ? { groups: group } : { group };

/** The same filter with the names of the API. */
export const deadTaskQueryOf = ({ queue, thread, type, tag, error, group, q, from, to }: DlqSearch) => ({
  queue,
  threadId: thread,
  type,
  tag,
  errorType: error,
  ...groupFilterOf(group),
  q,
  from,
  to,
});

const timeIssueOf = (value: string | undefined): string | undefined =>
  value === undefined || timestampIn.safeParse(value).success ? undefined : `“${value}” is not a time.`;

/** What is wrong with each of the times in the filter of dead tasks. */
export const timeIssuesOf = ({ from, to }: DlqSearch) => {
  const isReversed = Date.parse(to ?? '') <= Date.parse(from ?? '');
  return { from: timeIssueOf(from), to: isReversed ? 'It must be after “Died from”.' : timeIssueOf(to) };
};

/** Whether an address selects by more than a queue and an error group. */
export const isNarrowed = ({ thread, type, tag, error, q, from, to }: DlqSearch): boolean =>
  [thread, type, tag, error, q, from, to].some((filter) => filter !== undefined);

/** A bulk action. */
export const bulkActionSearch = deadTaskSearch.extend({
  action: operationAction.optional().catch(undefined),
  phase: taskPhase.optional(),
  priority: text,
  limitKey: text,
  joinId: text,
  /** Ids of selected tasks, separated by commas. */
  ids: text,
  first: text,
  /** The reason that the operator has typed in the dialog that led here. */
  reason: text,
});

export type BulkActionSearch = z.output<typeof bulkActionSearch>;

/** One operation; `outcome` filters its tasks. */
export const operationSearch = z.object({ outcome: text });

/** The settings; `create` opens the form of a new key or operator, `open` is the operator in the panel. */
export const settingsSearch = z.object({
  part: choice(['account', 'operators', 'keys']),
  create: text,
  open: text,
});

export type SettingsSearch = z.output<typeof settingsSearch>;

/** The tabs of the settings. */
export type SettingsPart = NonNullable<SettingsSearch['part']>;

/** Alerts; `create` and `open` show the form of a channel, `silence` that of a silence for these queues and `kind`. */
export const alertsSearch = z.object({ create: text, open: text, silence: text, kind: text });

/** The audit log: its filter, and `open`, the entry in the panel. */
export const auditSearch = z.object({
  actor: text,
  action: text,
  target: text,
  from: text,
  to: text,
  open: text,
});

export type AuditSearch = z.output<typeof auditSearch>;

const trimmed = (value: string | undefined): string | undefined => value?.trim() || undefined;

const timeParameter = (value: string | undefined): string | undefined =>
  value !== undefined && !Number.isNaN(Date.parse(value)) ? new Date(value).toISOString() : undefined;

/** The console saves a form with PUT, and programs often use PATCH. Whoever looks for edits means both. */
const editActions = [
  ['queue.put', 'queue.patch'],
  ['schedule.put', 'schedule.patch'],
] as const;

/** The actions that the filter of the audit log treats as one. */
export const actionsLike = (action: AuditAction): readonly AuditAction[] =>
  editActions.find((actions) => actions.some((one) => one === action)) ?? [action];

/** Converts the search of the audit log to the filter of the API, without its issues. */
export const auditFilterOf = ({ actor, action, target, from, to }: AuditSearch): AuditFilter => ({
  actor: trimmed(actor),
  actions: auditAction.transform(actionsLike).safeParse(action).data,
  target: target || undefined,
  from: timeParameter(from),
  to: timeParameter(to),
});

/** A sentence for each value in the search of the audit log that is no filter. */
export const auditIssuesOf = (search: AuditSearch): string[] => {
  const { actions: action, ...times } = auditFilterOf(search);
  const filter = { action, ...times };
  return (['action', 'from', 'to'] as const).flatMap((name) => {
    const value = trimmed(search[name]);
    if (value === undefined || filter[name] !== undefined) return [];
    return `“${value}” is not ${name === 'action' ? 'an action' : 'a time'}.`;
  });
};
