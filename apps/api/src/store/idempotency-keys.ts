import { limits } from '@spool/contracts';
import type { Sql } from '../database/pipelined-session.js';
import { deletionByKey } from './sql.js';

const lockKey = `
  INSERT INTO idempotency_keys (digest, expires_at) VALUES (?, NOW(3) + INTERVAL ${limits.idempotencyKeyMs / 1_000} SECOND)
  ON DUPLICATE KEY UPDATE digest = digest`;
const selectResult = 'SELECT result FROM idempotency_keys WHERE digest = ?';
const updateResult = 'UPDATE idempotency_keys SET result = ? WHERE digest = ?';
const selectExpired = `
  SELECT digest FROM idempotency_keys FORCE INDEX (idempotency_keys_by_expiry)
  WHERE expires_at < NOW(3) ORDER BY expires_at LIMIT ?`;
const deleteKeys = deletionByKey('idempotency_keys', 'digest');

/** Locks a key, or creates it. Returns the result of its first request; null for a new key. */
export const lockIdempotencyKey = async (sql: Sql, digest: Buffer): Promise<Buffer | null> => {
  sql.defer(lockKey, [digest]);
  const [row] = await sql.rows<{ result: Buffer | null }>(selectResult, [digest]);
  return row?.result ?? null;
};

/** Stores the result of a key that this transaction has created. */
export const storeIdempotentResult = (sql: Sql, digest: Buffer, result: Buffer): void =>
  sql.defer(updateResult, [result, digest]);

/** Deletes up to `limit` expired keys; returns how many. */
export const pruneIdempotencyKeys = async (sql: Sql, limit: number): Promise<number> => {
  const rows = await sql.rows<{ digest: Buffer }>(selectExpired, [limit]);
  if (rows.length > 0) sql.defer(...deleteKeys(rows.map(({ digest }) => digest.toString('hex'))));
  return rows.length;
};
