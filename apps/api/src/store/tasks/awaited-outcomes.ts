import { limits } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import type { QueueRecord } from '../queues/queues.js';
import { deletionById } from '../sql/deletions.js';
import { deferRows, idValues, rowTable } from '../sql/key-lists.js';
import { byIds, lockOldest } from '../sql/pruning.js';
import { selectLiveTasks, type TaskRecord, type TaskTexts } from './task-views.js';
import { payloadOf, requirePayloads } from './payloads.js';

const json = 'MEDIUMTEXT CHARACTER SET utf8mb4';
const markById = 'UPDATE /* any order */ tasks t FORCE INDEX (PRIMARY) SET t.awaited = 1 WHERE t.id IN (?)';
const selectMark = 'SELECT queue_id, awaited FROM tasks WHERE id = ?';
const copyLiveToOutcomes = `
  INSERT INTO awaited_endings (id, expires_at, record, payload, result)
  SELECT t.id, NOW(3) + INTERVAL ${limits.awaitedEndingMs / 1_000} SECOND, j.record,
    COALESCE(${payloadOf('t')}, ''), j.result
  FROM ${rowTable({ id: 'BIGINT', record: json, result: json })} j
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = j.id`;
const selectOutcome = 'SELECT id, record, payload, result FROM awaited_endings WHERE id = ?';
export const fromExpiredOutcomes = `
  FROM awaited_endings FORCE INDEX (awaited_endings_by_expiry)
  WHERE expires_at < NOW(3) ORDER BY expires_at`;
const selectExpired = `SELECT id ${fromExpiredOutcomes} LIMIT ?`;
const selectExpiredById = `
  SELECT id, LENGTH(record) AS bytes FROM awaited_endings FORCE INDEX (PRIMARY) WHERE id IN (?) AND expires_at < NOW(3)`;
const deleteOutcomes = deletionById('awaited_endings');

/** Whether the queue may delete an ended task before a caller that is waiting for the outcome has read it. */
export const mayLoseOutcomes = ({ configuration: { retention, deadLetter } }: QueueRecord): boolean =>
  deadLetter.mode === 'discard' || Math.min(retention.completedMs, retention.deadMs) < limits.awaitedEndingMs;

/** Reads a live task's queue id and `awaited` flag. Returns null if the task is not live. */
export const readAwaitedMark = async (
  sql: Sql,
  id: string,
): Promise<{ readonly queueId: number; readonly isAwaited: boolean } | null> => {
  const [row] = await sql.rows<{ queue_id: number; awaited: number }>(selectMark, [BigInt(id)]);
  return row === undefined ? null : { queueId: row.queue_id, isAwaited: row.awaited === 1 };
};

/**
 * Marks live tasks as awaited, which means that a caller is waiting for their outcome. Tasks are marked even if their
 * queue keeps ended tasks long enough for the caller to read them, because the retention can change and a task can move
 * to another queue.
 */
export const markAwaited = (sql: Sql, ids: readonly string[]): void => {
  if (ids.length > 0) sql.defer(markById, [idValues(ids)]);
};

/** The outcome of a task that a caller is waiting for. */
export type AwaitedOutcome = Pick<TaskRecord, 'id' | 'state' | 'error' | 'resultError' | 'endedAtMs'> &
  Pick<TaskTexts, 'result'>;

/** Saves a copy of each ending task with its outcome, for waiting callers. The tasks must be locked and still live. */
export const insertAwaitedOutcomes = async (sql: Sql, outcomes: readonly AwaitedOutcome[]): Promise<void> => {
  const live = new Map((await selectLiveTasks(sql, idsOf(outcomes))).map((task) => [task.id, task]));
  const rows = outcomes.map(({ result, ...outcome }) => {
    const task = live.get(outcome.id);
    if (task === undefined) throw new Error(`Task ${outcome.id} ends but is not live.`);
    const completion = outcome.state === 'COMPLETED' ? task.lease : null;
    const record: TaskRecord = { ...task, ...outcome, phase: null, lease: null, completion };
    return { id: task.id, record: JSON.stringify(record), result };
  });
  await deferRows(sql, copyLiveToOutcomes, rows);
};

/** Reads the copy saved when an awaited task ended. Returns null if there is no copy. */
export const readAwaitedOutcome = async (
  sql: Sql,
  id: string,
): Promise<{ readonly task: TaskRecord; readonly texts: TaskTexts } | null> => {
  const [row] = requirePayloads(
    await sql.rows<TaskTexts & { id: string; record: string }>(selectOutcome, [id]),
  );
  return row === undefined ? null : { task: JSON.parse(row.record) as TaskRecord, texts: row };
};

/** Deletes the saved outcomes of tasks, for example because the tasks are live again. */
export const deleteAwaitedOutcomes = (sql: Sql, ids: readonly string[]): void => {
  if (ids.length > 0) sql.defer(...deleteOutcomes(ids));
};

/** Deletes up to `limit` saved outcomes that have expired, and returns how many it deleted. */
export const pruneAwaitedOutcomes = async (sql: Sql, limit: number): Promise<number> => {
  const ids = idsOf(await lockOldest(sql, [selectExpired, []], byIds(selectExpiredById), limit));
  deleteAwaitedOutcomes(sql, ids);
  return ids.length;
};
