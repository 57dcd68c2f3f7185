import { Module } from '@nestjs/common';
import { CoreModule } from '../../core/core.module.js';
import { HttpModule } from '../../http/http.module.js';
import { CloseJoins } from './close-joins.job.js';
import { JoinsController } from './joins.controller.js';
import { JoinsService } from './joins.service.js';
import { PruneJoins } from './prune-joins.job.js';
import { RecountJoins } from './recount-joins.job.js';
import { WatchFinalTasks } from './watch-final-tasks.job.js';

export const joinsJobs = [CloseJoins, PruneJoins, RecountJoins, WatchFinalTasks];

/**
 * Runs a final task when a group of tasks has ended. The group includes the tasks' follow-ups, which are tasks that are
 * enqueued together with a completion.
 *
 * A transaction that completes tasks with follow-ups first locks the follow-ups' queues, dedup keys and threads
 * (`core/change/follow-up-targets.ts`). `report-order.ts` then accepts or refuses the completions one call at a time,
 * so that a refused completion uses up no dedup key. The transaction settles the tasks as usual. It inserts the
 * follow-ups of the accepted completions before it claims the next task of any thread (`follow-ups.ts`).
 *
 * A transaction that changes tasks of a join also updates the join's counts in `join_counts`. Those counts are split
 * into shards, and the transaction uses the same shard as for the queue's counters. A job closes a join whose counts
 * show that its work is done (`features/joins/close-joins.job.ts`). The job reads them under the lock of the join's row.
 * Restarting or restoring a task takes the same lock. Retention keeps a join's completed tasks
 * (`features/retention/kept-tasks.ts`) until its final task has ended (`features/joins/watch-final-tasks.job.ts`).
 *
 * `features/tasks/chain-reader.ts` reads a task's chain of follow-ups from the links in the task rows, one level at a
 * time.
 */
@Module({
  imports: [CoreModule, HttpModule],
  controllers: [JoinsController],
  providers: [JoinsService, ...joinsJobs],
  exports: joinsJobs,
})
export class JoinsModule {}
