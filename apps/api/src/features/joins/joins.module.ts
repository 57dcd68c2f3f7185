import { Module } from '@nestjs/common';
import { CoreModule } from '../../core/core.module.js';
import { HttpModule } from '../../http/http.module.js';
import { CloseJoins } from './close-joins.job.js';
import { JoinsController } from './joins.controller.js';
import { JoinsService } from './joins.service.js';
import { PruneJoins } from './prune-joins.job.js';
import { RecountJoins } from './recount-joins.job.js';

export const joinsJobs = [CloseJoins, PruneJoins, RecountJoins];

/**
 * Runs a final task when a group of tasks has ended.
 *
 * A completion with follow-ups first locks their queues, dedup keys and threads
 * (`core/change/follow-up-targets.ts`). `report-order.ts` decides the reports call by call, so only an
 * accepted completion takes dedup keys. The transaction then settles the tasks as usual. It inserts the
 * follow-ups of the accepted completions before it claims the next task of any thread (`follow-ups.ts`).
 *
 * A transaction that changes tasks of a join also updates the join's counts in `join_counts`. Those counts
 * are split into shards, and the transaction uses the same shard as for the queue's counters. A job closes a
 * join whose sum of live tasks is 0 (`features/joins/close-joins.job.ts`). The job reads that sum under the
 * lock of the join's row, and a restart or a restore takes the same lock.
 *
 * `features/tasks/chain-reader.ts` reads a task's chain from the links in the tasks' own rows, one level at a
 * time.
 */
@Module({
  imports: [CoreModule, HttpModule],
  controllers: [JoinsController],
  providers: [JoinsService, ...joinsJobs],
  exports: joinsJobs,
})
export class JoinsModule {}
