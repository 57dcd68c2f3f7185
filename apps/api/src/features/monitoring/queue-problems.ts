/** Finds queues whose ready tasks do not start, or start late. */
import type { HealthProblemSeverity } from '@spool/contracts';
import { longPauseMs, longWaitMs, noWorkersAfterMs } from '@spool/thread-engine';
import { isoTime, minuteMs } from '../../shared/time.js';
import type { QueueFacts } from '../../store/monitoring/problem-facts.js';
import { lowerBoundOf } from '../../store/monitoring/queue-stats.js';
import { type Check, criticalWaitMs, isFlowing, ofQueue, sinceOf } from './check-parts.js';
import { counted, formatCount, inWords, lastErrorText } from './problem-words.js';

/**
 * The thresholds for `falling-behind`. Within `flowMinutes`, enqueued tasks must outnumber finished tasks by both
 * `leastSurplus` and the fraction `leastSurplusPart`. Tasks must also have waited for `leastBacklogWaitMs`.
 */
const flowMinutes = 10;
const leastSurplus = 10;
const leastSurplusPart = 0.1;
const leastBacklogWaitMs = minuteMs;

const isWaited = ({ pausedSinceMs, tasks, oldestReadyAgeMs }: QueueFacts): boolean =>
  pausedSinceMs === null && tasks.ready > 0 && oldestReadyAgeMs > noWorkersAfterMs;

/**
 * The number of tasks in a queue's backlog. Ready tasks always count. Tasks that wait in their threads may be scheduled
 * for much later, so they count only if the recently dequeued tasks had to wait long.
 */
const backlogOf = ({ tasks, flow }: QueueFacts): number =>
  tasks.ready + ((flow.waitP95Ms ?? 0) >= leastBacklogWaitMs ? tasks.waiting : 0);

/**
 * Whether ready tasks are waiting and the queue shows no sign of a worker. A task in progress counts as such a sign,
 * because a worker that is busy with a long task does not dequeue.
 */
const hasNoWorkers = (queue: QueueFacts): boolean =>
  isWaited(queue) && queue.workers === 0 && queue.tasks.in_progress === 0;

export const findNoWorkers: Check = ({ queues, nowMs }) =>
  queues
    .filter((queue) => hasNoWorkers(queue) && queue.pushRefusal === undefined)
    .map((queue) =>
      ofQueue(queue, {
        kind: 'no-workers',
        severity: 'critical',
        since: sinceOf(queue, nowMs, queue.oldestReadyAgeMs),
        message:
          `${queue.name} has ${counted(queue.tasks.ready, 'ready task')} and no worker: the oldest has been ` +
          `ready for ${inWords(queue.oldestReadyAgeMs)}.`,
        numbers: { ready: queue.tasks.ready, oldestReadyAgeMs: queue.oldestReadyAgeMs },
      }),
    );

export const findRefusedPushes: Check = ({ queues }) =>
  queues.flatMap((queue) =>
    queue.pushRefusal === undefined
      ? []
      : ofQueue(queue, {
          kind: 'refused-push',
          severity: 'critical',
          since: isoTime(queue.pushRefusal.sinceMs),
          message: `${queue.name} cannot push its tasks. ${queue.pushRefusal.reason}`,
          numbers: { ready: queue.tasks.ready },
        }),
  );

export const findUnhandledTypes: Check = ({ queues, nowMs }) =>
  queues
    .filter((queue) => isWaited(queue) && queue.unhandledTasks > 0)
    .map((queue) =>
      ofQueue(queue, {
        kind: 'no-workers',
        severity: 'warning',
        since: sinceOf(queue, nowMs, queue.oldestReadyAgeMs),
        message: `${queue.name} has ${counted(queue.unhandledTasks, 'ready task')} whose type no worker requests.`,
        numbers: { unhandledTasks: queue.unhandledTasks },
      }),
    );

const surplusOf = ({ flow }: QueueFacts): number => flow.enqueued - flow.finished;

/** The age of the oldest ready task, or the 95th percentile of recent waits if that is longer. */
const waitOf = (queue: QueueFacts): number => Math.max(queue.oldestReadyAgeMs, queue.flow.waitP95Ms ?? 0);

const waitSeverity = (queue: QueueFacts): HealthProblemSeverity =>
  waitOf(queue) >= criticalWaitMs ? 'critical' : 'warning';

/** How long the backlog would take to clear at the recent rate. Infinity if no task has ended recently. */
const drainMsOf = (queue: QueueFacts): number =>
  (backlogOf(queue) * minutesOf(queue) * minuteMs) / queue.flow.finished;

/** Whether a queue is falling behind. A burst does not count if it will be cleared before any task has waited long. */
const fallsBehind = (queue: QueueFacts): boolean =>
  waitOf(queue) + drainMsOf(queue) > longWaitMs &&
  isFlowing(queue) &&
  !hasNoWorkers(queue) &&
  surplusOf(queue) >= Math.max(leastSurplus, queue.flow.enqueued * leastSurplusPart) &&
  backlogOf(queue) >= leastSurplus &&
  waitOf(queue) >= leastBacklogWaitMs;

/** How many minutes a queue's enqueued and finished counts cover. This is less than `flowMinutes` for a new queue. */
const minutesOf = ({ ageMs }: QueueFacts): number => Math.min(flowMinutes, Math.max(1, ageMs / minuteMs));

const waitNumbers = (queue: QueueFacts): Record<string, number> => ({
  backlog: backlogOf(queue),
  oldestReadyAgeMs: queue.oldestReadyAgeMs,
  ...(queue.flow.waitP95Ms === null ? {} : { waitP95Ms: queue.flow.waitP95Ms }),
  enqueuedPerMinute: queue.flow.enqueued / minutesOf(queue),
  finishedPerMinute: queue.flow.finished / minutesOf(queue),
  ...(queue.flow.finished === 0 ? {} : { drainMs: Math.round(drainMsOf(queue)) }),
});

const drainText = (queue: QueueFacts): string => {
  const { drainMs } = waitNumbers(queue);
  const backlog = counted(backlogOf(queue), 'task waits', 'tasks wait');
  return drainMs === undefined
    ? `${backlog}, and no task has ended recently.`
    : `${backlog}. At this rate, the backlog takes ${inWords(drainMs)}.`;
};

export const findFallingBehind: Check = ({ queues, nowMs }) =>
  queues.filter(fallsBehind).map((queue) =>
    ofQueue(queue, {
      kind: 'falling-behind',
      severity: waitSeverity(queue),
      since: sinceOf(queue, nowMs, Math.max(queue.oldestReadyAgeMs, flowMinutes * minuteMs)),
      message:
        `${queue.name} is falling behind: ${formatCount(queue.flow.enqueued)} tasks were enqueued and ${formatCount(queue.flow.finished)} ended ` +
        `in ${counted(Math.round(minutesOf(queue)), 'minute', 'minutes')}. ${drainText(queue)}`,
      numbers: waitNumbers(queue),
    }),
  );

const waitsLong = (queue: QueueFacts): boolean =>
  isFlowing(queue) &&
  !hasNoWorkers(queue) &&
  !fallsBehind(queue) &&
  backlogOf(queue) > 0 &&
  waitOf(queue) > longWaitMs;

const waitText = ({ oldestReadyAgeMs, flow }: QueueFacts): string =>
  oldestReadyAgeMs > longWaitMs
    ? `the oldest ready task has waited for ${inWords(oldestReadyAgeMs)}`
    : `one task in twenty waited for more than ${inWords(lowerBoundOf(flow.waitP95Ms ?? 0))}`;

export const findLongWaits: Check = ({ queues, nowMs }) =>
  queues.filter(waitsLong).map((queue) =>
    ofQueue(queue, {
      kind: 'long-wait',
      severity: waitSeverity(queue),
      since: sinceOf(queue, nowMs, waitOf(queue)),
      message: `Tasks of ${queue.name} are waiting a long time: ${waitText(queue)}. ${drainText(queue)}`,
      numbers: waitNumbers(queue),
    }),
  );

export const findLockedLimits: Check = ({ queues, nowMs }) =>
  queues.flatMap((queue) =>
    queue.limitsLockedMs === undefined
      ? []
      : ofQueue(queue, {
          kind: 'long-wait',
          severity: 'warning',
          since: sinceOf(queue, nowMs, queue.limitsLockedMs),
          message:
            `${queue.name} hands out no task, because one transaction has kept its limits locked for at least ` +
            `${inWords(queue.limitsLockedMs)}. A replica is probably frozen or cut off from the database.`,
          numbers: { lockedMs: queue.limitsLockedMs, ...waitNumbers(queue) },
        }),
  );

/**
 * Finds tasks that wait because they are suspected of crashing workers (R33). The problem reuses the kind `long-wait`,
 * because programs written for earlier releases would not know a new kind.
 */
export const findWaitingSuspects: Check = ({ queues, waitingSuspects, nowMs }) =>
  queues.filter(isFlowing).flatMap((queue) => {
    const waiting = waitingSuspects.get(queue.id) ?? [];
    if (waiting[0] === undefined) return [];
    const waitedMs = Math.max(0, ...waiting.map(({ readyAtMs }) => nowMs - readyAtMs));
    const problem = ofQueue(queue, {
      kind: 'long-wait',
      severity: waitedMs >= criticalWaitMs ? 'critical' : 'warning',
      since: sinceOf(queue, nowMs, waitedMs),
      message:
        `${queue.name} has ${counted(waiting.length, 'suspect that waits', 'suspects that wait')} for other suspects to end, ` +
        `the oldest for ${inWords(waitedMs)}: after repeated crashes, such tasks run one at a time.`,
      numbers: { suspects: waiting.length, backlog: waiting.length, oldestReadyAgeMs: waitedMs },
    });
    return { ...problem, taskId: waiting[0].id };
  });

/**
 * Describes how many tasks cannot start. Tasks that wait in their threads are mentioned separately, because they may be
 * scheduled for much later.
 */
const stoppedText = (count: number, { tasks }: QueueFacts): string =>
  count === 0
    ? 'no task is ready'
    : `${counted(count, 'task')} cannot start${tasks.waiting === 0 ? '' : `, and ${counted(tasks.waiting, 'more waits', 'more wait')} in threads`}`;

export const findPauses: Check = ({ queues, nowMs }) =>
  queues.flatMap((queue) => {
    if (queue.pausedSinceMs === null) return [];
    const pausedMs = Math.max(0, nowMs - queue.pausedSinceMs);
    const backlog = backlogOf(queue);
    const reason = queue.pauseReason === null ? '' : ` (${queue.pauseReason})`;
    return ofQueue(queue, {
      kind: 'paused-queue',
      severity: pausedMs > longPauseMs && queue.tasks.ready > 0 ? 'warning' : 'info',
      since: isoTime(queue.pausedSinceMs),
      message:
        `${queue.name} has been paused for ${inWords(pausedMs)}${reason}: ` +
        `${stoppedText(queue.tasks.ready, queue)}.`,
      numbers: { pausedMs, backlog },
    });
  });

export const findOpenBreakers: Check = ({ queues, nowMs }) =>
  queues.flatMap((queue) => {
    if (queue.openBreaker === null) return [];
    const { sinceMs, reason } = queue.openBreaker;
    const openMs = Math.max(0, nowMs - sinceMs);
    const backlog = backlogOf(queue) + queue.tasks.backoff;
    const errorOfOutage = queue.attempts.failures?.errors.find(({ atMs }) => atMs >= sinceMs - minuteMs);
    const stopped = queue.tasks.ready + queue.tasks.backoff;
    return ofQueue(queue, {
      kind: 'open-breaker',
      severity: stopped > 0 ? 'critical' : 'warning',
      since: isoTime(sinceMs),
      message:
        `The breaker of ${queue.name} has been open for ${inWords(openMs)}${reason === null ? '' : ` (${reason})`}: ` +
        `${stoppedText(stopped, queue)}.${lastErrorText(errorOfOutage)}`,
      numbers: { openMs, backlog },
    });
  });
