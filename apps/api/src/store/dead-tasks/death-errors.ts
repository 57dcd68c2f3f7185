import type { RootCause } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import type { ListedError } from '../../shared/attempt-summary.js';
import { type ErrorTraits, fingerprintOf } from '../../shared/error-fingerprint.js';
import { listedCauseOf } from '../../shared/listed-cause.js';
import { idList, idTable } from '../sql/key-lists.js';

/** The error that caused a task's death. */
export interface DeathError extends ErrorTraits {
  readonly id: string;
}

/** The batch size is small, because each task's error may have 40 KiB of text. */
const tasksPerStatement = 100;

/**
 * Selects the error that each task died of. The stack trace comes from the last failed attempt, but only if the error
 * types match. They differ if the task died by expiring, in which case that trace is unrelated.
 */
const selectDeathErrors = `
  SELECT j.id, COALESCE(d.error_type, f.error_type) AS type, COALESCE(d.error_message, f.error_message, '') AS message,
    COALESCE(q.name, '') AS queue, a.error_stack AS stack
  FROM ${idTable} j
  LEFT JOIN dead_tasks d FORCE INDEX (PRIMARY) ON d.id = j.id
  LEFT JOIN finished_tasks f FORCE INDEX (PRIMARY) ON f.id = j.id
  LEFT JOIN queues q FORCE INDEX (PRIMARY) ON q.id = COALESCE(d.queue_id, f.queue_id)
  LEFT JOIN failed_attempts a FORCE INDEX (PRIMARY) ON a.task_id = j.id
    AND a.attempt = COALESCE(d.attempt, f.attempt) AND a.error_type <=> COALESCE(d.error_type, f.error_type)`;

/** The errors of dead or restarted tasks, with their traces. A task that is gone gets an empty error. */
export async function* readDeathErrors(
  sql: Sql,
  ids: readonly string[],
): AsyncGenerator<DeathError, void, undefined> {
  for (let from = 0; from < ids.length; from += tasksPerStatement)
    yield* await sql.rows<DeathError>(selectDeathErrors, [idList(ids.slice(from, from + tasksPerStatement))]);
}

/** Returns a map from task id to the error that caused the task's death, including its root cause. */
export const readDeathCauses = async (
  sql: Sql,
  ids: readonly string[],
): Promise<Map<string, ListedError>> => {
  const errors = new Map<string, ListedError>();
  for await (const error of readDeathErrors(sql, ids))
    if (error.queue !== '')
      errors.set(error.id, { type: error.type, message: error.message, rootCause: listedCauseOf(error) });
  return errors;
};

/**
 * Adds a root cause to each error group, taken from the group's sample task. If the sample's fingerprint differs from
 * the group's id, an earlier release created the group. Such a group can mix several causes, so it gets none.
 */
export const groupsWithRootCauses = async <
  Group extends { readonly group: string; readonly sampleTaskId: string },
>(
  sql: Sql,
  groups: readonly Group[],
): Promise<(Group & { rootCause: RootCause | undefined })[]> => {
  const sampleIds = groups.map(({ sampleTaskId }) => sampleTaskId);
  const causes = new Map<string, RootCause | undefined>();
  for await (const error of readDeathErrors(sql, sampleIds))
    causes.set(`${fingerprintOf(error)} ${error.id}`, listedCauseOf(error));
  return groups.map((group) => ({ ...group, rootCause: causes.get(`${group.group} ${group.sampleTaskId}`) }));
};
