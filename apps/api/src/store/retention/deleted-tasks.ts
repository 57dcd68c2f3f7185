/**
 * Remembers the ids of recently deleted tasks. A replica may still have such a task's error in memory, and must not
 * write that error to the database after the deletion (R8).
 */
import { limits } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { idList, idTable, rowLists, rowTable } from '../sql/key-lists.js';
import { byIds, lockOldest } from '../sql/pruning.js';

/**
 * How long the id of a deleted task is kept: twice the longest push timeout. If the task was being pushed, the
 * endpoint's response can still arrive a full timeout after the deletion.
 */
const keptSeconds = (2 * limits.pushTimeoutMs) / 1_000;

const insertRows = `
  INSERT INTO deleted_tasks (task_id, queue_id, deleted_at)
  SELECT j.id, j.queue, NOW(3) FROM ${rowTable({ id: 'BIGINT', queue: 'BIGINT' })} j
  ON DUPLICATE KEY UPDATE deleted_at = NOW(3)`;
const selectDeleted = `
  SELECT x.task_id FROM ${idTable} j STRAIGHT_JOIN deleted_tasks x FORCE INDEX (PRIMARY) ON x.task_id = j.id`;
/** Checks all three tables in one statement, so that a task moving between them is not mistaken for deleted. */
const selectGone = `
  SELECT j.id AS task_id FROM ${idTable} j
  LEFT JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = j.id
  LEFT JOIN dead_tasks d FORCE INDEX (PRIMARY) ON d.id = j.id
  LEFT JOIN finished_tasks f FORCE INDEX (PRIMARY) ON f.id = j.id
  WHERE t.id IS NULL AND d.id IS NULL AND f.id IS NULL`;
const selectSince = `
  SELECT 1 FROM deleted_tasks FORCE INDEX (deleted_tasks_by_queue) WHERE queue_id = ? AND deleted_at >= ? LIMIT 1`;
const isOld = `deleted_at < NOW(3) - INTERVAL ${keptSeconds} SECOND`;
export const fromOldDeleted = `
  FROM deleted_tasks FORCE INDEX (deleted_tasks_by_age) WHERE ${isOld} ORDER BY deleted_at`;
const selectOld = `SELECT task_id AS id ${fromOldDeleted} LIMIT ?`;
const selectOldById = `
  SELECT task_id AS id, queue_id FROM deleted_tasks FORCE INDEX (PRIMARY) WHERE task_id IN (?) AND ${isOld}`;
const deleteById = `DELETE x FROM ${idTable} j STRAIGHT_JOIN deleted_tasks x FORCE INDEX (PRIMARY) ON x.task_id = j.id`;

export interface DeletedTask {
  readonly id: string;
  readonly queueId: number;
}

export const insertDeleted = (sql: Sql, tasks: readonly DeletedTask[]): void => {
  for (const list of rowLists(tasks.map(({ id, queueId }) => ({ id, queue: queueId }))))
    sql.defer(insertRows, [list]);
};

const finding =
  (statement: string) =>
  async (sql: Sql, ids: readonly string[]): Promise<Set<string>> => {
    const rows = ids.length === 0 ? [] : await sql.rows<{ task_id: string }>(statement, [idList(ids)]);
    return new Set(rows.map((row) => row.task_id));
  };

/** Returns which of the given task ids were deleted recently. */
export const findDeleted = finding(selectDeleted);

/** Returns which of the given task ids are no longer in any task table, for whatever reason. */
export const findGone = finding(selectGone);

export const hasDeletedSince = async (sql: Sql, queueId: number, sinceMs: number): Promise<boolean> =>
  (await sql.rows(selectSince, [queueId, new Date(sinceMs)])).length > 0;

/** Deletes up to `limit` old ids; returns how many. */
export const pruneDeleted = async (sql: Sql, limit: number): Promise<number> => {
  const rows = await lockOldest(sql, [selectOld, []], byIds(selectOldById), limit);
  if (rows.length > 0) sql.defer(deleteById, [idList(rows.map(({ id }) => id))]);
  return rows.length;
};
