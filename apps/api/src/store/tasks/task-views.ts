import type { TaskState } from '@spool/contracts';
import { type Phase, phaseOf } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { hasExpired } from './expired-tasks.js';
import { readLatestErrors } from './failed-attempts.js';
import { finishedStateOf } from './finished-tasks.js';
import { leaseKeyOfTask, readLeases } from '../leases/leases.js';
import { readStandingIds } from '../claim/reservations.js';
import { hexOrNull, msOrNull, textOrNull } from '../sql/column-values.js';
import { idValues } from '../sql/key-lists.js';
import { attributesFrom, attributesOfRow, type TaskAttributes } from './task-attributes.js';
import type { TaskRow } from './tasks.js';
import { payloadOf, requirePayloads } from './payloads.js';

/** A task in any state, in the same shape for all three task tables. */
export interface TaskRecord extends TaskAttributes {
  readonly id: string;
  readonly queueId: number;
  readonly queue: string;
  readonly threadKey: string | null;
  readonly threadId: string | null;
  readonly type: string | null;
  readonly state: TaskState;
  readonly phase: Phase | null;
  readonly isReserved: boolean;
  readonly isPossiblyRun: boolean;
  readonly hasExpired: boolean;
  readonly attempt: number;
  readonly maxAttempts: number;
  readonly refundedAttempts: number;
  readonly scheduledAtMs: number;
  readonly eligibleAtMs: number | null;
  readonly enqueuedAtMs: number;
  readonly endedAtMs: number | null;
  readonly error: { readonly type: string | null; readonly message: string } | null;
  /** Why a completed task has no result. */
  readonly resultError: string | null;
  readonly errorGroup: string | null;
  readonly lease: {
    readonly workerId: string;
    readonly startedAtMs: number;
    /** When the worker last extended the lease, or else when it took the lease. */
    readonly heardAtMs: number;
    readonly expiresAtMs: number;
    readonly progress: string | null;
  } | null;
  /** The attempt that completed the task. */
  readonly completion: { readonly workerId: string; readonly startedAtMs: number } | null;
  readonly successorId: string | null;
  readonly supersededBy: string | null;
  /** The task's effective priority while it is eligible. It may be inherited from another task in its thread (R21). */
  readonly readyPriority: number;
}

/** The payload and the result of a task, as JSON texts. */
export interface TaskTexts {
  readonly payload: string;
  readonly result: string | null;
}

export const taskTables = ['tasks', 'dead_tasks', 'finished_tasks'] as const;
export type TaskTable = (typeof taskTables)[number];

/** A row from {@link selectView}. The optional columns exist only for some of the task tables. */
export interface TaskViewRow extends TaskRow {
  source: TaskTable;
  queue_name: string;
  queue_paused: number;
  attempt: number;
  refunded_attempts: number;
  now: Date;
  ready_priority?: number;
  ready_at?: Date | null;
  possibly_run?: number;
  /** Whether the worker that is running this task's thread has reserved further tasks in it (lookahead). */
  may_be_reserved?: number | string | null;
  lease_worker?: Buffer | null;
  lease_started_at?: Date | null;
  lease_heard_at?: Date | null;
  lease_expires_at?: Date | null;
  lease_progress?: string | null;
  ended_at?: Date;
  has_expired?: number | string;
  error_type?: string | null;
  error_message?: string | null;
  error_group?: Buffer | null;
  finished_state?: number;
  worker_id?: Buffer | null;
  started_at?: Date | null;
  successor_id?: string | null;
  superseded_by?: string | null;
}

const ownColumns: Readonly<Record<TaskTable, string>> = {
  tasks: `t.ready_at, l.worker_id AS lease_worker, l.started_at AS lease_started_at, l.expires_at AS lease_expires_at,
    COALESCE(l.heard_at, l.started_at) AS lease_heard_at, l.progress AS lease_progress, t.ready_priority,
    t.possibly_run, t.superseded_by,
    EXISTS (SELECT 1 FROM leases r WHERE r.slot = t.thread_key AND r.reserved_ids IS NOT NULL) AS may_be_reserved`,
  dead_tasks: `t.died_at AS ended_at, t.error_type, t.error_message, t.error_group, t.superseded_by,
    ${hasExpired.dead_tasks} AS has_expired`,
  finished_tasks: `t.finished_at AS ended_at, t.error_type, t.error_message, t.state AS finished_state, t.worker_id,
    t.started_at, t.successor_id, t.superseded_by, ${hasExpired.finished_tasks} AS has_expired`,
};
export const joinLease = `LEFT JOIN leases l
  ON l.slot = ${leaseKeyOfTask('t')} AND l.task_id = t.id`;

/**
 * The FROM clause for tasks `t` with their queues `q`, plus leases `l` for live tasks. The join order is forced,
 * because an optimizer that started from the small `queues` table would have to sort all their tasks.
 */
export const fromView = (table: TaskTable, index = 'PRIMARY'): string => `
  FROM ${table} t FORCE INDEX (${index}) STRAIGHT_JOIN queues q FORCE INDEX (PRIMARY) ON q.id = t.queue_id
  ${table === 'tasks' ? joinLease : ''}`;

/** Selects a {@link TaskViewRow} for each task of {@link fromView}. */
export const selectView = (table: TaskTable, index = 'PRIMARY'): string => `
  SELECT '${table}' AS source, t.id, t.queue_id, q.name AS queue_name, q.paused AS queue_paused, t.thread_key,
    t.thread_id, t.type, t.attempt, t.max_attempts, t.scheduled_at, t.enqueued_at,
    ${attributesFrom('t')}, t.refunded_attempts, NOW(3) AS now, ${ownColumns[table]}
  ${fromView(table, index)}`;

const leaseOf = (row: TaskViewRow): TaskRecord['lease'] =>
  row.lease_worker && row.lease_started_at && row.lease_expires_at && row.lease_heard_at
    ? {
        workerId: row.lease_worker.toString('utf8'),
        startedAtMs: row.lease_started_at.getTime(),
        expiresAtMs: row.lease_expires_at.getTime(),
        heardAtMs: row.lease_heard_at.getTime(),
        progress: row.lease_progress ?? null,
      }
    : null;

const stateOf = (row: TaskViewRow): TaskState => {
  switch (row.source) {
    case 'tasks':
      return leaseOf(row) === null ? 'ENQUEUED' : 'IN_PROGRESS';
    case 'dead_tasks':
      return 'DEAD';
    case 'finished_tasks':
      return finishedStateOf(row.finished_state ?? 0);
  }
};

const phaseOfRow = (row: TaskViewRow): Phase =>
  phaseOf({
    isQueuePaused: row.queue_paused === 1,
    eligibleAtMs: msOrNull(row.ready_at ?? null),
    attempt: row.attempt,
    nowMs: row.now.getTime(),
  });

const completionOf = (row: TaskViewRow): TaskRecord['completion'] =>
  row.worker_id && row.started_at
    ? { workerId: row.worker_id.toString('utf8'), startedAtMs: row.started_at.getTime() }
    : null;

const toRecord = (row: TaskViewRow, latestError: TaskRecord['error'], isReserved: boolean): TaskRecord => {
  const state = stateOf(row);
  const message = row.error_message ?? null;
  const attributes = attributesOfRow(row);
  return {
    id: row.id,
    queueId: row.queue_id,
    queue: row.queue_name,
    threadKey: hexOrNull(row.thread_key),
    threadId: textOrNull(row.thread_id),
    type: textOrNull(row.type),
    state,
    phase: state === 'ENQUEUED' ? phaseOfRow(row) : null,
    isReserved,
    isPossiblyRun: row.possibly_run === 1,
    hasExpired: Number(row.has_expired) === 1,
    attempt: row.attempt,
    maxAttempts: row.max_attempts,
    refundedAttempts: row.refunded_attempts,
    scheduledAtMs: row.scheduled_at.getTime(),
    eligibleAtMs: msOrNull(row.ready_at ?? null),
    enqueuedAtMs: row.enqueued_at.getTime(),
    endedAtMs: msOrNull(row.ended_at ?? null),
    error:
      message === null || state === 'COMPLETED' ? latestError : { type: row.error_type ?? null, message },
    resultError: state === 'COMPLETED' ? message : null,
    errorGroup: hexOrNull(row.error_group ?? null),
    lease: leaseOf(row),
    completion: state === 'COMPLETED' ? completionOf(row) : null,
    successorId: row.successor_id ?? null,
    supersededBy: row.superseded_by ?? null,
    readyPriority: row.ready_priority ?? attributes.priority,
    ...attributes,
  };
};

/** Converts rows from any task table to task records. A live task gets the error of its latest failed attempt. */
export const toRecords = async (sql: Sql, rows: readonly TaskViewRow[]): Promise<TaskRecord[]> => {
  const retried = rows.filter(({ source, attempt }) => source === 'tasks' && attempt > 0);
  const errors = await readLatestErrors(
    sql,
    retried.map(({ id }) => id),
  );
  const reservingKeys = rows.flatMap((row) =>
    Number(row.may_be_reserved) === 1 ? (hexOrNull(row.thread_key) ?? []) : [],
  );
  const standing = await readStandingIds(sql, [...(await readLeases(sql, reservingKeys)).values()]);
  const reservedIds = new Set([...standing.values()].flat());
  return rows.map((row) => toRecord(row, errors.get(row.id) ?? null, reservedIds.has(row.id)));
};

const readFrom = async (sql: Sql, table: TaskTable, id: string): Promise<TaskRecord | null> => {
  const rows = await sql.rows<TaskViewRow>(`${selectView(table)} WHERE t.id = ?`, [id]);
  return (await toRecords(sql, rows))[0] ?? null;
};

/**
 * Finds a task in any state, or returns null. Reads the live, dead and finished tables in that order, so that a task
 * that dies or finishes between two reads is still found.
 */
export const readTask = async (sql: Sql, id: string): Promise<TaskRecord | null> =>
  (await readFrom(sql, 'tasks', id)) ??
  (await readFrom(sql, 'dead_tasks', id)) ??
  (await readFrom(sql, 'finished_tasks', id));

/** Reads tasks in any state by id, unsorted. Call this in a snapshot, because tasks move between the tables. */
export const readTasksInAnyState = async (sql: Sql, ids: readonly string[]): Promise<TaskRecord[]> => {
  const rows = await Promise.all(
    taskTables.map((table) =>
      sql.rows<TaskViewRow>(`${selectView(table)} WHERE t.id IN (?)`, [idValues(ids)]),
    ),
  );
  return await toRecords(sql, rows.flat());
};

export interface StoredTexts extends TaskTexts {
  readonly id: string;
  readonly traceparent: string | null;
}

/** Selects the texts of the task `t` of a table. */
export const selectTexts = (table: TaskTable): string => `
  SELECT t.id, ${payloadOf('t')} AS payload, t.traceparent, ${table === 'finished_tasks' ? 't.result' : 'NULL'} AS result
  FROM ${table} t FORCE INDEX (PRIMARY) WHERE t.id IN (?)`;

/** The table that holds the tasks of a state. */
export const tableOf = (state: TaskState): TaskTable => {
  if (state === 'ENQUEUED' || state === 'IN_PROGRESS') return 'tasks';
  return state === 'DEAD' ? 'dead_tasks' : 'finished_tasks';
};

/** Reads a task with its payload and result, or returns null. Retries if the task changes tables between the reads. Throws `PayloadMissing`. */
export const readWholeTask = async (
  sql: Sql,
  id: string,
): Promise<{ readonly task: TaskRecord; readonly texts: StoredTexts } | null> => {
  for (;;) {
    const task = await readTask(sql, id);
    if (task === null) return null;
    const [texts] = requirePayloads(
      await sql.rows<StoredTexts>(selectTexts(tableOf(task.state)), [BigInt(id)]),
    );
    if (texts !== undefined) return { task, texts };
  }
};

/** Reads live tasks by id. The result is unsorted. */
export const selectLiveTasks = async (sql: Sql, ids: readonly string[]): Promise<TaskRecord[]> =>
  ids.length === 0
    ? []
    : await toRecords(sql, await sql.rows<TaskViewRow>(`${selectView('tasks')} WHERE t.id IN (?)`, [ids]));

const selectDeadIds = 'SELECT id FROM dead_tasks FORCE INDEX (PRIMARY) WHERE id IN (?)';
const selectFinishedStates = 'SELECT id, state FROM finished_tasks FORCE INDEX (PRIMARY) WHERE id IN (?)';

/**
 * Returns a map from task id to state, without deleted tasks. Reads the live, dead and finished tables in that order,
 * so that a task that dies or finishes between two reads is still found.
 */
export const readTaskStates = async (sql: Sql, ids: readonly string[]): Promise<Map<string, TaskState>> => {
  const states = new Map<string, TaskState>();
  if (ids.length === 0) return states;
  for (const { id, state } of await selectLiveTasks(sql, ids)) states.set(id, state);
  const values = idValues(ids);
  for (const { id } of await sql.rows<{ id: string }>(selectDeadIds, [values])) states.set(id, 'DEAD');
  for (const { id, state } of await sql.rows<{ id: string; state: number }>(selectFinishedStates, [values]))
    states.set(id, finishedStateOf(state));
  return states;
};

const selectMembers = `${selectView('tasks', 'tasks_line')}
  WHERE t.thread_key = ? AND t.scheduled_at >= ? AND (t.scheduled_at > ? OR t.id > ?)
  ORDER BY t.scheduled_at, t.id LIMIT ?`;

/** Lists a page of a thread's live tasks by scheduled time and id, starting after the cursor (`afterMs`, `afterId`). */
export const selectThreadMembers = async (
  sql: Sql,
  selection: {
    readonly threadKey: string;
    readonly afterMs: number;
    readonly afterId: string;
    readonly rows: number;
  },
): Promise<TaskRecord[]> => {
  const { threadKey, afterMs, afterId, rows } = selection;
  const after = new Date(afterMs);
  const values = [Buffer.from(threadKey, 'hex'), after, after, afterId, rows];
  return await toRecords(sql, await sql.rows<TaskViewRow>(selectMembers, values));
};
