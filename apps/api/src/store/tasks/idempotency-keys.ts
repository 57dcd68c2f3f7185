import { limits } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { HexBytes } from '../../database/statement-text.js';
import { deletionByKey } from '../sql/deletions.js';
import { keyValues } from '../sql/key-lists.js';
import { lockOldest } from '../sql/pruning.js';
import type { Prepared } from '../sql/statements.js';

const expiry = `NOW(3) + INTERVAL ${limits.idempotencyKeyMs / 1_000} SECOND`;
const lockKeys = (count: number): string => `
  INSERT INTO idempotency_keys (digest, expires_at) VALUES ${Array.from({ length: count }, () => `(?, ${expiry})`).join(', ')}
  ON DUPLICATE KEY UPDATE digest = digest`;
const selectResults = `
  SELECT /* any order */ digest, result FROM idempotency_keys FORCE INDEX (PRIMARY)
  WHERE digest IN (?) AND result IS NOT NULL`;
/**
 * Stores the results of `count` keys. Locking the keys has already inserted their rows, so this upsert only updates
 * `result` and leaves `expires_at` unchanged.
 */
const storeResults = (count: number): string => `
  INSERT INTO idempotency_keys (digest, expires_at, result) VALUES ${Array.from({ length: count }, () => '(?, NOW(3), ?)').join(', ')}
  ON DUPLICATE KEY UPDATE result = VALUES(result)`;
export const fromExpiredKeys = `
  FROM idempotency_keys FORCE INDEX (idempotency_keys_by_expiry)
  WHERE expires_at < NOW(3) ORDER BY expires_at`;
const selectExpired = `SELECT digest ${fromExpiredKeys} LIMIT ?`;
const selectExpiredByDigest = `
  SELECT digest, LENGTH(result) AS bytes FROM idempotency_keys FORCE INDEX (PRIMARY)
  WHERE digest IN (?) AND expires_at < NOW(3)`;
const deleteKeys = deletionByKey('idempotency_keys', 'digest');

/**
 * Locks idempotency keys in sorted order, creating any that are new. Returns a map from digest (32 hexadecimal digits)
 * to the stored result of the key's first request. New keys are not in the map.
 */
export const lockIdempotencyKeys = async (
  sql: Sql,
  digests: readonly string[],
): Promise<Map<string, Buffer>> => {
  const keys = keyValues(digests);
  if (keys.length === 0) return new Map();
  sql.defer(lockKeys(keys.length), keys);
  const rows = await sql.rows<{ digest: Buffer; result: Buffer }>(selectResults, [keys]);
  return new Map(rows.map(({ digest, result }) => [digest.toString('hex'), result]));
};

/** Stores the request result for each key that this transaction created. `results` is keyed by digest. */
export const storeIdempotentResults = (sql: Sql, results: ReadonlyMap<string, Buffer>): void => {
  if (results.size === 0) return;
  sql.defer(
    storeResults(results.size),
    [...results].flatMap(([digest, result]) => [new HexBytes(digest), result]),
  );
};

const byDigests = (rows: readonly { digest: Buffer }[]): Prepared => [
  selectExpiredByDigest,
  [keyValues(rows.map(({ digest }) => digest.toString('hex')))],
];

/** Deletes up to `limit` expired keys; returns how many. */
export const pruneIdempotencyKeys = async (sql: Sql, limit: number): Promise<number> => {
  const rows = await lockOldest(sql, [selectExpired, []], byDigests, limit);
  if (rows.length > 0) sql.defer(...deleteKeys(rows.map(({ digest }) => digest.toString('hex'))));
  return rows.length;
};
