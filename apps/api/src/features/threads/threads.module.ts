import { Module } from '@nestjs/common';
import { CoreModule } from '../../core/core.module.js';
import { HttpModule } from '../../http/http.module.js';
import { ActiveThreads } from './active-threads.js';
import { ExpireHolds } from './expire-holds.job.js';
import { ForecastsController } from './forecasts.controller.js';
import { ForecastsService } from './forecasts.service.js';
import { ReconcileThreads } from './reconcile-threads.job.js';
import { StripsService } from './strips.service.js';
import { ThreadHoldsService } from './thread-holds.service.js';
import { ThreadsController } from './threads.controller.js';
import { ThreadsService } from './threads.service.js';

export const threadsJobs = [ExpireHolds, ReconcileThreads];

/**
 * Shows threads, holds and releases them, and repairs their rows.
 *
 * No index finds the threads that are stuck or running. `features/threads/active-threads.ts` samples them
 * from the leases, the first ready tasks and the facts of the problems, and all callers of a replica share
 * that sample. A page lists the holds and then the sample, and `strips.ts` reads the tasks of its threads in
 * one snapshot. The engine's `stuck.ts` decides whether a thread is stuck.
 */
@Module({
  imports: [CoreModule, HttpModule],
  controllers: [ForecastsController, ThreadsController],
  providers: [
    ActiveThreads,
    ForecastsService,
    StripsService,
    ThreadHoldsService,
    ThreadsService,
    ...threadsJobs,
  ],
  exports: threadsJobs,
})
export class ThreadsModule {}
