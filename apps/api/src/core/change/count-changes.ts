/** Updates counters, limits, statistics and traces for a batch of task changes. */
import { deadRetentionMsOf } from '@spool/contracts';
import { overtakeOf } from '@spool/thread-engine';
import { dyingMs } from '../../shared/attempt-summary.js';
import type { JoinTotals } from '../../store/joins/join-counts.js';
import { isLimited } from '../../store/queues/queues.js';
import type { TaskStep } from '../../telemetry/tracing.js';
import type { LockedTask, LockedTasks } from './locked-tasks.js';
import {
  type Change,
  endOfLease,
  type FinalChange,
  hasFailed,
  isFinal,
  isRetained,
  routeOf,
  type Work,
} from './changes.js';

/**
 * Subtracts each task from the counter for its old state, and counts the completed and dead tasks that are retained.
 */
export const countChanges = ({ transaction: { counters, joins }, locked, changes }: Work): void => {
  for (const change of changes) {
    const { queueId, lease, eligibleAtMs } = change.task;
    if (lease !== null) counters.add(queueId, 'inProgress', -1);
    else if (eligibleAtMs === null) counters.add(queueId, 'waiting', -1);
    if (isFinal(change)) counters.add(queueId, 'live', -1);
    if (change.kind === 'completed' && isRetained(change)) counters.add(queueId, 'completed', 1);
    if (change.kind === 'dead' && routeOf(locked, change) === 'retain') counters.add(queueId, 'dead', 1);
    if (change.task.joinId !== null && isFinal(change)) joins.add(change.task, joinChangeOf(locked, change));
  }
};

const joinChangeOf = (locked: LockedTasks, change: FinalChange): Partial<JoinTotals> => {
  if (change.kind === 'completed') return { live: -1, completed: 1 };
  if (change.kind === 'deleted') return { live: -1, removed: 1 };
  return { live: -1, dead: 1, inDlq: routeOf(locked, change) === 'retain' ? 1 : 0 };
};

/** Records the queues in which a slot was freed (L6), and the lanes that may have lost a parked task. */
export const noteLimits = ({ transaction: { freedQueueIds, lanes }, changes }: Work): void => {
  for (const { task, queue } of changes) {
    if (!queue.mayHaveLanes) continue;
    if (task.lease !== null && isLimited(queue)) freedQueueIds.add(queue.id);
    if (task.limitKey !== null && task.eligibleAtMs !== null) lanes.closeIfEmpty(queue.id, task.limitKey);
  }
};

/**
 * Whether a task dies and alerts cannot rely on finding it in the DLQ. Either the task never enters the DLQ, or it is
 * kept there for less time than the alert about its death lasts (`dyingMs`).
 */
const isUnkeptDeath = (locked: LockedTasks, change: Change): boolean =>
  change.kind === 'dead' &&
  (routeOf(locked, change) !== 'retain' || deadRetentionMsOf(change.queue.configuration.retention) < dyingMs);

/** Counts how attempts ended, and how long they ran. */
export const recordStats = ({
  transaction: { stats, attempts, workerCounts },
  locked,
  changes,
}: Work): void => {
  for (const change of changes) {
    if (change.kind !== 'completed' && !hasFailed(change)) continue;
    const { queueId, lease, sharedRunMs, limitKey } = change.task;
    const mark = { taskId: change.id, atMs: locked.nowMs, limitKey };
    // An expired task dies without an attempt. Record its error only if alerts cannot rely on finding it in the DLQ.
    if (change.kind === 'dead' && lease === null) {
      stats.add(queueId, 'died');
      if (isUnkeptDeath(locked, change))
        attempts.addFailure(queueId, mark, { queue: change.queue.name, ...change.failure }, true);
      continue;
    }
    if (lease !== null) {
      stats.addDuration(queueId, 'run', sharedRunMs ?? locked.nowMs - lease.startedAtMs);
      const completed = change.kind === 'completed' ? 1 : 0;
      workerCounts.push({ queueId, workerId: lease.workerId, completed, failed: 1 - completed });
    }
    stats.add(queueId, change.kind === 'completed' ? 'completed' : 'failed');
    if (change.kind === 'retrying') stats.add(queueId, 'retried');
    if (change.kind === 'dead') stats.add(queueId, 'died');
    if (change.kind !== 'completed' && change.failure.lapsed) stats.add(queueId, 'lapsed');
    if (change.kind === 'completed') attempts.addCompletion(queueId, locked.nowMs);
    else
      attempts.addFailure(
        queueId,
        mark,
        { queue: change.queue.name, ...change.failure },
        isUnkeptDeath(locked, change),
      );
    if (ranBeforeEarlierArrival(locked, change.task)) stats.add(queueId, 'overtook');
  }
};

/**
 * Whether a task overtook the next task of its thread, that is, ran first although it was enqueued later. If the next
 * task was restarted, it counts as enqueued at its restart, because its original id has not been read.
 */
const ranBeforeEarlierArrival = (
  { earliestOthers }: LockedTasks,
  { id, threadKey, attempt, restartedFrom }: LockedTask,
): boolean => {
  const next = earliestOthers.get(threadKey ?? '') ?? null;
  const later = next && { taskId: next.id, attempt: next.attempt, restartedFrom: null };
  return overtakeOf({ taskId: id, attempt, restartedFrom }, later) !== null;
};

const stepOf = (change: Change): Pick<TaskStep, 'kind' | 'outcome'> => {
  const outcome = endOfLease(change);
  if (hasFailed(change)) return { kind: 'fail', outcome: change.failure.lapsed ? 'lapsed' : outcome };
  return { kind: change.kind === 'completed' ? 'complete' : 'release', outcome };
};

/** Records a trace step for each attempt that ended, if its task is traced. */
export const recordSteps = ({ transaction: { steps }, locked, changes }: Work): void => {
  for (const change of changes) {
    const { task, queue } = change;
    if (task.traceparent === null || task.lease === null) continue;
    if (change.kind === 'deleted' && task.supersededBy === null) continue;
    steps.push({
      ...stepOf(change),
      traceparent: task.traceparent,
      queue: queue.name,
      taskId: task.id,
      threadId: task.threadId,
      attempt: task.attempt,
      fromMs: locked.nowMs,
      toMs: null,
    });
  }
};
