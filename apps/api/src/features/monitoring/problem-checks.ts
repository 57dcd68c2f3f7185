import {
  type FailingChannel,
  type HealthProblem,
  healthProblemKind,
  type HealthProblemKind,
  type HealthProblemSeverity,
} from '@spool/contracts';
import { isoTime } from '../../shared/time.js';
import type { ProblemFacts } from '../../store/monitoring/problem-facts.js';
import { findFallingBehind, findLockedLimits, findLongWaits } from './backlog-problems.js';
import type { Check } from './check-parts.js';
import { findDeadTasks, findRegressedErrors, findRisingErrors, findUnkeptDeaths } from './death-problems.js';
import { findFailingAttempts } from './failing-attempts.js';
import { findFailingWorkers } from './failing-workers.js';
import { findBlockedJoins } from './join-problems.js';
import {
  findBlockedThreads,
  findLongLeases,
  findOverdueLeases,
  findSilentWorkers,
} from './lease-problems.js';
import { findExpiredTasks, findFullQueues } from './loss-problems.js';
import { findLostCommits } from './lost-commits.js';
import { findStoppedOperations } from './operation-problems.js';
import { findRestrictedKeys } from './override-problems.js';
import {
  findNoWorkers,
  findOpenBreakers,
  findPauses,
  findRefusedPushes,
  findUnhandledTypes,
  findWaitingSuspects,
} from './queue-problems.js';
import { findInvalidSchedules, findLateSchedules } from './schedule-problems.js';
import { findOldSnapshots } from './snapshot-problems.js';
import { findBlockingRetries, findHeldThreads, findStalledThreads } from './thread-problems.js';

export const findFailingChannels = ({ channelFailures }: ProblemFacts): FailingChannel[] =>
  channelFailures.map(({ name, error, sinceMs }) => ({
    channel: name,
    since: isoTime(sinceMs),
    message: `The alert channel ${name} fails: ${error}`,
  }));

/** The check for each kind of problem. A new kind is added here and to the contract. */
const checks: Readonly<Record<HealthProblemKind, Check>> = {
  'no-workers': (facts) => [...findNoWorkers(facts), ...findUnhandledTypes(facts)],
  'refused-push': findRefusedPushes,
  'open-breaker': findOpenBreakers,
  'full-queue': findFullQueues,
  'failing-worker': findFailingWorkers,
  'failing-attempts': findFailingAttempts,
  'silent-worker': findSilentWorkers,
  'blocked-thread': (facts) => [
    ...findBlockedThreads(facts),
    ...findBlockingRetries(facts),
    ...findStalledThreads(facts),
  ],
  'held-threads': findHeldThreads,
  'blocked-join': findBlockedJoins,
  'lost-commits': findLostCommits,
  'rising-error': findRisingErrors,
  'stopped-operation': findStoppedOperations,
  'late-schedule': findLateSchedules,
  'invalid-schedule': findInvalidSchedules,
  'falling-behind': findFallingBehind,
  'long-wait': (facts) => [
    ...findLockedLimits(facts),
    ...findWaitingSuspects(facts),
    ...findLongWaits(facts),
  ],
  'expired-tasks': findExpiredTasks,
  'long-lease': (facts) => [...findOverdueLeases(facts), ...findLongLeases(facts)],
  'old-snapshot': findOldSnapshots,
  'regressed-error': findRegressedErrors,
  'dead-tasks': (facts) => [...findDeadTasks(facts), ...findUnkeptDeaths(facts)],
  'paused-queue': (facts) => [...findPauses(facts), ...findRestrictedKeys(facts)],
};

const severities: readonly HealthProblemSeverity[] = ['critical', 'warning', 'info'];

/** Finds all problems, sorted by severity and then by kind. Problems of one kind stay in their check's order. */
export const findProblems = (facts: ProblemFacts): HealthProblem[] => {
  const found = healthProblemKind.options.flatMap((kind) => checks[kind](facts));
  return severities.flatMap((severity) => found.filter((problem) => problem.severity === severity));
};
