/** Deletes the events of threads whose retention has ended (R35). */
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { idValues, rowTable } from '../sql/key-lists.js';
import { lockOldest } from '../sql/pruning.js';
import { sqlTime } from '../../shared/time.js';
import { finishedState } from '../tasks/finished-tasks.js';
import { deleteTaskEvents, eventSteps, startRetention } from '../threads/task-events.js';

const selectQueues = `
  SELECT /* scan: one entry per queue */ DISTINCT queue_id FROM task_events FORCE INDEX (task_events_by_age)
  UNION SELECT DISTINCT queue_id FROM hold_events FORCE INDEX (hold_events_by_age)`;

/** The queues that have events, also deleted ones. 0 stands for the holds without a queue. */
export const readQueuesWithEvents = async (sql: Sql): Promise<number[]> =>
  (await sql.rows<{ queue_id: number }>(selectQueues)).map((row) => row.queue_id);

/** Selects the events of a queue from before a time. Without a time, it selects all of them. */
export interface OldEvents {
  readonly queueId: number;
  readonly beforeMs: number | null;
}

const fromQueue = 'FROM task_events FORCE INDEX (task_events_by_age) WHERE queue_id = ?';
const selectOldTasks = `SELECT id ${fromQueue} AND kept_from < ? ORDER BY kept_from LIMIT ?`;
const selectAllTasks = `SELECT id ${fromQueue} ORDER BY kept_from LIMIT ?`;
const selectFirstById = `
  SELECT id, reason FROM task_events FORCE INDEX (PRIMARY) WHERE id IN (?) AND step = ${eventSteps.left}`;

/** Deletes the events of up to `limit` tasks, and returns the number of those tasks. */
export const pruneTaskEvents = async (
  sql: Sql,
  { queueId, beforeMs }: OldEvents,
  limit: number,
): Promise<number> => {
  const tasks = await lockOldest<{ readonly id: string }>(
    sql,
    beforeMs === null ? [selectAllTasks, [queueId]] : [selectOldTasks, [queueId, new Date(beforeMs)]],
    (rows) => [selectFirstById, [idValues(idsOf(rows))]],
    limit,
  );
  deleteTaskEvents(sql, idsOf(tasks));
  return tasks.length;
};

interface HoldKey {
  readonly thread_key: Buffer;
  readonly at: Date;
  readonly dead_task_id: string;
  readonly step: number;
}

const holdKey = 'e.thread_key, e.at, e.dead_task_id, e.step';
const selectOldHolds = `
  SELECT ${holdKey} FROM hold_events e FORCE INDEX (hold_events_by_age) WHERE e.queue_id = ? AND e.at < ? ORDER BY e.at LIMIT ?`;
const joinHolds = `
  ${rowTable({ hex: 'CHAR(32) CHARACTER SET ascii', at: 'DATETIME(3)', task: 'BIGINT', step: 'INT' })} j
  STRAIGHT_JOIN hold_events e FORCE INDEX (PRIMARY)
    ON e.thread_key = UNHEX(j.hex) AND e.at = j.at AND e.dead_task_id = j.task AND e.step = j.step`;
const selectHoldsByKey = `SELECT ${holdKey}, e.reason FROM ${joinHolds}`;
const deleteHoldsByKey = `DELETE /* any order */ e FROM ${joinHolds}`;
const endOfTime = new Date('9999-12-31');

const keyRows = (rows: readonly HoldKey[]): string =>
  JSON.stringify(
    rows.map((row) => ({
      hex: row.thread_key.toString('hex'),
      at: sqlTime(row.at.getTime()),
      task: row.dead_task_id,
      step: row.step,
    })),
  );

/** Deletes up to `limit` events of holds, and returns their number. */
export const pruneHoldEvents = async (
  sql: Sql,
  { queueId, beforeMs }: OldEvents,
  limit: number,
): Promise<number> => {
  const rows = await lockOldest<HoldKey>(
    sql,
    [selectOldHolds, [queueId, beforeMs === null ? endOfTime : new Date(beforeMs)]],
    (keys) => [selectHoldsByKey, [keyRows(keys)]],
    limit,
  );
  if (rows.length > 0) sql.defer(deleteHoldsByKey, [keyRows(rows)]);
  return rows.length;
};

/** Whether {@link pruneTaskEvents} or {@link pruneHoldEvents} has something to delete. */
export const hasOldEvents = async (sql: Sql, { queueId, beforeMs }: OldEvents): Promise<boolean> => {
  if (beforeMs === null) return true;
  const values = [queueId, new Date(beforeMs), 1];
  const found = await Promise.all([sql.rows(selectOldTasks, values), sql.rows(selectOldHolds, values)]);
  return found.flat().length > 0;
};

const isIn = (table: string, further = ''): string =>
  `(SELECT 1 FROM ${table} t FORCE INDEX (PRIMARY) WHERE t.id = e.id ${further}) IS NOT NULL`;
const selectUnsettled = `
  SELECT e.id, ${isIn('tasks')} OR ${isIn('finished_tasks', `AND t.state = ${finishedState.COMPLETED}`)} AS is_back,
    ${isIn('dead_tasks')} OR ${isIn('finished_tasks')} AS is_stored, e.kept_from
  FROM task_events e FORCE INDEX (PRIMARY) WHERE e.id > ? AND e.step = ${eventSteps.left} ORDER BY e.id LIMIT ?`;

interface UnsettledRow {
  readonly id: string;
  readonly is_back: number | string;
  readonly is_stored: number | string;
  readonly kept_from: Date | null;
}

/**
 * Corrects the events of up to `limit` tasks after `afterId`, for what a release without events has done to them. It
 * starts the retention of deleted tasks, and forgets the cancellation of restored ones. Returns the last id of a full page.
 */
export const settleEvents = async (sql: Sql, afterId: string, limit: number): Promise<string | undefined> => {
  const rows = await sql.rows<UnsettledRow>(selectUnsettled, [BigInt(afterId), limit]);
  const back = rows.filter((row) => Number(row.is_back) === 1);
  const gone = rows.filter(
    (row) => Number(row.is_back) + Number(row.is_stored) === 0 && row.kept_from === null,
  );
  if (gone.length > 0) startRetention(sql, idsOf(gone), null);
  deleteTaskEvents(sql, idsOf(back));
  return rows[limit - 1]?.id;
};
