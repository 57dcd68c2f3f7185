import { Controller } from '@nestjs/common';
import { routes } from '@spool/contracts';
import { entityTagOf, readPrecondition } from '../../http/responses.js';
import { type Call, Serves } from '../../http/serves.js';
import { ScheduleRunsService } from './schedule-runs.service.js';
import { SchedulesService } from './schedules.service.js';

@Controller()
export class SchedulesController {
  constructor(
    private readonly schedules: SchedulesService,
    private readonly runs: ScheduleRunsService,
  ) {}

  @Serves(routes.putSchedule)
  async put(call: Call<typeof routes.putSchedule>) {
    const { params, body, headers, reply, audit } = call;
    const { schedule, isNew } = await this.schedules.put(params.name, body, readPrecondition(headers), audit);
    call.setStatus(isNew ? 201 : 200);
    reply.header('etag', entityTagOf(schedule.version));
    return schedule;
  }

  @Serves(routes.patchSchedule)
  async patch({ params, body, headers, reply, audit }: Call<typeof routes.patchSchedule>) {
    const schedule = await this.schedules.patch(params.name, body, readPrecondition(headers), audit);
    reply.header('etag', entityTagOf(schedule.version));
    return schedule;
  }

  @Serves(routes.declareSchedule)
  declare({ params, body, query, audit }: Call<typeof routes.declareSchedule>) {
    return this.schedules.declare(params.name, body, query, audit);
  }

  @Serves(routes.checkSchedule)
  check({ params, body, caller }: Call<typeof routes.checkSchedule>) {
    return this.schedules.check(params.name, body, caller);
  }

  @Serves(routes.listSchedules)
  list({ query, caller }: Call<typeof routes.listSchedules>) {
    return this.schedules.list(query, caller);
  }

  @Serves(routes.getSchedule)
  async get({ params, reply, caller }: Call<typeof routes.getSchedule>) {
    const schedule = await this.schedules.get(params.name, caller);
    reply.header('etag', entityTagOf(schedule.version));
    return schedule;
  }

  @Serves(routes.listScheduleRuns)
  listRuns({ params, query, caller }: Call<typeof routes.listScheduleRuns>) {
    return this.runs.list(params.name, query, caller);
  }

  @Serves(routes.pauseSchedule)
  pause({ params, body, audit }: Call<typeof routes.pauseSchedule>) {
    return this.schedules.pause(params.name, body.note ?? null, audit, body.seen);
  }

  @Serves(routes.resumeSchedule)
  resume({ params, body, audit }: Call<typeof routes.resumeSchedule>) {
    return this.schedules.resume(params.name, audit, body.seen);
  }

  @Serves(routes.triggerSchedule)
  trigger({ params, audit }: Call<typeof routes.triggerSchedule>) {
    return this.runs.trigger(params.name, audit);
  }

  @Serves(routes.backfillSchedule)
  backfill({ params, body, audit }: Call<typeof routes.backfillSchedule>) {
    return this.runs.backfill(params.name, body, audit);
  }

  @Serves(routes.deleteSchedule)
  delete({ params, audit }: Call<typeof routes.deleteSchedule>) {
    return this.schedules.delete(params.name, audit);
  }

  @Serves(routes.previewSchedule)
  preview({ body }: Call<typeof routes.previewSchedule>) {
    return this.schedules.preview(body);
  }
}
