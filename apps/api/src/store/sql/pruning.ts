/** Lets several replicas delete the old rows of one table at once. */
import type { Sql } from '../../database/pipelined-session.js';
import { deletionOfExpired, keysInQueues } from './deletions.js';
import { idValues } from './key-lists.js';
import type { Prepared } from './statements.js';

/**
 * A replica reads this many batches of candidate rows, but locks only one batch. This many replicas can therefore prune
 * a table at once, and each still finds unlocked rows.
 */
const batchesFound = 4;
/**
 * Each statement tries to lock at least this fraction of a batch. Otherwise, filling the last few rows of a batch could
 * take many statements when most candidates are locked.
 */
const smallestShareOfBatch = 0.1;

/**
 * Locks up to `limit` rows for pruning, in the order in which `find` returns them. Skips rows that are already locked,
 * so that several replicas can prune one table.
 *
 * `find` must end with `LIMIT ?`. `lock` must select the given rows by key, and recheck any condition that may have
 * changed. `lock` must also read a non-key column, or MySQL may scan and lock a small table's whole index.
 *
 * A single statement cannot both find and lock the rows. OceanBase applies `LIMIT` before `SKIP LOCKED`, so locked rows
 * would shorten the batch. MariaDB would lock one extra row after the batch, and other calls may still need that row.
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

/** Builds the `lock` argument for {@link lockOldest} from a SELECT whose first parameter is a list of ids. */
export const byIds =
  (select: string, ...values: readonly unknown[]) =>
  (rows: readonly { readonly id: string }[]): Prepared => [
    select,
    [idValues(rows.map(({ id }) => id)), ...values],
  ];

/** An expired row of a table with keys in queues. */
interface ExpiredKey {
  readonly queue_id: number;
  readonly bytes: Buffer;
}

/** An expired row with all its columns. */
export type ExpiredRow = ExpiredKey & Readonly<Record<string, unknown>>;

/** The parameter for `keysInQueues` that lists these rows. */
const keyRows = (rows: readonly ExpiredKey[]): string =>
  JSON.stringify(rows.map(({ queue_id: queue, bytes }) => ({ queue, hex: bytes.toString('hex') })));

/** The rows that {@link pruningByExpiry} deletes. */
export const fromExpired = (table: string): string =>
  `FROM ${table} FORCE INDEX (${table}_by_expiry) WHERE expires_at < NOW(3) ORDER BY expires_at`;

/**
 * Creates a pruning function for a table with the primary key (`queue_id`, `column`). The function deletes up to
 * `limit` expired rows, and returns their number. `renew` gets the locked rows first, and can save a row
 * by raising its `expires_at`.
 */
export const pruningByExpiry = (
  table: string,
  column: string,
  renew?: (sql: Sql, expired: readonly ExpiredRow[]) => Promise<void>,
): ((sql: Sql, limit: number) => Promise<number>) => {
  const selectExpired = `SELECT queue_id, ${column} AS bytes ${fromExpired(table)} LIMIT ?`;
  const selectByKey = `
    SELECT e.*, e.${column} AS bytes FROM ${keysInQueues} j
    STRAIGHT_JOIN ${table} e FORCE INDEX (PRIMARY) ON e.queue_id = j.queue AND e.${column} = UNHEX(j.hex)
    WHERE e.expires_at < NOW(3)`;
  const byKeys = (rows: readonly ExpiredKey[]): Prepared => [selectByKey, [keyRows(rows)]];
  const deleteExpired = deletionOfExpired(table, column);
  return async (sql, limit) => {
    const rows = await lockOldest<ExpiredKey, ExpiredRow>(sql, [selectExpired, []], byKeys, limit);
    await renew?.(sql, rows);
    for (const [queueId, expired] of Map.groupBy(rows, (row) => row.queue_id))
      await sql.change(
        ...deleteExpired(
          queueId,
          expired.map(({ bytes }) => bytes),
        ),
      );
    return rows.length;
  };
};
