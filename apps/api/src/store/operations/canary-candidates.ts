/** Reads what decides which dead tasks of an operation are its canary: their keys, and what would delay them. */
import { type Delay, delays, type TaskKeys } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { keyOfRestarted, type PendingPlace } from './operation-groups.js';
import { outcomeNumber } from './operation-tasks.js';

/** The condition that the queue or the limit key of the task with this alias is paused. */
const isPaused = (task: string): string => `(
  (SELECT q.paused FROM queues q FORCE INDEX (PRIMARY) WHERE q.id = ${task}.queue_id) = 1
  OR (SELECT k.paused_until FROM overrides k FORCE INDEX (PRIMARY)
    WHERE k.queue_id = ${task}.queue_id AND k.limit_key = ${task}.limit_key) > NOW(3)) IS TRUE`;
const selectCandidates = `
  SELECT /* scan: one page of pending tasks */ o.place, d.queue_id, HEX(d.limit_key) AS limit_key, ${isPaused('d')} AS is_paused,
    (SELECT ${isPaused('t')} FROM tasks t FORCE INDEX (tasks_line) WHERE t.thread_key = o.thread_key
      AND t.scheduled_at <= NOW(3) ORDER BY t.thread_key, t.scheduled_at, t.id LIMIT 1) AS is_behind_paused
  FROM operation_tasks o FORCE INDEX (operation_tasks_by_outcome)
  STRAIGHT_JOIN dead_tasks d FORCE INDEX (PRIMARY) ON d.id = o.task_id
  WHERE o.operation_id = ? AND o.outcome = ${outcomeNumber.pending} AND o.place BETWEEN ? AND ?`;
/** `attempt` counts the running attempts too, so each lease is subtracted. */
const selectFailingKeys = `
  SELECT /* scan: the live tasks of a queue, in its index */ HEX(k.limit_key) AS limit_key, SUM(k.attempt) AS failures FROM (
    SELECT limit_key, attempt FROM tasks FORCE INDEX (tasks_ready) WHERE queue_id = ? AND attempt > 0
    UNION ALL SELECT limit_key, -1 FROM leases FORCE INDEX (leases_by_queue) WHERE queue_id = ?) k
  WHERE k.limit_key IS NOT NULL GROUP BY k.limit_key HAVING SUM(k.attempt) > 0`;
const selectTried = `
  SELECT /* scan: the canary tasks */ LOWER(HEX(o.thread_key)) AS threadKey, ${keyOfRestarted} AS limitKey
  FROM operation_tasks o FORCE INDEX (operation_tasks_by_outcome)
  WHERE o.operation_id = ? AND o.outcome IN (${outcomeNumber.restarted}, ${outcomeNumber.passed})`;

interface CandidateRow {
  readonly place: number;
  readonly queue_id: number;
  readonly limit_key: string | null;
  readonly is_paused: number | string;
  readonly is_behind_paused: number | string | null;
}

const delayOf = ({ hold }: PendingPlace, row: CandidateRow, failuresOfKey: number): Delay => {
  // A task whose death holds its thread returns to the front (R23), so it waits behind no other task.
  const isBehind = hold !== 'own' && Number(row.is_behind_paused) === 1;
  if (isBehind || Number(row.is_paused) === 1) return delays.paused;
  return failuresOfKey > 0 ? delays.failing : delays.none;
};

/** Reads the keys of the tasks that an operation has restarted, while those are only its canary tasks. */
export const readTriedKeys = (sql: Sql, operationId: string): Promise<TaskKeys[]> =>
  sql.rows<TaskKeys>(selectTried, [operationId]);

/** Adds the keys and delays to the pages of an operation's pending tasks. It reads each queue's failing keys once. */
export class CanaryCandidates {
  private readonly failingKeys = new Map<number, Map<string | null, number>>();

  constructor(
    private readonly sql: Sql,
    private readonly operationId: string,
  ) {}

  async describe(page: readonly PendingPlace[]): Promise<PendingPlace[]> {
    if (page.length === 0) return [];
    const bounds = [page[0]?.place, page.at(-1)?.place];
    const rows = await this.sql.rows<CandidateRow>(selectCandidates, [this.operationId, ...bounds]);
    for (const row of rows)
      if (row.limit_key !== null && Number(row.is_paused) === 0 && !this.failingKeys.has(row.queue_id))
        this.failingKeys.set(row.queue_id, await this.readFailingKeys(row.queue_id));
    const byPlace = new Map(rows.map((row) => [row.place, row]));
    return page.map((task) => {
      const row = byPlace.get(task.place);
      if (row === undefined) return task;
      const failuresOfKey = this.failingKeys.get(row.queue_id)?.get(row.limit_key) ?? 0;
      return { limitKey: row.limit_key, failuresOfKey, delay: delayOf(task, row, failuresOfKey), ...task };
    });
  }

  private async readFailingKeys(queueId: number): Promise<Map<string | null, number>> {
    const rows = await this.sql.rows<{ limit_key: string; failures: number | string }>(selectFailingKeys, [
      queueId,
      queueId,
    ]);
    return new Map(rows.map((row) => [row.limit_key, Number(row.failures)]));
  }
}
