import { setTimeout as pause } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { lockRooms } from '../../core/claim/lock-rooms.js';
import { parkRefused } from '../../core/claim/parking.js';
import { unlimitedRoom } from '../../core/claim/rooms.js';
import type { LongBacklog } from '../../core/transaction/long-backlogs.js';
import { type TaskTransaction, TaskTransactions } from '../../core/transaction/task-transactions.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { ReadyReader } from '../../store/claim/ready-reader.js';
import { isLimited, lockQueuesShared, readQueues } from '../../store/queues/queues.js';

/** The claims of a limited queue wait for a batch, so a batch is small. */
const entriesPerBatch = 500;
/**
 * The job begins slowly, so that the processor first serves the tasks that wait behind the backlog. Later, it rests as
 * long as it works.
 */
const slowStart = { forMs: 10_000, restFactor: 8 } as const;
const longestRestMs = 1_000;

/**
 * Parks the long backlogs of paused or full limit keys that this replica's claims have met (`core/claim/parking.ts`).
 * Until a backlog is parked, every claim has to pass it.
 */
@Injectable()
export class ParkBacklogs implements Job {
  readonly name = 'park-backlogs';
  readonly intervalMs = null;

  constructor(private readonly transactions: TaskTransactions) {}

  listenForWork(start: () => void): void {
    this.transactions.cache.longBacklogs.onNote = start;
  }

  async run(): Promise<void> {
    const { longBacklogs } = this.transactions.cache;
    const startedAtMs = performance.now();
    try {
      for (const [queueId, backlog] of Array.from(longBacklogs)) await this.parkMore(queueId, backlog);
    } finally {
      if (longBacklogs.size > 0) {
        const isStarting = [...longBacklogs.values()].every(
          ({ sinceMs }) => startedAtMs - sinceMs < slowStart.forMs,
        );
        await pause(
          Math.min(
            longestRestMs,
            (isStarting ? slowStart.restFactor : 1) * (performance.now() - startedAtMs),
          ),
        );
        longBacklogs.onNote?.();
      }
    }
  }

  private async parkMore(queueId: number, backlog: LongBacklog): Promise<void> {
    const { longBacklogs } = this.transactions.cache;
    let after: LongBacklog['after'] | null = null;
    try {
      after = await this.transactions.run({ kind: 'other' }, (transaction) =>
        parkBatch(transaction, queueId, backlog),
      );
    } finally {
      // After a failure too, the next claim notes the backlog again if anything is left of it.
      if (after === null) longBacklogs.delete(queueId);
      else (longBacklogs.get(queueId) ?? backlog).after = after;
    }
  }
}

/** Returns where the next batch begins, or null if the backlog has ended. */
const parkBatch = async (
  transaction: TaskTransaction,
  queueId: number,
  { after }: LongBacklog,
): Promise<LongBacklog['after'] | null> => {
  const { sql, cache } = transaction;
  const queue = (await readQueues(sql, [queueId])).get(queueId);
  if (queue === undefined) return null;
  // A queue without limits has no lock of them. This lock makes a resume wait for the batch instead.
  if (!isLimited(queue)) await lockQueuesShared(sql, [queueId]);
  const rooms = await lockRooms(transaction, [{ queue, types: undefined }], true);
  const room = isLimited(queue) ? rooms.get(queueId) : unlimitedRoom(queue);
  if (room === undefined) return after;
  const reader = new ReadyReader(sql, cache.bookmarks);
  const entries = await reader.search({ queueId, lane: '', after, entries: entriesPerBatch, filter: {} });
  const hasRefused = await parkRefused(transaction, { reader, queue, room }, entries);
  return hasRefused ? (entries[entriesPerBatch - 1] ?? null) : null;
};
