/*
 * A suspect is a task that may be crashing its workers (R33). Its holder is the worker that runs it, or the queue if
 * Spool pushes the task. A holder's row in `suspect_holders` serves as a lock, and stores the id of the last suspect
 * that the holder received. While a holder runs an isolated suspect it receives no other, so the row keeps that id.
 *
 * The id is not cleared when the lease ends, which saves a write. Readers check whether the task is still leased
 * instead.
 */
import { isolatedLapses, suspectLapses, type SuspectRoom } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { leaseKeyOfTask } from '../leases/leases.js';
import { rowTable, sortedBytes } from '../sql/key-lists.js';

/** The prefix of the worker id that a replica uses for pushed tasks. */
export const pushWorkerPrefix = 'push:';

/** The holder id for a push queue. All replicas push to the same endpoint, so they count as one holder. */
export const pushHolderOf = (queueId: number): string => `${pushWorkerPrefix}${queueId}`;

const pushHolderOfLease = `CAST(CONCAT('${pushWorkerPrefix}', l.queue_id) AS BINARY)`;
export const isSuspect = `t.lapses >= ${suspectLapses}`;
/**
 * Matches a running suspect that must not share its worker with another suspect. This mirrors the engine's
 * `isIsolated`, except that `t.attempt` already includes the running attempt.
 */
export const runsIsolated = `(t.lapses >= ${isolatedLapses} OR t.attempt >= t.max_attempts)`;
const selectLastHeld = `
  SELECT h.worker_id, ${runsIsolated} AS is_isolated FROM suspect_holders h FORCE INDEX (PRIMARY)
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = h.task_id AND ${isSuspect}
  STRAIGHT_JOIN leases l FORCE INDEX (PRIMARY)
    ON l.slot = ${leaseKeyOfTask('t')} AND l.task_id = t.id AND h.worker_id IN (l.worker_id, ${pushHolderOfLease})
  WHERE h.worker_id IN (?)`;
const withSuspect = `STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = l.task_id AND ${isSuspect}`;
const selectHolding = `
  SELECT /* scan: the leases, before an isolated suspect is given out */ DISTINCT l.worker_id, l.queue_id
  FROM leases l ${withSuspect} WHERE l.worker_id IN (?) OR ${pushHolderOfLease} IN (?)`;
const upsert = (count: number, change: string): string => `
  INSERT INTO suspect_holders (worker_id, task_id, locked_at)
  VALUES ${Array.from({ length: count }, () => '(?, ?, NOW(3))').join(', ')} ON DUPLICATE KEY UPDATE ${change}`;
const updateLapses = `
  UPDATE ${rowTable({ id: 'BIGINT', lapses: 'INT' })} j
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = j.id SET t.lapses = j.lapses`;
const isStale = 'h.locked_at < NOW(3) - INTERVAL 1 HOUR';
const selectStale = `
  SELECT /* scan: one row for each worker that has lately met a suspect */ h.worker_id FROM suspect_holders h
  WHERE ${isStale} AND NOT EXISTS (SELECT 1 FROM tasks t WHERE t.id = h.task_id) ORDER BY h.worker_id LIMIT ?`;
const deleteStale = `
  DELETE h FROM ${rowTable({ hex: 'VARCHAR(800) CHARACTER SET ascii' })} j
  STRAIGHT_JOIN suspect_holders h FORCE INDEX (PRIMARY) ON h.worker_id = UNHEX(j.hex) WHERE ${isStale}`;

interface HolderRow {
  worker_id: Buffer;
  queue_id: number;
}

/** Stores the number of consecutive lapses of each locked task. */
export const storeLapses = (
  sql: Sql,
  tasks: readonly { readonly id: string; readonly lapses: number }[],
): void => {
  if (tasks.length > 0)
    sql.defer(updateLapses, [JSON.stringify(tasks.map(({ id, lapses }) => ({ id, lapses })))]);
};

/**
 * Returns which suspects each holder (a worker or push queue) may still receive. Only the last suspect that the holder
 * received is checked. The result `any`, which means that it runs no suspect, can therefore be wrong.
 */
const readHolders = async (sql: Sql, holders: readonly string[]): Promise<Map<string, SuspectRoom>> => {
  const rooms = new Map<string, SuspectRoom>(holders.map((holder) => [holder, 'any']));
  if (holders.length === 0) return rooms;
  const rows = await sql.rows<HolderRow & { is_isolated: number | string }>(selectLastHeld, [
    sortedBytes(holders),
  ]);
  for (const row of rows)
    rooms.set(row.worker_id.toString('utf8'), Number(row.is_isolated) === 1 ? 'none' : 'shared');
  return rooms;
};

const findHolding = async (sql: Sql, holders: readonly string[]): Promise<Set<string>> => {
  if (holders.length === 0) return new Set();
  const rows = await sql.rows<HolderRow>(selectHolding, [sortedBytes(holders), sortedBytes(holders)]);
  return new Set(rows.flatMap((row) => [row.worker_id.toString('utf8'), pushHolderOf(row.queue_id)]));
};

/**
 * Returns which suspects each holder (a worker or push queue) may still receive, and locks the holders so that no other
 * claim gives them one.
 *
 * Holders that are running an isolated suspect can take no other, yet keep polling. They are left out without being
 * locked.
 *
 * The result `any` means that a holder runs no suspect at all. Proving that takes a scan of the leases, so `any` is
 * returned only if it is `needed`.
 */
export const lockHolders = async (
  sql: Sql,
  holders: readonly string[],
  needed: Exclude<SuspectRoom, 'none'>,
): Promise<Map<string, SuspectRoom>> => {
  const open = [...(await readHolders(sql, holders))].flatMap(([holder, room]) =>
    room === 'none' ? [] : holder,
  );
  const rows = sortedBytes(open).flatMap((holder) => [holder, 0]);
  if (open.length > 0) sql.defer(upsert(open.length, 'locked_at = NOW(3)'), rows);
  const rooms = await readHolders(sql, open);
  const unsure = open.filter((holder) => rooms.get(holder) === 'any');
  const holding = needed === 'any' ? await findHolding(sql, unsure) : new Set(unsure);
  for (const holder of unsure) if (holding.has(holder)) rooms.set(holder, 'shared');
  return rooms;
};

/** Records the suspect that each worker or push queue has just received. Call {@link lockHolders} first. */
export const storeHolders = (
  sql: Sql,
  holders: readonly { readonly holder: string; readonly taskId: string }[],
): void => {
  const rows = holders.flatMap(({ holder, taskId }) => [Buffer.from(holder, 'utf8'), BigInt(taskId)]);
  if (holders.length > 0) sql.defer(upsert(holders.length, 'task_id = VALUES(task_id)'), rows);
};

/**
 * Deletes up to `limit` rows of `suspect_holders` that have been unused for an hour, and whose task is no longer live.
 */
export const pruneHolders = async (sql: Sql, limit: number): Promise<void> => {
  const rows = await sql.rows<HolderRow>(selectStale, [limit]);
  const keys = rows.map((row) => ({ hex: row.worker_id.toString('hex') }));
  if (keys.length > 0) await sql.change(deleteStale, [JSON.stringify(keys)]);
};
