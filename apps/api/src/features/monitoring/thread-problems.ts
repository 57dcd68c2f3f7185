/** Finds due tasks that are stuck in their threads, for example behind a hold or a task that cannot start. */
import type { HealthProblem } from '@spool/contracts';
import { longPauseMs, longWaitMs } from '@spool/thread-engine';
import { groupBy, indexBy } from '../../shared/collections.js';
import { isoTime } from '../../shared/time.js';
import type { ProblemFacts, QueueFacts } from '../../store/monitoring/problem-facts.js';
import type { Blocker, StalledThread } from '../../store/monitoring/stalled-threads.js';
import { type Check, criticalWaitMs, isFlowing, ofQueue, sinceOf, sumOf } from './check-parts.js';
import { authorText } from './override-problems.js';
import { counted, formatCount, inWords } from './problem-words.js';

const undecidedText = ({ threads, deaths }: QueueFacts['holds']): string => {
  if (deaths === 0) return '';
  const waiting =
    deaths === 1 ? 'waits for a decision about its dead task' : 'wait for a decision about their dead tasks';
  return deaths === threads ? `, which ${waiting}` : `. ${formatCount(deaths)} of them ${waiting}`;
};

export const findHeldThreads: Check = ({ queues, stalls, nowMs }) =>
  queues.flatMap((queue) => {
    const { threads, deaths, sinceMs } = queue.holds;
    if (threads === 0) return [];
    const isOverdue = stalls.some(
      ({ queueId, blocker, dueAtMs }) =>
        queueId === queue.id &&
        blocker.queueId === queue.id &&
        blocker.state === 'held' &&
        nowMs - Math.max(dueAtMs, blocker.atMs) > longPauseMs,
    );
    const manualSeverity = isOverdue ? 'warning' : 'info';
    return ofQueue(queue, {
      kind: 'held-threads',
      severity: deaths > 0 ? 'critical' : manualSeverity,
      since: isoTime(sinceMs),
      message: `${queue.name} has ${counted(threads, 'held thread')}${undecidedText(queue.holds)}.${isOverdue ? ' A task has waited behind a hold for more than an hour.' : ''}`,
      numbers: { threads, deaths },
    });
  });

export const findBlockingRetries: Check = ({ retries, queues, nowMs }) =>
  retries.flatMap(({ queueId, taskId, dueAtMs, thread, waitingSinceMs }): HealthProblem[] => {
    const queue = queues.find(({ id }) => id === queueId);
    const waitMs = nowMs - waitingSinceMs;
    if (queue === undefined || !isFlowing(queue) || waitMs <= longWaitMs) return [];
    const dueInMs = Math.max(0, dueAtMs - nowMs);
    return [
      {
        kind: 'blocked-thread',
        severity: waitMs >= criticalWaitMs ? 'critical' : 'warning',
        since: sinceOf(queue, nowMs, waitMs),
        queue: queue.name,
        subject: { type: 'thread', id: thread.id, scope: thread.scopeQueueId === 0 ? null : queue.name },
        taskId,
        message:
          `Thread ${thread.id} is blocked by task ${taskId}, which is retried in ${inWords(dueInMs)}: ` +
          `${counted(thread.waiting, 'task waits', 'tasks wait')} behind it, for up to ${inWords(waitMs)}.`,
        numbers: { waiting: thread.waiting, waitMs, dueInMs },
      },
    ];
  });

const threadKeyOf = ({ id, scopeQueueId }: StalledThread['thread']): string => `${scopeQueueId} ${id}`;

/** Whether a stalled thread needs to be reported: it has waited long, and no other problem in its queue covers it. */
const isUntold = (
  { queueId, thread, blocker, dueAtMs }: StalledThread,
  queue: QueueFacts,
  { nowMs, retries }: ProblemFacts,
): boolean => {
  if (nowMs - dueAtMs <= (queue.pausedSinceMs === null ? longWaitMs : longPauseMs)) return false;
  if (blocker.queueId === queueId)
    return (
      blocker.state === 'not-due' &&
      !(isFlowing(queue) && retries.some((retry) => threadKeyOf(retry.thread) === threadKeyOf(thread)))
    );
  // Waiting behind a task that is running normally is fine, unless the wait was already long when that task started.
  return blocker.state !== 'running' || blocker.atMs - dueAtMs > longWaitMs;
};

const overriddenText = ({ key }: Partial<NonNullable<Blocker['named']>>): string =>
  key === undefined
    ? 'whose key is paused or limited'
    : `whose key ${key.limitKey} was ${key.isPause ? 'paused' : 'limited'} ${authorText(key)}`;

const stateText = ({ state, atMs, named }: Blocker, nowMs: number): string =>
  ({
    held: `which has lasted ${inWords(Math.max(0, nowMs - atMs))}`,
    paused: 'whose queue is paused',
    overridden: overriddenText(named ?? {}),
    'open-breaker': 'whose queue has an open breaker',
    'no-workers': 'which has no worker',
    ready: 'which waits for a worker or a limit',
    'not-due': `which is due in ${inWords(Math.max(0, atMs - nowMs))}`,
    running: 'which runs',
    'running-long': `which has run for ${inWords(Math.max(0, nowMs - atMs))}`,
  })[state];

const blockerText = ({ blocker }: StalledThread, nowMs: number): string => {
  const { state, queueId, named } = blocker;
  if (state === 'held' && queueId === 0) return `a hold, ${stateText(blocker, nowMs)}`;
  const task = named === null ? 'a task' : `task ${named.taskId}`;
  return `${state === 'held' ? 'a hold' : task} in ${named?.queue ?? 'another queue'}, ${stateText(blocker, nowMs)}`;
};

/**
 * The task id for a stalled thread's problem: the blocking task if the problem's message names that task, and otherwise
 * the waiting task.
 */
const namedTaskIdOf = ({ blocker: { state, named }, taskId }: StalledThread): string =>
  state === 'held' || named === null ? taskId : named.taskId;

const isDeliberate = ({ blocker }: StalledThread): boolean => blocker.state === 'overridden';

/**
 * Finds stalled threads, and groups them by the queue of the waiting task and the queue of whatever blocks it. Each
 * group becomes one problem, which names the thread that has waited longest.
 */
export const findStalledThreads: Check = (facts) => {
  const { nowMs } = facts;
  const queues = indexBy(facts.queues, ({ id }) => id);
  const untold = facts.stalls
    .flatMap((stall) => {
      const queue = queues.get(stall.queueId);
      return queue !== undefined && isUntold(stall, queue, facts) ? { stall, queue } : [];
    })
    .sort((left, right) => left.stall.dueAtMs - right.stall.dueAtMs);
  const alike = groupBy(
    untold,
    ({ stall }) => `${stall.queueId} ${isDeliberate(stall)} ${stall.blocker.named?.queue ?? ''}`,
  );
  return [...alike.values()].flatMap(([first, ...others]): HealthProblem[] => {
    if (first === undefined) return [];
    const { stall, queue } = first;
    const waitMs = nowMs - stall.dueAtMs;
    const waiting = sumOf([first, ...others], (one) => one.stall.waiting);
    const more =
      others.length === 0
        ? ''
        : ` ${counted(others.length, 'more thread is', 'more threads are')} blocked too.`;
    const severity = waitMs >= criticalWaitMs ? 'critical' : 'warning';
    return [
      {
        kind: 'blocked-thread',
        severity: isDeliberate(stall) ? 'info' : severity,
        since: sinceOf(queue, nowMs, waitMs),
        queue: queue.name,
        subject: {
          type: 'thread',
          id: stall.thread.id,
          scope: stall.thread.scopeQueueId === 0 ? null : queue.name,
        },
        taskId: namedTaskIdOf(stall),
        message:
          `Thread ${stall.thread.id} is blocked by ${blockerText(stall, nowMs)}.${more} ` +
          `${counted(waiting, 'task')} of ${queue.name} ${waiting === 1 ? 'has' : 'have'} waited for up to ${inWords(waitMs)}.`,
        numbers: { waiting, threads: others.length + 1, waitMs },
      },
    ];
  });
};
