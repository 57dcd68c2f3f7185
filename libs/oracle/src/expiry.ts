import { applyItems } from './changes.js';
import type { ItemResult } from './commands.js';
import { die } from './failures.js';
import { type Installation, isEligible, isExpiredAt, queueNamed, type Task } from './installation.js';

/** E1, E2, E4: the expired tasks that must leave now. */
export function tasksToExpire(installation: Installation, nowMs: number): Task[] {
  const givenIds = new Set(installation.tasks.flatMap(({ lease }) => lease?.reservation?.ids ?? []));
  return installation.tasks.filter((task) => {
    if (task.state !== 'ENQUEUED' || !isExpiredAt(task, nowMs) || givenIds.has(task.id)) return false;
    const { onExpiry, onDeath } = queueNamed(installation, task.queue);
    return onExpiry === 'cancel' || onDeath === 'advance' || isEligible(installation, task);
  });
}

/** E3: lets these tasks die, or cancels them. A member that becomes the head by that waits for the next call. */
export function expire(
  installation: Installation,
  ids: readonly number[] | undefined,
  nowMs: number,
): ItemResult[] {
  const tasks = tasksToExpire(installation, nowMs).filter(({ id }) => ids?.includes(id) ?? true);
  return applyItems(installation, tasks, nowMs, (task) => {
    task.hasExpired = true;
    if (queueNamed(installation, task.queue).onExpiry === 'die') {
      die(installation, task, nowMs);
      return { id: task.id, status: 'ok', outcome: 'dead' };
    }
    task.state = 'CANCELLED';
    task.countsAs = 'removed';
    task.retainedFromMs = nowMs;
    return { id: task.id, status: 'ok' };
  });
}
