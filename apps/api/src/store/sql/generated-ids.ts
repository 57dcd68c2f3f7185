/** Inserts rows, and learns the ids that the server gave them. */
import { TransactionConflict } from '../../database/database-error.js';
import type { Sql } from '../../database/pipelined-session.js';

const readIncrement = 'SELECT @@SESSION.auto_increment_increment AS increment';

const incrementOf = async (sql: Sql): Promise<bigint> => {
  const [row] = await sql.rows<{ increment: number | string }>(readIncrement);
  return BigInt(row?.increment ?? 1);
};

/**
 * Inserts rows with one statement a batch. Returns their AUTO_INCREMENT values, in order: the first of a statement
 * plus multiples of the session's increment. Throws {@link TransactionConflict}, so that the transaction starts over,
 * when the increment changed meanwhile because a cluster changed its size.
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
 * Inserts rows with one statement, which is sent with the COMMIT at the latest. Returns a function that reads their
 * AUTO_INCREMENT values, and that needs no round trip after the commit. In a cluster the increment may change, so there
 * the statement is sent at once.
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
  return sql.marker.insertWithIds(sql, statement, rows);
};

/** The AUTO_INCREMENT value that the last INSERT gave to the row at `place`. */
export const insertedAt = (place: string): string =>
  `LAST_INSERT_ID() + ${place} * @@SESSION.auto_increment_increment`;
