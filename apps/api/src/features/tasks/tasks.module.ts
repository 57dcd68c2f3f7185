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
 * A job (`features/tasks/expire-tasks.job.ts`) removes expired tasks through `changeTasks`, as a death or a
 * cancellation. A claim skips expired tasks, so no task starts late even when the job is behind. Some expired
 * tasks cannot leave yet, for example a task in progress. The job looks at such a task again when the task
 * waits again or becomes the head of its thread.
 *
 * No column marks an expired task. `store/tasks/expired-tasks.ts` recognises an expired task by the row's
 * times and error.
 *
 * An enqueue into a queue with `maxLive` sums the queue's counters without a lock. The engine decides which
 * of the enqueues in the transaction still fit into the queue (`features/tasks/queue-full.ts`). No index
 * includes a task's `limitKey`, so `store/queues/key-backlogs.ts` samples a large queue to find the keys that
 * fill it.
 *
 * Payloads, results and progress are stored as text. `http/compact-json.ts` writes that text for an ordinary
 * large payload without parsing the payload. Where the service must parse that text, it uses
 * `shared/exact-json.ts`. A transaction passes each new text to `noteStored`. If an older release would
 * change a number in the text, the transaction records that older releases must not run. The client writes
 * and parses its bodies in `json-text.ts`, and the console reads payloads as text. The command line holds a
 * `JsonText` for each number that parsing would change, so it writes payloads with `jsonOf`.
 */
@Module({
  imports: [CoreModule, HttpModule],
  controllers: [TaskLogsController, TasksController],
  providers: [EndWaiters, EnqueueService, TaskLogsService, TaskWaitService, TasksService, ...tasksJobs],
  exports: tasksJobs,
})
export class TasksModule {}
