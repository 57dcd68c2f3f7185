/**
 * A queue's backlog is the tasks that wait only for that queue: its ready tasks, and the due tasks behind its ready or
 * running tasks. Tasks behind a hold, a retry, an override or a task of another queue have problems of their own.
 */
import type { HealthProblem } from '@spool/contracts';
import type { ProblemFacts, QueueFacts } from '../../store/monitoring/problem-facts.js';
import { type Blocker, isCrowded, type StalledThread } from '../../store/monitoring/stalled-threads.js';
import { sumOf } from './check-parts.js';

export interface Backlog {
  readonly queue: QueueFacts;
  readonly count: number;
  /** Says how `count` is inexact, in the fields of a problem. Empty if it is exact. */
  readonly accuracy: Pick<HealthProblem, 'isAtLeast' | 'isEstimate'>;
  /** The longest wait among the tasks that still wait. Tasks that have started say nothing about the present. */
  readonly waitMs: number;
  /** The threads in which tasks of the backlog wait. */
  readonly threads: readonly StalledThread[];
  /** The waits of the queue's tasks that are blocked by other queues, one for each thread. */
  readonly waitsElsewhereMs: readonly number[];
}

const otherCauses = new Set<Blocker['state']>(['held', 'not-due', 'overridden', 'running-long']);

/** How long the tasks of a thread have waited. The time behind a run of the usual length does not count. */
export const waitMsOf = ({ blocker, dueAtMs }: StalledThread, nowMs: number): number =>
  (blocker.state === 'running' ? blocker.atMs : nowMs) - dueAtMs;

/** Fewer tasks in a sample are chance: among 100,000 reminders, one late task would count as 33. */
const leastSampled = 10;

/** The size of a backlog. In a crowded queue, the tasks that were read are the least that it can be. */
const sizeOf = (
  queue: QueueFacts,
  threads: readonly StalledThread[],
): Pick<Backlog, 'count' | 'accuracy'> => {
  const { ready, waiting } = queue.tasks;
  const read = sumOf(threads, (thread) => thread.waiting);
  if (!isCrowded(queue))
    return {
      count: ready + read,
      accuracy: queue.overridden?.isEstimate === true ? { isEstimate: true } : {},
    };
  const estimated = Math.min(waiting, Math.round(sumOf(threads, ({ estimate = 0 }) => estimate)));
  return estimated > read && sumOf(threads, ({ sampled = 0 }) => sampled) >= leastSampled
    ? { count: ready + estimated, accuracy: { isEstimate: true } }
    : { count: ready + read, accuracy: { isAtLeast: true } };
};

/** The backlog of each queue. */
export const backlogsOf = ({ queues, stalls, nowMs }: ProblemFacts): Backlog[] => {
  const byQueue = Map.groupBy(stalls, ({ queueId }) => queueId);
  return queues.map((queue) => {
    const all = byQueue.get(queue.id) ?? [];
    const threads = all.filter(
      ({ blocker }) => blocker.queueId === queue.id && !otherCauses.has(blocker.state),
    );
    return {
      queue,
      ...sizeOf(queue, threads),
      waitMs: Math.max(queue.oldestReadyAgeMs, ...threads.map((stall) => waitMsOf(stall, nowMs))),
      threads,
      waitsElsewhereMs: all
        .filter(({ blocker }) => blocker.queueId !== queue.id)
        .map(({ dueAtMs }) => nowMs - dueAtMs),
    };
  });
};

/** The limit key that has more than half of the `checked` tasks of a backlog, if there is one. */
export const largestKeyOf = ({ queue: { readyKeys, restrictions = [], overridden }, threads }: Backlog) => {
  const counts = new Map(readyKeys?.counts);
  // The tasks of a paused or limited key belong to the backlog only as far as the key has room.
  for (const { limitKey } of restrictions)
    counts.set(
      limitKey,
      Math.min(counts.get(limitKey) ?? 0, overridden?.keysWithRoom.get(limitKey)?.tasks ?? 0),
    );
  const checked = sumOf([...counts.values()], Number) + sumOf(threads, ({ waiting }) => waiting);
  for (const key of threads.flatMap(({ limitKeys }) => limitKeys))
    counts.set(key, (counts.get(key) ?? 0) + 1);
  const [limitKey, count] = [...counts].find(([, tasks]) => tasks * 2 > checked) ?? [null, 0];
  return limitKey === null ? null : { limitKey, count, checked };
};
