import type { Sql } from '../database/pipelined-session.js';
import { finishedState } from './finished-tasks.js';
import { idList, idTable, rowTable, textOrNull } from './sql.js';
import { carriedColumns, carriedFrom, carriedInto } from './tasks.js';

/** A cancelled task as its restoration needs it. */
export interface CancelledTask {
  readonly id: string;
  readonly queueId: number;
  readonly threadId: string | null;
  /** Whether it was in front of its thread whatever its time (R23, R24). */
  readonly wasPinned: boolean;
}

/** Whether a live task `t` is the pinned member of its thread. */
export const isPinnedTask = `(
  SELECT h.pinned AND h.front_task_id = t.id FROM threads h FORCE INDEX (PRIMARY) WHERE h.thread_key = t.thread_key) IS TRUE`;
const copyLiveToCancelled = `
  INSERT INTO finished_tasks (id, ${carriedInto}, state, finished_at, pinned)
  SELECT t.id, ${carriedFrom('t')}, ${finishedState.CANCELLED}, ?, ${isPinnedTask}
  FROM ${idTable} j STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = j.id`;
const joinCancelled = `
  STRAIGHT_JOIN finished_tasks f FORCE INDEX (PRIMARY) ON f.id = j.id WHERE f.state = ${finishedState.CANCELLED}`;
const selectCancelled = `SELECT f.id, f.queue_id, f.thread_id, f.pinned FROM ${idTable} j ${joinCancelled}`;
const restoredColumns = carriedColumns.map((name) => (name === 'thread_key' ? 'UNHEX(j.hex)' : `f.${name}`));
const copyCancelledToLive = `
  INSERT INTO tasks (id, ${carriedInto}, ready_priority)
  SELECT f.id, ${restoredColumns.join(', ')}, f.priority
  FROM ${rowTable({ id: 'BIGINT', hex: 'CHAR(32) CHARACTER SET ascii' })} j ${joinCancelled}
  ON DUPLICATE KEY UPDATE tasks.id = tasks.id`;

/** Keeps live tasks as CANCELLED; the payload never leaves the database. */
export const insertCancelled = (sql: Sql, ids: readonly string[], nowMs: number): void => {
  if (ids.length > 0) sql.defer(copyLiveToCancelled, [new Date(nowMs), idList(ids)]);
};

/** Reads cancelled tasks in the order of their ids, without a lock. */
export const readCancelled = async (sql: Sql, ids: readonly string[]): Promise<CancelledTask[]> => {
  const rows = await sql.rows<{ id: string; queue_id: number; thread_id: Buffer | null; pinned: number }>(
    selectCancelled,
    [idList(ids)],
  );
  return rows.map((row) => ({
    id: row.id,
    queueId: row.queue_id,
    threadId: textOrNull(row.thread_id),
    wasPinned: row.pinned === 1,
  }));
};

/** Inserts cancelled tasks as waiting members of these threads. A task that is live already stays as it is. */
export const insertRestored = (
  sql: Sql,
  tasks: readonly { readonly id: string; readonly threadKey: string | null }[],
): void => {
  sql.defer(copyCancelledToLive, [
    JSON.stringify(tasks.map(({ id, threadKey }) => ({ id, hex: threadKey }))),
  ]);
};
