import {
  actionTraits,
  limits,
  type OperationAction,
  type OperationFilter,
  type OperationParameters,
  type OperationPreview,
  type PendingOperation,
  unitOf,
} from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { isOutdated, unorderedSearch } from '../dead-tasks/dead-task-search.js';
import { type ErasureSelection, selectErased, selectErasedIds } from './erased-tasks.js';
import { finishedState, isPinnedTask } from '../tasks/finished-tasks.js';
import { byFirstRun, withFirstTokens } from '../dead-tasks/first-runs.js';
import { isInRanges, isNarrow, readIdRanges } from '../search/id-spans.js';
import { noQueueName, noTaskId, outcomeNumber } from './operation-tasks.js';
import { findPendingOperations, isDeadTaskTaken } from './pending-operations.js';
import { hasFailed, selectRetried } from '../threads/retried-members.js';
import { textOrNull } from '../sql/column-values.js';
import { idValues, keyValues } from '../sql/key-lists.js';
import { type Condition, type Prepared, valuesOf, whereOf } from '../sql/statements.js';
import { liveConditions, phaseConditions, sharedConditions } from '../search/task-conditions.js';
import { fromView } from '../tasks/task-views.js';

/**
 * Selects an operation's subjects, which are the tasks or threads that it acts on. This is the operation's filter, with
 * names resolved to queue ids and thread keys.
 */
export interface OperationSelection
  extends
    Omit<OperationFilter, 'queue' | 'queues' | 'threadId' | 'q' | 'ids'>,
    Pick<ErasureSelection, 'linkedIds' | 'idRanges' | 'rowsPerTable'> {
  readonly action: OperationAction;
  readonly ids?: readonly string[] | undefined;
  /** Null for every queue. */
  readonly queueIds: readonly number[] | null;
  /** All queues that the caller may access, regardless of the filter. Null means every queue. */
  readonly coveredQueueIds: readonly number[] | null;
  /** Null for any thread. */
  readonly threadKeys: readonly string[] | null;
  /** Whether the subjects will be sorted. Only then is `is_pinned` computed, which costs one lookup per task. */
  readonly isOrdered?: boolean;
  /** Whether the request names no ids, so that a restart or a restore leaves superseded tasks out (D5). */
  readonly isByFilter?: boolean;
}

const taskColumns = 't.id, t.queue_id, t.thread_key, t.thread_id, t.scheduled_at';

const deadTasks = (selection: OperationSelection): Prepared => {
  const { index, condition, parameters } = unorderedSearch({ ...selection, before: null });
  return [
    `SELECT ${taskColumns}, t.died_at AS since, t.error_group, FALSE AS is_pinned, t.restarted_from, t.attempt,
       t.superseded_by
     FROM dead_tasks t FORCE INDEX (${index}) WHERE ${condition}`,
    parameters,
  ];
};

const timeConditions = (column: string, { from, to }: OperationSelection): Condition[] => {
  const conditions: Condition[] = [];
  if (from !== undefined) conditions.push([`${column} >= ?`, new Date(from)]);
  if (to !== undefined) conditions.push([`${column} < ?`, new Date(to)]);
  return conditions;
};

/**
 * Builds a query for the tasks that match both the selection and the `further` conditions. `from` is the FROM clause,
 * with the alias `t` for the tasks. `since` is the column that the time filter applies to. `more` has further columns.
 */
const tasksIn = (
  {
    from,
    since,
    isPinned,
    more = '',
  }: Readonly<Record<'from' | 'since' | 'isPinned', string> & { more?: string }>,
  selection: OperationSelection,
  further: readonly Condition[],
): Prepared => {
  const conditions = [
    ...sharedConditions({ ...selection, from: undefined, to: undefined }),
    ...timeConditions(since, selection),
    ...further,
  ];
  const { ids } = selection;
  if (ids !== undefined) conditions.push(ids.length === 0 ? ['FALSE'] : ['t.id IN (?)', idValues(ids)]);
  return [
    `SELECT ${taskColumns}, ${since} AS since, NULL AS error_group, ${isPinned} AS is_pinned${more}
     ${from} WHERE ${whereOf(conditions)}`,
    valuesOf(conditions),
  ];
};

const liveIndexOf = ({ ids, threadKeys, queueIds, idRanges }: OperationSelection): string => {
  if (ids !== undefined) return 'PRIMARY';
  if (threadKeys !== null) return 'tasks_line';
  return queueIds === null || isNarrow(idRanges) ? 'PRIMARY' : 'tasks_ready';
};

const liveTasks = (selection: OperationSelection, further: readonly Condition[]): Prepared =>
  tasksIn(
    {
      from: fromView('tasks', liveIndexOf(selection)),
      since: 't.enqueued_at',
      isPinned: selection.isOrdered === true ? isPinnedTask : 'FALSE',
    },
    selection,
    [...isInRanges('t.id', selection.idRanges), ...further],
  );

const isEnqueued = ({ phase }: OperationSelection): Condition[] =>
  liveConditions({ state: 'ENQUEUED', phase });

const failedTasks = (selection: OperationSelection): Prepared =>
  liveTasks(selection, [...isEnqueued(selection), hasFailed]);

const enqueuedTasks = (selection: OperationSelection): Prepared =>
  selection.action === 'retry-now'
    ? selectRetried(failedTasks(selection), selection.coveredQueueIds)
    : liveTasks(selection, isEnqueued(selection));

/**
 * Builds the query for the selected cancelled tasks. Unless ids are given, the SQL join starts at `queues`, because the
 * index `finished_tasks_by_end` can only be searched one queue at a time.
 */
const cancelledTasks = (selection: OperationSelection): Prepared => {
  const from =
    selection.ids === undefined
      ? 'FROM queues q STRAIGHT_JOIN finished_tasks t FORCE INDEX (finished_tasks_by_end) ON t.queue_id = q.id'
      : fromView('finished_tasks');
  const source = { from, since: 't.finished_at', isPinned: 't.pinned', more: ', t.superseded_by' };
  return tasksIn(source, selection, [[`t.state = ${finishedState.CANCELLED}`]]);
};

/** Builds the query for the threads that are not on hold and have a matching task, whether enqueued or running. */
const unheldThreads = (selection: OperationSelection): Prepared => {
  const [members, parameters] = liveTasks(selection, liveConditions({ phase: selection.phase }));
  return [
    `SELECT ${noTaskId} AS id, MIN(m.queue_id) AS queue_id, m.thread_key, MIN(m.thread_id) AS thread_id,
       MIN(m.scheduled_at) AS scheduled_at, MIN(m.since) AS since, NULL AS error_group, FALSE AS is_pinned
     FROM (${members}) m LEFT JOIN thread_holds o ON o.thread_key = m.thread_key
     WHERE m.thread_key IS NOT NULL AND o.thread_key IS NULL GROUP BY m.thread_key`,
    parameters,
  ];
};

const heldThreads = (selection: OperationSelection, further: readonly Condition[]): Prepared => {
  const { queueIds, threadKeys, group, ids } = selection;
  const conditions = [...timeConditions('held_at', selection), ...further];
  if (queueIds !== null) conditions.push(['queue_id IN (?)', queueIds]);
  if (threadKeys !== null) conditions.push(['thread_key IN (?)', keyValues(threadKeys)]);
  if (group !== undefined) conditions.push(['error_group = ?', Buffer.from(group, 'hex')]);
  if (ids !== undefined) conditions.push(['dead_task_id IN (?)', idValues(ids)]);
  return [
    `SELECT COALESCE(dead_task_id, ${noTaskId}) AS id, queue_id, thread_key, thread_id, held_at AS scheduled_at,
       held_at AS since, error_group, FALSE AS is_pinned
     FROM thread_holds WHERE ${whereOf(conditions)}`,
    valuesOf(conditions),
  ];
};

/**
 * Builds a query with one row for each task or thread that the operation acts on. A row has the {@link taskColumns},
 * `since` (the time that the filter tests), `error_group`, and the columns that {@link orderOf} sorts by.
 */
const selectSubjects = (selection: OperationSelection): Prepared => {
  switch (actionTraits[selection.action].subject) {
    case 'task':
      return selectErased(selection);
    case 'dead task':
      return deadTasks(selection);
    case 'enqueued task':
      return enqueuedTasks(selection);
    case 'cancelled task':
      return cancelledTasks(selection);
    case 'thread':
      return unheldThreads(selection);
    case 'held thread':
      return heldThreads(selection, []);
    case 'failed thread':
      return heldThreads(selection, [['dead_task_id IS NOT NULL']]);
  }
};

/** Replaces an empty list, which is invalid in SQL, with the id -1, which matches no queue. */
const orNoQueue = (ids: readonly number[] | null): readonly number[] | null =>
  ids?.length === 0 ? [-1] : ids;

const withQueues = (selection: OperationSelection): OperationSelection => ({
  ...selection,
  queueIds: orNoQueue(selection.queueIds),
  coveredQueueIds: orNoQueue(selection.coveredQueueIds),
});

const exclusions: Readonly<Partial<Record<OperationAction, string>>> = {
  restart: isDeadTaskTaken,
  delete: isDeadTaskTaken,
  release: `(t.id <> ${noTaskId})`,
};

const supersededExclusions: Readonly<Partial<Record<OperationAction, string>>> = {
  restart: isOutdated,
  restore: '(t.superseded_by IS NOT NULL)',
};

/**
 * Returns SQL for a derived table `t` of the selected tasks or threads. The returned `isExcluded` is an SQL condition
 * that is true for the rows that the action skips, and `isSuperseded` for those that it skips for a newer task.
 */
export const subjectsOf = (selection: OperationSelection) => {
  const [select, parameters] = selectSubjects(withQueues(selection));
  const isSuperseded = selection.isByFilter === true ? supersededExclusions[selection.action] : undefined;
  const isSkipped = exclusions[selection.action] ?? 'FALSE';
  return {
    table: `/* scan: everything that the filter selects */ (${select}) t`,
    parameters,
    isExcluded: isSuperseded === undefined ? isSkipped : `(${isSuperseded} OR ${isSkipped})`,
    isSuperseded,
  };
};

const readCount = async (sql: Sql, ...[statement, parameters]: Prepared): Promise<number> => {
  const [row] = await sql.rows<{ count: string | number }>(statement, parameters);
  return Number(row?.count ?? 0);
};

/** Counts the selected tasks or threads, and stops counting at `max`. */
export const countSelected = async (
  sql: Sql,
  selection: OperationSelection,
  max: number,
): Promise<number> => {
  const given = withQueues(selection);
  let count = 0;
  for (const [select, values] of selection.action === 'erase'
    ? selectErasedIds(given)
    : [selectSubjects(given)]) {
    const statement = `SELECT /* scan: until the limit */ COUNT(*) AS count FROM (SELECT 1 FROM (${select}) t LIMIT ?) found`;
    if (count < max) count += await readCount(sql, statement, [...values, max - count]);
  }
  return count;
};

const maxNarrowedIds = 5_000;

/**
 * Makes a selection cheaper to query, because a preview queries it several times. If few tasks match, adds their ids to
 * the selection. Otherwise adds the id ranges that correspond to the time filter.
 */
export const narrowSelection = async (sql: Sql, given: OperationSelection): Promise<OperationSelection> => {
  const { action, ids, threadKeys } = given;
  const { subject } = actionTraits[action];
  if (ids !== undefined || (threadKeys !== null && subject !== 'task')) return given;
  const isByEnqueue = threadKeys === null && ['task', 'enqueued task', 'thread'].includes(subject);
  const time = subject === 'task' ? 'enqueue or join' : 'enqueue';
  const selection = { ...given, idRanges: isByEnqueue ? await readIdRanges(sql, given, time) : undefined };
  if (unitOf(action) === 'thread') return selection;
  const [select, values] = (action === 'retry-now' ? failedTasks : selectSubjects)(withQueues(selection));
  const rows = await sql.rows<{ id: string }>(`${select} /* scan: until the limit */ LIMIT ?`, [
    ...values,
    maxNarrowedIds + 1,
  ]);
  return rows.length > maxNarrowedIds ? selection : { ...given, ids: idsOf(rows) };
};

/**
 * Returns the ORDER BY clause that sets the order in which an operation processes its tasks or threads (alias `c`). It
 * ensures that no task overtakes another task of its thread while the operation is partly done (R25).
 *
 * - Tasks that are added or brought forward are processed in the order in which they would run.
 * - Tasks that are removed or postponed are processed in the reverse order.
 * - Dead tasks are restarted in the order in which they first ran (R29).
 * - `retry-now` goes thread by thread, so that workers rarely see a partly processed thread.
 */
const orderOf = (action: OperationAction, { scheduledAt }: OperationParameters): Prepared => {
  if (action === 'restart') return [byFirstRun('c'), []];
  if (action === 'retry-now') return ['c.thread_key, c.since, c.id', []];
  if (action === 'erase') return ['c.stage, c.scheduled_at DESC, c.id DESC', []];
  if (action === 'cancel' || action === 'purge') return ['c.is_pinned, c.scheduled_at DESC, c.id DESC', []];
  if (scheduledAt === undefined) return ['c.is_pinned DESC, c.scheduled_at, c.id', []];
  const time = new Date(scheduledAt);
  return [
    'ABS(TIMESTAMPDIFF(MICROSECOND, c.scheduled_at, ?)), IF(c.scheduled_at < ?, -c.id, c.id)',
    [time, time],
  ];
};

/**
 * Returns the ids of the first `count` tasks that a bulk restart of the selection would process. Within a thread, tasks
 * are restarted in the order in which they first ran (R29).
 */
export const findFirstIds = async (
  sql: Sql,
  selection: OperationSelection,
  count: number,
): Promise<string[]> => {
  const { table, parameters, isExcluded } = subjectsOf(selection);
  const [select, values] = await withFirstTokens(
    sql,
    [`SELECT t.* FROM ${table} WHERE NOT ${isExcluded}`, parameters],
    [],
  );
  const [order] = orderOf('restart', {});
  const statement = `SELECT c.id FROM (${select}) c ORDER BY ${order} LIMIT ?`;
  return idsOf(await sql.rows<{ id: string }>(statement, [...values, count]));
};

/**
 * Finds other operations that have yet to process some of the selected dead tasks. A new operation skips those tasks.
 */
export const findOtherOperations = async (
  sql: Sql,
  selection: OperationSelection,
): Promise<PendingOperation[] | undefined> => {
  if (exclusions[selection.action] !== isDeadTaskTaken) return undefined;
  const { table, parameters } = subjectsOf(selection);
  return await findPendingOperations(sql, [table, parameters]);
};

/** Counts the selected tasks that the operation leaves out because they are superseded. Undefined if there are none. */
export const countSuperseded = async (
  sql: Sql,
  selection: OperationSelection,
): Promise<number | undefined> => {
  const { table, parameters, isSuperseded } = subjectsOf(selection);
  if (isSuperseded === undefined) return undefined;
  return (
    (await readCount(sql, `SELECT COUNT(*) AS count FROM ${table} WHERE ${isSuperseded}`, parameters)) ||
    undefined
  );
};

/**
 * Inserts up to `max` of the selected tasks or threads into `operation_tasks`, numbered in processing order. Leaves out
 * those that the action skips. Returns the number of rows inserted.
 */
export const coverSelected = async (
  sql: Sql,
  operation: { readonly id: string; readonly parameters: OperationParameters },
  selection: OperationSelection,
  max: number,
): Promise<number> => {
  const { table, parameters, isExcluded } = subjectsOf({ ...selection, isOrdered: true });
  const [order, orderValues] = orderOf(selection.action, operation.parameters);
  const subjects: Prepared = [`SELECT t.* FROM ${table} WHERE NOT ${isExcluded}`, parameters];
  const [select, values] =
    selection.action === 'restart'
      ? await withFirstTokens(sql, subjects, ['queue_id', 'thread_id', 'since', 'error_group'])
      : subjects;
  const statement = `
    INSERT INTO operation_tasks (operation_id, place, task_id, queue_id, thread_key, thread_id, died_at, error_group, outcome)
    SELECT ?, ROW_NUMBER() OVER (ORDER BY ${order}), c.id, c.queue_id, c.thread_key, c.thread_id, c.since, c.error_group,
      ${outcomeNumber.pending}
    FROM (${select} LIMIT ?) c`;
  return (await sql.change(statement, [operation.id, ...orderValues, ...values, max])).affectedRows;
};

const insertQueues = `
  INSERT /* scan: every task of the operation */ INTO operation_queues (operation_id, queue_id, name)
  SELECT ?, c.queue_id, COALESCE(q.name, '${noQueueName}')
  FROM (SELECT DISTINCT queue_id FROM operation_tasks WHERE operation_id = ?) c
  LEFT JOIN queues q ON q.id = c.queue_id`;
const insertQueuesById = `
  INSERT INTO operation_queues (operation_id, queue_id, name) SELECT ?, q.id, q.name FROM queues q FORCE INDEX (PRIMARY)
  WHERE q.id IN (?) ON DUPLICATE KEY UPDATE name = VALUES(name)`;
const insertEveryQueue = `
  INSERT /* scan: every queue */ INTO operation_queues (operation_id, queue_id, name)
  SELECT ?, q.id, q.name FROM queues q`;

/** Associates more queues with an operation. A caller needs access to all of an operation's queues to see it. */
export const addCoveredQueues = async (
  sql: Sql,
  operationId: string,
  queueIds: readonly number[],
): Promise<void> => {
  await sql.change(insertQueuesById, [operationId, queueIds]);
};

/**
 * Associates an operation with the queues that its tasks are in. If it has no tasks, it is associated with the queues
 * that its filter `searched` (null for all).
 */
export const storeCoveredQueues = async (
  sql: Sql,
  operationId: string,
  searched: readonly number[] | null,
): Promise<void> => {
  const { affectedRows } = await sql.change(insertQueues, [operationId, operationId]);
  if (affectedRows > 0 || searched?.length === 0) return;
  if (searched === null) await sql.change(insertEveryQueue, [operationId]);
  else await addCoveredQueues(sql, operationId, searched);
};

/** The counts of selected tasks or threads in one queue. */
export interface SelectedOfQueue {
  /** The queue's name. Null for held threads whose hold is not associated with any queue. */
  readonly queue: string | null;
  readonly isPaused: boolean;
  readonly count: number;
  /** How many of the selected tasks or threads the operation would skip. */
  readonly excluded: number;
  /** How many of the selected tasks have no thread, not counting the skipped tasks. */
  readonly withoutThread: number;
}

interface QueueRow {
  name: string | null;
  paused: number;
  count: string | number;
  excluded: string | number | null;
  without_thread: string | number | null;
}

/** Counts what a selection finds, by queue. */
export const countByQueue = (sql: Sql, selection: OperationSelection): Promise<SelectedOfQueue[]> =>
  countSubjects(sql, subjectsOf(selection));

/**
 * For each phase, an SQL condition that tests whether a running or retrying task can end up in that phase on its own,
 * without an operator's action.
 */
const canReachPhase: Readonly<Record<keyof typeof phaseConditions, string>> = {
  paused: 'q.paused = 1',
  waiting: 'q.paused = 0 AND t.thread_key IS NOT NULL',
  backoff: 'q.paused = 0',
  scheduled: 'FALSE',
  ready: 'q.paused = 0',
};

const isRetriedSoon = `t.attempt > 0 AND t.scheduled_at <= NOW(3) + INTERVAL ${limits.previewReturnMs * 1_000} MICROSECOND`;

/**
 * Counts, by queue, the ENQUEUED tasks that match the selection now, plus the tasks that may match it soon. A task that
 * keeps failing cycles through running, backoff and ready, so it matches only part of the time. One statement counts
 * both the present and the possible matches, so a task that changes phase meanwhile is counted once.
 */
export const countWithReturning = (sql: Sql, selection: OperationSelection): Promise<SelectedOfQueue[]> => {
  const { action, phase } = selection;
  const matchesNow = [
    phase === undefined ? 'TRUE' : phaseConditions[phase],
    ...(action === 'retry-now'
      ? [hasFailed[0], '(t.thread_key IS NOT NULL OR t.scheduled_at > NOW(3))']
      : []),
  ].join(' AND ');
  const isRetrying = `(l.slot IS NOT NULL OR ${isRetriedSoon})`;
  const mayReturn = `${isRetrying} AND ${phase === undefined ? 'TRUE' : canReachPhase[phase]}`;
  const [select, parameters] = liveTasks(withQueues(selection), [[`(${matchesNow} OR ${mayReturn})`]]);
  return countSubjects(sql, {
    table: `/* scan: everything that the filter selects */ (${select}) t`,
    parameters,
    isExcluded: 'FALSE',
  });
};

const countSubjects = async (
  sql: Sql,
  { table, parameters, isExcluded }: Omit<ReturnType<typeof subjectsOf>, 'isSuperseded'>,
): Promise<SelectedOfQueue[]> => {
  const statement = `
    SELECT q.name, q.paused, c.count, c.excluded, c.without_thread FROM (
      SELECT f.queue_id, COUNT(*) AS count, SUM(f.excluded) AS excluded, SUM(f.is_free AND NOT f.excluded) AS without_thread
      FROM (SELECT t.queue_id, t.thread_key IS NULL AS is_free, ${isExcluded} AS excluded FROM ${table}) f
      GROUP BY f.queue_id) c
    LEFT JOIN queues q ON q.id = c.queue_id ORDER BY q.name`;
  return (await sql.rows<QueueRow>(statement, parameters)).map((row) => ({
    queue: row.name,
    isPaused: row.paused === 1,
    count: Number(row.count),
    excluded: Number(row.excluded ?? 0),
    withoutThread: Number(row.without_thread ?? 0),
  }));
};

/** Counts the threads that a selection touches. A thread that spans queues counts once. */
export const countThreadsTouched = (sql: Sql, selection: OperationSelection): Promise<number> => {
  const { table, parameters, isExcluded } = subjectsOf(selection);
  return readCount(
    sql,
    `SELECT COUNT(DISTINCT t.thread_key) AS count FROM ${table} WHERE NOT ${isExcluded}`,
    parameters,
  );
};

const sampleSize = 10;

/** Returns up to ten of the selected tasks or threads, for a preview. */
export const selectSample = async (
  sql: Sql,
  selection: OperationSelection,
): Promise<OperationPreview['sample']> => {
  const { table, parameters, isExcluded } = subjectsOf({ ...selection, rowsPerTable: sampleSize });
  const rows = await sql.rows<{ id: string | null; name: string | null; thread_id: Buffer | null }>(
    `SELECT NULLIF(c.id, ${noTaskId}) AS id, q.name, c.thread_id
     FROM (SELECT t.* FROM ${table} WHERE NOT ${isExcluded} LIMIT ${sampleSize}) c
     LEFT JOIN queues q ON q.id = c.queue_id ORDER BY c.id, c.thread_id`,
    parameters,
  );
  return rows.map((row) => ({ id: row.id, queue: row.name, threadId: textOrNull(row.thread_id) }));
};
