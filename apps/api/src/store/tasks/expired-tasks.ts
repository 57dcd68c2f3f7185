/**
 * Finds the tasks that ended because they expired. This is inferred from their state, error and expiry time, because
 * maintaining a dedicated column or index would slow down every task.
 */
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { finishedState } from './finished-tasks.js';
import { type Condition, valuesOf, whereOf } from '../sql/statements.js';

/**
 * The condition that a task `t` died because it expired. A worker can also report the error type EXPIRED, so the
 * condition also checks for the message that the expiry job writes.
 */
const diedOfExpiry = `t.error_type = 'EXPIRED' AND t.error_message LIKE 'The task expired before its %'`;

/** For each table, the condition that a task `t` ended because it expired. */
export const hasExpired = {
  dead_tasks: `((t.expiry IS NOT NULL AND ${diedOfExpiry}) IS TRUE)`,
  finished_tasks: `((t.expiry <= t.finished_at AND (t.state = ${finishedState.CANCELLED} OR ${diedOfExpiry})) IS TRUE)`,
} as const;

const { RESTARTED, FORWARDED, CANCELLED } = finishedState;
const selectNotCompleted = `
  SELECT /* scan: a bounded number of entries */ id FROM finished_tasks USE INDEX (finished_tasks_by_end)
  WHERE queue_id IN (?) AND state IN (${RESTARTED}, ${FORWARDED}, ${CANCELLED}) LIMIT ?`;
const maxNotCompleted = 100_000;

export const hasFewNotCompleted = async (sql: Sql, queueIds: readonly number[]): Promise<boolean> =>
  (await sql.rows(`${selectNotCompleted} OFFSET ${maxNotCompleted}`, [queueIds, 1])).length === 0;

/**
 * Finds the ids of finished tasks that expired, newest first, without scanning completed tasks. `bounds` must refer to
 * `j.id`. The result is complete only if {@link hasFewNotCompleted} is true, so check that first.
 */
export const findFinishedByExpiry = async (
  sql: Sql,
  queueIds: readonly number[],
  { bounds, limit }: { readonly bounds: readonly Condition[]; readonly limit: number },
): Promise<string[]> => {
  const conditions: Condition[] = [[hasExpired.finished_tasks], ...bounds];
  const select = `
    SELECT j.id FROM (${selectNotCompleted}) j STRAIGHT_JOIN finished_tasks t FORCE INDEX (PRIMARY) ON t.id = j.id
    WHERE ${whereOf(conditions)} ORDER BY j.id DESC LIMIT ?`;
  return idsOf(
    await sql.rows<{ id: string }>(select, [queueIds, maxNotCompleted, ...valuesOf(conditions), limit]),
  );
};
