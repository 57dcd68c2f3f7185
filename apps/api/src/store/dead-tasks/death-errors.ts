import { batchesWithin, type DeadTask } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import type { ListedCause, ListedError } from '../../shared/attempt-summary.js';
import { idsOf } from '../../shared/collections.js';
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

/** Returns a map from task id to the error that caused the task's death, including its root cause and headline. */
export const readDeathCauses = async (
  sql: Sql,
  ids: readonly string[],
): Promise<Map<string, ListedError>> => {
  const errors = new Map<string, ListedError>();
  for await (const error of readDeathErrors(sql, ids))
    if (error.queue !== '')
      errors.set(error.id, {
        type: error.type,
        message: error.message,
        ...listedCauseOf(error, { standsForGroup: true }),
      });
  return errors;
};

const selectDeathStacks = `
  SELECT j.id, a.error_stack AS stack FROM ${idTable} j
  STRAIGHT_JOIN dead_tasks d FORCE INDEX (PRIMARY) ON d.id = j.id
  STRAIGHT_JOIN failed_attempts a FORCE INDEX (PRIMARY) ON a.task_id = j.id
    AND a.attempt = d.attempt AND a.error_type <=> d.error_type`;

/** Adds the root cause and the headline to dead tasks. They have their messages, so only the stack traces are read. */
export const withDeathCauses = async <Task extends { readonly id: string; readonly error: ListedError }>(
  sql: Sql,
  tasks: readonly Task[],
): Promise<(Task & ListedCause)[]> => {
  const listed: (Task & ListedCause)[] = [];
  for (const batch of batchesWithin(tasks, tasksPerStatement, () => 1)) {
    const rows = await sql.rows<Pick<DeathError, 'id' | 'stack'>>(selectDeathStacks, [idList(idsOf(batch))]);
    const stacks = new Map(rows.map(({ id, stack }) => [id, stack]));
    for (const task of batch)
      listed.push({ ...task, ...listedCauseOf({ stack: stacks.get(task.id) ?? null, ...task.error }) });
  }
  return listed;
};

const selectLastFailures = `
  SELECT j.id, a.error_type AS type, a.error_message AS message, a.error_stack AS stack FROM ${idTable} j
  STRAIGHT_JOIN failed_attempts a FORCE INDEX (PRIMARY) ON a.task_id = j.id AND a.attempt = (
    SELECT MAX(l.attempt) FROM failed_attempts l FORCE INDEX (PRIMARY) WHERE l.task_id = j.id)`;

/** Adds the last failure to the tasks that expired after an attempt, because their own error says only that. */
export const withLastFailures = async (sql: Sql, tasks: readonly DeadTask[]): Promise<DeadTask[]> => {
  const ids = idsOf(tasks.filter(({ expired, attempt }) => expired === true && attempt > 0));
  const failures = new Map<string, ListedError>();
  for (const batch of batchesWithin(ids, tasksPerStatement, () => 1))
    for (const row of await sql.rows<Omit<DeathError, 'queue'>>(selectLastFailures, [idList(batch)]))
      failures.set(row.id, { type: row.type, message: row.message, ...listedCauseOf(row) });
  return tasks.map((task) => ({ ...task, lastFailure: failures.get(task.id) }));
};

/**
 * Returns the root cause and the headline of an error group, from its sample task. If the sample's fingerprint differs
 * from the group's id, other rules of grouping created the group. Such a group can mix several causes, so it gets no root
 * cause, and its headline is that of the message alone.
 */
export const causeOfGroup = (group: string, sample: ErrorTraits): ListedCause =>
  listedCauseOf(fingerprintOf(sample) === group ? sample : { ...sample, stack: null }, {
    standsForGroup: true,
  });

/** Adds {@link causeOfGroup} to each error group. */
export const groupsWithRootCauses = async <
  Group extends { readonly group: string; readonly sampleTaskId: string },
>(
  sql: Sql,
  groups: readonly Group[],
): Promise<(Group & ListedCause)[]> => {
  const bySample = Map.groupBy(groups, ({ sampleTaskId }) => sampleTaskId);
  const causes = new Map<Group, ListedCause>();
  for await (const error of readDeathErrors(sql, [...bySample.keys()]))
    for (const one of bySample.get(error.id) ?? []) causes.set(one, causeOfGroup(one.group, error));
  return groups.map((group) => ({ ...group, ...causes.get(group) }));
};
