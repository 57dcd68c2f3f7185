import { JsonText } from '@spool/client';
import {
  catchUpOf,
  type CatchUpSettings,
  defaultPriority,
  type Schedule,
  scheduleName,
  scheduleSettings,
} from '@spool/contracts';
import { z } from 'zod';
import type { ScheduleDraft } from '../../api/schedules.js';
import { findPayloadIssue } from '../../features/tasks/payload-issue.js';
import { formatExactDuration, fromDateField, isoTime, type TimeZone, toDateField } from '../../ui/format.js';
import { duration, optionalDuration, timeText, wholeNumber } from '../../ui/forms/field-values.js';
import { keepUnshown } from '../../ui/forms/unshown-settings.js';

const orNone = z.string().transform((text) => (text === '' ? undefined : text));

const json = z.string().superRefine((text, context) => {
  const issue = findPayloadIssue(text);
  if (issue !== null) context.addIssue(issue);
});

/** The fields of the other kind are hidden, and keep what was typed. */
export const specForm = z.discriminatedUnion('kind', [
  z
    .object({
      kind: z.literal('cron'),
      cron: z.string().trim().min(1, 'Write an expression, such as 30 2 * * *.'),
      timeZone: z.string().trim().min(1, 'Enter a time zone, such as Europe/Berlin or UTC.'),
      everyMs: z.string(),
      anchor: z.string(),
    })
    .transform(({ cron, timeZone }) => ({ cron, timeZone })),
  z
    .object({
      kind: z.literal('every'),
      cron: z.string(),
      timeZone: z.string(),
      everyMs: duration,
      anchor: z.string(),
    })
    .transform(({ everyMs, anchor }) => ({ everyMs, anchor })),
]);
export type SpecValues = z.input<typeof specForm>;

export const newSpec = (): SpecValues => ({
  kind: 'cron',
  cron: '',
  timeZone: Intl.DateTimeFormat().resolvedOptions().timeZone,
  everyMs: '1 h',
  anchor: isoTime(0),
});

/** A field has no milliseconds, and shows a repeated hour once. So a time that was not touched is sent as it was. */
const timeField = (stored: string | null, zone: TimeZone) =>
  timeText.transform((text) => {
    if (text === '') return null;
    const at = fromDateField(text, zone);
    return stored !== null && toDateField(stored, zone) === toDateField(at, zone) ? stored : at;
  });

export const windowForm = (stored: Schedule | undefined, zone: TimeZone) =>
  z.object({
    startAt: timeField(stored?.startAt ?? null, zone),
    endAt: timeField(stored?.endAt ?? null, zone),
  });

/** A request without `paused` and `note` leaves the pause as it is. */
const settingNames = scheduleSettings.keyof().exclude(['paused', 'note']).options;

const withUnshown = (draft: ScheduleDraft, stored: Schedule): ScheduleDraft => {
  const fields = newValues();
  const settings = Object.fromEntries(settingNames.map((name) => [name, stored[name]]));
  return {
    ...draft,
    settings: keepUnshown(draft.settings, settings, fields),
    task: keepUnshown(draft.task, stored.task, fields.task),
  };
};

/** A schedule as texts of a form. The fields have the paths of the request, so that each issue finds its place. */
export const scheduleForm = (stored: Schedule | undefined, zone: TimeZone) =>
  z
    .object({
      name: scheduleName,
      queue: z.string().min(1, 'Choose a queue.'),
      specs: z.array(specForm),
      task: z.object({
        payload: json,
        type: orNone,
        threadId: orNone,
        priority: wholeNumber,
        limitKey: orNone,
        tags: z.string().transform((text) => text.split('\n').filter((line) => line !== '')),
        maxAttempts: orNone.pipe(wholeNumber.optional()),
        ttlMs: optionalDuration,
      }),
      ...windowForm(stored, zone).shape,
      jitterMs: duration,
      overlap: scheduleSettings.shape.overlap.unwrap(),
      catchUp: scheduleSettings.shape.catchUp.unwrap(),
      catchUpWindowMs: duration,
      catchUpBeyondWindow: z.string().transform((text) => text === 'true'),
    })
    .transform(({ name, task: { payload, priority, tags, ...attributes }, ...settings }): ScheduleDraft => ({
      name,
      settings,
      payloadText: payload,
      task: {
        ...attributes,
        ...(priority !== defaultPriority && { priority }),
        ...(tags.length > 0 && { tags }),
      },
    }))
    .transform((draft): ScheduleDraft => (stored === undefined ? draft : withUnshown(draft, stored)));
export type ScheduleValues = z.input<ReturnType<typeof scheduleForm>>;

const specValuesOf = (spec: Schedule['specs'][number]): SpecValues =>
  'cron' in spec
    ? { ...newSpec(), ...spec }
    : { ...newSpec(), kind: 'every', everyMs: formatExactDuration(spec.everyMs), anchor: spec.anchor };

const taskValuesOf = (task: Schedule['task']): ScheduleValues['task'] => ({
  payload: JsonText.from(task.payload).format(2),
  type: task.type ?? '',
  threadId: task.threadId ?? '',
  priority: String(task.priority ?? defaultPriority),
  limitKey: task.limitKey ?? '',
  tags: task.tags?.join('\n') ?? '',
  maxAttempts: String(task.maxAttempts ?? ''),
  ttlMs: task.ttlMs === undefined ? '' : formatExactDuration(task.ttlMs),
});

const catchUpValuesOf = ({ catchUp, catchUpWindowMs, catchUpBeyondWindow = false }: CatchUpSettings) => ({
  catchUp,
  catchUpWindowMs: formatExactDuration(catchUpWindowMs),
  catchUpBeyondWindow: String(catchUpBeyondWindow),
});

export const valuesOf = (schedule: Schedule, zone: TimeZone): ScheduleValues => ({
  name: schedule.name,
  queue: schedule.queue,
  specs: schedule.specs.map(specValuesOf),
  task: taskValuesOf(schedule.task),
  startAt: schedule.startAt === null ? '' : toDateField(schedule.startAt, zone),
  endAt: schedule.endAt === null ? '' : toDateField(schedule.endAt, zone),
  jitterMs: formatExactDuration(schedule.jitterMs),
  overlap: schedule.overlap,
  ...catchUpValuesOf(schedule),
});

export const newValues = (): ScheduleValues => {
  const { jitterMs, overlap } = scheduleSettings.shape;
  return {
    name: '',
    queue: '',
    specs: [newSpec()],
    task: taskValuesOf({ payload: {}, type: null, threadId: null }),
    startAt: '',
    endAt: '',
    jitterMs: formatExactDuration(jitterMs.parse(undefined)),
    overlap: overlap.parse(undefined),
    ...catchUpValuesOf(catchUpOf({})),
  };
};
