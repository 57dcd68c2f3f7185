import type { Backoff } from '@spool/contracts';
import { compareTaskIds } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { indexBy } from '../../shared/collections.js';
import { sqlTime, sqlTimeOrNull } from '../../shared/time.js';
import { hexOrNull, msOrNull, textOrNull } from '../sql/column-values.js';
import { deletionById } from '../sql/deletions.js';
import { idValues, rowTable } from '../sql/key-lists.js';
import { attributeColumns, attributesFrom, attributesOfRow, type TaskAttributes } from './task-attributes.js';

/** The columns that a task carries unchanged from table to table. */
export const carriedColumns = [
  'queue_id',
  'thread_key',
  'thread_id',
  'type',
  'attempt',
  'max_attempts',
  'refunded_attempts',
  'scheduled_at',
  'enqueued_at',
  'payload',
  'payload_bytes',
  ...attributeColumns,
];

/** {@link carriedColumns} for a SELECT from the table with this alias. */
export const carriedFrom = (alias: string): string =>
  carriedColumns.map((name) => `${alias}.${name}`).join(', ');

/** SQL for the newer task that supersedes the live task `t` once `t` is dead or cancelled (D5). */
export const supersederOfEnded = 'COALESCE(t.superseded_by, t.outdated_by)';

/** {@link carriedColumns} for an INSERT. */
export const carriedInto = carriedColumns.join(', ');

/**
 * A live task's queue and thread. They are first read without a lock, and rechecked once the task is locked. They
 * change only when a cancelled task is restored (R26) or a task is moved (R27).
 */
export interface TaskLocation {
  readonly id: string;
  readonly queueId: number;
  readonly threadKey: string | null;
}

/** A live task without its payload, with the fields needed to decide what happens to it next. */
export interface LiveTask extends TaskLocation, TaskAttributes {
  readonly threadId: string | null;
  readonly type: string | null;
  readonly attempt: number;
  readonly maxAttempts: number;
  readonly scheduledAtMs: number;
  readonly enqueuedAtMs: number;
  /** The time from which the task may be dequeued. Null while it waits in its thread or is IN_PROGRESS. */
  readonly eligibleAtMs: number | null;
  readonly payloadBytes: number;
  /** Whether a caller is waiting for the task's outcome. */
  readonly isAwaited: boolean;
  /**
   * Whether the task may have run without its worker reporting it. With lookahead, a worker reserves a thread's next
   * tasks along with the leased one. If that lease lapses, all of these tasks get the flag (A6).
   */
  readonly isPossiblyRun: boolean;
  /** The newer task that took this task's dedup key while a worker had this task (D2). */
  readonly supersededBy: string | null;
  /** Whether that newer task came with `replace`, and so takes this task's place in a thread with strict order. */
  readonly passesPlace: boolean;
  /** The task's consecutive lapses. Enough of them make it a suspect, which may be crashing its workers (R33). */
  readonly lapses: number;
  /** The task's effective priority: its own, or a priority inherited from another member of its thread (R21). */
  readonly readyPriority: number;
}

/** A live task's row after a change. */
export interface TaskUpdate {
  readonly id: string;
  readonly scheduledAtMs: number;
  readonly attempt: number;
  readonly eligibleAtMs: number | null;
  /** Whether the task goes into the lane of its limit key (see `claim/lanes.ts`). */
  readonly isParked?: boolean;
  /** Whether a worker has had the task in an attempt that did not count. Only replicas of 0.13.0 read this. */
  readonly isReleased?: boolean;
}

/** The columns that live, dead and finished tasks have in common. */
export interface TaskRow {
  id: string;
  queue_id: number;
  thread_key: Buffer | null;
  thread_id: Buffer | null;
  type: Buffer | null;
  max_attempts: number;
  scheduled_at: Date;
  enqueued_at: Date;
}

/** A row of {@link liveColumns}. */
export interface LiveTaskRow extends TaskRow {
  attempt: number;
  ready_at: Date | null;
  payload_bytes: number;
  awaited: number;
  possibly_run: number;
  superseded_by: string | null;
  passes_place: number;
  lapses: number;
  ready_priority: number;
}

const byId = 'FROM tasks t FORCE INDEX (PRIMARY) WHERE t.id IN (?)';
/** The columns of a {@link LiveTask} `t`. */
export const liveColumns =
  't.id, t.queue_id, t.thread_key, t.thread_id, t.type, t.awaited, t.attempt, t.max_attempts, t.scheduled_at, ' +
  `t.enqueued_at, t.ready_at, t.payload_bytes, t.ready_priority, t.possibly_run, t.superseded_by, t.passes_place, ` +
  `t.lapses, ${attributesFrom('t')}`;
const selectOwnBackoff = 'SELECT backoff FROM tasks WHERE id = ?';
const selectLocations = `SELECT /* any order */ t.id, t.queue_id, t.thread_key ${byId}`;
const lockTasksById = `SELECT /* any order */ ${liveColumns} ${byId} FOR UPDATE`;
const updateTasksById = `
  UPDATE /* any order */ ${rowTable({ id: 'BIGINT', scheduled: 'DATETIME(3)', attempt: 'INT', ready: 'DATETIME(3)', parked: 'INT', released: 'INT' })} j
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = j.id
  SET t.scheduled_at = j.scheduled, t.attempt = j.attempt, t.ready_at = j.ready, t.ready_priority = t.priority,
    t.lane = COALESCE(IF(j.parked, t.limit_key, NULL), ''), t.released = COALESCE(j.released, t.released)`;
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

/**
 * Converts a row to a {@link LiveTask}. The attributes are copied one by one, because an object spread would take
 * longer than the rest of this function.
 */
export const liveTaskOf = (row: LiveTaskRow): LiveTask => {
  const attributes = attributesOfRow(row);
  return {
    id: row.id,
    queueId: row.queue_id,
    threadKey: hexOrNull(row.thread_key),
    threadId: textOrNull(row.thread_id),
    type: textOrNull(row.type),
    attempt: row.attempt,
    maxAttempts: row.max_attempts,
    scheduledAtMs: row.scheduled_at.getTime(),
    enqueuedAtMs: row.enqueued_at.getTime(),
    eligibleAtMs: msOrNull(row.ready_at),
    payloadBytes: row.payload_bytes,
    isAwaited: row.awaited === 1,
    isPossiblyRun: row.possibly_run === 1,
    supersededBy: row.superseded_by,
    passesPlace: row.passes_place === 1,
    lapses: row.lapses,
    readyPriority: row.ready_priority,
    backoff: attributes.backoff,
    traceparent: attributes.traceparent,
    restartedFrom: attributes.restartedFrom,
    deadLetter: attributes.deadLetter,
    schedule: attributes.schedule,
    priority: attributes.priority,
    limitKey: attributes.limitKey,
    tags: attributes.tags,
    followsFrom: attributes.followsFrom,
    joinId: attributes.joinId,
    endedJoin: attributes.endedJoin,
    expiresAtMs: attributes.expiresAtMs,
    inheritedKey: attributes.inheritedKey,
  };
};

/** Reads the queue and thread of live tasks, without locking them. */
export const locateTasks = async (sql: Sql, ids: readonly string[]): Promise<TaskLocation[]> =>
  ids.length === 0 ? [] : (await sql.rows<LiveTaskRow>(selectLocations, [idValues(ids)])).map(locationOf);

/** Locks live tasks in the order of their ids, and reads them as they now are. */
export const lockTasks = async (sql: Sql, ids: readonly string[]): Promise<Map<string, LiveTask>> => {
  if (ids.length === 0) return new Map();
  const rows = await sql.rows<LiveTaskRow>(lockTasksById, [idValues(ids)]);
  return indexBy(rows.map(liveTaskOf), ({ id }) => id);
};

/** Updates live tasks. Also drops any inherited priority, and moves parked tasks back to the main lane. */
export const updateTasks = (sql: Sql, updates: readonly TaskUpdate[]): void => {
  if (updates.length === 0) return;
  const rows = updates
    .toSorted((left, right) => compareTaskIds(left.id, right.id))
    .map((update) => ({
      id: update.id,
      scheduled: sqlTime(update.scheduledAtMs),
      attempt: update.attempt,
      ready: sqlTimeOrNull(update.eligibleAtMs),
      parked: update.isParked === true ? 1 : undefined,
      released: update.isReleased === true ? 1 : undefined,
    }));
  sql.defer(updateTasksById, [JSON.stringify(rows)]);
};

/** Updates the priorities of locked tasks, and moves parked tasks back to the main lane. Times do not change. */
export const updatePriorities = (
  sql: Sql,
  tasks: readonly Pick<LiveTask, 'id' | 'priority' | 'readyPriority'>[],
): void => {
  const rows = tasks.map(({ id, priority, readyPriority }) => ({ id, own: priority, ready: readyPriority }));
  if (rows.length > 0) sql.defer(updatePrioritiesById, [JSON.stringify(rows)]);
};

/** Moves locked tasks to other queues. Each task enters the main lane, and loses any inherited priority. */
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

export const deleteTasks = (sql: Sql, ids: readonly string[]): void => {
  if (ids.length > 0) sql.defer(...deleteTasksById(ids));
};

/** Parses the column `backoff`, which the contract checked when the task was enqueued. */
export const parseBackoff = (text: string | null): Backoff | null =>
  text === null ? null : (JSON.parse(text) as Backoff);

/** Reads a live task's own backoff. Returns null if the task uses its queue's backoff. */
export const readOwnBackoff = async (sql: Sql, id: string): Promise<Backoff | null> => {
  const [row] = await sql.rows<{ backoff: string | null }>(selectOwnBackoff, [id]);
  return parseBackoff(row?.backoff ?? null);
};
