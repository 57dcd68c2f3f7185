/** Adds root causes to lists. They are read from the stored traces, so a deleted task leaves no copy of its text. */
import type { DeadTask, DeadTaskGroup, RootCause } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { listedCauseOf } from '../../shared/listed-cause.js';
import { idsOf } from '../../shared/collections.js';
import { fingerprintOf } from '../../shared/error-fingerprint.js';
import { readDeathErrors } from '../../store/dead-tasks/death-errors.js';

export const tasksWithRootCauses = async (sql: Sql, tasks: readonly DeadTask[]): Promise<DeadTask[]> => {
  const causes = new Map<string, RootCause | undefined>();
  for await (const error of readDeathErrors(sql, idsOf(tasks))) causes.set(error.id, listedCauseOf(error));
  return tasks.map((task) => ({ ...task, rootCause: causes.get(task.id) }));
};

/** A group of an earlier release can mix causes, so that of its sample would mislead. Its id is not today's fingerprint. */
export const groupsWithRootCauses = async (
  sql: Sql,
  groups: readonly DeadTaskGroup[],
): Promise<DeadTaskGroup[]> => {
  const sampleIds = groups.map(({ sampleTaskId }) => sampleTaskId);
  const causes = new Map<string, RootCause | undefined>();
  for await (const error of readDeathErrors(sql, sampleIds))
    causes.set(`${fingerprintOf(error)} ${error.id}`, listedCauseOf(error));
  return groups.map((group) => ({ ...group, rootCause: causes.get(`${group.group} ${group.sampleTaskId}`) }));
};
