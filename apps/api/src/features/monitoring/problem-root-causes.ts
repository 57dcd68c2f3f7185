import { limits } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import type { QuotedError } from '../../shared/attempt-summary.js';
import { indexBy } from '../../shared/collections.js';
import { countByGroup } from '../../store/dead-tasks/death-counts.js';
import { groupsWithRootCauses } from '../../store/dead-tasks/death-errors.js';
import { type ErrorGroupRecord, readLargestUnresolved } from '../../store/dead-tasks/error-groups.js';
import { readKeysOfGroups, withKeysOfAttempts } from '../../store/monitoring/error-keys.js';
import type { ProblemFacts, QueueFacts } from '../../store/monitoring/problem-facts.js';
import { flowMs } from '../../store/monitoring/queue-flows.js';
import { readRootCauses } from '../../store/tasks/root-causes.js';
import { findDeadTasks, findRegressedErrors, findRisingErrors } from './death-problems.js';
import { findFailingAttempts } from './failing-attempts.js';

/** The group with most deaths of the last ten minutes, for each queue whose deaths are critical. */
const findRecentGroups = async (sql: Sql, facts: ProblemFacts) => {
  const critical = findDeadTasks(facts).filter(({ severity }) => severity === 'critical');
  const names = new Set(critical.slice(0, limits.problems).map(({ queue }) => queue));
  const found = new Map<number, { readonly group: ErrorGroupRecord; readonly isOneOfSeveral: boolean }>();
  const fromMs = facts.nowMs - flowMs;
  const active = facts.errors
    .map(({ group }) => group)
    .filter((one) => names.has(one.queue) && one.lastSeenAtMs >= fromMs);
  for (const [queueId, groups] of Map.groupBy(active, (one) => one.queueId)) {
    const isOneOfSeveral = groups.length > 1;
    const selection = { queueIds: [queueId], threadKeys: null, before: null, from: fromMs };
    const deaths = isOneOfSeveral ? await countByGroup(sql, selection, limits.histogramTextTasks) : null;
    const deathsOf = ({ group }: ErrorGroupRecord): number => deaths?.counts.get(group)?.count ?? 0;
    const [group] = groups.toSorted((left, right) => deathsOf(right) - deathsOf(left));
    if (group !== undefined) found.set(queueId, { group, isOneOfSeveral });
  }
  return found;
};

const readQuotes = async (
  sql: Sql,
  groups: readonly ErrorGroupRecord[],
): Promise<Map<string, QuotedError>> => {
  const distinct = [...indexBy(groups, ({ group }) => group).values()];
  const keys = await readKeysOfGroups(sql, distinct);
  return new Map(
    (await groupsWithRootCauses(sql, distinct)).map(
      ({ group, errorType: type, message, rootCause, headline, sharedText }) => [
        group,
        { type, message, rootCause, headline, sharedText, limitKeys: keys.get(group) },
      ],
    ),
  );
};

/** The one dead task that needs a look. Among tasks of resolved errors, it is known only if it died last. */
const loneDeadIdOf = (
  { tasks, deadToLookAt, newestDeadId }: QueueFacts,
  unresolved: ErrorGroupRecord | undefined,
): string | undefined =>
  deadToLookAt === 1 && (tasks.dead === 1 || unresolved?.sampleTaskId === newestDeadId)
    ? newestDeadId
    : undefined;

/** Names the error groups that are a problem, and those that stand for the dead tasks of a queue. */
const nameDeaths = async (
  sql: Sql,
  facts: ProblemFacts,
): Promise<Pick<ProblemFacts, 'errors' | 'queues'>> => {
  const problems = [...findRisingErrors(facts), ...findRegressedErrors(facts)].slice(0, limits.problems);
  const ids = new Set(problems.map(({ subject }) => subject.id));
  const withDead = facts.queues.filter(({ deadToLookAt }) => deadToLookAt > 0).map(({ id }) => id);
  const largest = indexBy(await readLargestUnresolved(sql, withDead), ({ queueId }) => queueId);
  const recent = await findRecentGroups(sql, facts);
  const quotes = await readQuotes(sql, [
    ...facts.errors.map(({ group }) => group).filter(({ group }) => ids.has(group)),
    ...largest.values(),
    ...[...recent.values()].map(({ group }) => group),
  ]);
  const quoteOf = (group: ErrorGroupRecord | undefined, isOneOfSeveral = false): QuotedError | undefined => {
    const quote = quotes.get(group?.group ?? '');
    return quote && { ...quote, isOneOfSeveral };
  };
  return {
    errors: facts.errors.map((error) => ({ ...error, cause: quoteOf(error.group) })),
    queues: facts.queues.map((queue) => {
      const [most, latest] = [largest.get(queue.id), recent.get(queue.id)];
      return {
        ...queue,
        deadError: quoteOf(most, (most?.count ?? 0) < queue.deadToLookAt) ?? queue.deadError,
        loneDeadId: loneDeadIdOf(queue, most),
        recentDeathError: quoteOf(latest?.group, latest?.isOneOfSeveral),
      };
    }),
  };
};

/** Adds their keys to the errors of failed attempts, in the queues whose problems can quote one. */
const nameKeys = async (sql: Sql, { queues, failing }: ProblemFacts): Promise<QueueFacts[]> => {
  const troubled = queues.filter(
    ({ id, flow, openBreaker }) => failing.has(id) || flow.died > 0 || openBreaker !== null,
  );
  const tallies = troubled.flatMap(({ id, attempts }) =>
    (attempts.failures?.errors ?? []).map((error) => ({ queueId: id, ...error })),
  );
  const named = Map.groupBy(await withKeysOfAttempts(sql, tallies), ({ queueId }) => queueId);
  return queues.map((queue) => {
    const [errors, { failures }] = [named.get(queue.id), queue.attempts];
    if (errors === undefined || failures === null) return queue;
    return { ...queue, attempts: { ...queue.attempts, failures: { ...failures, errors } } };
  });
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
 * Adds root causes and limit keys to the errors in `facts`. Both are costly to read, so this covers only the errors
 * that a problem can mention.
 */
export const withRootCauses = async (sql: Sql, facts: ProblemFacts): Promise<ProblemFacts> => ({
  ...facts,
  ...(await nameDeaths(sql, { ...facts, queues: await nameKeys(sql, facts) })),
  failing: await nameFailures(sql, facts),
});
