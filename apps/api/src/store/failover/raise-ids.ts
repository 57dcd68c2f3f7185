/** Stops a server that has lost commits from reusing the ids, tokens and versions in those commits (ADR 54). */
import { firstIdAfterLoss } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { tablesWithHeldIds } from '../../database/server/held-ids.js';

/**
 * The tables whose ids are raised by a fixed `margin`. Other tables jump to an id derived from the clock, which would
 * not fit these id columns. Outside the database, these ids appear only in replicas' caches.
 */
const tablesWithCachedIds = ['operators', 'schedules', 'queues'] as const;
/**
 * The tables whose `version` columns are raised. A lost version must not be reused, because replicas, and callers with
 * `If-Match`, assume that an equal version means an equal configuration.
 */
const tablesWithVersions = ['schedules', 'queues'] as const;
/**
 * How far to raise those ids and versions. It must exceed the number of queues created, and the number of changes to
 * any one queue, while a standby lags.
 */
const margin = 10_000;

const idColumnOf = (table: string): string => (table === 'leases' ? 'token' : 'id');

/**
 * Inserts a dummy row, deletes it in the same transaction so that nobody sees it, and returns its id. IGNORE lets the
 * insert omit columns that have no default.
 */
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
 * Raises the AUTO_INCREMENT counters by inserting a high id into each table, and returns the highest such id. ALTER
 * TABLE is avoided, because it would wait for a running backup, and could lower a counter.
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
