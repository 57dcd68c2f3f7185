/** Finds lease problems: tasks that run too long, silent workers, and expired leases that Spool has not ended. */
import { counted, type HealthProblem, type QueuePush } from '@spool/contracts';
import { leaseMsOf } from '../../outbound/push-lease.js';
import { isoTime, minuteMs, secondMs } from '../../shared/time.js';
import type { LeaseBounds, LeaseFacts } from '../../store/monitoring/long-leases.js';
import type { ProblemFacts, QueueFacts } from '../../store/monitoring/problem-facts.js';
import { type Check, ofQueue, sumOf } from './check-parts.js';
import { inWords } from './problem-words.js';

/** A lease counts as long after the queue's p95 run time multiplied by this factor, but never in under a minute. */
const longLeaseFactor = 3;
const shortestLongLeaseMs = minuteMs;
/** If a queue's usual run time is unknown, a lease counts as long after this time. */
const unknownLongLeaseMs = 10 * minuteMs;
/**
 * A worker counts as silent after this fraction of the keepalive timeout. Workers send a keepalive after a third of the
 * timeout, so by half they have missed one.
 */
const silentPartOfTimeout = 0.5;
const shortestSilenceMs = minuteMs;
const boundStepMs = 5 * secondMs;

/** Rounds a threshold up to `boundStepMs`. The leases of queues with equal thresholds can then be read together. */
const roundBound = (ms: number): number => Math.ceil(ms / boundStepMs) * boundStepMs;

/**
 * Returns a queue's thresholds for a long lease and for a silent worker. Push deliveries send no keepalives, so in a
 * push queue both thresholds are at least as long as one delivery may take.
 */
export const leaseBoundsOf = (
  runP95Ms: number | null,
  keepaliveTimeoutMs: number,
  push: QueuePush | null = null,
): LeaseBounds => {
  const deliveryMs = push === null ? 0 : leaseMsOf(push);
  const longMs = runP95Ms === null ? unknownLongLeaseMs : runP95Ms * longLeaseFactor;
  return {
    heldMs: roundBound(Math.max(shortestLongLeaseMs, longMs, deliveryMs)),
    silentMs: roundBound(Math.max(shortestSilenceMs, keepaliveTimeoutMs * silentPartOfTimeout, deliveryMs)),
  };
};

const waitingBehind = ({ thread }: LeaseFacts): number => thread?.waiting ?? 0;

/** Leases with the most tasks waiting behind them come first, then the oldest leases. */
const mostUrgentFirst = (left: LeaseFacts, right: LeaseFacts): number =>
  waitingBehind(right) - waitingBehind(left) || left.startedAtMs - right.startedAtMs;

interface QueueLease {
  readonly lease: LeaseFacts;
  readonly queue: QueueFacts;
}

/** Leases with their queue, in the order of urgency. */
const leasesWithQueues = ({ leases, queues }: ProblemFacts): QueueLease[] => {
  const byId = new Map(queues.map((queue) => [queue.id, queue]));
  return leases.toSorted(mostUrgentFirst).flatMap((lease) => {
    const queue = byId.get(lease.queueId);
    return queue === undefined ? [] : [{ lease, queue }];
  });
};

/**
 * The leases that workers still hold. This leaves out overdue leases, which have expired but which Spool has not ended
 * yet. Those are reported separately, because the worker is not to blame.
 */
const heldLeases = (facts: ProblemFacts) => leasesWithQueues(facts).filter(({ lease }) => !lease.isOverdue);

/** Makes one problem of the leases that share a key. The most urgent lease speaks for the others. */
const oneForEach = (
  leases: readonly QueueLease[],
  keyOf: (one: QueueLease) => string,
  problemOf: (first: QueueLease, all: readonly QueueLease[]) => HealthProblem,
): HealthProblem[] =>
  [...Map.groupBy(leases, keyOf).values()].flatMap((all) =>
    all[0] === undefined ? [] : problemOf(all[0], all),
  );

export const findSilentWorkers: Check = (facts) =>
  oneForEach(
    heldLeases(facts).filter(({ lease }) => lease.isSilent),
    ({ lease, queue: { name } }) => `${name} ${lease.workerId}`,
    ({ lease, queue: { name } }, ofWorker) => {
      const waiting = sumOf(ofWorker, (one) => waitingBehind(one.lease));
      const heardAtMs = Math.max(...ofWorker.map((one) => one.lease.heardAtMs));
      const silentMs = facts.nowMs - heardAtMs;
      return {
        kind: 'silent-worker',
        severity: waiting > 0 ? 'critical' : 'warning',
        since: isoTime(heardAtMs),
        queue: name,
        subject: { type: 'worker', id: lease.workerId, scope: null },
        taskId: lease.taskId,
        message:
          `Worker ${lease.workerId} holds ${counted(ofWorker.length, 'task')} of ${name} and was last heard from ` +
          `${inWords(silentMs)} ago${waiting === 0 ? '' : `: ${counted(waiting, 'task waits', 'tasks wait')} for it`}.`,
        numbers: { leases: ofWorker.length, waiting, lastHeardAgeMs: silentMs },
      };
    },
  );

const usualText = ({ runP95Ms }: QueueFacts): string =>
  runP95Ms === null
    ? ''
    : `, where 19 of 20 runs take ${inWords(Math.ceil(runP95Ms / secondMs) * secondMs)} or less`;

export const findBlockedThreads: Check = (facts) =>
  heldLeases(facts).flatMap(({ lease, queue }): HealthProblem[] => {
    const { thread, isSilent } = lease;
    if (isSilent || thread === null || thread.waiting === 0) return [];
    const heldMs = facts.nowMs - lease.startedAtMs;
    return [
      {
        kind: 'blocked-thread',
        severity: 'critical',
        since: isoTime(lease.startedAtMs),
        queue: queue.name,
        // A queue-scoped thread has all its tasks in one queue, so the lease's queue is the thread's scope.
        subject: { type: 'thread', id: thread.id, scope: thread.scopeQueueId === 0 ? null : queue.name },
        taskId: lease.taskId,
        message:
          `Thread ${thread.id} is blocked by task ${lease.taskId} on ${lease.workerId}, running for ` +
          `${inWords(heldMs)} in ${queue.name}${usualText(queue)}: ` +
          `${counted(thread.waiting, 'task waits', 'tasks wait')} behind it.`,
        numbers: {
          heldMs,
          waiting: thread.waiting,
          lastHeardAgeMs: facts.nowMs - lease.heardAtMs,
          ...(queue.runP95Ms === null ? {} : { runP95Ms: queue.runP95Ms }),
        },
      },
    ];
  });

export const findLongLeases: Check = (facts) =>
  oneForEach(
    heldLeases(facts).filter(({ lease }) => !lease.isSilent && waitingBehind(lease) === 0),
    ({ queue }) => queue.name,
    ({ lease, queue }, ofOne) => {
      const longestMs = facts.nowMs - lease.startedAtMs;
      return {
        ...ofQueue(queue, {
          kind: 'long-lease',
          severity: 'warning',
          since: isoTime(lease.startedAtMs),
          message:
            `${counted(ofOne.length, 'task')} of ${queue.name} ${ofOne.length === 1 ? 'runs' : 'run'} longer ` +
            `than usual: ${lease.taskId} on ${lease.workerId} for ${inWords(longestMs)}${usualText(queue)}.`,
          numbers: {
            leases: ofOne.length,
            longestMs,
            ...(queue.runP95Ms === null ? {} : { runP95Ms: queue.runP95Ms }),
          },
        }),
        taskId: lease.taskId,
      };
    },
  );

export const findOverdueLeases: Check = (facts) =>
  oneForEach(
    leasesWithQueues(facts).filter(({ lease }) => lease.isOverdue),
    ({ queue }) => queue.name,
    ({ lease, queue }, ofOne) => {
      const waiting = sumOf(ofOne, (one) => waitingBehind(one.lease));
      const expiredForMs = facts.nowMs - lease.expiresAtMs;
      return {
        ...ofQueue(queue, {
          kind: 'long-lease',
          // Only a warning, because this is normal right after a long downtime. Leases have then expired, but their
          // workers' results may still be on the way.
          severity: 'warning',
          since: isoTime(lease.expiresAtMs),
          message:
            `Spool has not ended ${counted(ofOne.length, 'expired lease')} of ${queue.name}` +
            `${waiting === 0 ? '' : `, and ${counted(waiting, 'task waits', 'tasks wait')} for that`}: ` +
            `the lease of task ${lease.taskId} expired ${inWords(expiredForMs)} ago. ` +
            'If this lasts, check whether the replicas keep restarting.',
          numbers: {
            leases: ofOne.length,
            longestMs: facts.nowMs - lease.startedAtMs,
            waiting,
            expiredForMs,
          },
        }),
        taskId: lease.taskId,
      };
    },
  );
