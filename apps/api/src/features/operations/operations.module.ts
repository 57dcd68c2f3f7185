import { Module } from '@nestjs/common';
import { CoreModule } from '../../core/core.module.js';
import { HttpModule } from '../../http/http.module.js';
import { OperationPreviewService } from './operation-preview.service.js';
import { OperationsController } from './operations.controller.js';
import { OperationsService } from './operations.service.js';
import { OperationStepper, StepOperations } from './step-operations.job.js';

export const operationsJobs = [StepOperations];

/**
 * Bulk changes. An operation records the tasks that its filter selects, and a job changes them in steps (ADR 40).
 *
 * A restart can first try a few canary tasks from each error group (`group-canaries.ts`). If a canary dies and is
 * restarted again, the operation holds back the rest of that thread until the new task has ended. `restart-results.ts`
 * looks up the current state of the tasks that a restart did not complete.
 *
 * Deleting a task also removes its error text. The deletion's transaction drops the text from `recent_attempts`
 * (`core/change/note-deleted.ts`). The error group loses the text when a job next updates the group, and
 * `prune-quotes.job.ts` removes any other copies. `deleted-text.spec.ts` deletes tasks that contain a marker, and then
 * searches every table for the marker, so the test covers new tables too.
 *
 * An erasure selects from all three task tables in one statement (`store/operations/erased-tasks.ts`), so it finds each
 * task exactly once, even if the task is moving between tables. Each step (`features/operations/erasure.ts`) follows
 * restarts and forwards, ends the holds that the tasks caused, and deletes the tasks.
 */
@Module({
  imports: [CoreModule, HttpModule],
  controllers: [OperationsController],
  providers: [OperationPreviewService, OperationStepper, OperationsService, ...operationsJobs],
  exports: operationsJobs,
})
export class OperationsModule {}
