import {
  counted,
  countLines,
  formatCount,
  groupByQueue,
  type HealthProblems,
  type ProblemGroup,
} from '@spool/contracts';
import { blockingFirst, sortLines } from './problem-order.js';

/** The messages of the problems that stop the writes of every queue. */
export const writeOutagesOf = ({ writesRefused, commitStall }: HealthProblems): string[] =>
  [writesRefused, commitStall].flatMap((outage) => outage?.message ?? []);

/** The number of problems and of notes, in the words of every page. */
export const countProblems = (problems: HealthProblems) => {
  const { overall, complete, failingChannels = [] } = problems;
  const { problems: ofQueues, notes } = overall ?? countLines(problems.items);
  const count = ofQueues + failingChannels.length + writeOutagesOf(problems).length;
  const text = count === 0 ? 'No problems' : counted(count, 'problem');
  return {
    isHealthy: count === 0 && complete,
    problemsText: complete
      ? text
      : `${text} found (Spool checked only some of the tasks, leases, schedules and errors)`,
    notesText: notes === 0 ? '' : `and ${counted(notes, 'note')}`,
  };
};

/** The queues of the listed problems, the worst first. Only the service knows their sizes if the list is cut. */
export const listedQueuesOf = ({ items, overall }: HealthProblems): ProblemGroup[] => {
  const places = new Map(overall?.worstQueues.map((queue, place) => [queue, place]));
  const placeOf = ({ queue }: ProblemGroup): number => places.get(queue) ?? places.size;
  const groups = groupByQueue(items).toSorted((left, right) => placeOf(left) - placeOf(right));
  return blockingFirst(groups, ({ lines }) => lines).map(({ queue, lines }) => ({
    queue,
    lines: sortLines(lines),
  }));
};

/** The heading of a list with `listed` queues. */
export const describeQueues = ({ overall }: HealthProblems, listed: number): string => {
  const { queues = listed } = overall ?? {};
  return `${formatCount(queues)} queues, the worst ${queues > listed ? `${formatCount(listed)} ` : ''}first`;
};
