/**
 * A task's optional fields, which are set at enqueue. When you add a field, also describe its column in the constant
 * `table` further down, or the build fails.
 */
import { defaultPriority, derivedIdempotencyKey, type NewTask } from '@spool/contracts';
import { sqlTimeOrNull } from '../../shared/time.js';
import { textOrNull } from '../sql/column-values.js';
import { storedTags } from './task-tags.js';

export interface TaskAttributes {
  /** The task's own backoff as JSON, or null to use the queue's backoff. */
  readonly backoff: string | null;
  readonly traceparent: string | null;
  /** The id of the dead task that this task restarts (R9). */
  readonly restartedFrom: string | null;
  /** Where the task died before it was forwarded, as JSON. */
  readonly deadLetter: string | null;
  /** The schedule run that enqueued this task, as JSON. */
  readonly schedule: string | null;
  readonly priority: number;
  readonly limitKey: string | null;
  /** A JSON array, or null for none. */
  readonly tags: string | null;
  /** For a follow-up, the id of the task whose completion enqueued it (F2). */
  readonly followsFrom: string | null;
  readonly joinId: string | null;
  /** For a join's final task, the details of that join as JSON. */
  readonly endedJoin: string | null;
  readonly expiresAtMs: number | null;
  /**
   * The idempotency key of the task that this one was restarted or forwarded from (R9), if any. To get the key of any
   * task, use {@link idempotencyKeyOf}.
   */
  readonly inheritedKey: string | null;
}

type Name = keyof TaskAttributes;
type GivenTask = Omit<NewTask, 'payload'>;

interface Attribute<Value> {
  /** The column's name, which is the same in `tasks`, `dead_tasks` and `finished_tasks`. */
  readonly column: string;
  /** The column's default. */
  readonly unset: Value;
  /** Reads the value from a request. Undefined or null if the request has none, or if only Spool sets the attribute. */
  readonly given: (task: GivenTask) => Value | null | undefined;
  /** Set for a binary column that holds text. */
  readonly isBytes?: true;
  /** Set for a DATETIME column. The attribute's value is then in epoch milliseconds. */
  readonly isTime?: true;
}

const setBySpool = (): undefined => undefined;

const table: { readonly [Each in Name]: Attribute<TaskAttributes[Each]> } = {
  backoff: { column: 'backoff', unset: null, given: ({ backoff }) => backoff && JSON.stringify(backoff) },
  traceparent: { column: 'traceparent', unset: null, given: ({ traceparent }) => traceparent },
  restartedFrom: { column: 'restarted_from', unset: null, given: setBySpool },
  deadLetter: { column: 'dead_letter', unset: null, given: setBySpool },
  schedule: { column: 'schedule', unset: null, given: setBySpool },
  priority: { column: 'priority', unset: defaultPriority, given: ({ priority }) => priority },
  limitKey: { column: 'limit_key', unset: null, given: ({ limitKey }) => limitKey, isBytes: true },
  tags: { column: 'tags', unset: null, given: ({ tags }) => storedTags(tags) },
  followsFrom: { column: 'follows_from', unset: null, given: setBySpool },
  joinId: { column: 'join_id', unset: null, given: setBySpool },
  endedJoin: { column: 'ended_join', unset: null, given: setBySpool },
  expiresAtMs: { column: 'expiry', unset: null, given: ({ expiresAt }) => expiresAt, isTime: true },
  inheritedKey: { column: 'idempotency_key', unset: null, given: setBySpool },
};

const attributes = (Object.keys(table) as Name[]).map((name) => ({ name, ...table[name] }));

export const attributeColumns = attributes.map(({ column }) => column);

/** Builds the SELECT list of attribute columns for a table alias. */
export const attributesFrom = (alias: string): string =>
  attributeColumns.map((column) => `${alias}.${column}`).join(', ');

/** The default value of every attribute. Most tasks share this object. */
export const noAttributes = Object.fromEntries(attributes.map(({ name, unset }) => [name, unset])) as Record<
  Name,
  unknown
> as TaskAttributes;

const collect = <Source>(
  source: Source,
  valueOf: (attribute: (typeof attributes)[number], source: Source) => unknown,
): TaskAttributes => {
  let collected = noAttributes;
  for (const attribute of attributes) {
    const value = valueOf(attribute, source) ?? attribute.unset;
    if (value !== attribute.unset) collected = { ...collected, [attribute.name]: value };
  }
  return collected;
};

export const attributesOfRequest = (task: GivenTask): TaskAttributes =>
  collect(task, ({ given }, source) => given(source));

/** Reads the attributes from a row that was selected with {@link attributesFrom}. */
export const attributesOfRow = (row: object): TaskAttributes =>
  collect(row, ({ column, isBytes, isTime }, source) => {
    const stored: unknown = (source as Readonly<Record<string, unknown>>)[column];
    if (stored === null) return null;
    if (isTime === true) return (stored as Date | null | undefined)?.getTime();
    return isBytes === true ? textOrNull(stored as Buffer | null) : stored;
  });

/** Returns a task's attributes as SQL parameters, in the order of {@link attributeColumns}. */
export const attributeValues = (task: TaskAttributes): unknown[] =>
  attributes.map(({ name, isTime }) =>
    isTime === true ? sqlTimeOrNull(task[name] as number | null) : task[name],
  );

export const idempotencyKeyOf = (
  { id, enqueuedAtMs }: { readonly id: string; readonly enqueuedAtMs: number },
  { inheritedKey }: TaskAttributes,
): string => inheritedKey ?? derivedIdempotencyKey(id, enqueuedAtMs);

export const hasAttributes = (task: TaskAttributes): boolean =>
  task !== noAttributes && attributes.some(({ name, unset }) => task[name] !== unset);

/** The number of bytes that a task's string attributes add to a statement. */
export const attributeBytes = (task: TaskAttributes): number =>
  task === noAttributes
    ? 0
    : attributeValues(task).reduce<number>(
        (sum, value) => sum + (typeof value === 'string' ? Buffer.byteLength(value) : 0),
        0,
      );
