/** Finds dead tasks that are like those of a restart. The page of a restart repeats these reads, so each is bounded. */
import { limits } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import {
  type DeadTaskSelection,
  deadTaskSearch,
  holdsItsThread,
  indexSearch,
  isOutdated,
  unorderedSearch,
} from '../dead-tasks/dead-task-search.js';
import { isDeadTaskTaken } from './pending-operations.js';

export interface SimilarTask {
  readonly id: string;
  readonly diedAtMs: number;
  readonly holdsThread: boolean;
  /** Whether an unfinished operation has yet to process the task. */
  readonly isTaken: boolean;
}

export interface SimilarTasks {
  readonly tasks: readonly SimilarTask[];
  /** False if the read stopped at its limit. */
  readonly isWhole: boolean;
}

interface Row {
  readonly id: string;
  readonly died_at: Date;
  readonly holds: number | string;
  readonly is_taken: number | string;
  readonly is_similar: number | string | null;
}

/** The limit applies before the filter, so that a filter with few matches reads no more rows than any other. */
const maxCheckedRows = 2_000;

const columns = `/* scan: until the limit */ t.id, t.died_at, ${isDeadTaskTaken} AS is_taken`;
const selectHolding = `
  SELECT ${columns}, TRUE AS holds, t.error_group IN (?) AS is_similar
  FROM thread_holds h FORCE INDEX (thread_holds_by_queue)
  LEFT JOIN dead_tasks t FORCE INDEX (PRIMARY) ON t.id = h.dead_task_id WHERE h.queue_id IN (?) LIMIT ?`;
const selectInSameThreads = `
  SELECT ${columns}, TRUE AS holds, t.queue_id IN (?) AS is_similar FROM operation_tasks o FORCE INDEX (PRIMARY)
  STRAIGHT_JOIN thread_holds h FORCE INDEX (PRIMARY) ON h.thread_key = o.thread_key
  STRAIGHT_JOIN dead_tasks t FORCE INDEX (PRIMARY) ON t.id = h.dead_task_id
  WHERE o.operation_id = ? AND o.place <= ? LIMIT ?`;
const selectGroups = `
  SELECT /* scan: until the limit */ DISTINCT error_group FROM operation_tasks FORCE INDEX (PRIMARY)
  WHERE operation_id = ? AND place <= ? AND error_group IS NOT NULL`;

const none: SimilarTasks = { tasks: [], isWhole: true };

const readSimilar = async (
  sql: Sql,
  statement: string,
  values: readonly unknown[],
): Promise<SimilarTasks> => {
  const rows = await sql.rows<Row>(statement, [...values, maxCheckedRows]);
  const tasks = rows
    .filter((row) => Number(row.is_similar) === 1)
    .map((row) => ({
      id: row.id,
      diedAtMs: row.died_at.getTime(),
      holdsThread: Number(row.holds) === 1,
      isTaken: Number(row.is_taken) === 1,
    }));
  return { tasks, isWhole: rows.length < maxCheckedRows };
};

/** Reads the dead tasks that match a selection, except the superseded ones, which nobody should be offered to restart. */
export const readMatchingDead = async (
  sql: Sql,
  selection: Omit<DeadTaskSelection, 'rows'>,
): Promise<SimilarTasks> => {
  const { queueIds, threadKeys, groups, from } = selection;
  if (queueIds?.length === 0 || groups?.length === 0) return none;
  const range =
    groups === undefined || threadKeys !== null
      ? indexSearch(selection)
      : unorderedSearch({ groups, from, queueIds: null, threadKeys, before: null });
  const { condition, parameters } = deadTaskSearch(selection);
  const statement = `
    SELECT ${columns}, ${holdsItsThread} AS holds, (${condition}) AND NOT ${isOutdated} AS is_similar
    FROM dead_tasks t FORCE INDEX (${range.index}) WHERE ${range.condition} LIMIT ?`;
  return await readSimilar(sql, statement, [...parameters, ...range.parameters]);
};

/** Reads the dead tasks of these error groups that hold their threads. */
export const readHoldingDead = async (
  sql: Sql,
  queueIds: readonly number[],
  groups: readonly string[],
): Promise<SimilarTasks> =>
  queueIds.length === 0 || groups.length === 0
    ? none
    : await readSimilar(sql, selectHolding, [groups.map((group) => Buffer.from(group, 'hex')), queueIds]);

/** Reads the dead tasks of these queues that hold the threads of an operation's first `limits.followedTasks` tasks. */
export const readHoldingAgain = async (
  sql: Sql,
  queueIds: readonly number[],
  operationId: string,
): Promise<SimilarTasks> =>
  queueIds.length === 0
    ? none
    : await readSimilar(sql, selectInSameThreads, [queueIds, operationId, limits.followedTasks]);

/** Reads the error groups of an operation's first `limits.followedTasks` tasks. */
export const readGroupsOfTasks = async (sql: Sql, operationId: string): Promise<string[]> => {
  const rows = await sql.rows<{ error_group: Buffer }>(selectGroups, [operationId, limits.followedTasks]);
  return rows.map((row) => row.error_group.toString('hex'));
};
