/** What problems do to the work. Severity alone cannot say: three deaths of a new error are as critical as an outage. */
import type { HealthProblem, HealthProblemKind, ProblemFold } from './monitoring.js';

/** The worst first: a queue does no work or takes none, some of its work suffers, or something awaits a decision. */
export const harms = ['outage', 'degraded', 'review', 'note'] as const;
export type Harm = (typeof harms)[number];

/** They stop a whole queue once they are critical. */
const stoppingKinds = new Set<HealthProblemKind>([
  'no-workers',
  'refused-push',
  'open-breaker',
  'full-queue',
  'failing-attempts',
  'dead-tasks',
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

/** What a problem and those that follow from it do to the work. */
export const harmOf = ({ problem, related, severity }: ProblemFold): Harm => {
  if ([problem, ...related].some(isOutage)) return 'outage';
  if (severity === 'info') return 'note';
  return severity === 'critical' || degradingKinds.has(problem.kind) ? 'degraded' : 'review';
};

/** The words of the console and of alerts. */
export const harmWords: Readonly<Record<Harm, string>> = {
  outage: 'Outage',
  degraded: 'Degraded',
  review: 'To review',
  note: 'Note',
};
