/** Finds queues that have workers, but whose tasks start late. */
import { counted, formatCount, type HealthProblem } from '@spool/contracts';
import { longWaitMs } from '@spool/thread-engine';
import { minuteMs } from '../../shared/time.js';
import type { QueueFacts } from '../../store/monitoring/problem-facts.js';
import { flowMs } from '../../store/monitoring/queue-flows.js';
import { isCrowded, lateMs } from '../../store/monitoring/stalled-threads.js';
import { type Backlog, backlogsOf, largestKeyOf } from './backlogs.js';
import { type Check, criticalWaitMs, isFlowing, ofQueue, sinceOf } from './check-parts.js';
import { inWords, typesText } from './problem-words.js';
import { hasNoWorkers } from './queue-problems.js';

/** In a queue that falls behind, enqueued tasks outnumber finished tasks by both this number and this fraction. */
const leastSurplus = 10;
const leastSurplusPart = 0.1;

/** How many minutes a queue's enqueued and finished counts cover. A new queue's counts cover less than `flowMs`. */
const minutesOf = ({ ageMs }: QueueFacts): number => Math.max(1, Math.min(flowMs, ageMs) / minuteMs);

/** The time per finished task while a queue is catching up, and otherwise null. */
const catchUpPaceMsOf = ({ flow: { present } }: QueueFacts): number | null =>
  present !== undefined && present.finished - present.enqueued >= leastSurplus
    ? present.spanMs / present.finished
    : null;

/** How long the backlog would take to clear at the recent rate. Infinity if no task has ended recently. */
const drainMsOf = ({ queue, count }: Backlog): number =>
  count * (catchUpPaceMsOf(queue) ?? (minutesOf(queue) * minuteMs) / queue.flow.finished);

/**
 * Whether the tasks of a backlog did their waiting behind another queue. A task does not record when its thread let it
 * go. The sign is a short backlog, while tasks of the same age are still blocked elsewhere.
 */
const hasWaitedElsewhere = (backlog: Backlog): boolean =>
  drainMsOf(backlog) < lateMs &&
  backlog.waitsElsewhereMs.some((ms) => Math.abs(ms - backlog.waitMs) < lateMs);

const isLate = (backlog: Backlog): boolean =>
  backlog.count > 0 &&
  backlog.waitMs >= lateMs &&
  isFlowing(backlog.queue) &&
  !hasNoWorkers(backlog.queue) &&
  !hasWaitedElsewhere(backlog);

/** Whether a queue is falling behind. A burst does not count if it will be cleared before any task has waited long. */
const fallsBehind = (backlog: Backlog): boolean => {
  const { enqueued, finished } = backlog.queue.flow;
  return (
    isLate(backlog) &&
    backlog.count >= leastSurplus &&
    backlog.waitMs + drainMsOf(backlog) > longWaitMs &&
    enqueued - finished >= Math.max(leastSurplus, enqueued * leastSurplusPart) &&
    catchUpPaceMsOf(backlog.queue) === null
  );
};

const numbersOf = (backlog: Backlog): Record<string, number> => {
  const { queue, count, waitMs } = backlog;
  return {
    backlog: count,
    waitMs,
    oldestReadyAgeMs: queue.oldestReadyAgeMs,
    ...(queue.waitP95Ms === undefined ? {} : { waitP95Ms: queue.waitP95Ms }),
    enqueuedPerMinute: queue.flow.enqueued / minutesOf(queue),
    finishedPerMinute: queue.flow.finished / minutesOf(queue),
    ...(queue.flow.finished === 0 ? {} : { drainMs: Math.round(drainMsOf(backlog)) }),
  };
};

const drainText = (backlog: Backlog): string => {
  const { queue, count } = backlog;
  const { isAtLeast = false, isEstimate = false } = backlog.accuracy;
  const waiting = `${isAtLeast ? 'At least ' : ''}${isEstimate ? 'An estimated ' : ''}${counted(count, 'task waits', 'tasks wait')}`;
  // At no rate does a backlog end while some of its tasks have no worker.
  if (queue.unhandledTasks > 0) return `${waiting}, and no worker requests ${typesText(queue)}.`;
  return queue.flow.finished === 0
    ? `${waiting}, and no task has ended recently.`
    : `${waiting}. At this rate, the backlog takes ${isAtLeast ? 'at least ' : ''}${inWords(drainMsOf(backlog))}.`;
};

/** Completes a problem with the size of its backlog, and with the key that has most of it. */
const ofBacklog = (
  backlog: Backlog,
  given: Pick<HealthProblem, 'kind' | 'since' | 'message'>,
): HealthProblem => {
  const { queue, count, waitMs, accuracy } = backlog;
  const problem = ofQueue(queue, {
    ...given,
    severity: waitMs >= criticalWaitMs ? 'critical' : 'warning',
    message: `${given.message} ${drainText(backlog)}`,
    numbers: numbersOf(backlog),
    ...accuracy,
  });
  const key = largestKeyOf(backlog);
  if (key === null) return problem;
  // The keys are counted a moment after the backlog, which may have grown since.
  const keyBacklog = Math.min(count, key.count);
  const among =
    queue.readyKeys?.isWhole === true && !isCrowded(queue)
      ? 'the tasks'
      : `the ${formatCount(key.checked)} that Spool checked`;
  return {
    ...problem,
    message: `${problem.message} Key ${key.limitKey} has ${formatCount(keyBacklog)} of ${among}.`,
    numbers: { ...problem.numbers, keyBacklog },
    limitKey: key.limitKey,
  };
};

export const findFallingBehind: Check = (facts) =>
  backlogsOf(facts)
    .filter(fallsBehind)
    .map((backlog) => {
      const { queue, waitMs } = backlog;
      return ofBacklog(backlog, {
        kind: 'falling-behind',
        since: sinceOf(queue, facts.nowMs, Math.max(waitMs, flowMs)),
        message:
          `${queue.name} is falling behind: ${formatCount(queue.flow.enqueued)} tasks were enqueued and ` +
          `${formatCount(queue.flow.finished)} ended in ${counted(Math.round(minutesOf(queue)), 'minute')}.`,
      });
    });

export const findLongWaits: Check = (facts) =>
  backlogsOf(facts)
    .filter((backlog) => isLate(backlog) && backlog.waitMs > longWaitMs && !fallsBehind(backlog))
    .map((backlog) => {
      const { queue, waitMs } = backlog;
      const oldest = waitMs > queue.oldestReadyAgeMs ? 'a task in a busy thread' : 'the oldest ready task';
      return ofBacklog(backlog, {
        kind: 'long-wait',
        since: sinceOf(queue, facts.nowMs, waitMs),
        message: `Tasks of ${queue.name} are waiting a long time: ${oldest} has waited for ${inWords(waitMs)}.`,
      });
    });

export const findLockedLimits: Check = (facts) =>
  backlogsOf(facts).flatMap((backlog) => {
    const { queue, accuracy } = backlog;
    if (queue.limitsLockedMs === undefined) return [];
    return ofQueue(queue, {
      kind: 'long-wait',
      severity: 'warning',
      since: sinceOf(queue, facts.nowMs, queue.limitsLockedMs),
      message:
        `${queue.name} hands out no task, because one transaction has kept its limits locked for at least ` +
        `${inWords(queue.limitsLockedMs)}. A replica is probably frozen or cut off from the database.`,
      numbers: { lockedMs: queue.limitsLockedMs, ...numbersOf(backlog) },
      ...accuracy,
    });
  });
