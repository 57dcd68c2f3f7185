import { Inject, Injectable } from '@nestjs/common';
import type { Logger } from 'pino';
import { QueueBookmark } from '../../core/transaction/bookmarks.js';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import { pauseFactor } from '../../core/transaction/type-walks.js';
import { Database } from '../../database/database.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { timeReadFromStart } from '../../store/bookmarked-reads.js';
import { reportSlowQueues } from '../../store/slow-queues.js';
import { LOGGER } from '../../telemetry/logger.js';
import { Metrics } from '../../telemetry/metrics.js';

/** A queue gets a bookmark when a read from its start takes this long, and loses it below the half. */
const slowReadMs = 2;
/** A busy server makes any one read slow, so the quickest of these counts. */
const trials = 3;
/** A read may be quick by chance, as when it ends at a task that has just arrived. So a bookmark outlasts some. */
const quickTimings = 3;
/** A read this slow needs no second trial. */
const certainMs = 200;
/** The reads of a queue are timed once work on it has taken this long. */
const usedForMs = 100;
const queuesPerRun = 5;
const shortestPauseMs = 3_000;
const reportEveryMs = 5_000;

/** The last slow timing of a queue that has a bookmark. */
interface Timing {
  readonly readMs: number;
  readonly againAtMs: number;
  /** How many timings have been quick since. */
  readonly quickOnes: number;
}

/** Gives a bookmark to each queue whose reads from the start are slow, and reports those queues for `old-snapshot`. */
@Injectable()
export class FindSlowReads implements Job {
  readonly name = 'find-slow-reads';
  readonly intervalMs = 1_000;
  private readonly timings = new Map<number, Timing>();
  private reportAtMs = 0;
  private readonly reads;

  constructor(
    private readonly database: Database,
    private readonly transactions: TaskTransactions,
    @Inject(LOGGER) private readonly logger: Logger,
    metrics: Metrics,
  ) {
    const { bookmarks } = transactions;
    metrics.gauge(
      { name: 'spool_bookmarked_queues', help: 'Queues that this replica reads from a bookmark.' },
      () => [{ labels: {}, value: bookmarks.byQueue.size }],
    );
    this.reads = metrics.counter({
      name: 'spool_bookmarked_reads_total',
      help: 'Reads of ready tasks that began at a bookmark.',
    });
  }

  async run(): Promise<void> {
    const { bookmarks } = this.transactions;
    this.reads.inc(bookmarks.reads);
    bookmarks.reads = 0;
    for (const queueId of this.dueQueues()) await this.time(queueId);
    if (this.timings.size === 0 || performance.now() < this.reportAtMs) return;
    this.reportAtMs = performance.now() + reportEveryMs;
    await this.database.write((sql) => reportSlowQueues(sql, this.timings));
  }

  /** The queues with a bookmark whose pause is over, and the busiest of the others. */
  private dueQueues(): number[] {
    const nowMs = performance.now();
    const again = [...this.timings].filter(([, { againAtMs }]) => againAtMs <= nowMs);
    const busiest = [...this.transactions.bookmarks.usedMs]
      .filter(([id, spentMs]) => spentMs >= usedForMs && !this.timings.has(id))
      .sort(([, left], [, right]) => right - left)
      .slice(0, queuesPerRun);
    return [...busiest, ...again].map(([id]) => id);
  }

  private async time(queueId: number): Promise<void> {
    const { byQueue, usedMs } = this.transactions.bookmarks;
    usedMs.delete(queueId);
    const last = this.timings.get(queueId);
    const slowMs = last === undefined ? slowReadMs : slowReadMs / 2;
    const readMs = await this.quickestRead(queueId, slowMs);
    const againAtMs = performance.now() + Math.max(shortestPauseMs, pauseFactor * trials * readMs);
    if (readMs >= slowMs) {
      this.timings.set(queueId, { readMs, againAtMs, quickOnes: 0 });
      if (last !== undefined) return;
      byQueue.set(queueId, new QueueBookmark());
      this.logger.info(
        { queueId, readMs },
        'reads of a queue pass many deleted rows, and now begin at a bookmark',
      );
    } else if (last !== undefined && last.quickOnes + 1 < quickTimings) {
      this.timings.set(queueId, { ...last, againAtMs, quickOnes: last.quickOnes + 1 });
    } else if (this.timings.delete(queueId)) {
      byQueue.delete(queueId);
      this.logger.info({ queueId }, 'reads of a queue are quick again');
    }
  }

  private quickestRead(queueId: number, slowMs: number): Promise<number> {
    return this.database.read(async (sql) => {
      if (!sql.isPipelined) return 0;
      let readMs = await timeReadFromStart(sql, queueId);
      for (let trial = 1; trial < trials && readMs >= slowMs && readMs < certainMs; trial += 1)
        readMs = Math.min(readMs, await timeReadFromStart(sql, queueId));
      return readMs;
    });
  }
}
