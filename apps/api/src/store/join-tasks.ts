/** The index of the tasks of joins. An index of the task tables would cost every task. */
import type { Sql } from '../database/pipelined-session.js';
import { idsOf } from '../shared/collections.js';

const insertEntries = 'INSERT INTO join_tasks (join_id, task_id) VALUES ?';
const selectOfJoin = 'SELECT task_id AS id FROM join_tasks FORCE INDEX (PRIMARY) WHERE join_id = ? LIMIT ?';
const deleteOfJoin = 'DELETE FROM join_tasks WHERE join_id = ? ORDER BY task_id LIMIT ?';

/** Tasks without a join cost no statement. */
export const insertJoinTasks = (
  sql: Sql,
  tasks: readonly { readonly id: string; readonly joinId: string | null }[],
): void => {
  const rows = tasks.flatMap(({ id, joinId }) => (joinId === null ? [] : [[BigInt(joinId), BigInt(id)]]));
  if (rows.length > 0) sql.defer(insertEntries, [rows]);
};

const maxTasksOfSmallJoin = 5_000;

/** The ids of all tasks of a join. Null without a join, and for one so large that another index may be narrower. */
export const findTasksOfSmallJoin = async (
  sql: Sql,
  joinId: string | undefined,
): Promise<string[] | null> => {
  if (joinId === undefined) return null;
  const rows = await sql.rows<{ id: string }>(selectOfJoin, [BigInt(joinId), maxTasksOfSmallJoin + 1]);
  return rows.length > maxTasksOfSmallJoin ? null : idsOf(rows);
};

/** Deletes up to `limit` entries of a join; returns how many. */
export const deleteJoinTasks = async (sql: Sql, joinId: string, limit: number): Promise<number> =>
  (await sql.change(deleteOfJoin, [BigInt(joinId), limit])).affectedRows;
