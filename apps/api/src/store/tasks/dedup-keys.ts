import type { KnownTask } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { rowTable, sortedBytes } from '../sql/key-lists.js';
import { type ExpiredRow, fromExpired, pruningByExpiry } from '../sql/pruning.js';
import { findRunnable } from './superseded-tasks.js';

const noTask = '0';
/** `kept_until` of a key that may outlast its window. The window is over once that column equals `expires_at`. */
const notYetPostponed = new Date(0);
const lockKeys = (count: number): string => `
  INSERT INTO dedup_keys (queue_id, dedup_key, task_id, expires_at)
  VALUES ${Array.from({ length: count }, () => `(?, ?, ${noTask}, NOW(3))`).join(', ')}
  ON DUPLICATE KEY UPDATE task_id = task_id`;
const selectKeys = (queueCount: number): string => `
  SELECT /* any order */ queue_id, dedup_key, task_id, digest, kept_until IS NOT NULL AS is_kept,
    expires_at > NOW(3) AND NOT (expires_at <=> kept_until) AS is_open
  FROM dedup_keys FORCE INDEX (PRIMARY)
  WHERE ${Array<string>(queueCount).fill('queue_id = ? AND dedup_key IN (?)').join(' OR ')}`;
const storeKeys =
  'INSERT INTO dedup_keys (queue_id, dedup_key, task_id, expires_at, digest, kept_until) VALUES ? ' +
  'ON DUPLICATE KEY UPDATE task_id = VALUES(task_id), expires_at = VALUES(expires_at), digest = VALUES(digest), ' +
  'kept_until = VALUES(kept_until)';
const postponeKeys = `
  UPDATE ${rowTable({ queue: 'BIGINT', hex: 'VARCHAR(800) CHARACTER SET ascii', task: 'BIGINT', minutes: 'INT' })} j
  STRAIGHT_JOIN dedup_keys d FORCE INDEX (PRIMARY) ON d.queue_id = j.queue AND d.dedup_key = UNHEX(j.hex)
  SET d.task_id = j.task, d.expires_at = NOW(3) + INTERVAL j.minutes MINUTE,
    d.kept_until = NOW(3) + INTERVAL j.minutes MINUTE`;
/** When a key that outlasts its window is looked at again. Dead and cancelled tasks can stay for months. */
const recheckMinutes = { live: 10, ended: 24 * 60 };

interface KeyRow {
  queue_id: number;
  dedup_key: Buffer;
  task_id: string;
  digest: Buffer | null;
  is_open: number | string;
  is_kept: number | string;
}

const idBytes = 8;

/** The stored digest of a task's content. The last release ignores one that does not begin with the task's id. */
const storedDigest = (taskId: string, digest: string): Buffer => {
  const id = Buffer.alloc(idBytes);
  id.writeBigInt64BE(BigInt(taskId));
  return Buffer.concat([id, Buffer.from(digest, 'hex')]);
};

/** A dedup key of a queue. */
export interface QueueKey {
  readonly queueId: number;
  readonly key: string;
}

/** The keys of a queue that refer to a task. */
export interface StoredKeys {
  /** The task that first used each key whose window is open. */
  readonly open: Map<string, KnownTask>;
  /** The task of each key that `replace` or `debounce` has stored, and whose window has closed. */
  readonly kept: Map<string, KnownTask>;
}

/** Locks dedup keys in sorted order, and returns the stored ones by queue id. */
export const lockDedupKeys = async (
  sql: Sql,
  keys: readonly QueueKey[],
): Promise<Map<number, StoredKeys>> => {
  if (keys.length === 0) return new Map();
  const byQueue = [...Map.groupBy(keys, ({ queueId }) => queueId)]
    .map(([queueId, ofQueue]) => [queueId, sortedBytes(ofQueue.map(({ key }) => key))] as const)
    .sort(([left], [right]) => left - right);
  const sorted = byQueue.flatMap(([queueId, ofQueue]) => ofQueue.map((key) => [queueId, key]));
  sql.defer(lockKeys(sorted.length), sorted.flat());
  const rows = await sql.rows<KeyRow>(selectKeys(byQueue.length), byQueue.flat());
  const stored = new Map(
    byQueue.map(([queueId]): [number, StoredKeys] => [queueId, { open: new Map(), kept: new Map() }]),
  );
  for (const row of rows) {
    if (row.task_id === noTask) continue;
    const [ofQueue, key] = [stored.get(row.queue_id), row.dedup_key.toString('utf8')];
    const task = { taskId: row.task_id, digest: row.digest?.toString('hex', idBytes) ?? null };
    if (Number(row.is_open) === 1) ofQueue?.open.set(key, task);
    else if (Number(row.is_kept) === 1) ofQueue?.kept.set(key, task);
  }
  return stored;
};

/** A new deduplication window: until `expiresAtMs`, the key refers to the task `taskId`. */
export interface DedupWindow extends QueueKey {
  readonly taskId: string;
  readonly expiresAtMs: number;
  /** A SHA-256 of the task's content, in hexadecimal. */
  readonly digest: string;
  /** Whether the key outlasts its window for as long as its task may still run. */
  readonly isKept: boolean;
}

/** Starts deduplication windows. This transaction must have locked their keys. */
export const openDedupWindows = (sql: Sql, windows: readonly DedupWindow[]): void => {
  if (windows.length === 0) return;
  const rows = windows
    .map((window) => ({ ...window, bytes: Buffer.from(window.key, 'utf8') }))
    .sort((left, right) => left.queueId - right.queueId || left.bytes.compare(right.bytes))
    .map(({ queueId, bytes, taskId, expiresAtMs, digest, isKept }) => [
      queueId,
      bytes,
      taskId,
      new Date(expiresAtMs),
      storedDigest(taskId, digest),
      isKept ? notYetPostponed : null,
    ]);
  sql.defer(storeKeys, [rows]);
};

/** A key moves on to a restart that has died, because the record that links the two tasks has a retention. */
const postponeKeptKeys = async (sql: Sql, expired: readonly ExpiredRow[]): Promise<void> => {
  const kept = expired
    .filter((row) => row['kept_until'] !== null)
    .map((row) => ({ queue: row.queue_id, hex: row.bytes.toString('hex'), task: String(row['task_id']) }));
  const tasks = await findRunnable(
    sql,
    kept.map(({ task }) => task),
  );
  const rows = kept.flatMap((key) => {
    const task = tasks.get(key.task);
    if (task === undefined) return [];
    const minutes = task.table === 'tasks' ? recheckMinutes.live : recheckMinutes.ended;
    return { ...key, task: task.table === 'dead_tasks' ? task.id : key.task, minutes };
  });
  if (rows.length > 0) await sql.change(postponeKeys, [JSON.stringify(rows)]);
};

/**
 * Deletes up to `limit` keys whose windows have closed, except those that a live, dead or cancelled task keeps. Returns
 * how many it saw.
 */
export const pruneDedupKeys = pruningByExpiry('dedup_keys', 'dedup_key', postponeKeptKeys);
export const fromExpiredDedupKeys = fromExpired('dedup_keys');
