import { Injectable } from '@nestjs/common';
import { ErrorGroupFolding } from '../../core/error-groups.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { fingerprintOf } from '../../shared/error-fingerprint.js';
import {
  findUngrouped,
  fromUngrouped,
  groupDead,
  lockUngrouped,
} from '../../store/dead-tasks/error-groups.js';
import { fromGroupChanges } from '../../store/dead-tasks/error-group-changes.js';
import type { RowSet } from '../../store/sql/row-sets.js';

/** Transactions are small, because each task may have 40 KiB of text. */
const tasksPerTransaction = 100;

/**
 * Updates the error groups' counts as tasks enter and leave the DLQ. Also assigns a group to tasks that died before
 * Spool had error groups.
 */
@Injectable()
export class GroupDeadTasks implements Job {
  readonly name = 'group-dead-tasks';
  readonly intervalMs = 1_000;

  constructor(
    private readonly database: Database,
    private readonly folding: ErrorGroupFolding,
  ) {}

  workCondition(): RowSet[] {
    return [[fromUngrouped], [fromGroupChanges]];
  }

  /** Returns how many tasks got a group. */
  async run(): Promise<number> {
    let grouped = 0;
    for (;;) {
      const ids = await this.database.read((sql) => findUngrouped(sql, tasksPerTransaction));
      if (ids.length > 0) grouped += await this.database.writeWithoutWaking((sql) => groupTogether(sql, ids));
      const counted = await this.folding.catchUp();
      if (ids.length < tasksPerTransaction && counted === 0) return grouped;
    }
  }
}

const groupTogether = async (sql: Sql, ids: readonly string[]): Promise<number> => {
  const ungrouped = await lockUngrouped(sql, ids);
  await groupDead(
    sql,
    ungrouped.map(({ id, ...traits }) => ({ id, group: fingerprintOf(traits) })),
  );
  return ungrouped.length;
};
