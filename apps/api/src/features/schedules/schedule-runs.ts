import { limits, type RunOutcome } from '@spool/contracts';
import {
  clockToleranceMs,
  collectDue,
  type DecidedRun,
  decideRuns,
  type DueTimes,
  type Recurrence,
  runAtMsOf,
  scheduledThreadId,
} from '@spool/thread-engine';
import { arrivalOf, insertPlaced, placeTasks } from '../../core/change/insert.js';
import type { TaskTransaction } from '../../core/transaction/task-transactions.js';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { isoTime } from '../../shared/time.js';
import { lockQueuesShared, type QueueRecord } from '../../store/queues/queues.js';
import {
  deleteRunsAt,
  findRunBefore,
  insertRuns,
  lockDueSchedules,
  readRunsAt,
  readSchedulePayloads,
  type ScheduleRecord,
  type ScheduleRunRecord,
  type ScheduleTick,
  type ScheduleTime,
  storeTurns,
} from '../../store/schedules/schedules.js';
import { readClock } from '../../store/sql/clock.js';
import { locateTasks } from '../../store/tasks/tasks.js';
import { nextTimeOf } from '../../core/schedules/schedule-times.js';

/** The maximum number of due times (occurrences of schedules) that one transaction handles. */
const timesAtOnce = 1_000;
/** The maximum total payload size that one transaction inserts. A single larger payload is still allowed. */
export const payloadBytesAtOnce = 8 * 1024 * 1024;

/** Extracts the schedule settings that the engine needs to decide on runs. */
export const recurrenceOf = ({ name, configuration }: ScheduleRecord): Recurrence => ({
  name,
  jitterMs: configuration.jitterMs,
  overlap: configuration.overlap,
  catchUp: configuration.catchUp,
  catchUpWindowMs: configuration.catchUpWindowMs,
  catchUpBeyondWindow: configuration.catchUpBeyondWindow,
});

/** Pairs a due time with the time at which the schedule actually fires, after adding jitter. */
export const tickOf = (schedule: Parameters<typeof runAtMsOf>[0], tickAtMs: number | null): ScheduleTick => ({
  tickAtMs,
  runAtMs: tickAtMs === null ? null : runAtMsOf(schedule, tickAtMs),
});

/** Runs of one schedule to be written. */
export interface ScheduleTurn {
  readonly schedule: ScheduleRecord;
  /** Sorted by due time. */
  readonly runs: readonly DecidedRun[];
  /** When the schedule fires next. Null leaves the stored time unchanged. */
  readonly tick: ScheduleTick | null;
}

/**
 * Runs these schedules if they are due, and returns the number of due times handled. The runs, their tasks and each
 * schedule's next time are written in one transaction, so each due time gets exactly one run across all replicas (R16).
 */
export const runDueSchedules = async (
  transaction: TaskTransaction,
  ids: readonly number[],
): Promise<number> => {
  const { sql } = transaction;
  const [schedules, nowMs] = await Promise.all([lockDueSchedules(sql, ids), readClock(sql)]);
  if (schedules.length === 0) return 0;
  const most = mostTimesOfEach(schedules);
  const found = schedules.map((schedule) => ({ schedule, due: dueOf(schedule, nowMs, most) }));
  const [known, live] = await Promise.all([
    readRunsAt(
      sql,
      found.flatMap(({ schedule, due }) => timesOf(schedule, due.dueAtMs)),
    ),
    locateTasks(sql, schedules.flatMap(tasksOf)),
  ]);
  // A time comes again after the clock was set back. It is decided anew unless it has a task (R16).
  const knownTimes = new Set(known.filter(({ taskId }) => taskId !== null).map(keyOf));
  deleteRunsAt(
    sql,
    known.filter(({ taskId }) => taskId === null),
  );
  const liveIds = new Set(idsOf(live));
  const turns = found.map(({ schedule, due }): ScheduleTurn => {
    const runs = decideRuns(recurrenceOf(schedule), {
      due,
      nowMs,
      live: tasksOf(schedule).filter((id) => liveIds.has(id)).length,
      hasRun: (dueAtMs) => knownTimes.has(keyOf({ scheduleId: schedule.id, dueAtMs })),
    });
    return { schedule, runs, tick: tickOf(recurrenceOf(schedule), due.nextAtMs) };
  });
  await writeTurns(transaction, turns);
  return found.reduce((sum, { due }) => sum + due.dueAtMs.length, 0);
};

const mostTimesOfEach = (schedules: readonly ScheduleRecord[]): number => {
  const bytes = schedules.reduce((sum, { payloadBytes }) => sum + payloadBytes, 1);
  const most = Math.min(timesAtOnce / schedules.length, payloadBytesAtOnce / bytes, limits.scheduleRuns);
  return Math.max(1, Math.floor(most));
};

const dueOf = (schedule: ScheduleRecord, nowMs: number, most: number): DueTimes => {
  const { tickAtMs: firstAtMs, configuration } = schedule;
  if (firstAtMs === null) return { dueAtMs: [], nextAtMs: null, hasMore: false };
  return collectDue(recurrenceOf(schedule), nextTimeOf(configuration), { firstAtMs, nowMs, most });
};

const timesOf = ({ id }: ScheduleRecord, dueAtMs: readonly number[]): ScheduleTime[] =>
  dueAtMs.map((each) => ({ scheduleId: id, dueAtMs: each }));

/** The ids of a schedule's last two tasks. */
export const tasksOf = ({ lastTaskId, previousTaskId }: ScheduleRecord): string[] =>
  [lastTaskId, previousTaskId].filter((id) => id !== null);

const keyOf = ({ scheduleId, dueAtMs }: ScheduleTime): string => `${scheduleId} ${dueAtMs}`;

const hasTask = ({ outcome }: DecidedRun): boolean => outcome === 'enqueued' || outcome === 'buffered';

/** The task that a run enqueues. */
interface RunTask {
  readonly schedule: ScheduleRecord;
  readonly run: DecidedRun;
  readonly queue: QueueRecord;
  readonly payload: string;
}

/**
 * Stores runs, enqueues their tasks, and returns the stored runs. If the queue is gone, a run is recorded as `missed`.
 * The caller must have locked the schedules, and checked that none of the due times already has a run.
 */
const writeTurns = async (
  transaction: TaskTransaction,
  turns: readonly ScheduleTurn[],
): Promise<ScheduleRunRecord[]> => {
  const { sql } = transaction;
  const taskIds = await insertTasksOf(transaction, await tasksFor(sql, turns));
  const written = turns.map((turn) => recordsOf(turn, taskIds));
  storeTurns(
    sql,
    turns.map(({ schedule, tick }, index) => ({
      id: schedule.id,
      tick,
      ...afterRuns(schedule, written[index] ?? []),
    })),
  );
  const records = written.flat();
  insertRuns(sql, records);
  return records;
};

/**
 * Returns the tasks to enqueue for these runs, skipping deleted queues. Locks the queues against deletion until the
 * transaction ends.
 */
const tasksFor = async (sql: Sql, turns: readonly ScheduleTurn[]): Promise<RunTask[]> => {
  const running = turns.filter(({ runs }) => runs.some(hasTask));
  const queueIds = running.map(({ schedule }) => schedule.queueId);
  const scheduleIds = running.map(({ schedule }) => schedule.id);
  const [queues, payloads] = await Promise.all([
    lockQueuesShared(sql, queueIds),
    readSchedulePayloads(sql, scheduleIds),
  ]);
  return running.flatMap(({ schedule, runs }) => {
    const queue = queues.get(schedule.queueId);
    const payload = payloads.get(schedule.id) ?? 'null';
    if (queue === undefined) return [];
    return runs.filter(hasTask).map((run) => ({ schedule, run, queue, payload }));
  });
};

const insertTasksOf = async (
  transaction: TaskTransaction,
  tasks: readonly RunTask[],
): Promise<Map<string, string>> => {
  if (tasks.length === 0) return new Map();
  const placement = await placeTasks(transaction, tasks.map(arrivalOfRun));
  const ids = await insertPlaced(transaction, placement, { needsIds: true });
  const all = await ids.all();
  return new Map(
    tasks.map(({ schedule, run }, index) => [
      keyOf({ scheduleId: schedule.id, dueAtMs: run.dueAtMs }),
      all[index] ?? '',
    ]),
  );
};

const arrivalOfRun = ({ schedule, run, queue, payload }: RunTask) => {
  const { task } = schedule.configuration;
  const threadId = scheduledThreadId(recurrenceOf(schedule), task.threadId);
  const arrival = arrivalOf(queue, { ...task, threadId, payload });
  const origin = JSON.stringify({ name: schedule.name, dueAt: isoTime(run.dueAtMs) });
  return { ...arrival, attributes: { ...arrival.attributes, schedule: origin } };
};

const recordsOf = (
  { schedule, runs }: ScheduleTurn,
  taskIds: ReadonlyMap<string, string>,
): ScheduleRunRecord[] =>
  runs.map(({ dueAtMs, outcome }, index) => {
    const taskId = taskIds.get(keyOf({ scheduleId: schedule.id, dueAtMs })) ?? null;
    const written: RunOutcome = hasTask({ dueAtMs, outcome }) && taskId === null ? 'missed' : outcome;
    return { scheduleId: schedule.id, dueAtMs, number: schedule.runs + 1 + index, outcome: written, taskId };
  });

/** Returns a schedule's fields after these new runs: its total number of runs, and the ids of its last two tasks. */
const afterRuns = (schedule: ScheduleRecord, records: readonly ScheduleRunRecord[]) => {
  const tasks = [...tasksOf(schedule).toReversed(), ...records.flatMap(({ taskId }) => taskId ?? [])];
  return {
    runs: schedule.runs + records.length,
    lastTaskId: tasks.at(-1) ?? null,
    previousTaskId: tasks.at(-2) ?? null,
  };
};

/**
 * Writes a manually triggered run for a locked schedule. Its due time is now, or just after the newest existing run if
 * that is later. Runs from before the clock was set back do not count.
 */
export const writeTriggeredRun = async (
  transaction: TaskTransaction,
  schedule: ScheduleRecord,
  nowMs: number,
): Promise<ScheduleRunRecord | undefined> => {
  const newest = await findRunBefore(transaction.sql, {
    scheduleId: schedule.id,
    dueAtMs: nowMs + clockToleranceMs,
  });
  const freeAtMs = Math.max(nowMs, (newest?.dueAtMs ?? 0) + 1);
  // Avoid the schedule's next due time, which belongs to a regular run.
  const dueAtMs = freeAtMs === schedule.tickAtMs ? freeAtMs + 1 : freeAtMs;
  const turn = { schedule, tick: null, runs: [{ dueAtMs, outcome: 'enqueued' as const }] };
  return (await writeTurns(transaction, [turn]))[0];
};

/**
 * Enqueues tasks for a locked schedule's past due times, and returns the new runs. `known` lists the runs that were
 * recorded for those times without enqueuing a task. The new runs replace them.
 */
export const writeBackfill = async (
  transaction: TaskTransaction,
  schedule: ScheduleRecord,
  { dueAtMs, known }: { readonly dueAtMs: readonly number[]; readonly known: readonly ScheduleRunRecord[] },
): Promise<ScheduleRunRecord[]> => {
  deleteRunsAt(transaction.sql, known);
  const runs = dueAtMs.map((each): DecidedRun => ({ dueAtMs: each, outcome: 'enqueued' }));
  return await writeTurns(transaction, [{ schedule, runs, tick: null }]);
};
