/** Finds the older tasks of dedup keys, and stores which newer task supersedes each (D2, D5). */
import type { Member } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf, indexBy } from '../../shared/collections.js';
import { hexOrNull, textOrNull } from '../sql/column-values.js';
import { idList, idTable, idValues, rowTable } from '../sql/key-lists.js';
import { finishedState } from './finished-tasks.js';
import type { TaskTable } from './task-views.js';
import type { TaskLocation } from './tasks.js';

/** A task that may still run: it is live, dead, or cancelled. */
export interface RunnableTask extends TaskLocation {
  readonly table: TaskTable;
  readonly type: string | null;
  readonly threadId: string | null;
  readonly joinId: string | null;
}

interface RunnableRow {
  id: string;
  source: TaskTable | null;
  successor_id: string | null;
  queue_id: number | string;
  thread_key: Buffer | null;
  thread_id: Buffer | null;
  type: Buffer | null;
  join_id: string | null;
}

const inAnyTable = ['queue_id', 'thread_key', 'thread_id', 'type', 'join_id'].map(
  (name) => `COALESCE(t.${name}, d.${name}, f.${name}) AS ${name}`,
);
/** One statement reads the three tables, so it cannot miss a task that moves between them. */
const selectRunnable = `
  SELECT /* any order */ j.id, IF(f.state = ${finishedState.RESTARTED}, f.successor_id, NULL) AS successor_id,
    CASE WHEN t.id IS NOT NULL THEN 'tasks' WHEN d.id IS NOT NULL THEN 'dead_tasks'
      WHEN f.state = ${finishedState.CANCELLED} THEN 'finished_tasks' END AS source, ${inAnyTable.join(', ')}
  FROM ${idTable} j LEFT JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = j.id
  LEFT JOIN dead_tasks d FORCE INDEX (PRIMARY) ON d.id = j.id
  LEFT JOIN finished_tasks f FORCE INDEX (PRIMARY) ON f.id = j.id`;

/**
 * Maps each id to its task, or to the latest restart of that task, if that may still run. It takes no lock. A step
 * along a chain of restarts reads the chain's earlier tasks again, because an undo can shorten the chain meanwhile.
 */
export const findRunnable = async (sql: Sql, ids: readonly string[]): Promise<Map<string, RunnableTask>> => {
  const found = new Map<string, RunnableTask>();
  let chains = [...new Set(ids)].map((id) => ({ first: id, ids: [id] }));
  while (chains.length > 0) {
    const read = await sql.rows<RunnableRow>(selectRunnable, [idList(chains.flatMap((chain) => chain.ids))]);
    const rows = indexBy(read, ({ id }) => id);
    chains = chains.flatMap(({ first, ids: known }) => {
      let row = rows.get(first);
      while (row !== undefined && row.successor_id !== null) {
        if (!known.includes(row.successor_id)) return { first, ids: [...known, row.successor_id] };
        row = rows.get(row.successor_id);
      }
      if (row !== undefined && row.source !== null) found.set(first, runnableOf(row, row.source));
      return [];
    });
  }
  return found;
};

const runnableOf = (row: RunnableRow, table: TaskTable): RunnableTask => ({
  id: row.id,
  table,
  queueId: Number(row.queue_id),
  threadKey: hexOrNull(row.thread_key),
  threadId: textOrNull(row.thread_id),
  type: textOrNull(row.type),
  joinId: row.join_id,
});

const updateOf = (table: TaskTable, assignments: string): string => `
  UPDATE /* any order */ ${rowTable({ id: 'BIGINT', newer: 'BIGINT', flag: 'INT' })} j
  STRAIGHT_JOIN ${table} t FORCE INDEX (PRIMARY) ON t.id = j.id SET ${assignments}`;
const marks: readonly (readonly [TaskTable, string])[] = [
  ['dead_tasks', updateOf('dead_tasks', 't.superseded_by = j.newer')],
  ['tasks', updateOf('tasks', 't.superseded_by = j.newer, t.passes_place = j.flag')],
  ['finished_tasks', updateOf('finished_tasks', 't.superseded_by = j.newer')],
];
const markCopies = updateOf('tasks', 't.outdated_by = j.newer, t.superseded_by = IF(j.flag, j.newer, NULL)');

/** An older task, and the id of the newer task that supersedes it. */
export interface SupersededTask {
  readonly id: string;
  readonly newerId: string;
  readonly table: TaskTable;
  /** Whether the newer task takes this task's place in a thread with strict order, should it be cancelled. */
  readonly passesPlace: boolean;
}

/** Stores the newer task in each older task, which this transaction has locked or cancelled. */
export const markSuperseded = (sql: Sql, tasks: readonly SupersededTask[]): void => {
  for (const [table, statement] of marks) {
    const rows = tasks
      .filter((task) => task.table === table)
      .map(({ id, newerId, passesPlace }) => ({ id, newer: newerId, flag: Number(passesPlace) }));
    if (rows.length > 0) sql.defer(statement, [JSON.stringify(rows)]);
  }
};

/** Passes the marks of dead tasks on to their restarts. Only a restart with `hasOneAttempt` is cancelled if it fails. */
export const markRestarted = (
  sql: Sql,
  copies: readonly { readonly id: string; readonly newerId: string; readonly hasOneAttempt: boolean }[],
): void => {
  const rows = copies.map(({ id, newerId, hasOneAttempt }) => ({
    id,
    newer: newerId,
    flag: Number(hasOneAttempt),
  }));
  if (rows.length > 0) sql.defer(markCopies, [JSON.stringify(rows)]);
};

const selectMarked =
  'SELECT /* any order */ id FROM tasks FORCE INDEX (PRIMARY) WHERE id IN (?) AND superseded_by IS NOT NULL';

/** Returns the superseded ones among these live tasks. A mark cannot appear while the task's thread is locked. */
export const findSuperseded = async (sql: Sql, ids: readonly string[]): Promise<string[]> =>
  ids.length === 0 ? [] : idsOf(await sql.rows<{ id: string }>(selectMarked, [idValues(ids)]));

const postponeTied = `
  UPDATE tasks FORCE INDEX (tasks_line) SET scheduled_at = ?
  WHERE thread_key = ? AND scheduled_at = ? AND id > ? AND ready_at IS NULL`;

/** Postpones by one millisecond the waiting members of a locked thread that are behind `member` only by their ids. */
export const postponeTiedMembers = (sql: Sql, threadKey: string, { id, scheduledAtMs }: Member): void =>
  sql.defer(postponeTied, [
    new Date(scheduledAtMs + 1),
    Buffer.from(threadKey, 'hex'),
    new Date(scheduledAtMs),
    BigInt(id),
  ]);
