/** Counts how many of the tasks selected for a change have an expiry or belong to a join. */
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { type OperationSelection, subjectsOf } from '../operations/operation-subjects.js';
import { idList, idTable } from '../sql/key-lists.js';
import type { Prepared } from '../sql/statements.js';

const tables = { live: 'tasks', dead: 'dead_tasks', cancelled: 'finished_tasks' } as const;

/** The tasks to change, given either as an operation's selection or as a list of ids. */
export interface ChangedTasks {
  readonly state: keyof typeof tables;
  readonly selection: OperationSelection | { readonly taskIds: readonly string[] };
}

/** Builds FROM and WHERE clauses for the selected tasks, with the alias `x`. The caller can append `AND` conditions. */
const fromChanged = ({ state, selection }: ChangedTasks): Prepared => {
  const { table, parameters, isExcluded } =
    'taskIds' in selection
      ? { table: `${idTable} t`, parameters: [idList(selection.taskIds)], isExcluded: 'FALSE' }
      : subjectsOf(selection);
  return [
    `FROM ${table} STRAIGHT_JOIN ${tables[state]} x FORCE INDEX (PRIMARY) ON x.id = t.id WHERE NOT ${isExcluded}`,
    parameters,
  ];
};

/** Counts of the selected tasks in one join. If `joinId` is null, they cover the tasks with an expiry but no join. */
export interface ChangedOfJoin {
  readonly joinId: string | null;
  readonly count: number;
  readonly withExpiry: number;
  readonly expired: number;
}

export const countByJoin = async (sql: Sql, tasks: ChangedTasks): Promise<ChangedOfJoin[]> => {
  const [from, parameters] = fromChanged(tasks);
  const rows = await sql.rows<{
    join_id: string | null;
    count: string;
    with_expiry: string;
    expired: string | null;
  }>(
    `SELECT x.join_id, COUNT(*) AS count, COUNT(x.expiry) AS with_expiry, SUM(x.expiry <= NOW(3)) AS expired
     ${from} AND (x.join_id IS NOT NULL OR x.expiry IS NOT NULL) GROUP BY x.join_id ORDER BY x.join_id`,
    parameters,
  );
  return rows.map((row) => ({
    joinId: row.join_id,
    count: Number(row.count),
    withExpiry: Number(row.with_expiry),
    expired: Number(row.expired ?? 0),
  }));
};

/** Counts the selected tasks that expire by `atMs`, and samples their ids. Returns null if there are none. */
export const findExpiringBy = async (
  sql: Sql,
  tasks: ChangedTasks,
  atMs: number,
  sampleSize: number,
): Promise<{ count: number; sample: string[] } | null> => {
  const [from, parameters] = fromChanged(tasks);
  const values = [...parameters, new Date(atMs)];
  const [row] = await sql.rows<{ count: string }>(
    `SELECT COUNT(*) AS count ${from} AND x.expiry <= ?`,
    values,
  );
  const count = Number(row?.count ?? 0);
  if (count === 0) return null;
  const first = await sql.rows<{ id: string }>(
    `SELECT x.id ${from} AND x.expiry <= ? ORDER BY x.id LIMIT ?`,
    [...values, sampleSize],
  );
  return { count, sample: idsOf(first) };
};

/** Counts the threads of the selected tasks that expire by `atMs` in these queues. */
export const countThreadsExpiringBy = async (
  sql: Sql,
  tasks: ChangedTasks,
  atMs: number,
  queueIds: readonly number[],
): Promise<number> => {
  if (queueIds.length === 0) return 0;
  const [from, parameters] = fromChanged(tasks);
  const [row] = await sql.rows<{ count: string }>(
    `SELECT COUNT(DISTINCT x.thread_key) AS count ${from} AND x.expiry <= ? AND x.queue_id IN (?)`,
    [...parameters, new Date(atMs), queueIds],
  );
  return Number(row?.count ?? 0);
};

/** Lists the selected tasks that a newer task supersedes (D5). */
export const findSuperseded = (
  sql: Sql,
  tasks: ChangedTasks,
): Promise<{ id: string; supersededBy: string }[]> => {
  const [from, parameters] = fromChanged(tasks);
  return sql.rows(
    `SELECT x.id, x.superseded_by AS supersededBy ${from} AND x.superseded_by IS NOT NULL ORDER BY x.id`,
    parameters,
  );
};
