/** In a thread with strict order, a task that came with `replace` takes the place of the task cancelled for it (D2). */
import { decidePlaces } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { postponeTiedMembers } from '../../store/tasks/superseded-tasks.js';
import { queueOf } from './changes.js';
import type { LockedTask, LockedTasks } from './locked-tasks.js';

/** The front of a thread, or a time in it. A task keeps its own time in front. */
export type Place = 'front' | { readonly scheduledAtMs: number };

/**
 * Returns the places that these tasks leave to their newer tasks, by the ids of the older tasks. Call it before the
 * tasks are cancelled, because it can change the times of other members.
 */
export const vacatePlaces = (
  sql: Sql,
  locked: LockedTasks,
  tasks: readonly LockedTask[],
): Map<string, Place> => {
  const places = new Map<string, Place>();
  const strict = tasks.filter((task) => queueOf(locked, task).configuration.retryOrder === 'block');
  for (const [threadKey, members] of Map.groupBy(strict, (task) => task.threadKey)) {
    const thread = locked.threads.get(threadKey ?? '');
    if (thread === undefined) continue;
    const front = members.find(
      ({ id, lease }) => lease !== null || (thread.isPinned && thread.currentId === id),
    );
    if (front !== undefined) places.set(front.id, 'front');
    for (const member of decidePlaces(members.filter((task) => task !== front))) {
      postponeTiedMembers(sql, thread.key, member);
      places.set(member.id, member);
    }
  }
  return places;
};
