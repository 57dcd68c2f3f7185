import { errorKindOf } from '../database-error.js';
import type { Database } from '../database.js';
import type { Sql } from '../pipelined-session.js';

export interface OpenTransaction {
  /** As `SHOW PROCESSLIST` and `KILL` name it. */
  readonly connectionId: number;
  readonly startedAtMs: number;
}

/** The servers give `trx_started` in the time zone of their machine. */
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

/** Only the attempt tells whether a session may ask: it keeps the global privileges that it had when it connected. */
const readOldest = async (sql: Sql): Promise<OldestRow[]> => {
  try {
    return await sql.rows<OldestRow>(selectOldest);
  } catch (error) {
    if (errorKindOf(error) === 'refused') return [];
    throw error;
  }
};

/** The transaction that has been open for the longest time; null if none is old, or without the PROCESS privilege. */
export const findOldestTransaction = async (
  database: Database,
  nowMs: number,
  shortestAgeMs = 10_000,
): Promise<OpenTransaction | null> => {
  const [row] = await database.read(readOldest);
  if (row === undefined || Number(row.age_s) * 1_000 < shortestAgeMs) return null;
  return { connectionId: Number(row.connection_id), startedAtMs: nowMs - Number(row.age_s) * 1_000 };
};
