/** Detects a queue whose attempts are failing, long before its tasks die. */
import { counted, formatCount, type HealthProblem } from '@spool/contracts';
import { type QuotedError, type Streak, streakOf } from '../../shared/attempt-summary.js';
import { errorKeyOf } from '../../shared/error-fingerprint.js';
import { isoTime, minuteMs, secondMs } from '../../shared/time.js';
import type { FailingTask, FailingWork } from '../../store/monitoring/failing-tasks.js';
import type { ProblemFacts, QueueFacts } from '../../store/monitoring/problem-facts.js';
import { noFlow } from '../../store/monitoring/queue-flows.js';
import { type Check, errorSince, hasRecovered, lastFailureMsOf, ofQueue, sumOf } from './check-parts.js';
import { headlineMembers, inWords, quoteText } from './problem-words.js';

export const leastFailures = 5;
/** Failures are a problem only after this time, because retries get over a shorter outage by themselves. */
export const leastOutageMs = 30 * secondMs;
/**
 * How long a single task must keep failing before it is reported, since it may just be one bad task. It can be reported
 * sooner if other tasks may be waiting behind it in a thread.
 */
const loneTaskMs = 5 * minuteMs;
/**
 * The failure rate from which "most attempts fail" is reported. It is above 50%, because a healthy queue reaches 50% if
 * every task succeeds on its second attempt.
 */
const mostPart = 0.6;
const leastAttempts = 10;

interface Verdict {
  readonly severity: HealthProblem['severity'];
  readonly count: number;
  readonly sinceMs: number;
  readonly text: string;
  readonly task: FailingTask;
  /** When the attempts that `count` counts began. Absent if they are those of `task` alone. */
  readonly countedSinceMs?: number;
}

type Rule = (queue: QueueFacts, work: FailingWork, nowMs: number) => Verdict | null;

const hasFailedSince = ({ lastAtMs }: FailingTask, { lastCompletedAtMs }: FailingWork): boolean =>
  lastAtMs > (lastCompletedAtMs ?? -Infinity);

/**
 * Counts the failed attempts since the queue last completed a task. It uses the larger of two counts, one from the
 * queue's summary of recent attempts and one from the failing tasks themselves. The summary can be incomplete, because
 * a killed replica may not have updated it.
 */
const longestStreakOf = (queue: QueueFacts, work: FailingWork, tasks: readonly FailingTask[]): Streak => {
  const recorded = streakOf(queue.attempts.failures, work.lastCompletedAtMs);
  const ofTasks = tasks.map(({ failures, firstAtMs, lastAtMs }) =>
    firstAtMs > (work.lastCompletedAtMs ?? -Infinity)
      ? { count: failures, sinceMs: firstAtMs }
      : { count: 1, sinceMs: lastAtMs },
  );
  return {
    count: Math.max(
      recorded?.count ?? 0,
      sumOf(ofTasks, ({ count }) => count),
    ),
    sinceMs: Math.min(recorded?.sinceMs ?? Infinity, ...ofTasks.map(({ sinceMs }) => sinceMs)),
  };
};

const everyAttemptFails: Rule = (queue, work, nowMs) => {
  const tasks = work.tasks.filter((task) => hasFailedSince(task, work));
  const [task] = tasks;
  if (task === undefined) return null;
  const { count, sinceMs } = longestStreakOf(queue, work, tasks);
  if (count < leastFailures || nowMs - sinceMs < leastOutageMs) return null;
  const recorded = queue.attempts.failures?.latest ?? [];
  const isOfSeveral =
    tasks.length > 1 || recorded.some(({ taskId, atMs }) => atMs >= sinceMs && taskId !== task.id);
  if (!isOfSeveral && queue.tasks.waiting === 0) return null;
  const text =
    `${counted(count, 'attempt')} of ${queue.name} failed in ${inWords(nowMs - sinceMs)}, ` +
    'and no task has completed since.';
  return {
    severity: isOfSeveral ? 'critical' : 'warning',
    count,
    sinceMs,
    text,
    task,
    countedSinceMs: sinceMs,
  };
};

/** Whether the failures of a queue have stopped, or are at most half of its present attempts. */
const succeedsAgain = (queue: QueueFacts, { lastAtMs }: FailingTask, nowMs: number): boolean => {
  const { failed, finished, died } = queue.flow.present ?? noFlow;
  return (
    finished - died >= Math.max(leastAttempts, failed) ||
    hasRecovered(queue, Math.max(lastAtMs, lastFailureMsOf(queue) ?? 0), nowMs)
  );
};

/** Finds a queue in which most attempts fail. For a busy queue only the last two minutes count. */
const mostAttemptsFail: Rule = (queue, { tasks, periods }, nowMs) => {
  const period = periods.find(({ failed, completed }) => failed + completed >= leastAttempts);
  const [task] = tasks;
  if (period === undefined || task === undefined || tasks.length < 2) return null;
  const { failed, completed, firstFailureAtMs, lastFailureAtMs } = period;
  const sinceMs = Math.min(firstFailureAtMs, ...tasks.map(({ firstAtMs }) => firstAtMs));
  const isLasting =
    lastFailureAtMs - firstFailureAtMs >= leastOutageMs ||
    tasks.some(({ firstAtMs }) => nowMs - firstAtMs >= leastOutageMs);
  if (failed < (failed + completed) * mostPart || !isLasting || succeedsAgain(queue, task, nowMs))
    return null;
  const text = `Most attempts of ${queue.name} fail: ${formatCount(failed)} of the last ${formatCount(failed + completed)}.`;
  return { severity: 'warning', count: failed, sinceMs, text, task, countedSinceMs: firstFailureAtMs };
};

/**
 * Finds a task that has been failing for a long time. A task that failed once and has a long backoff is not reported if
 * other tasks have completed since.
 */
const taskKeepsFailing: Rule = (queue, work, nowMs) => {
  const [task, ...others] = work.tasks
    .filter((one) => nowMs - one.firstAtMs >= loneTaskMs && (one.failures > 1 || hasFailedSince(one, work)))
    .sort((left, right) => left.firstAtMs - right.firstAtMs);
  if (task === undefined) return null;
  const text =
    `Task ${task.id} of ${queue.name} first failed ${inWords(nowMs - task.firstAtMs)} ago, and has not completed ` +
    `after ${counted(task.failures, 'attempt')}.${others.length > 0 ? ' Other tasks have failed too.' : ''}`;
  return { severity: 'warning', count: task.failures, sinceMs: task.firstAtMs, text, task };
};

/** Whether all or most of a queue's attempts are failing. A single failing task is not an outage. */
export const hasOutage = (queue: QueueFacts, { failing, nowMs }: ProblemFacts): boolean => {
  const work = failing.get(queue.id);
  if (work === undefined) return false;
  return (
    everyAttemptFails(queue, work, nowMs)?.severity === 'critical' ||
    mostAttemptsFail(queue, work, nowMs) !== null
  );
};

/** The error of most of the attempts that a verdict counts, and a task that has it. A live task is preferred. */
const quoteOf = (
  queue: QueueFacts,
  { tasks, errors }: FailingWork,
  { task, countedSinceMs }: Verdict,
): { readonly error: QuotedError | undefined; readonly taskId: string } => {
  const error = countedSinceMs === undefined ? undefined : errorSince(queue, countedSinceMs);
  if (error === undefined) return { error: errors.get(task.id), taskId: task.id };
  const key = errorKeyOf(error);
  const live = tasks.find(({ id }) => {
    const own = errors.get(id);
    return id === error.taskId || (own !== undefined && errorKeyOf(own) === key);
  });
  return { error, taskId: live?.id ?? error.taskId };
};

/**
 * Finds failing attempts by looking at the tasks that are still in the queue. The problem therefore persists through
 * any backoff, and clears when those tasks are gone.
 */
export const findFailingAttempts: Check = ({ queues, failing, nowMs }) =>
  queues.flatMap((queue) => {
    const work = failing.get(queue.id);
    if (work === undefined) return [];
    const verdict =
      everyAttemptFails(queue, work, nowMs) ??
      mostAttemptsFail(queue, work, nowMs) ??
      taskKeepsFailing(queue, work, nowMs);
    if (verdict === null) return [];
    const { severity, count, sinceMs, text } = verdict;
    const { error, taskId } = quoteOf(queue, work, verdict);
    const problem = ofQueue(queue, {
      kind: 'failing-attempts',
      severity,
      since: isoTime(sinceMs),
      message: `${text}${quoteText(error)}`,
      ...headlineMembers(error),
      numbers: { failedAttempts: count, failingForMs: Math.max(0, nowMs - sinceMs) },
    });
    return { ...problem, taskId };
  });
