import type { Sql } from '../../database/pipelined-session.js';
import type { ProblemFacts } from '../../store/monitoring/problem-facts.js';
import { readP95 } from '../../store/monitoring/queue-flows.js';
import { readReadyKeys } from '../../store/monitoring/overrides/ready-keys.js';
import { findFallingBehind, findLockedLimits, findLongWaits } from './backlog-problems.js';

/** Adds the facts that only describe a backlog. They decide no problem, so a healthy queue is spared their reads. */
export const withBacklogDetails = async (sql: Sql, facts: ProblemFacts): Promise<ProblemFacts> => {
  const problems = [findFallingBehind, findLongWaits, findLockedLimits].flatMap((find) => find(facts));
  const names = new Set(problems.map(({ queue }) => queue));
  const late = facts.queues.filter(({ name }) => names.has(name));
  const known = new Map(late.map((queue) => [queue.id, queue.overridden?.readyKeys]));
  const ids = late.map(({ id }) => id);
  const [keys, waits] = await Promise.all([
    readReadyKeys(
      sql,
      late
        .filter(({ id }) => known.get(id) === undefined)
        .map(({ id, tasks, overridden }) => ({ id, ready: tasks.ready + (overridden?.ignored ?? 0) })),
    ),
    readP95(sql, 'wait', ids),
  ]);
  const queues = facts.queues.map((queue) => ({
    ...queue,
    readyKeys: known.get(queue.id) ?? keys.get(queue.id),
    waitP95Ms: waits.get(queue.id) ?? undefined,
  }));
  return { ...facts, queues };
};
