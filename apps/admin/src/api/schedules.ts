import { JsonText, SpoolProblem } from '@spool/client';
import {
  catchUpOf,
  issuesOfCatchUpChange,
  type Schedule,
  type ScheduleConfigurationInput,
  withShortCatchUp,
} from '@spool/contracts';
import { skipToken, useQuery } from '@tanstack/react-query';
import { client, useAction, useChange, useRead } from './client.js';
import { useLiveList } from './live/live-list.js';
import type { LiveScope } from './live/live-updates.js';
import { savedExcept } from './lost-answers.js';
import { payloadClient } from './payload-client.js';
import type { PauseChange, PauseState } from './pauses.js';

const nameOf = ({ name }: Schedule): string => name;

/** A run enqueues a task, which is a change of its queue. */
const runs: LiveScope = { changes: ['tasks'], minIntervalMs: 5_000 };

/** Schedules by name, of one queue or of all, as a live list. */
export const useScheduleList = (queue: string | undefined) =>
  useLiveList(
    ['schedules', 'list', queue],
    (page, options) => client.schedules.list({ queue, ...page }, options),
    nameOf,
    runs,
  );

/** A schedule with its next time. */
export const useSchedule = (name: string) =>
  useRead(['schedules', 'detail', name], (options) => client.schedules.get(name, options), runs);

const shownRuns = 100;

/** The latest runs of a schedule, newest first. */
export const useScheduleRuns = (name: string) =>
  useRead(
    ['schedules', 'runs', name],
    (options) => client.schedules.listRuns(name, { limit: shownRuns }, options),
    runs,
  );

/** The next times of a schedule that is not paused. */
export const useNextTimes = ({ name, version, specs, startAt, endAt, nextAt }: Schedule) =>
  useQuery({
    queryKey: ['schedules', 'preview', name, version, nextAt],
    queryFn: ({ signal }) =>
      client.schedules.preview({ specs, startAt, endAt }, { signal }).catch((error: unknown) => {
        // A stored schedule can have specs that a preview refuses.
        if (!(error instanceof SpoolProblem) || error.code !== 'validation_failed') throw error;
        return { items: nextAt === null ? [] : [{ dueAt: nextAt }] };
      }),
    meta: { isLive: false },
  });

/** The next times of specs that are not stored. */
export const useTimesPreview = (request: Parameters<typeof client.schedules.preview>[0] | undefined) =>
  useQuery({
    queryKey: ['schedules', 'typed', request],
    queryFn:
      request === undefined ? skipToken : ({ signal }) => client.schedules.preview(request, { signal }),
    gcTime: 0,
    meta: { isLive: false },
  });

/** A schedule to store, with its payload as it was typed. */
export interface ScheduleDraft {
  readonly name: string;
  readonly settings: Omit<ScheduleConfigurationInput, 'task'>;
  readonly task: Omit<ScheduleConfigurationInput['task'], 'payload'>;
  readonly payloadText: string;
}

const saveSchedule = (
  { name, settings, task, payloadText }: ScheduleDraft,
  onlyVersion: number | undefined,
) => {
  const body = { ...withShortCatchUp(settings), task: { ...task, payload: new JsonText(payloadText) } };
  return payloadClient().schedules.put(name, body, {
    condition: onlyVersion === undefined ? { onlyCreate: true } : { onlyVersion },
  });
};

/** Replaces the `stored` schedule, or creates one. Refused when Spool has another version, or has the name. */
export const useSaveSchedule = (stored: Schedule | undefined) =>
  useChange(async (draft: ScheduleDraft) => {
    const { name, settings } = draft;
    if (stored === undefined || issuesOfCatchUpChange(stored, catchUpOf(settings)).length === 0)
      return await saveSchedule(draft, stored?.version);
    // The form shows `catchUpBeyondWindow` beside the window, so the operator means both. Spool takes that only in a patch.
    const others = { ...draft, settings: { ...settings, catchUpWindowMs: stored.catchUpWindowMs } };
    await saveSchedule(others, stored.version);
    const patch = { catchUpWindowMs: settings.catchUpWindowMs, catchUpBeyondWindow: true };
    return await client.schedules.patch(name, patch).catch(savedExcept('the catch-up window'));
  });

export const pauseOfSchedule = ({ paused, note, version, updatedAt }: Schedule): PauseState => ({
  paused,
  reason: note,
  version,
  updatedAt,
});

/** Pauses a schedule with a note, or resumes it. */
export const useSetSchedulePaused = (name: string) =>
  useChange(({ isPaused, reason: note, seen }: PauseChange) =>
    (isPaused ? client.schedules.pause(name, { note, seen }) : client.schedules.resume(name, { seen })).then(
      pauseOfSchedule,
    ),
  );

/** Enqueues the schedule's task now. */
export const useTrigger = (name: string) => useChange(() => client.schedules.trigger(name));

/** The times of a backfill: from (included) to (not included). */
interface Range {
  readonly from: string;
  readonly to: string;
}

/** Shows what a backfill would enqueue. */
export const useBackfillPreview = (name: string) =>
  useAction({ mutationFn: (range: Range) => client.schedules.backfill(name, { ...range, dryRun: true }) });

/** Enqueues the tasks of past times. */
export const useBackfill = (name: string) =>
  useChange((range: Range) => client.schedules.backfill(name, range));

/** Deletes a schedule and its runs. */
export const useDeleteSchedule = (name: string) => useChange(() => client.schedules.delete(name));
