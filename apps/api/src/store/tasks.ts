import { type Backoff, defaultPriority } from '@spool/contracts';
import { compareTaskIds } from '@spool/thread-engine';
import { batchesWithin } from '../batches.js';
import type { Sql } from '../database/pipelined-session.js';
import { HexBytes } from '../database/statement-text.js';
import { sqlTime, sqlTimeOrNull } from '../time.js';
import {
  deferRows,
  deletionById,
  hexOrNull,
  idList,
  idTable,
  idValues,
  indexBy,
  insertGenerating,
  insertGeneratingAtEnd,
  msOrNull,
  rowTable,
  textOrNull,
} from './sql.js';
import { insertTags } from './task-tags.js';

/** The columns that a task carries unchanged from table to table. */
export const carriedColumns = [
  'queue_id',
  'thread_key',
  'thread_id',
  'type',
  'attempt',
  'max_attempts',
  'refunded_attempts',
  'backoff',
  'scheduled_at',
  'enqueued_at',
  'payload',
  'payload_bytes',
  'traceparent',
  'restarted_from',
  'dead_letter',
  'schedule',
  'priority',
  'limit_key',
  'tags',
] as const;

/** These columns for a SELECT from the table of that alias. */
export const carriedFrom = (alias: string): string =>
  carriedColumns.map((name) => `${alias}.${name}`).join(', ');

/** These columns for an INSERT. */
export const carriedInto = carriedColumns.join(', ');

/** Where a live task belongs. It is read without a lock and checked under it: only R26 and R27 change it. */
export interface TaskLocation {
  readonly id: string;
  readonly queueId: number;
  readonly threadKey: string | null;
}

/** A live task as a decision needs it. */
export interface LiveTask extends TaskLocation {
  readonly threadId: string | null;
  readonly type: string | null;
  readonly attempt: number;
  readonly maxAttempts: number;
  /** The task's own backoff as JSON, or null for its queue's. */
  readonly backoff: string | null;
  readonly scheduledAtMs: number;
  /** From when it may be dequeued; null while it waits or is IN_PROGRESS. */
  readonly eligibleAtMs: number | null;
  readonly payloadBytes: number;
  /** Whether a read waits for its outcome. */
  readonly isAwaited: boolean;
  /** The dead task that it is the restart of (R9). */
  readonly restartedFrom: string | null;
  readonly traceparent: string | null;
  /** The run of a schedule that enqueued it, as JSON; null for any other task. */
  readonly schedule: string | null;
  readonly priority: number;
  /** The priority with which it competes: its own, or one that it has inherited (R21). */
  readonly readyPriority: number;
  readonly limitKey: string | null;
  /** A JSON array, or null for none. */
  readonly tags: string | null;
}

/** A live task's row after a change. */
export interface TaskUpdate {
  readonly id: string;
  readonly scheduledAtMs: number;
  readonly attempt: number;
  readonly eligibleAtMs: number | null;
}

/** A row of {@link liveColumns}. */
export interface LiveTaskRow {
  id: string;
  queue_id: number;
  thread_key: Buffer | null;
  thread_id: Buffer | null;
  type: Buffer | null;
  attempt: number;
  max_attempts: number;
  backoff: string | null;
  scheduled_at: Date;
  ready_at: Date | null;
  payload_bytes: number;
  awaited: number;
  restarted_from: string | null;
  traceparent: string | null;
  schedule: string | null;
  priority: number;
  ready_priority: number;
  limit_key: Buffer | null;
  tags: string | null;
}

const byId = 'FROM tasks t FORCE INDEX (PRIMARY) WHERE t.id IN (?)';
/** The columns of a {@link LiveTask} `t`. */
export const liveColumns =
  't.id, t.queue_id, t.thread_key, t.thread_id, t.type, t.awaited, t.attempt, t.max_attempts, t.backoff, t.scheduled_at, ' +
  't.ready_at, t.payload_bytes, t.restarted_from, t.traceparent, t.schedule, t.priority, t.ready_priority, ' +
  't.limit_key, t.tags';
const selectOwnBackoff = 'SELECT backoff FROM tasks WHERE id = ?';
const selectLocations = `SELECT t.id, t.queue_id, t.thread_key ${byId}`;
const lockTasksById = `SELECT ${liveColumns} ${byId} FOR UPDATE`;
const updateTasksById = `
  UPDATE ${rowTable({ id: 'BIGINT', scheduled: 'DATETIME(3)', attempt: 'INT', ready: 'DATETIME(3)' })} j
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = j.id
  SET t.scheduled_at = j.scheduled, t.attempt = j.attempt, t.ready_at = j.ready, t.ready_priority = t.priority,
    t.lane = ''`;
const updatePrioritiesById = `
  UPDATE ${rowTable({ id: 'BIGINT', own: 'INT', ready: 'INT' })} j
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = j.id
  SET t.priority = j.own, t.ready_priority = j.ready, t.lane = ''`;
const updateQueuesById = `
  UPDATE ${rowTable({ id: 'BIGINT', queue: 'BIGINT', ready: 'DATETIME(3)' })} j
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = j.id
  SET t.queue_id = j.queue, t.ready_at = j.ready, t.ready_priority = t.priority, t.lane = ''`;
const deleteTasksById = deletionById('tasks');

const locationOf = (row: Pick<LiveTaskRow, 'id' | 'queue_id' | 'thread_key'>): TaskLocation => ({
  id: row.id,
  queueId: row.queue_id,
  threadKey: hexOrNull(row.thread_key),
});

/** Maps a row of {@link liveColumns}. */
export const liveTaskOf = (row: LiveTaskRow): LiveTask => ({
  id: row.id,
  queueId: row.queue_id,
  threadKey: hexOrNull(row.thread_key),
  threadId: textOrNull(row.thread_id),
  type: textOrNull(row.type),
  attempt: row.attempt,
  maxAttempts: row.max_attempts,
  backoff: row.backoff,
  scheduledAtMs: row.scheduled_at.getTime(),
  eligibleAtMs: msOrNull(row.ready_at),
  payloadBytes: row.payload_bytes,
  isAwaited: row.awaited === 1,
  restartedFrom: row.restarted_from,
  traceparent: row.traceparent,
  schedule: row.schedule,
  priority: row.priority,
  readyPriority: row.ready_priority,
  limitKey: textOrNull(row.limit_key),
  tags: row.tags,
});

/** Reads where live tasks belong, without a lock. */
export const locateTasks = async (sql: Sql, ids: readonly string[]): Promise<TaskLocation[]> =>
  ids.length === 0 ? [] : (await sql.rows<LiveTaskRow>(selectLocations, [idValues(ids)])).map(locationOf);

/** Locks live tasks in the order of their ids, and reads them as they now are. */
export const lockTasks = async (sql: Sql, ids: readonly string[]): Promise<Map<string, LiveTask>> => {
  if (ids.length === 0) return new Map();
  const rows = await sql.rows<LiveTaskRow>(lockTasksById, [idValues(ids)]);
  return indexBy(rows.map(liveTaskOf), ({ id }) => id);
};

/** Updates the rows of live tasks. Each returns to its own priority and to the main lane. */
export const updateTasks = (sql: Sql, updates: readonly TaskUpdate[]): void => {
  if (updates.length === 0) return;
  const rows = updates
    .toSorted((left, right) => compareTaskIds(left.id, right.id))
    .map((update) => ({
      id: update.id,
      scheduled: sqlTime(update.scheduledAtMs),
      attempt: update.attempt,
      ready: sqlTimeOrNull(update.eligibleAtMs),
    }));
  sql.defer(updateTasksById, [JSON.stringify(rows)]);
};

/** Updates the priorities of locked tasks. Each keeps its time, and returns to the main lane. */
export const updatePriorities = (
  sql: Sql,
  tasks: readonly Pick<LiveTask, 'id' | 'priority' | 'readyPriority'>[],
): void => {
  const rows = tasks.map(({ id, priority, readyPriority }) => ({ id, own: priority, ready: readyPriority }));
  if (rows.length > 0) sql.defer(updatePrioritiesById, [JSON.stringify(rows)]);
};

/** Puts locked tasks into the main lanes of other queues, with their own priorities. */
export const updateQueuesOfTasks = (
  sql: Sql,
  tasks: readonly Pick<LiveTask, 'id' | 'queueId' | 'eligibleAtMs'>[],
): void => {
  const rows = tasks.map(({ id, queueId, eligibleAtMs }) => ({
    id,
    queue: queueId,
    ready: sqlTimeOrNull(eligibleAtMs),
  }));
  if (rows.length > 0) sql.defer(updateQueuesById, [JSON.stringify(rows)]);
};

/** Deletes tasks from the live table. */
export const deleteTasks = (sql: Sql, ids: readonly string[]): void => {
  if (ids.length > 0) sql.defer(...deleteTasksById(ids));
};

/** Parses the column `backoff`, which the contract checked when the task was enqueued. */
export const parseBackoff = (text: string | null): Backoff | null =>
  text === null ? null : (JSON.parse(text) as Backoff);

/** A live task's own backoff; null when its queue's applies. */
export const readOwnBackoff = async (sql: Sql, id: string): Promise<Backoff | null> => {
  const [row] = await sql.rows<{ backoff: string | null }>(selectOwnBackoff, [id]);
  return parseBackoff(row?.backoff ?? null);
};

/** The row of a task to be inserted. */
export interface TaskInsert {
  readonly queueId: number;
  readonly threadKey: string | null;
  readonly threadId: string | null;
  readonly type: string | null;
  readonly attempt: number;
  readonly maxAttempts: number;
  readonly backoff: string | null;
  readonly scheduledAtMs: number;
  readonly eligibleAtMs: number | null;
  readonly enqueuedAtMs: number;
  readonly payload: string;
  readonly payloadBytes: number;
  readonly traceparent: string | null;
  readonly restartedFrom: string | null;
  readonly deadLetter: string | null;
  readonly schedule: string | null;
  readonly priority: number;
  readonly limitKey: string | null;
  /** A JSON array, or null for none. */
  readonly tags: string | null;
  /** Whether it begins in the lane of its key. */
  readonly isParked: boolean;
}

const usualColumns =
  'queue_id, ready_at, thread_key, thread_id, type, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes';
const optionalColumns =
  'backoff, traceparent, restarted_from, dead_letter, schedule, priority, ready_priority, limit_key, tags, lane';
const insertPlainRows = `INSERT INTO tasks (${usualColumns}) VALUES ?`;
const insertWholeRows = `INSERT INTO tasks (${usualColumns}, ${optionalColumns}) VALUES ?`;

/** A byte may become two in a statement, and the smallest usual packet limit is 16 MiB. */
const statementBytes = 1024 * 1024;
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
  task.backoff,
  task.traceparent,
  task.restartedFrom,
  task.deadLetter,
  task.schedule,
  task.priority,
  task.priority,
  task.limitKey,
  task.tags,
  task.isParked ? task.limitKey : '',
];

/** Whether all optional columns of a task have their defaults. Without them an insert costs the server a fifth less. */
const isPlain = (task: TaskInsert): boolean =>
  task.priority === defaultPriority &&
  (task.backoff ?? task.traceparent ?? task.restartedFrom ?? task.deadLetter ?? task.schedule) === null &&
  (task.limitKey ?? task.tags) === null;

const insertionOf = (tasks: readonly TaskInsert[]) =>
  tasks.every(isPlain)
    ? { statement: insertPlainRows, valuesOf: usualValuesOf }
    : { statement: insertWholeRows, valuesOf: wholeValuesOf };

const bytesOf = ({ payloadBytes, deadLetter, tags }: TaskInsert): number =>
  payloadBytes + Buffer.byteLength(deadLetter ?? '') + Buffer.byteLength(tags ?? '');

const batchesOf = (tasks: readonly TaskInsert[]): Iterable<TaskInsert[]> =>
  batchesWithin(tasks, statementBytes, bytesOf, statementRows);

/** The ids of inserted tasks, in order. */
export interface InsertedIds {
  /** Null where they come with the commit. */
  readonly known: readonly string[] | null;
  /** Resolves to the ids, at the latest once the transaction has ended. */
  readonly all: () => Promise<readonly string[]>;
}

/** Ids that have been read already. */
export const knownIds = (ids: readonly string[]): InsertedIds => ({
  known: ids,
  all: () => Promise.resolve(ids),
});

/**
 * Inserts tasks with a statement that travels with the next one where one statement takes them all. Until another row
 * is inserted, {@link insertedAt} names their ids in SQL.
 */
export const insertTaskRowsAtEnd = async (sql: Sql, tasks: readonly TaskInsert[]): Promise<InsertedIds> => {
  const fitsOneStatement = [...batchesOf(tasks)].length === 1;
  const needsIds = tasks.some(({ tags }) => tags !== null);
  if (sql.marker === null || !fitsOneStatement || needsIds) return knownIds(await insertTaskRows(sql, tasks));
  const { statement, valuesOf } = insertionOf(tasks);
  return { known: null, all: await insertGeneratingAtEnd(sql, statement, tasks.map(valuesOf)) };
};

/** Inserts tasks and indexes their tags; returns their ids, in order. */
export const insertTaskRows = async (sql: Sql, tasks: readonly TaskInsert[]): Promise<string[]> => {
  const { statement, valuesOf } = insertionOf(tasks);
  const ids = await insertGenerating(
    sql,
    statement,
    Array.from(batchesOf(tasks), (batch) => batch.map(valuesOf)),
  );
  insertTags(
    sql,
    ids.map((id, index) => ({ id, tags: tasks[index]?.tags ?? null })),
  );
  return ids;
};

const selectPayloads = `
  SELECT t.id, t.payload FROM ${idTable} j STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = j.id`;

/** Payloads of live tasks, as JSON texts by id. */
export const readPayloads = async (sql: Sql, ids: readonly string[]): Promise<Map<string, string>> => {
  const rows = await sql.rows<{ id: string; payload: string }>(selectPayloads, [idList(ids)]);
  return new Map(rows.map((row) => [row.id, row.payload]));
};

const updatePayloadsById = `
  UPDATE ${rowTable({ id: 'BIGINT', payload: 'MEDIUMTEXT CHARACTER SET utf8mb4', bytes: 'INT' })} j
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = j.id SET t.payload = j.payload, t.payload_bytes = j.bytes`;

/** Replaces the payloads of locked tasks. */
export const updatePayloads = (
  sql: Sql,
  tasks: readonly { readonly id: string; readonly payload: string }[],
): Promise<void> =>
  deferRows(
    sql,
    updatePayloadsById,
    tasks.map(({ id, payload }) => ({ id, payload, bytes: Buffer.byteLength(payload) })),
  );
