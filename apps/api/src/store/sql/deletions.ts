/** Statements that delete rows by their keys. */
import { idList, idTable, idValues, keyList, keyTable, keyValues, rowTable } from './key-lists.js';
import type { Prepared } from './statements.js';

export const keysInQueues = rowTable({ queue: 'BIGINT', hex: 'VARCHAR(800) CHARACTER SET ascii' });

/**
 * Returns a builder for DELETE statements on a table with the primary key (`queue_id`, `column`). Only rows `d` that
 * meet `condition` are deleted.
 */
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

/** Like {@link deletionInQueue}, but rechecks the expiry, so that a row renewed in the meantime is kept. */
export const deletionOfExpired = (table: string, column: string): ReturnType<typeof deletionInQueue> =>
  deletionInQueue(table, column, 'd.expires_at < NOW(3)');

/** Returns a function that builds the DELETE statement for the rows of `table` with the given ids. */
export const deletionById = (table: string): ((ids: readonly string[]) => Prepared) => {
  const one = `DELETE FROM ${table} WHERE id = ?`;
  const many = `DELETE /* any order */ t FROM ${idTable} j STRAIGHT_JOIN ${table} t FORCE INDEX (PRIMARY) ON t.id = j.id`;
  return (ids) => (ids.length === 1 ? [one, idValues(ids)] : [many, [idList(ids)]]);
};

/**
 * Returns a function that builds the DELETE statement for the rows of `table` with the given keys in the binary
 * `column`.
 */
export const deletionByKey = (table: string, column: string): ((keys: readonly string[]) => Prepared) => {
  const one = `DELETE FROM ${table} WHERE ${column} = ?`;
  const many = `
    DELETE /* any order */ t FROM ${keyTable} j STRAIGHT_JOIN ${table} t FORCE INDEX (PRIMARY) ON t.${column} = UNHEX(j.hex)`;
  return (keys) => (keys.length === 1 ? [one, keyValues(keys)] : [many, [keyList(keys)]]);
};
