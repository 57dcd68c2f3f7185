import { Injectable } from '@nestjs/common';
import { maxDelayMs, type QueueBookmark } from '../../store/bookmarks/bookmarks.js';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import { pauseFactor } from '../../shared/time.js';
import { Database } from '../../database/database.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { findFirstDue } from '../../store/bookmarks/bookmarked-reads.js';
import { type Bookmark, indexStart } from '../../store/claim/ready-index.js';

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

  async run(): Promise<void> {
    for (const [queueId, bookmark] of this.transactions.bookmarks.byQueue) {
      const pace = this.paces.get(bookmark) ?? { sweepAtMs: 0, lookAtMs: 0, lookPauseMs: 0 };
      this.paces.set(bookmark, pace);
      if (performance.now() >= pace.sweepAtMs) await this.sweep(queueId, bookmark, pace);
      if (performance.now() >= pace.lookAtMs) await this.look(queueId, bookmark, pace);
    }
  }

  private async sweep(queueId: number, bookmark: QueueBookmark, pace: Pace): Promise<void> {
    const startedAtMs = performance.now();
    const { result, tookMs } = await this.read(queueId, indexStart);
    bookmark.swept(result, startedAtMs);
    const pauseMs = Math.min(pauseFactor * tookMs, maxDelayMs - reserveMs - 2 * tookMs);
    pace.sweepAtMs = startedAtMs + Math.max(shortestSweepPauseMs, pauseMs);
  }

  private async look(queueId: number, bookmark: QueueBookmark, pace: Pace): Promise<void> {
    const { result, tookMs, nowMs } = await this.read(queueId, bookmark.at(performance.now()));
    const isSlow = tookMs >= slowLookMs;
    if (isSlow) bookmark.moveUp(result, nowMs);
    else bookmark.stay();
    pace.lookPauseMs = isSlow ? 0 : Math.min(longestLookPauseMs, pace.lookPauseMs + intervalMs);
    pace.lookAtMs = performance.now() + pace.lookPauseMs;
  }

  private read(queueId: number, from: Bookmark): ReturnType<typeof findFirstDue> {
    return this.database.readInTransaction((sql) => findFirstDue(sql, queueId, from));
  }
}
