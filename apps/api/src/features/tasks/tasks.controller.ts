import { Controller, Inject } from '@nestjs/common';
import { routes } from '@spool/contracts';
import { type Config, CONFIG } from '../../config/config.js';
import { type Call, Serves } from '../../http/serves.js';
import { withTraceparent, withTraceUrl } from '../../telemetry/tracing.js';
import { EnqueueService } from './enqueue.service.js';
import { TaskWaitService } from './task-wait.service.js';
import { TasksService } from './tasks.service.js';

/** The routes of tasks, for producers and operators. */
@Controller()
export class TasksController {
  constructor(
    private readonly enqueues: EnqueueService,
    private readonly tasks: TasksService,
    private readonly waits: TaskWaitService,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  @Serves(routes.enqueueTask)
  async enqueue(call: Call<typeof routes.enqueueTask>) {
    const { params, body, headers, audit } = call;
    const [task] = await this.enqueues.enqueue(params.queue, withTraceparent(headers, [body]), audit);
    if (task === undefined) throw new Error('An enqueue of one task has one result.');
    call.setStatus(task.deduplicated === true ? 200 : 201);
    return task;
  }

  @Serves(routes.enqueueBatch)
  enqueueBatch({ params, body, headers, audit }: Call<typeof routes.enqueueBatch>) {
    const [task] = body.join === undefined ? [] : withTraceparent(headers, [body.join.task]);
    const join = body.join && task && { ...body.join, task };
    return this.enqueues.enqueueBatch(params.queue, {
      tasks: withTraceparent(headers, body.tasks),
      audit,
      join,
    });
  }

  @Serves(routes.listTasks)
  list({ query, caller, reads }: Call<typeof routes.listTasks>) {
    return this.tasks.list(query, caller, reads);
  }

  @Serves(routes.getTask)
  async get(call: Call<typeof routes.getTask>) {
    return withTraceUrl(await this.waits.get(call), this.config.traceUrl);
  }

  @Serves(routes.explainTask)
  explain({ params, caller }: Call<typeof routes.explainTask>) {
    return this.tasks.explain(params.id, caller);
  }

  @Serves(routes.getTaskChain)
  chain({ params, caller, reads }: Call<typeof routes.getTaskChain>) {
    return this.tasks.chain(params.id, caller, reads);
  }

  @Serves(routes.rescheduleTask)
  reschedule({ params, body, audit }: Call<typeof routes.rescheduleTask>) {
    return this.tasks.reschedule(params.id, body, audit);
  }

  @Serves(routes.deleteTask)
  delete({ params, audit }: Call<typeof routes.deleteTask>) {
    return this.tasks.deleteOne(params.id, audit);
  }

  @Serves(routes.deleteTasks)
  async deleteMany({ body, audit }: Call<typeof routes.deleteTasks>) {
    return { results: await this.tasks.deleteMany(body, audit) };
  }
}
