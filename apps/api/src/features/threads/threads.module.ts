import { Module } from '@nestjs/common';
import { CoreModule } from '../../core/core.module.js';
import { HttpModule } from '../../http/http.module.js';
import { ActiveThreads } from './active-threads.js';
import { ExpireHolds } from './expire-holds.job.js';
import { ForecastsController } from './forecasts.controller.js';
import { ForecastsService } from './forecasts.service.js';
import { ReconcileThreads } from './reconcile-threads.job.js';
import { StripsService } from './strips.service.js';
import { ThreadHistoryService } from './thread-history.service.js';
import { ThreadHoldsService } from './thread-holds.service.js';
import { ThreadsController } from './threads.controller.js';
import { ThreadsService } from './threads.service.js';

export const threadsJobs = [ExpireHolds, ReconcileThreads];

/**
 * Shows threads, holds and releases them, and repairs their rows.
 *
 * No index can find the threads that are stuck or running. `features/threads/active-threads.ts` therefore samples them
 * from the leases, the first ready tasks and the facts that the problem checks collect. All callers on a replica share
 * that sample. The thread list combines the holds with the sample, and `strips.ts` reads each page's tasks in one
 * snapshot. The engine's `stuck.ts` decides whether a thread is stuck.
 */
@Module({
  imports: [CoreModule, HttpModule],
  controllers: [ForecastsController, ThreadsController],
  providers: [
    ActiveThreads,
    ForecastsService,
    StripsService,
    ThreadHistoryService,
    ThreadHoldsService,
    ThreadsService,
    ...threadsJobs,
  ],
  exports: threadsJobs,
})
export class ThreadsModule {}
