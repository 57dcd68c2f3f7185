/** The two ways in which a statement names its rows: a derived table, or a list for `IN`. */
import { compareTaskIds } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { HexBytes } from '../../database/statement-text.js';
import { batchesWithin } from '../../shared/collections.js';

/**
 * A derived table of keys or rows. `… FROM <keys> j STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON …` visits exactly
 * these rows, in the order of the array, at every table size. Callers sort their arrays, so that every transaction
 * locks in the same order.
 */
const derivedTable = (columns: string): string =>
  `(SELECT * FROM JSON_TABLE(?, '$[*]' COLUMNS (${columns})) AS given)`;

/** Task ids, as `j.id`; the parameter is {@link idList}. */
export const idTable = derivedTable("id BIGINT PATH '$'");

/** Thread keys or lease keys, as `j.hex` (32 hexadecimal digits); the parameter is {@link keyList}. */
export const keyTable = derivedTable("hex CHAR(32) CHARACTER SET ascii PATH '$'");

/**
 * The type of a column in a derived table. A text type must name its character set, because MariaDB would otherwise use
 * the database's and could lose characters.
 */
type DerivedColumn = 'BIGINT' | 'INT' | 'DATETIME(3)' | `${string} CHARACTER SET ${'ascii' | 'utf8mb4'}`;

/** Rows of named columns, as `j.<name>`; the parameter is a JSON array of objects with these members. */
export const rowTable = (columns: Readonly<Record<string, DerivedColumn>>): string =>
  derivedTable(
    Object.entries(columns)
      .map(([name, type]) => `${name} ${type} PATH '$.${name}'`)
      .join(', '),
  );

/**
 * The most bytes in one list. Escaping may double them, and servers accept 16 MiB by default. Building a list of this
 * size blocks the event loop only briefly.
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
 * Defers a statement whose one parameter is for {@link rowTable}. If the rows need several statements, all but the last
 * are sent and awaited, so that the event loop is free between them.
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
 * The parameter of {@link idTable}: distinct ids in numeric order. They stay digits, since a float would round them.
 */
export const idList = (ids: Iterable<string>): string => `[${sortedIds(ids).join(',')}]`;

/** Ids sorted as numbers, each once. */
export const sortedIds = (ids: Iterable<string>): string[] => [...new Set(ids)].sort(compareTaskIds);

/** Keys sorted and without repetition, as the parameter of {@link keyTable}. */
export const keyList = (keys: Iterable<string>): string => JSON.stringify([...new Set(keys)].sort());

/*
 * SELECT and UPDATE name rows in a list: `FROM tasks t FORCE INDEX (PRIMARY) WHERE t.id IN (?)` visits exactly these
 * rows, lowest key first, at every size of the table and of the list. The hint does not force a DELETE, so its keys
 * are joined; a single key is always looked up.
 */

/** Distinct task ids for `IN (?)`. The driver writes a BigInt as exact digits, whereas a float would round an id. */
export const idValues = (ids: Iterable<string>): bigint[] => sortedIds(ids).map(BigInt);

/** Thread keys or lease keys for `IN (?)`, each once. */
export const keyValues = (keys: Iterable<string>): HexBytes[] =>
  [...new Set(keys)].sort().map((key) => new HexBytes(key));

/** Texts as the bytes of a VARBINARY key, each once, in the order of its index. */
export const sortedBytes = (texts: Iterable<string>): Buffer[] =>
  [...new Set(texts)].map((text) => Buffer.from(text, 'utf8')).sort((left, right) => left.compare(right));
