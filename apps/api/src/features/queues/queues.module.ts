import { Module } from '@nestjs/common';
import { CoreModule } from '../../core/core.module.js';
import { HttpModule } from '../../http/http.module.js';
import { BacklogService } from './backlog.service.js';
import { QueueCheckService } from './queue-check.service.js';
import { QueueCountsService } from './queue-counts.service.js';
import { QueuesController } from './queues.controller.js';
import { QueuesService } from './queues.service.js';
import { ReserveShards } from './reserve-shards.job.js';

export const queuesJobs = [ReserveShards];

/** The settings, pauses, counts and backlogs of queues. */
@Module({
  imports: [CoreModule, HttpModule],
  controllers: [QueuesController],
  providers: [BacklogService, QueueCheckService, QueueCountsService, QueuesService, ...queuesJobs],
  exports: queuesJobs,
})
export class QueuesModule {}
