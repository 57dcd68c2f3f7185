/** Helpers for passing many keys to a statement, either as a derived table or as an `IN` list. */
import { batchesWithin } from '@spool/contracts';
import { compareTaskIds } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { HexBytes } from '../../database/statement-text.js';

/**
 * Builds SQL that turns a JSON array parameter into a derived table. A join such as `FROM <derived> j STRAIGHT_JOIN
 * tasks t FORCE INDEX (PRIMARY) ON …` then visits only the listed tasks, in the order of the array, whatever the size
 * of `tasks`. Callers sort their arrays, so that all transactions lock rows in the same order.
 */
const derivedTable = (columns: string): string =>
  `(SELECT * FROM JSON_TABLE(?, '$[*]' COLUMNS (${columns})) AS given)`;

/** A derived table of task ids, with the column `id`. Build its parameter with {@link idList}. */
export const idTable = derivedTable("id BIGINT PATH '$'");

/** A derived table of thread or lease keys, with the column `hex`. Build its parameter with {@link keyList}. */
export const keyTable = derivedTable("hex CHAR(32) CHARACTER SET ascii PATH '$'");

/**
 * The type of a column in a derived table. A text type must name its character set, because MariaDB would otherwise use
 * the database's and could lose characters.
 */
type DerivedColumn = 'BIGINT' | 'INT' | 'DATETIME(3)' | `${string} CHARACTER SET ${'ascii' | 'utf8mb4'}`;

/** A derived table with the given columns. Its parameter is a JSON array with one object per row. */
export const rowTable = (columns: Readonly<Record<string, DerivedColumn>>): string =>
  derivedTable(
    Object.entries(columns)
      .map(([name, type]) => `${name} ${type} PATH '$.${name}'`)
      .join(', '),
  );

/**
 * The maximum size of the JSON array of rows that one statement takes. Escaping can double the size, which still fits
 * the 16 MiB that database servers accept by default. Building an array of this size blocks the event loop only
 * briefly.
 */
const listBytes = 1024 * 1024;

const jsonTextsOf = function* (rows: readonly object[]): Generator<string> {
  for (const row of rows) yield JSON.stringify(row);
};

/**
 * Splits rows into parameters for {@link rowTable}, in order, so that each statement is small enough for the servers.
 * Each list is built only when the caller asks for it.
 */
export const rowLists = function* (rows: readonly object[]): Generator<string> {
  for (const texts of batchesWithin(jsonTextsOf(rows), listBytes, (text) => Buffer.byteLength(text) + 1))
    yield `[${texts.join(',')}]`;
};

/**
 * Defers a statement that takes `rows` as its only parameter, through {@link rowTable}. Large inputs are split into
 * several statements. All but the last are sent and awaited, which frees the event loop in between.
 */
export const deferRows = async (sql: Sql, statement: string, rows: readonly object[]): Promise<void> => {
  let last: string | null = null;
  for (const list of rowLists(rows)) {
    if (last !== null) await sql.change(statement, [last]);
    last = list;
  }
  if (last !== null) sql.defer(statement, [last]);
};

/**
 * Builds the parameter for {@link idTable}: sorted, distinct ids. They are never parsed as floats, which would round.
 */
export const idList = (ids: Iterable<string>): string => `[${sortedIds(ids).join(',')}]`;

/** Sorts ids numerically and removes duplicates. */
export const sortedIds = (ids: Iterable<string>): string[] => [...new Set(ids)].sort(compareTaskIds);

/** Builds the parameter for {@link keyTable}: sorted, distinct keys. */
export const keyList = (keys: Iterable<string>): string => JSON.stringify([...new Set(keys)].sort());

/*
 * SELECT and UPDATE can use an IN list: `FROM tasks t FORCE INDEX (PRIMARY) WHERE t.id IN (?)` visits exactly the
 * listed rows in key order, however large the table or the list is. The index hint is not binding for a DELETE, so a
 * DELETE joins a derived table of keys instead. A single key needs no join, because it always uses the index.
 */

/** Distinct task ids for `IN (?)`. The driver writes a BigInt as exact digits, whereas a float would round an id. */
export const idValues = (ids: Iterable<string>): bigint[] => sortedIds(ids).map(BigInt);

/** Sorted, distinct thread or lease keys for `IN (?)`. */
export const keyValues = (keys: Iterable<string>): HexBytes[] =>
  [...new Set(keys)].sort().map((key) => new HexBytes(key));

/** Encodes strings as UTF-8, removes duplicates, and sorts them in the order of a VARBINARY index. */
export const sortedBytes = (texts: Iterable<string>): Buffer[] =>
  [...new Set(texts)].map((text) => Buffer.from(text, 'utf8')).sort((left, right) => left.compare(right));
