import { Module } from '@nestjs/common';
import { CoreModule } from '../../core/core.module.js';
import { HttpModule } from '../../http/http.module.js';
import { DequeueService } from './dequeue.service.js';
import { ExchangeService } from './exchange.service.js';
import { ExpireLeases } from './expire-leases.job.js';
import { KeepaliveService } from './keepalive.service.js';
import { LeaseCheckService } from './lease-check.service.js';
import { ClaimController, LeasesController } from './leases.controller.js';
import { ParkBacklogs } from './park-backlogs.job.js';
import { ProbeCommits } from './probe-commits.job.js';
import { RecordWorkers } from './record-workers.job.js';
import { SettleService } from './settle.service.js';
import { TakeBackService } from './take-back.service.js';
import { WorkersController } from './workers.controller.js';
import { WorkersService } from './workers.service.js';

export const leasesJobs = [ExpireLeases, ParkBacklogs, ProbeCommits, RecordWorkers];

/**
 * Serves the calls of workers: dequeue, keepalive, complete, fail and exchange. A job ends the leases of silent
 * workers.
 *
 * `tasks.lapses` counts how many times in a row a task's lease has lapsed (R33). A task with repeated lapses is called
 * a suspect, because it may be crashing its workers. A claim recognises suspects from the task rows that it has already
 * locked. Only when it finds a suspect does it lock rows in `suspect_holders` (`core/claim/suspects.ts`). A holder is
 * the worker or push queue that would run the task. If the holder may not take a suspect, the claim reads the queue
 * again and skips suspects. Suspects stay among the ordinary ready tasks (the
 * main lane).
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
