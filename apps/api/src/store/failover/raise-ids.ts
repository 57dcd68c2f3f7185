/** Keeps a server that lacks the last commits from issuing their ids, tokens and versions a second time (ADR 54). */
import { firstIdAfterLoss } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { tablesWithHeldIds } from '../../database/server/held-ids.js';

/** The ids of these tables are too narrow to be derived from the clock. Only the caches of replicas hold them. */
const tablesWithCachedIds = ['operators', 'schedules', 'queues'] as const;
/** Replicas, and callers with `If-Match`, assume that an equal version means an equal configuration. */
const tablesWithVersions = ['schedules', 'queues'] as const;
/** This exceeds the number of queues created, and the number of changes to one queue, while a standby lags. */
const margin = 10_000;

const idColumnOf = (table: string): string => (table === 'leases' ? 'token' : 'id');

/** IGNORE fills the columns that have no default. The row is deleted in the same transaction, so nobody sees it. */
const insertAndDelete = async (sql: Sql, table: string, id: bigint | null): Promise<bigint> => {
  const { affectedRows, insertId } = await sql.change(
    `INSERT IGNORE INTO ${table} (${idColumnOf(table)}) VALUES (?)`,
    [id],
  );
  if (affectedRows !== 1) throw new Error(`The ids of the table ${table} could not be raised.`);
  sql.defer(`DELETE FROM ${table} WHERE ${idColumnOf(table)} = ?`, [BigInt(insertId)]);
  return BigInt(insertId);
};

/**
 * Raises the AUTO_INCREMENT counters by inserting a high id into each table. ALTER TABLE would wait for a backup's
 * snapshot, and could lower a counter. Returns the highest of the new first ids.
 */
export const raiseIds = async (sql: Sql, lastFirstId: bigint, nowMs: number): Promise<bigint> => {
  for (const table of tablesWithVersions)
    sql.defer(`UPDATE /* scan: every row gets a new version */ ${table} SET version = version + ${margin}`);
  for (const table of tablesWithCachedIds)
    await insertAndDelete(sql, table, (await insertAndDelete(sql, table, null)) + BigInt(margin));
  let firstId = lastFirstId;
  for (const table of tablesWithHeldIds) {
    const next = await insertAndDelete(sql, table, null);
    const raised = firstIdAfterLoss(next > lastFirstId ? next : lastFirstId, nowMs);
    await insertAndDelete(sql, table, raised);
    if (raised > firstId) firstId = raised;
  }
  return firstId;
};
