import { Injectable } from '@nestjs/common';
import { Database } from '../../database/database.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { dropQuoteOfHold, findQuotingHolds } from '../../store/retention/hold-quotes.js';
import { dropQuotes, findQuotingQueues } from '../../store/monitoring/recent-attempts.js';

const queuesPerRun = 500;
const holdsPerRun = 1_000;

/**
 * Removes leftover copies (quotes) of deleted tasks' error text (R8). Deleting a task can miss copies in thread holds,
 * and in rows written during the deletion. The errors of tasks that were not retained can also be left behind.
 */
@Injectable()
export class PruneQuotes implements Job {
  readonly name = 'prune-quotes';
  readonly intervalMs = 10_000;
  private afterQueueId = 0;

  constructor(private readonly database: Database) {}

  async run(): Promise<void> {
    const { database } = this;
    const [{ queueIds, nextId }, holds] = await database.read((sql) =>
      Promise.all([
        findQuotingQueues(sql, this.afterQueueId, queuesPerRun),
        findQuotingHolds(sql, holdsPerRun),
      ]),
    );
    if (queueIds.length > 0) await database.writeWithoutWaking((sql) => dropQuotes(sql, queueIds));
    this.afterQueueId = nextId;
    // Each hold gets its own transaction, because a transaction with one lock cannot deadlock.
    for (const hold of holds) await database.writeWithoutWaking((sql) => dropQuoteOfHold(sql, hold));
  }
}
