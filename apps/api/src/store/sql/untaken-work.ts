/**
 * Finds the items of a job's backlog that are still due, and that no other replica has locked. These statements run
 * outside a transaction, so they keep no lock and wait for none. The job's transaction checks each item again.
 */
import type { Sql } from '../../database/pipelined-session.js';
import { idValues, keyValues } from './key-lists.js';

/**
 * Builds a SELECT for the rows with the given keys in `column`. It also selects `other`, which must be a non-key
 * column. If a locking read selects only the key, the database may scan and lock all of a small table.
 */
const selectKeys = (table: string, column: string, other: string): string =>
  `SELECT ${column} AS item, ${other} FROM ${table} FORCE INDEX (PRIMARY) WHERE ${column} IN (?)`;
const skipLocked = 'FOR UPDATE SKIP LOCKED';

const readKeys = async (sql: Sql, select: string, values: readonly unknown[]): Promise<Set<string>> => {
  const rows = await sql.rows<{ item: Buffer | string }>(select, [values]);
  return new Set(rows.map(({ item }) => (typeof item === 'string' ? item : item.toString('hex'))));
};

/**
 * Creates a function that filters a job's items, given by key, down to those that are still due and not locked.
 * `selectDue` finds the due items. `selectGuards` finds the row that the job locks for each item, such as its thread's
 * row. A due item without such a row is kept, because the job still has to handle it.
 */
const searchOfUntaken =
  (selectDue: string, selectGuards: string, valuesOf: (keys: readonly string[]) => unknown[]) =>
  async (sql: Sql, keys: readonly string[]): Promise<Set<string>> => {
    const values = valuesOf(keys);
    const [existing, unlocked, due] = await Promise.all([
      readKeys(sql, selectGuards, values),
      readKeys(sql, `${selectGuards} ${skipLocked}`, values),
      readKeys(sql, selectDue, values),
    ]);
    return new Set([...due].filter((key) => unlocked.has(key) || !existing.has(key)));
  };

export const findUntakenChecks = searchOfUntaken(
  `${selectKeys('expiry_checks', 'task_id', 'check_at')} AND check_at <= NOW(3)`,
  selectKeys('tasks', 'id', 'queue_id'),
  idValues,
);

export const findUntakenHolds = searchOfUntaken(
  `${selectKeys('thread_holds', 'thread_key', 'queue_id')} AND expires_at <= NOW(3)`,
  selectKeys('threads', 'thread_key', 'decisions'),
  keyValues,
);

/**
 * Finds the lapsed leases that no other replica is handling. A lock on the thread's row normally shows that a lease is
 * being handled. A task without a thread has no such row, so leases that are themselves locked are skipped too.
 */
export const findUntakenLapses = searchOfUntaken(
  `${selectKeys('leases', 'slot', 'queue_id')} AND expires_at <= NOW(3) ${skipLocked}`,
  selectKeys('threads', 'thread_key', 'decisions'),
  keyValues,
);

export const findUntakenJoins = searchOfUntaken(
  selectKeys('join_counts', 'join_id', 'live'),
  selectKeys('joins', 'id', 'queue_id'),
  idValues,
);
