/**
 * Finds the ready suspects that no worker may take yet. A suspect is a task that is suspected of crashing workers
 * (R33). These reads are for operators, and take no lock.
 */
import { comparePositions, roomAfter, type SuspectRoom, waitingSuspects } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { fromFirstReady, positionColumns, positionOf, type PositionRow } from '../claim/ready-index.js';
import { idValues } from '../sql/key-lists.js';
import { isSuspect, pushHolderOf, pushWorkerPrefix, runsIsolated } from '../claim/suspects.js';
import { sampleParked } from './parked-tasks.js';

/** Row limits for reading a queue's ready tasks, the suspects that its workers are running, and `suspect_holders`. */
const most = { ready: 1_000, held: 1_000, holders: 10_000 } as const;

const columns = 'id, lapses, attempt, max_attempts, ready_at';
const selectById = `SELECT ${columns} FROM tasks t FORCE INDEX (PRIMARY) WHERE t.id IN (?) AND ${isSuspect}`;
const selectFirstReady = `
  SELECT ${positionColumns} FROM (SELECT ${columns}, ready_priority ${fromFirstReady}) t WHERE ${isSuspect}`;
const selectFirstUnsuspected = `
  SELECT id FROM (SELECT ${positionColumns}, lapses ${fromFirstReady}) t
  WHERE NOT (${isSuspect}) ORDER BY ${positionColumns} LIMIT ?`;
const selectHeld = `
  SELECT /* scan: leases have no index by worker */ l.worker_id, l.task_id, l.queue_id, ${runsIsolated} AS is_isolated
  FROM leases l STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = l.task_id AND ${isSuspect}
  WHERE l.queue_id = ? OR l.worker_id NOT LIKE '${pushWorkerPrefix}%'
    AND EXISTS (SELECT 1 FROM workers w WHERE w.queue_id = ? AND w.worker_id = l.worker_id)
  ORDER BY l.worker_id, l.task_id LIMIT ${most.held}`;
const selectHolders = `
  SELECT /* scan: one row for each worker that has lately met a suspect */ h.worker_id, w.queue_id
  FROM suspect_holders h LEFT JOIN workers w FORCE INDEX (PRIMARY) ON w.worker_id = h.worker_id LIMIT ${most.holders}`;

export interface ReadySuspect {
  readonly id: string;
  readonly lapses: number;
  readonly attempt: number;
  readonly maxAttempts: number;
  readonly readyAtMs: number;
}

export interface HeldSuspect {
  readonly workerId: string;
  readonly taskId: string;
  readonly queueId: number;
  readonly isIsolated: boolean;
}

interface SuspectRow {
  id: string;
  lapses: number;
  attempt: number;
  max_attempts: number;
  ready_at: Date | null;
}

const suspectOf = ({
  id,
  lapses,
  attempt,
  max_attempts: maxAttempts,
  ready_at: readyAt,
}: SuspectRow): ReadySuspect[] =>
  readyAt === null ? [] : [{ id, lapses, attempt, maxAttempts, readyAtMs: readyAt.getTime() }];

/** The suspects among these ready tasks, in the same order. */
const readSuspects = async (sql: Sql, ids: readonly string[]): Promise<ReadySuspect[]> => {
  const rows = ids.length === 0 ? [] : await sql.rows<SuspectRow>(selectById, [idValues(ids)]);
  const byId = Map.groupBy(rows.flatMap(suspectOf), ({ id }) => id);
  return ids.flatMap((id) => byId.get(id) ?? []);
};

/** The suspects at the fronts of the main lane and of the keys' lanes, by priority and time. */
const readFirstSuspects = async (sql: Sql, queueId: number): Promise<ReadySuspect[]> => {
  const [main, parked] = await Promise.all([
    sql.rows<PositionRow>(selectFirstReady, [queueId, most.ready]),
    sampleParked(sql, [queueId], most.ready),
  ]);
  return await readSuspects(sql, idsOf([...main.map(positionOf), ...parked.tasks].sort(comparePositions)));
};

/**
 * Finds the first ready tasks that are not suspects, in the main lane and in the lanes that have suspects. A dequeue
 * takes these when it skips suspects.
 */
export const findFirstUnsuspected = async (
  sql: Sql,
  queueId: number,
  count: number,
): Promise<{ id: string }[]> => {
  const [main, { tasks }] = await Promise.all([
    sql.rows<{ id: string }>(selectFirstUnsuspected, [queueId, most.ready + count, count]),
    sampleParked(sql, [queueId], most.ready + count),
  ]);
  const suspects = new Set(idsOf(await readSuspects(sql, idsOf(tasks))));
  const behind = [...Map.groupBy(tasks, ({ limitKey }) => limitKey).values()]
    .filter((ofKey) => ofKey.some(({ id }) => suspects.has(id)))
    .flatMap((ofKey) => ofKey.filter(({ id }) => !suspects.has(id)).slice(0, count));
  return [...main, ...behind];
};

const readHeld = async (sql: Sql, queueId: number): Promise<HeldSuspect[]> => {
  const rows = await sql.rows<{
    worker_id: Buffer;
    task_id: string;
    queue_id: number;
    is_isolated: number | string;
  }>(selectHeld, [queueId, queueId]);
  return rows.map((row) => ({
    workerId: row.worker_id.toString('utf8'),
    taskId: row.task_id,
    queueId: row.queue_id,
    isIsolated: Number(row.is_isolated) === 1,
  }));
};

/**
 * Returns which suspects a queue's workers may still receive, given the suspects that they are running (`held`). If any
 * worker runs a suspect, workers without one are ignored: they must be busy or down, or they would have taken the
 * waiting suspect.
 */
const roomOfWorkers = (held: readonly HeldSuspect[]): SuspectRoom => {
  if (held.length === 0) return 'any';
  return held.every(({ isIsolated }) => isIsolated) ? 'none' : 'shared';
};

/** The given ready tasks that the next dequeue would skip as suspects. `ids` must be in the order of the queue. */
export const findSkippedSuspects = async (
  sql: Sql,
  queueId: number,
  ids: readonly string[],
): Promise<Set<string>> => {
  const suspects = await readSuspects(sql, ids);
  const held = suspects.length === 0 ? [] : await readHeld(sql, queueId);
  return new Set(waitingSuspects(suspects, roomOfWorkers(held)).map(({ id }) => id));
};

/** Finds the suspects at the front of a queue that must wait for running suspects. */
const readWaiting = async (sql: Sql, queueId: number): Promise<ReadySuspect[]> => {
  const suspects = await readFirstSuspects(sql, queueId);
  const held = suspects.length === 0 ? [] : await readHeld(sql, queueId);
  return held.length === 0 ? [] : waitingSuspects(suspects, roomOfWorkers(held));
};

/** Finds the running suspects that keep a ready task from starting. Empty unless that task is itself a suspect. */
export const findSuspectsInTheWay = async (sql: Sql, queueId: number, id: string): Promise<HeldSuspect[]> => {
  const [suspect] = await readSuspects(sql, [id]);
  const held = suspect === undefined ? [] : await readHeld(sql, queueId);
  if (suspect === undefined || held.length === 0) return [];
  const room = roomOfWorkers(held);
  const waits =
    roomAfter(room, suspect) === null ||
    waitingSuspects(await readFirstSuspects(sql, queueId), room).some((other) => other.id === id);
  return waits ? held : [];
};

/** Returns a map from queue id to its waiting suspects. Needs only one query if `suspect_holders` is empty. */
export const readWaitingSuspects = async (
  sql: Sql,
  queueIds: readonly number[],
): Promise<Map<number, ReadySuspect[]>> => {
  const found = new Map<number, ReadySuspect[]>();
  if (queueIds.length === 0) return found;
  const rows = await sql.rows<{ worker_id: Buffer; queue_id: number | null }>(selectHolders);
  const holders = new Set(rows.map((row) => row.worker_id.toString('utf8')));
  const served = new Set(rows.map((row) => row.queue_id));
  for (const queueId of queueIds.filter((id) => served.has(id) || holders.has(pushHolderOf(id))))
    found.set(queueId, await readWaiting(sql, queueId));
  return found;
};
