import type { KnownTask } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { groupBy } from '../../shared/collections.js';
import { sortedBytes } from '../sql/key-lists.js';
import { pruningByExpiry } from '../sql/pruning.js';

const noTask = '0';
const lockKeys = (count: number): string => `
  INSERT INTO dedup_keys (queue_id, dedup_key, task_id, expires_at)
  VALUES ${Array.from({ length: count }, () => `(?, ?, ${noTask}, NOW(3))`).join(', ')}
  ON DUPLICATE KEY UPDATE task_id = task_id`;
const selectKeys = (queueCount: number): string => `
  SELECT /* any order */ queue_id, dedup_key, task_id, digest, expires_at > NOW(3) AS is_open
  FROM dedup_keys FORCE INDEX (PRIMARY)
  WHERE ${Array<string>(queueCount).fill('queue_id = ? AND dedup_key IN (?)').join(' OR ')}`;
const storeKeys =
  'INSERT INTO dedup_keys (queue_id, dedup_key, task_id, expires_at, digest) VALUES ? ' +
  'ON DUPLICATE KEY UPDATE task_id = VALUES(task_id), expires_at = VALUES(expires_at), digest = VALUES(digest)';

interface KeyRow {
  queue_id: number;
  dedup_key: Buffer;
  task_id: string;
  digest: Buffer | null;
  is_open: number | string;
}

const idBytes = 8;

/**
 * Encodes the digest of a task's content for storage, prefixed with the task's id. A prefix that differs from the
 * row's `task_id` shows that the digest belongs to an earlier task with the same key.
 */
const storedDigest = (taskId: string, digest: string): Buffer => {
  const id = Buffer.alloc(idBytes);
  id.writeBigInt64BE(BigInt(taskId));
  return Buffer.concat([id, Buffer.from(digest, 'hex')]);
};

const digestOf = ({ task_id: taskId, digest }: KeyRow): string | null =>
  digest !== null && digest.readBigInt64BE() === BigInt(taskId)
    ? digest.subarray(idBytes).toString('hex')
    : null;

/** A dedup key of a queue. */
export interface QueueKey {
  readonly queueId: number;
  readonly key: string;
}

/**
 * Locks dedup keys in sorted order. Returns the task that first used each key, in nested maps by queue id and then by
 * key. Keys without an open deduplication window are left out.
 */
export const lockDedupKeys = async (
  sql: Sql,
  keys: readonly QueueKey[],
): Promise<Map<number, Map<string, KnownTask>>> => {
  if (keys.length === 0) return new Map();
  const byQueue = [...groupBy(keys, ({ queueId }) => queueId)]
    .map(([queueId, ofQueue]) => [queueId, sortedBytes(ofQueue.map(({ key }) => key))] as const)
    .sort(([left], [right]) => left - right);
  const sorted = byQueue.flatMap(([queueId, ofQueue]) => ofQueue.map((key) => [queueId, key]));
  sql.defer(lockKeys(sorted.length), sorted.flat());
  const rows = await sql.rows<KeyRow>(selectKeys(byQueue.length), byQueue.flat());
  const known = new Map(byQueue.map(([queueId]) => [queueId, new Map<string, KnownTask>()]));
  for (const row of rows)
    if (row.task_id !== noTask && Number(row.is_open) === 1)
      known
        .get(row.queue_id)
        ?.set(row.dedup_key.toString('utf8'), { taskId: row.task_id, digest: digestOf(row) });
  return known;
};

/** A new deduplication window: until `expiresAtMs`, the key refers to the task `taskId`. */
export interface DedupWindow extends QueueKey {
  readonly taskId: string;
  readonly expiresAtMs: number;
  /** A SHA-256 of the task's content, in hexadecimal. */
  readonly digest: string;
}

/** Starts deduplication windows. This transaction must have locked their keys. */
export const openDedupWindows = (sql: Sql, windows: readonly DedupWindow[]): void => {
  if (windows.length === 0) return;
  const rows = windows
    .map((window) => ({ ...window, bytes: Buffer.from(window.key, 'utf8') }))
    .sort((left, right) => left.queueId - right.queueId || left.bytes.compare(right.bytes))
    .map(({ queueId, bytes, taskId, expiresAtMs, digest }) => [
      queueId,
      bytes,
      taskId,
      new Date(expiresAtMs),
      storedDigest(taskId, digest),
    ]);
  sql.defer(storeKeys, [rows]);
};

/** Deletes up to `limit` keys whose windows have closed; returns how many. */
export const pruneDedupKeys = pruningByExpiry('dedup_keys', 'dedup_key');
