/** Ranks problems by what they do to the work. Severity alone cannot: three deaths are as critical as an outage. */
import type { HealthProblem, HealthProblemKind, ProblemFold } from '@spool/contracts';

/** The worst first: a queue does no work or takes none, some of its work suffers, or something awaits a decision. */
const harms = ['outage', 'degraded', 'review', 'note'] as const;
export type Harm = (typeof harms)[number];

/** They stop a whole queue once they are critical. */
const stoppingKinds = new Set<HealthProblemKind>([
  'no-workers',
  'refused-push',
  'open-breaker',
  'full-queue',
  'failing-attempts',
]);

/** Tasks already fail, expire or wait while these are only warnings. */
const degradingKinds = new Set<HealthProblemKind>([
  'no-workers',
  'failing-attempts',
  'failing-worker',
  'blocked-thread',
  'falling-behind',
  'long-wait',
  'expired-tasks',
]);

const isOutage = ({ kind, severity }: HealthProblem): boolean =>
  severity === 'critical' && stoppingKinds.has(kind);

export const harmOf = ({ problem, related, severity }: ProblemFold): Harm => {
  if ([problem, ...related].some(isOutage)) return 'outage';
  if (severity === 'info') return 'note';
  return severity === 'critical' || degradingKinds.has(problem.kind) ? 'degraded' : 'review';
};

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
