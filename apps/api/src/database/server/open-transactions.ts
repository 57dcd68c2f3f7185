import type { Sql } from '../pipelined-session.js';

export interface OpenTransaction {
  /** As `SHOW PROCESSLIST` and `KILL` name it. */
  readonly connectionId: number;
  readonly startedAtMs: number;
}

/** The privileges are asked for first, because a refused statement would end the session's other reads. */
const selectPrivilege = `
  SELECT /* scan: the user's own privileges */ 1 FROM information_schema.user_privileges
  WHERE privilege_type = 'PROCESS' AND REPLACE(grantee, '''', '') = CURRENT_USER()`;
/** The servers give `trx_started` in the time zone of their machine. */
const selectOldest = `
  SELECT /* scan: the open transactions */ trx_mysql_thread_id AS connection_id,
    TIMESTAMPDIFF(SECOND, trx_started, CONVERT_TZ(NOW(), '+00:00', 'SYSTEM')) AS age_s
  FROM information_schema.innodb_trx WHERE trx_mysql_thread_id > 0 ORDER BY trx_started LIMIT 1`;

/** The transaction that has been open for the longest time; null if none is old, or without the PROCESS privilege. */
export const findOldestTransaction = async (
  sql: Sql,
  nowMs: number,
  shortestAgeMs = 10_000,
): Promise<OpenTransaction | null> => {
  if ((await sql.rows(selectPrivilege)).length === 0) return null;
  const [row] = await sql.rows<{ connection_id: string | number; age_s: string | number }>(selectOldest);
  if (row === undefined || Number(row.age_s) * 1_000 < shortestAgeMs) return null;
  return { connectionId: Number(row.connection_id), startedAtMs: nowMs - Number(row.age_s) * 1_000 };
};
