import { BoundedMap } from '../../shared/collections.js';
import { Bookmarks } from '../../store/bookmarks/bookmarks.js';
import type { OverrideNow } from '../../store/queues/overrides.js';
import type { QueueRecord } from '../../store/queues/queues.js';
import type { TaskLocation } from '../../store/tasks/tasks.js';
import { RingStates } from './ring-states.js';
import { Marks } from '../../shared/marks.js';

const maxQueues = 10_000;
const maxLocations = 100_000;
const keptMs = 180_000;

interface Noted {
  readonly notedAtMs: number;
}

interface NotedQueue extends Noted {
  readonly queue: QueueRecord;
}

/** The paused keys of a queue at one version of its overrides. */
export interface PausedKeys {
  readonly overridesVersion: number;
  /** The paused limit keys; null if there are too many to cache. */
  readonly keys: ReadonlySet<string> | null;
  readonly endless: readonly OverrideNow[];
}

/**
 * What a replica remembers between transactions: rows, facts about queues, and the features in use.
 *
 * The rows are recently read queues, and the queue and thread of each task that this replica handed out. They let a
 * transaction lock all that it needs in one round trip. The transaction rereads each row under its locks, and is
 * retried if an entry was stale.
 */
export class ReplicaCache {
  /** Whether large payloads get rows of their own. The job `check-schema` sets it once no replica of 0.13.0 can serve. */
  storesPayloadsApart = false;
  readonly rings = new RingStates();
  /** The queues whose main lanes may have tasks for the job `park-backlogs`, which sets `onBacklog`. */
  readonly backlogIds = new Set<number>();
  onBacklog: (() => void) | undefined;
  /** The queues in which claims do not search behind a long run of keyed tasks at present (`claim/main-front.ts`). */
  readonly restingSearches = new Marks();
  /** The ids of the queues whose lanes this replica does not write at present, because one may be locked for long. */
  readonly lockedLanes = new Marks();
  /** The lanes whose positions this replica has lately raised, by queue id and limit key. */
  readonly raisedLanes = new Marks();
  /** The queues in which an early claim has lately found stored ready tasks. */
  readonly withReadyTasks = new Marks();
  /** The queues in which this replica has written a note for callers without types (L9). */
  readonly notedWithoutTypes = new Marks();
  readonly bookmarks = new Bookmarks();
  private readonly queuesById = new BoundedMap<number, NotedQueue>(maxQueues);
  private readonly queuesByName = new BoundedMap<string, NotedQueue>(maxQueues);
  private readonly locations = new BoundedMap<string, TaskLocation & Noted>(maxLocations);
  private readonly pausedKeys = new Map<number, PausedKeys & Noted>();
  /** When `prune` last ran. New entries are stamped with this time, which saves reading the clock for each task. */
  private prunedAtMs = performance.now();

  /** Evicts old entries. This is needed because replicas are not told when others end a task or delete a queue. */
  prune(nowMs: number): void {
    this.prunedAtMs = nowMs;
    const maps: Map<unknown, Noted>[] = [this.queuesById, this.queuesByName, this.locations, this.pausedKeys];
    for (const map of maps)
      for (const [key, { notedAtMs }] of map) if (nowMs - notedAtMs > keptMs) map.delete(key);
  }

  noteBacklog(queueId: number): void {
    if (this.backlogIds.has(queueId)) return;
    this.backlogIds.add(queueId);
    this.onBacklog?.();
  }

  noteQueue(queue: QueueRecord): void {
    const noted = { queue, notedAtMs: this.prunedAtMs };
    this.queuesById.set(queue.id, noted);
    this.queuesByName.set(queue.name, noted);
  }

  noteQueues(queues: Iterable<QueueRecord>): void {
    for (const queue of queues) this.noteQueue(queue);
  }

  /** Evicts the name of a queue that no longer exists. */
  forgetQueue(name: string): void {
    this.queuesByName.delete(name);
  }

  get queues(): QueueRecord[] {
    return Array.from(this.queuesByName.values(), ({ queue }) => queue);
  }

  queueNamed(name: string): QueueRecord | undefined {
    return this.queuesByName.get(name)?.queue;
  }

  queueOf(id: number): QueueRecord | undefined {
    return this.queuesById.get(id)?.queue;
  }

  notePausedKeys(queueId: number, paused: PausedKeys): void {
    this.pausedKeys.set(queueId, { ...paused, notedAtMs: this.prunedAtMs });
  }

  pausedKeysOf(queueId: number): PausedKeys | undefined {
    return this.pausedKeys.get(queueId);
  }

  /** Caches the queue and the thread of each task. */
  noteLocations(tasks: readonly TaskLocation[]): void {
    for (const { id, queueId, threadKey } of tasks)
      this.locations.set(id, { id, queueId, threadKey, notedAtMs: this.prunedAtMs });
  }

  /** Forgets tasks that have ended. */
  forgetLocations(ids: readonly string[]): void {
    for (const id of ids) this.locations.delete(id);
  }

  locationOf(id: string): TaskLocation | undefined {
    return this.locations.get(id);
  }
}
