import { setTimeout as pause } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { comparePositions, type ReadyPosition } from '@spool/thread-engine';
import { lockRooms } from '../../core/claim/lock-rooms.js';
import { admit, unlimitedRoom } from '../../core/claim/rooms.js';
import { type TaskTransaction, TaskTransactions } from '../../core/transaction/task-transactions.js';
import { Database } from '../../database/database.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { BoundedMap, countWithin, idsOf } from '../../shared/collections.js';
import { lockForParking } from '../../store/claim/limit-locks.js';
import { findUnparked, parkTasks } from '../../store/claim/parking.js';
import { firstPosition } from '../../store/claim/ready-index.js';
import { ReadyReader } from '../../store/claim/ready-reader.js';
import { isLimited, lockQueuesShared, readQueues } from '../../store/queues/queues.js';
import { inTraces } from '../../telemetry/tracing.js';

/** Claims may have to wait for a batch, so a batch is small. */
const entriesPerBatch = 500;
/**
 * A batch ends at this total size of payloads. By default, the binary log gets each changed row twice, with its
 * payload, and Group Replication refuses a transaction of more than 150 MB.
 */
export const maxParkedBytes = 8 * 1024 * 1024;
/** After a round of batches, the job rests for this part of the round's time. */
const restFactor = 0.2;
/** The job begins slowly for a paused key, so that the processor first serves the tasks behind its backlog. */
const slowStart = { forMs: 10_000, restFactor: 8 } as const;
const longestRestMs = 1_000;
const betweenSweepsMs = 500;
/** A sweep reads past every ready task without a key. The next of its kind waits this many times as long as that took. */
const sweepRestFactor = { recent: 20, whole: 100 } as const;
const maxQueues = 10_000;

/** One pass through the main lane of a queue. All times are by `performance.now()`. */
interface Sweep {
  readonly startedAtMs: number;
  /** The sweep finds the tasks that have become due since this time. A sweep of the whole lane has -Infinity. */
  readonly fromMs: number;
  readonly after: ReadyPosition;
}

interface Sweeps {
  current?: Sweep | undefined;
  lastStartedAtMs: number;
  nextAtMs: number;
  nextWholeAtMs: number;
}

/**
 * Moves due tasks with a limit key from the main lane into their lanes, in the queues where this replica's claims have
 * left a backlog (`core/claim/key-lanes.ts`). Most such tasks have just become due, after a delay or a backoff. Only a
 * sweep of the whole lane finds those with an earlier time, such as a task whose priority has changed.
 */
@Injectable()
export class ParkBacklogs implements Job {
  readonly name = 'park-backlogs';
  readonly intervalMs = null;
  private readonly byQueue = new BoundedMap<number, Sweeps>(maxQueues);

  constructor(
    private readonly transactions: TaskTransactions,
    private readonly database: Database,
  ) {}

  listenForWork(start: () => void): void {
    // A claim starts the job, whose thousands of transactions would otherwise join the trace of that call.
    this.transactions.cache.onBacklog = () => inTraces([], start);
  }

  async run(): Promise<void> {
    const { cache } = this.transactions;
    const startedAtMs = performance.now();
    let factor = Infinity;
    try {
      for (const queueId of Array.from(cache.backlogIds))
        factor = Math.min(factor, await this.sweepOn(queueId));
    } finally {
      if (cache.backlogIds.size > 0) {
        const restMs = factor === Infinity ? betweenSweepsMs / 2 : factor * (performance.now() - startedAtMs);
        await pause(Math.min(longestRestMs, restMs));
        cache.onBacklog?.();
      }
    }
  }

  /** Parks one batch. Returns how many times as long the job should rest, or Infinity if no sweep is under way. */
  private async sweepOn(queueId: number): Promise<number> {
    const { cache } = this.transactions;
    const nowMs = performance.now();
    const sweeps = this.byQueue.get(queueId) ?? { lastStartedAtMs: 0, nextAtMs: 0, nextWholeAtMs: 0 };
    this.byQueue.set(queueId, sweeps);
    if (nowMs < sweeps.nextAtMs || cache.lockedLanes.has(String(queueId))) return Infinity;
    const isWhole = nowMs >= sweeps.nextWholeAtMs;
    const fromMs = isWhole ? -Infinity : sweeps.lastStartedAtMs - betweenSweepsMs;
    const sweep = sweeps.current ?? { startedAtMs: nowMs, fromMs, after: firstPosition };
    // After a failure, a later claim notes the backlog again.
    sweeps.current = undefined;
    sweeps.nextAtMs = nowMs + betweenSweepsMs;
    cache.backlogIds.delete(queueId);

    const search = { queueId, after: sweep.after, dueForMs: nowMs - sweep.fromMs, entries: entriesPerBatch };
    const found = await this.database.read((sql) => findUnparked(sql, search));
    const readMs = performance.now() - nowMs;
    const batch = found.slice(
      0,
      countWithin(found, maxParkedBytes, ({ payloadBytes }) => payloadBytes),
    );
    const isPaused =
      batch.length > 0 &&
      (await this.transactions.run({ kind: 'other' }, (transaction) =>
        park(transaction, queueId, idsOf(batch)),
      ));
    if (batch.length < found.length || found.length === entriesPerBatch) {
      sweeps.current = { ...sweep, after: batch.at(-1) ?? sweep.after };
      sweeps.nextAtMs = 0;
      cache.backlogIds.add(queueId);
      return isPaused && nowMs - sweep.startedAtMs < slowStart.forMs ? slowStart.restFactor : restFactor;
    }
    sweeps.lastStartedAtMs = sweep.startedAtMs;
    if (sweep.fromMs === -Infinity) sweeps.nextWholeAtMs = nowMs + sweepRestFactor.whole * readMs;
    else sweeps.nextAtMs = Math.max(sweeps.nextAtMs, nowMs + sweepRestFactor.recent * readMs);
    return Infinity;
  }
}

/** Parks the tasks under the lock of the queue's limits, which claims wait for (R20). Returns whether all keys are paused. */
const park = async (
  transaction: TaskTransaction,
  queueId: number,
  ids: readonly string[],
): Promise<boolean> => {
  const { sql, lanes } = transaction;
  const queue = (await readQueues(sql, [queueId])).get(queueId);
  if (queue?.mayHaveLanes !== true) return false;
  if (!isLimited(queue)) {
    if ((await lockQueuesShared(sql, [queueId])).size === 0) return false;
    lockForParking(sql, queueId);
  }
  const rooms = await lockRooms(transaction, [{ queue, types: undefined }], true);
  const room = isLimited(queue) ? rooms.get(queueId) : unlimitedRoom(queue);
  // The lock is not free, and the replica may not wait for it.
  if (room === undefined) return false;
  const parked = (await parkTasks(sql, queueId, ids)).sort(comparePositions);
  await admit({ reader: new ReadyReader(sql), queue, room }, parked);
  for (const { limitKey, rank, parkedAtMs } of parked) {
    lanes.fill(queueId, limitKey, rank, parkedAtMs);
    const untilMs = room.longWaitUntilMsOf(limitKey);
    if (untilMs !== null) lanes.setWait(queue, limitKey, untilMs);
  }
  return parked.length > 0 && parked.every(({ limitKey }) => room.isKeyPaused(limitKey));
};
