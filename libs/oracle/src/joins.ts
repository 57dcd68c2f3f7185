import type { Command, ItemResult } from './commands.js';
import { enqueue } from './enqueue.js';
import {
  copyInstallation,
  type Installation,
  isLive,
  type Join,
  type JoinCounts,
  type Task,
} from './installation.js';

/** J2, J3: the counts of a join, which stay as they were when it closed. */
export function countsOf(installation: Installation, join: Join): JoinCounts {
  if (join.end !== null) return join.end.counts;
  const counts = { live: 0, completed: 0, dead: 0, removed: 0 };
  for (const task of installation.tasks) {
    const name = isLive(task) ? 'live' : task.countsAs;
    if (task.joinId === join.id && name !== null) counts[name] += 1;
  }
  return counts;
}

/** J2, J3: whether the final task of a join is due. A restarted task is counted by its restart. */
export function isOver(installation: Installation, { id, state, waitsForDead }: Join): boolean {
  const isDone = (task: Task): boolean =>
    !isLive(task) &&
    (!waitsForDead || task.wasDeletedDead === true || [null, 'completed'].includes(task.countsAs));
  return state === 'open' && installation.tasks.filter(({ joinId }) => joinId === id).every(isDone);
}

/** J3: whether a join stays open until an operator acts. */
export function isBlocked(installation: Installation, join: Join): boolean {
  return join.state === 'open' && countsOf(installation, join).live === 0 && !isOver(installation, join);
}

/** J1, J4: enqueues a batch with its join, unless one of its tasks is a duplicate. */
export function openJoin(
  installation: Installation,
  { tasks, join }: Extract<Command, { kind: 'open-join' }>,
  nowMs: number,
): ItemResult[] {
  if (enqueue(copyInstallation(installation), tasks, nowMs).some(({ deduplicated }) => deduplicated))
    return [{ id: join.id, status: 'error', code: 'dedup_conflict' }];
  installation.joins.push({ ...join, state: 'open', end: null });
  return enqueue(installation, tasks, nowMs, { joinId: join.id });
}

/** J2: enqueues the final task of a join that is over, or of a blocked join that an operator closes (J3). */
export function closeJoin(
  installation: Installation,
  { id, taskId = installation.nextId, isForced = false }: Extract<Command, { kind: 'close-join' }>,
  nowMs: number,
): ItemResult[] {
  const join = installation.joins.find((one) => one.id === id);
  if (join === undefined || !(isForced ? isBlocked : isOver)(installation, join)) return [];
  join.end = { counts: countsOf(installation, join), taskId, atMs: nowMs };
  join.state = 'closed';
  return enqueue(installation, [{ ...join.finalTask, id: taskId }], nowMs);
}

/** J2: the final task of a deleted join never comes. Its tasks stay. */
export function deleteJoin(installation: Installation, id: number): ItemResult[] {
  const join = installation.joins.find((one) => one.id === id && one.state !== 'deleted');
  if (join?.state !== 'open')
    return [{ id, status: 'error', code: join === undefined ? 'join_not_found' : 'conflict' }];
  join.state = 'deleted';
  return [{ id, status: 'ok' }];
}
