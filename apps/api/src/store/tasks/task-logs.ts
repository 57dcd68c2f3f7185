import type { TaskLog } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';

const selectLog = 'SELECT log FROM task_logs WHERE task_id = ?';
const storeLog =
  'INSERT INTO task_logs (task_id, log) VALUES (?, ?) ON DUPLICATE KEY UPDATE log = VALUES(log)';

/** Reads a task's log. Returns an empty log if nothing was logged. */
export const readTaskLog = async (sql: Sql, taskId: string): Promise<TaskLog> => {
  const [row] = await sql.rows<{ log: string }>(selectLog, [taskId]);
  // The cast is safe, because this service wrote the JSON from the same type.
  return row === undefined ? { lines: [], dropped: 0 } : (JSON.parse(row.log) as TaskLog);
};

/** Replaces a locked task's log. `deleteFailedAttempts` later deletes the log along with the attempts. */
export const storeTaskLog = (sql: Sql, taskId: string, log: TaskLog): void =>
  sql.defer(storeLog, [taskId, JSON.stringify(log)]);
