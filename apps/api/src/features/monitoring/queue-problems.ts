/** Finds queues whose ready tasks do not start. */
import { counted } from '@spool/contracts';
import { longPauseMs, noWorkersAfterMs } from '@spool/thread-engine';
import { isoTime, minuteMs } from '../../shared/time.js';
import type { QueueFacts } from '../../store/monitoring/problem-facts.js';
import { backlogsOf } from './backlogs.js';
import { type Check, criticalWaitMs, errorSince, isFlowing, ofQueue, sinceOf } from './check-parts.js';
import { headlineMembers, inWords, quoteText, typesText } from './problem-words.js';

const isWaited = ({ pausedSinceMs, tasks, oldestReadyAgeMs }: QueueFacts): boolean =>
  pausedSinceMs === null && tasks.ready > 0 && oldestReadyAgeMs > noWorkersAfterMs;

/**
 * Whether ready tasks are waiting and the queue shows no sign of a worker. A task in progress counts as such a sign,
 * because a worker that is busy with a long task does not dequeue.
 */
export const hasNoWorkers = (queue: QueueFacts): boolean =>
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
        ...(queue.overridden?.isEstimate === true && { isEstimate: true }),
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
        message: `No worker of ${queue.name} requests ${typesText(queue)}: ${counted(queue.unhandledTasks, 'ready task waits', 'ready tasks wait')}.`,
        numbers: { unhandledTasks: queue.unhandledTasks },
      }),
    );

/**
 * Finds tasks that wait because they are suspected of crashing workers (R33). The problem is a `long-wait`.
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

export const findPauses: Check = (facts) =>
  backlogsOf(facts).flatMap(({ queue, count: backlog }) => {
    if (queue.pausedSinceMs === null) return [];
    const pausedMs = Math.max(0, facts.nowMs - queue.pausedSinceMs);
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

export const findOpenBreakers: Check = (facts) =>
  backlogsOf(facts).flatMap(({ queue, count }) => {
    if (queue.openBreaker === null) return [];
    const { sinceMs, reason } = queue.openBreaker;
    const openMs = Math.max(0, facts.nowMs - sinceMs);
    const backlog = count + queue.tasks.backoff;
    const errorOfOutage = errorSince(queue, sinceMs - minuteMs);
    const stopped = queue.tasks.ready + queue.tasks.backoff;
    return ofQueue(queue, {
      kind: 'open-breaker',
      severity: stopped > 0 ? 'critical' : 'warning',
      since: isoTime(sinceMs),
      message:
        `The breaker of ${queue.name} has been open for ${inWords(openMs)}${reason === null ? '' : ` (${reason})`}: ` +
        `${stoppedText(stopped, queue)}.${quoteText(errorOfOutage)}`,
      ...headlineMembers(errorOfOutage),
      numbers: { openMs, backlog },
    });
  });
