import { applyChange, arrive } from './changes.js';
import type { ItemResult, NewTask } from './commands.js';
import { type Installation, queueNamed } from './installation.js';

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

/** The first task of a key whose window is open; undefined without such a key. */
function firstOfKey(
  installation: Installation,
  { queue, dedupKey }: NewTask,
  nowMs: number,
): number | undefined {
  if (dedupKey === undefined || queueNamed(installation, queue).dedupWindowMs === 0) return undefined;
  const known = installation.dedupKeys.find((one) => one.queue === queue && one.key === dedupKey);
  return known !== undefined && known.expiresAtMs > nowMs ? known.taskId : undefined;
}

/** Opens the window of a task's key, if it has one. */
function openWindow(installation: Installation, item: NewTask, taskId: number, nowMs: number): void {
  const { queue, dedupKey } = item;
  const { dedupWindowMs } = queueNamed(installation, queue);
  if (dedupKey === undefined || dedupWindowMs === 0) return;
  installation.dedupKeys = [
    ...installation.dedupKeys.filter((one) => one.queue !== queue || one.key !== dedupKey),
    { queue, key: dedupKey, taskId, expiresAtMs: nowMs + dedupWindowMs },
  ];
}

/** Enqueues a batch in request order. Each result has the id and the time of the task, or the first task of its key. */
export function enqueue(installation: Installation, tasks: readonly NewTask[], nowMs: number): ItemResult[] {
  return tasks.map((item): ItemResult => {
    const first = firstOfKey(installation, item, nowMs);
    if (first !== undefined) return { id: first, status: 'ok', deduplicated: true };
    const queue = queueNamed(installation, item.queue);
    const thread = threadName(installation, item.queue, item.threadId);
    const id = installation.nextId;
    let scheduledAtMs = item.scheduledAtMs ?? nowMs;
    applyChange(installation, nowMs, () => {
      if (item.scheduledAtMs === undefined) scheduledAtMs = timeOfArrival(installation, thread, nowMs);
      const { maxAttempts = queue.maxAttempts, backoff = null, type = null, payload = null } = item;
      arrive(installation, {
        queue: item.queue,
        thread,
        type,
        payload,
        priority: item.priority ?? 5,
        limitKey: item.limitKey ?? null,
        scheduledAtMs,
        maxAttempts,
        backoff,
      });
    });
    openWindow(installation, item, id, nowMs);
    return { id, status: 'ok', scheduledAtMs };
  });
}
