import { Injectable } from '@nestjs/common';
import { ErrorGroupFolding } from '../../core/error-groups.js';
import { Database } from '../../database/database.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { dropQuoteOfHold, findQuotingHolds } from '../../store/retention/hold-quotes.js';
import { dropQuotes, findQuotingQueues } from '../../store/monitoring/recent-attempts.js';

const queuesPerRun = 500;
const holdsPerRun = 1_000;

/**
 * Removes leftover text from deleted tasks (R8). A deletion can miss text in holds, in rows written during the
 * deletion, in the errors of tasks that were not retained, and in rows written by older releases.
 */
@Injectable()
export class PruneQuotes implements Job {
  readonly name = 'prune-quotes';
  readonly intervalMs = 10_000;
  private afterQueueId = 0;
  private afterGroup = '';

  constructor(
    private readonly database: Database,
    private readonly folding: ErrorGroupFolding,
  ) {}

  async run(): Promise<void> {
    const { database } = this;
    const [{ queueIds, nextId }, holds] = await database.read((sql) =>
      Promise.all([
        findQuotingQueues(sql, this.afterQueueId, queuesPerRun),
        findQuotingHolds(sql, holdsPerRun),
      ]),
    );
    if (queueIds.length > 0) await database.write((sql) => dropQuotes(sql, queueIds));
    this.afterQueueId = nextId;
    // Each hold gets its own transaction, because a transaction with one lock cannot deadlock.
    for (const hold of holds) await database.write((sql) => dropQuoteOfHold(sql, hold));
    this.afterGroup = await this.folding.mendQuotes(this.afterGroup);
  }
}
