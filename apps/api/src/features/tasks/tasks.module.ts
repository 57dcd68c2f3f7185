import { Module } from '@nestjs/common';
import { CoreModule } from '../../core/core.module.js';
import { HttpModule } from '../../http/http.module.js';
import { EnqueueService } from './enqueue.service.js';
import { ExpireTasks } from './expire-tasks.job.js';
import { TaskLogsController } from './task-logs.controller.js';
import { TaskLogsService } from './task-logs.service.js';
import { EndWaiters, TaskWaitService } from './task-wait.service.js';
import { TasksController } from './tasks.controller.js';
import { TasksService } from './tasks.service.js';

export const tasksJobs = [ExpireTasks];

/**
 * Enqueues, reads, changes and awaits single tasks, and keeps their logs.
 *
 * A job (`features/tasks/expire-tasks.job.ts`) removes expired tasks through `changeTasks`, which marks them as dead or
 * cancelled. Claims skip expired tasks, so none starts even when the job is behind. Some expired tasks cannot be
 * removed yet, for example a task in progress. The job rechecks such a task when it returns to its queue or becomes the
 * head of its thread. No column marks a task as expired: `store/tasks/expired-tasks.ts` infers that from the row's
 * times and error.
 *
 * If a queue limits its size with `maxLive`, an enqueue reads the size from the queue's counters, without a lock. The
 * engine decides which of the transaction's enqueues still fit (`features/tasks/queue-full.ts`). To show which limit
 * keys fill a large queue, `store/queues/key-backlogs.ts` samples its tasks, because no index includes `limitKey`.
 *
 * Payloads, results and progress are stored as JSON text, and their numbers must not change on the way:
 * - `http/compact-json.ts` produces the stored text of a typical large payload without parsing it into values.
 * - Where the service must parse the text, it uses `shared/exact-json.ts`.
 * - The client writes and parses its bodies in `json-text.ts`, and the console reads payloads as text.
 * - The command line wraps each number that parsing would change in a `JsonText`, so it must write payloads with
 *   `jsonOf`.
 */
@Module({
  imports: [CoreModule, HttpModule],
  controllers: [TaskLogsController, TasksController],
  providers: [EndWaiters, EnqueueService, TaskLogsService, TaskWaitService, TasksService, ...tasksJobs],
  exports: tasksJobs,
})
export class TasksModule {}
