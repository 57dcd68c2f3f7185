import { foldProblems, type HealthProblems } from '@spool/contracts';
import { formatCounted } from '../../ui/format.js';
import { linesOf } from './problem-groups.js';

/** The messages of the problems that stop the writes of every queue. */
export const writeOutagesOf = ({ writesRefused, commitStall }: HealthProblems): string[] =>
  [writesRefused, commitStall].flatMap((outage) => outage?.message ?? []);

/** Counts the lines of a list of problems, so that every page names the same number. A note is no problem. */
export const countProblems = (problems: HealthProblems) => {
  const { items, more, complete, failingChannels = [] } = problems;
  const lines = linesOf(items);
  const unlistedFolded = foldProblems(items).reduce(
    (sum, { problem: { folded }, related }) => sum + (folded === undefined ? 0 : folded - related.length),
    0,
  );
  const noteCount = lines.filter(({ severity }) => severity === 'info').length;
  const count = lines.length - noteCount + failingChannels.length + writeOutagesOf(problems).length;
  const counted = count === 0 ? 'No problems' : formatCounted(count + more - unlistedFolded, 'problem');
  return {
    isHealthy: count === 0 && complete,
    problemsText: complete
      ? counted
      : `${counted} found (Spool checked only some of the tasks, leases, schedules and errors)`,
    notesText: noteCount === 0 ? '' : `and ${formatCounted(noteCount, 'note')}`,
  };
};
