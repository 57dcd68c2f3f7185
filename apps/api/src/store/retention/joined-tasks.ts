/** Reads when the joins of completed tasks ended, which a join does with its final task. Their retention counts from then (J5). */
import type { Sql } from '../../database/pipelined-session.js';
import { idValues } from '../sql/key-lists.js';
import { byIds, lockOldest } from '../sql/pruning.js';
import { finishedState } from '../tasks/finished-tasks.js';
import { removedColumns, type RemovedTask } from '../tasks/task-remains.js';

/** A place among a queue's completed tasks, which are ordered by their ends and then by their ids. */
export interface Position {
  readonly finishedAtMs: number;
  readonly id: string;
}

export const firstPosition: Position = { finishedAtMs: 0, id: '0' };

/** The completed tasks of a queue that are behind a position and that ended before `beforeMs`. */
export interface CompletedRange {
  readonly queueId: number;
  readonly after: Position;
  readonly beforeMs: number;
}

export interface JoinedTask extends Position, RemovedTask {
  readonly joinId: string | null;
  /** When the task's join ended. Infinity before that, and 0 if the task has no join or the join was deleted. */
  readonly joinEndMs: number;
}

interface TaskRow extends RemovedTask {
  finished_at: Date;
  join_id: string | null;
  join_closed_at: Date | null;
}

const columns = `${removedColumns}, finished_at, join_id, join_closed_at`;
const inRange = `
  FROM finished_tasks FORCE INDEX (finished_tasks_by_end)
  WHERE queue_id = ? AND state = ${finishedState.COMPLETED} AND (finished_at > ? OR finished_at = ? AND id > ?)
    AND finished_at < ? ORDER BY finished_at, id LIMIT ?`;
const selectById = `SELECT ${columns} FROM finished_tasks FORCE INDEX (PRIMARY) WHERE id IN (?)`;
const selectEnds = `SELECT id, kept_from FROM joins FORCE INDEX (PRIMARY) WHERE id IN (?) AND state <> 'deleted'`;

const valuesOf = ({ queueId, after, beforeMs }: CompletedRange): unknown[] => {
  const from = new Date(after.finishedAtMs);
  return [queueId, from, from, BigInt(after.id), new Date(beforeMs)];
};

/** Maps join ids to the times at which the joins ended, or to Infinity. Deleted and pruned joins are absent. */
export const readJoinEnds = async (sql: Sql, ids: readonly string[]): Promise<Map<string, number>> => {
  if (ids.length === 0) return new Map();
  const rows = await sql.rows<{ id: string; kept_from: Date | null }>(selectEnds, [idValues(ids)]);
  return new Map(rows.map(({ id, kept_from: endedAt }) => [id, endedAt?.getTime() ?? Infinity]));
};

const withJoinEnds = async (sql: Sql, rows: readonly TaskRow[]): Promise<JoinedTask[]> => {
  const ends = await readJoinEnds(sql, [...new Set(rows.flatMap((row) => row.join_id ?? []))]);
  return rows.map((row) => ({
    id: row.id,
    tags: row.tags,
    payloadBytes: row.payloadBytes,
    finishedAtMs: row.finished_at.getTime(),
    joinId: row.join_id,
    joinEndMs: ends.get(row.join_id ?? '') ?? row.join_closed_at?.getTime() ?? 0,
  }));
};

export const hasCompleted = async (sql: Sql, range: CompletedRange): Promise<boolean> =>
  (await sql.rows(`SELECT id ${inRange}`, [...valuesOf(range), 1])).length > 0;

/** Reads the first tasks of a range in their order, without a lock. */
export const readCompleted = async (sql: Sql, range: CompletedRange, limit: number): Promise<JoinedTask[]> =>
  await withJoinEnds(
    sql,
    await sql.rows<TaskRow>(`SELECT ${columns} ${inRange}`, [...valuesOf(range), limit]),
  );

/** Locks the first tasks of a range, and skips locked ones. The locks keep {@link storeJoinEnd} waiting. */
export const lockCompleted = async (sql: Sql, range: CompletedRange, limit: number): Promise<JoinedTask[]> =>
  await withJoinEnds(
    sql,
    await lockOldest<{ readonly id: string }, TaskRow>(
      sql,
      [`SELECT id ${inRange}`, valuesOf(range)],
      byIds(selectById),
      limit,
    ),
  );

const selectInOtherQueues = `
  SELECT f.id FROM (SELECT task_id FROM join_tasks FORCE INDEX (PRIMARY) WHERE join_id = ? ORDER BY task_id LIMIT ?) m
  STRAIGHT_JOIN finished_tasks f FORCE INDEX (PRIMARY) ON f.id = m.task_id
  WHERE f.queue_id <> ? AND f.state = ${finishedState.COMPLETED}`;
const updateJoinEnd = 'UPDATE finished_tasks FORCE INDEX (PRIMARY) SET join_closed_at = ? WHERE id IN (?)';

/**
 * Copies the end of a closed join into those of its first `limit` tasks that are in other queues. Such a queue can keep
 * its tasks for longer than the join's queue keeps the join.
 */
export const storeJoinEnd = async (
  sql: Sql,
  { id, queueId, endMs }: { readonly id: string; readonly queueId: number; readonly endMs: number },
  limit: number,
): Promise<void> => {
  const rows = await sql.rows<{ id: string }>(selectInOtherQueues, [BigInt(id), limit, queueId]);
  if (rows.length > 0) sql.defer(updateJoinEnd, [new Date(endMs), idValues(rows.map((row) => row.id))]);
};
