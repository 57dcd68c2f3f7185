/** Finds problems related to dead tasks. */
import { counted, formatCount, type HealthProblem } from '@spool/contracts';
import {
  type AttemptMark,
  dyingMs,
  type ListedError,
  namedError,
  streakOf,
} from '../../shared/attempt-summary.js';
import { hourMs, isoTime, minuteMs } from '../../shared/time.js';
import type { ErrorFacts, QueueFacts } from '../../store/monitoring/problem-facts.js';
import { type Check, hasRecovered, ofQueue, sumOf } from './check-parts.js';
import { leastFailures, leastOutageMs } from './failing-attempts.js';
import { errorText, headlineMembers, inWords, lastErrorText } from './problem-words.js';

/** An error that has not occurred for this long has stopped, even if no task has completed since. */
const stoppedErrorMs = 10 * minuteMs;
const recentHours = 2;
const minRisingDeaths = 3;
const risingFactor = 2;

const leastOutageDeaths = 5;
const outageDeathPart = 0.9;

/**
 * Counts the failed attempts of an outage that has run out of tasks, or returns 0. Only a completion ends an outage.
 * This rule takes over when `failing-attempts` has no live task left, or when the deaths leave the ten minutes of `flow`.
 */
const unendedFailuresOf = ({ attempts, flow, deadToLookAt }: QueueFacts, diedAtMs: number): number => {
  const streak = streakOf(attempts.failures, attempts.lastCompletedAtMs);
  if (streak === null || streak.count < leastFailures || diedAtMs < streak.sinceMs) return 0;
  const marks = attempts.failures?.latest.filter(({ atMs }) => atMs >= streak.sinceMs) ?? [];
  const tasks = new Set(marks.map(({ taskId }) => taskId)).size;
  const hasLasted = tasks > 1 && diedAtMs - streak.sinceMs >= leastOutageMs;
  const hasOnlyDeaths = Math.min(tasks, deadToLookAt) >= leastOutageDeaths && flow.finished === flow.died;
  return hasLasted || hasOnlyDeaths ? streak.count : 0;
};

/** Upgrades a `dead-tasks` problem to critical if the queue completes no tasks, or nearly none. */
const asOutage = (
  queue: QueueFacts,
  error: Pick<ListedError, 'type' | 'message'> | null | undefined,
  nowMs: number,
): Partial<Pick<HealthProblem, 'severity' | 'message' | 'numbers'>> => {
  const { name, flow, attempts, newestDeadAtMs, deadToLookAt } = queue;
  const diedAtMs = Math.max(newestDeadAtMs ?? 0, attempts.failures?.unkeptDeath?.atMs ?? 0);
  if (hasRecovered(queue, diedAtMs, nowMs)) return {};
  const completed = flow.finished - flow.died;
  const numbers = { deadTasks: deadToLookAt, recentDeaths: flow.died, recentCompletions: completed };
  if (flow.died >= Math.max(leastOutageDeaths, flow.finished * outageDeathPart))
    return {
      severity: 'critical',
      message:
        `${counted(flow.died, 'task')} of ${name} died in the last ten minutes, and ` +
        `${completed === 0 ? 'none' : `only ${formatCount(completed)}`} completed.${lastErrorText(error)}`,
      numbers,
    };
  const failedAttempts = unendedFailuresOf(queue, diedAtMs);
  if (failedAttempts === 0) return {};
  return {
    severity: 'critical',
    message:
      `The last ${counted(failedAttempts, 'attempt')} of ${name} failed. A task died ` +
      `${inWords(Math.max(0, nowMs - diedAtMs))} ago, and none has completed since.${lastErrorText(error)}`,
    numbers: { ...numbers, failedAttempts },
  };
};

/** The stored death has no headline, but the tally of its error has one while the death is its latest failure. */
const unkeptDeathOf = ({ attempts: { failures } }: QueueFacts): (AttemptMark & ListedError) | null => {
  const death = failures?.unkeptDeath ?? null;
  if (death === null) return null;
  const tally = failures?.errors.find(({ taskId, atMs }) => taskId === death.taskId && atMs === death.atMs);
  return { ...death, headline: tally?.headline, sharedText: tally?.sharedText };
};

export const findDeadTasks: Check = ({ queues, nowMs }) =>
  queues.flatMap((queue) => {
    const { deadToLookAt, oldestDeadAtMs } = queue;
    if (deadToLookAt === 0) return [];
    // With a short retention, a dead task may be deleted after it was counted but before its error is read.
    const error = queue.newestDeadError ?? unkeptDeathOf(queue);
    return ofQueue(queue, {
      kind: 'dead-tasks',
      severity: 'warning',
      since: isoTime(oldestDeadAtMs ?? nowMs),
      message: `${queue.name} has ${counted(deadToLookAt, 'dead task')} whose error nobody has resolved.${lastErrorText(error)}`,
      ...headlineMembers(error),
      numbers: { deadTasks: deadToLookAt },
      ...asOutage(queue, error, nowMs),
    });
  });

/**
 * Finds recent deaths in queues that forward their dead tasks or do not keep them. If the queue also has unresolved
 * dead tasks, `findDeadTasks` reports the problem instead.
 */
export const findUnkeptDeaths: Check = ({ queues, nowMs }) =>
  queues.flatMap((queue) => {
    const death = unkeptDeathOf(queue);
    if (death === null || nowMs - death.atMs >= dyingMs || queue.deadToLookAt > 0) return [];
    const recentDeaths = Math.max(1, queue.flow.died);
    return ofQueue(queue, {
      kind: 'dead-tasks',
      severity: 'warning',
      since: isoTime(death.atMs),
      message:
        `${counted(recentDeaths, 'task')} of ${queue.name} died in the last ten minutes. The queue forwards its ` +
        `dead tasks or does not keep them.${lastErrorText(death)}`,
      ...headlineMembers(death),
      numbers: { deadTasks: 0, recentDeaths },
      ...asOutage(queue, death, nowMs),
    });
  });

const errorOf = ({ group: { errorType: type, message }, cause }: ErrorFacts): ListedError => ({
  ...cause,
  ...namedError({ type, message, ...cause }),
});

const ofGroup = (
  facts: ErrorFacts,
  given: Omit<HealthProblem, 'queue' | 'subject' | 'taskId'>,
): HealthProblem => ({
  ...given,
  ...headlineMembers(errorOf(facts)),
  queue: facts.group.queue,
  subject: { type: 'dead-task-group', id: facts.group.group, scope: null },
  taskId: facts.group.sampleTaskId,
});

const nameOf = (facts: ErrorFacts): string => errorOf(facts).type ?? errorText(errorOf(facts));

/**
 * The error text to append to a problem's message. Empty if the error has no type, because the message then already
 * uses the text as the error's name.
 */
const textOf = (facts: ErrorFacts): string =>
  errorOf(facts).type === null ? '' : lastErrorText(errorOf(facts));

const isResolved = ({ group: { resolvedAtMs, lastSeenAtMs } }: ErrorFacts): boolean =>
  resolvedAtMs !== null && lastSeenAtMs <= resolvedAtMs;

/**
 * An error is rising if it still occurs, and it killed more than twice the usual number of tasks in the last two hours.
 */
export const findRisingErrors: Check = ({ errors, queues, nowMs }) =>
  errors.flatMap((error) => {
    const { group, deathsPerHour } = error;
    const recent = sumOf(deathsPerHour.slice(-recentHours), Number);
    const before = deathsPerHour.slice(0, -recentHours);
    const usual = (sumOf(before, Number) / Math.max(1, before.length)) * recentHours;
    const isRising = recent >= minRisingDeaths && recent > usual * risingFactor;
    if (!isRising || isResolved(error) || nowMs - group.lastSeenAtMs > stoppedErrorMs) return [];
    if (queues.some((queue) => queue.id === group.queueId && hasRecovered(queue, group.lastSeenAtMs, nowMs)))
      return [];
    return ofGroup(error, {
      kind: 'rising-error',
      severity: 'critical',
      since: isoTime(Math.max(group.firstSeenAtMs, nowMs - recentHours * hourMs)),
      message:
        `${nameOf(error)} is rising in ${group.queue}: ${counted(recent, 'task')} died of it in the last ` +
        `${recentHours} hours, the latest ${inWords(Math.max(0, nowMs - group.lastSeenAtMs))} ago.${textOf(error)}`,
      numbers: { recentDeaths: recent, usualDeaths: usual, deadTasks: group.count },
    });
  });

export const findRegressedErrors: Check = ({ errors }) =>
  errors.flatMap((error) => {
    const { group } = error;
    if (group.resolvedAtMs === null || isResolved(error)) return [];
    return ofGroup(error, {
      kind: 'regressed-error',
      severity: 'warning',
      since: isoTime(group.lastSeenAtMs),
      message: `${nameOf(error)} recurred in ${group.queue} after it was resolved.${textOf(error)}`,
      numbers: { deadTasks: group.count },
    });
  });
