import { applyChange } from './changes.js';
import type { ItemResult } from './commands.js';
import { byFirstRun, firstTokenOf } from './first-runs.js';
import { type Installation, membersOf, type Task } from './installation.js';

function hasFailed({ state, attempt, restartedFrom, scheduledAtMs }: Task, nowMs: number): boolean {
  return state === 'ENQUEUED' && (attempt > 0 || (restartedFrom !== null && scheduledAtMs <= nowMs));
}

function timesInThread(installation: Installation, thread: string, nowMs: number): [Task, number][] {
  const members = membersOf(installation, thread);
  const failed = members
    .filter((task) => hasFailed(task, nowMs))
    .map((task) => ({ task, id: task.id, token: firstTokenOf(installation, task) }))
    .sort(byFirstRun);
  const firstMs = Math.min(nowMs, ...members.map(({ scheduledAtMs }) => scheduledAtMs)) - failed.length;
  if (firstMs >= 0) return failed.map(({ task }, place) => [task, firstMs + place]);
  let atMs = 0;
  return failed.map(({ task }, place) => {
    if ((failed[place - 1]?.id ?? 0) > task.id) atMs += 1;
    return [task, atMs];
  });
}

/** R30: the tasks that a retry of these tasks selects, with their new times. */
export function retryTimes(
  installation: Installation,
  ids: readonly number[],
  nowMs: number,
): [Task, number][] {
  const failed = installation.tasks.filter((task) => ids.includes(task.id) && hasFailed(task, nowMs));
  const threads = new Set(failed.flatMap(({ thread }) => thread ?? []));
  const free = failed.filter(({ thread, scheduledAtMs }) => thread === null && scheduledAtMs > nowMs);
  return [
    ...free.map((task): [Task, number] => [task, nowMs]),
    ...[...threads].flatMap((thread) => timesInThread(installation, thread, nowMs)),
  ];
}

/** R30: makes the failed ones of these tasks due, with the other failed members of their threads. */
export function retryNow(installation: Installation, ids: readonly number[], nowMs: number): ItemResult[] {
  const times = retryTimes(installation, ids, nowMs);
  applyChange(installation, nowMs, () => {
    for (const [task, atMs] of times) task.scheduledAtMs = atMs;
  });
  return times.map(([{ id }, scheduledAtMs]) => ({ id, status: 'ok', scheduledAtMs }));
}
