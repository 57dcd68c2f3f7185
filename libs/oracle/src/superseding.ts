import type { NewTask } from './commands.js';
import { type Installation, isLive, queueNamed, type Task, visibleTask } from './installation.js';

/** A place in a thread: its front, or a time. */
type Place = { readonly isPinned: true } | { readonly scheduledAtMs: number };

const isReserved = ({ tasks }: Installation, { id }: Task): boolean =>
  tasks.some(({ lease }) => lease?.reservation?.ids.includes(id) === true);

/** D2, D5: the task that a replacing enqueue outdates. That is the task of its key, or the latest restart of that task. */
export function olderTaskOf(
  installation: Installation,
  { queue, dedupKey, dedupMode, type = null }: NewTask,
  { thread, nowMs }: { readonly thread: string | null; readonly nowMs: number },
): Task | undefined {
  const key = installation.dedupKeys.find((one) => one.queue === queue && one.key === dedupKey);
  if (dedupMode === undefined || key === undefined || (key.expiresAtMs <= nowMs && !key.isKept))
    return undefined;
  let task = visibleTask(installation, key.taskId);
  while (task?.state === 'RESTARTED') task = visibleTask(installation, task.replacedBy ?? 0);
  if (task === undefined || task.state === 'COMPLETED' || task.state === 'FORWARDED') return undefined;
  return task.thread === thread && task.type === type && task.joinId === null ? task : undefined;
}

/** Whether a task waits in its queue, so that no worker can have it. */
export const isWaiting = (installation: Installation, task: Task): boolean =>
  task.state === 'ENQUEUED' && !isReserved(installation, task);

/** D1: whether an enqueue may give a task another payload. */
export const isReplaceable = (installation: Installation, task: Task): boolean =>
  isWaiting(installation, task) && task.attempt === 0 && !task.isPossiblyRun && task.restartedFrom === null;

/** D2: cancels a superseded task. Returns the place that it leaves to the newer task, if it leaves one. */
export function vacate(installation: Installation, task: Task, nowMs: number): Place | undefined {
  const isInFront = task.state === 'IN_PROGRESS' || task.isPinned === true;
  task.state = 'CANCELLED';
  task.retainedFromMs = nowMs;
  delete task.isPinned;
  const isStrict = task.thread !== null && queueNamed(installation, task.queue).retryOrder === 'block';
  const newer = visibleTask(installation, task.supersededBy ?? 0);
  const isGone = newer === undefined ? (task.supersededBy ?? 0) < installation.nextId : !isLive(newer);
  if (!isStrict || !task.passesPlace || isGone) return undefined;
  if (isInFront) return { isPinned: true };
  for (const other of installation.tasks) {
    const isTied = other.thread === task.thread && other.scheduledAtMs === task.scheduledAtMs;
    if (isTied && other.state === 'ENQUEUED' && other.id > task.id && !other.isPinned)
      other.scheduledAtMs += 1;
  }
  return { scheduledAtMs: task.scheduledAtMs };
}

/** D2: cancels a task that was superseded while a worker had it. */
export function cancelSuperseded(installation: Installation, task: Task, nowMs: number): void {
  const place = vacate(installation, task, nowMs);
  Object.assign(visibleTask(installation, task.supersededBy ?? 0) ?? {}, place);
}

/** D2: cancels the superseded tasks that are no longer reserved, from the front of their threads. */
export function cancelHandedBack(installation: Installation, nowMs: number): void {
  const handedBack = installation.tasks
    .filter((task) => task.supersededBy !== undefined && !task.isPinned && isWaiting(installation, task))
    .sort((left, right) => left.scheduledAtMs - right.scheduledAtMs || left.id - right.id);
  for (const task of handedBack) cancelSuperseded(installation, task, nowMs);
}

/** D5: whether a restart by filter leaves a dead task out. */
export const isOutdated = ({ holds }: Installation, { id, supersededBy }: Task): boolean =>
  supersededBy !== undefined && holds.every(({ deadId }) => deadId !== id);
