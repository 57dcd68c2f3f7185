/**
 * The table `expiry_checks` says when to check each task that has an expiry. It is a separate table, because an index
 * on `tasks.expiry` would slow down all tasks, even those without an expiry.
 */
import { compareTaskIds } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { sqlTime, sqlTimeOrNull } from '../../shared/time.js';
import { idList, idTable, rowTable } from '../sql/key-lists.js';

export interface TaskExpiry {
  readonly id: string;
  readonly expiresAtMs: number | null;
}

/** The condition for a task `t` that may still start (E1). */
export const isUnexpired = '(t.expiry IS NULL OR t.expiry > NOW(3))';
/** The condition for a task `t` that may still start after a number of microseconds. */
export const isUnexpiredIn = '(t.expiry IS NULL OR t.expiry > NOW(3) + INTERVAL ? MICROSECOND)';

const upsertChecks =
  'INSERT INTO expiry_checks (task_id, check_at) VALUES ? ON DUPLICATE KEY UPDATE check_at = VALUES(check_at)';
const deleteById = `
  DELETE /* any order */ c FROM ${idTable} j STRAIGHT_JOIN expiry_checks c FORCE INDEX (PRIMARY) ON c.task_id = j.id`;
/**
 * Selects the due expiry checks, sorted by time and then by task id. Without the id, OceanBase returns ties in any
 * order, and replicas would not split a backlog into the same batches.
 */
export const fromDueChecks =
  'FROM expiry_checks c FORCE INDEX (expiry_checks_by_time) WHERE c.check_at <= NOW(3)';
const selectDue = (order: 'ASC' | 'DESC'): string => `
  SELECT c.task_id AS id, (SELECT t.queue_id FROM tasks t FORCE INDEX (PRIMARY) WHERE t.id = c.task_id) AS queue_id
  ${fromDueChecks} ORDER BY c.check_at ${order}, c.task_id ${order} LIMIT ?`;
const updateTasksById = `
  UPDATE ${rowTable({ id: 'BIGINT', expires: 'DATETIME(3)' })} j
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = j.id SET t.expiry = j.expires`;

/** Sets the time of each task's next expiry check. The tasks must be locked or newly inserted. */
export const storeChecks = (
  sql: Sql,
  checks: readonly { readonly id: string; readonly atMs: number }[],
): void => {
  const sorted = checks.toSorted((left, right) => compareTaskIds(left.id, right.id));
  if (sorted.length > 0) sql.defer(upsertChecks, [sorted.map(({ id, atMs }) => [BigInt(id), sqlTime(atMs)])]);
};

/** Schedules a check for each task at its expiry time. Tasks without an expiry are skipped. */
export const checkAtExpiry = (sql: Sql, tasks: readonly TaskExpiry[]): void =>
  storeChecks(
    sql,
    tasks.flatMap(({ id, expiresAtMs: atMs }) => (atMs === null ? [] : { id, atMs })),
  );

export const deleteChecks = (sql: Sql, ids: readonly string[]): void => {
  if (ids.length > 0) sql.defer(deleteById, [idList(ids)]);
};

/** Sets or clears the expiry of locked tasks, and updates their scheduled checks. */
export const updateExpiries = (sql: Sql, tasks: readonly TaskExpiry[]): void => {
  if (tasks.length === 0) return;
  sql.defer(updateTasksById, [
    JSON.stringify(tasks.map(({ id, expiresAtMs }) => ({ id, expires: sqlTimeOrNull(expiresAtMs) }))),
  ]);
  checkAtExpiry(sql, tasks);
  deleteChecks(sql, idsOf(tasks.filter(({ expiresAtMs }) => expiresAtMs === null)));
};

/** Finds the earliest or latest due expiry checks, without locking. `queueId` is 0 if the task is no longer live. */
export const findDueChecks = async (
  sql: Sql,
  end: 'earliest' | 'latest',
  limit: number,
): Promise<{ id: string; queueId: number }[]> => {
  const statement = selectDue(end === 'earliest' ? 'ASC' : 'DESC');
  const rows = await sql.rows<{ id: string; queue_id: number | null }>(statement, [limit]);
  return rows.map((row) => ({ id: row.id, queueId: row.queue_id ?? 0 }));
};
