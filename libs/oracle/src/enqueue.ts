import { applyChange, arrive } from './changes.js';
import type { Accepted, NewTask } from './commands.js';
import { type Installation, queueNamed, type Task } from './installation.js';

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

/** Opens the window of a task's key, if it has one. */
function openWindow(installation: Installation, item: NewTask, taskId: number, nowMs: number): void {
  const { queue, dedupKey } = item;
  const { dedupWindowMs } = queueNamed(installation, queue);
  if (dedupKey === undefined || dedupWindowMs === 0) return;
  installation.dedupKeys = [
    ...installation.dedupKeys.filter((one) => one.queue !== queue || one.key !== dedupKey),
    { queue, key: dedupKey, taskId, content: contentOf(item), expiresAtMs: nowMs + dedupWindowMs },
  ];
}

/** Adds a task as part of a change. The result has its id and time, or the id of the first task of its key. */
export function admit(
  installation: Installation,
  item: NewTask,
  nowMs: number,
  links: Partial<Task> = {},
): Accepted {
  const first = openKey(installation, item, nowMs);
  if (first !== undefined) return { id: first.taskId, status: 'ok', deduplicated: true };
  const queue = queueNamed(installation, item.queue);
  const thread = threadName(installation, item.queue, item.threadId);
  const scheduledAtMs = item.scheduledAtMs ?? timeOfArrival(installation, thread, nowMs);
  const { id = installation.nextId, maxAttempts = queue.maxAttempts, backoff = null } = item;
  const { ttlMs = queue.ttlMs } = item;
  const expiresAtMs = item.expiresAtMs ?? (ttlMs === null ? null : Math.max(nowMs, scheduledAtMs) + ttlMs);
  arrive(installation, {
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
    ...links,
  });
  openWindow(installation, item, id, nowMs);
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
