import type {
  OperationFailureCode,
  OperationOutcome,
  OperationTask,
  RepeatedFailure,
} from '@spool/contracts';
import { compareTaskIds } from '@spool/thread-engine';
import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { Sql } from '../../database/pipelined-session.js';
import {
  BytesTextColumn,
  EntityRows,
  HexColumn,
  JsonColumn,
  NumberedColumn,
  TimeColumn,
} from '../tasks/columns.js';
import { namesByNumber } from '../sql/column-values.js';
import { idList, idTable, deferRows, rowTable } from '../sql/key-lists.js';
import type { HoldRecord } from '../threads/thread-holds.js';

/** Map from failure code to the number stored in the database. */
export const failureNumber = {
  task_not_found: 10,
  already_restarted: 11,
  internal_error: 12,
  task_not_enqueued: 13,
  task_cancelled: 14,
  queue_not_found: 15,
  thread_bound_to_queue: 16,
  hold_changed: 17,
  superseded: 18,
} as const satisfies Readonly<Record<OperationFailureCode, number>>;

/** The codes for the reasons why an operation could not process a task. */
export const failureCodes = Object.keys(failureNumber) as OperationFailureCode[];

/** The extra counters that an operation keeps besides its progress, mapped to their `operation_counts.kind` values. */
export const countKind = {
  passed: 1,
  failedAgainAlike: 2,
  failedAgainAnew: 3,
  removed: 4,
  endsSeen: 33,
  ...failureNumber,
} as const;
/** The name of a counter in {@link countKind}. */
export type CountKind = keyof typeof countKind;

/** A task to add to one of an operation's counters. */
export interface CountedTask {
  readonly operationId: string;
  readonly kind: CountKind;
  /** The error group of a task that failed again, as 16 hexadecimal digits. */
  readonly group: string | null;
  /** The id of a task whose error is shown as an example of the error group. */
  readonly sampleId: string;
}

interface Count {
  readonly task: CountedTask;
  count: number;
}

/** The placeholder task id for a row that has no task, such as a row for a thread. */
export const noTaskId = '0';
/**
 * The placeholder queue name for a thread hold that is not associated with any queue. Only a caller with access to
 * every queue may see such a hold.
 */
export const noQueueName = '*';
export const noGroup = '0'.repeat(16);

/** The changes that one transaction makes to the counts of operations. */
export class OperationCounts {
  private readonly byKey = new Map<string, Count>();

  add(task: CountedTask): void {
    const key = `${task.operationId.padStart(20, '0')} ${countKind[task.kind]} ${task.group ?? noGroup}`;
    const known = this.byKey.get(key);
    if (known === undefined) this.byKey.set(key, { task, count: 1 });
    else known.count += 1;
  }

  /** The counts in the order in which their rows are locked. */
  entries(): Count[] {
    return [...this.byKey].sort(([left], [right]) => (left < right ? -1 : 1)).map(([, count]) => count);
  }
}

const upsertCounts =
  'INSERT INTO operation_counts (operation_id, kind, error_group, slot, count, sample_id) VALUES ? ' +
  'ON DUPLICATE KEY UPDATE count = count + VALUES(count), sample_id = VALUES(sample_id)';
const sumByKind =
  'SELECT operation_id, kind, SUM(count) AS count FROM operation_counts WHERE operation_id IN (?) GROUP BY operation_id, kind';
const largestGroups = `
  SELECT g.kind, LOWER(HEX(g.error_group)) AS \`group\`, g.count, g.sample_id AS sampleTaskId,
    COALESCE(d.error_type, f.error_type) AS errorType, COALESCE(d.error_message, f.error_message) AS message
  FROM (
    SELECT kind, error_group, SUM(count) AS count, MAX(sample_id) AS sample_id FROM operation_counts
    WHERE operation_id = ? AND kind IN (${countKind.failedAgainAlike}, ${countKind.failedAgainAnew})
    GROUP BY kind, error_group ORDER BY count DESC, kind, error_group LIMIT ?) g
  LEFT JOIN dead_tasks d ON d.id = g.sample_id
  LEFT JOIN finished_tasks f ON f.id = g.sample_id
  ORDER BY g.count DESC, g.kind, g.error_group`;

/**
 * Adds a transaction's `counts` to the stored counters of operations. Each counter is spread over several rows, and
 * `shard` selects the row. Call this near the end of the transaction, because the rows stay locked until the commit.
 */
export const addToOperationCounts = (sql: Sql, shard: number, counts: OperationCounts): void => {
  const rows = counts
    .entries()
    .map(({ task, count }) => [
      task.operationId,
      countKind[task.kind],
      Buffer.from(task.group ?? noGroup, 'hex'),
      shard,
      count,
      task.sampleId,
    ]);
  if (rows.length > 0) sql.defer(upsertCounts, [rows]);
};

/** The sums of an operation's counts, by kind. */
export type SummedCounts = Readonly<Record<CountKind, number>>;

const noCounts = Object.fromEntries(Object.keys(countKind).map((kind) => [kind, 0])) as SummedCounts;
const kindByNumber = namesByNumber(countKind);

/** Returns a map from operation id to its counters, summed over all shards. */
export const readOperationCounts = async (
  sql: Sql,
  operationIds: readonly string[],
): Promise<Map<string, SummedCounts>> => {
  const sums = new Map(operationIds.map((id) => [id, { ...noCounts }]));
  if (operationIds.length === 0) return sums;
  const rows = await sql.rows<{ operation_id: string; kind: number; count: string | number }>(sumByKind, [
    operationIds,
  ]);
  for (const { operation_id, kind, count } of rows) {
    const name = kindByNumber.get(kind);
    const sum = sums.get(operation_id);
    if (name !== undefined && sum !== undefined) sum[name] = Number(count);
  }
  return sums;
};

/** Lists the error groups in which restarted tasks died again, largest group first. */
export const readRepeatedFailures = async (
  sql: Sql,
  operationId: string,
  groups: number,
): Promise<RepeatedFailure[]> => {
  const rows = await sql.rows<
    Omit<RepeatedFailure, 'isNew' | 'count'> & { kind: number; count: number | string }
  >(largestGroups, [operationId, groups]);
  return rows.map(({ kind, count, ...row }) => ({
    ...row,
    isNew: kind === countKind.failedAgainAnew,
    count: Number(count),
  }));
};

/** Map from a task's outcome in an operation to the number stored in the database. */
export const outcomeNumber = {
  pending: 1,
  restarted: 2,
  passed: 3,
  failed_again: 4,
  removed: 5,
  deleted: 6,
  failed: 7,
  undone: 8,
  done: 9,
} as const satisfies Readonly<Record<OperationOutcome, number>>;

/** The value that an action replaced, kept so that the action can be undone. */
export interface PreviousValue {
  readonly scheduledAtMs?: number;
  readonly priority?: number;
  /** The hold that the action created or released. */
  readonly hold?: HoldRecord;
}

/** A stored entry in the list of tasks or threads that an operation acts on. */
@Entity('operation_tasks')
export class CoveredTask {
  @PrimaryColumn('bigint', { name: 'operation_id' }) declare readonly operationId: string;
  /** The position in the operation's processing order. */
  @PrimaryColumn('int') declare readonly place: number;
  @Column('bigint', { name: 'task_id' }) declare readonly taskId: string;
  /** The task's queue when the operation was created. */
  @Column('int', { name: 'queue_id' }) declare readonly queueId: number;
  @HexColumn('thread_key') declare readonly threadKey: string | null;
  @BytesTextColumn('thread_id') declare readonly threadId: string | null;
  /**
   * The task's timestamp that was tested against the operation's time filter. For a dead task, this is when it died.
   */
  @TimeColumn('died_at') declare readonly sinceMs: number;
  /** The dead task's error group. Null if the task had not been grouped yet. */
  @HexColumn('error_group') declare readonly group: string | null;
  @NumberedColumn('outcome', outcomeNumber) declare readonly outcome: OperationOutcome;
  @NumberedColumn('code', failureNumber) declare readonly code: OperationFailureCode | null;
  @Column('bigint', { name: 'new_id' }) declare readonly newId: string | null;
  @HexColumn('new_group') declare readonly newGroup: string | null;
  @JsonColumn('previous') declare readonly previous: PreviousValue | null;
}

/** The result of an operation for one of its tasks or threads, ready to be stored. */
export type SubjectOutcome = Pick<
  CoveredTask,
  'operationId' | 'place' | 'outcome' | 'code' | 'newId' | 'newGroup'
> & {
  readonly previous?: PreviousValue;
  /**
   * A replacement for the task's stored error group. Set if today's rules put the task's original error into another
   * group.
   */
  readonly regroupedAs?: string;
};

const coveredRows = new EntityRows(CoveredTask);
const columns = coveredRows.select('o');
const selectPending = `
  SELECT ${columns} FROM operation_tasks o FORCE INDEX (operation_tasks_by_outcome)
  WHERE o.operation_id = ? AND o.outcome = ${outcomeNumber.pending} ORDER BY o.outcome, o.place LIMIT ?`;
const selectBelow = `
  SELECT ${columns} FROM operation_tasks o FORCE INDEX (operation_tasks_by_outcome)
  WHERE o.operation_id = ? AND o.outcome = ? AND o.place < ?
  ORDER BY o.outcome DESC, o.place DESC LIMIT ?`;
const selectRestartedFrom = `
  SELECT ${columns}
  FROM ${idTable} j STRAIGHT_JOIN operation_tasks o FORCE INDEX (operation_tasks_by_task) ON o.task_id = j.id
  WHERE o.outcome = ${outcomeNumber.restarted}`;
const queueOfCovered = `STRAIGHT_JOIN operation_queues n FORCE INDEX (PRIMARY)
  ON n.operation_id = o.operation_id AND n.queue_id = o.queue_id`;
const selectInOrder = `
  SELECT ${columns}, n.name AS queue FROM operation_tasks o FORCE INDEX (PRIMARY) ${queueOfCovered}
  WHERE o.operation_id = ? AND o.place > ? ORDER BY o.place LIMIT ?`;
const selectByOutcome = `
  SELECT ${columns}, n.name AS queue
  FROM operation_tasks o FORCE INDEX (operation_tasks_by_outcome) ${queueOfCovered}
  WHERE o.operation_id = ? AND o.outcome = ? AND o.place > ? ORDER BY o.outcome, o.place LIMIT ?`;
const outcomeColumns = {
  operation: 'BIGINT',
  place: 'INT',
  outcome: 'INT',
  code: 'INT',
  new_id: 'BIGINT',
  new_group: 'CHAR(16) CHARACTER SET ascii',
  regrouped_as: 'CHAR(16) CHARACTER SET ascii',
  previous: 'TEXT CHARACTER SET utf8mb4',
} as const;
const updateOutcomes = `
  UPDATE ${rowTable(outcomeColumns)} j
  STRAIGHT_JOIN operation_tasks o FORCE INDEX (PRIMARY) ON o.operation_id = j.operation AND o.place = j.place
  SET o.outcome = j.outcome, o.code = j.code, o.new_id = j.new_id, o.new_group = UNHEX(j.new_group),
    o.previous = j.previous, o.error_group = COALESCE(UNHEX(j.regrouped_as), o.error_group)`;

const readCovered = async (
  sql: Sql,
  statement: string,
  parameters: readonly unknown[],
): Promise<CoveredTask[]> =>
  (await sql.rows<Record<string, unknown>>(statement, parameters)).map(coveredRows.entityOf);

/** Reads an operation's next pending tasks, in processing order. */
export const readPending = (sql: Sql, operationId: string, limit: number): Promise<CoveredTask[]> =>
  readCovered(sql, selectPending, [operationId, limit]);

const bytesIn = (table: string): string =>
  `(SELECT p.payload_bytes FROM ${table} p FORCE INDEX (PRIMARY) WHERE p.id = j.id)`;
const selectPayloadBytes = `
  SELECT j.id, COALESCE(${['dead_tasks', 'tasks', 'finished_tasks'].map(bytesIn).join(', ')}) AS bytes
  FROM ${idTable} j HAVING bytes > ?`;

/** Returns a map from task id to the size of its payload, for the tasks whose payload is larger than `aboveBytes`. */
export const readLargePayloadSizes = async (
  sql: Sql,
  taskIds: readonly string[],
  aboveBytes: number,
): Promise<Map<string, number>> => {
  const rows = await sql.rows<{ id: string; bytes: number | string }>(selectPayloadBytes, [
    idList(taskIds),
    aboveBytes,
  ]);
  return new Map(rows.map(({ id, bytes }) => [id, Number(bytes)]));
};

/** The few fields needed to track a task in an operation through its restarts. */
export interface BriefTask {
  readonly place: number;
  readonly id: string;
  readonly newId: string | null;
  readonly group: string;
  readonly outcome: OperationOutcome;
}

const selectBrief = `
  SELECT o.place, o.task_id AS id, o.new_id AS newId, COALESCE(LOWER(HEX(o.error_group)), '${noGroup}') AS \`group\`
  FROM operation_tasks o FORCE INDEX (operation_tasks_by_outcome)
  WHERE o.operation_id = ? AND o.outcome = ? ORDER BY o.outcome, o.place LIMIT ?`;

/** Reads an operation's first `limit` tasks with the given outcome, in processing order. */
export const readBriefTasks = async (
  sql: Sql,
  operationId: string,
  outcome: OperationOutcome,
  limit: number,
): Promise<BriefTask[]> => {
  const rows = await sql.rows<Omit<BriefTask, 'outcome'>>(selectBrief, [
    operationId,
    outcomeNumber[outcome],
    limit,
  ]);
  return rows.map((row) => ({ outcome, ...row }));
};

const selectFirst = `
  SELECT /* any order */ operation_id, task_id FROM operation_tasks FORCE INDEX (PRIMARY)
  WHERE operation_id IN (?) AND place = 1`;

/** Returns a map from operation id to the id of the operation's first task. */
export const readFirstTaskIds = async (
  sql: Sql,
  operationIds: readonly string[],
): Promise<Map<string, string>> => {
  if (operationIds.length === 0) return new Map();
  const rows = await sql.rows<{ operation_id: string; task_id: string }>(selectFirst, [
    operationIds.map(BigInt),
  ]);
  return new Map(rows.map((row) => [row.operation_id, row.task_id]));
};

const selectAtPlaces = `
  SELECT ${columns} FROM operation_tasks o FORCE INDEX (PRIMARY)
  WHERE o.operation_id = ? AND o.place IN (?) ORDER BY o.place`;

/** Reads the tasks at the given positions in an operation, in processing order. */
export const readAtPlaces = async (
  sql: Sql,
  operationId: string,
  places: readonly number[],
): Promise<CoveredTask[]> =>
  places.length === 0 ? [] : await readCovered(sql, selectAtPlaces, [operationId, places]);

/** Reads the tasks with the given outcome and a position less than `below`, in reverse processing order. */
export const readProcessedBelow = (
  sql: Sql,
  operationId: string,
  {
    outcome,
    below,
    limit,
  }: { readonly outcome: OperationOutcome; readonly below: number; readonly limit: number },
): Promise<CoveredTask[]> =>
  readCovered(sql, selectBelow, [operationId, outcomeNumber[outcome], below, limit]);

/**
 * Finds the entries of `operation_tasks` for those of `taskIds` that an operation has restarted, where the outcome of
 * the restart is not recorded yet. The result is keyed by the new id that each task got in the restart.
 */
export const readRestartedFrom = async (
  sql: Sql,
  taskIds: readonly string[],
): Promise<Map<string | null, CoveredTask>> => {
  const tasks = await readCovered(sql, selectRestartedFrom, [idList(taskIds)]);
  return new Map(tasks.map((task) => [task.newId, task]));
};

const selectOfTasks = `
  SELECT o.operation_id AS operation, o.place, o.task_id
  FROM ${idTable} j STRAIGHT_JOIN operation_tasks o FORCE INDEX (operation_tasks_by_task) ON o.task_id = j.id`;
const selectChangedLater = `${selectOfTasks}
  STRAIGHT_JOIN operations later FORCE INDEX (PRIMARY) ON later.id = o.operation_id
  WHERE o.operation_id > ? AND o.outcome = ${outcomeNumber.done} AND later.action IN ('cancel', 'restore')`;

/** Returns the ids of the given tasks that a later operation has cancelled or restored, and has not undone. */
export const findChangedLater = async (
  sql: Sql,
  operationId: string,
  taskIds: readonly string[],
): Promise<Set<string>> => {
  const rows = await sql.rows<{ task_id: string }>(selectChangedLater, [idList(taskIds), operationId]);
  return new Set(rows.map((row) => row.task_id));
};

const selectPendingOfTasks = `${selectOfTasks} WHERE o.operation_id = ? AND o.outcome = ${outcomeNumber.pending}`;
const clearTexts = `
  UPDATE ${rowTable({ operation: 'BIGINT', place: 'INT' })} j
  STRAIGHT_JOIN operation_tasks o FORCE INDEX (PRIMARY) ON o.operation_id = j.operation AND o.place = j.place
  SET o.thread_id = NULL, o.thread_key = NULL, o.previous = NULL`;

/** Returns those of `taskIds` that the operation has yet to process. */
export const findPendingTasks = async (
  sql: Sql,
  operationId: string,
  taskIds: readonly string[],
): Promise<Set<string>> => {
  if (taskIds.length === 0) return new Set();
  const rows = await sql.rows<{ task_id: string }>(selectPendingOfTasks, [idList(taskIds), operationId]);
  return new Set(rows.map((row) => row.task_id));
};

/** Clears the thread id, thread key and undo data of erased tasks in every operation that covered them (R32). */
export const clearTextsOfTasks = async (sql: Sql, taskIds: readonly string[]): Promise<void> => {
  const rows = await sql.rows<{ operation: string; place: number }>(selectOfTasks, [idList(taskIds)]);
  rows.sort((left, right) => compareTaskIds(left.operation, right.operation) || left.place - right.place);
  await deferRows(sql, clearTexts, rows);
};

/** Which of an operation's tasks to list. */
export interface OperationTaskSelection {
  readonly operationId: string;
  readonly outcome: OperationOutcome | null;
  readonly afterPlace: number;
  readonly rows: number;
}

/** Lists a page of an operation's tasks, in processing order. */
export const selectOperationTasks = async (
  sql: Sql,
  { operationId, outcome, afterPlace, rows }: OperationTaskSelection,
): Promise<OperationTask[]> => {
  const found = await (outcome === null
    ? sql.rows<{ queue: string }>(selectInOrder, [operationId, afterPlace, rows])
    : sql.rows<{ queue: string }>(selectByOutcome, [operationId, outcomeNumber[outcome], afterPlace, rows]));
  return found.map(({ queue, ...row }) => {
    const task = coveredRows.entityOf(row);
    const { taskId, place, threadId, code, newId, group, newGroup } = task;
    return {
      id: taskId === noTaskId ? null : taskId,
      place,
      queue: queue === noQueueName ? null : queue,
      threadId,
      outcome: task.outcome,
      code,
      newId,
      group,
      newGroup,
    };
  });
};

/** Writes the outcome of each task to its row in `operation_tasks`. */
export const storeOutcomes = (sql: Sql, outcomes: readonly SubjectOutcome[]): void => {
  if (outcomes.length === 0) return;
  const rows = outcomes
    .toSorted(
      (left, right) => compareTaskIds(left.operationId, right.operationId) || left.place - right.place,
    )
    .map(({ operationId, place, outcome, code, newId, newGroup, regroupedAs, previous }) => ({
      operation: operationId,
      place,
      outcome: outcomeNumber[outcome],
      code: code === null ? null : failureNumber[code],
      new_id: newId,
      new_group: newGroup,
      regrouped_as: regroupedAs ?? null,
      previous: previous === undefined ? null : JSON.stringify(previous),
    }));
  sql.defer(updateOutcomes, [JSON.stringify(rows)]);
};

/** Marks these tasks of an operation as undone, and returns their number. */
export const storeUndone = (sql: Sql, tasks: readonly CoveredTask[]): number => {
  storeOutcomes(
    sql,
    tasks.map(({ operationId, place, newId }) => ({
      operationId,
      place,
      outcome: 'undone',
      code: null,
      newId,
      newGroup: null,
    })),
  );
  return tasks.length;
};
