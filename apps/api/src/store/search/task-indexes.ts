/** Indexes that narrow a task search but are not ordered by id, so their matches must be sorted. */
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
 * The part of an index that a search reads. `from` names the table (alias `t`) and the index. `ranges` may contain only
 * conditions that the database can turn into index ranges. With any other condition, it might scan any number of
 * entries despite a LIMIT.
 */
export interface IndexPart {
  readonly from: Prepared;
  readonly ranges: readonly Condition[];
  /**
   * Further conditions on the index's columns, which do not narrow the range to scan. Only the query that sorts the
   * entries by id applies them, because that query reads the whole range anyway.
   */
  readonly covered?: readonly Condition[];
  /** The maximum number of entries to sort, or null for no limit. Above it, a primary key scan is likely faster. */
  readonly maxSorted: number | null;
}

/** Returns the ranges of the ready index that can contain tasks in a phase. The caller still has to check each row. */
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

/** Chooses the most selective index for a search in one table. Returns null if no index helps. */
export const indexOf = async (
  sql: Sql,
  table: TaskTable,
  selection: TaskSelection,
): Promise<IndexPart | null> => {
  const { queueIds, threadKeys, state, phase, failing, limitKey } = selection;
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
    // In this index, the column `state` comes before `finished_at`. List all states, or the database could not use the
    // index for the time range.
    if (table === 'finished_tasks' && state === undefined)
      ranges.push(['t.state IN (?)', Object.values(finishedState)]);
    ranges.push(...endConditions(table, selection));
  }
  const covered: Condition[] = phase === 'backoff' || failing === true ? [['t.attempt > 0']] : [];
  if (limitKey !== undefined && table !== 'finished_tasks') {
    const ofKey: Condition = ['t.limit_key = ?', Buffer.from(limitKey, 'utf8')];
    if (table === 'tasks') covered.push(ofKey);
    else if (!hasEndTimes(selection))
      return {
        from: ['dead_tasks t FORCE INDEX (dead_tasks_by_key)', []],
        ranges: [...ranges, ofKey],
        maxSorted: null,
      };
  }
  // USE rather than FORCE: with FORCE, MySQL estimates ranges from averages, and scans the whole index if one queue has
  // most of the rows.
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

/** Finds the highest `limit` ids within `bounds`. The `+ 0` stops the planner from ordering by the primary key. */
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
