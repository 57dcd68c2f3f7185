import { Injectable } from '@nestjs/common';
import { Database } from '../../database/database.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import {
  deleteStrayPayloads,
  findStrayPayloads,
  fromPayloads,
} from '../../store/retention/stray-payloads.js';
import type { RowSet } from '../../store/sql/row-sets.js';

const pageSize = 500;
/** The time limit for one run of the job, so that a backlog does not delay shutdown. */
const longestRunMs = 1_000;

/** Walks over the large payloads, and deletes those whose task is gone. No erasure would find them (R8). */
@Injectable()
export class PruneStrayPayloads implements Job {
  readonly name = 'prune-stray-payloads';
  readonly intervalMs = 5_000;
  private afterId = '0';

  constructor(private readonly database: Database) {}

  workCondition(): RowSet[] {
    return [[fromPayloads]];
  }

  /** Checks one page, and goes on only while it finds something. Returns the number of deleted payloads. */
  async run(): Promise<number> {
    const deadlineMs = performance.now() + longestRunMs;
    let deleted = 0;
    do {
      const { ids, lastId } = await this.database.read((sql) =>
        findStrayPayloads(sql, this.afterId, pageSize),
      );
      this.afterId = lastId ?? '0';
      if (ids.length === 0) break;
      deleted += await this.database.writeWithoutWaking((sql) => deleteStrayPayloads(sql, ids));
    } while (this.afterId !== '0' && performance.now() < deadlineMs);
    return deleted;
  }
}
