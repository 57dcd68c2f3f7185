import type { TaskLog } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';

const selectLog = 'SELECT log FROM task_logs WHERE task_id = ?';
const storeLog =
  'INSERT INTO task_logs (task_id, log) VALUES (?, ?) ON DUPLICATE KEY UPDATE log = VALUES(log)';

/** The log of a task; an empty one where no line was added. */
export const readTaskLog = async (sql: Sql, taskId: string): Promise<TaskLog> => {
  const [row] = await sql.rows<{ log: string }>(selectLog, [taskId]);
  // This service wrote the log from the contract's own type.
  return row === undefined ? { lines: [], dropped: 0 } : (JSON.parse(row.log) as TaskLog);
};

/** Replaces the log of a locked task. It is deleted with the task's failed attempts. */
export const storeTaskLog = (sql: Sql, taskId: string, log: TaskLog): void =>
  sql.defer(storeLog, [taskId, JSON.stringify(log)]);
