import { foldProblems, type HealthProblems } from '@spool/contracts';
import { formatCounted } from '../format.js';
import { linesOf } from './problem-groups.js';

/** Counts the lines of a list of problems, so that every page names the same number. A note is no problem. */
export const countProblems = ({
  items,
  more,
  complete,
  failingChannels = [],
  commitStall,
}: HealthProblems) => {
  const lines = linesOf(items);
  const unlistedFolded = foldProblems(items).reduce(
    (sum, { problem: { folded }, related }) => sum + (folded === undefined ? 0 : folded - related.length),
    0,
  );
  const noteCount = lines.filter(({ severity }) => severity === 'info').length;
  const count = lines.length - noteCount + failingChannels.length + (commitStall === undefined ? 0 : 1);
  const counted = count === 0 ? 'No problems' : formatCounted(count + more - unlistedFolded, 'problem');
  return {
    isHealthy: count === 0 && complete,
    problemsText: complete
      ? counted
      : `${counted} found (Spool checked only some of the tasks, leases, schedules and errors)`,
    notesText: noteCount === 0 ? '' : `and ${formatCounted(noteCount, 'note')}`,
  };
};
