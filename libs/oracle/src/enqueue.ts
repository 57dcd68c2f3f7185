import { applyChange, arrive } from './changes.js';
import type { Accepted, NewTask } from './commands.js';
import { type Installation, queueNamed, type Task } from './installation.js';
import { isReplaceable, isWaiting, olderTaskOf, vacate } from './superseding.js';

/** The name of a thread with its scope, so that equal ids in two scopes differ. */
export function threadName(
  installation: Installation,
  queueName: string,
  threadId: string | null,
): string | null {
  if (threadId === null) return null;
  const isOfQueue = queueNamed(installation, queueName).threadScope === 'queue';
  return isOfQueue ? `${queueName}/${threadId}` : `/${threadId}`;
}

/** R4: the later of now and the thread's last arrival without an explicit time. */
function timeOfArrival(installation: Installation, thread: string | null, nowMs: number): number {
  if (thread === null) return nowMs;
  const last = installation.lastArrivals.find((arrival) => arrival.thread === thread);
  if (last === undefined) {
    installation.lastArrivals.push({ thread, atMs: nowMs });
    return nowMs;
  }
  last.atMs = Math.max(last.atMs, nowMs);
  return last.atMs;
}

const contentOf = ({ threadId, type = null, payload = null }: NewTask): string =>
  JSON.stringify([threadId, type, payload]);

/** The key of a task, if its window is open. */
function openKey(installation: Installation, { queue, dedupKey }: NewTask, nowMs: number) {
  if (dedupKey === undefined || queueNamed(installation, queue).dedupWindowMs === 0) return undefined;
  const known = installation.dedupKeys.find((one) => one.queue === queue && one.key === dedupKey);
  return known !== undefined && known.expiresAtMs > nowMs ? known : undefined;
}

/** Whether the key of a task stands for a task with another thread, type or payload. */
export function differsFromFirst(installation: Installation, item: NewTask, nowMs: number): boolean {
  const known = openKey(installation, item, nowMs);
  return known !== undefined && known.content !== contentOf(item);
}

/** Opens the window of a task's key, if it has one. With a dedup mode, it counts from when the task is due (D1). */
function openWindow(installation: Installation, item: NewTask, task: Task, nowMs: number): void {
  const { queue, dedupKey } = item;
  const { dedupWindowMs } = queueNamed(installation, queue);
  if (dedupKey === undefined || dedupWindowMs === 0) return;
  const isKept = item.dedupMode !== undefined;
  const expiresAtMs = Math.max(nowMs, isKept ? task.scheduledAtMs : 0) + dedupWindowMs;
  installation.dedupKeys = [
    ...installation.dedupKeys.filter((one) => one.queue !== queue || one.key !== dedupKey),
    { queue, key: dedupKey, taskId: task.id, content: contentOf(item), isKept, expiresAtMs },
  ];
}

function expiryOf(
  installation: Installation,
  item: NewTask,
  scheduledAtMs: number,
  nowMs: number,
): number | null {
  const { ttlMs = queueNamed(installation, item.queue).ttlMs } = item;
  return item.expiresAtMs ?? (ttlMs === null ? null : Math.max(nowMs, scheduledAtMs) + ttlMs);
}

/** D1: gives a task that has not started the payload and the expiry of an enqueue, and with `debounce` its time. */
function replace(installation: Installation, task: Task, item: NewTask, nowMs: number): Accepted {
  task.payload = item.payload ?? null;
  if (item.dedupMode === 'debounce') task.scheduledAtMs = item.scheduledAtMs ?? nowMs;
  const expiresAtMs = expiryOf(installation, item, task.scheduledAtMs, nowMs);
  if (expiresAtMs === null) delete task.expiresAtMs;
  else task.expiresAtMs = expiresAtMs;
  openWindow(installation, item, task, nowMs);
  return { id: task.id, status: 'ok', deduplicated: true };
}

/** Adds a task as part of a change. The result has its id and time, or the id of the first task of its key. */
export function admit(
  installation: Installation,
  item: NewTask,
  nowMs: number,
  links: Partial<Task> = {},
): Accepted {
  const first = item.dedupMode === undefined ? openKey(installation, item, nowMs) : undefined;
  if (first !== undefined) return { id: first.taskId, status: 'ok', deduplicated: true };
  const queue = queueNamed(installation, item.queue);
  const thread = threadName(installation, item.queue, item.threadId);
  const { id = installation.nextId, maxAttempts = queue.maxAttempts, backoff = null } = item;
  const older = olderTaskOf(installation, item, { thread, nowMs });
  if (older !== undefined && isReplaceable(installation, older))
    return replace(installation, older, item, nowMs);
  const passesPlace = item.dedupMode === 'replace' && (item.scheduledAtMs ?? nowMs) <= nowMs;
  if (older !== undefined) Object.assign(older, { supersededBy: id, passesPlace });
  const place =
    older !== undefined && isWaiting(installation, older) ? vacate(installation, older, nowMs) : undefined;
  const { scheduledAtMs = timeOfArrival(installation, thread, nowMs) } = { ...item, ...place };
  const expiresAtMs = expiryOf(installation, item, scheduledAtMs, nowMs);
  const task = arrive(installation, {
    id,
    queue: item.queue,
    thread,
    type: item.type ?? null,
    payload: item.payload ?? null,
    priority: item.priority ?? 5,
    limitKey: item.limitKey ?? null,
    scheduledAtMs,
    maxAttempts,
    backoff,
    ...(expiresAtMs !== null && { expiresAtMs }),
    ...place,
    ...links,
  });
  openWindow(installation, item, task, nowMs);
  return { id, status: 'ok', scheduledAtMs };
}

/** Enqueues a batch in request order. */
export function enqueue(
  installation: Installation,
  tasks: readonly NewTask[],
  nowMs: number,
  links: Partial<Task> = {},
): Accepted[] {
  const results: Accepted[] = [];
  for (const item of tasks)
    applyChange(installation, nowMs, () => results.push(admit(installation, item, nowMs, links)));
  return results;
}
