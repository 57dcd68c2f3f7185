import { applyChange, applyItems } from './changes.js';
import type { ItemResult } from './commands.js';
import { type Installation, isLive, queueNamed, retentionEndMs, visibleTask } from './installation.js';

/** Deletes the tasks whose retention has ended, with their history. */
export function prune(installation: Installation, nowMs: number): ItemResult[] {
  return installation.tasks
    .filter((task) => (retentionEndMs(installation, task) ?? Infinity) < nowMs)
    .map((task): ItemResult => {
      task.state = 'DELETED';
      return { id: task.id, status: 'ok' };
    });
}

/** R8: deletes tasks in any state. The lease ends and the thread advances at once. */
export function deleteTasks(installation: Installation, ids: readonly number[], nowMs: number): ItemResult[] {
  const items = ids.map((id) => ({ id }));
  return applyItems(installation, items, nowMs, ({ id }) => {
    const task = visibleTask(installation, id);
    if (task === undefined) return { id, status: 'error', code: 'task_not_found' };
    if (isLive(task) || task.state === 'DEAD') task.countsAs = 'removed';
    if (task.state === 'DEAD') task.wasDeletedDead = true;
    task.state = 'DELETED';
    task.lease = null;
    return { id, status: 'ok' };
  });
}

/** Gives an ENQUEUED task another time (R3). */
export function reschedule(
  installation: Installation,
  request: { id: number; scheduledAtMs: number },
  nowMs: number,
): ItemResult[] {
  const { id, scheduledAtMs } = request;
  const task = visibleTask(installation, id);
  if (task === undefined) return [{ id, status: 'error', code: 'task_not_found' }];
  if (task.state !== 'ENQUEUED') return [{ id, status: 'error', code: 'task_not_enqueued' }];
  applyChange(installation, nowMs, () => {
    task.scheduledAtMs = scheduledAtMs;
  });
  return [{ id, status: 'ok', scheduledAtMs }];
}

/** R14: pauses or resumes a queue. */
export function setPaused(installation: Installation, queueName: string, paused: boolean): ItemResult[] {
  queueNamed(installation, queueName).paused = paused;
  return [];
}
