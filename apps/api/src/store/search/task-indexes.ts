/** The indexes that narrow a search for tasks, but do not have them in the order of their ids. */
import type { TaskQuery } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { finishedOfThreads } from './finished-by-thread.js';
import { finishedState } from '../tasks/finished-tasks.js';
import { readLanesWithFuture } from '../claim/lanes.js';
import { inMainLane, isDue } from '../claim/ready-index.js';
import { keyValues } from '../sql/key-lists.js';
import { type Condition, type Prepared, valuesOf, whereOf } from '../sql/statements.js';
import { endConditions, hasEndTimes, isFinishedState, type TaskSelection } from './task-conditions.js';
import type { TaskTable } from '../tasks/task-views.js';

/**
 * The entries `t` of an index. `ranges` must be index ranges, since another condition could skip any number of entries.
 */
export interface IndexPart {
  readonly from: Prepared;
  readonly ranges: readonly Condition[];
  /**
   * Further conditions that need only the index's columns. Only a sort uses them, since it reads all entries anyway.
   */
  readonly covered?: readonly Condition[];
  /** The most entries that are sorted. With more, a walk along the primary key is likely faster. Null always sorts. */
  readonly maxSorted: number | null;
}

/** The ranges of the ready index that hold a phase; the other conditions of the phase are checked row by row. */
const rangesOfPhase = async (sql: Sql, phase: NonNullable<TaskQuery['phase']>): Promise<string> => {
  switch (phase) {
    case 'paused':
      return 'TRUE';
    case 'waiting':
      return `${inMainLane} AND ready_at IS NULL`;
    case 'backoff':
    case 'scheduled':
      return `${await readLanesWithFuture(sql)} AND ready_at > NOW(3)`;
    case 'ready':
      return `(${inMainLane} AND ${isDue} OR lane > '')`;
  }
};

const threadIndexes = { tasks: 'tasks_line', dead_tasks: 'dead_tasks_by_thread' };
const queueIndexes = {
  tasks: 'tasks_ready',
  dead_tasks: 'dead_tasks_by_queue',
  finished_tasks: 'finished_tasks_by_end',
};

/** The narrowest index that finds the selected tasks of a table; null for none. */
export const indexOf = async (
  sql: Sql,
  table: TaskTable,
  selection: TaskSelection,
): Promise<IndexPart | null> => {
  const { queueIds, threadKeys, state, phase } = selection;
  const ranges: Condition[] = isFinishedState(state) ? [['t.state = ?', finishedState[state]]] : [];
  if (threadKeys !== null) {
    if (table === 'finished_tasks') return { from: finishedOfThreads(threadKeys), ranges, maxSorted: null };
    ranges.push(['t.thread_key IN (?)', keyValues(threadKeys)]);
    return { from: [`${table} t FORCE INDEX (${threadIndexes[table]})`, []], ranges, maxSorted: null };
  }
  if (queueIds === null) return null;
  ranges.push(['t.queue_id IN (?)', queueIds]);
  if (table === 'tasks' && phase !== undefined) ranges.push([await rangesOfPhase(sql, phase)]);
  if (table !== 'tasks' && hasEndTimes(selection)) {
    // The index has the state before the time, so the time is a range only within named states.
    if (table === 'finished_tasks' && state === undefined)
      ranges.push(['t.state IN (?)', Object.values(finishedState)]);
    ranges.push(...endConditions(table, selection));
  }
  const covered: Condition[] = phase === 'backoff' ? [['t.attempt > 0']] : [];
  // With FORCE, MySQL estimates the ranges by averages, and scans the whole index where one queue has most rows.
  return { from: [`${table} t USE INDEX (${queueIndexes[table]})`, []], ranges, covered, maxSorted: 200_000 };
};

const selectIds = async (
  sql: Sql,
  { from: [tables, values], ranges }: IndexPart,
  [end, ...endValues]: Condition,
): Promise<string[]> =>
  idsOf(
    await sql.rows<{ id: string }>(`SELECT t.id FROM ${tables} WHERE ${whereOf(ranges)} ${end}`, [
      ...values,
      ...valuesOf(ranges),
      ...endValues,
    ]),
  );

export const hasAtMost = async (sql: Sql, part: IndexPart, entries: number | null): Promise<boolean> =>
  entries === null || (await selectIds(sql, part, ['LIMIT 1 OFFSET ?', entries])).length === 0;

/** The highest ids within bounds. The `+ 0` keeps the planner from reading the primary key for its order. */
export const findNewest = (
  sql: Sql,
  part: IndexPart,
  bounds: readonly Condition[],
  limit: number,
): Promise<string[]> =>
  selectIds(sql, { ...part, ranges: [...part.ranges, ...(part.covered ?? []), ...bounds] }, [
    '/* scan: the entries of a thread, or of a queue that has few */ ORDER BY t.id + 0 DESC LIMIT ?',
    limit,
  ]);
