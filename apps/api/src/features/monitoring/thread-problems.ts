/**
 * Finds due tasks that are stuck in their threads, for example behind a hold or a task that cannot start.
 *
 * If over 1,000 tasks of a queue wait in threads, a problem can take several checks to appear, and its counts have
 * `isAtLeast`. If some of those tasks are overdue, the backlog is an estimate.
 */
import { counted, formatCount, type HealthProblem } from '@spool/contracts';
import { longPauseMs, longWaitMs } from '@spool/thread-engine';
import { isoTime } from '../../shared/time.js';
import type { ProblemFacts, QueueFacts } from '../../store/monitoring/problem-facts.js';
import {
  type Blocker,
  isCrowded,
  lateMs,
  type StalledThread,
} from '../../store/monitoring/stalled-threads.js';
import { waitMsOf } from './backlogs.js';
import { type Check, criticalWaitMs, isFlowing, ofQueue, sinceOf, sumOf } from './check-parts.js';
import { termsText } from './override-problems.js';
import { inWords } from './problem-words.js';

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

/** Whether no other problem in the queue of a stalled thread covers it. */
const isUntold = (
  { queueId, thread, blocker }: StalledThread,
  queue: QueueFacts,
  { retries }: ProblemFacts,
): boolean =>
  blocker.queueId !== queueId ||
  (blocker.state === 'not-due' &&
    !(isFlowing(queue) && retries.some((retry) => threadKeyOf(retry.thread) === threadKeyOf(thread))));

/** These blockers do not pass in the ordinary course of work, so a note names them before the wait is long. */
const standstills = new Set<Blocker['state']>(['held', 'paused', 'overridden', 'open-breaker']);

/** The severity of a stalled thread, or null if its wait is too short to report. */
const severityOf = (
  stall: StalledThread,
  queue: QueueFacts,
  nowMs: number,
): HealthProblem['severity'] | null => {
  const waitMs = waitMsOf(stall, nowMs);
  const { state } = stall.blocker;
  if (queue.pausedSinceMs !== null && waitMs <= longPauseMs) return null;
  if (waitMs <= longWaitMs) return waitMs >= lateMs && standstills.has(state) ? 'info' : null;
  if (state === 'overridden') return 'info';
  return waitMs >= criticalWaitMs ? 'critical' : 'warning';
};

const overriddenText = ({ key }: Partial<NonNullable<Blocker['named']>>): string =>
  key === undefined
    ? 'whose key is paused or limited'
    : `whose key ${key.limitKey} was ${key.isPause ? 'paused' : 'limited'}${termsText(key)}`;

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

const causes: Readonly<Record<Blocker['state'], string>> = {
  held: 'a hold',
  paused: 'a pause',
  overridden: 'a paused or limited key',
  'open-breaker': 'an open breaker',
  'no-workers': 'tasks without a worker',
  ready: 'a backlog',
  running: 'a backlog',
  'not-due': 'a retry or a delay',
  'running-long': 'a long run',
};

/** What blocks a thread, in a few words that hold for every thread with that cause. */
const causeOf = ({ blocker: { state, queueId, named } }: StalledThread): string => {
  const cause =
    named?.key === undefined ? causes[state] : `a ${named.key.isPause ? 'paused' : 'limited'} key`;
  return queueId === 0 ? cause : `${cause} in ${named?.queue ?? 'another queue'}`;
};

/** The problem of threads with one cause. It names the thread that has waited longest, and counts them all. */
const ofStalls = (alike: readonly StalledThread[], queue: QueueFacts, nowMs: number): HealthProblem | [] => {
  const [stall] = alike.toSorted((left, right) => waitMsOf(right, nowMs) - waitMsOf(left, nowMs));
  if (stall === undefined) return [];
  const severity = severityOf(stall, queue, nowMs);
  if (severity === null) return [];
  const waitMs = nowMs - stall.dueAtMs;
  const waiting = sumOf(alike, (one) => one.waiting);
  const [isAtLeast, blockedBy] = [isCrowded(queue), causeOf(stall)];
  const bound = isAtLeast ? 'At least ' : '';
  const more =
    alike.length === 1
      ? ''
      : ` ${bound}${counted(alike.length - 1, 'more thread waits', 'more threads wait')} behind ${blockedBy}.`;
  return {
    kind: 'blocked-thread',
    severity,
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
      `${bound}${counted(waiting, 'task')} of ${queue.name} ${waiting === 1 ? 'has' : 'have'} waited for up to ${inWords(waitMs)}.`,
    numbers: { waiting, threads: alike.length, waitMs },
    blockedBy,
    ...(isAtLeast ? { isAtLeast } : {}),
  };
};

/** Finds stalled threads. The queue of the waiting tasks gets one problem for each cause, the oldest first. */
export const findStalledThreads: Check = (facts) => {
  const byQueue = Map.groupBy(facts.stalls, ({ queueId }) => queueId);
  return facts.queues
    .flatMap((queue) => {
      const untold = (byQueue.get(queue.id) ?? []).filter((stall) => isUntold(stall, queue, facts));
      return [...Map.groupBy(untold, causeOf).values()].flatMap((alike) =>
        ofStalls(alike, queue, facts.nowMs),
      );
    })
    .sort((left, right) => Date.parse(left.since) - Date.parse(right.since));
};
