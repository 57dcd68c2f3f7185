import { Injectable } from '@nestjs/common';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { takeTurns, type Turn } from '../../scheduler/turns.js';
import { listQueues } from '../../store/queues/queues.js';
import {
  hasOldEvents,
  type OldEvents,
  pruneHoldEvents,
  pruneTaskEvents,
  readQueuesWithEvents,
} from '../../store/retention/old-events.js';
import { readClock } from '../../store/sql/clock.js';

const rowsPerTransaction = 1_000;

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

  constructor(private readonly database: Database) {}

  run(): Promise<void> {
    const turnOf =
      (old: OldEvents): Turn =>
      () =>
        this.database.writeWithoutWaking(async (sql) => {
          const tasks = await pruneTaskEvents(sql, old, rowsPerTransaction);
          return tasks + (await pruneHoldEvents(sql, old, rowsPerTransaction)) > 0;
        });
    const findTurns = async () =>
      new Map((await this.database.read(findOld)).map((old) => [old.queueId, turnOf(old)]));
    return takeTurns(findTurns, this.intervalMs);
  }
}
