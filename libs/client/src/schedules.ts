import { routes } from '@spool/contracts';
import { explainMissingRoute } from './errors.js';
import { conditionHeaders, type PutCondition } from './queues.js';
import type { BodyOf, CallOptions, JsonBody, QueryOf, Transport } from './transport.js';

/**
 * Schedules enqueue recurring tasks, by a cron expression or an interval.
 *
 * @see `docs/guides/schedules.md`
 */
export class Schedules {
  constructor(private readonly transport: Transport) {}

  /**
   * Creates a schedule, or replaces its configuration. A paused schedule stays paused.
   *
   * @throws {SpoolProblem} `precondition_failed` if `options.condition` does not hold.
   * @see `docs/guides/schedules.md`
   */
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

  /** Creates a schedule, or changes the settings that differ, and returns the changes. With `dryRun`, it only compares. */
  declare(
    name: string,
    settings: BodyOf<typeof routes.declareSchedule>,
    query: QueryOf<typeof routes.declareSchedule> = {},
    options?: CallOptions,
  ) {
    const request = { params: { name }, query, body: settings };
    return this.transport.call(routes.declareSchedule, request, options).catch(explainMissingRoute);
  }

  /** Lists schedules by name. */
  list(query: QueryOf<typeof routes.listSchedules> = {}, options?: CallOptions) {
    return this.transport.call(routes.listSchedules, { query }, options);
  }

  /** Returns a schedule with its next run time and its latest outcomes. */
  get(name: string, options?: CallOptions) {
    return this.transport.call(routes.getSchedule, { params: { name } }, options);
  }

  /** Lists a schedule's runs, newest first. */
  listRuns(name: string, query: QueryOf<typeof routes.listScheduleRuns> = {}, options?: CallOptions) {
    return this.transport.call(routes.listScheduleRuns, { params: { name }, query }, options);
  }

  /** Pauses a schedule. Runs that are missed during the pause are not made up later. */
  pause(name: string, request: BodyOf<typeof routes.pauseSchedule> = {}, options?: CallOptions) {
    return this.transport.call(routes.pauseSchedule, { params: { name }, body: request }, options);
  }

  /** Resumes a schedule, starting with its next scheduled run. */
  resume(
    name: string,
    { seen, ...options }: CallOptions & NonNullable<BodyOf<typeof routes.resumeSchedule>> = {},
  ) {
    return this.transport.call(routes.resumeSchedule, { params: { name }, body: { seen } }, options);
  }

  /** Enqueues the schedule's task now. */
  trigger(name: string, options?: CallOptions) {
    return this.transport.call(routes.triggerSchedule, { params: { name }, body: {} }, options);
  }

  /**
   * Enqueues a schedule's tasks for a period in the past, except for times that already have a task. With
   * `dryRun`, the call only lists them.
   *
   * @see `docs/reference/guarantees.md#r19-runs-on-request`
   */
  backfill(name: string, request: BodyOf<typeof routes.backfillSchedule>, options?: CallOptions) {
    return this.transport.call(routes.backfillSchedule, { params: { name }, body: request }, options);
  }

  /** Deletes a schedule and its runs; its tasks stay. */
  delete(name: string, options?: CallOptions) {
    return this.transport.call(routes.deleteSchedule, { params: { name } }, options);
  }

  /** Previews the next due times of cron expressions or intervals, without creating a schedule. */
  preview(request: BodyOf<typeof routes.previewSchedule>, options?: CallOptions) {
    return this.transport.call(routes.previewSchedule, { body: request }, options);
  }

  /** Checks whether Spool would accept a `put`, and changes nothing. */
  check(name: string, request: BodyOf<typeof routes.checkSchedule>, options?: CallOptions) {
    return this.transport.call(routes.checkSchedule, { params: { name }, body: request }, options);
  }
}
