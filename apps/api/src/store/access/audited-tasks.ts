/**
 * The audit entry of an operation has its filter, but not its tasks. `operation_tasks` has those for 30 days, and
 * `audited_tasks` then keeps their ids for as long as the log is kept.
 */
import type { Sql } from '../../database/pipelined-session.js';
import { rowTable } from '../sql/key-lists.js';

const selectOfTask = `
  SELECT operation_id FROM operation_tasks FORCE INDEX (operation_tasks_by_task)
  WHERE task_id = ? ORDER BY operation_id DESC LIMIT ?`;
/** An index of the new ids would slow every bulk restart, only to serve this rare search. */
const selectOfNewTask = `
  SELECT /* scan: the tasks of the restarts of thirty days */ t.operation_id
  FROM operations o STRAIGHT_JOIN operation_tasks t FORCE INDEX (PRIMARY) ON t.operation_id = o.id
  WHERE o.action IN ('restart', 'recover', 'retry') AND t.new_id = ? LIMIT 1`;
const selectOfPruned = `
  SELECT operation_id FROM audited_tasks FORCE INDEX (PRIMARY) WHERE task_id = ? ORDER BY operation_id DESC LIMIT ?`;

/** Returns the ids of the newest operations that included the task or created it. */
export const selectOperationsOfTask = async (sql: Sql, taskId: string, limit: number): Promise<string[]> => {
  const id = BigInt(taskId);
  const rows = await Promise.all([
    sql.rows<{ operation_id: string }>(selectOfTask, [id, limit]),
    sql.rows<{ operation_id: string }>(selectOfNewTask, [id]),
    sql.rows<{ operation_id: string }>(selectOfPruned, [id, limit]),
  ]);
  return [...new Set(rows.flat().map((row) => row.operation_id))];
};

const selectFirstTasks =
  'SELECT task_id, new_id FROM operation_tasks FORCE INDEX (PRIMARY) WHERE operation_id = ? ORDER BY place LIMIT ? FOR UPDATE';
const insertAudited = `
  INSERT INTO audited_tasks (task_id, operation_id, at)
  SELECT j.id, ?, ? FROM ${rowTable({ id: 'BIGINT' })} j
  ON DUPLICATE KEY UPDATE task_id = audited_tasks.task_id`;

/** Keeps the old and the new ids of an operation's first `limit` tasks, whose rows are about to be deleted. */
export const keepAuditedTasks = async (
  sql: Sql,
  operation: { readonly id: string; readonly finished_at: Date },
  limit: number,
): Promise<void> => {
  const rows = await sql.rows<{ task_id: string; new_id: string | null }>(selectFirstTasks, [
    operation.id,
    limit,
  ]);
  const ids = rows.flatMap((row) => [row.task_id, row.new_id]).flatMap((id) => (id === null ? [] : { id }));
  if (ids.length > 0)
    await sql.change(insertAudited, [operation.id, operation.finished_at, JSON.stringify(ids)]);
};

export const fromOldAuditedTasks = `FROM audited_tasks WHERE at < NOW(3) - INTERVAL ? DAY ORDER BY at`;
const deleteOld = `DELETE ${fromOldAuditedTasks} LIMIT ?`;

/** Deletes up to `limit` ids of operations that ended more than `days` days ago, and returns the number deleted. */
export const pruneAuditedTasks = async (sql: Sql, days: number, limit: number): Promise<number> =>
  (await sql.change(deleteOld, [days, limit])).affectedRows;
