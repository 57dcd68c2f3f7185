/** Finds the dead tasks of an operation that would wait for a paused queue or limit key after their restart. */
import type { Sql } from '../../database/pipelined-session.js';
import type { PendingPlace } from './operation-groups.js';
import { outcomeNumber } from './operation-tasks.js';

const selectAnyPause =
  'SELECT /* scan: one row per queue */ id FROM queues WHERE paused = 1 OR overridden > 0 LIMIT 1';
/** The condition that the queue or the limit key of the task with this alias is paused. */
const isPaused = (task: string): string => `(
  (SELECT q.paused FROM queues q FORCE INDEX (PRIMARY) WHERE q.id = ${task}.queue_id) = 1
  OR (SELECT k.paused_until FROM overrides k FORCE INDEX (PRIMARY)
    WHERE k.queue_id = ${task}.queue_id AND k.limit_key = ${task}.limit_key) > NOW(3)) IS TRUE`;
const selectPauses = `
  SELECT /* scan: one page of pending tasks */ o.place, ${isPaused('d')} AS is_paused,
    (SELECT ${isPaused('t')} FROM tasks t FORCE INDEX (tasks_line) WHERE t.thread_key = o.thread_key
      AND t.scheduled_at <= NOW(3) ORDER BY t.thread_key, t.scheduled_at, t.id LIMIT 1) AS is_behind_paused
  FROM operation_tasks o FORCE INDEX (operation_tasks_by_outcome)
  STRAIGHT_JOIN dead_tasks d FORCE INDEX (PRIMARY) ON d.id = o.task_id
  WHERE o.operation_id = ? AND o.outcome = ${outcomeNumber.pending} AND o.place BETWEEN ? AND ?`;

interface PauseRow {
  readonly place: number;
  readonly is_paused: number | string;
  readonly is_behind_paused: number | string | null;
}

/** Whether any queue is paused or has overrides. If not, {@link markPaused} would find nothing. */
export const hasPauses = async (sql: Sql): Promise<boolean> => (await sql.rows(selectAnyPause)).length > 0;

/** Sets `isPaused` in one page of an operation's pending tasks. */
export const markPaused = async (
  sql: Sql,
  operationId: string,
  page: readonly PendingPlace[],
): Promise<PendingPlace[]> => {
  if (page.length === 0) return [];
  const rows = await sql.rows<PauseRow>(selectPauses, [operationId, page[0]?.place, page.at(-1)?.place]);
  const byPlace = new Map(rows.map((row) => [row.place, row]));
  return page.map((task) => {
    const row = byPlace.get(task.place);
    // A task whose death holds its thread returns to the front (R23), so it waits behind no other task.
    const isBehind = task.hold !== 'own' && Number(row?.is_behind_paused) === 1;
    return { isPaused: isBehind || Number(row?.is_paused) === 1, ...task };
  });
};
