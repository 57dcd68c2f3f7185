import { Module } from '@nestjs/common';
import { CoreModule } from '../../core/core.module.js';
import { HttpModule } from '../../http/http.module.js';
import { DequeueService } from './dequeue.service.js';
import { ExchangeService } from './exchange.service.js';
import { ExpireLeases } from './expire-leases.job.js';
import { FindSlowReads } from './find-slow-reads.job.js';
import { KeepaliveService } from './keepalive.service.js';
import { LeaseCheckService } from './lease-check.service.js';
import { ClaimController, LeasesController } from './leases.controller.js';
import { MoveBookmarks } from './move-bookmarks.job.js';
import { ProbeCommits } from './probe-commits.job.js';
import { RecordWorkers } from './record-workers.job.js';
import { SettleService } from './settle.service.js';
import { TakeBackService } from './take-back.service.js';
import { WorkersController } from './workers.controller.js';
import { WorkersService } from './workers.service.js';

export const leasesJobs = [ExpireLeases, FindSlowReads, MoveBookmarks, ProbeCommits, RecordWorkers];

/**
 * The calls of workers: dequeue, keepalive, complete, fail and exchange. Its jobs end the leases of silent workers.
 *
 * `tasks.lapses` counts how many times in a row a task's lease has lapsed (R33). A task with repeated lapses is a
 * suspect, because it may be crashing its workers. A claim recognises a suspect from the task rows that it has already
 * locked. Only if it finds a suspect does the claim lock the rows of its holders in `suspect_holders`
 * (`core/claim/suspects.ts`). A holder is a worker, or a queue with push. If a holder may not get a suspect, the claim
 * reads the queue again and skips the suspects, as it would skip tasks of other types. Suspects stay among the ordinary
 * ready tasks (the main lane), where replicas of earlier releases can find them.
 */
@Module({
  imports: [CoreModule, HttpModule],
  controllers: [ClaimController, LeasesController, WorkersController],
  providers: [
    DequeueService,
    ExchangeService,
    KeepaliveService,
    LeaseCheckService,
    SettleService,
    TakeBackService,
    WorkersService,
    ...leasesJobs,
  ],
  exports: [ExchangeService, ...leasesJobs],
})
export class LeasesModule {}
