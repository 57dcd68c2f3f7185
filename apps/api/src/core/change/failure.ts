import { decideFailure, deliverySignOf, lapsesAfter, type ProcessSign } from '@spool/thread-engine';
import { fingerprintOf } from '../../shared/error-fingerprint.js';
import { pushWorkerPrefix } from '../../store/claim/suspects.js';
import { parseBackoff } from '../../store/tasks/tasks.js';
import type { Failure, LockedTask, LockedTasks, Outcome } from './locked-tasks.js';
import { queueOf } from './changes.js';

/** A failed attempt of a leased task. */
export interface FailedTask {
  readonly failure: Failure;
  readonly retryable: boolean;
  /** A delay to use instead of the backoff; null to use the backoff. */
  readonly retryAfterMs: number | null;
  /** Whether the failure suggests that the process running the task has crashed (R33). */
  readonly sign: ProcessSign;
}

/**
 * Decides whether a reported failure suggests that the task crashed its process (R33). A worker that reports a failure
 * is clearly alive. A failed push is reported by Spool rather than by the endpoint, so there the answer depends on the
 * error type.
 */
export const reportedSignOf = (locked: LockedTasks, task: LockedTask, { type }: Failure): ProcessSign =>
  type !== null &&
  queueOf(locked, task).configuration.push !== null &&
  task.lease?.workerId.startsWith(pushWorkerPrefix) === true
    ? deliverySignOf(type)
    : 'alive';

/** The outcome of a failed attempt: another attempt (R5) or death (R6). */
export const failedOutcome = (locked: LockedTasks, task: LockedTask, failed: FailedTask): Outcome => {
  const { failure, retryable, retryAfterMs, sign } = failed;
  const queue = queueOf(locked, task);
  const own = parseBackoff(task.backoff);
  const decision = decideFailure({
    attempt: task.attempt,
    maxAttempts: task.maxAttempts,
    backoff: own ?? queue.configuration.backoff,
    retryable,
    retryAfterMs,
    nowMs: locked.nowMs,
    random: Math.random(),
  });
  if (decision.outcome === 'retrying') {
    const lapses = lapsesAfter(task, sign);
    return { kind: 'retrying', id: task.id, scheduledAtMs: decision.scheduledAtMs, failure, lapses };
  }
  const group = fingerprintOf({ queue: queue.name, ...failure });
  return { kind: 'dead', id: task.id, failure: { ...failure, group } };
};
