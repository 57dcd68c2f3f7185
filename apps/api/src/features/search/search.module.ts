import { Module } from '@nestjs/common';
import { CoreModule } from '../../core/core.module.js';
import { HttpModule } from '../../http/http.module.js';
import { SavedViewsService } from './saved-views.service.js';
import { SearchController } from './search.controller.js';
import { SearchService } from './search.service.js';
import { SpanIds } from './span-ids.job.js';

export const searchJobs = [SpanIds];

/**
 * Finds tasks by a query, and stores the queries that operators save.
 *
 * `store/search/task-conditions.ts` turns a filter into conditions on each table of tasks. `task-walks.ts`
 * chooses how to scan each table so that it reads the fewest rows. `task-search.ts` merges the results by id,
 * until the page is full or the search runs out of time (ADR 36). Finished tasks have indexes by thread and
 * by queue, and `id-spans.ts` turns a time into a range of ids (ADR 53). `core/scan-pacer.ts` pauses long
 * searches while the replica is busy with tasks.
 *
 * Dead tasks are listed by their time of death. Their list, histogram, export and operations share
 * `store/dead-tasks/dead-task-filter.ts` and `dead-task-search.ts`, so one filter selects the same tasks in
 * all four. If a bulk operation selects tasks by text, it looks up the matching ids before its transaction
 * begins (`features/operations/operation-selection.ts`).
 */
@Module({
  imports: [CoreModule, HttpModule],
  controllers: [SearchController],
  providers: [SavedViewsService, SearchService, ...searchJobs],
  exports: searchJobs,
})
export class SearchModule {}
