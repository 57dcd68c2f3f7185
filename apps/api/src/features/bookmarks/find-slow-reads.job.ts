import { Inject, Injectable } from '@nestjs/common';
import type { Logger } from 'pino';
import { QueueBookmark } from '../../store/bookmarks/bookmarks.js';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import { pauseFactor } from '../../shared/time.js';
import { Database } from '../../database/database.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { timeReadFromStart } from '../../store/bookmarks/bookmarked-reads.js';
import { reportSlowQueues } from '../../store/bookmarks/slow-queues.js';
import { LOGGER } from '../../telemetry/logger.js';
import { Metrics } from '../../telemetry/metrics.js';

/**
 * The threshold for a slow read of a queue's ready tasks. A queue with slow reads gets a bookmark: an index position at
 * which reads start, to skip deleted rows. The bookmark is removed once a read without it takes less than half this
 * time.
 */
const slowReadMs = 2;
/**
 * How many consecutive measurements must be slow to add a bookmark, or quick to remove it. A single measurement can
 * mislead either way. Even on a healthy server, a read is slow just before deleted rows are purged, which happens about
 * once a second. And while an old snapshot blocks purging, a read can still be quick if it stops early at a new task.
 */
const timingsInRow = { slow: 6, quick: 4 } as const;
/** If a read takes this long, two slow measurements are enough to add a bookmark. */
const certainMs = 100;
/** An overloaded processor slows every read, so a read counts as quick unless it takes this many times its control. */
const controlFactor = 4;
/** A slow measurement is repeated at once, unless it is too slow to be chance. */
const repeatedUpToMs = 500;
/** A queue's read time is measured only after the replica has spent this much time working on the queue. */
const usedForMs = 100;
const queuesPerRun = 2;
/**
 * The minimum pause between measurements of a queue. The server purges deleted rows about once a second, so this is
 * deliberately not a whole number of seconds. Measurements then fall at different points of the purge cycle.
 */
const shortestPauseMs = 2_200;
const reportEveryMs = 5_000;
/**
 * The pause between measurements while no queue is known to be slow. Only one queue is picked after each pause. That is
 * enough, because an old database snapshot slows down all queues.
 */
const calmPauseMs = 1_000;

/** The latest slow measurement of a bookmarked queue, and when to measure again. */
interface Timing {
  readonly readMs: number;
  readonly againAtMs: number;
  readonly quickOnes: number;
}

/**
 * Gives a bookmark to each queue whose reads are slow, and reports those queues for the problem `old-snapshot`. A
 * bookmark is a position in the ready index at which reads begin. It skips the deleted rows that the database cannot
 * purge while an old snapshot is open.
 */
@Injectable()
export class FindSlowReads implements Job {
  readonly name = 'find-slow-reads';
  readonly intervalMs = 300;
  private readonly timings = new Map<number, Timing>();
  /** A map from queue id to the number of consecutive slow measurements, for queues without a bookmark. */
  private readonly candidates = new Map<number, number>();
  private reportAtMs = 0;
  private calmUntilMs = 0;
  private readonly reads;

  constructor(
    private readonly database: Database,
    private readonly transactions: TaskTransactions,
    @Inject(LOGGER) private readonly logger: Logger,
    metrics: Metrics,
  ) {
    const { bookmarks } = transactions;
    metrics.gauge('spool_bookmarked_queues', () => [{ labels: {}, value: bookmarks.byQueue.size }]);
    this.reads = metrics.counter('spool_bookmarked_reads_total');
  }

  workCondition(): boolean {
    return (
      this.transactions.bookmarks.reads +
        this.candidates.size +
        this.timings.size +
        this.busiestQueues().length >
      0
    );
  }

  async run(): Promise<void> {
    const { bookmarks } = this.transactions;
    this.reads.inc(bookmarks.reads);
    bookmarks.reads = 0;
    for (const queueId of [...this.candidates.keys(), ...this.busiestQueues()])
      await this.timeCandidate(queueId);
    for (const [queueId, last] of this.timings)
      if (last.againAtMs <= performance.now()) await this.timeAgain(queueId, last);
    if (this.timings.size === 0 || performance.now() < this.reportAtMs) return;
    this.reportAtMs = performance.now() + reportEveryMs;
    await this.database.writeWithoutWaking((sql) => reportSlowQueues(sql, this.timings));
  }

  private busiestQueues(): number[] {
    const isCalm = this.timings.size === 0;
    if (isCalm && performance.now() < this.calmUntilMs) return [];
    return [...this.transactions.bookmarks.usedMs]
      .filter(([id, spentMs]) => spentMs >= usedForMs && !this.timings.has(id) && !this.candidates.has(id))
      .sort(([, left], [, right]) => right - left)
      .slice(0, isCalm ? 1 : queuesPerRun)
      .map(([id]) => id);
  }

  private async timeCandidate(queueId: number): Promise<void> {
    const { byQueue, usedMs } = this.transactions.bookmarks;
    const slowOnes = (this.candidates.get(queueId) ?? 0) + 1;
    usedMs.delete(queueId);
    this.candidates.delete(queueId);
    const timing = await this.time(queueId);
    const { readMs } = timing;
    this.calmUntilMs = performance.now() + calmPauseMs;
    if (readMs < slowReadMs) return;
    if (slowOnes < (readMs < certainMs ? timingsInRow.slow : 2)) {
      this.candidates.set(queueId, slowOnes);
      return;
    }
    this.timings.set(queueId, timing);
    byQueue.set(queueId, new QueueBookmark());
    this.logger.info(
      { queueId, readMs },
      'reads of a queue pass many deleted rows, and now begin at a bookmark',
    );
  }

  private async timeAgain(queueId: number, last: Timing): Promise<void> {
    const timing = await this.time(queueId);
    const quickOnes = last.quickOnes + 1;
    if (timing.readMs >= slowReadMs / 2) this.timings.set(queueId, timing);
    else if (quickOnes < timingsInRow.quick)
      this.timings.set(queueId, { ...timing, readMs: last.readMs, quickOnes });
    else {
      this.timings.delete(queueId);
      this.transactions.bookmarks.byQueue.delete(queueId);
      this.logger.info({ queueId }, 'reads of a queue are quick again');
    }
  }

  private async time(queueId: number): Promise<Timing> {
    const measure = async (): Promise<number> => {
      const { readMs, controlMs } = await this.database.read((sql) => timeReadFromStart(sql, queueId));
      return readMs < controlFactor * controlMs ? 0 : readMs;
    };
    const firstMs = this.database.isPipelined ? await measure() : 0;
    // A busy processor also delays single reads at random, whereas deleted entries delay every read.
    const readMs =
      firstMs < slowReadMs / 2 || firstMs >= repeatedUpToMs ? firstMs : Math.min(firstMs, await measure());
    const pauseMs = Math.max(shortestPauseMs, 2 * pauseFactor * readMs);
    return { readMs, againAtMs: performance.now() + pauseMs, quickOnes: 0 };
  }
}
