import { Module } from '@nestjs/common';
import { CoreModule } from '../../core/core.module.js';
import { HttpModule } from '../../http/http.module.js';
import { PruneScheduleRuns } from './prune-schedule-runs.job.js';
import { RewindSchedules } from './rewind-schedules.job.js';
import { RunSchedules } from './run-schedules.job.js';
import { ScheduleRunsService } from './schedule-runs.service.js';
import { SchedulesController } from './schedules.controller.js';
import { SchedulesService } from './schedules.service.js';

export const schedulesJobs = [PruneScheduleRuns, RewindSchedules, RunSchedules];

/**
 * Enqueues recurring tasks, and keeps a record of their runs.
 *
 * `libs/contracts/src/cron` validates cron expressions and computes their times, for the service and for `MemorySpool`.
 * It is a separate entry point of the contracts package, so that the client and the console do not load croner.
 */
@Module({
  imports: [CoreModule, HttpModule],
  controllers: [SchedulesController],
  providers: [ScheduleRunsService, SchedulesService, ...schedulesJobs],
  exports: schedulesJobs,
})
export class SchedulesModule {}
