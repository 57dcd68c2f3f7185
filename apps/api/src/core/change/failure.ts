import { decideFailure, lapsesAfter } from '@spool/thread-engine';
import { fingerprintOf } from '../../shared/error-fingerprint.js';
import { parseBackoff } from '../../store/tasks.js';
import type { Failure, LockedTask, LockedTasks, Outcome } from '../transaction/locked-tasks.js';
import { queueOf } from './changes.js';

/** A failed attempt of a leased task. */
export interface FailedTask {
  readonly failure: Failure;
  readonly retryable: boolean;
  /** Replaces the backoff; null for none. */
  readonly retryAfterMs: number | null;
  /** Set where the lease lapsed because nothing was heard from the worker (R33). */
  readonly isWorkerSilent?: boolean;
}

/** The outcome of a failed attempt: another attempt (R5) or death (R6). */
export const failedOutcome = (locked: LockedTasks, task: LockedTask, failed: FailedTask): Outcome => {
  const { failure, retryable, retryAfterMs, isWorkerSilent = false } = failed;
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
    const lapses = lapsesAfter(task, isWorkerSilent);
    return { kind: 'retrying', id: task.id, scheduledAtMs: decision.scheduledAtMs, failure, lapses };
  }
  const group = fingerprintOf({ queue: queue.name, ...failure });
  return { kind: 'dead', id: task.id, failure: { ...failure, group } };
};
