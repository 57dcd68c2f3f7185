/** Inserts rows, and returns their AUTO_INCREMENT ids. */
import { TransactionConflict } from '../../database/database-error.js';
import type { Sql } from '../../database/pipelined-session.js';

const readIncrement = 'SELECT @@SESSION.auto_increment_increment AS increment';

const incrementOf = async (sql: Sql): Promise<bigint> => {
  const [row] = await sql.rows<{ increment: number | string }>(readIncrement);
  return BigInt(row?.increment ?? 1);
};

/**
 * Inserts rows with one statement per batch, and returns their AUTO_INCREMENT values in order. The values are computed
 * from each statement's first id and the session's increment.
 *
 * The increment can change when a cluster is resized. If that happens during the insert, throws
 * {@link TransactionConflict} so that the transaction is retried.
 */
export const insertGenerating = async (
  sql: Sql,
  statement: string,
  batches: readonly (readonly (readonly unknown[])[])[],
): Promise<string[]> => {
  const needsIncrement = batches.some(({ length }) => length > 1);
  const [before, changes, after] = await Promise.all([
    needsIncrement ? incrementOf(sql) : 1n,
    Promise.all(batches.map((rows) => sql.change(statement, [rows]))),
    needsIncrement && !sql.isPipelined ? incrementOf(sql) : null,
  ]);
  if (before !== (after ?? before)) throw new TransactionConflict('auto_increment_increment changed');
  return changes.flatMap(({ insertId }, index) =>
    (batches[index] ?? []).map((_row, place) => String(BigInt(insertId) + BigInt(place) * before)),
  );
};

/**
 * Defers an INSERT, which is sent with the COMMIT at the latest. Returns a function that gives the rows' AUTO_INCREMENT
 * values. If that function is called after the commit, it needs no round trip.
 *
 * On a database cluster, the INSERT is sent immediately instead. The values are computed from
 * `auto_increment_increment`, which a cluster can change at any time.
 */
export const insertGeneratingAtEnd = async (
  sql: Sql,
  statement: string,
  rows: readonly (readonly unknown[])[],
): Promise<() => Promise<string[]>> => {
  if (sql.marker === null) {
    const ids = await insertGenerating(sql, statement, [rows]);
    return () => Promise.resolve(ids);
  }
  return sql.marker.insertWithIds(sql, [statement, [rows]], rows.length);
};

/** SQL for the AUTO_INCREMENT value of one row in the last INSERT. `place` is the row's zero-based index. */
export const insertedAt = (place: string): string =>
  `LAST_INSERT_ID() + ${place} * @@SESSION.auto_increment_increment`;
