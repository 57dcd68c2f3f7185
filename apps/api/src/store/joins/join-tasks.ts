/** The table `join_tasks` lists the tasks of each join. An index on the task tables would slow down every task. */
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { type Condition, valuesOf, whereOf } from '../sql/statements.js';

const insertEntries = 'INSERT INTO join_tasks (join_id, task_id) VALUES ?';
const selectOfJoin = 'SELECT task_id AS id FROM join_tasks FORCE INDEX (PRIMARY) WHERE join_id = ? LIMIT ?';
const deleteOfJoin = 'DELETE FROM join_tasks WHERE join_id = ? ORDER BY task_id LIMIT ?';

/** Adds tasks to their joins' task lists. Tasks without a join are skipped. */
export const insertJoinTasks = (
  sql: Sql,
  tasks: readonly { readonly id: string; readonly joinId: string | null }[],
): void => {
  const rows = tasks.flatMap(({ id, joinId }) => (joinId === null ? [] : [[BigInt(joinId), BigInt(id)]]));
  if (rows.length > 0) sql.defer(insertEntries, [rows]);
};

const maxTasksOfSmallJoin = 5_000;

/**
 * Returns the ids of all tasks in a join. Returns null if `joinId` is undefined, if retention has deleted the join, or
 * if the join is so large that another index may be more selective.
 */
export const findTasksOfSmallJoin = async (
  sql: Sql,
  joinId: string | undefined,
): Promise<string[] | null> => {
  if (joinId === undefined) return null;
  const rows = await sql.rows<{ id: string }>(selectOfJoin, [BigInt(joinId), maxTasksOfSmallJoin + 1]);
  return rows.length === 0 || rows.length > maxTasksOfSmallJoin ? null : idsOf(rows);
};

/** Lists a join's task ids, highest first. The list is empty once retention has deleted the join. */
export const findTasksOfJoin = async (
  sql: Sql,
  joinId: string,
  { bounds = [], limit }: { readonly bounds?: readonly Condition[]; readonly limit: number },
): Promise<string[]> => {
  const ranges: Condition[] = [['join_id = ?', BigInt(joinId)], ...bounds];
  const select = `
    SELECT task_id AS id FROM join_tasks FORCE INDEX (PRIMARY) WHERE ${whereOf(ranges)} ORDER BY task_id DESC LIMIT ?`;
  return idsOf(await sql.rows<{ id: string }>(select, [...valuesOf(ranges), limit]));
};

const countIn = (table: string): string => `(
  SELECT COUNT(*) FROM join_tasks m FORCE INDEX (PRIMARY) STRAIGHT_JOIN ${table} t FORCE INDEX (PRIMARY) ON t.id = m.task_id
  WHERE m.join_id = ? AND t.join_id = m.join_id)`;
const selectMiscount = `
  SELECT /* scan: the tasks of a join are counted to check its counts */
    COALESCE(SUM(c.live), 0) - ${countIn('tasks')} AS live, COALESCE(SUM(c.in_dlq), 0) - ${countIn('dead_tasks')} AS in_dlq
  FROM join_counts c WHERE c.join_id = ?`;

/**
 * Returns a join's stored counts minus its actual numbers of tasks, so 0 means that a count is correct. A single
 * statement reads both, which keeps them consistent.
 */
export const readMiscount = async (sql: Sql, joinId: string): Promise<{ live: number; inDlq: number }> => {
  const id = BigInt(joinId);
  const [row] = await sql.rows<{ live: string; in_dlq: string }>(selectMiscount, [id, id, id]);
  return { live: Number(row?.live ?? 0), inDlq: Number(row?.in_dlq ?? 0) };
};

/** Deletes up to `limit` entries of a join; returns how many. */
export const deleteJoinTasks = async (sql: Sql, joinId: string, limit: number): Promise<number> =>
  (await sql.change(deleteOfJoin, [BigInt(joinId), limit])).affectedRows;
