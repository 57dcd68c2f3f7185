import { Injectable } from '@nestjs/common';
import { Database } from '../../database/database.js';
import type { Job } from '../../scheduler/job-scheduler.js';
import { idsOf } from '../../shared/collections.js';
import {
  findJoinsInUse,
  firstJoin,
  fromJoinsInUse,
  lockFreeJoins,
  readFinalTaskChanges,
  storeFinalTasks,
} from '../../store/joins/final-tasks.js';
import type { RowSet } from '../../store/sql/row-sets.js';

const joinsPerRead = 500;
/** The time limit for one run of the job, so that a backlog does not delay shutdown. */
const longestRunMs = 2_000;

/**
 * Starts the retention of a closed join once its final task is neither live nor dead (J5). The transaction that ends
 * the task cannot do that, because joins come before tasks in the lock order.
 */
@Injectable()
export class WatchFinalTasks implements Job {
  readonly name = 'watch-final-tasks';
  readonly intervalMs = 5_000;
  private after = firstJoin;

  constructor(private readonly database: Database) {}

  workCondition(): RowSet[] {
    return [[fromJoinsInUse]];
  }

  /** A page without a change ends the run, so any number of dead final tasks costs one page for each run. */
  async run(): Promise<void> {
    const deadlineMs = performance.now() + longestRunMs;
    do {
      const page = await this.database.read((sql) => findJoinsInUse(sql, this.after, joinsPerRead));
      const changes = await this.database.read((sql) => readFinalTaskChanges(sql, idsOf(page)));
      this.after = page[joinsPerRead - 1] ?? firstJoin;
      if (changes.length === 0) return;
      await this.store(changes.map(({ joinId }) => joinId));
    } while (this.after !== firstJoin && performance.now() < deadlineMs);
  }

  private store(joinIds: readonly string[]): Promise<void> {
    return this.database.writeWithoutWaking(async (sql) =>
      storeFinalTasks(sql, await readFinalTaskChanges(sql, await lockFreeJoins(sql, joinIds))),
    );
  }
}
