import { Module } from '@nestjs/common';
import { CoreModule } from '../../core/core.module.js';
import { HttpModule } from '../../http/http.module.js';
import { BacklogService } from './backlog.service.js';
import { OverridesController } from './overrides.controller.js';
import { OverridesService } from './overrides.service.js';
import { QueueCheckService } from './queue-check.service.js';
import { QueueCountsService } from './queue-counts.service.js';
import { QueuesController } from './queues.controller.js';
import { QueuesService } from './queues.service.js';
import { ReserveShards } from './reserve-shards.job.js';

export const queuesJobs = [ReserveShards];

/**
 * The settings, pauses, counts and backlogs of queues, and the overrides of their limit keys. An override is not a
 * setting of its queue. The queue's row only says which kinds of overrides exist, and a claim then reads the overrides
 * of the keys of the tasks that it finds (`core/claim/rooms.ts`).
 */
@Module({
  imports: [CoreModule, HttpModule],
  controllers: [OverridesController, QueuesController],
  providers: [
    BacklogService,
    OverridesService,
    QueueCheckService,
    QueueCountsService,
    QueuesService,
    ...queuesJobs,
  ],
  exports: queuesJobs,
})
export class QueuesModule {}
