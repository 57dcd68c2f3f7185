import type { Bucket } from '@spool/thread-engine';
import type { Sql } from '../database/pipelined-session.js';
import { pruningByExpiry, sortedBytes, textOrNull } from './sql.js';

/** Stands for a queue itself among its limit keys, none of which is empty. */
export const wholeQueue = '';

/** `claims` changes the row, so that claims on two nodes of a Galera cluster conflict (ADR 34). */
const lockQueueBucket = `
  INSERT INTO rate_buckets (queue_id, limit_key, missing_tokens, counted_at) VALUES (?, '', 0, NOW(3))
  ON DUPLICATE KEY UPDATE claims = claims + 1`;
const selectBuckets = `
  SELECT /* any order */ limit_key, missing_tokens, counted_at FROM rate_buckets FORCE INDEX (PRIMARY)
  WHERE queue_id = ? AND limit_key IN (?)`;
const upsertBuckets = `
  INSERT INTO rate_buckets (queue_id, limit_key, missing_tokens, counted_at, expires_at) VALUES ?
  ON DUPLICATE KEY UPDATE missing_tokens = VALUES(missing_tokens), counted_at = VALUES(counted_at),
    expires_at = VALUES(expires_at)`;
const deleteQueueBucket = "DELETE FROM rate_buckets WHERE queue_id = ? AND limit_key = ''";
const fromLeases = 'FROM leases FORCE INDEX (leases_by_queue) WHERE queue_id = ?';
const countLeasesByKey = `
  SELECT /* scan: the leases of a limited queue are counted, so no count drifts (L5) */ limit_key, COUNT(*) AS count
  ${fromLeases} GROUP BY limit_key`;
const selectHoldersOfQueue = `SELECT task_id, worker_id, expires_at ${fromLeases} LIMIT ?`;
const selectHoldersOfKey = `SELECT task_id, worker_id, expires_at ${fromLeases} AND limit_key = ? LIMIT ?`;

/** Makes every other claim of a limited queue wait until this transaction ends (L1). */
export const lockLimits = (sql: Sql, queueId: number): void => sql.defer(lockQueueBucket, [queueId]);

/** The number of leases by limit key, and of the {@link wholeQueue}. */
export const countLeases = async (sql: Sql, queueId: number): Promise<Map<string, number>> => {
  const rows = await sql.rows<{ limit_key: Buffer | null; count: string | number }>(countLeasesByKey, [
    queueId,
  ]);
  const counts = new Map(rows.map((row) => [textOrNull(row.limit_key) ?? wholeQueue, Number(row.count)]));
  return counts.set(
    wholeQueue,
    rows.reduce((sum, { count }) => sum + Number(count), 0),
  );
};

/** A task that has a slot of a limit. */
export interface SlotHolder {
  readonly taskId: string;
  readonly workerId: string;
  readonly expiresAtMs: number;
}

/** Up to `count` tasks that have slots of a key or of the {@link wholeQueue}. */
export const findSlotHolders = async (
  sql: Sql,
  queueId: number,
  limitKey: string,
  count: number,
): Promise<SlotHolder[]> => {
  const [statement, ...key] =
    limitKey === wholeQueue ? [selectHoldersOfQueue] : [selectHoldersOfKey, Buffer.from(limitKey, 'utf8')];
  const rows = await sql.rows<{ task_id: string; worker_id: Buffer; expires_at: Date }>(statement, [
    queueId,
    ...key,
    count,
  ]);
  return rows.map((row) => ({
    taskId: row.task_id,
    workerId: row.worker_id.toString('utf8'),
    expiresAtMs: row.expires_at.getTime(),
  }));
};

/** The token buckets of these keys; a full one may be missing. */
export const readBuckets = async (
  sql: Sql,
  queueId: number,
  limitKeys: readonly string[],
): Promise<Map<string, Bucket>> => {
  if (limitKeys.length === 0) return new Map();
  const rows = await sql.rows<{ limit_key: Buffer; missing_tokens: number; counted_at: Date }>(
    selectBuckets,
    [queueId, sortedBytes(limitKeys)],
  );
  return new Map(
    rows.map((row) => [
      row.limit_key.toString('utf8'),
      { missingTokens: row.missing_tokens, atMs: row.counted_at.getTime() },
    ]),
  );
};

/** Writes token buckets under {@link lockLimits}. That of a key expires when it is full. */
export const storeBuckets = (
  sql: Sql,
  queueId: number,
  buckets: readonly (Bucket & { readonly limitKey: string; readonly fullAtMs: number })[],
): void => {
  const rows = buckets
    .map((bucket) => ({ ...bucket, bytes: Buffer.from(bucket.limitKey, 'utf8') }))
    .sort((left, right) => left.bytes.compare(right.bytes))
    .map(({ limitKey, bytes, missingTokens, atMs, fullAtMs }) => {
      const expiresAt = limitKey === wholeQueue ? null : new Date(fullAtMs);
      return [queueId, bytes, missingTokens, new Date(atMs), expiresAt];
    });
  if (rows.length > 0) sql.defer(upsertBuckets, [rows]);
};

/** Deletes up to `limit` full buckets of keys; returns how many. */
export const pruneBuckets = pruningByExpiry('rate_buckets', 'limit_key');

/** Deletes the bucket of a deleted queue. */
export const removeBucket = (sql: Sql, queueId: number): void => sql.defer(deleteQueueBucket, [queueId]);
