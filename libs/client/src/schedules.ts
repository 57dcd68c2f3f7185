import { routes } from '@spool/contracts';
import { conditionHeaders, type PutCondition } from './queues.js';
import type { BodyOf, CallOptions, JsonBody, QueryOf, Transport } from './transport.js';

/** Schedules: tasks that are enqueued at times. */
export class Schedules {
  constructor(private readonly transport: Transport) {}

  /** Creates a schedule, or replaces its configuration; a paused one stays paused (R16). */
  put(
    name: string,
    configuration: BodyOf<typeof routes.putSchedule> | JsonBody,
    options: CallOptions & { readonly condition?: PutCondition } = {},
  ) {
    const { condition, ...rest } = options;
    const headers = { ...conditionHeaders(condition), ...rest.headers };
    const request = { params: { name }, body: configuration };
    return this.transport.call(routes.putSchedule, request, { ...rest, headers });
  }

  /** Changes a part of a schedule's configuration; the settings of its task are merged. */
  patch(name: string, part: BodyOf<typeof routes.patchSchedule>, options?: CallOptions) {
    return this.transport.call(routes.patchSchedule, { params: { name }, body: part }, options);
  }

  /** Lists schedules by name. */
  list(query: QueryOf<typeof routes.listSchedules> = {}, options?: CallOptions) {
    return this.transport.call(routes.listSchedules, { query }, options);
  }

  /** A schedule with its next time and its latest outcomes. */
  get(name: string, options?: CallOptions) {
    return this.transport.call(routes.getSchedule, { params: { name } }, options);
  }

  /** Lists a schedule's runs, newest first. */
  listRuns(name: string, query: QueryOf<typeof routes.listScheduleRuns> = {}, options?: CallOptions) {
    return this.transport.call(routes.listScheduleRuns, { params: { name }, query }, options);
  }

  /** Pauses a schedule; its times are then neither acted on nor made up for. */
  pause(name: string, request: BodyOf<typeof routes.pauseSchedule> = {}, options?: CallOptions) {
    return this.transport.call(routes.pauseSchedule, { params: { name }, body: request }, options);
  }

  /** Resumes a schedule from its next time on. */
  resume(name: string, options?: CallOptions) {
    return this.transport.call(routes.resumeSchedule, { params: { name }, body: {} }, options);
  }

  /** Enqueues the schedule's task now. */
  trigger(name: string, options?: CallOptions) {
    return this.transport.call(routes.triggerSchedule, { params: { name }, body: {} }, options);
  }

  /** Enqueues the tasks of past times that have none; with `dryRun` it only shows them (R19). */
  backfill(name: string, request: BodyOf<typeof routes.backfillSchedule>, options?: CallOptions) {
    return this.transport.call(routes.backfillSchedule, { params: { name }, body: request }, options);
  }

  /** Deletes a schedule and its runs; its tasks stay. */
  delete(name: string, options?: CallOptions) {
    return this.transport.call(routes.deleteSchedule, { params: { name } }, options);
  }

  /** The next times of specifications that are not stored. */
  preview(request: BodyOf<typeof routes.previewSchedule>, options?: CallOptions) {
    return this.transport.call(routes.previewSchedule, { body: request }, options);
  }

  /** What would come of a `put`. It changes nothing. */
  check(name: string, request: BodyOf<typeof routes.checkSchedule>, options?: CallOptions) {
    return this.transport.call(routes.checkSchedule, { params: { name }, body: request }, options);
  }
}
