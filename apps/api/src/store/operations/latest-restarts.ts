/**
 * Finds out what became of a task that may have been restarted several times. Each restart creates a task with a new
 * id, so this follows the chain of ids. It covers both bulk restarts and restarts of single tasks.
 */
import type { Sql } from '../../database/pipelined-session.js';
import { idList, idTable } from '../sql/key-lists.js';
import { finishedState } from '../tasks/finished-tasks.js';
import { outcomeNumber } from './operation-tasks.js';

/** The last task of a series of restarts. */
export interface LatestRestart {
  readonly id: string;
  /**
   * `restarting` means that the task is dead, and that a running operation is about to restart it. A task that was
   * pruned at the end of its retention period can also count as `removed`.
   */
  readonly state: 'live' | 'dead' | 'restarting' | 'completed' | 'removed';
  /** Whether the task is dead and superseded, and does not hold its thread (D5). */
  readonly isOutdated?: boolean;
  /** How a `removed` task ended, if that is still recorded. */
  readonly end?: 'cancelled' | 'forwarded' | 'deleted';
}

interface Row {
  readonly id: string;
  readonly live_id: string | null;
  readonly dead_id: string | null;
  readonly is_taken: number | string;
  readonly is_outdated: number | string;
  readonly state: number | null;
  readonly successor_id: string | null;
  readonly outcome: number | null;
  readonly code: number | null;
  readonly new_id: string | null;
}

/**
 * Reads all task tables in one statement, so a task that moves between them is not missed. Also reads
 * `operation_tasks`, because the record of a restart is usually kept longer than the completed task.
 */
const selectStates = `
  SELECT j.id, t.id AS live_id, d.id AS dead_id, f.state, f.successor_id, o.outcome, o.code, o.new_id,
    d.id IS NOT NULL AND EXISTS (
      SELECT 1 FROM operation_tasks p FORCE INDEX (operation_tasks_by_task)
      STRAIGHT_JOIN operations w FORCE INDEX (PRIMARY) ON w.id = p.operation_id
      WHERE p.task_id = d.id AND p.outcome = ${outcomeNumber.pending} AND w.state = 'running' AND w.action = 'restart'
    ) AS is_taken,
    d.superseded_by IS NOT NULL AND NOT (
      (SELECT h.dead_task_id FROM thread_holds h WHERE h.thread_key = d.thread_key) <=> d.id) AS is_outdated
  FROM ${idTable} j
  LEFT JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = j.id
  LEFT JOIN dead_tasks d FORCE INDEX (PRIMARY) ON d.id = j.id
  LEFT JOIN finished_tasks f FORCE INDEX (PRIMARY) ON f.id = j.id
  LEFT JOIN operation_tasks o FORCE INDEX (operation_tasks_by_task) ON o.task_id = j.id
    AND o.outcome BETWEEN ${outcomeNumber.restarted} AND ${outcomeNumber.removed}`;

/**
 * Takes one step along a chain of restarts. Returns the id of the next task to look up, or the last task and its state
 * if the chain ends here.
 */
const stepOf = (row: Row): LatestRestart | string => {
  const { id } = row;
  if (row.live_id !== null) return { id, state: 'live' };
  if (row.dead_id !== null)
    return {
      id,
      state: Number(row.is_taken) === 1 ? 'restarting' : 'dead',
      isOutdated: Number(row.is_outdated) === 1,
    };
  if (row.state === finishedState.COMPLETED) return { id, state: 'completed' };
  if (row.outcome === outcomeNumber.passed) return { id: row.new_id ?? id, state: 'completed' };
  if (row.state === finishedState.CANCELLED) return { id, state: 'removed', end: 'cancelled' };
  if (row.state === finishedState.FORWARDED) return { id, state: 'removed', end: 'forwarded' };
  // A cancellation has a code. It is not final, because the task can be restored.
  if (row.outcome === outcomeNumber.removed && row.code === null)
    return { id: row.new_id ?? id, state: 'removed', end: 'deleted' };
  const successorId = row.state === finishedState.RESTARTED ? row.successor_id : row.new_id;
  return successorId ?? { id, state: 'removed' };
};

/**
 * Returns a map from each given id to the task's latest restart. Leaves out tasks whose chain of restarts could not be
 * followed to its end within `maxLookups` for all tasks, or within `maxSteps` statements.
 */
export const readLatestRestarts = async (
  sql: Sql,
  ids: readonly string[],
  maxLookups = Infinity,
  maxSteps = Infinity,
): Promise<Map<string, LatestRestart>> => {
  const latest = new Map<string, LatestRestart>();
  let firstIds = new Map(ids.map((id) => [id, id]));
  let lookups = firstIds.size;
  for (let steps = 0; firstIds.size > 0 && lookups <= maxLookups && steps < maxSteps; steps += 1) {
    const next = new Map<string, string>();
    for (const row of await sql.rows<Row>(selectStates, [idList([...firstIds.keys()])])) {
      const firstId = firstIds.get(row.id) ?? row.id;
      const step = stepOf(row);
      if (typeof step === 'string') next.set(step, firstId);
      else latest.set(firstId, step);
    }
    firstIds = next;
    lookups += next.size;
  }
  return latest;
};

/** An erasure does not count, because it also deletes tasks that have completed. */
const selectDiscarded = `
  SELECT o.task_id FROM ${idTable} j
  STRAIGHT_JOIN operation_tasks o FORCE INDEX (operation_tasks_by_task) ON o.task_id = j.id
  STRAIGHT_JOIN operations w FORCE INDEX (PRIMARY) ON w.id = o.operation_id
  WHERE o.outcome = ${outcomeNumber.deleted} AND w.action IN ('delete', 'purge')`;

/** Returns those of `ids` that an operation deleted while they were dead or enqueued. */
export const findDiscarded = async (sql: Sql, ids: readonly string[]): Promise<Set<string>> => {
  const rows = ids.length === 0 ? [] : await sql.rows<{ task_id: string }>(selectDiscarded, [idList(ids)]);
  return new Set(rows.map((row) => row.task_id));
};
