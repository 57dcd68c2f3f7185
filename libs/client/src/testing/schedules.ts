import {
  compareSchedule,
  type DeclarationQuery,
  isSameExactJson,
  issuesOfCatchUpChange,
  mergeSchedulePatch,
  patchOfDeclaration,
  type Schedule,
  type ScheduleConfiguration,
  scheduleConfiguration,
  type SchedulePatch,
  type ScheduleRun,
  type SeenPause,
  unseenChangeOfPause,
} from '@spool/contracts';
import { issuesOfSpecs, warningsOfSpecs } from '@spool/contracts/cron';
import { JsonText } from '../json-text.js';
import { prepareExact } from './request-body.js';
import { checkPrecondition, pageOf, Refusal, validate, type RouteHandlers, refuseUnseen } from './router.js';
import { nextTimeOf, trigger } from './schedule-runs.js';
import { isoTime, type RunRecord, type ScheduleRecord, type Store } from './store.js';

const latestRuns = 5;

const configurationOut = ({ specs, startAt, endAt, task, ...rest }: ScheduleRecord['configuration']) => ({
  ...rest,
  task: { ...task, payload: new JsonText(task.payload) },
  specs: specs.map((spec) => ('cron' in spec ? spec : { ...spec, anchor: isoTime(spec.anchor) })),
  startAt: startAt === null ? null : isoTime(startAt),
  endAt: endAt === null ? null : isoTime(endAt),
});

const toSchedule = (schedule: ScheduleRecord): Schedule => ({
  name: schedule.name,
  ...settingsOf(schedule),
  version: schedule.version,
  createdAt: isoTime(schedule.createdAtMs),
  updatedAt: isoTime(schedule.updatedAtMs),
  nextAt: schedule.nextAtMs === null ? null : isoTime(schedule.nextAtMs),
  lastRuns: schedule.runs
    .slice(0, latestRuns)
    .map(({ dueAtMs, outcome }) => ({ dueAt: isoTime(dueAtMs), outcome })),
  ...warningsOfSpecs(schedule.configuration.specs),
});

const toRun = (store: Store, { dueAtMs, outcome, taskId }: RunRecord): ScheduleRun => ({
  dueAt: isoTime(dueAtMs),
  outcome,
  taskId,
  taskState: (taskId === null ? undefined : store.find(taskId)?.state) ?? null,
});

const find = (store: Store, name: string): ScheduleRecord => {
  const schedule = store.schedules.get(name);
  if (schedule === undefined) throw new Refusal('schedule_not_found', `There is no schedule "${name}".`);
  return schedule;
};

const issuesOf = (store: Store, name: string, wanted: ScheduleConfiguration, patch?: SchedulePatch) => [
  ...issuesOfSpecs(wanted.specs),
  ...issuesOfCatchUpChange(store.schedules.get(name)?.configuration, wanted, patch),
];

const checkConfiguration = (
  store: Store,
  name: string,
  wanted: ScheduleConfiguration,
  patch?: SchedulePatch,
): void => {
  const errors = issuesOf(store, name, wanted, patch);
  const detail = errors.map(({ path, message }) => `${path}: ${message}`).join(' ');
  if (errors.length > 0) throw new Refusal('validation_failed', detail, { errors });
  store.queue(wanted.queue);
};

/** Splits the pause from a configuration. If that omits `paused`, the schedule keeps its pause state. */
const withPause = (given: ScheduleConfiguration, current: ScheduleRecord | undefined) => {
  const before = current?.pause ?? null;
  const { paused = before !== null, note = before?.note ?? null, ...configuration } = given;
  return { configuration, pause: paused ? { note } : null };
};

const settingsOf = ({ configuration, pause }: Pick<ScheduleRecord, 'configuration' | 'pause'>) => ({
  ...configurationOut(configuration),
  paused: pause !== null,
  note: pause?.note ?? null,
});

/** Creates or replaces a schedule. */
const put = (store: Store, name: string, given: ScheduleConfiguration): ScheduleRecord => {
  const { nowMs } = store;
  const current = store.schedules.get(name);
  const { configuration, pause } = withPause(given, current);
  const nextTime = nextTimeOf(configuration);
  // A run may be due already but delayed by jitter. Keep that run if the new specs still include its time.
  const undecidedAtMs = Math.min(current?.nextAtMs ?? Infinity, nowMs + 1);
  const isKept = nextTime(undecidedAtMs - 1) === undecidedAtMs;
  const schedule: ScheduleRecord = {
    name,
    createdAtMs: nowMs,
    runs: [],
    taskIds: [],
    ...current,
    configuration,
    version: (current?.version ?? 0) + 1,
    updatedAtMs: nowMs,
    pause,
    nextAtMs: pause !== null ? null : nextTime(isKept ? undecidedAtMs - 1 : nowMs),
  };
  store.schedules.set(name, schedule);
  return schedule;
};

const merge = ({ configuration }: ScheduleRecord, patch: SchedulePatch) => {
  const current = configurationOut(configuration);
  const task = { ...current.task, payload: prepareExact(configuration.task.payload) };
  return validate(scheduleConfiguration, mergeSchedulePatch({ ...current, task }, patch));
};

const declare = (store: Store, name: string, body: SchedulePatch, { replace, dryRun }: DeclarationQuery) => {
  const stored = store.schedules.get(name);
  const base = replace === true ? undefined : stored;
  const declared = base
    ? merge(base, patchOfDeclaration(base.configuration, body))
    : validate(scheduleConfiguration, body);
  const isSame =
    stored !== undefined && isSameExactJson(stored.configuration.task.payload, declared.task.payload);
  const result = compareSchedule(
    stored && settingsOf(stored),
    settingsOf(withPause(declared, stored)),
    isSame,
  );
  if (result.outcome === 'unchanged' || dryRun === true) return result;
  checkConfiguration(store, name, declared, base && body);
  put(store, name, declared);
  return result;
};

export const scheduleHandlers = (store: Store): RouteHandlers => {
  const setPause = (name: string, pause: Pick<ScheduleConfiguration, 'paused' | 'note'>, seen: SeenPause) => {
    const { configuration, version } = find(store, name);
    const { paused, note: reason, updatedAt } = toSchedule(find(store, name));
    refuseUnseen(
      unseenChangeOfPause('schedule', { paused, reason, version, updatedAt: Date.parse(updatedAt) }, seen),
    );
    // Pausing or resuming does not count as a configuration change, so the version stays the same.
    return toSchedule(Object.assign(put(store, name, { ...configuration, ...pause }), { version }));
  };
  return {
    putSchedule: ({ params: { name }, body, isOnlyCreate }) => {
      checkConfiguration(store, name, body);
      checkPrecondition('schedule', isOnlyCreate && store.schedules.has(name));
      return toSchedule(put(store, name, body));
    },
    patchSchedule: ({ params: { name }, body }) => {
      const configuration = merge(find(store, name), body);
      checkConfiguration(store, name, configuration, body);
      return toSchedule(put(store, name, configuration));
    },
    declareSchedule: ({ params, body, query }) => declare(store, params.name, body, query),
    checkSchedule: ({ params, body: { configuration, assumedThreadScope } }) => {
      const { specs, queue, task } = configuration;
      const issues = [
        ...issuesOf(store, params.name, configuration).map((issue) => ({
          code: 'validation_failed' as const,
          ...issue,
        })),
        ...(store.queues.has(queue) || assumedThreadScope !== undefined
          ? []
          : [{ code: 'queue_not_found' as const, path: '/queue', message: `There is no queue "${queue}".` }]),
      ];
      const stored = store.schedules.get(params.name)?.configuration.task.payload;
      const isSame = stored !== undefined && isSameExactJson(stored, task.payload);
      const warnings = issues.length === 0 ? (warningsOfSpecs(specs).warnings ?? []) : [];
      return { issues, warnings, unchangedSecrets: isSame ? ['/task/payload'] : [] };
    },
    getSchedule: ({ params }) => toSchedule(find(store, params.name)),
    listSchedules: ({ query }) => {
      if (query.queue !== undefined) store.queue(query.queue);
      const names = [...store.schedules.keys()].sort();
      return pageOf(
        names.map((name) => toSchedule(find(store, name))),
        query,
        ['queue'],
      );
    },
    listScheduleRuns: ({ params, query }) => {
      const runs = find(store, params.name).runs;
      return pageOf(
        runs.map((run) => toRun(store, run)),
        query,
        [],
        ({ dueAt }) => -Date.parse(dueAt),
      );
    },
    pauseSchedule: ({ params, body }) =>
      setPause(params.name, { paused: true, note: body.note ?? null }, body.seen),
    resumeSchedule: ({ params, body }) => setPause(params.name, { paused: false }, body.seen),
    triggerSchedule: ({ params: { name } }) => toRun(store, trigger(store, find(store, name))),
    deleteSchedule: ({ params }) => void store.schedules.delete(find(store, params.name).name),
  };
};
