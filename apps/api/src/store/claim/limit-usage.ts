import { type Bucket, wholeQueue } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { textOrNull } from '../sql/column-values.js';
import { sortedBytes } from '../sql/key-lists.js';
import { fromExpired, pruningByExpiry } from '../sql/pruning.js';

const selectBuckets = (queues: number): string => `
  SELECT /* any order */ queue_id, limit_key, missing_tokens, counted_at FROM rate_buckets FORCE INDEX (PRIMARY)
  WHERE ${Array<string>(queues).fill('queue_id = ? AND limit_key IN (?)').join(' OR ')}`;
const upsertBuckets = `
  INSERT INTO rate_buckets (queue_id, limit_key, missing_tokens, counted_at, expires_at) VALUES ?
  ON DUPLICATE KEY UPDATE missing_tokens = VALUES(missing_tokens), counted_at = VALUES(counted_at),
    expires_at = VALUES(expires_at)`;
const deleteQueueBucket = "DELETE FROM rate_buckets WHERE queue_id = ? AND limit_key = ''";
const fromLeases = 'FROM leases FORCE INDEX (leases_by_queue) WHERE queue_id = ?';
const countLeasesByKey = `
  SELECT /* scan: the leases of a limited queue are counted, so no count drifts (L5) */ queue_id, limit_key, COUNT(*) AS count
  FROM leases FORCE INDEX (leases_by_queue) WHERE queue_id IN (?) GROUP BY queue_id, limit_key`;
const selectHoldersOfQueue = `SELECT task_id, worker_id, expires_at ${fromLeases} LIMIT ?`;
const selectHoldersOfKey = `SELECT task_id, worker_id, expires_at ${fromLeases} AND limit_key = ? LIMIT ?`;

/** Counts each queue's leases per limit key. The entry {@link wholeQueue} has the queue's total. */
export const countLeases = async (
  sql: Sql,
  queueIds: readonly number[],
): Promise<Map<number, Map<string, number>>> => {
  const counts = new Map(queueIds.map((id) => [id, new Map([[wholeQueue, 0]])]));
  if (queueIds.length === 0) return counts;
  const rows = await sql.rows<{ queue_id: number; limit_key: Buffer | null; count: string | number }>(
    countLeasesByKey,
    [queueIds],
  );
  for (const row of rows) {
    const [ofQueue, limitKey] = [counts.get(row.queue_id), textOrNull(row.limit_key)];
    ofQueue?.set(wholeQueue, (ofQueue.get(wholeQueue) ?? 0) + Number(row.count));
    if (limitKey !== null) ofQueue?.set(limitKey, Number(row.count));
  }
  return counts;
};

/** A running task that counts towards a limit on tasks in progress. */
export interface SlotHolder {
  readonly taskId: string;
  readonly workerId: string;
  readonly expiresAtMs: number;
}

/** Finds up to `count` running tasks with a limit key. Pass {@link wholeQueue} to search the whole queue. */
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

/** Some limit keys of a queue. One of them may be {@link wholeQueue}. */
export interface BucketKeys {
  readonly queueId: number;
  readonly limitKeys: readonly string[];
}

/** Reads token buckets, and returns one map by limit key for each element of `parts`. A full bucket is null. */
export const readBuckets = async (
  sql: Sql,
  parts: readonly BucketKeys[],
): Promise<Map<string, Bucket | null>[]> => {
  const asked = parts.filter(({ limitKeys }) => limitKeys.length > 0);
  const rows =
    asked.length === 0
      ? []
      : await sql.rows<{ queue_id: number; limit_key: Buffer; missing_tokens: number; counted_at: Date }>(
          selectBuckets(asked.length),
          asked.flatMap(({ queueId, limitKeys }) => [queueId, sortedBytes(limitKeys)]),
        );
  const found = new Map(
    rows.map((row) => [
      `${row.queue_id} ${row.limit_key.toString('utf8')}`,
      { missingTokens: row.missing_tokens, atMs: row.counted_at.getTime() },
    ]),
  );
  return parts.map(
    ({ queueId, limitKeys }) =>
      new Map(limitKeys.map((key) => [key, found.get(`${queueId} ${key}`) ?? null])),
  );
};

export interface StoredBucket extends Bucket {
  readonly queueId: number;
  readonly limitKey: string;
  readonly fullAtMs: number;
}

/** Writes token buckets. The caller must have locked the queues' limits. A key's bucket expires once it is full. */
export const storeBuckets = (sql: Sql, buckets: readonly StoredBucket[]): void => {
  const rows = buckets
    .map((bucket) => ({ bytes: Buffer.from(bucket.limitKey, 'utf8'), ...bucket }))
    .sort((left, right) => left.queueId - right.queueId || left.bytes.compare(right.bytes))
    .map(({ queueId, limitKey, bytes, missingTokens, atMs, fullAtMs }) => {
      const expiresAt = limitKey === wholeQueue ? null : new Date(fullAtMs);
      return [queueId, bytes, missingTokens, new Date(atMs), expiresAt];
    });
  if (rows.length > 0) sql.defer(upsertBuckets, [rows]);
};

/** Deletes up to `limit` per-key buckets that have refilled completely, and returns the number deleted. */
export const pruneBuckets = pruningByExpiry('rate_buckets', 'limit_key');
export const fromExpiredBuckets = fromExpired('rate_buckets');

/** Deletes the bucket of a deleted queue. */
export const removeBucket = (sql: Sql, queueId: number): void => sql.defer(deleteQueueBucket, [queueId]);
