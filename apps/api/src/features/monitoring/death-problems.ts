/** Finds problems related to dead tasks. */
import { counted, formatCount, type HealthProblem } from '@spool/contracts';
import { dyingMs, namedError, type QuotedError, streakOf } from '../../shared/attempt-summary.js';
import { failuresSince } from '../../shared/error-counts.js';
import { hourMs, isoTime, minuteMs } from '../../shared/time.js';
import { flowMs } from '../../store/monitoring/queue-flows.js';
import type { ErrorFacts, QueueFacts } from '../../store/monitoring/problem-facts.js';
import { type Check, errorSince, hasRecovered, ofQueue, sumOf } from './check-parts.js';
import { leastFailures, leastOutageMs } from './failing-attempts.js';
import { errorText, headlineMembers, inWords, keysText, quoteText } from './problem-words.js';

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

/** What a `dead-tasks` problem counts, and the error of most of that. */
interface Deaths extends Pick<HealthProblem, 'severity' | 'numbers'> {
  readonly text: string;
  readonly error: QuotedError | null;
}

/** Upgrades a `dead-tasks` problem to critical if the queue completes no tasks, or nearly none. */
const asOutage = (queue: QueueFacts, error: QuotedError | null, nowMs: number): Deaths | null => {
  const { name, flow, attempts, newestDeadAtMs, deadToLookAt } = queue;
  const diedAtMs = Math.max(newestDeadAtMs ?? 0, attempts.failures?.unkeptDeath?.atMs ?? 0);
  if (hasRecovered(queue, diedAtMs, nowMs)) return null;
  const completed = flow.finished - flow.died;
  const numbers = { deadTasks: deadToLookAt, recentDeaths: flow.died, recentCompletions: completed };
  if (flow.died >= Math.max(leastOutageDeaths, flow.finished * outageDeathPart))
    return {
      severity: 'critical',
      text:
        `${counted(flow.died, 'task')} of ${name} died in the last ten minutes, and ` +
        `${completed === 0 ? 'none' : `only ${formatCount(completed)}`} completed.`,
      error: queue.recentDeathError ?? error,
      numbers,
    };
  const failedAttempts = unendedFailuresOf(queue, diedAtMs);
  if (failedAttempts === 0) return null;
  const streak = streakOf(attempts.failures, attempts.lastCompletedAtMs);
  return {
    severity: 'critical',
    text:
      `The last ${counted(failedAttempts, 'attempt')} of ${name} failed. A task died ` +
      `${inWords(Math.max(0, nowMs - diedAtMs))} ago, and none has completed since.`,
    error: errorSince(queue, streak?.sinceMs ?? diedAtMs) ?? error,
    numbers: { ...numbers, failedAttempts },
  };
};

/** The error of most recent deaths that the DLQ does not keep. If no tally has any, it is that of the last one. */
const unkeptErrorOf = ({ attempts: { failures } }: QueueFacts, nowMs: number): QuotedError | null => {
  const [most, ...others] = (failures?.errors ?? [])
    .map((error) => ({
      error,
      deaths: (failuresSince(error, nowMs - flowMs) * (error.unkeptDeaths ?? 0)) / error.count,
    }))
    .filter(({ deaths }) => deaths > 0)
    .sort((left, right) => right.deaths - left.deaths);
  if (most !== undefined) return { ...most.error, isOneOfSeveral: others.length > 0 };
  const death = failures?.unkeptDeath ?? null;
  if (death === null) return null;
  // The stored death has no headline, but the tally of its error has one while the death is its latest failure.
  return failures?.errors.find(({ taskId, atMs }) => taskId === death.taskId && atMs === death.atMs) ?? death;
};

const ofDeaths = (queue: QueueFacts, sinceMs: number, { text, error, ...rest }: Deaths): HealthProblem =>
  ofQueue(queue, {
    kind: 'dead-tasks',
    since: isoTime(sinceMs),
    message: `${text}${quoteText(error)}`,
    ...headlineMembers(error),
    ...rest,
  });

export const findDeadTasks: Check = ({ queues, nowMs }) =>
  queues.flatMap((queue) => {
    const { deadToLookAt, oldestDeadAtMs } = queue;
    if (deadToLookAt === 0) return [];
    // With a short retention, a dead task may be deleted after it was counted but before its error is read.
    const error = queue.deadError ?? unkeptErrorOf(queue, nowMs);
    const deaths = asOutage(queue, error, nowMs) ?? {
      severity: 'warning',
      text: `${queue.name} has ${counted(deadToLookAt, 'dead task')} whose error nobody has resolved.`,
      error,
      numbers: { deadTasks: deadToLookAt },
    };
    return { ...ofDeaths(queue, oldestDeadAtMs ?? nowMs, deaths), deadTaskId: queue.loneDeadId };
  });

/**
 * Finds recent deaths in queues that forward their dead tasks or do not keep them. If the queue also has unresolved
 * dead tasks, `findDeadTasks` reports the problem instead.
 */
export const findUnkeptDeaths: Check = ({ queues, nowMs }) =>
  queues.flatMap((queue) => {
    const death = queue.attempts.failures?.unkeptDeath ?? null;
    if (death === null || nowMs - death.atMs >= dyingMs || queue.deadToLookAt > 0) return [];
    const recentDeaths = Math.max(1, queue.flow.died);
    const error = unkeptErrorOf(queue, nowMs);
    const deaths = asOutage(queue, error, nowMs) ?? {
      severity: 'warning',
      text:
        `${counted(recentDeaths, 'task')} of ${queue.name} died in the last ten minutes. The queue forwards its ` +
        'dead tasks or does not keep them.',
      error,
      numbers: { deadTasks: 0, recentDeaths },
    };
    return ofDeaths(queue, death.atMs, deaths);
  });

const errorOf = ({ group: { errorType: type, message }, cause }: ErrorFacts): QuotedError => ({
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
 * The error text to append to a problem's message. It has only the keys if the error has no type, because the message
 * then already uses the text as the error's name.
 */
const textOf = (facts: ErrorFacts): string =>
  errorOf(facts).type === null ? keysText(errorOf(facts)) : quoteText(errorOf(facts));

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
