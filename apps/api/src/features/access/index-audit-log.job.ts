import { Injectable } from '@nestjs/common';
import { Database } from '../../database/database.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { fromUnindexedAudit, indexAudit } from '../../store/access/audit-mentions.js';
import type { RowSet } from '../../store/sql/row-sets.js';

/** A run ends after this time, so that a long log takes only a part of the database's time, and holds up no shutdown. */
const runMs = 1_000;

/** Indexes the tasks and queues that new audit entries mention. */
@Injectable()
export class IndexAuditLog implements Job {
  readonly name = 'index-audit-log';
  readonly intervalMs = 5_000;

  constructor(private readonly database: Database) {}

  workCondition(): RowSet[] {
    return [[fromUnindexedAudit]];
  }

  async run(): Promise<void> {
    for (const endMs = performance.now() + runMs; performance.now() < endMs;)
      if ((await this.database.writeWithoutWaking(indexAudit)) === 0) return;
  }
}
