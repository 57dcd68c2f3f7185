import type {
  OperationFailureCode,
  OperationOutcome,
  OperationTask,
  RepeatedFailure,
} from '@spool/contracts';
import { compareMembers, compareTaskIds } from '@spool/thread-engine';
import { Column, Entity, PrimaryColumn } from 'typeorm';
import type { Sql } from '../database/pipelined-session.js';
import { BytesTextColumn, EntityRows, HexColumn, NumberedColumn, TimeColumn } from './columns.js';
import { deadTaskSearch, type DeadTaskSearch, type DeadTaskSelection } from './dead-task-search.js';
import { finishedState } from './finished-tasks.js';
import { idList, idTable, keyValues, namesByNumber, rowTable } from './sql.js';

const failureNumber = {
  task_not_found: 10,
  already_restarted: 11,
  internal_error: 12,
} as const satisfies Readonly<Record<OperationFailureCode, number>>;

/** The codes of tasks that cannot be done. */
export const failureCodes = Object.keys(failureNumber) as OperationFailureCode[];

/** What is counted of an operation's tasks beyond its progress, by the number under which it is stored. */
const countKind = {
  passed: 1,
  failedAgainAlike: 2,
  failedAgainAnew: 3,
  removed: 4,
  ...failureNumber,
} as const;
/** What is counted of an operation's tasks. */
export type CountKind = keyof typeof countKind;

/** A task of an operation, to be counted. */
export interface CountedTask {
  readonly operationId: string;
  readonly kind: CountKind;
  /** 16 hexadecimal digits for a task that failed again. */
  readonly group: string | null;
  /** The task whose error represents the group. */
  readonly sampleId: string;
}

interface Count {
  readonly task: CountedTask;
  count: number;
}

const noGroup = '0'.repeat(16);

/** What one transaction adds to the counts of operations. */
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

/** Adds counts to the transaction's shard; one of its last statements. */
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

/** The summed counts of operations, by operation. */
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

/** The errors of which most restarted tasks failed again, largest group first. */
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

/** The outcome of a task that an operation covers, by the number under which it is stored. */
export const outcomeNumber = {
  pending: 1,
  restarted: 2,
  passed: 3,
  failed_again: 4,
  removed: 5,
  deleted: 6,
  failed: 7,
  undone: 8,
} as const satisfies Readonly<Record<OperationOutcome, number>>;

/** A task that an operation covers, as stored. */
@Entity('operation_tasks')
export class CoveredTask {
  @PrimaryColumn('bigint', { name: 'operation_id' }) declare readonly operationId: string;
  /** The place in the order of the operation. */
  @PrimaryColumn('int') declare readonly place: number;
  @Column('bigint', { name: 'task_id' }) declare readonly taskId: string;
  @BytesTextColumn('thread_id') declare readonly threadId: string | null;
  @TimeColumn('died_at') declare readonly diedAtMs: number;
  /** The group of the error of which it died; null where it had none yet. */
  @HexColumn('error_group') declare readonly group: string | null;
  @NumberedColumn('outcome', outcomeNumber) declare readonly outcome: OperationOutcome;
  @NumberedColumn('code', failureNumber) declare readonly code: OperationFailureCode | null;
  @Column('bigint', { name: 'new_id' }) declare readonly newId: string | null;
  @HexColumn('new_group') declare readonly newGroup: string | null;
}

/** A covered task that has not been done yet. */
export type PendingTask = Pick<CoveredTask, 'place' | 'taskId'>;

/** A covered task that the operation has restarted. */
export type RestartedTask = CoveredTask & { readonly newId: string };

/** The outcome of a covered task, to be stored. */
export type TaskOutcome = Pick<
  CoveredTask,
  'operationId' | 'place' | 'outcome' | 'code' | 'newId' | 'newGroup'
>;

const coveredRows = new EntityRows(CoveredTask);
const columns = coveredRows.select('o');
const selectPending = `
  SELECT place, task_id AS taskId FROM operation_tasks FORCE INDEX (operation_tasks_by_outcome)
  WHERE operation_id = ? AND outcome = ${outcomeNumber.pending} ORDER BY outcome, place LIMIT ?`;
const selectRestartedBelow = `
  SELECT ${columns} FROM operation_tasks o FORCE INDEX (operation_tasks_by_outcome)
  WHERE o.operation_id = ? AND o.outcome = ${outcomeNumber.restarted} AND o.place < ?
  ORDER BY o.outcome DESC, o.place DESC LIMIT ?`;
const selectRestartedFrom = `
  SELECT ${columns}
  FROM ${idTable} j STRAIGHT_JOIN operation_tasks o FORCE INDEX (operation_tasks_by_task) ON o.task_id = j.id
  WHERE o.outcome = ${outcomeNumber.restarted}`;
const selectOfTask = `
  SELECT operation_id FROM operation_tasks FORCE INDEX (operation_tasks_by_task)
  WHERE task_id = ? ORDER BY operation_id DESC LIMIT ?`;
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
} as const;
const updateOutcomes = `
  UPDATE ${rowTable(outcomeColumns)} j
  STRAIGHT_JOIN operation_tasks o FORCE INDEX (PRIMARY) ON o.operation_id = j.operation AND o.place = j.place
  SET o.outcome = j.outcome, o.code = j.code, o.new_id = j.new_id, o.new_group = UNHEX(j.new_group)`;

const readRestarted = async (
  sql: Sql,
  statement: string,
  parameters: readonly unknown[],
): Promise<RestartedTask[]> => {
  const rows = await sql.rows<Record<string, unknown>>(statement, parameters);
  return rows.flatMap((row) => {
    const task = coveredRows.entityOf(row);
    return task.newId === null ? [] : { ...task, newId: task.newId };
  });
};

/** The next pending tasks of an operation, in its order. */
export const readPending = (sql: Sql, operationId: string, limit: number): Promise<PendingTask[]> =>
  sql.rows<PendingTask>(selectPending, [operationId, limit]);

/** Restarted tasks that have not ended, from a place downwards: the last restarted first. */
export const readRestartedBelow = (
  sql: Sql,
  operationId: string,
  { below, limit }: { readonly below: number; readonly limit: number },
): Promise<RestartedTask[]> => readRestarted(sql, selectRestartedBelow, [operationId, below, limit]);

/** The restarts of these dead tasks whose end an operation awaits, by the new id. */
export const readRestartedFrom = async (
  sql: Sql,
  taskIds: readonly string[],
): Promise<Map<string, RestartedTask>> => {
  const tasks = await readRestarted(sql, selectRestartedFrom, [idList(taskIds)]);
  return new Map(tasks.map((task) => [task.newId, task]));
};

/** The newest operations that covered a task. */
export const selectOperationsOfTask = async (sql: Sql, taskId: string, limit: number): Promise<string[]> => {
  const rows = await sql.rows<{ operation_id: string | number }>(selectOfTask, [taskId, limit]);
  return rows.map(({ operation_id: id }) => String(id));
};

/** Which of an operation's tasks to list. */
export interface OperationTaskSelection {
  readonly operationId: string;
  readonly outcome: OperationOutcome | null;
  readonly afterPlace: number;
  readonly rows: number;
}

/** Reads an operation's tasks, in its order. */
export const selectOperationTasks = async (
  sql: Sql,
  { operationId, outcome, afterPlace, rows }: OperationTaskSelection,
): Promise<OperationTask[]> => {
  const found = await (outcome === null
    ? sql.rows<{ queue: string }>(selectInOrder, [operationId, afterPlace, rows])
    : sql.rows<{ queue: string }>(selectByOutcome, [operationId, outcomeNumber[outcome], afterPlace, rows]));
  return found.map(({ queue, ...row }) => {
    const { operationId: _operationId, diedAtMs: _diedAtMs, taskId: id, ...task } = coveredRows.entityOf(row);
    return { id, queue, ...task };
  });
};

/** Stores the outcomes of covered tasks. */
export const storeOutcomes = (sql: Sql, outcomes: readonly TaskOutcome[]): void => {
  if (outcomes.length === 0) return;
  const rows = outcomes
    .toSorted(
      (left, right) => compareTaskIds(left.operationId, right.operationId) || left.place - right.place,
    )
    .map(({ operationId, place, outcome, code, newId, newGroup }) => ({
      operation: operationId,
      place,
      outcome: outcomeNumber[outcome],
      code: code === null ? null : failureNumber[code],
      new_id: newId,
      new_group: newGroup,
    }));
  sql.defer(updateOutcomes, [JSON.stringify(rows)]);
};

/** Which dead tasks an operation covers. */
export type OperationSelection = Omit<DeadTaskSelection, 'rows' | 'before'>;

/** The search for the tasks of an operation. */
const searchOf = (selection: OperationSelection): DeadTaskSearch =>
  deadTaskSearch({ ...selection, before: null });

/** Whether a dead task `t` is pending in an operation that has not ended. */
const isTaken = `EXISTS (
  SELECT 1 FROM operation_tasks p FORCE INDEX (operation_tasks_by_task)
  STRAIGHT_JOIN operations w FORCE INDEX (PRIMARY) ON w.id = p.operation_id
  WHERE p.task_id = t.id AND p.outcome = ${outcomeNumber.pending} AND w.state IN ('running', 'canary', 'paused'))`;

const countSome = ({ index, condition }: DeadTaskSearch): string => `
  SELECT /* scan: every dead task that the filter selects */ COUNT(*) AS count FROM (
    SELECT 1 FROM dead_tasks t FORCE INDEX (${index}) WHERE ${condition} LIMIT ?) found`;
/** The places follow the order of the tasks in their threads. */
const coverTasks = ({ index, condition }: DeadTaskSearch): string => `
  INSERT /* scan: every dead task that the filter selects */
  INTO operation_tasks (operation_id, place, task_id, queue_id, thread_id, died_at, error_group, outcome)
  SELECT ?, ROW_NUMBER() OVER (ORDER BY c.scheduled_at, c.id), c.id, c.queue_id, c.thread_id, c.died_at, c.error_group,
    ${outcomeNumber.pending}
  FROM (
    SELECT t.id, t.queue_id, t.thread_id, t.died_at, t.error_group, t.scheduled_at
    FROM dead_tasks t FORCE INDEX (${index}) WHERE ${condition} AND NOT ${isTaken} LIMIT ?) c`;
const insertQueues = `
  INSERT /* scan: every task of the operation */ INTO operation_queues (operation_id, queue_id, name)
  SELECT ?, q.id, q.name FROM (SELECT DISTINCT queue_id FROM operation_tasks WHERE operation_id = ?) c
  JOIN queues q ON q.id = c.queue_id`;
const insertQueuesById = `
  INSERT INTO operation_queues (operation_id, queue_id, name) SELECT ?, q.id, q.name FROM queues q WHERE q.id IN (?)`;
const insertEveryQueue = `
  INSERT /* scan: every queue */ INTO operation_queues (operation_id, queue_id, name)
  SELECT ?, q.id, q.name FROM queues q`;

/** How many dead tasks a selection has, counted up to `max`. */
export const countSelected = async (
  sql: Sql,
  selection: OperationSelection,
  max: number,
): Promise<number> => {
  if (selection.queueIds?.length === 0) return 0;
  const search = searchOf(selection);
  const [row] = await sql.rows<{ count: string | number }>(countSome(search), [...search.parameters, max]);
  return Number(row?.count ?? 0);
};

/** Lets an operation cover up to `max` dead tasks of a selection, without those pending in other operations; returns how many. */
export const coverSelected = async (
  sql: Sql,
  operationId: string,
  { selection, max }: { readonly selection: OperationSelection; readonly max: number },
): Promise<number> => {
  if (selection.queueIds?.length === 0) return 0;
  const search = searchOf(selection);
  const parameters = [operationId, ...search.parameters, max];
  return (await sql.change(coverTasks(search), parameters)).affectedRows;
};

/** Stores the queues of an operation's tasks; where it covers none, the queues that were searched (null for every one). */
export const storeCoveredQueues = async (
  sql: Sql,
  operationId: string,
  searched: readonly number[] | null,
): Promise<void> => {
  const { affectedRows } = await sql.change(insertQueues, [operationId, operationId]);
  if (affectedRows > 0 || searched?.length === 0) return;
  if (searched === null) await sql.change(insertEveryQueue, [operationId]);
  else await sql.change(insertQueuesById, [operationId, searched]);
};

/** How many of a thread's dead tasks a dry run names. */
const tasksAThread = 10;

/** The dead tasks of one queue that an operation would find. */
export interface SelectedOfQueue {
  readonly queue: string;
  readonly isPaused: boolean;
  readonly count: number;
  /** Those that wait for their turn in another operation. */
  readonly taken: number;
  /** Those that would be done and have no thread. */
  readonly withoutThread: number;
}

/** A thread of which tasks would be restarted. */
export interface SelectedThread {
  readonly key: string;
  readonly threadId: string;
  readonly queueName: string;
  readonly count: number;
}

/** A dead task of such a thread. */
export interface SelectedTask {
  readonly threadKey: string;
  readonly id: string;
  readonly queue: string;
  readonly scheduledAtMs: number;
  readonly diedAtMs: number;
}

interface QueueRow {
  name: string;
  paused: number;
  count: string | number;
  taken: string | number | null;
  without_thread: string | number | null;
}

/** Counts what a selection finds, by queue. */
export const countByQueue = async (sql: Sql, selection: OperationSelection): Promise<SelectedOfQueue[]> => {
  if (selection.queueIds?.length === 0) return [];
  const { index, condition, parameters } = searchOf(selection);
  const statement = `
    SELECT /* scan: every dead task that the filter selects */
      q.name, q.paused, c.count, c.taken, c.without_thread FROM (
      SELECT f.queue_id, COUNT(*) AS count, SUM(f.taken) AS taken, SUM(f.is_free AND NOT f.taken) AS without_thread
      FROM (
        SELECT t.queue_id, t.thread_key IS NULL AS is_free, ${isTaken} AS taken
        FROM dead_tasks t FORCE INDEX (${index}) WHERE ${condition}) f
      GROUP BY f.queue_id) c
    JOIN queues q ON q.id = c.queue_id ORDER BY q.name`;
  return (await sql.rows<QueueRow>(statement, parameters)).map((row) => ({
    queue: row.name,
    isPaused: row.paused === 1,
    count: Number(row.count),
    taken: Number(row.taken ?? 0),
    withoutThread: Number(row.without_thread ?? 0),
  }));
};

/** Counts the threads that a selection touches. A thread that spans queues counts once. */
export const countThreadsTouched = async (sql: Sql, selection: OperationSelection): Promise<number> => {
  if (selection.queueIds?.length === 0) return 0;
  const { index, condition, parameters } = searchOf(selection);
  const statement = `
    SELECT /* scan: every dead task that the filter selects */ COUNT(DISTINCT t.thread_key) AS count
    FROM dead_tasks t FORCE INDEX (${index}) WHERE ${condition} AND NOT ${isTaken}`;
  const [row] = await sql.rows<{ count: string | number }>(statement, parameters);
  return Number(row?.count ?? 0);
};

/** A thread's dead tasks are next to each other in one index; where few of all are wanted, their own is read instead. */
const threadIndex = ({ threadKeys, group }: OperationSelection, own: string): string =>
  threadKeys === null && group === undefined ? 'dead_tasks_by_thread' : own;

/** The threads that a selection touches, by key. */
export const selectThreadsTouched = async (
  sql: Sql,
  selection: OperationSelection,
  { afterKey, rows }: { readonly afterKey: string | null; readonly rows: number },
): Promise<SelectedThread[]> => {
  if (selection.queueIds?.length === 0) return [];
  const { index, condition, parameters } = searchOf(selection);
  const statement = `
    SELECT /* scan: every dead task that the filter selects */ c.thread_key, c.thread_id, q.name, c.count FROM (
      SELECT t.thread_key, MIN(t.thread_id) AS thread_id, MIN(t.queue_id) AS queue_id, COUNT(*) AS count
      FROM dead_tasks t FORCE INDEX (${threadIndex(selection, index)})
      WHERE ${condition} AND t.thread_key > ? AND NOT ${isTaken}
      GROUP BY t.thread_key ORDER BY t.thread_key LIMIT ?) c
    JOIN queues q ON q.id = c.queue_id ORDER BY c.thread_key`;
  const found = await sql.rows<{
    thread_key: Buffer;
    thread_id: Buffer;
    name: string;
    count: string | number;
  }>(statement, [...parameters, Buffer.from(afterKey ?? '', 'hex'), rows]);
  return found.map((row) => ({
    key: row.thread_key.toString('hex'),
    threadId: row.thread_id.toString('utf8'),
    queueName: row.name,
    count: Number(row.count),
  }));
};

interface TaskRow {
  thread_key: Buffer;
  id: string;
  name: string;
  scheduled_at: Date;
  died_at: Date;
}

/** The first dead tasks of these threads, in the order in which they would come back. */
export const selectFirstOfThreads = async (
  sql: Sql,
  selection: OperationSelection,
  threadKeys: readonly string[],
): Promise<SelectedTask[]> => {
  if (threadKeys.length === 0) return [];
  const { condition, parameters } = searchOf(selection);
  const statement = `
    SELECT /* scan: every dead task of the threads */ c.thread_key, c.id, q.name, c.scheduled_at, c.died_at FROM (
      SELECT t.thread_key, t.id, t.queue_id, t.scheduled_at, t.died_at,
        ROW_NUMBER() OVER (PARTITION BY t.thread_key ORDER BY t.scheduled_at, t.id) AS place
      FROM dead_tasks t FORCE INDEX (dead_tasks_by_thread)
      WHERE t.thread_key IN (?) AND ${condition} AND NOT ${isTaken}) c
    JOIN queues q ON q.id = c.queue_id WHERE c.place <= ${tasksAThread} ORDER BY c.thread_key, c.place`;
  const keys = threadKeys.map((key) => Buffer.from(key, 'hex'));
  return (await sql.rows<TaskRow>(statement, [keys, ...parameters])).map((row) => ({
    threadKey: row.thread_key.toString('hex'),
    id: row.id,
    queue: row.name,
    scheduledAtMs: row.scheduled_at.getTime(),
    diedAtMs: row.died_at.getTime(),
  }));
};

/** How far members and finished tasks of a thread are counted. */
const membersCounted = 1_000;

/** The other tasks of a thread in a preview. */
export interface ThreadSurroundings {
  readonly ahead: number;
  readonly behind: number;
}

const countMembers = (comparison: string): string => `(SELECT COUNT(*) FROM (
  SELECT 1 FROM tasks m FORCE INDEX (tasks_line)
  WHERE m.thread_key = ? AND m.scheduled_at ${comparison} ? LIMIT ${membersCounted}) counted)`;
const surroundings = `SELECT ? AS hex, ${countMembers('<=')} AS ahead, ${countMembers('>')} AS behind`;

interface SurroundingsRow {
  hex: string | Buffer;
  ahead: string | number;
  behind: string | number;
}

/** What is around dead tasks in their threads at a time: each of them the first of its thread. */
export const readSurroundings = async (
  sql: Sql,
  firsts: readonly SelectedTask[],
  nowMs: number,
): Promise<Map<string, ThreadSurroundings>> => {
  if (firsts.length === 0) return new Map();
  const now = new Date(nowMs);
  const parameters = firsts.flatMap(({ threadKey }) => {
    const key = Buffer.from(threadKey, 'hex');
    return [threadKey, key, now, key, now];
  });
  const statement = firsts.map(() => surroundings).join(' UNION ALL ');
  const rows = await sql.rows<SurroundingsRow>(statement, parameters);
  return new Map(
    rows.map(({ hex, ahead, behind }) => [hex.toString(), { ahead: Number(ahead), behind: Number(behind) }]),
  );
};

/** Completions of some threads in each queue since a time: found in the index of ends alone, as a history is. */
const selectCompletions = (queueCount: number): string =>
  Array.from(
    { length: queueCount },
    (_, index) => `
  SELECT t.thread_key, t.id, t.scheduled_at, t.finished_at FROM (
    SELECT id FROM finished_tasks FORCE INDEX (finished_tasks_by_end)
    WHERE queue_id = ? AND state = ${finishedState.COMPLETED} AND finished_at >= ? AND thread_key IN (?)
    ORDER BY finished_at DESC, id DESC LIMIT ?) found${index}
  STRAIGHT_JOIN finished_tasks t FORCE INDEX (PRIMARY) ON t.id = found${index}.id`,
  ).join(' UNION ALL');

interface Completion {
  readonly id: string;
  readonly scheduledAtMs: number;
  readonly endedAtMs: number;
}

const hasRunPast = (dead: SelectedTask, completed: Completion): boolean =>
  completed.endedAtMs >= dead.diedAtMs && compareMembers(completed, dead) > 0;

/** The number of tasks of these queues behind each dead one in its thread that completed after its death, by thread. */
export const countRanPast = async (
  sql: Sql,
  firsts: readonly SelectedTask[],
  { queueIds, fromMs }: { readonly queueIds: readonly number[]; readonly fromMs: number },
): Promise<Map<string, number>> => {
  if (firsts.length === 0 || queueIds.length === 0) return new Map();
  const deadOf = new Map(firsts.map((dead) => [dead.threadKey, dead]));
  const keys = keyValues(deadOf.keys());
  const rows = await sql.rows<{ thread_key: Buffer; id: string; scheduled_at: Date; finished_at: Date }>(
    selectCompletions(queueIds.length),
    queueIds.flatMap((id) => [id, new Date(fromMs), keys, membersCounted * tasksAThread]),
  );
  const counts = new Map<string, number>();
  for (const row of rows) {
    const key = row.thread_key.toString('hex');
    const dead = deadOf.get(key);
    const completed = {
      id: row.id,
      scheduledAtMs: row.scheduled_at.getTime(),
      endedAtMs: row.finished_at.getTime(),
    };
    if (dead !== undefined && hasRunPast(dead, completed)) counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  return counts;
};
