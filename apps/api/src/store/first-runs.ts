/** Finds when tasks first ran, which is the order in which they come back (R29). */
import type { Sql } from '../database/pipelined-session.js';
import { idValues } from './sql.js';

const firstAttemptOf = (taskId: string): string =>
  `(SELECT fa.token FROM failed_attempts fa FORCE INDEX (PRIMARY) WHERE fa.task_id = ${taskId} AND fa.attempt = 1)`;

/**
 * The token with which the task of this alias first ran; NULL if it has not failed and restarts none. The record of a
 * restarted task passes its token on. Releases up to 0.2.0 store none there, so two generations are looked up.
 */
export const firstTokenOf = (task: string): string => `COALESCE(
  (SELECT COALESCE(fr.first_token, ${firstAttemptOf('fr.restarted_from')}, ${firstAttemptOf('fr.id')})
   FROM finished_tasks fr FORCE INDEX (PRIMARY) WHERE fr.id = ${task}.restarted_from),
  ${firstAttemptOf(`${task}.id`)})`;

/**
 * The same for a dead task `t`. One that never ran takes the token of the first dead task of its thread with a larger
 * id, and so goes before that task. The search begins at the attempts, because thousands may have expired without one.
 */
export const firstTokenOfDead = `COALESCE(${firstTokenOf('t')}, (
  SELECT MIN(${firstTokenOf('fo')}) FROM failed_attempts fx FORCE INDEX (failed_attempts_by_thread)
  STRAIGHT_JOIN dead_tasks fo FORCE INDEX (PRIMARY) ON fo.id = fx.task_id
  WHERE fx.thread_key = t.thread_key AND fx.attempt = 1 AND fx.task_id > t.id))`;

/** Sorts the rows of this alias by their `first_token`, as the engine's `compareFirstRuns` does. */
export const byFirstRun = (rows: string): string =>
  `${rows}.first_token IS NULL, ${rows}.first_token, ${rows}.id`;

const selectOfDead = `
  SELECT t.id, ${firstTokenOfDead} AS first_token FROM dead_tasks t FORCE INDEX (PRIMARY) WHERE t.id IN (?)`;

/** The first tokens of dead tasks by id, read without a lock: a task keeps its token for as long as it is dead. */
export const readFirstTokens = async (
  sql: Sql,
  ids: readonly string[],
): Promise<Map<string, string | null>> => {
  if (ids.length === 0) return new Map();
  const rows = await sql.rows<{ id: string; first_token: string | null }>(selectOfDead, [idValues(ids)]);
  return new Map(rows.map((row) => [row.id, row.first_token]));
};
