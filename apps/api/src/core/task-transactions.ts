import { Injectable, type OnApplicationShutdown } from '@nestjs/common';
import { Database, type TransactionPurpose } from '../database/database.js';
import type { Sql } from '../database/pipelined-session.js';
import type { TaskStep } from '../monitoring/tracing.js';
import { addToCounters, CounterDelta, counterShards } from '../store/counters.js';
import { ChangedLanes } from '../store/lanes.js';
import { addToOperationCounts, OperationCounts } from '../store/operation-tasks.js';
import {
  addStatistics,
  type Depths,
  everyQueueId,
  QueueStats,
  readDepths,
  type StatisticsRow,
} from '../store/queue-stats.js';
import type { QueueRecord } from '../store/queues.js';
import { readClock } from '../store/sql.js';
import type { TaskLocation } from '../store/tasks.js';
import { Notifier, ReadyNotices } from './notifier.js';
import { TypeWalks } from './type-search.js';

/**
 * A running transaction that changes tasks. Its work runs statements over `sql` and records here what follows from
 * them: lanes and counts are written as the last statements, the rest takes effect after the commit.
 */
export class TaskTransaction {
  readonly counters = new CounterDelta();
  readonly operationCounts = new OperationCounts();
  readonly stats = new QueueStats();
  /** Steps of tasks that belong to a trace. */
  readonly steps: TaskStep[] = [];
  readonly ready = new ReadyNotices();
  readonly lanes = new ChangedLanes();

  constructor(
    readonly sql: Sql,
    readonly cache = new RowCache(),
  ) {}
}

/** Runs every transaction that changes tasks. */
export class TaskTransactions {
  private readonly cache = new RowCache();

  constructor(
    private readonly database: Database,
    private readonly notifier: Notifier,
    private readonly recorder: QueueStatsRecorder,
    private readonly shards = new CounterShards(Math.random()),
  ) {
    notifier.onReady((queueId, ready) => this.cache.typeWalks.notice(queueId, ready));
  }

  /**
   * Runs `work` in a transaction, then notifies and records what it did. `work` may run several times, each time
   * with a new transaction; see {@link Database.write}.
   */
  async run<Result>(
    purpose: TransactionPurpose,
    work: (transaction: TaskTransaction) => Promise<Result>,
  ): Promise<Result> {
    const { transaction, result } = await this.shards.withShard((shard) =>
      this.database.write(async (sql) => {
        const running = new TaskTransaction(sql, this.cache);
        const done = await work(running);
        if (!running.lanes.isEmpty) await running.lanes.refresh(sql);
        addToCounters(sql, shard, running.counters);
        addToOperationCounts(sql, shard, running.operationCounts);
        return { transaction: running, result: done };
      }, purpose),
    );
    for (const [queueId, ready] of transaction.ready.entries()) this.notifier.notifyReady(queueId, ready);
    this.recorder.record(transaction.stats);
    if (transaction.steps.length > 0) this.database.tracing.recordSteps(transaction.steps);
    return result;
  }
}

const shardsPerReplica = 16;

/**
 * Gives each running transaction of this replica its own shard of the counters, so that transactions wait for each
 * other's counter rows only when two replicas have drawn the same block of shards.
 */
class CounterShards {
  private readonly firstShard: number;
  private readonly free: number[];

  /** `random` (0 to 1) draws this replica's block. */
  constructor(random: number) {
    this.firstShard = Math.floor(random * (counterShards / shardsPerReplica)) * shardsPerReplica;
    this.free = Array.from(
      { length: shardsPerReplica },
      (_, index) => this.firstShard + shardsPerReplica - 1 - index,
    );
  }

  /** Runs work with a shard. Beyond sixteen transactions at once some share the first. */
  async withShard<Result>(work: (shard: number) => Promise<Result>): Promise<Result> {
    const shard = this.free.pop();
    if (shard === undefined) return await work(this.firstShard);
    try {
      return await work(shard);
    } finally {
      this.free.push(shard);
    }
  }
}

const freshMs = 1_000;
const empty: Depths = { depth: 0, inProgress: 0, dead: 0 };

/** Collects in memory what committed transactions of this replica did, and writes it to the statistics. */
@Injectable()
export class QueueStatsRecorder implements OnApplicationShutdown {
  /** Everything since this replica started, for metrics. */
  readonly sinceStart = new QueueStats();
  private readonly unwritten = new QueueStats();
  private flushing: Promise<void> | null = null;
  private flushedAtMs = Number.NEGATIVE_INFINITY;

  constructor(private readonly database: Database) {}

  /** Records what a committed transaction did. */
  record(stats: QueueStats): void {
    if (stats.isEmpty) return;
    this.unwritten.addAll(stats);
    this.sinceStart.addAll(stats);
  }

  /** Flushes unless the last flush is less than a second old. */
  async flushIfStale(): Promise<void> {
    if (this.flushing !== null || performance.now() - this.flushedAtMs > freshMs) await this.flush();
  }

  /** Writes what was recorded, and the present depths; concurrent calls share a flush. */
  async flush(): Promise<void> {
    this.flushing ??= this.write().finally(() => {
      this.flushing = null;
    });
    await this.flushing;
  }

  /** Writes the last statistics of a replica that has stopped serving; an error does not fail the stop. */
  async onApplicationShutdown(): Promise<void> {
    await this.flush().catch(() => undefined);
  }

  private async write(): Promise<void> {
    const taken = this.unwritten.take();
    try {
      await this.database.write(async (sql) =>
        addStatistics(sql, rowsOf(taken, await readDepths(sql)), await readClock(sql)),
      );
      this.flushedAtMs = performance.now();
    } catch (error) {
      this.unwritten.addAll(taken);
      throw error;
    }
  }
}

const rowsOf = (stats: QueueStats, depths: ReadonlyMap<number, Depths>): StatisticsRow[] => {
  const byQueue = new Map(stats.entries());
  const nothing = new QueueStats().total();
  const rows = [...new Set([...byQueue.keys(), ...depths.keys()])].flatMap((queueId): StatisticsRow[] => {
    const { depth, inProgress, dead } = depths.get(queueId) ?? empty;
    const happened = byQueue.get(queueId);
    const isIdle = happened === undefined && depth === 0 && inProgress === 0 && dead === 0;
    return isIdle ? [] : [{ queueId, ...(happened ?? nothing), depth, inProgress, dead }];
  });
  const sum = (name: keyof Depths): number => rows.reduce((total, row) => total + row[name], 0);
  const all = { depth: sum('depth'), inProgress: sum('inProgress'), dead: sum('dead') };
  return [{ queueId: everyQueueId, ...stats.total(), ...all }, ...rows];
};

const maxQueues = 10_000;
const maxLocations = 100_000;

/**
 * Caches the queues that this replica read last, and the locations of the tasks that it handed out. With them one
 * packet can lock every row that a decision needs. No decision depends on the cache: the transaction reads each row
 * again under its locks, and starts over if an entry was stale.
 */
class RowCache {
  readonly typeWalks = new TypeWalks();
  private readonly queuesById = new Map<number, QueueRecord>();
  private readonly queuesByName = new Map<string, QueueRecord>();
  private readonly locations = new Map<string, TaskLocation>();

  /** Caches a queue as it was just read. */
  noteQueue(queue: QueueRecord): void {
    makeRoom(this.queuesById, maxQueues);
    makeRoom(this.queuesByName, maxQueues);
    this.queuesById.set(queue.id, queue);
    this.queuesByName.set(queue.name, queue);
  }

  /** Caches queues as they were just read. */
  noteQueues(queues: Iterable<QueueRecord>): void {
    for (const queue of queues) this.noteQueue(queue);
  }

  /** Forgets the queue of a name, which is gone. */
  forgetQueue(name: string): void {
    this.queuesByName.delete(name);
  }

  /** The queue of a name, or undefined. */
  queueNamed(name: string): QueueRecord | undefined {
    return this.queuesByName.get(name);
  }

  /** The queue of an id, or undefined. */
  queueOf(id: number): QueueRecord | undefined {
    return this.queuesById.get(id);
  }

  /** Caches where tasks belong. */
  noteLocations(tasks: readonly TaskLocation[]): void {
    for (const { id, queueId, threadKey } of tasks) {
      makeRoom(this.locations, maxLocations);
      this.locations.set(id, { id, queueId, threadKey });
    }
  }

  /** Forgets tasks that have ended. */
  forgetLocations(ids: readonly string[]): void {
    for (const id of ids) this.locations.delete(id);
  }

  /** Where a task belongs, or undefined. */
  locationOf(id: string): TaskLocation | undefined {
    return this.locations.get(id);
  }
}

/** Empties a full map. To drop only its first entry, V8 would walk over all that were deleted before it. */
const makeRoom = <Key>(map: Map<Key, unknown>, size: number): void => {
  if (map.size > size) map.clear();
};
