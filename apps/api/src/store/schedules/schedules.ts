import type { RunOutcome, ScheduleConfiguration } from '@spool/contracts';
import { AfterLoad, Column, Entity, PrimaryColumn } from 'typeorm';
import type { Sql } from '../../database/pipelined-session.js';
import { sqlTime, sqlTimeOrNull } from '../../shared/time.js';
import {
  EntityRows,
  FlagColumn,
  JsonColumn,
  NumberedColumn,
  SafeBigintColumn,
  TimeColumn,
} from '../tasks/columns.js';
import { msOrNull } from '../sql/column-values.js';
import { rowTable } from '../sql/key-lists.js';

/** A schedule's stored configuration. It omits the queue, payload and pause, which have their own columns. */
export interface StoredScheduleConfiguration extends Omit<
  ScheduleConfiguration,
  'queue' | 'task' | 'paused' | 'note'
> {
  readonly task: Omit<ScheduleConfiguration['task'], 'payload'>;
}

/** A schedule as stored, without its payload. */
@Entity('schedules')
export class ScheduleRecord {
  @PrimaryColumn('int') declare readonly id: number;
  @Column('varchar') declare readonly name: string;
  @Column('int', { name: 'queue_id' }) declare readonly queueId: number;
  /** The schedule's settings. They were validated before they were stored, so reads do not check them again. */
  @JsonColumn('configuration') declare readonly configuration: StoredScheduleConfiguration;
  /** The window beyond which `catchUpBeyondWindow` catches up. Null without that setting. */
  @SafeBigintColumn('catches_up_beyond_ms') declare readonly catchesUpBeyondMs: number | null;
  @Column('int', { name: 'payload_bytes' }) declare readonly payloadBytes: number;
  @FlagColumn('paused') declare readonly isPaused: boolean;
  @Column('varchar') declare readonly note: string | null;
  @Column('int') declare readonly version: number;
  /** The next scheduled time that has not been processed. Null if the schedule is paused or has no times left. */
  @TimeColumn('tick_at') declare readonly tickAtMs: number | null;
  /** How many runs the schedule has had. Runs are numbered from 1, so this is also the latest run's number. */
  @SafeBigintColumn('runs') declare readonly runs: number;
  /** The task that the schedule enqueued last. `previousTaskId` is the task before that. */
  @Column('bigint', { name: 'last_task_id' }) declare readonly lastTaskId: string | null;
  @Column('bigint', { name: 'previous_task_id' }) declare readonly previousTaskId: string | null;
  @TimeColumn('created_at') declare readonly createdAtMs: number;
  @TimeColumn('updated_at') declare readonly updatedAtMs: number;

  /**
   * Adds the setting that has a column of its own, so that `configuration` is whole. The last release changes the window
   * without that column, and the new window must then apply.
   */
  @AfterLoad()
  completeConfiguration(): void {
    if (this.catchesUpBeyondMs === this.configuration.catchUpWindowMs)
      this.configuration.catchUpBeyondWindow = true;
  }
}

/** Map from run outcome to the number stored in the database. */
const outcomeNumbers: Readonly<Record<RunOutcome, number>> = {
  enqueued: 1,
  buffered: 2,
  skipped: 3,
  missed: 4,
};

/** A run of a schedule as stored. */
@Entity('schedule_runs')
export class ScheduleRunRecord {
  @PrimaryColumn('int', { name: 'schedule_id' }) declare readonly scheduleId: number;
  @TimeColumn('due_at') declare readonly dueAtMs: number;
  @SafeBigintColumn('number') declare readonly number: number;
  @NumberedColumn('outcome', outcomeNumbers) declare readonly outcome: RunOutcome;
  @Column('bigint', { name: 'task_id' }) declare readonly taskId: string | null;
}

/** When a schedule next fires. `runAtMs` is `tickAtMs` plus jitter. Both are null if there is no next time. */
export interface ScheduleTick {
  readonly tickAtMs: number | null;
  readonly runAtMs: number | null;
}

/** Whether a schedule is paused, and why. */
export type SchedulePause = Pick<ScheduleRecord, 'isPaused' | 'note'>;

/** The settings of a schedule that a request provides. */
export interface ScheduleSettings extends ScheduleTick, SchedulePause {
  readonly queueId: number;
  readonly configuration: StoredScheduleConfiguration;
  readonly payload: string;
}

/** A schedule's new state after the scheduler has processed its due times. */
export interface ScheduleTurnUpdate extends Pick<
  ScheduleRecord,
  'id' | 'runs' | 'lastTaskId' | 'previousTaskId'
> {
  /** When the schedule fires next. Null leaves the stored time unchanged. */
  readonly tick: ScheduleTick | null;
}

/** A schedule that is due now or within a second, read without a lock. */
export interface DueSchedule {
  readonly id: number;
  readonly queueId: number;
  readonly runAtMs: number;
  readonly payloadBytes: number;
  /** The time until the schedule is due. It is 0 or less once it is due. */
  readonly waitMs: number;
}

/** Identifies a run by its schedule and its due time. */
export interface ScheduleTime {
  readonly scheduleId: number;
  readonly dueAtMs: number;
}

const scheduleRows = new EntityRows(ScheduleRecord);
const runRows = new EntityRows(ScheduleRunRecord);
const columns = scheduleRows.select('s');

const selectByName = `SELECT ${columns} FROM schedules s WHERE s.name = ?`;
const lockByName = `${selectByName} FOR UPDATE`;
const selectByIds = `SELECT ${columns} FROM schedules s FORCE INDEX (PRIMARY) WHERE s.id IN (?)`;
const selectPayloads = 'SELECT s.id, s.payload FROM schedules s FORCE INDEX (PRIMARY) WHERE s.id IN (?)';
const selectPayloadOfVersion = 'SELECT payload FROM schedules WHERE id = ? AND version = ?';
export const fromSchedules = 'FROM schedules FORCE INDEX (PRIMARY)';
const selectTimings = `
  SELECT id, name, queue_id, paused, tick_at, runs, updated_at,
    IF(JSON_VALID(configuration), configuration, '{"specs":[]}') AS configuration
  ${fromSchedules} WHERE id > ? ORDER BY id LIMIT ?`;
const selectNames = `
  SELECT id, name, queue_id FROM schedules FORCE INDEX (schedules_by_name)
  WHERE name > ? ORDER BY name LIMIT ?`;
const selectNamesOfQueue = `
  SELECT id, name, queue_id FROM schedules FORCE INDEX (schedules_by_queue)
  WHERE queue_id = ? AND name > ? ORDER BY name LIMIT ?`;
export const fromSoonDue = `
  FROM schedules s FORCE INDEX (schedules_by_run) WHERE s.run_at <= NOW(3) + INTERVAL 1 SECOND`;
const selectDue = `
  SELECT s.id, s.queue_id, s.run_at, s.payload_bytes, TIMESTAMPDIFF(MICROSECOND, NOW(3), s.run_at) / 1000 AS wait_ms
  ${fromSoonDue} AND s.run_at >= ? AND (s.run_at > ? OR s.id > ?)
  ORDER BY s.run_at, s.id LIMIT ?`;
const lockDue = `
  SELECT ${columns} FROM schedules s FORCE INDEX (PRIMARY)
  WHERE s.id IN (?) AND s.run_at <= NOW(3) FOR UPDATE SKIP LOCKED`;
const lockFree = `${selectByIds} FOR UPDATE SKIP LOCKED`;
const countLate = `
  SELECT COUNT(*) AS late FROM (SELECT 1 FROM schedules FORCE INDEX (schedules_by_run)
    WHERE run_at <= NOW(3) - INTERVAL ? SECOND ORDER BY run_at, id LIMIT ?) l`;
const selectLate = `
  SELECT name, queue_id, run_at FROM schedules FORCE INDEX (schedules_by_run)
  WHERE run_at <= NOW(3) - INTERVAL ? SECOND ORDER BY run_at, id LIMIT ?`;
const insertOne = `
  INSERT INTO schedules (name, queue_id, configuration, catches_up_beyond_ms, payload, payload_bytes, paused, note,
    tick_at, run_at, created_at, updated_at)
  VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, NOW(3), NOW(3))`;
const updateSettings = `
  UPDATE schedules SET queue_id = ?, configuration = ?, catches_up_beyond_ms = ?, payload = ?, payload_bytes = ?,
    paused = ?, note = ?, tick_at = ?, run_at = ?, version = version + 1, updated_at = NOW(3) WHERE id = ?`;
const updatePaused =
  'UPDATE schedules SET paused = ?, note = ?, tick_at = ?, run_at = ?, updated_at = NOW(3) WHERE id = ?';
const turnColumns = {
  id: 'BIGINT',
  runs: 'BIGINT',
  last: 'BIGINT',
  previous: 'BIGINT',
  moves: 'INT',
  tick: 'DATETIME(3)',
  run: 'DATETIME(3)',
} as const;
const updateTurns = `
  UPDATE ${rowTable(turnColumns)} j STRAIGHT_JOIN schedules s FORCE INDEX (PRIMARY) ON s.id = j.id
  SET s.runs = j.runs, s.last_task_id = j.last, s.previous_task_id = j.previous,
    s.tick_at = IF(j.moves = 1, j.tick, s.tick_at), s.run_at = IF(j.moves = 1, j.run, s.run_at)`;
const deleteOne = 'DELETE FROM schedules WHERE id = ?';

const timeTable = rowTable({ id: 'BIGINT', due: 'DATETIME(3)' });
const numberTable = rowTable({ id: 'BIGINT', number: 'BIGINT' });
const selectRunsByTime = `
  SELECT ${runRows.select('r')} FROM ${timeTable} j
  STRAIGHT_JOIN schedule_runs r FORCE INDEX (PRIMARY) ON r.schedule_id = j.id AND r.due_at = j.due`;
const selectRunsByNumber = `
  SELECT ${runRows.select('r')} FROM ${numberTable} j
  STRAIGHT_JOIN schedule_runs r FORCE INDEX (schedule_runs_by_number) ON r.schedule_id = j.id AND r.number = j.number`;
const selectRunBefore = `
  SELECT ${runRows.select('r')} FROM schedule_runs r FORCE INDEX (PRIMARY)
  WHERE r.schedule_id = ? AND r.due_at < ? ORDER BY r.due_at DESC LIMIT 1`;
const selectOldRuns = `
  SELECT number FROM schedule_runs FORCE INDEX (schedule_runs_by_number)
  WHERE schedule_id = ? AND number <= ? AND due_at < ? AND due_at < NOW(3) ORDER BY number LIMIT ?`;
const insertRows = 'INSERT INTO schedule_runs (schedule_id, due_at, number, outcome, task_id) VALUES ?';
const deleteRunsByTime = `
  DELETE r FROM ${timeTable} j
  STRAIGHT_JOIN schedule_runs r FORCE INDEX (PRIMARY) ON r.schedule_id = j.id AND r.due_at = j.due`;
const deleteRunsByNumber = `
  DELETE r FROM ${numberTable} j
  STRAIGHT_JOIN schedule_runs r FORCE INDEX (schedule_runs_by_number) ON r.schedule_id = j.id AND r.number = j.number`;
const deleteRunsOf =
  'DELETE /* scan: the kept runs of the schedule */ FROM schedule_runs WHERE schedule_id = ?';

type Row = Record<string, unknown>;

const only = async (sql: Sql, statement: string, name: string): Promise<ScheduleRecord | null> => {
  const [row] = await sql.rows<Row>(statement, [name]);
  return row === undefined ? null : scheduleRows.entityOf(row);
};

const timeOrNull = (ms: number | null): Date | null => (ms === null ? null : new Date(ms));

/** Finds a schedule by name. Returns null if there is no such schedule. */
export const findSchedule = (sql: Sql, name: string): Promise<ScheduleRecord | null> =>
  only(sql, selectByName, name);

/** Finds a schedule by name and locks its row. Returns null if there is no such schedule. */
export const lockSchedule = (sql: Sql, name: string): Promise<ScheduleRecord | null> =>
  only(sql, lockByName, name);

/** Returns a map from schedule id to its payload as JSON text. */
export const readSchedulePayloads = async (
  sql: Sql,
  ids: readonly number[],
): Promise<Map<number, string>> => {
  if (ids.length === 0) return new Map();
  const rows = await sql.rows<{ id: number; payload: string }>(selectPayloads, [ids]);
  return new Map(rows.map((row) => [row.id, row.payload]));
};

/** Returns a schedule's payload, or null if the schedule was changed or deleted since it had this version. */
export const readPayloadOfVersion = async (
  sql: Sql,
  { id, version }: Pick<ScheduleRecord, 'id' | 'version'>,
): Promise<string | null> =>
  (await sql.rows<{ payload: string }>(selectPayloadOfVersion, [id, version]))[0]?.payload ?? null;

/** Which schedules a page of the list shows. */
export interface ScheduleSelection {
  readonly afterName: string;
  readonly rows: number;
  /** The ids of the queues that the caller sees; null for every queue. */
  readonly queueIds: readonly number[] | null;
}

const namesAtOnce = 1_000;

/**
 * Lists a page of the given queues' schedules, sorted by name. Scans the names in batches until the page is full (ADR
 * 36).
 */
export const listSchedules = async (sql: Sql, selection: ScheduleSelection): Promise<ScheduleRecord[]> => {
  const { queueIds, rows } = selection;
  if (queueIds?.length === 0) return [];
  const [onlyQueue, ...otherQueues] = queueIds ?? [];
  const visible = queueIds === null ? null : new Set(queueIds);
  const ids: number[] = [];
  for (let after = selection.afterName; ids.length < rows;) {
    const isOneQueue = onlyQueue !== undefined && otherQueues.length === 0;
    const page = await sql.rows<{ id: number; name: string; queue_id: number }>(
      isOneQueue ? selectNamesOfQueue : selectNames,
      isOneQueue ? [onlyQueue, after, namesAtOnce] : [after, namesAtOnce],
    );
    ids.push(...page.filter((row) => visible?.has(row.queue_id) ?? true).map(({ id }) => id));
    const last = page.at(-1);
    if (last === undefined || page.length < namesAtOnce) break;
    after = last.name;
  }
  const records = await readSchedules(sql, ids.slice(0, rows));
  return records.sort((left, right) => (left.name < right.name ? -1 : 1));
};

const readSchedules = async (sql: Sql, ids: readonly number[]): Promise<ScheduleRecord[]> =>
  ids.length === 0 ? [] : (await sql.rows<Row>(selectByIds, [ids])).map(scheduleRows.entityOf);

/** What decides when a schedule runs. */
export type ScheduleTiming = Pick<
  ScheduleRecord,
  'id' | 'name' | 'queueId' | 'isPaused' | 'tickAtMs' | 'runs' | 'updatedAtMs'
> & { readonly configuration: Pick<StoredScheduleConfiguration, 'specs' | 'startAt' | 'endAt'> };

interface TimingRow {
  readonly id: number;
  readonly name: string;
  readonly queue_id: number;
  readonly paused: number;
  readonly tick_at: Date | null;
  readonly runs: string | number;
  readonly updated_at: Date;
  readonly configuration: string;
}

/**
 * Reads up to `limit` schedules after `id`. A schedule whose configuration is invalid JSON gets no `specs`, so that it
 * does not fail the whole read.
 */
export const readTimingsAfter = async (sql: Sql, id: number, limit: number): Promise<ScheduleTiming[]> =>
  (await sql.rows<TimingRow>(selectTimings, [id, limit])).map((row) => ({
    id: row.id,
    name: row.name,
    queueId: row.queue_id,
    isPaused: row.paused === 1,
    tickAtMs: msOrNull(row.tick_at),
    runs: Number(row.runs),
    updatedAtMs: row.updated_at.getTime(),
    configuration: JSON.parse(row.configuration) as StoredScheduleConfiguration,
  }));

/** Creates a schedule; a name that is taken raises the database's duplicate-key error. */
export const createSchedule = async (sql: Sql, name: string, settings: ScheduleSettings): Promise<void> => {
  await sql.change(insertOne, [name, ...settingValues(settings)]);
};

/** Replaces the settings of a schedule and increments its version. */
export const storeSettings = async (sql: Sql, id: number, settings: ScheduleSettings): Promise<void> => {
  await sql.change(updateSettings, [...settingValues(settings), id]);
};

const settingValues = (settings: ScheduleSettings): unknown[] => [
  settings.queueId,
  JSON.stringify({ ...settings.configuration, catchUpBeyondWindow: undefined }),
  settings.configuration.catchUpBeyondWindow === true ? settings.configuration.catchUpWindowMs : null,
  settings.payload,
  Buffer.byteLength(settings.payload),
  ...pauseValues(settings),
];

const pauseValues = ({ isPaused, note, tickAtMs, runAtMs }: SchedulePause & ScheduleTick): unknown[] => [
  isPaused ? 1 : 0,
  note,
  timeOrNull(tickAtMs),
  timeOrNull(runAtMs),
];

/** Pauses or resumes a schedule. */
export const storeSchedulePaused = async (
  sql: Sql,
  id: number,
  state: SchedulePause & ScheduleTick,
): Promise<void> => {
  await sql.change(updatePaused, [...pauseValues(state), id]);
};

/** Deletes a schedule with its runs. */
export const removeSchedule = async (sql: Sql, id: number): Promise<void> => {
  sql.defer(deleteRunsOf, [id]);
  await sql.change(deleteOne, [id]);
};

/** Returns the name of any one schedule that enqueues into a queue, or null if there is none. */
export const findScheduleOfQueue = async (sql: Sql, queueId: number): Promise<string | null> => {
  const [row] = await sql.rows<{ name: string }>(selectNamesOfQueue, [queueId, '', 1]);
  return row?.name ?? null;
};

/** The cursor for the first page of {@link findDueSchedules}. */
export const firstDue: Pick<DueSchedule, 'id' | 'runAtMs'> = { id: 0, runAtMs: 0 };

/** Lists a page of the schedules that are due now or within a second, earliest first. Takes no lock. */
export const findDueSchedules = async (
  sql: Sql,
  after: Pick<DueSchedule, 'id' | 'runAtMs'>,
  limit: number,
): Promise<DueSchedule[]> => {
  const from = new Date(after.runAtMs);
  const rows = await sql.rows<{
    id: number;
    queue_id: number;
    run_at: Date;
    payload_bytes: number;
    wait_ms: string | number;
  }>(selectDue, [from, from, after.id, limit]);
  return rows.map((row) => ({
    id: row.id,
    queueId: row.queue_id,
    runAtMs: row.run_at.getTime(),
    payloadBytes: row.payload_bytes,
    waitMs: Number(row.wait_ms),
  }));
};

/** Locks the given schedules that are due, skipping any that another transaction has locked. */
export const lockDueSchedules = async (sql: Sql, ids: readonly number[]): Promise<ScheduleRecord[]> => {
  const sorted = ids.toSorted((left, right) => left - right);
  return (await sql.rows<Row>(lockDue, [sorted])).map(scheduleRows.entityOf);
};

/** Locks the given schedules, skipping any that another transaction has locked. */
export const lockFreeSchedules = async (sql: Sql, ids: readonly number[]): Promise<ScheduleRecord[]> =>
  (await sql.rows<Row>(lockFree, [ids])).map(scheduleRows.entityOf);

/** Counts the schedules that are at least `seconds` late. The count is capped at `limit`. */
export const countLateSchedules = async (sql: Sql, seconds: number, limit: number): Promise<number> => {
  const [row] = await sql.rows<{ late: string | number }>(countLate, [seconds, limit]);
  return Number(row?.late ?? 0);
};

/** A schedule whose time has come and has not been acted on. */
export interface LateSchedule {
  readonly name: string;
  readonly queueId: number;
  readonly runAtMs: number;
}

/** Lists up to `limit` schedules that are at least `seconds` late, most overdue first. */
export const readLateSchedules = async (
  sql: Sql,
  seconds: number,
  limit: number,
): Promise<LateSchedule[]> => {
  const rows = await sql.rows<{ name: string; queue_id: number; run_at: Date }>(selectLate, [seconds, limit]);
  return rows.map((row) => ({ name: row.name, queueId: row.queue_id, runAtMs: row.run_at.getTime() }));
};

/** Stores each schedule's run count, latest tasks and next time after the scheduler has processed it. */
export const storeTurns = (sql: Sql, updates: readonly ScheduleTurnUpdate[]): void => {
  if (updates.length === 0) return;
  const rows = updates
    .toSorted((left, right) => left.id - right.id)
    .map(({ id, runs, lastTaskId, previousTaskId, tick }) => ({
      id,
      runs,
      last: lastTaskId,
      previous: previousTaskId,
      moves: tick === null ? 0 : 1,
      tick: sqlTimeOrNull(tick?.tickAtMs ?? null),
      run: sqlTimeOrNull(tick?.runAtMs ?? null),
    }));
  sql.defer(updateTurns, [JSON.stringify(rows)]);
};

const timesText = (times: readonly ScheduleTime[]): string =>
  JSON.stringify(times.map(({ scheduleId, dueAtMs }) => ({ id: scheduleId, due: sqlTime(dueAtMs) })));

/** Reads the runs recorded for the given schedules and due times. Times without a run are left out. */
export const readRunsAt = async (sql: Sql, times: readonly ScheduleTime[]): Promise<ScheduleRunRecord[]> =>
  times.length === 0 ? [] : (await sql.rows<Row>(selectRunsByTime, [timesText(times)])).map(runRows.entityOf);

/** Returns a map from schedule id to its last `most` runs, newest first. */
export const readLatestRuns = async (
  sql: Sql,
  schedules: readonly Pick<ScheduleRecord, 'id' | 'runs'>[],
  most: number,
): Promise<Map<number, ScheduleRunRecord[]>> => {
  const numbers = schedules.flatMap(({ id, runs }) =>
    Array.from({ length: Math.min(most, runs) }, (_, index) => ({ id, number: runs - index })),
  );
  if (numbers.length === 0) return new Map();
  const rows = await sql.rows<Row>(selectRunsByNumber, [JSON.stringify(numbers)]);
  const runs = rows.map(runRows.entityOf).sort((left, right) => right.dueAtMs - left.dueAtMs);
  return Map.groupBy(runs, ({ scheduleId }) => scheduleId);
};

/** The latest time that a DATETIME column can hold. */
export const latestMs = Date.parse('9999-12-31T23:59:59.999Z');

/** Finds a schedule's latest run that is due before `dueAtMs`. */
export const findRunBefore = async (
  sql: Sql,
  { scheduleId, dueAtMs }: ScheduleTime,
): Promise<ScheduleRunRecord | null> => {
  const [row] = await sql.rows<Row>(selectRunBefore, [scheduleId, new Date(dueAtMs)]);
  return row === undefined ? null : runRows.entityOf(row);
};

type RunNumber = Pick<ScheduleRunRecord, 'scheduleId' | 'number'>;

/** A schedule's runs up to `lastNumber`, without those whose time is still to come or is not before `beforeMs`. */
export interface OldRuns {
  readonly scheduleId: number;
  readonly lastNumber: number;
  readonly beforeMs: number;
}

export const findOldRuns = async (
  sql: Sql,
  { scheduleId, lastNumber, beforeMs }: OldRuns,
  limit: number,
): Promise<RunNumber[]> => {
  const rows = await sql.rows<{ number: string | number }>(selectOldRuns, [
    scheduleId,
    lastNumber,
    new Date(beforeMs),
    limit,
  ]);
  return rows.map(({ number }) => ({ scheduleId, number: Number(number) }));
};

/** Inserts runs. The primary key rejects a second run for the same schedule and due time (R16). */
export const insertRuns = (sql: Sql, runs: readonly ScheduleRunRecord[]): void => {
  if (runs.length === 0) return;
  const rows = runs.map((run) => [
    run.scheduleId,
    new Date(run.dueAtMs),
    run.number,
    outcomeNumbers[run.outcome],
    run.taskId,
  ]);
  sql.defer(insertRows, [rows]);
};

/** Deletes runs by schedule and due time. */
export const deleteRunsAt = (sql: Sql, times: readonly ScheduleTime[]): void => {
  if (times.length > 0) sql.defer(deleteRunsByTime, [timesText(times)]);
};

/** Deletes runs by schedule and run number. */
export const deleteRunsNumbered = (sql: Sql, runs: readonly RunNumber[]): void => {
  if (runs.length === 0) return;
  const rows = runs.map(({ scheduleId, number }) => ({ id: scheduleId, number }));
  sql.defer(deleteRunsByNumber, [JSON.stringify(rows)]);
};
