import type { DeadTaskQuery, SearchedText } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { isoTime } from '../../shared/time.js';
import { hasExpired } from '../tasks/expired-tasks.js';
import { findTasksOfSmallJoin } from '../joins/join-tasks.js';
import { type Condition, valuesOf, whereOf } from '../sql/statements.js';
import { type SearchOnly, sharedConditions, type TaskSelection } from '../search/task-conditions.js';
import { findRarelyTagged } from '../tasks/task-tags.js';
import { selectView, type TaskRecord, type TaskViewRow, toRecords } from '../tasks/task-views.js';
import { deadTextCondition } from '../search/text-conditions.js';

/**
 * The time budget for a search that no index narrows. When it runs out, the search returns a cursor to continue from.
 */
export const searchBudgetMs = 120;

const minuteMs = 60_000;

/**
 * Formats how far back a search has looked. The time is rounded down to the minute, because it comes from a task that
 * the caller may not be allowed to see.
 */
export const lookedBackTo = (
  reachedMs: number,
  { from = 0, to = Infinity }: Pick<DeadTaskQuery, 'from' | 'to'>,
): string => isoTime(Math.max(from, Math.min(to, Math.floor(reachedMs / minuteMs) * minuteMs)));

/** A request for a page of dead tasks: the filters, the cursor `before`, and the page size `rows`. */
export interface DeadTaskSelection
  extends
    Omit<DeadTaskQuery, 'queue' | 'queues' | 'threadId' | 'q' | 'limit' | 'cursor'>,
    Pick<TaskSelection, 'priority' | 'expired'>,
    SearchOnly {
  /** The text search terms, or undefined if there are none. */
  readonly texts?: readonly SearchedText[] | undefined;
  readonly queueIds: readonly number[] | null;
  readonly threadKeys: readonly string[] | null;
  /** If set, only tasks with these ids can match. */
  readonly ids?: readonly string[] | undefined;
  readonly joinId?: string | undefined;
  readonly holdsThread?: true | undefined;
  readonly before: DeadTaskPosition | null;
  readonly rows: number;
}

/** A cursor in the list of dead tasks, which is sorted by time of death and then by id, both descending. */
export interface DeadTaskPosition {
  readonly diedAtMs: number;
  readonly id: string;
}

/** Dead tasks found, newest death first. */
export interface FoundDeadTasks {
  readonly rows: readonly TaskRecord[];
  /** The last position searched before the time budget ran out. Null if the search finished in time. */
  readonly searchedUpTo: DeadTaskPosition | null;
}

/** The parts of a query on `dead_tasks t`: the index to force, the WHERE condition, and its parameters. */
export interface DeadTaskSearch {
  readonly index: string;
  readonly condition: string;
  readonly parameters: readonly unknown[];
}

/** Builds the query parts for a selection. Lists and operations both use this, so a filter matches the same tasks. */
export const deadTaskSearch = (selection: Omit<DeadTaskSelection, 'rows'>): DeadTaskSearch => {
  const conditions = conditionsOf(selection);
  return {
    index: indexOf(selection),
    condition: whereOf(conditions),
    parameters: valuesOf(conditions),
  };
};

/** Like {@link deadTaskSearch}, for a query that needs no order and so can read one index range per error group. */
export const unorderedSearch = (selection: Omit<DeadTaskSelection, 'rows'>): DeadTaskSearch => {
  const { ids, threadKeys, groups } = selection;
  const search = deadTaskSearch(selection);
  const isByGroups = groups !== undefined && ids === undefined && threadKeys === null;
  return isByGroups ? { ...search, index: 'dead_tasks_by_group' } : search;
};

const maxHoldingTasks = 5_000;
const selectHolding = `
  SELECT /* scan: the holds, up to a limit */ dead_task_id AS id FROM thread_holds FORCE INDEX (thread_holds_by_queue)
  WHERE dead_task_id IS NOT NULL LIMIT ?`;

/** Returns the dead tasks that hold their threads, or null if there are many. */
const findFewHolding = async (sql: Sql): Promise<string[] | null> => {
  const rows = await sql.rows<{ id: string }>(selectHolding, [maxHoldingTasks + 1]);
  return rows.length > maxHoldingTasks ? null : idsOf(rows);
};

type Narrowable = Pick<DeadTaskSelection, 'ids' | 'tag' | 'joinId' | 'holdsThread'>;

/** If the selection's tag, join or holds have few tasks, adds their ids, so that the query can use the primary key. */
export const narrowToIds = async <Selection extends Narrowable>(
  sql: Sql,
  selection: Selection,
): Promise<Selection> => ({
  ...selection,
  ids:
    selection.ids ??
    (await findRarelyTagged(sql, selection.tag)) ??
    (await findTasksOfSmallJoin(sql, selection.joinId)) ??
    (selection.holdsThread && (await findFewHolding(sql))) ??
    undefined,
});

/** Matches the tasks from the newest death back to the given position, inclusive. */
export const downTo = ({ diedAtMs, id }: DeadTaskPosition): Condition => {
  const at = new Date(diedAtMs);
  return ['t.died_at >= ? AND (t.died_at > ? OR t.id >= ?)', at, at, id];
};

/** An SQL condition that is true if the thread of task `t` is on hold because `t` died (R23). */
export const holdsItsThread =
  '((SELECT th.dead_task_id FROM thread_holds th WHERE th.thread_key = t.thread_key) <=> t.id)';

/**
 * An SQL condition that is true if a restart by filter leaves the dead task `t` out (D5). No task has passed a task that
 * holds its thread, so that task still runs before the one that supersedes it.
 */
export const isOutdated = `(t.superseded_by IS NOT NULL AND NOT ${holdsItsThread})`;

const conditionsOf = (selection: Omit<DeadTaskSelection, 'rows'>): Condition[] => {
  const { ids, errorType, expired, group, groups, from, to, before, texts = [] } = selection;
  const conditions = sharedConditions({ ...selection, texts, from: undefined, to: undefined });
  if (ids !== undefined) conditions.push(ids.length === 0 ? ['FALSE'] : ['t.id IN (?)', ids.map(BigInt)]);
  if (expired === true) conditions.push([hasExpired.dead_tasks]);
  if (selection.holdsThread === true) conditions.push([holdsItsThread]);
  if (errorType !== undefined) conditions.push(['t.error_type = ?', errorType]);
  if (group !== undefined) conditions.push(['t.error_group = ?', Buffer.from(group, 'hex')]);
  if (groups !== undefined)
    conditions.push(['t.error_group IN (?)', groups.map((one) => Buffer.from(one, 'hex'))]);
  if (from !== undefined) conditions.push(['t.died_at >= ?', new Date(from)]);
  if (to !== undefined) conditions.push(['t.died_at < ?', new Date(to)]);
  if (before !== null) {
    const at = new Date(before.diedAtMs);
    conditions.push(['t.died_at <= ? AND (t.died_at < ? OR t.id < ?)', at, at, before.id]);
  }
  return [...conditions, ...texts.map(deadTextCondition)];
};

/**
 * Chooses the index for listing the selected tasks. The index must be forced, or MariaDB would rescan a queue's DLQ
 * from the newest death for every page.
 */
const indexOf = ({ ids, threadKeys, group, queueIds }: Omit<DeadTaskSelection, 'rows'>): string => {
  if (ids !== undefined) return 'PRIMARY';
  if (threadKeys !== null) return 'dead_tasks_by_thread';
  if (group !== undefined) return 'dead_tasks_by_group';
  return queueIds?.length === 1 ? 'dead_tasks_by_queue' : 'dead_tasks_by_death';
};

/**
 * Lists dead tasks without their payloads, newest death first. If the index does not cover all filters, the search
 * stops when its time budget runs out, and returns the position that it reached.
 */
export const selectDeadTasks = async (sql: Sql, selection: DeadTaskSelection): Promise<FoundDeadTasks> => {
  if (selection.queueIds?.length === 0) return { rows: [], searchedUpTo: null };
  const narrowed = await narrowToIds(sql, selection);
  const { found, searchedUpTo } =
    narrowed.ids === undefined && needsRows(narrowed)
      ? await walk(sql, narrowed)
      : { found: await read(sql, narrowed, null), searchedUpTo: null };
  return { rows: await toRecords(sql, found), searchedUpTo };
};

/** Whether the index fails to cover some filter, so that the search may read many rows to find a few matches. */
const needsRows = (selection: DeadTaskSelection): boolean =>
  deadTaskSearch(selection).condition !== indexSearch(selection).condition;

const read = (
  sql: Sql,
  selection: DeadTaskSelection,
  end: DeadTaskPosition | null,
): Promise<TaskViewRow[]> => {
  const conditions = conditionsOf(selection);
  if (end !== null) conditions.push(downTo(end));
  const isRest = end === null && needsRows(selection);
  const statement = `${selectView('dead_tasks', indexOf(selection))}
    ${isRest ? '/* scan: the rest is less than a window */' : ''} WHERE ${whereOf(conditions)} ORDER BY t.died_at DESC, t.id DESC LIMIT ?`;
  return sql.rows<TaskViewRow>(statement, [...valuesOf(conditions), selection.rows]);
};

/** Like {@link deadTaskSearch}, but with only the filters that the index can evaluate without reading rows. */
export const indexSearch = (selection: Omit<DeadTaskSelection, 'rows'>): DeadTaskSearch => {
  const { threadKeys, group, queueIds, from, to, before } = selection;
  return deadTaskSearch({
    queueIds: indexOf(selection) === 'dead_tasks_by_queue' ? queueIds : null,
    threadKeys,
    group: threadKeys === null ? group : undefined,
    from,
    to,
    before,
  });
};

/** Returns the position at which the next `entries` index entries end, or null if fewer entries are left. */
export const endOfWindow = async (
  sql: Sql,
  selection: Omit<DeadTaskSelection, 'rows'>,
  entries: number,
): Promise<DeadTaskPosition | null> => {
  const { index, condition, parameters } = indexSearch(selection);
  const [row] = await sql.rows<{ id: string; died_at: Date }>(
    `SELECT t.id, t.died_at FROM dead_tasks t FORCE INDEX (${index}) WHERE ${condition}
     ORDER BY t.died_at DESC, t.id DESC LIMIT 1 OFFSET ?`,
    [...parameters, entries - 1],
  );
  return row === undefined ? null : { diedAtMs: row.died_at.getTime(), id: row.id };
};

/** How many index entries a search scans first. The number is small, because a few entries usually fill a page. */
const firstWindowEntries = 200;
const windowEntries = 5_000;

/** Walks the index, a window at a time, until enough rows are found or the time budget ends. */
const walk = async (
  sql: Sql,
  selection: DeadTaskSelection,
): Promise<{ found: TaskViewRow[]; searchedUpTo: DeadTaskPosition | null }> => {
  const found: TaskViewRow[] = [];
  const deadlineMs = performance.now() + searchBudgetMs;
  let { before } = selection;
  for (let entries = firstWindowEntries; ; entries = windowEntries) {
    const end = await endOfWindow(sql, { ...selection, before }, entries);
    found.push(...(await read(sql, { ...selection, before, rows: selection.rows - found.length }, end)));
    if (end === null || found.length >= selection.rows) return { found, searchedUpTo: null };
    if (performance.now() > deadlineMs) return { found, searchedUpTo: end };
    before = end;
  }
};

/**
 * Collects the ids of the selected tasks, and stops once it has more than `max`. Each query scans a limited number of
 * index entries, so that none holds a snapshot for long.
 */
export const findDeadIds = async (
  sql: Sql,
  given: Omit<DeadTaskSelection, 'rows'>,
  max: number,
): Promise<string[]> => {
  if (given.queueIds?.length === 0) return [];
  const ids: string[] = [];
  for (let rest = await narrowToIds(sql, given); ;) {
    const end: DeadTaskPosition | null =
      rest.ids === undefined ? await endOfWindow(sql, rest, windowEntries) : null;
    const conditions = [...conditionsOf(rest), ...(end === null ? [] : [downTo(end)])];
    const statement = `SELECT /* scan: a window of the index */ t.id FROM dead_tasks t FORCE INDEX (${indexOf(rest)})
      WHERE ${whereOf(conditions)}`;
    ids.push(...idsOf(await sql.rows<{ id: string }>(statement, valuesOf(conditions))));
    if (end === null || ids.length > max) return ids;
    rest = { ...rest, before: end };
  }
};
