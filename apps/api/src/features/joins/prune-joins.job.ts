import { Injectable } from '@nestjs/common';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { deleteJoinTasks } from '../../store/join-tasks.js';
import { findClosedJoins, findQueuesWithJoins, removeJoin } from '../../store/joins.js';
import { readQueuesNow } from '../../store/queues.js';

const joinsPerRead = 100;
const rowsPerTransaction = 1_000;

/** Deletes each closed join when its queue no longer keeps the tasks that completed with it. */
@Injectable()
export class PruneJoins implements Job {
  readonly name = 'prune-joins';
  readonly intervalMs = 5_000;

  constructor(private readonly database: Database) {}

  async run(): Promise<void> {
    const queueIds = await this.database.read(findQueuesWithJoins);
    if (queueIds.length === 0) return;
    const { queues, nowMs } = await this.database.read((sql) => readQueuesNow(sql, queueIds));
    for (const queueId of queueIds)
      await this.prune(queueId, nowMs - (queues.get(queueId)?.configuration.retention.completedMs ?? 0));
  }

  private async prune(queueId: number, beforeMs: number): Promise<void> {
    for (;;) {
      const ids = await this.database.read((sql) => findClosedJoins(sql, queueId, beforeMs, joinsPerRead));
      if (ids.length === 0) return;
      await this.database.write((sql) => pruneSome(sql, ids));
    }
  }
}

/** A join goes with the last entry of its tasks. */
const pruneSome = async (sql: Sql, ids: readonly string[]): Promise<void> => {
  let rowsLeft = rowsPerTransaction;
  for (const id of ids) {
    rowsLeft -= await deleteJoinTasks(sql, id, rowsLeft);
    if (rowsLeft === 0) return;
    removeJoin(sql, id);
  }
};
