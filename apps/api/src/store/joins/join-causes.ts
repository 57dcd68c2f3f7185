import type { JoinCause } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { findTasksOfJoin } from './join-tasks.js';
import type { Condition } from '../sql/statements.js';
import { phaseConditions } from '../search/task-conditions.js';
import { joinLease } from '../tasks/task-views.js';

const phaseCases = Object.entries(phaseConditions).map(
  ([phase, condition]) => `WHEN ${condition} THEN '${phase}'`,
);
const causeIn = { tasks: `CASE ${phaseCases.join(' ')} ELSE 'running' END`, dead_tasks: `'dead'` };
type Table = keyof typeof causeIn;

const selectFirstMembers = `
  SELECT /* scan: a bounded number of the tasks of a join */ task_id AS id FROM join_tasks FORCE INDEX (PRIMARY)
  WHERE join_id = ? ORDER BY task_id LIMIT ?`;

/**
 * Builds a query for a bounded sample of ids that may belong to a join's tasks in `table`. It takes the join's first
 * `limit` tasks. In a large join, most of those may have finished, so it adds up to `limit` higher ids straight from
 * `table`. The caller filters out the tasks that are not in the join.
 */
const candidatesOf = async (sql: Sql, table: Table, joinId: string, limit: number): Promise<Condition> => {
  const id = BigInt(joinId);
  const [next] = await sql.rows<{ id: string }>(`${selectFirstMembers} OFFSET ?`, [id, 1, limit]);
  if (next === undefined) return [selectFirstMembers, id, limit];
  const selectLater = `SELECT id FROM ${table} FORCE INDEX (PRIMARY) WHERE id >= ? AND id <= ? ORDER BY id LIMIT ?`;
  const [lastId = next.id] = await findTasksOfJoin(sql, joinId, { limit: 1 });
  const range = [BigInt(next.id), BigInt(lastId)];
  return [`(${selectFirstMembers}) UNION ALL (${selectLater})`, id, limit, ...range, limit];
};

/**
 * Counts a join's live or dead tasks by queue and by the reason they are unfinished, such as `running` or `dead`. It
 * reads at most twice `limit` tasks.
 */
export const countJoinCauses = async (
  sql: Sql,
  table: Table,
  joinId: string,
  limit: number,
): Promise<JoinCause[]> => {
  const [candidates, ...values] = await candidatesOf(sql, table, joinId, limit);
  const rows = await sql.rows<{ cause: JoinCause['code']; name: string; total: string; oldest: string }>(
    `SELECT ${causeIn[table]} AS cause, q.name, COUNT(*) AS total, MIN(t.id) AS oldest
     FROM (${candidates}) j STRAIGHT_JOIN ${table} t FORCE INDEX (PRIMARY) ON t.id = j.id
     STRAIGHT_JOIN queues q FORCE INDEX (PRIMARY) ON q.id = t.queue_id ${table === 'tasks' ? joinLease : ''}
     WHERE t.join_id = ? GROUP BY cause, q.name ORDER BY q.name`,
    [...values, BigInt(joinId)],
  );
  return rows.map(({ cause, name, total, oldest }) => ({
    code: cause,
    queue: name,
    count: Number(total),
    oldestTaskId: oldest,
  }));
};
