/**
 * While any transaction keeps an old snapshot, the database cannot purge the index entries of tasks that have left a
 * queue. A read from the start of the queue has to skip all those entries. A bookmark lets the read begin after them
 * (ADR 49).
 *
 * Two kinds of read maintain a bookmark:
 * - A "look" begins at the bookmark, and moves it forward.
 * - A "sweep" begins at the start of the index, and moves the bookmark back if it finds an earlier task.
 */
import { BoundedMap } from '../../shared/collections.js';
import { type Bookmark, indexStart } from '../claim/ready-index.js';
import type { ReadyNotices } from '../claim/ready-notices.js';

/**
 * Another replica can add a task at a position that this replica's bookmark skips. This is the longest time for which
 * such a task can go unnoticed.
 */
export const maxDelayMs = 5_000;
/**
 * A bookmark stays at least this far behind the clock. A task gets its time before its transaction commits, so tasks
 * with slightly earlier times can still appear.
 */
const openCommitMs = 250;

const earlierOf = (left: Bookmark, right: Bookmark | undefined): Bookmark =>
  right === undefined ? left : left.map((atMs, priority) => Math.min(atMs, right[priority] ?? Infinity));

const nothing: Bookmark = indexStart.map(() => Infinity);

/**
 * The bookmark of one queue on this replica, or of one type in a queue. The times in a bookmark are by the database's
 * clock. All other times are from `performance.now()`.
 */
export class QueueBookmark {
  /** The first due tasks, if an old task keeps the bookmark from moving up. Only then do types get their own bookmarks. */
  heldAtMs: Bookmark | undefined;
  readonly byType = new Map<string | null, QueueBookmark>();
  usedAtMs = 0;
  private place = indexStart;
  /**
   * The earliest times passed to `notice` since the last call of `moveUp` or `stay`. A read in progress may have missed
   * those tasks, so `moveUp` must not advance the bookmark past them.
   */
  private noticed = nothing;
  private trustedUntilMs = 0;

  /**
   * Returns where reads should begin. That is the bookmark only if the index has recently been read from its start (see
   * `swept`). Otherwise it is the start of the index, so that tasks before the bookmark do not wait too long.
   */
  at(nowMs: number): Bookmark {
    return nowMs < this.trustedUntilMs ? this.place : indexStart;
  }

  /** Moves the bookmark back to include newly eligible tasks. `earliestMs` has their earliest time per priority. */
  notice(earliestMs: Bookmark): void {
    this.place = earlierOf(this.place, earliestMs);
    this.noticed = earlierOf(this.noticed, earliestMs);
  }

  /** Records a sweep, which is a read from the start of the index. `firstMs` has the first due time per priority. */
  swept(firstMs: Bookmark, startedAtMs: number): void {
    this.notice(firstMs);
    this.trustedUntilMs = startedAtMs + maxDelayMs;
  }

  /** Records a read that began at the bookmark, and advances the bookmark to the first tasks that the read found. */
  moveUp(firstMs: Bookmark, databaseNowMs: number): void {
    this.place = earlierOf(firstMs, this.noticed).map((atMs) => Math.min(atMs, databaseNowMs - openCommitMs));
    this.stay();
  }

  /**
   * Records that a read from the bookmark was fast, so the bookmark need not advance. Advancing has a cost: more new
   * tasks would land before the bookmark, where only a read from the start of the index finds them.
   */
  stay(): void {
    this.noticed = nothing;
  }
}

const maxUsedQueues = 10_000;
/** Each bookmark costs periodic reads, so further types share the bookmark of their queue. */
const maxTypes = 20;

/** This replica's bookmarks. A queue has a bookmark only if reading from the start of its index is slow. */
export class Bookmarks {
  readonly byQueue = new Map<number, QueueBookmark>();
  /** Map from queue id to the time spent on that queue since its read speed was last measured. */
  readonly usedMs = new BoundedMap<number, number>(maxUsedQueues);
  /** How many reads have begun at a bookmark. */
  reads = 0;

  /**
   * Whether the database is behind in purging deleted index entries. One bookmarked queue is enough evidence, because a
   * late purge affects all indexes.
   */
  get isPurgeBehind(): boolean {
    return this.byQueue.size > 0;
  }

  /**
   * Where a read of a queue begins; undefined if the queue has no bookmark. A transaction passes the tasks that it has
   * made eligible as `uncommitted`, so that its own reads find them.
   */
  of(queueId: number, uncommitted?: ReadyNotices): Bookmark | undefined {
    const bookmark = this.byQueue.get(queueId);
    if (bookmark === undefined) return undefined;
    const place = bookmark.at(performance.now());
    if (place.some((atMs) => atMs > 0)) this.reads += 1;
    return earlierOf(place, uncommitted?.earliestIn(queueId));
  }

  /** Where a read of one type begins: at the type's own bookmark, or at the queue's bookmark `from` if that is later. */
  ofType(queueId: number, type: string | null, from: Bookmark, uncommitted?: ReadyNotices): Bookmark {
    const ofQueue = this.byQueue.get(queueId);
    if (ofQueue?.heldAtMs === undefined) return from;
    const bookmark = ofQueue.byType.get(type) ?? new QueueBookmark();
    if (ofQueue.byType.size < maxTypes) ofQueue.byType.set(type, bookmark);
    bookmark.usedAtMs = performance.now();
    const place = earlierOf(bookmark.at(bookmark.usedAtMs), uncommitted?.earliestIn(queueId));
    return from.map((atMs, priority) => Math.max(atMs, place[priority] ?? 0));
  }

  /** Notes the tasks that a committed transaction has made eligible. */
  notice(ready: ReadyNotices): void {
    if (!this.isPurgeBehind) return;
    for (const queueId of ready.queueIds) {
      const ofQueue = this.byQueue.get(queueId);
      if (ofQueue === undefined) continue;
      const earliestMs = ready.earliestIn(queueId);
      for (const bookmark of [ofQueue, ...ofQueue.byType.values()]) bookmark.notice(earliestMs);
    }
  }

  noteUse(queueId: number, spentMs: number): void {
    this.usedMs.set(queueId, (this.usedMs.get(queueId) ?? 0) + spentMs);
  }
}
