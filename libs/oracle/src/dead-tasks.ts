import { deleteTasks } from './administration.js';
import { applyChange, applyItems, arrive } from './changes.js';
import type { ItemResult } from './commands.js';
import { firstTokenOfDead, inOrderOfFirstRuns } from './first-runs.js';
import { blocksThread, endHold, holdAfterDeath } from './holds.js';
import { type Installation, openJoinOf, visibleTask } from './installation.js';

/** R9: a dead task becomes a new arrival, once, and keeps what it was sent with. A time before now becomes now. */
export function restart(
  installation: Installation,
  request: { ids: readonly number[]; scheduledAtMs?: number; payload?: unknown },
  nowMs: number,
): ItemResult[] {
  return inOrderOfFirstRuns(installation, request.ids, (id): ItemResult => {
    const dead = visibleTask(installation, id);
    if (dead?.state === 'RESTARTED' && dead.replacedBy !== null) {
      return { id, status: 'error', code: 'already_restarted', newId: dead.replacedBy };
    }
    if (dead?.state !== 'DEAD') return { id, status: 'error', code: 'task_not_found' };
    const newId = installation.nextId;
    applyChange(installation, nowMs, () => {
      const { queue, thread, type, priority, limitKey, maxAttempts, backoff } = dead;
      const restarted = arrive(installation, {
        queue,
        thread,
        type,
        payload: request.payload ?? dead.payload,
        priority,
        limitKey,
        maxAttempts,
        backoff,
        scheduledAtMs: Math.max(nowMs, request.scheduledAtMs ?? nowMs),
        restartedFrom: id,
        followsFrom: dead.followsFrom,
        joinId: openJoinOf(installation, dead)?.id ?? null,
      });
      const { supersededBy } = dead;
      if (supersededBy !== undefined) restarted.outdatedBy = supersededBy;
      if (installation.holds.some(({ deadId }) => deadId === id)) {
        // D5: the newer task would pass a retry that does not block the thread.
        if (supersededBy !== undefined && !blocksThread(installation, dead))
          restarted.supersededBy = supersededBy;
        restarted.isPinned = true;
        if (restarted.scheduledAtMs === nowMs) restarted.scheduledAtMs = Math.min(dead.scheduledAtMs, nowMs);
        endHold(installation, thread);
      }
      dead.firstToken = firstTokenOfDead(installation, dead);
      dead.state = 'RESTARTED';
      dead.countsAs = null;
      dead.replacedBy = newId;
      dead.retainedFromMs = nowMs;
    });
    return { id, status: 'ok', newId };
  });
}

/**
 * R9: undoes restarts that have not started, by their new ids: the restarted task is removed as if deleted, and the
 * dead task returns to the DLQ unchanged. A task that has started, or whose old record is gone, stays as it is.
 * So does one whose restart ended a hold, if its thread is held again (R23).
 */
export function revert(installation: Installation, newIds: readonly number[], nowMs: number): ItemResult[] {
  const items = newIds.map((id) => ({ id }));
  return applyItems(installation, items, nowMs, ({ id }) => {
    const restarted = visibleTask(installation, id);
    const dead = visibleTask(installation, restarted?.restartedFrom ?? 0);
    const hasStarted = restarted?.state !== 'ENQUEUED' || restarted.attempt > 0;
    const isHeldAnew =
      restarted?.isPinned && installation.holds.some(({ thread }) => thread === restarted.thread);
    if (restarted === undefined || hasStarted || isHeldAnew === true || dead?.replacedBy !== id)
      return { id, status: 'error', code: 'task_not_found' };
    restarted.state = 'DELETED';
    if (restarted.isPinned) holdAfterDeath(installation, dead);
    dead.state = 'DEAD';
    if (restarted.supersededBy !== undefined) dead.supersededBy = restarted.supersededBy;
    dead.countsAs = 'dead';
    dead.replacedBy = null;
    if (dead.failures.length === 0) dead.firstToken = null;
    dead.retainedFromMs = dead.endedAtMs;
    return { id, status: 'ok' };
  });
}

/** Deletes tasks of the DLQ, and no others. */
export function deleteDead(installation: Installation, ids: readonly number[], nowMs: number): ItemResult[] {
  return ids.flatMap((id): ItemResult[] =>
    visibleTask(installation, id)?.state === 'DEAD'
      ? deleteTasks(installation, [id], nowMs)
      : [{ id, status: 'error', code: 'task_not_found' }],
  );
}
