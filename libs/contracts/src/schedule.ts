import { z } from 'zod';
import { jsonText } from './json.js';
import { limits } from './limits.js';
import { pageOf, paging } from './paging.js';
import { backoff, resumeRequest } from './queue.js';
import { noMembers, route } from './route.js';
import { orUnset, queueName, taskId, taskType, threadId, wholeNumber } from './scalars.js';
import { patchShapeOf } from './schema-members.js';
import { givenAttributes } from './new-task.js';
import { seenPause } from './seen-state.js';
import { taskState } from './task.js';
import { timestampIn, timestampOut } from './time.js';

/** A schedule's name, unique in the installation. */
export const scheduleName = z
  .string()
  .regex(
    /^[A-Za-z0-9._-]{1,100}$/,
    'A schedule name has 1 to 100 characters of A-Z, a-z, 0-9, dot, underscore and hyphen.',
  )
  .refine(
    (name) => name !== '.' && name !== '..',
    'A schedule name cannot be "." or "..", because a URL path cannot contain these names.',
  )
  .meta({ description: 'A schedule name.', not: { enum: ['.', '..'] }, examples: ['nightly-report'] });

/** Times by a cron expression in a time zone. */
export interface CronSpec {
  readonly cron: string;
  readonly timeZone: string;
}

/** Times at a fixed interval: `anchor` (milliseconds since 1970) plus every multiple of `everyMs`. */
export interface IntervalSpec {
  readonly everyMs: number;
  readonly anchor: number;
}

/** One specification of times. */
export type ScheduleSpec = CronSpec | IntervalSpec;

/** A specification of times: `cron` in a `timeZone`, or `everyMs` from an `anchor`. */
export const scheduleSpec = z
  .strictObject({
    cron: orUnset(z.string().min(1).max(limits.cronCharacters)).describe(
      'Five fields, or six with the seconds first. Expressions that describe the same times give the same runs. Spool refuses a date that never occurs, such as 30 February.',
    ),
    timeZone: orUnset(z.string().min(1).max(limits.labelCharacters)).describe(
      'An IANA name such as `Europe/London`. The default is UTC. Spool refuses an ambiguous abbreviation such as `BST`.',
    ),
    everyMs: orUnset(wholeNumber(limits.minEveryMs, limits.everyMs)).describe(
      'A fixed interval, which ignores time zones and daylight saving time. If the schedule has several specs, it must be a whole number of seconds, and so must `anchor`.',
    ),
    anchor: orUnset(timestampIn).describe(
      'The time from which `everyMs` counts, forwards and backwards. The default is midnight UTC on 1 January 1970.',
    ),
  })
  .transform(({ cron, timeZone, everyMs, anchor }, context): ScheduleSpec => {
    const refuse = (path: string[], message: string): ScheduleSpec => {
      context.issues.push({ code: 'custom', input: undefined, path, message });
      // oxlint-disable-next-line typescript/no-unsafe-never -- zod discards this value after an issue
      return z.NEVER;
    };
    if (cron === undefined && everyMs === undefined && timeZone !== undefined)
      return refuse(['timeZone'], 'Put "timeZone" into the same entry of "specs" as its "cron".');
    if (cron === undefined && everyMs === undefined)
      return refuse([], 'A spec has "cron" (with "timeZone") or "everyMs" (with "anchor").');
    if (cron !== undefined && everyMs !== undefined)
      return refuse(
        ['everyMs'],
        'Send "cron" or "everyMs", not both. To combine them, put two entries into "specs".',
      );
    if (cron !== undefined && anchor !== undefined)
      return refuse(['anchor'], 'You can set "anchor" only together with "everyMs".');
    if (everyMs !== undefined && timeZone !== undefined)
      return refuse(['timeZone'], 'You can set "timeZone" only together with "cron".');
    if (cron !== undefined) return { cron, timeZone: timeZone ?? 'UTC' };
    return { everyMs: everyMs ?? 0, anchor: anchor ?? 0 };
  });

/** Several specifications, whose times are joined. */
export const scheduleSpecs = z
  .array(scheduleSpec)
  .min(1)
  .max(limits.scheduleSpecs)
  .describe('The schedule is due whenever any of its specs is due.');

const scheduleWindow = {
  startAt: timestampIn.nullable().default(null).describe('The schedule is not due before this time.'),
  endAt: timestampIn.nullable().default(null).describe('The schedule is not due at or after this time.'),
};

const isWindow = ({ startAt, endAt }: { startAt: number | null; endAt: number | null }): boolean =>
  startAt === null || endAt === null || startAt < endAt;
const windowIssue = { path: ['endAt'], message: '"endAt" must be later than "startAt".' };

/** The task that a schedule enqueues at each of its times. */
export const scheduledTask = z.strictObject({
  payload: jsonText(limits.payloadBytes, 'payload'),
  type: taskType.nullable().default(null),
  threadId: threadId.nullable().default(null),
  ...givenAttributes,
});

/** The behaviour of a schedule when a time comes while the task of an earlier run is live (R17). */
export const overlap = z.enum(['skip', 'bufferOne', 'queue', 'allow']);
export type Overlap = z.infer<typeof overlap>;

/** The missed times that a schedule catches up on (R18). */
export const catchUp = z.enum(['none', 'latest', 'all']);
export type CatchUp = z.infer<typeof catchUp>;

/** Why a schedule is paused. */
const pauseNote = z.string().max(limits.noteCharacters);

const catchUpDefaults = { catchUp: 'all', catchUpWindowMs: 3_600_000 } as const;

/** The members of a schedule's configuration. {@link scheduleConfiguration} adds the defaults that depend on each other. */
export const scheduleSettings = z
  .strictObject({
    queue: queueName,
    task: scheduledTask,
    specs: scheduleSpecs,
    ...scheduleWindow,
    jitterMs: wholeNumber(0, limits.jitterMs)
      .default(0)
      .describe('Spool delays each task by a varying time of up to this duration, to spread the load.'),
    overlap: overlap.default('skip'),
    catchUp: catchUp
      .optional()
      .describe('Which missed times within the window run late. The default is `all`.'),
    catchUpWindowMs: wholeNumber(limits.minCatchUpWindowMs, limits.catchUpWindowMs)
      .optional()
      .describe('How old a missed time may be. The default is one hour.'),
    catchUpBeyondWindow: z
      .boolean()
      .optional()
      .describe(
        'With true, the latest missed time runs however late, if no missed time lies within the window. The default is true, unless you set `catchUp` or `catchUpWindowMs`. While it stays true, Spool refuses a new `catchUpWindowMs`, except in a patch without `catchUp`.',
      ),
    paused: z.boolean().optional().describe('If you leave this out, a paused schedule stays paused.'),
    note: pauseNote.nullable().optional(),
  })
  .refine(isWindow, windowIssue);

/** The settings of a schedule for the times that it has missed. */
export interface CatchUpSettings {
  catchUp: CatchUp;
  catchUpWindowMs: number;
  /** Present only if it is true. */
  catchUpBeyondWindow?: boolean | undefined;
}

type GivenCatchUp = { [Name in keyof CatchUpSettings]?: CatchUpSettings[Name] | undefined };

/** Fills in the defaults of catching up. */
export const catchUpOf = (given: GivenCatchUp): CatchUpSettings => ({
  catchUp: given.catchUp ?? catchUpDefaults.catchUp,
  catchUpWindowMs: given.catchUpWindowMs ?? catchUpDefaults.catchUpWindowMs,
  ...((given.catchUpBeyondWindow ?? (given.catchUp ?? given.catchUpWindowMs) === undefined) && {
    catchUpBeyondWindow: true,
  }),
});

/** Settings as a request. It leaves out those of catching up if all have their defaults, which depend on each other. */
export const withShortCatchUp = <Settings extends GivenCatchUp>(
  settings: Settings,
): Omit<Settings, keyof CatchUpSettings> & GivenCatchUp => {
  const { catchUp: _which, catchUpWindowMs: _window, catchUpBeyondWindow: _beyond, ...others } = settings;
  const full = catchUpOf(settings);
  return JSON.stringify(full) === JSON.stringify(catchUpOf({})) ? others : { ...others, ...full };
};

/** A schedule's configuration. */
export const scheduleConfiguration = scheduleSettings.transform((given) => {
  const { catchUpBeyondWindow: _beyond, ...others } = given;
  return { ...others, ...catchUpOf(given) };
});
export type ScheduleConfiguration = z.output<typeof scheduleConfiguration>;
/** A configuration as callers write it. */
export type ScheduleConfigurationInput = z.input<typeof scheduleConfiguration>;

/** A partial configuration. It is merged with the current one (RFC 7396), and the result is validated as a whole. */
export const schedulePatch = z.strictObject(patchShapeOf(scheduleSettings.shape)).partial();
export type SchedulePatch = z.output<typeof schedulePatch>;

/**
 * Merges a patch into the settings of a schedule. As in a new schedule, a `catchUp` or a window ends the catching up
 * beyond the window, unless `catchUpBeyondWindow` comes with it. The result is not validated.
 */
export const mergeSchedulePatch = (
  current: { readonly task: object },
  { task, ...others }: SchedulePatch,
): unknown => ({
  ...current,
  ...((others.catchUp ?? others.catchUpWindowMs) !== undefined && { catchUpBeyondWindow: false }),
  ...others,
  task: { ...current.task, ...task },
});

/** The result of one time of a schedule (R16 to R18). */
export const runOutcome = z.enum(['enqueued', 'buffered', 'skipped', 'missed']);
export type RunOutcome = z.infer<typeof runOutcome>;

/** One run of a schedule; `taskState` is null without a task, and for a task that is gone. */
export const scheduleRun = z.object({
  dueAt: timestampOut,
  outcome: runOutcome,
  taskId: taskId.nullable(),
  taskState: taskState.nullable(),
});
export type ScheduleRun = z.infer<typeof scheduleRun>;

const scheduleSpecOut = z.union([
  z.object({ cron: z.string(), timeZone: z.string() }),
  z.object({ everyMs: z.int(), anchor: timestampOut }),
]);

const warnings = z
  .array(z.string())
  .optional()
  .describe(
    'Present if `specs` may give other times than you intended. Each warning says why. For example, `*/45` means minutes 0 and 45 of each hour, and `Etc/GMT+5` is five hours behind UTC.',
  );

/** A schedule: its configuration, its next time and its latest outcomes. */
export const schedule = z.object({
  name: scheduleName,
  queue: queueName,
  task: z.object({
    payload: z.unknown(),
    type: z.string().nullable(),
    threadId: z.string().nullable(),
    priority: z.int().optional(),
    limitKey: z.string().nullable().optional(),
    tags: z.array(z.string()).optional(),
    maxAttempts: z.int().optional(),
    backoff: backoff.optional(),
    ttlMs: z.int().optional(),
  }),
  specs: z.array(scheduleSpecOut),
  startAt: timestampOut.nullable(),
  endAt: timestampOut.nullable(),
  jitterMs: z.int(),
  overlap,
  catchUp,
  catchUpWindowMs: z.int(),
  catchUpBeyondWindow: z.boolean().optional(),
  paused: z.boolean(),
  note: z.string().nullable(),
  version: z.int(),
  createdAt: timestampOut,
  updatedAt: timestampOut,
  /** The next time; null while the schedule is paused and after its last time. */
  nextAt: timestampOut.nullable(),
  /** The latest runs, newest first. */
  lastRuns: z.array(scheduleRun.pick({ dueAt: true, outcome: true })),
  warnings,
});
export type Schedule = z.output<typeof schedule>;

/** The filter of a list of schedules. */
export const scheduleQuery = z.strictObject({ queue: queueName.optional(), ...paging });
export type ScheduleQuery = z.output<typeof scheduleQuery>;

/** A request to pause a schedule. */
export const schedulePause = z.strictObject({ note: pauseNote.optional(), seen: seenPause }).default({});

/** A request for the past times from `from` (included) to `to` (not included). */
export const backfillRequest = z
  .strictObject({ from: timestampIn, to: timestampIn, dryRun: z.boolean().default(false) })
  .refine(({ from, to }) => from < to, { path: ['to'], message: '"to" must be later than "from".' });
export type BackfillRequest = z.output<typeof backfillRequest>;

/** The runs of a backfill, in the order of their times. */
export const backfillResponse = z.object({
  runs: z.array(scheduleRun),
  enqueued: z.int().optional().describe('How many of the runs this call has made. A dry run leaves it out.'),
});
export type BackfillResponse = z.output<typeof backfillResponse>;

/** A request for the next times of a specification that is not stored. */
export const previewRequest = z
  .strictObject({ specs: scheduleSpecs, ...scheduleWindow })
  .refine(isWindow, windowIssue);
export type PreviewRequest = z.output<typeof previewRequest>;

/** The next times of a specification. */
export const previewResponse = z.object({ items: z.array(z.object({ dueAt: timestampOut })), warnings });

const scheduleParams = z.object({ name: scheduleName });

/** The routes of schedules. */
export const scheduleRoutes = {
  putSchedule: route('PUT', '/v1/schedules/:name', {
    permission: ['admin'],
    action: 'schedule.put',
    summary: 'Create a schedule, or replace its configuration',
    description:
      'A changed schedule continues with its first due time after the change. A run that is due but not yet recorded, for example because of jitter, still happens if the changed schedule is also due at that time.',
    params: scheduleParams,
    query: noMembers,
    body: scheduleConfiguration,
    bodyBytes: limits.taskBodyBytes,
    isVersioned: true,
    responses: { 200: schedule, 201: schedule },
  }),
  patchSchedule: route('PATCH', '/v1/schedules/:name', {
    permission: ['admin'],
    action: 'schedule.patch',
    summary: 'Change some settings of a schedule',
    description:
      'A changed schedule continues with its first due time after the change. A run that is due but not yet recorded, for example because of jitter, still happens if the changed schedule is also due at that time. A patch that sets `catchUp` or `catchUpWindowMs` turns `catchUpBeyondWindow` off, unless it sets that too.',
    params: scheduleParams,
    query: noMembers,
    body: schedulePatch,
    bodyBytes: limits.taskBodyBytes,
    isVersioned: true,
    responses: { 200: schedule },
  }),
  listSchedules: route('GET', '/v1/schedules', {
    permission: ['read'],
    summary: 'List schedules by name',
    query: scheduleQuery,
    responses: { 200: pageOf(schedule) },
  }),
  getSchedule: route('GET', '/v1/schedules/:name', {
    permission: ['read'],
    summary: 'Get a schedule with its next due time and its latest runs',
    params: scheduleParams,
    query: noMembers,
    isVersioned: true,
    responses: { 200: schedule },
  }),
  listScheduleRuns: route('GET', '/v1/schedules/:name/runs', {
    permission: ['read'],
    summary: 'List a schedule’s runs, newest first',
    params: scheduleParams,
    query: z.strictObject(paging),
    responses: { 200: pageOf(scheduleRun) },
  }),
  pauseSchedule: route('POST', '/v1/schedules/:name/pause', {
    permission: ['operate'],
    action: 'schedule.pause',
    summary: 'Pause a schedule',
    description:
      'The pause takes effect as soon as Spool has responded. Spool records no runs for the times at which the schedule is paused.',
    params: scheduleParams,
    query: noMembers,
    body: schedulePause,
    responses: { 200: schedule },
  }),
  resumeSchedule: route('POST', '/v1/schedules/:name/resume', {
    permission: ['operate'],
    action: 'schedule.resume',
    summary: 'Resume a schedule',
    params: scheduleParams,
    query: noMembers,
    body: resumeRequest,
    responses: { 200: schedule },
  }),
  triggerSchedule: route('POST', '/v1/schedules/:name/trigger', {
    permission: ['operate'],
    action: 'schedule.trigger',
    summary: 'Enqueue a schedule’s task now',
    params: scheduleParams,
    query: noMembers,
    body: noMembers.default({}),
    responses: { 200: scheduleRun },
  }),
  backfillSchedule: route('POST', '/v1/schedules/:name/backfill', {
    permission: ['operate'],
    action: 'schedule.backfill',
    summary: 'Enqueue a schedule’s tasks for a period in the past, or preview them',
    params: scheduleParams,
    query: noMembers,
    body: backfillRequest,
    responses: { 200: backfillResponse },
  }),
  deleteSchedule: route('DELETE', '/v1/schedules/:name', {
    permission: ['admin'],
    action: 'schedule.delete',
    summary: 'Delete a schedule and its list of runs; the tasks that it enqueued stay',
    params: scheduleParams,
    query: noMembers,
    responses: { 204: null },
  }),
  previewSchedule: route('POST', '/v1/schedule-preview', {
    permission: ['read'],
    action: null,
    summary: 'Preview the next due times of cron expressions or intervals, without creating a schedule',
    query: noMembers,
    body: previewRequest,
    responses: { 200: previewResponse },
  }),
};
