import type { FirstRun } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { indexBy } from '../../shared/collections.js';
import {
  type DeadTaskPosition,
  deadTaskSearch,
  type DeadTaskSelection,
  indexSearch,
} from './dead-task-search.js';
import { readPayloads } from '../tasks/payloads.js';
import { type FailedAttempt, readFailedAttemptsOfTasks } from '../tasks/failed-attempts.js';
import { firstRunColumns, withFirstTokens } from './first-runs.js';
import { hexOrNull } from '../sql/column-values.js';
import { idValues } from '../sql/key-lists.js';
import { type Condition, type Prepared, valuesOf, whereOf } from '../sql/statements.js';
import { selectView, type TaskRecord, type TaskViewRow, toRecords } from '../tasks/task-views.js';

const windowEntries = 500;

/** A dead task with the size of its payload and its errors. */
export interface SizedTask extends DeadTaskPosition {
  readonly threadKey: string | null;
  readonly bytes: number;
}

/** The matching tasks in one window (a fixed number of index entries), oldest death first. */
export interface ExportWindow {
  readonly tasks: readonly SizedTask[];
  /** The cursor for the next window, or null if this is the last window. */
  readonly end: DeadTaskPosition | null;
}

const laterThan = (position: DeadTaskPosition | null): Condition[] => {
  if (position === null) return [];
  const at = new Date(position.diedAtMs);
  return [['t.died_at >= ? AND (t.died_at > ? OR t.id > ?)', at, at, BigInt(position.id)]];
};

const upTo = (position: DeadTaskPosition | null): Condition[] => {
  if (position === null) return [];
  const at = new Date(position.diedAtMs);
  return [['t.died_at <= ? AND (t.died_at < ? OR t.id <= ?)', at, at, BigInt(position.id)]];
};

const findEnd = async (
  sql: Sql,
  selection: Omit<DeadTaskSelection, 'rows'>,
  after: DeadTaskPosition | null,
): Promise<DeadTaskPosition | null> => {
  const { index, condition, parameters } =
    selection.ids === undefined ? indexSearch(selection) : deadTaskSearch(selection);
  const conditions: Condition[] = [[condition, ...parameters], ...laterThan(after)];
  const [row] = await sql.rows<{ id: string; died_at: Date }>(
    `SELECT t.id, t.died_at FROM dead_tasks t FORCE INDEX (${index}) WHERE ${whereOf(conditions)}
     ORDER BY t.died_at, t.id LIMIT 1 OFFSET ?`,
    [...valuesOf(conditions), windowEntries - 1],
  );
  return row === undefined ? null : { diedAtMs: row.died_at.getTime(), id: row.id };
};

const textBytes = `t.payload_bytes + (
  SELECT COALESCE(SUM(LENGTH(a.error_message) + COALESCE(LENGTH(a.error_stack), 0)), 0)
  FROM failed_attempts a FORCE INDEX (PRIMARY) WHERE a.task_id = t.id)`;

const sizedColumns = `t.id, t.died_at, t.thread_key, ${textBytes} AS bytes`;

interface SizedRow {
  id: string;
  died_at: Date;
  thread_key: Buffer | null;
  bytes: string | number;
}

const sizedOf = (row: SizedRow): SizedTask => ({
  id: row.id,
  diedAtMs: row.died_at.getTime(),
  threadKey: hexOrNull(row.thread_key),
  bytes: Number(row.bytes),
});

/** Reads the next window after the cursor `after`. The scan is bounded, even if very few tasks match. */
export const readExportWindow = async (
  sql: Sql,
  selection: Omit<DeadTaskSelection, 'rows'>,
  after: DeadTaskPosition | null,
): Promise<ExportWindow> => {
  if (selection.queueIds?.length === 0) return { tasks: [], end: null };
  const end = await findEnd(sql, selection, after);
  const { index, condition, parameters } = deadTaskSearch(selection);
  const conditions: Condition[] = [[condition, ...parameters], ...laterThan(after), ...upTo(end)];
  const rows = await sql.rows<SizedRow>(
    `SELECT /* scan: a window of the index */ ${sizedColumns}
     FROM dead_tasks t FORCE INDEX (${index}) WHERE ${whereOf(conditions)} ORDER BY t.died_at, t.id`,
    valuesOf(conditions),
  );
  return { tasks: rows.map(sizedOf), end };
};

/** The tasks that an export has not reached yet. */
export interface ExportedRange {
  readonly selection: Omit<DeadTaskSelection, 'rows'>;
  readonly after: DeadTaskPosition | null;
}

const inThreads = ({ selection, after }: ExportedRange, threadKeys: readonly string[]): Prepared => {
  const { index, condition, parameters } = deadTaskSearch({ ...selection, threadKeys });
  const conditions: Condition[] = [[condition, ...parameters], ...laterThan(after)];
  return [
    `/* scan: the dead tasks of the threads */ FROM dead_tasks t FORCE INDEX (${index}) WHERE ${whereOf(conditions)}`,
    valuesOf(conditions),
  ];
};

/** Counts the tasks still to be exported in each of the given threads. */
export const countInThreads = async (
  sql: Sql,
  range: ExportedRange,
  threadKeys: readonly string[],
): Promise<{ key: string; count: number }[]> => {
  if (threadKeys.length === 0) return [];
  const [from, parameters] = inThreads(range, [...new Set(threadKeys)]);
  const rows = await sql.rows<{ thread_key: Buffer; count: string | number }>(
    `SELECT t.thread_key, COUNT(*) AS count ${from} GROUP BY t.thread_key`,
    parameters,
  );
  return rows.map((row) => ({ key: row.thread_key.toString('hex'), count: Number(row.count) }));
};

/** Reads the tasks still to be exported in the given threads. The result is unsorted. */
export const readThreadTasks = async (
  sql: Sql,
  range: ExportedRange,
  threadKeys: readonly string[],
): Promise<(SizedTask & FirstRun & { readonly threadKey: string })[]> => {
  const [from, values] = inThreads(range, threadKeys);
  const dead: Prepared = [`SELECT ${firstRunColumns}, t.died_at, t.payload_bytes ${from}`, values];
  const [select, parameters] = await withFirstTokens(sql, dead, ['died_at', 'payload_bytes']);
  const rows = await sql.rows<SizedRow & { thread_key: Buffer; first_token: string | null }>(
    `SELECT ${sizedColumns}, t.first_token FROM (${select}) t`,
    parameters,
  );
  return rows.map((row) => ({
    ...sizedOf(row),
    threadKey: row.thread_key.toString('hex'),
    firstToken: row.first_token,
  }));
};

/** A dead task with its payload as JSON text, and its attempts. */
export interface WholeDeadTask {
  readonly task: TaskRecord;
  /** Null if the task has lost its payload. */
  readonly payload: string | null;
  readonly attempts: readonly FailedAttempt[];
}

const selectById = `${selectView('dead_tasks')} WHERE t.id IN (?)`;

/** Reads dead tasks with their payloads and attempts, in the order of `ids`. Omits tasks that are no longer dead. */
export const readWholeDeadTasks = async (sql: Sql, ids: readonly string[]): Promise<WholeDeadTask[]> => {
  const [rows, payloadRows, failed] = await Promise.all([
    sql.rows<TaskViewRow>(selectById, [idValues(ids)]),
    readPayloads(sql, 'dead_tasks', ids),
    readFailedAttemptsOfTasks(sql, ids),
  ]);
  const tasks = indexBy(await toRecords(sql, rows), ({ id }) => id);
  const payloads = new Map(payloadRows.map(({ id, payload }) => [id, payload]));
  const attempts = Map.groupBy(failed, ({ taskId }) => taskId);
  return ids.flatMap((id) => {
    const [task, payload] = [tasks.get(id), payloads.get(id)];
    return task === undefined || payload === undefined
      ? []
      : { task, payload, attempts: attempts.get(id) ?? [] };
  });
};
