import {
  advance,
  allowanceOf,
  comparePositions,
  dealAll,
  isExpiredAt,
  type Limit,
  limitOfKey,
  rankOf,
  type ReadyPosition,
  type RingCursor,
} from '@spool/thread-engine';
import type { DequeueRequest } from '@spool/contracts';
import type { QueueRecord, Store, TaskRecord } from './store.js';

interface ReadyTask extends ReadyPosition {
  readonly task: TaskRecord;
  readonly limitKey: string | null;
}

/** The limits that apply to a task, by limit key. The key null stands for the whole queue. */
export const limitsOf = (
  store: Store,
  { queue, fields: { limitKey = null } }: TaskRecord,
): Map<string | null, Limit> => {
  const { perKey = {}, ...ofQueue } = queue.configuration.limits;
  const all = new Map<string | null, Limit>([[null, ofQueue]]);
  return limitKey === null
    ? all
    : all.set(limitKey, limitOfKey(perKey, store.overrideOf(queue, limitKey).limits));
};

/** The ready tasks of a queue, in its order (R2, E1). */
const readyTasks = (store: Store, queue: QueueRecord): ReadyTask[] =>
  store
    .list(queue)
    .flatMap((task) => {
      const { id, eligibleAtMs, fields } = task;
      return eligibleAtMs === null || eligibleAtMs > store.nowMs || isExpiredAt(task, store.nowMs)
        ? []
        : { id, task, limitKey: fields.limitKey ?? null, rank: rankOf(fields.priority, eligibleAtMs) };
    })
    .sort(comparePositions);

/** Counts the leases of a queue, to tell which tasks its pauses and limits let start (R14, L1 to L3, L10). */
class Room {
  /** The key null stands for the whole queue. */
  readonly #inProgress = new Map<string | null, number>();

  constructor(
    private readonly store: Store,
    queue: QueueRecord,
  ) {
    for (const task of store.list(queue)) if (task.lease !== null) this.occupy(task);
  }

  occupy({ fields: { limitKey = null } }: TaskRecord): void {
    for (const key of new Set([null, limitKey]))
      this.#inProgress.set(key, (this.#inProgress.get(key) ?? 0) + 1);
  }

  allows(task: TaskRecord): boolean {
    const { store } = this;
    const hasAllowance = ([key, limit]: [string | null, Limit]): boolean => {
      const use = { inProgress: this.#inProgress.get(key) ?? 0, bucket: task.queue.buckets.get(key) ?? null };
      return allowanceOf(limit, use, store.nowMs) > 0;
    };
    return !store.isPaused(task) && [...limitsOf(store, task)].every(hasAllowance);
  }
}

/** A task that a dequeue could claim now, if there is one. */
export const findStartable = (store: Store, queue: QueueRecord): TaskRecord | undefined => {
  const room = new Room(store, queue);
  return readyTasks(store, queue).find(({ task }) => room.allows(task))?.task;
};

/** A key leaves the ring with its last ready task, and joins at the end with its next one. */
const updatePlaces = ({ ring }: QueueRecord, ready: readonly ReadyTask[]): void => {
  const keys = new Set(ready.flatMap(({ limitKey }) => limitKey ?? []));
  for (const key of ring.places.keys()) if (!keys.has(key)) ring.places.delete(key);
  for (const key of keys) if (!ring.places.has(key)) ring.places.set(key, (ring.lastPlace += 1));
};

const cursorOf = ({ ring }: QueueRecord, types: DequeueRequest['types']): RingCursor => {
  const name = [...new Set(types?.map((type) => JSON.stringify(type)))].sort().join();
  const cursor: RingCursor = ring.cursors.get(name) ?? new Map();
  ring.cursors.set(name, cursor);
  return cursor;
};

/**
 * Offers ready tasks to `claim` in the order of R20, until it has leased `max` of them. `claim` returns whether it has
 * leased the task.
 */
export const dealTasks = (
  store: Store,
  queue: QueueRecord,
  { max, types }: Pick<DequeueRequest, 'max' | 'types'>,
  claim: (task: TaskRecord) => boolean,
): void => {
  const ready = readyTasks(store, queue);
  updatePlaces(queue, ready);
  const { ring } = queue;
  const cursor = cursorOf(queue, types);
  const room = new Room(store, queue);
  let left = ready.filter(({ task }) => types?.includes(task.fields.type ?? null) !== false);
  for (let wanted = max; wanted > 0 && left.length > 0;) {
    const startable = left.filter(({ task }) => room.allows(task));
    const dealt = dealAll(startable, cursor, (key) => ring.places.get(key) ?? 0);
    let offered = 0;
    for (const next of dealt) {
      const { task } = next.task;
      offered += 1;
      // The rest is dealt anew, so that a task that cannot start uses nobody's turn.
      if (wanted === 0 || !room.allows(task) || !claim(task)) break;
      wanted -= 1;
      room.occupy(task);
      advance(cursor, [next], ring.lastPlace);
    }
    left = dealt.slice(offered).map(({ task }) => task);
  }
  const stillReady = ready.filter(({ task }) => task.lease === null);
  updatePlaces(queue, stillReady);
};
