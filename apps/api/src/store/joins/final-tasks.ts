/** Follows the final task of each closed join through its restarts, because the join's retention starts at its end (J5). */
import type { Sql } from '../../database/pipelined-session.js';
import { sqlTimeOrNull } from '../../shared/time.js';
import { idValues, rowTable } from '../sql/key-lists.js';
import { finishedState } from '../tasks/finished-tasks.js';

/** A task that may be the final task of a join. */
interface Task {
  readonly id: string;
  readonly endedJoin: string | null;
}

// The cast is safe, because Spool wrote the JSON when the join closed.
const joinIdOf = ({ endedJoin }: Task): string[] =>
  endedJoin === null ? [] : [(JSON.parse(endedJoin) as { id: string }).id];

const lockJoins = 'UPDATE joins FORCE INDEX (PRIMARY) SET returns_count = returns_count + 1 WHERE id IN (?)';

/**
 * Locks the joins of final tasks that are about to return, so that the retention of the joins cannot start meanwhile.
 * It updates their rows, because a plain lock would not stop another Galera node (ADR 34).
 */
export const lockJoinsOfFinalTasks = (sql: Sql, tasks: readonly Task[]): void => {
  const ids = idValues(tasks.flatMap(joinIdOf));
  if (ids.length > 0) sql.defer(lockJoins, [ids]);
};

const finalId = 'COALESCE(o.final_task_id, o.task_id)';
const updateFinalTasks = `
  UPDATE ${rowTable({ id: 'BIGINT', task: 'BIGINT', successor: 'BIGINT', ended: 'DATETIME(3)' })} j
  STRAIGHT_JOIN joins o FORCE INDEX (PRIMARY) ON o.id = j.id
  SET o.final_task_id = j.successor, o.kept_from = j.ended WHERE ${finalId} <=> j.task`;

/** What has become of the final task of a locked join. */
export interface FinalTaskChange {
  readonly joinId: string;
  /** Null for a deleted join. */
  readonly taskId: string | null;
  /** The id under which the task goes on. */
  readonly newId: string | null;
  readonly endedAtMs: number | null;
}

/** A change of any other task than the join's final task has no effect. A forwarded copy is such a task. */
export const storeFinalTasks = (sql: Sql, changes: readonly FinalTaskChange[]): void => {
  const rows = changes.map(({ joinId, taskId, newId, endedAtMs }) => ({
    id: joinId,
    task: taskId,
    successor: newId,
    ended: sqlTimeOrNull(endedAtMs),
  }));
  if (rows.length > 0) sql.defer(updateFinalTasks, [JSON.stringify(rows)]);
};

/** Notes that tasks are live or dead under `newId`. Call {@link lockJoinsOfFinalTasks} first. */
export const noteReturns = (sql: Sql, tasks: readonly (Task & { readonly newId: string })[]): void =>
  storeFinalTasks(
    sql,
    tasks.flatMap((task) =>
      joinIdOf(task).map((joinId) => ({ joinId, taskId: task.id, newId: task.newId, endedAtMs: null })),
    ),
  );

/** A place among the closed joins, which are ordered by their ends and then by their ids. */
export interface JoinPosition {
  readonly closedAtMs: number;
  readonly id: string;
}

export const firstJoin: JoinPosition = { closedAtMs: 0, id: '0' };

export const fromJoinsInUse =
  'FROM joins o FORCE INDEX (joins_in_use) WHERE o.kept_from IS NULL AND o.closed_at IS NOT NULL';
const selectInUse = `
  SELECT o.id, o.closed_at ${fromJoinsInUse} AND (o.closed_at > ? OR o.closed_at = ? AND o.id > ?)
  ORDER BY o.closed_at, o.id LIMIT ?`;

/** Lists a page of the closed joins whose retention has not started. */
export const findJoinsInUse = async (
  sql: Sql,
  after: JoinPosition,
  limit: number,
): Promise<JoinPosition[]> => {
  const from = new Date(after.closedAtMs);
  const rows = await sql.rows<{ id: string; closed_at: Date }>(selectInUse, [
    from,
    from,
    BigInt(after.id),
    limit,
  ]);
  return rows.map((row) => ({ id: row.id, closedAtMs: row.closed_at.getTime() }));
};

/** One statement reads all three tables, so that a task that moves between them is not mistaken for deleted. */
const selectChanges = `
  SELECT o.id, ${finalId} AS task_id, IF(f.state = ${finishedState.RESTARTED}, f.successor_id, NULL) AS restart_id,
    COALESCE(f.finished_at, NOW(3)) AS ended_at
  FROM joins o FORCE INDEX (PRIMARY)
  LEFT JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = ${finalId}
  LEFT JOIN dead_tasks d FORCE INDEX (PRIMARY) ON d.id = ${finalId}
  LEFT JOIN finished_tasks f FORCE INDEX (PRIMARY) ON f.id = ${finalId}
  WHERE o.id IN (?) AND o.kept_from IS NULL AND t.id IS NULL AND d.id IS NULL`;

/** Reads what has become of those final tasks that are neither live nor dead. A task without a record ends now. */
export const readFinalTaskChanges = async (
  sql: Sql,
  joinIds: readonly string[],
): Promise<FinalTaskChange[]> => {
  if (joinIds.length === 0) return [];
  const rows = await sql.rows<{
    id: string;
    task_id: string | null;
    restart_id: string | null;
    ended_at: Date;
  }>(selectChanges, [idValues(joinIds)]);
  return rows.map((row) => ({
    joinId: row.id,
    taskId: row.task_id,
    newId: row.restart_id ?? row.task_id,
    endedAtMs: row.restart_id === null ? row.ended_at.getTime() : null,
  }));
};

const lockFree = 'SELECT id, state FROM joins FORCE INDEX (PRIMARY) WHERE id IN (?) FOR UPDATE SKIP LOCKED';

/** Locks the joins that no other transaction has locked, and returns their ids. */
export const lockFreeJoins = async (sql: Sql, ids: readonly string[]): Promise<string[]> =>
  (await sql.rows<{ id: string }>(lockFree, [idValues(ids)])).map(({ id }) => id);
