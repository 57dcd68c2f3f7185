/*
 * A row of `suspect_holders` names the last suspect that a worker got (R33). Nothing removes the name when the lease
 * ends, so the end of a lease costs nothing: a reader checks the name against the task and its lease.
 */
import { suspectLapses } from '@spool/thread-engine';
import type { Sql } from '../database/pipelined-session.js';
import { leaseKeyOfTask } from './leases.js';
import { rowTable, sortedBytes } from './sql.js';

export interface SuspectHolder {
  readonly workerId: string;
  readonly taskId: string;
}

const withHeldSuspect = `
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = h.task_id AND t.lapses >= ${suspectLapses}
  STRAIGHT_JOIN leases l FORCE INDEX (PRIMARY)
    ON l.slot = ${leaseKeyOfTask('t')} AND l.task_id = t.id AND l.worker_id = h.worker_id`;
const selectHolding = `
  SELECT h.worker_id FROM suspect_holders h FORCE INDEX (PRIMARY) ${withHeldSuspect} WHERE h.worker_id IN (?)`;
const upsert = (count: number, change: string): string => `
  INSERT INTO suspect_holders (worker_id, task_id, locked_at)
  VALUES ${Array.from({ length: count }, () => '(?, ?, NOW(3))').join(', ')} ON DUPLICATE KEY UPDATE ${change}`;
const updateLapses = `
  UPDATE ${rowTable({ id: 'BIGINT', lapses: 'INT' })} j
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = j.id SET t.lapses = j.lapses`;
const selectLapses = 'SELECT lapses FROM tasks WHERE id = ?';
const selectHoldersOfQueue = `
  SELECT /* scan: one row for each worker that has lately met a suspect */ h.worker_id, h.task_id, t.queue_id
  FROM suspect_holders h STRAIGHT_JOIN workers w FORCE INDEX (PRIMARY) ON w.worker_id = h.worker_id AND w.queue_id = ?
  ${withHeldSuspect} ORDER BY h.worker_id LIMIT ?`;
const isStale = 'h.locked_at < NOW(3) - INTERVAL 1 HOUR';
const selectStale = `
  SELECT /* scan: one row for each worker that has lately met a suspect */ h.worker_id FROM suspect_holders h
  WHERE ${isStale} AND NOT EXISTS (SELECT 1 FROM tasks t WHERE t.id = h.task_id) ORDER BY h.worker_id LIMIT ?`;
const deleteStale = `
  DELETE h FROM ${rowTable({ hex: 'VARCHAR(800) CHARACTER SET ascii' })} j
  STRAIGHT_JOIN suspect_holders h FORCE INDEX (PRIMARY) ON h.worker_id = UNHEX(j.hex) WHERE ${isStale}`;

interface HolderRow {
  worker_id: Buffer;
  task_id: string;
  queue_id: number;
}

/** Stores the lapses in a row of locked tasks. */
export const storeLapses = (
  sql: Sql,
  tasks: readonly { readonly id: string; readonly lapses: number }[],
): void => {
  if (tasks.length > 0)
    sql.defer(updateLapses, [JSON.stringify(tasks.map(({ id, lapses }) => ({ id, lapses })))]);
};

/** The lapses in a row of a task; 0 if it is not live. */
export const readLapses = async (sql: Sql, id: string): Promise<number> =>
  (await sql.rows<{ lapses: number }>(selectLapses, [id]))[0]?.lapses ?? 0;

const findFreeWorkers = async (sql: Sql, workerIds: readonly string[]): Promise<string[]> => {
  if (workerIds.length === 0) return [];
  const rows = await sql.rows<HolderRow>(selectHolding, [sortedBytes(workerIds)]);
  const holding = new Set(rows.map((row) => row.worker_id.toString('utf8')));
  return [...new Set(workerIds)].filter((workerId) => !holding.has(workerId));
};

/**
 * Those of these workers that hold no suspect, each once. No other claim gives them one until this transaction ends.
 * Workers that hold a suspect call again and again, so the first read takes no lock.
 */
export const lockFreeWorkers = async (sql: Sql, workerIds: readonly string[]): Promise<string[]> => {
  const free = await findFreeWorkers(sql, workerIds);
  if (free.length === 0) return free;
  const rows = sortedBytes(free).flatMap((workerId) => [workerId, 0]);
  sql.defer(upsert(free.length, 'locked_at = NOW(3)'), rows);
  return await findFreeWorkers(sql, free);
};

/** Notes the suspects of workers that {@link lockFreeWorkers} has returned. */
export const storeHolders = (sql: Sql, holders: readonly SuspectHolder[]): void => {
  const rows = holders.flatMap(({ workerId, taskId }) => [Buffer.from(workerId, 'utf8'), BigInt(taskId)]);
  if (holders.length > 0) sql.defer(upsert(holders.length, 'task_id = VALUES(task_id)'), rows);
};

/** Up to `count` workers of a queue that hold a suspect, which may be a task of another queue. */
export const findHoldersOfQueue = async (
  sql: Sql,
  queueId: number,
  count: number,
): Promise<(SuspectHolder & { readonly queueId: number })[]> =>
  (await sql.rows<HolderRow>(selectHoldersOfQueue, [queueId, count])).map((row) => ({
    workerId: row.worker_id.toString('utf8'),
    taskId: row.task_id,
    queueId: row.queue_id,
  }));

/** Deletes up to `limit` rows that have not been used for an hour, and whose suspects have ended. */
export const pruneHolders = async (sql: Sql, limit: number): Promise<void> => {
  const rows = await sql.rows<HolderRow>(selectStale, [limit]);
  const keys = rows.map((row) => ({ hex: row.worker_id.toString('hex') }));
  if (keys.length > 0) await sql.change(deleteStale, [JSON.stringify(keys)]);
};
