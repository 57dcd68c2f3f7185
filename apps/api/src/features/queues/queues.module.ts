import { Module } from '@nestjs/common';
import { CoreModule } from '../../core/core.module.js';
import { HttpModule } from '../../http/http.module.js';
import { LimitKeysController } from './limit-keys.controller.js';
import { LimitKeysService } from './limit-keys.service.js';
import { OverridesController } from './overrides.controller.js';
import { OverridesService } from './overrides.service.js';
import { QueueCheckService } from './queue-check.service.js';
import { QueueCountsService } from './queue-counts.service.js';
import { QueuesController } from './queues.controller.js';
import { QueuesService } from './queues.service.js';
import { ReserveShards } from './reserve-shards.job.js';
import { WorkerPausesService } from './worker-pauses.service.js';

export const queuesJobs = [ReserveShards];

/**
 * Manages queues: their settings, pauses and counts, and the counts and overrides of individual limit keys.
 *
 * Overrides are stored apart from the queue's settings. The queue's row only records which kinds of overrides exist. A
 * claim then reads the overrides for the limit keys that it comes across (`core/claim/rooms.ts`).
 */
@Module({
  imports: [CoreModule, HttpModule],
  controllers: [LimitKeysController, OverridesController, QueuesController],
  providers: [
    LimitKeysService,
    OverridesService,
    QueueCheckService,
    QueueCountsService,
    QueuesService,
    WorkerPausesService,
    ...queuesJobs,
  ],
  exports: [WorkerPausesService, ...queuesJobs],
})
export class QueuesModule {}
