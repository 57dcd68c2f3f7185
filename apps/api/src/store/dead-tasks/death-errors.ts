import type { Sql } from '../../database/pipelined-session.js';
import type { ErrorTraits } from '../../shared/error-fingerprint.js';
import { idList, idTable } from '../sql/key-lists.js';

/** The error of which a task died. */
export interface DeathError extends ErrorTraits {
  readonly id: string;
}

/** Few, since each task may have 40 KiB of text. */
const tasksPerStatement = 100;

/** The last attempt of a task that expired has another error than its death. */
const selectDeathErrors = `
  SELECT j.id, COALESCE(d.error_type, f.error_type) AS type, COALESCE(d.error_message, f.error_message, '') AS message,
    COALESCE(q.name, '') AS queue, a.error_stack AS stack
  FROM ${idTable} j
  LEFT JOIN dead_tasks d FORCE INDEX (PRIMARY) ON d.id = j.id
  LEFT JOIN finished_tasks f FORCE INDEX (PRIMARY) ON f.id = j.id
  LEFT JOIN queues q FORCE INDEX (PRIMARY) ON q.id = COALESCE(d.queue_id, f.queue_id)
  LEFT JOIN failed_attempts a FORCE INDEX (PRIMARY) ON a.task_id = j.id
    AND a.attempt = COALESCE(d.attempt, f.attempt) AND a.error_type <=> COALESCE(d.error_type, f.error_type)`;

/** The errors of dead or restarted tasks, with their traces. A task that is gone has an empty one. */
export async function* readDeathErrors(
  sql: Sql,
  ids: readonly string[],
): AsyncGenerator<DeathError, void, undefined> {
  for (let from = 0; from < ids.length; from += tasksPerStatement)
    yield* await sql.rows<DeathError>(selectDeathErrors, [idList(ids.slice(from, from + tasksPerStatement))]);
}
