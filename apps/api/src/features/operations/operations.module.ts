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
 * A restart can try each error group with a canary of its own (`group-canaries.ts`). It follows the restarts of its
 * dead canary tasks, and keeps their threads back until those have ended. `restart-results.ts` follows the tasks that a
 * restart did not complete, so that the result shows their current state.
 *
 * A deletion goes through `core/change/note-deleted.ts`, and its transaction drops the task's errors from
 * `recent_attempts`. The task's error text leaves its error group when a job next updates that group.
 * `prune-quotes.job.ts` removes the text that remains elsewhere. `deleted-text.spec.ts` deletes tasks that contain a
 * marker text, and then searches every table for that text. The test therefore covers new tables too.
 *
 * An erasure selects from the three tables of tasks in one statement (`store/operations/erased-tasks.ts`), so it finds
 * each task exactly once, even if the task is moving between the tables. Each step (`features/operations/erasure.ts`)
 * follows restarts and forwards, ends the holds of its tasks, and deletes the tasks.
 */
@Module({
  imports: [CoreModule, HttpModule],
  controllers: [OperationsController],
  providers: [OperationPreviewService, OperationStepper, OperationsService, ...operationsJobs],
  exports: operationsJobs,
})
export class OperationsModule {}
