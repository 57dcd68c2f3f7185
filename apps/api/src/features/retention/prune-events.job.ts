import { Injectable } from '@nestjs/common';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { takeTurns, type Turn } from '../../scheduler/turns.js';
import { hourMs } from '../../shared/time.js';
import { listQueues } from '../../store/queues/queues.js';
import {
  hasOldEvents,
  type OldEvents,
  pruneHoldEvents,
  pruneTaskEvents,
  readQueuesWithEvents,
  settleEvents,
} from '../../store/retention/old-events.js';
import { readUnrecordedUntilMs } from '../../store/queues/shard-blocks.js';
import { readClock } from '../../store/sql/clock.js';

const rowsPerTransaction = 1_000;
const dayMs = 24 * hourMs;

const findOld = async (sql: Sql): Promise<OldEvents[]> => {
  const queueIds = await readQueuesWithEvents(sql);
  if (queueIds.length === 0) return [];
  const [queues, nowMs] = await Promise.all([listQueues(sql), readClock(sql)]);
  const keptMs = new Map(queues.map(({ id, configuration }) => [id, configuration.retention.completedMs]));
  // A hold without a queue can concern the tasks of any queue.
  keptMs.set(0, Math.max(0, ...keptMs.values()));
  const all = queueIds.map((queueId) => {
    const ms = keptMs.get(queueId);
    return { queueId, beforeMs: ms === undefined ? null : nowMs - ms };
  });
  const isDue = await Promise.all(all.map((old) => hasOldEvents(sql, old)));
  return all.filter((_, index) => isDue[index]);
};

/**
 * Deletes the events in the histories of threads (R35). An event stays as long as a completed task of its queue would,
 * and as long as its own task does. The events of a deleted queue go at once.
 */
@Injectable()
export class PruneEvents implements Job {
  readonly name = 'prune-events';
  readonly intervalMs = 60_000;

  private settledUntilMs = 0;

  constructor(private readonly database: Database) {}

  async run(): Promise<void> {
    await this.settleAfterEarlierRelease();
    const turnOf =
      (old: OldEvents): Turn =>
      () =>
        this.database.writeWithoutWaking(async (sql) => {
          const tasks = await pruneTaskEvents(sql, old, rowsPerTransaction);
          return tasks + (await pruneHoldEvents(sql, old, rowsPerTransaction)) > 0;
        });
    const findTurns = async () =>
      new Map((await this.database.read(findOld)).map((old) => [old.queueId, turnOf(old)]));
    await takeTurns(findTurns, this.intervalMs);
  }

  /** Goes through all events once, if an earlier release has stopped changing tasks within the last day. */
  private async settleAfterEarlierRelease(): Promise<void> {
    const [untilMs, nowMs] = await this.database.read((sql) =>
      Promise.all([readUnrecordedUntilMs(sql), readClock(sql)]),
    );
    if (untilMs > nowMs || untilMs <= Math.max(this.settledUntilMs, nowMs - dayMs)) return;
    for (let next: string | undefined = '0'; next !== undefined;) {
      const afterId: string = next;
      next = await this.database.writeWithoutWaking((sql) => settleEvents(sql, afterId, rowsPerTransaction));
    }
    this.settledUntilMs = untilMs;
  }
}
