import { Injectable } from '@nestjs/common';
import { maxDelayMs, type QueueBookmark } from '../../store/bookmarks/bookmarks.js';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import { pauseFactor } from '../../shared/time.js';
import { Database } from '../../database/database.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { findFirstDue } from '../../store/bookmarks/bookmarked-reads.js';
import { type Bookmark, indexStart, type ReadyStep } from '../../store/claim/ready-index.js';

const intervalMs = 100;
/**
 * A bookmark is the index position at which claims start to read a queue. It is moved forward, past deleted rows, when
 * a read from it takes this long.
 */
const slowLookMs = 0.7;
const longestLookPauseMs = 1_600;
const shortestSweepPauseMs = 1_000;
/**
 * A safety margin that shortens the pause between sweeps, which are reads from the start of the index. Even a sweep
 * that starts late must finish in time to find a skipped task within `maxDelayMs`.
 */
const reserveMs = 1_000;
/** A due task of this age holds its queue's bookmark back. A type's bookmark is dropped after this long without use. */
const staleMs = 5_000;

type Range = Pick<ReadyStep, 'queueId' | 'type'>;

/** When the next reads of a queue are due, by `performance.now()`. */
interface Pace {
  sweepAtMs: number;
  lookAtMs: number;
  lookPauseMs: number;
}

/**
 * Maintains this replica's bookmarks, the positions in the ready index at which claims begin to read. `look` reads from
 * a bookmark and advances it past deleted rows. `sweep` reads from the start of the index, and moves the bookmark back
 * if other replicas have inserted tasks before it.
 */
@Injectable()
export class MoveBookmarks implements Job {
  readonly name = 'move-bookmarks';
  readonly intervalMs = intervalMs;
  private readonly paces = new WeakMap<QueueBookmark, Pace>();

  constructor(
    private readonly database: Database,
    private readonly transactions: TaskTransactions,
  ) {}

  workCondition(): boolean {
    return this.transactions.bookmarks.byQueue.size > 0;
  }

  async run(): Promise<void> {
    for (const [queueId, bookmark] of this.transactions.bookmarks.byQueue) {
      await this.move({ queueId }, bookmark);
      for (const [type, ofType] of bookmark.byType)
        if (performance.now() - ofType.usedAtMs > staleMs) bookmark.byType.delete(type);
        else await this.move({ queueId, type }, ofType, bookmark);
    }
  }

  private async move(range: Range, bookmark: QueueBookmark, ofQueue?: QueueBookmark): Promise<void> {
    const pace = this.paces.get(bookmark) ?? { sweepAtMs: 0, lookAtMs: 0, lookPauseMs: 0 };
    this.paces.set(bookmark, pace);
    const startedAtMs = performance.now();
    if (startedAtMs >= pace.sweepAtMs) await this.sweep(range, bookmark, pace);
    if (performance.now() < pace.lookAtMs) return;
    await this.look(range, bookmark, pace);
    const nowMs = performance.now();
    const isAhead = (atMs: number, priority: number): boolean =>
      atMs > (ofQueue?.heldAtMs?.[priority] ?? Infinity) + staleMs;
    if (ofQueue === undefined || bookmark.at(nowMs).some(isAhead)) return;
    // A type's bookmark that does not get ahead of the backlog gains nothing, so its reads rest.
    pace.lookAtMs = nowMs + Math.max(staleMs, pauseFactor * (nowMs - startedAtMs));
    pace.sweepAtMs = pace.lookAtMs;
  }

  private async sweep(range: Range, bookmark: QueueBookmark, pace: Pace): Promise<void> {
    const startedAtMs = performance.now();
    const { result, tookMs } = await this.read(range, indexStart);
    bookmark.swept(result, startedAtMs);
    const pauseMs = Math.min(pauseFactor * tookMs, maxDelayMs - reserveMs - 2 * tookMs);
    pace.sweepAtMs = startedAtMs + Math.max(shortestSweepPauseMs, pauseMs);
  }

  private async look(range: Range, bookmark: QueueBookmark, pace: Pace): Promise<void> {
    const { result, tookMs, nowMs } = await this.read(range, bookmark.at(performance.now()));
    bookmark.heldAtMs = result.some((atMs) => atMs < nowMs - staleMs) ? result : undefined;
    const isSlow = tookMs >= slowLookMs;
    if (isSlow) bookmark.moveUp(result, nowMs);
    else bookmark.stay();
    pace.lookPauseMs = isSlow ? 0 : Math.min(longestLookPauseMs, pace.lookPauseMs + intervalMs);
    pace.lookAtMs = performance.now() + pace.lookPauseMs;
  }

  private read(range: Range, from: Bookmark): ReturnType<typeof findFirstDue> {
    return this.database.readInTransaction((sql) => findFirstDue(sql, range, from));
  }
}
