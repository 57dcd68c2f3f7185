import { arrive } from './changes.js';
import type { Failure } from './commands.js';
import { blocksThread, holdAfterDeath } from './holds.js';
import { type Backoff, holdsThread, type Installation, queueNamed, type Task } from './installation.js';
import { cancelSuperseded } from './superseding.js';

/** The delay after a failed attempt, without jitter: at most `maxMs`, never negative. */
export function backoffMs(backoff: Backoff, attempt: number): number {
  const grown =
    backoff.type === 'fixed' ? backoff.initialMs : backoff.initialMs * backoff.factor ** (attempt - 1);
  return Math.max(0, Math.min(backoff.maxMs, Math.round(grown)));
}

/** The delay before the next attempt of a task that fails now, without jitter: by its own backoff or its queue's. */
export function retryDelayMs(installation: Installation, task: Task): number {
  return backoffMs(task.backoff ?? queueNamed(installation, task.queue).backoff, task.attempt);
}

/** R6: routes a dead task by its queue's dead-letter policy. Without a retention it is gone at once, unless it holds its thread. */
export function die(installation: Installation, task: Task, nowMs: number): void {
  const { deadLetter: policy, retention } = queueNamed(installation, task.queue);
  task.countsAs = 'dead';
  if (task.outdatedBy !== undefined) task.supersededBy = task.outdatedBy;
  task.endedAtMs = nowMs;
  task.retainedFromMs = nowMs;
  holdAfterDeath(installation, task);
  switch (policy.mode) {
    case 'retain':
      task.state = retention.deadMs === 0 && !holdsThread(installation, task) ? 'DISCARDED' : 'DEAD';
      return;
    case 'discard':
      task.state = 'DISCARDED';
      return;
    case 'forward': {
      const { type, payload, priority, limitKey } = task;
      const { maxAttempts } = queueNamed(installation, policy.queue);
      const arrival = { queue: policy.queue, thread: null, scheduledAtMs: nowMs, maxAttempts, backoff: null };
      task.state = 'FORWARDED';
      task.replacedBy = arrive(installation, {
        ...arrival,
        type,
        payload,
        priority,
        limitKey,
        forwardedFrom: task.id,
      }).id;
    }
  }
}

/** R5, R6: a failed attempt is retried at now + backoff while attempts are left, else the task is dead. A superseded task is cancelled (D2). */
export function failAttempt(
  installation: Installation,
  task: Task,
  failure: Failure,
  nowMs: number,
): { outcome: 'retrying' | 'dead' | 'cancelled'; scheduledAtMs?: number } {
  const errorType = failure.errorType ?? 'Error';
  delete task.lapsesInRow;
  task.firstToken ??= failure.token;
  task.failures = [...task.failures, { attempt: task.attempt, errorType, endedAtMs: nowMs }];
  if (task.supersededBy !== undefined) {
    cancelSuperseded(installation, task, nowMs);
    return { outcome: 'cancelled' };
  }
  if (failure.retryable === false || task.attempt >= task.maxAttempts) {
    die(installation, task, nowMs);
    return { outcome: 'dead' };
  }
  task.state = 'ENQUEUED';
  if (blocksThread(installation, task)) task.isPinned = true;
  else delete task.isPinned;
  task.scheduledAtMs = nowMs + (failure.retryAfterMs ?? retryDelayMs(installation, task));
  return { outcome: 'retrying', scheduledAtMs: task.scheduledAtMs };
}
