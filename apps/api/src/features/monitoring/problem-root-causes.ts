import { limits } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { groupsWithRootCauses } from '../../store/dead-tasks/death-errors.js';
import type { ProblemFacts } from '../../store/monitoring/problem-facts.js';
import { readRootCauses } from '../../store/tasks/root-causes.js';
import { findRegressedErrors, findRisingErrors } from './death-problems.js';
import { findFailingAttempts } from './failing-attempts.js';

const nameGroups = async (sql: Sql, facts: ProblemFacts): Promise<ProblemFacts['errors']> => {
  const problems = [...findRisingErrors(facts), ...findRegressedErrors(facts)].slice(0, limits.problems);
  const ids = new Set(problems.map(({ subject }) => subject.id));
  const groups = facts.errors.map(({ group }) => group).filter(({ group }) => ids.has(group));
  const causes = new Map(
    (await groupsWithRootCauses(sql, groups)).map(({ group, rootCause, headline, sharedText }) => [
      group,
      { rootCause, headline, sharedText },
    ]),
  );
  return facts.errors.map((error) => ({ ...error, cause: causes.get(error.group.group) }));
};

const nameFailures = async (sql: Sql, facts: ProblemFacts): Promise<ProblemFacts['failing']> => {
  const ids = findFailingAttempts(facts).flatMap(({ taskId }) => taskId ?? []);
  const known = new Map(
    [...facts.failing.values()].flatMap(({ errors, tasks }) =>
      tasks.flatMap(({ id }) => {
        const error = errors.get(id);
        return error === undefined ? [] : [[id, error] as const];
      }),
    ),
  );
  const causes = await readRootCauses(
    sql,
    ids.map((id) => ({ id, error: known.get(id) })),
    { standsForGroup: true },
  );
  const errors = new Map([...known].map(([id, error]) => [id, { ...error, ...causes.get(id) }]));
  return new Map([...facts.failing].map(([queueId, work]) => [queueId, { ...work, errors }]));
};

/**
 * Adds root causes from stack traces to the errors in `facts`. Stack traces are large, so this covers only the errors
 * that a problem will mention.
 */
export const withRootCauses = async (sql: Sql, facts: ProblemFacts): Promise<ProblemFacts> => ({
  ...facts,
  errors: await nameGroups(sql, facts),
  failing: await nameFailures(sql, facts),
});
