import { compareTaskIds } from '@spool/thread-engine';
import { TransactionConflict } from '../database/database-error.js';
import type { Sql } from '../database/pipelined-session.js';
import { HexBytes } from '../database/statement-text.js';
import { batchesWithin, groupBy } from '../shared/collections.js';

/** Milliseconds since 1970 of a DATETIME(3) that may be absent. */
export const msOrNull = (time: Date | null): number | null => (time === null ? null : time.getTime());

/** The text of a VARBINARY column that may be absent. */
export const textOrNull = (bytes: Buffer | null): string | null =>
  bytes === null ? null : bytes.toString('utf8');

/** The hexadecimal digits of a BINARY column that may be absent. */
export const hexOrNull = (bytes: Buffer | null): string | null =>
  bytes === null ? null : bytes.toString('hex');

/** A text's bytes for a VARBINARY column, or null. */
export const bytesOrNull = (text: string | null): Buffer | null =>
  text === null ? null : Buffer.from(text, 'utf8');

const readNow = 'SELECT NOW(3) AS now';

/** The database's time in milliseconds (R15). A transaction reads it once, after its locks. */
export const readClock = async (sql: Sql): Promise<number> => {
  const [row] = await sql.rows<{ now: Date }>(readNow);
  if (row === undefined) throw new Error('The database returned no time.');
  return row.now.getTime();
};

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

/** A column of a derived table. Text names its character set: MariaDB would take that of the database, and lose text. */
type DerivedColumn = 'BIGINT' | 'INT' | 'DATETIME(3)' | `${string} CHARACTER SET ${'ascii' | 'utf8mb4'}`;

/** Rows of named columns, as `j.<name>`; the parameter is a JSON array of objects with these members. */
export const rowTable = (columns: Readonly<Record<string, DerivedColumn>>): string =>
  derivedTable(
    Object.entries(columns)
      .map(([name, type]) => `${name} ${type} PATH '$.${name}'`)
      .join(', '),
  );

/** Escaping may double a list, and servers accept 16 MiB by default. A list of this size blocks the event loop briefly. */
const listBytes = 1024 * 1024;

const jsonTextsOf = function* (rows: readonly object[]): Generator<string> {
  for (const row of rows) yield JSON.stringify(row);
};

/**
 * Rows in order, as parameters of {@link rowTable}: as many lists as keep each statement small enough for the servers.
 * Each list is written when it is taken.
 */
export const rowLists = function* (rows: readonly object[]): Generator<string> {
  for (const texts of batchesWithin(jsonTextsOf(rows), listBytes, (text) => Buffer.byteLength(text) + 1))
    yield `[${texts.join(',')}]`;
};

/**
 * Defers a statement with one parameter of {@link rowTable}. Rows that need several statements send all but the last at
 * once, so that the event loop is free between them.
 */
export const deferRows = async (sql: Sql, statement: string, rows: readonly object[]): Promise<void> => {
  let last: string | null = null;
  for (const list of rowLists(rows)) {
    if (last !== null) await sql.change(statement, [last]);
    last = list;
  }
  if (last !== null) sql.defer(statement, [last]);
};

/** Sorted by number, each once, as the parameter of {@link idTable}. Ids are written as digits: no float holds one. */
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

/** Task ids for `IN (?)`, each once. As BigInt they are written as digits: no float holds one. */
export const idValues = (ids: Iterable<string>): bigint[] => sortedIds(ids).map(BigInt);

/** Thread keys or lease keys for `IN (?)`, each once. */
export const keyValues = (keys: Iterable<string>): HexBytes[] =>
  [...new Set(keys)].sort().map((key) => new HexBytes(key));

/** A statement with its parameters, to be spread into a call of `Sql`. */
export type Prepared = readonly [statement: string, parameters: readonly unknown[]];

/** A part of a WHERE clause, with its parameters. */
export type Condition = readonly [text: string, ...values: unknown[]];

/** A WHERE clause that demands all of these conditions; `TRUE` for none. */
export const whereOf = (conditions: readonly Condition[]): string =>
  conditions.length === 0 ? 'TRUE' : conditions.map(([text]) => text).join(' AND ');

/** The parameters of {@link whereOf}. */
export const valuesOf = (conditions: readonly Condition[]): unknown[] =>
  conditions.flatMap(([, ...values]) => values);

const selectsAtOnce = 100;

/**
 * Runs a SELECT once for each list of parameters, a hundred in a statement. The servers read a range of an index only
 * where the columns before it are constants, so a join cannot replace this.
 */
export const selectEach = async <Row>(
  sql: Sql,
  select: string,
  parameters: readonly (readonly unknown[])[],
): Promise<Row[]> => {
  const statements = Array.from(
    batchesWithin(parameters, selectsAtOnce, () => 1),
    (batch) => sql.rows<Row>(batch.map(() => select).join(' UNION ALL '), batch.flat()),
  );
  return (await Promise.all(statements)).flat();
};

/** The pattern of LIKE for the bytes that begin with a text. */
export const likePrefix = (prefix: string): Buffer =>
  Buffer.from(`${prefix.replaceAll(/[\\%_]/g, String.raw`\$&`)}%`, 'utf8');

/** Texts as the bytes of a VARBINARY key, each once, in the order of its index. */
export const sortedBytes = (texts: Iterable<string>): Buffer[] =>
  [...new Set(texts)].map((text) => Buffer.from(text, 'utf8')).sort((left, right) => left.compare(right));

const keysInQueues = rowTable({ queue: 'BIGINT', hex: 'VARCHAR(800) CHARACTER SET ascii' });

/** Deletes rows `d` of a table with the primary key (queue, `column`), as far as they meet a condition. */
export const deletionInQueue = (
  table: string,
  column: string,
  condition = 'TRUE',
): ((queueId: number, keys: readonly Buffer[]) => Prepared) => {
  const statement = `
    DELETE d FROM ${keysInQueues} j
    STRAIGHT_JOIN ${table} d FORCE INDEX (PRIMARY) ON d.queue_id = j.queue AND d.${column} = UNHEX(j.hex)
    WHERE ${condition}`;
  return (queue, keys) => {
    const sorted = keys.map((key) => key.toString('hex')).sort();
    return [statement, [JSON.stringify(sorted.map((hex) => ({ queue, hex })))]];
  };
};

/** The same, unless the rows were renewed since they were seen expired. */
export const deletionOfExpired = (table: string, column: string): ReturnType<typeof deletionInQueue> =>
  deletionInQueue(table, column, 'd.expires_at < NOW(3)');

/** So many replicas can prune the same rows at once. */
const batchesFound = 4;
/** Bounds the statements of a batch that lacks a few rows, while many that follow are locked. */
const smallestShareOfBatch = 0.1;

/**
 * Locks up to `limit` of the first rows that `find` reads, and skips locked ones, so replicas that prune a table share the
 * work. `find` ends with `LIMIT ?`. `lock` selects some of its rows by key, and checks again what may have changed. It must
 * read a column beyond the key, or MySQL may scan and lock a whole index of a small table.
 *
 * One statement cannot do both. OceanBase applies `LIMIT` before `SKIP LOCKED`, so locked rows would shorten the batch. And
 * MariaDB would also lock the row after the last one, which calls may still need.
 */
export const lockOldest = async <Key, Row = Key>(
  sql: Sql,
  [find, values]: Prepared,
  lock: (keys: readonly Key[]) => Prepared,
  limit: number,
): Promise<Row[]> => {
  const found = await sql.rows<Key>(find, [...values, batchesFound * limit]);
  const locked: Row[] = [];
  while (found.length > 0 && locked.length < limit) {
    const count = Math.max(limit - locked.length, Math.ceil(limit * smallestShareOfBatch));
    const [select, keys] = lock(found.splice(0, count));
    locked.push(...(await sql.rows<Row>(`${select} FOR UPDATE SKIP LOCKED`, keys)));
  }
  return locked.slice(0, limit);
};

/** The `lock` of {@link lockOldest} for a statement whose first parameter is a list of ids. */
export const byIds =
  (select: string, ...values: readonly unknown[]) =>
  (rows: readonly { readonly id: string }[]): Prepared => [
    select,
    [idValues(rows.map(({ id }) => id)), ...values],
  ];

/** Returns a function that deletes up to `limit` expired rows of a table with the key (queue, `column`), and counts them. */
export const pruningByExpiry = (
  table: string,
  column: string,
): ((sql: Sql, limit: number) => Promise<number>) => {
  const selectExpired = `
    SELECT queue_id, ${column} AS bytes FROM ${table} FORCE INDEX (${table}_by_expiry)
    WHERE expires_at < NOW(3) ORDER BY expires_at LIMIT ?`;
  const selectByKey = `
    SELECT e.*, e.${column} AS bytes FROM ${keysInQueues} j
    STRAIGHT_JOIN ${table} e FORCE INDEX (PRIMARY) ON e.queue_id = j.queue AND e.${column} = UNHEX(j.hex)
    WHERE e.expires_at < NOW(3)`;
  const byKeys = (rows: readonly { queue_id: number; bytes: Buffer }[]): Prepared => [
    selectByKey,
    [JSON.stringify(rows.map(({ queue_id: queue, bytes }) => ({ queue, hex: bytes.toString('hex') })))],
  ];
  const deleteExpired = deletionOfExpired(table, column);
  return async (sql, limit) => {
    const rows = await lockOldest(sql, [selectExpired, []], byKeys, limit);
    for (const [queueId, expired] of groupBy(rows, (row) => row.queue_id))
      await sql.change(
        ...deleteExpired(
          queueId,
          expired.map(({ bytes }) => bytes),
        ),
      );
    return rows.length;
  };
};

/** Deletes rows of a table by their ids. */
export const deletionById = (table: string): ((ids: readonly string[]) => Prepared) => {
  const one = `DELETE FROM ${table} WHERE id = ?`;
  const many = `DELETE /* any order */ t FROM ${idTable} j STRAIGHT_JOIN ${table} t FORCE INDEX (PRIMARY) ON t.id = j.id`;
  return (ids) => (ids.length === 1 ? [one, idValues(ids)] : [many, [idList(ids)]]);
};

/** Deletes rows of a table by a binary key. */
export const deletionByKey = (table: string, column: string): ((keys: readonly string[]) => Prepared) => {
  const one = `DELETE FROM ${table} WHERE ${column} = ?`;
  const many = `
    DELETE /* any order */ t FROM ${keyTable} j STRAIGHT_JOIN ${table} t FORCE INDEX (PRIMARY) ON t.${column} = UNHEX(j.hex)`;
  return (keys) => (keys.length === 1 ? [one, keyValues(keys)] : [many, [keyList(keys)]]);
};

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
 * Inserts rows with one statement that travels with the COMMIT at the latest. Returns a function that reads their
 * AUTO_INCREMENT values, which is free after the commit. A cluster, where the increment may change, sends it at once.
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

/** The names that rows store as numbers, by number. */
export const namesByNumber = <Name extends string>(
  numbers: Readonly<Record<Name, number>>,
): ReadonlyMap<number, Name> =>
  // Object.keys has the type string[].
  new Map((Object.keys(numbers) as Name[]).map((name) => [numbers[name], name]));
