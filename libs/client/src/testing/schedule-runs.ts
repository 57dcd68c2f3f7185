import { isLive, limits, type RunOutcome } from '@spool/contracts';
import { cronTimesOf, joinTimes } from '@spool/contracts/cron';
import { decideRuns, nextMultiple, runAtMsOf, scheduledThreadId, type NextTime } from '@spool/thread-engine';
import { isoTime, type RunRecord, type ScheduleRecord, type Store } from './store.js';
import { insert } from './tasks.js';

/** Returns a function that finds a schedule's next due time (R16). */
export const nextTimeOf = (configuration: ScheduleRecord['configuration']): NextTime =>
  joinTimes(
    configuration.specs.map((spec): NextTime =>
      'cron' in spec ? cronTimesOf(spec) : (afterMs) => nextMultiple(afterMs, spec.everyMs, spec.anchor),
    ),
    configuration,
  );

const enqueueTask = (store: Store, schedule: ScheduleRecord, dueAtMs: number): string => {
  const { name, configuration } = schedule;
  const { queue, task, overlap } = configuration;
  const fields = { ...task, threadId: scheduledThreadId({ name, overlap }, task.threadId) };
  const { id } = insert(store, store.queue(queue), fields, { schedule: { name, dueAt: isoTime(dueAtMs) } });
  schedule.taskIds = [id, ...schedule.taskIds.slice(0, 1)];
  return id;
};

const addRun = (store: Store, schedule: ScheduleRecord, dueAtMs: number, outcome: RunOutcome): RunRecord => {
  const hasTask = outcome === 'enqueued' || outcome === 'buffered';
  const run = { dueAtMs, outcome, taskId: hasTask ? enqueueTask(store, schedule, dueAtMs) : null };
  schedule.runs = [run, ...schedule.runs.slice(0, limits.scheduleRuns - 1)].sort(
    (left, right) => right.dueAtMs - left.dueAtMs,
  );
  return run;
};

/** Enqueues the schedule's task now, regardless of overlap (R19). The run gets a due time that no other run has. */
export const trigger = (store: Store, schedule: ScheduleRecord): RunRecord => {
  const freeAtMs = Math.max(store.nowMs, (schedule.runs[0]?.dueAtMs ?? 0) + 1);
  return addRun(store, schedule, freeAtMs === schedule.nextAtMs ? freeAtMs + 1 : freeAtMs, 'enqueued');
};

const decide = (store: Store, schedule: ScheduleRecord, dueAtMs: number): void => {
  const { name, configuration, runs, taskIds } = schedule;
  const nextAtMs = nextTimeOf(configuration)(dueAtMs);
  const decided = decideRuns(
    { name, ...configuration },
    {
      due: { dueAtMs: [dueAtMs], nextAtMs, hasMore: false },
      nowMs: store.nowMs,
      live: taskIds.filter((id) => isLive(store.find(id)?.state ?? 'COMPLETED')).length,
      hasRun: (atMs) => runs.some((run) => run.dueAtMs === atMs),
    },
  );
  for (const { outcome } of decided) addRun(store, schedule, dueAtMs, outcome);
  schedule.nextAtMs = nextAtMs;
};

/** For each active schedule, the time of its next run and a callback that performs the run. */
export const nextRuns = (store: Store) =>
  [...store.schedules.values()].flatMap((schedule) => {
    const { name, configuration, nextAtMs } = schedule;
    if (nextAtMs === null) return [];
    const atMs = Math.max(store.nowMs, runAtMsOf({ name, jitterMs: configuration.jitterMs }, nextAtMs));
    return { atMs, isRun: true, act: () => decide(store, schedule, nextAtMs) };
  });
