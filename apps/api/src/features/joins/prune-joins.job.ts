import { Injectable } from '@nestjs/common';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { takeTurns, type Turn } from '../../scheduler/turns.js';
import { deleteJoinTasks } from '../../store/joins/join-tasks.js';
import {
  type ClosedJoin,
  findQueuesWithJoins,
  fromJoins,
  lockClosedJoins,
  removeJoin,
} from '../../store/joins/joins.js';
import { readQueuesNow } from '../../store/queues/queues.js';
import { storeJoinEnd } from '../../store/retention/joined-tasks.js';
import type { RowSet } from '../../store/sql/row-sets.js';

const joinsPerTransaction = 100;
const rowsPerTransaction = 1_000;

/** Deletes closed joins. After the end of its final task, a join stays for as long as its queue keeps completed tasks. */
@Injectable()
export class PruneJoins implements Job {
  readonly name = 'prune-joins';
  readonly intervalMs = 5_000;

  constructor(private readonly database: Database) {}

  workCondition(): RowSet[] {
    return [[fromJoins]];
  }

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

  private prune(queueId: number, beforeMs: number): Promise<boolean> {
    return this.database.writeWithoutWaking(async (sql) => {
      const joins = await lockClosedJoins(sql, queueId, beforeMs, joinsPerTransaction);
      await pruneSome(sql, queueId, joins);
      return joins.length > 0;
    });
  }
}

/** Deletes the joins' task lists, up to `rowsPerTransaction` rows. A join itself is deleted once its list is empty. */
const pruneSome = async (sql: Sql, queueId: number, joins: readonly ClosedJoin[]): Promise<void> => {
  let rowsLeft = rowsPerTransaction;
  for (const { id, endMs } of joins) {
    if (endMs !== null) await storeJoinEnd(sql, { id, queueId, endMs }, rowsLeft);
    rowsLeft -= await deleteJoinTasks(sql, id, rowsLeft);
    if (rowsLeft === 0) return;
    removeJoin(sql, id);
  }
};
