import type { HealthProblems } from '@spool/contracts';
import { formatCounted } from '../format.js';
import { groupByQueue } from './problem-groups.js';

/** Counts the lines of a list of problems, so that every page names the same number. A note is no problem. */
export const countProblems = ({ items, more, complete, failingChannels = [] }: HealthProblems) => {
  const lines = groupByQueue(items).flatMap((group) => group.lines);
  const noteCount = lines.filter(({ problem }) => problem.severity === 'info').length;
  const count = lines.length - noteCount + failingChannels.length;
  const counted = count === 0 ? 'No problems' : formatCounted(count + more, 'problem');
  return {
    isHealthy: count === 0 && complete,
    problemsText: complete
      ? counted
      : `${counted} found (Spool checked only some of the tasks, leases, schedules and errors)`,
    notesText: noteCount === 0 ? '' : `and ${formatCounted(noteCount, 'note')}`,
  };
};
