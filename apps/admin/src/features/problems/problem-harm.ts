/** Ranks problems by what they do to the work. */
import { harmOf, harms, type HealthProblem, type ProblemFold } from '@spool/contracts';

const sizeNames = [
  'ready',
  'backlog',
  'unhandledTasks',
  'waiting',
  'deadTasks',
  'failedAttempts',
  'pending',
  'threads',
  'leases',
  'live',
  'expired',
];

/** How many tasks, attempts or threads a problem concerns. Old deaths do not make a rising error worse. */
const sizeOf = ({ numbers }: HealthProblem): number =>
  numbers['recentDeaths'] ?? Math.max(0, ...sizeNames.map((name) => numbers[name] ?? 0));

const weigh = (folds: readonly ProblemFold[]) => {
  const rank = Math.min(...folds.map((fold) => harms.indexOf(harmOf(fold))));
  const size = folds
    .filter((fold) => harmOf(fold) === harms[rank])
    .reduce((sum, { problem, related }) => sum + Math.max(...[problem, ...related].map(sizeOf)), 0);
  return { rank, size };
};

/** Orders sets of problems by their worst harm, and then by how much work suffers that harm. */
export const compareHarm = (left: readonly ProblemFold[], right: readonly ProblemFold[]): number => {
  const [one, other] = [weigh(left), weigh(right)];
  return one.rank - other.rank || other.size - one.size;
};
