import { batchesWithin } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { HexBytes } from '../../database/statement-text.js';
import { sqlTime, sqlTimeOrNull } from '../../shared/time.js';
import { checkAtExpiry } from './expiry-checks.js';
import { insertJoinTasks } from '../joins/join-tasks.js';
import { insertGenerating, insertGeneratingAtEnd } from '../sql/generated-ids.js';
import {
  attributeBytes,
  attributeColumns,
  attributeValues,
  hasAttributes,
  noAttributes,
  type TaskAttributes,
} from './task-attributes.js';
import { insertLargePayloads, isLarge, payloadBytesPerStatement } from './payloads.js';
import { insertTags } from './task-tags.js';

/** The row of a task to be inserted. */
export interface TaskInsert {
  readonly queueId: number;
  readonly threadKey: string | null;
  readonly threadId: string | null;
  readonly type: string | null;
  readonly attempt: number;
  readonly maxAttempts: number;
  readonly scheduledAtMs: number;
  readonly eligibleAtMs: number | null;
  readonly enqueuedAtMs: number;
  readonly payload: string;
  readonly payloadBytes: number;
  readonly attributes: TaskAttributes;
  /** Whether the task begins in the lane of its limit key (see `claim/lanes.ts`). */
  readonly isParked: boolean;
}

const usualColumns =
  'queue_id, ready_at, thread_key, thread_id, type, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes';
const optionalColumns = `${attributeColumns.join(', ')}, ready_priority, lane`;
const insertPlainRows = `INSERT INTO tasks (${usualColumns}) VALUES ?`;
const insertWholeRows = `INSERT INTO tasks (${usualColumns}, ${optionalColumns}) VALUES ?`;

const statementRows = 1_000;

const usualValuesOf = (task: TaskInsert): unknown[] => [
  task.queueId,
  sqlTimeOrNull(task.eligibleAtMs),
  task.threadKey === null ? null : new HexBytes(task.threadKey),
  task.threadId,
  task.type,
  task.attempt,
  task.maxAttempts,
  sqlTime(task.scheduledAtMs),
  sqlTime(task.enqueuedAtMs),
  task.payload,
  task.payloadBytes,
];

const wholeValuesOf = (task: TaskInsert): unknown[] => [
  ...usualValuesOf(task),
  ...attributeValues(task.attributes),
  task.attributes.priority,
  task.isParked ? task.attributes.limitKey : '',
];

/** Omits the optional columns if no task needs them, which makes the insert about 20% cheaper for the database. */
const insertionOf = (tasks: readonly TaskInsert[]) =>
  tasks.some(({ attributes }) => hasAttributes(attributes))
    ? { statement: insertWholeRows, valuesOf: wholeValuesOf }
    : { statement: insertPlainRows, valuesOf: usualValuesOf };

const bytesOf = ({ payload, payloadBytes, attributes }: TaskInsert): number =>
  (payload === '' ? 0 : payloadBytes) + attributeBytes(attributes);

const batchesOf = (tasks: readonly TaskInsert[]): Iterable<TaskInsert[]> =>
  batchesWithin(tasks, payloadBytesPerStatement, bytesOf, statementRows);

/** Empties the payloads that get rows of their own. */
const rowsOf = (tasks: readonly TaskInsert[], storesApart: boolean): readonly TaskInsert[] =>
  storesApart && tasks.some(isLarge)
    ? tasks.map((task) => (isLarge(task) ? { ...task, payload: '' } : task))
    : tasks;

/** The ids of inserted tasks, in order. */
export interface InsertedIds {
  /**
   * The ids, if they are known already. Null if the INSERT was deferred, so that they may not arrive until the commit.
   */
  readonly known: readonly string[] | null;
  /** Returns the ids, even if `known` is null. Calling this before the commit may cost an extra round trip. */
  readonly all: () => Promise<readonly string[]>;
}

/** Wraps ids that are already known as {@link InsertedIds}. */
export const knownIds = (ids: readonly string[]): InsertedIds => ({
  known: ids,
  all: () => Promise.resolve(ids),
});

/**
 * Inserts tasks. If they fit in one INSERT and their ids are not needed yet, the INSERT is deferred and sent with the
 * next statement. SQL can refer to the new ids with {@link insertedAt} until another row is inserted.
 */
export const insertTaskRowsAtEnd = async (
  sql: Sql,
  tasks: readonly TaskInsert[],
  storesApart: boolean,
): Promise<InsertedIds> => {
  const fitsOneStatement = [...batchesOf(tasks)].length === 1;
  const needsIds = tasks.some(
    ({ attributes }) => (attributes.tags ?? attributes.joinId ?? attributes.expiresAtMs) !== null,
  );
  if (sql.marker === null || !fitsOneStatement || needsIds)
    return knownIds(await insertTaskRows(sql, tasks, storesApart));
  const { statement, valuesOf } = insertionOf(tasks);
  const all = await insertGeneratingAtEnd(sql, statement, rowsOf(tasks, storesApart).map(valuesOf));
  if (storesApart) await insertLargePayloads(sql, tasks, null);
  return { known: null, all };
};

/** Inserts tasks and indexes their tags, joins and expiries; returns their ids, in order. With `storesApart`, large payloads get rows of their own. */
export const insertTaskRows = async (
  sql: Sql,
  tasks: readonly TaskInsert[],
  storesApart: boolean,
): Promise<string[]> => {
  const { statement, valuesOf } = insertionOf(tasks);
  const ids = await insertGenerating(
    sql,
    statement,
    Array.from(batchesOf(rowsOf(tasks, storesApart)), (batch) => batch.map(valuesOf)),
  );
  if (storesApart) await insertLargePayloads(sql, tasks, ids);
  const indexed = tasks.flatMap(({ attributes }, index) =>
    attributes === noAttributes ? [] : { ...attributes, id: ids[index] ?? '' },
  );
  insertTags(sql, indexed);
  insertJoinTasks(sql, indexed);
  checkAtExpiry(sql, indexed);
  return ids;
};
