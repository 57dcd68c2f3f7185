import { type DeadTaskGroup, errorSummary, limits } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { indexBy } from '../../shared/collections.js';
import type { DeadTaskSelection } from '../../store/dead-tasks/dead-task-search.js';
import { countByGroup } from '../../store/dead-tasks/death-counts.js';
import { causeOfGroup, readDeathErrors } from '../../store/dead-tasks/death-errors.js';

/** Adds to each group what a search selects of its tasks. `matched` has the counts among the newest tasks of all groups. */
export const withMatches = async (
  sql: Sql,
  groups: readonly DeadTaskGroup[],
  selection: Omit<DeadTaskSelection, 'rows'>,
  matched: Awaited<ReturnType<typeof countByGroup>>,
): Promise<DeadTaskGroup[]> => {
  const entries = Math.ceil(limits.histogramTextTasks / groups.length);
  const countMatches = async ({ group, count: all }: DeadTaskGroup) => {
    const seen = matched.counts.get(group);
    // Newer deaths of other groups can hide a group from the first count, so the page's groups share a second one.
    const own =
      matched.isExact || (seen?.count ?? 0) >= all
        ? matched
        : await countByGroup(sql, { ...selection, group }, entries);
    const again = own.counts.get(group);
    const most = (again?.count ?? 0) > (seen?.count ?? 0) ? again : seen;
    return most && { ...most, isExact: own.isExact || most.count >= all };
  };
  const counts = await Promise.all(groups.map(countMatches));
  const sampleIds = counts.flatMap((one) => one?.sampleTaskId ?? []);
  const errors = indexBy(await Array.fromAsync(readDeathErrors(sql, sampleIds)), ({ id }) => id);
  return groups.map((group, index) => {
    const counted = counts[index];
    if (counted === undefined) return { ...group, isFoundByNote: true };
    const { sampleTaskId, ...matches } = counted;
    const error = errors.get(sampleTaskId);
    const example = error && {
      errorType: error.type,
      message: errorSummary(error.message),
      ...causeOfGroup(group.group, error),
    };
    return { ...group, matches: { ...matches, example } };
  });
};
