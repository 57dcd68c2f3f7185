import type { Readable } from 'node:stream';
import { Controller } from '@nestjs/common';
import { exportContentTypes, routes } from '@spool/contracts';
import { openResponseOf } from '../../http/admission.js';
import { type Call, Serves } from '../../http/serves.js';
import { auditedRead } from '../../shared/caller.js';
import { DeadTasksService } from './dead-tasks.service.js';
import { DeathHistogramService } from './death-histogram.service.js';
import { ErrorGroupsService } from './error-groups.service.js';
import { DeadTaskExportService } from './export.service.js';

@Controller()
export class DeadTasksController {
  constructor(
    private readonly deadTasks: DeadTasksService,
    private readonly groups: ErrorGroupsService,
    private readonly histogram: DeathHistogramService,
    private readonly exports: DeadTaskExportService,
  ) {}

  @Serves(routes.listDeadTasks)
  list({ query, caller, reads }: Call<typeof routes.listDeadTasks>) {
    return this.deadTasks.list(query, caller, reads);
  }

  @Serves(routes.getDeadTaskHistogram)
  getHistogram({ query, caller, reads }: Call<typeof routes.getDeadTaskHistogram>) {
    return this.histogram.get(query, caller, reads);
  }

  @Serves(routes.exportDeadTasks)
  async export(call: Call<typeof routes.exportDeadTasks>): Promise<string | Readable> {
    const { query, caller, request, reply, reads } = call;
    const body =
      request.method === 'HEAD'
        ? ''
        : await this.exports.open(query, auditedRead('dead-task.export', caller, request), {
            request,
            reads,
            disconnected: openResponseOf(request).closed,
          });
    reply.headers({
      'content-type': `${exportContentTypes[query.format]}; charset=utf-8`,
      'content-disposition': `attachment; filename="dead-tasks${query.queue === undefined ? '' : `-${query.queue}`}.${query.format}"`,
      'x-accel-buffering': 'no',
    });
    return body;
  }

  @Serves(routes.listDeadTaskGroups)
  listGroups({ query, caller, reads }: Call<typeof routes.listDeadTaskGroups>) {
    return this.groups.list(query, caller, reads);
  }

  @Serves(routes.getDeadTaskGroup)
  getGroup({ params, caller, reads }: Call<typeof routes.getDeadTaskGroup>) {
    return this.groups.get(params.group, caller, reads);
  }

  @Serves(routes.updateDeadTaskGroup)
  updateGroup({ params, body, audit }: Call<typeof routes.updateDeadTaskGroup>) {
    return this.groups.update(params.group, body, audit);
  }

  @Serves(routes.restartDeadTasks)
  async restart({ body, audit }: Call<typeof routes.restartDeadTasks>) {
    return { results: await this.deadTasks.restart(body, audit) };
  }

  @Serves(routes.deleteDeadTasks)
  async delete({ body, audit }: Call<typeof routes.deleteDeadTasks>) {
    return { results: await this.deadTasks.delete(body, audit) };
  }
}
