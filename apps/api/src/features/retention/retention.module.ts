import { Module } from '@nestjs/common';
import { CoreModule } from '../../core/core.module.js';
import { PruneEvents } from './prune-events.job.js';
import { PruneQuotes } from './prune-quotes.job.js';
import { PruneStrayPayloads } from './prune-stray-payloads.job.js';
import { PruneFinished, PruneHousekeeping } from './prune.job.js';

export const retentionJobs = [PruneEvents, PruneFinished, PruneHousekeeping, PruneQuotes, PruneStrayPayloads];

/** Deletes finished tasks and other old rows. */
@Module({
  imports: [CoreModule],
  providers: retentionJobs,
  exports: retentionJobs,
})
export class RetentionModule {}
