import { errorKindOf } from '../database-error.js';
import type { Database } from '../database.js';
import type { Sql } from '../pipelined-session.js';

export interface OpenTransaction {
  /** The id that `SHOW PROCESSLIST` shows and `KILL` takes. */
  readonly connectionId: number;
  readonly startedAtMs: number;
}

/** SQL for a transaction's age. NOW() is converted because `trx_started` is in the server machine's time zone. */
export const transactionAgeSeconds =
  "TIMESTAMPDIFF(SECOND, trx_started, CONVERT_TZ(NOW(), '+00:00', 'SYSTEM'))";

const selectOldest = `
  SELECT /* scan: the open transactions */ trx_mysql_thread_id AS connection_id,
    ${transactionAgeSeconds} AS age_s
  FROM information_schema.innodb_trx WHERE trx_mysql_thread_id > 0 ORDER BY trx_started LIMIT 1`;

interface OldestRow {
  connection_id: string | number;
  age_s: string | number;
}

/**
 * Reads the oldest open transaction, or no rows if the session lacks the PROCESS privilege. Checking the user's grants
 * first would be unreliable, because a session keeps the global privileges that it had when it connected.
 */
const readOldest = async (sql: Sql): Promise<OldestRow[]> => {
  try {
    return await sql.rows<OldestRow>(selectOldest);
  } catch (error) {
    if (errorKindOf(error) === 'refused') return [];
    throw error;
  }
};

/**
 * The oldest open transaction. Null if it is younger than `shortestAgeMs`, or if the user lacks the PROCESS privilege.
 */
export const findOldestTransaction = async (
  database: Database,
  nowMs: number,
  shortestAgeMs = 10_000,
): Promise<OpenTransaction | null> => {
  const [row] = await database.read(readOldest);
  if (row === undefined || Number(row.age_s) * 1_000 < shortestAgeMs) return null;
  return { connectionId: Number(row.connection_id), startedAtMs: nowMs - Number(row.age_s) * 1_000 };
};
