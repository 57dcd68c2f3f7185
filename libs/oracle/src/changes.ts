import type { ItemResult } from './commands.js';
import { headOf, type Installation, isEligible, isLive, queueNamed, type Task } from './installation.js';
import { cancelHandedBack } from './superseding.js';

/** The time by which a newly eligible task is ordered in its queue: now at the earliest if the queue is fair. */
function eligibleTime(installation: Installation, task: Task, nowMs: number): number {
  const isFair = queueNamed(installation, task.queue).ordering === 'fair';
  return isFair ? Math.max(task.scheduledAtMs, nowMs) : task.scheduledAtMs;
}

/**
 * Applies a change and its consequences: an eligible task with an unchanged time keeps its place in its queue, and
 * a thread without members ends (R10). Returns the threads in which a waiting member was promoted.
 */
export function applyChange(
  installation: Installation,
  nowMs: number,
  change: () => void,
): ReadonlySet<string> {
  // The time of each ENQUEUED task that is eligible; null for one that waits.
  const timesBefore = new Map<Task, number | null>();
  for (const task of installation.tasks)
    if (task.state === 'ENQUEUED')
      timesBefore.set(task, isEligible(installation, task) ? task.scheduledAtMs : null);

  const countBefore = installation.tasks.length;
  change();
  cancelHandedBack(installation, nowMs);
  // F2: a follow-up arrives while its origin is still in progress, so it waits like any other member.
  for (const task of installation.tasks.slice(countBefore))
    if (task.followsFrom !== null && task.restartedFrom === null) timesBefore.set(task, null);

  const promotedIn = new Set<string>();
  for (const task of installation.tasks) {
    if (!isEligible(installation, task)) continue;
    const timeBefore = timesBefore.get(task);
    if (timeBefore !== task.scheduledAtMs) task.eligibleAtMs = eligibleTime(installation, task, nowMs);
    if (timeBefore === null && task.thread !== null) promotedIn.add(task.thread);
  }
  installation.lastArrivals = installation.lastArrivals.filter(({ thread }) =>
    installation.tasks.some((task) => task.thread === thread && isLive(task)),
  );
  return promotedIn;
}

/**
 * Applies a batch item by item. The results of a thread with a promoted member name the head after the whole batch
 * as `promoted`.
 */
export function applyItems<Item extends { id: number }>(
  installation: Installation,
  items: readonly Item[],
  nowMs: number,
  change: (item: Item) => ItemResult,
): ItemResult[] {
  let results: ItemResult[] = [];
  const promotedIn = applyChange(installation, nowMs, () => {
    results = items.map(change);
  });
  return results.map((result): ItemResult => {
    const thread = installation.tasks.find((task) => task.id === result.id)?.thread ?? null;
    if (result.status === 'error' || thread === null || !promotedIn.has(thread)) return result;
    const head = headOf(installation, thread);
    const isItem = results.some(({ id, status }) => id === head?.id && status === 'ok');
    return head === undefined || isItem ? result : { promoted: head.id, ...result };
  });
}

type Arrival = Pick<
  Task,
  | 'queue'
  | 'thread'
  | 'type'
  | 'payload'
  | 'priority'
  | 'limitKey'
  | 'scheduledAtMs'
  | 'maxAttempts'
  | 'backoff'
> &
  Partial<Task>;

/** Adds a task with attempt 0 and no lease, by default with the next id. */
export function arrive(installation: Installation, arrival: Arrival): Task {
  const task: Task = {
    state: 'ENQUEUED',
    eligibleAtMs: arrival.scheduledAtMs,
    attempt: 0,
    lease: null,
    settlements: [],
    endedAtMs: null,
    retainedFromMs: null,
    failures: [],
    firstToken: null,
    restartedFrom: null,
    forwardedFrom: null,
    followsFrom: null,
    joinId: null,
    countsAs: null,
    replacedBy: null,
    id: installation.nextId,
    ...arrival,
  };
  installation.nextId = Math.max(installation.nextId, task.id + 1);
  installation.tasks.push(task);
  return task;
}
