import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { sqlTime } from '../../shared/time.js';
import { noteDeaths, noteRemovals } from './error-group-changes.js';
import { isAwaitedByJoin } from '../joins/joins.js';
import { textOrNull } from '../sql/column-values.js';
import { idList, idTable, rowLists, rowTable } from '../sql/key-lists.js';
import { byIds, lockOldest } from '../sql/pruning.js';
import { attributesFrom, attributesOfRow, type TaskAttributes } from '../tasks/task-attributes.js';
import { removedColumns, type RemovedTask } from '../tasks/task-remains.js';
import { carriedFrom, carriedInto, supersederOfEnded, type TaskRow } from '../tasks/tasks.js';

/** The death of a live task that goes to the DLQ (R6). */
export interface TaskDeath {
  readonly id: string;
  readonly diedAtMs: number;
  readonly errorType: string | null;
  readonly errorMessage: string;
  /** The error group, as 16 hexadecimal digits. */
  readonly group: string;
  /** The lease token that the worker used to report the last failure. Null if the lease lapsed. */
  readonly token: string | null;
}

/** The fields needed to restart a dead task, except its payload. */
export interface DeadTaskRecord extends TaskAttributes {
  readonly id: string;
  readonly queueId: number;
  readonly threadId: string | null;
  readonly type: string | null;
  /** The attempt limit set at enqueue. It excludes the extra attempts that a breaker has refunded (B5). */
  readonly maxAttempts: number;
  readonly scheduledAtMs: number;
  readonly enqueuedAtMs: number;
  readonly payloadBytes: number;
  readonly settledToken: string | null;
  /** The newer task of its dedup key (D5). */
  readonly supersededBy: string | null;
}

interface DeadTaskRow extends TaskRow {
  refunded_attempts: number;
  payload_bytes: number;
  settled_token: string | null;
  superseded_by: string | null;
}

const deathColumns = {
  id: 'BIGINT',
  died: 'DATETIME(3)',
  error_type: 'VARCHAR(200) CHARACTER SET utf8mb4',
  error_message: 'TEXT CHARACTER SET utf8mb4',
  grouped: 'CHAR(16) CHARACTER SET ascii',
  token: 'BIGINT',
} as const;
const copyLiveToDead = `
  INSERT INTO dead_tasks (id, ${carriedInto}, died_at, error_type, error_message, error_group, settled_token, superseded_by)
  SELECT t.id, ${carriedFrom('t')}, j.died, j.error_type, j.error_message, UNHEX(j.grouped), j.token,
    ${supersederOfEnded}
  FROM ${rowTable(deathColumns)} j STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = j.id`;
const joinById = `${idTable} j STRAIGHT_JOIN dead_tasks d FORCE INDEX (PRIMARY) ON d.id = j.id`;
const columns =
  'd.id, d.queue_id, d.thread_id, d.type, d.max_attempts, d.scheduled_at, d.enqueued_at, d.payload_bytes, ' +
  `d.refunded_attempts, d.settled_token, d.superseded_by, ${attributesFrom('d')}`;
export const selectDeadById = `SELECT ${columns} FROM ${joinById}`;
const lockDeadById = `${selectDeadById} FOR UPDATE`;
const selectDeadQueueIds = `SELECT d.id, d.queue_id FROM ${joinById}`;
const deleteDeadById = `DELETE d FROM ${joinById}`;
const selectExpiredDead = `
  SELECT d.id FROM dead_tasks d FORCE INDEX (dead_tasks_by_queue)
  WHERE d.queue_id = ? AND d.died_at < ? AND NOT (${isAwaitedByJoin})
    AND NOT ((SELECT h.dead_task_id FROM thread_holds h FORCE INDEX (PRIMARY) WHERE h.thread_key = d.thread_key) <=> d.id)
  ORDER BY d.died_at LIMIT ?`;
const selectRemovedById = `SELECT ${removedColumns} FROM dead_tasks FORCE INDEX (PRIMARY) WHERE id IN (?)`;

const recordOf = (row: DeadTaskRow): DeadTaskRecord => ({
  id: row.id,
  queueId: row.queue_id,
  threadId: textOrNull(row.thread_id),
  type: textOrNull(row.type),
  maxAttempts: row.max_attempts - row.refunded_attempts,
  scheduledAtMs: row.scheduled_at.getTime(),
  enqueuedAtMs: row.enqueued_at.getTime(),
  payloadBytes: row.payload_bytes,
  settledToken: row.settled_token,
  supersededBy: row.superseded_by,
  ...attributesOfRow(row),
});

const byId = (rows: readonly DeadTaskRow[]): Map<string, DeadTaskRecord> =>
  new Map(rows.map((row) => [row.id, recordOf(row)]));

/** Copies live tasks into the DLQ inside the database, and records their deaths in the error groups' journal. */
export const insertDead = async (sql: Sql, deaths: readonly TaskDeath[]): Promise<void> => {
  if (deaths.length === 0) return;
  const rows = deaths.map((death) => ({
    id: death.id,
    died: sqlTime(death.diedAtMs),
    error_type: death.errorType,
    error_message: death.errorMessage,
    grouped: death.group,
    token: death.token,
  }));
  for (const list of rowLists(rows)) await sql.change(copyLiveToDead, [list]);
  noteDeaths(sql, idsOf(deaths));
};

/** Reads dead tasks without a lock. */
export const readDead = async (sql: Sql, ids: readonly string[]): Promise<Map<string, DeadTaskRecord>> =>
  ids.length === 0 ? new Map() : byId(await sql.rows<DeadTaskRow>(selectDeadById, [idList(ids)]));

/** Returns a map from dead task id to the id of its queue. Takes no lock. */
export const readDeadQueueIds = async (sql: Sql, ids: readonly string[]): Promise<Map<string, number>> => {
  const rows = await sql.rows<{ id: string; queue_id: number }>(selectDeadQueueIds, [idList(ids)]);
  return new Map(rows.map((row) => [row.id, row.queue_id]));
};

/** Locks dead tasks in the order of their ids. */
export const lockDead = async (sql: Sql, ids: readonly string[]): Promise<Map<string, DeadTaskRecord>> =>
  ids.length === 0 ? new Map() : byId(await sql.rows<DeadTaskRow>(lockDeadById, [idList(ids)]));

/** Deletes tasks from the DLQ and from the counts of their groups; returns how many. */
export const deleteDead = async (sql: Sql, ids: readonly string[]): Promise<number> => {
  if (ids.length === 0) return 0;
  noteRemovals(sql, ids);
  return (await sql.change(deleteDeadById, [idList(ids)])).affectedRows;
};

/**
 * Locks dead tasks whose retention has ended, skipping tasks that are already locked. The search has to read `joins`,
 * to spare tasks that a join waits for. It runs as a separate, non-locking statement, so that no join gets locked.
 */
export const lockExpiredDead = async (
  sql: Sql,
  {
    queueId,
    beforeMs,
    limit,
  }: { readonly queueId: number; readonly beforeMs: number; readonly limit: number },
): Promise<RemovedTask[]> => {
  const values = [queueId, new Date(beforeMs)];
  return await lockOldest<{ readonly id: string }, RemovedTask>(
    sql,
    [selectExpiredDead, values],
    byIds(selectRemovedById),
    limit,
  );
};
