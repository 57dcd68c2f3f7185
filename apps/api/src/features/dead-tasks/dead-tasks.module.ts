import { Module } from '@nestjs/common';
import { CoreModule } from '../../core/core.module.js';
import { HttpModule } from '../../http/http.module.js';
import { DeadTasksController } from './dead-tasks.controller.js';
import { DeadTasksService } from './dead-tasks.service.js';
import { DeathHistogramService } from './death-histogram.service.js';
import { ErrorGroupsService } from './error-groups.service.js';
import { DeadTaskExportService } from './export.service.js';
import { GroupDeadTasks } from './group-dead-tasks.job.js';

export const deadTasksJobs = [GroupDeadTasks];

/**
 * The dead letter queue: its lists, exports and restarts, and the groups of its errors.
 *
 * `libs/contracts/src/error-analysis` parses stack traces, so that Spool can shorten them, compute their fingerprints
 * and show them in the console. `shared/error-fingerprint.ts` chooses the error group when a task dies.
 * `shared/fingerprint` removes values and names from the message. Lists read root causes from the stored
 * traces. `apps/api/test/support/errors` contains recorded errors for the tests, sorted by cause.
 */
@Module({
  imports: [CoreModule, HttpModule],
  controllers: [DeadTasksController],
  providers: [
    DeadTaskExportService,
    DeadTasksService,
    DeathHistogramService,
    ErrorGroupsService,
    ...deadTasksJobs,
  ],
  exports: deadTasksJobs,
})
export class DeadTasksModule {}
