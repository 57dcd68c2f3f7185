import type { UnhandledType } from '@spool/contracts';
import type { Sql } from '../database/pipelined-session.js';
import { fromParked } from './lanes.js';
import { fromFirstReady } from './ready-index.js';
import { textOrNull } from './sql.js';
import { seenWithin } from './workers.js';

/** The types that the workers of a queue ask for: `all` if one takes every type, `none` if no worker was seen. */
export type TypesAskedFor = 'all' | 'none' | ReadonlySet<string | null>;

const mostWorkers = 2_000;
const mostTasks = 2_000;

/** The digest groups whole lists: a server may compare only the beginnings of texts. */
const selectTypesAskedFor = `
  SELECT MIN(w.types) AS types, COUNT(*) AS workers FROM (
    SELECT types FROM workers FORCE INDEX (workers_by_queue)
    WHERE queue_id = ? AND last_call_at > NOW(3) - ${seenWithin} ORDER BY last_call_at LIMIT ?) w
  GROUP BY SHA2(w.types, 256)`;
const selectRunningTypes = `
  SELECT DISTINCT t.type FROM (SELECT task_id FROM leases FORCE INDEX (leases_by_queue) WHERE queue_id = ? LIMIT ?) l
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = l.task_id`;
const countReadyByType = `
  SELECT r.type, COUNT(*) AS ready FROM (
    (SELECT type ${fromFirstReady})
    UNION ALL (SELECT type ${fromParked} LIMIT ?)) r
  GROUP BY r.type`;

/**
 * The types that workers asked for in the last five minutes; `all` also if more workers called than are read. The types
 * of tasks in progress count too, because a worker that is busy with a long task does not dequeue.
 */
export const readTypesAskedFor = async (sql: Sql, queueId: number): Promise<TypesAskedFor> => {
  const rows = await sql.rows<{ types: string | null; workers: number | string }>(selectTypesAskedFor, [
    queueId,
    mostWorkers,
  ]);
  if (rows.length === 0) return 'none';
  const workers = rows.reduce((sum, row) => sum + Number(row.workers), 0);
  if (workers >= mostWorkers || rows.some(({ types }) => types === null)) return 'all';
  // The contract checked the lists when the workers called.
  const listed = rows.flatMap(({ types }) => JSON.parse(types ?? '[]') as (string | null)[]);
  const running = await sql.rows<{ type: Buffer | null }>(selectRunningTypes, [queueId, mostTasks]);
  return new Set([...listed, ...running.map(({ type }) => textOrNull(type))]);
};

/**
 * The types of ready tasks that no worker of the queue asks for, the most frequent first, among the first 2,000 ready
 * tasks and as many parked ones. Empty while one takes every type, and while no worker was seen.
 */
export const readUnhandledTypes = async (sql: Sql, queueId: number): Promise<UnhandledType[]> => {
  const askedFor = await readTypesAskedFor(sql, queueId);
  if (askedFor === 'all' || askedFor === 'none') return [];
  const rows = await sql.rows<{ type: Buffer | null; ready: number | string }>(countReadyByType, [
    queueId,
    mostTasks,
    queueId,
    mostTasks,
  ]);
  return rows
    .map(({ type, ready }): UnhandledType => ({ type: textOrNull(type), ready: Number(ready) }))
    .filter(({ type }) => !askedFor.has(type))
    .sort((left, right) => right.ready - left.ready);
};
