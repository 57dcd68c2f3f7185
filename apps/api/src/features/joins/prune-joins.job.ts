import { Injectable } from '@nestjs/common';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { takeTurns, type Turn } from '../../scheduler/turns.js';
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

  run(): Promise<void> {
    return takeTurns(() => this.findTurns(), this.intervalMs);
  }

  private async findTurns(): Promise<Map<number, Turn>> {
    const queueIds = await this.database.read(findQueuesWithJoins);
    if (queueIds.length === 0) return new Map();
    const { queues, nowMs } = await this.database.read((sql) => readQueuesNow(sql, queueIds));
    const keptMsOf = (id: number): number => queues.get(id)?.configuration.retention.completedMs ?? 0;
    return new Map(queueIds.map((id) => [id, () => this.prune(id, nowMs - keptMsOf(id))]));
  }

  private async prune(queueId: number, beforeMs: number): Promise<boolean> {
    const ids = await this.database.read((sql) => findClosedJoins(sql, queueId, beforeMs, joinsPerRead));
    if (ids.length > 0) await this.database.write((sql) => pruneSome(sql, ids));
    return ids.length > 0;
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
