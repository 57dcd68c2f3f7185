import { type SearchedText, taskId, type TaskQuery, type TaskState } from '@spool/contracts';
import { compareTaskIds } from '@spool/thread-engine';
import type { Sql } from '../database/pipelined-session.js';
import { idsOf } from '../shared/collections.js';
import { searchBudgetMs } from './dead-task-search.js';
import { findFinishedByExpiry, hasExpired } from './expired-tasks.js';
import { finishedState, type FinishedState } from './finished-tasks.js';
import { readLanesWithFuture } from './lanes.js';
import { listQueues } from './queues.js';
import { inMainLane, isDue } from './ready-index.js';
import { type Condition, sortedIds, valuesOf, whereOf } from './sql.js';
import { findRarelyTagged, findTagged, hasTag } from './task-tags.js';
import { selectView, type TaskRecord, type TaskTable, type TaskViewRow, toRecords } from './task-views.js';
import { findTasksOfSmallJoin, readLastTaskOfJoin } from './join-tasks.js';

/** A page of tasks: the filters, the id that the page ends below, the number of rows. */
export interface TaskSelection extends Omit<TaskQuery, 'state' | 'queue' | 'threadId' | 'limit' | 'cursor'> {
  readonly state?: TaskState | undefined;
  /** The queues to search; null for every queue. */
  readonly queueIds: readonly number[] | null;
  /** The keys of one thread id in each scope; null for any thread. */
  readonly threadKeys: readonly string[] | null;
  readonly texts?: readonly SearchedText[];
  /** The time after which a part of the search starts no further statement; {@link searchBudgetMs} by default. */
  readonly budgetMs?: number;
  readonly belowId: string | null;
  readonly rows: number;
}

/** Tasks found, newest first. */
export interface FoundTasks {
  readonly rows: readonly TaskRecord[];
  /** The lowest id searched, when the time budget ended before the search did; else null. */
  readonly searchedDownTo: string | null;
}

/** A table to search, with the conditions that the selection sets there. */
interface TaskSource {
  readonly table: TaskTable;
  readonly conditions: readonly Condition[];
}

/** The rows that a part of a search found, and the lowest id searched if the part ended early. */
interface SearchedRows {
  readonly found: readonly TaskViewRow[];
  readonly searchedDownTo: string | null;
}

/**
 * The ids of one statement: fewer where a row costs more. All tables draw ids from one sequence, so a window of ids is
 * at most as many rows in all tables together.
 */
const stepOf = ({ texts = [] }: TaskSelection): { idsPerWindow: bigint; idsPerChunk: number } => {
  if (texts.some(({ field }) => field === 'payload')) return { idsPerWindow: 500n, idsPerChunk: 500 };
  return { idsPerWindow: texts.length > 0 ? 2_000n : 5_000n, idsPerChunk: 1_000 };
};

/** A selection with more candidates than this in its index is found by walking the primary key instead. */
const maxCandidates = 5_000;

/**
 * Searches the tables of a selection. A selection that an index narrows to a few thousand candidates is read
 * through that index. Any other one walks the primary keys for a bounded time, so no combination of filters is slow.
 */
const searchParts = async (sql: Sql, selection: TaskSelection): Promise<SearchedRows[]> => {
  const { queueIds, belowId, rows } = selection;
  if (queueIds?.length === 0) return [];
  const parts: SearchedRows[] = [];
  const unindexed: TaskSource[] = [];
  const tagged =
    (await findRarelyTagged(sql, selection.tag)) ?? (await findTasksOfSmallJoin(sql, selection.joinId));
  for (const source of withExpiry(sourcesOf(selection), selection).map((one) => withTexts(one, selection))) {
    if (isDense(selection) && !hasTexts(selection)) {
      const below: Condition[] = belowId === null ? [] : [['t.id < ?', belowId]];
      parts.push({ found: await read(sql, source, below, rows), searchedDownTo: null });
      continue;
    }
    if (tagged === null && selectsLeased(selection)) {
      parts.push(await readLeased(sql, source, selection));
      continue;
    }
    const expired = tagged === null ? await readExpired(sql, source, selection) : null;
    if (expired !== null) {
      parts.push(expired);
      continue;
    }
    const candidates = tagged ?? (await findCandidates(sql, source.table, selection));
    if (candidates === null) unindexed.push(source);
    else parts.push(await readCandidates(sql, source, candidates, selection));
  }
  parts.push(await walk(sql, unindexed, selection));
  return parts;
};

/** The queues to search. The indexes of phases and of rare states begin with the queue, so a search for one names them. */
const queuesOf = async (
  sql: Sql,
  { queueIds, phase, state, expired }: TaskSelection,
): Promise<TaskSelection['queueIds']> => {
  const isRareState = expired === true || (isFinishedState(state) && !denseStates.has(state));
  if (queueIds !== null || (phase === undefined && !isRareState)) return queueIds;
  return (await listQueues(sql))
    .filter(({ isPaused }) => phase === undefined || isPaused === (phase === 'paused'))
    .map(({ id }) => id);
};

/** Finds tasks in every table, newest first. `states` selects several states in place of the selection's one. */
export const searchTasks = async (
  sql: Sql,
  selection: TaskSelection,
  states: readonly (TaskState | undefined)[] = [selection.state],
): Promise<FoundTasks> => {
  const { rows } = selection;
  const parts: SearchedRows[] = [];
  for (const state of states) {
    const queueIds = await queuesOf(sql, { ...selection, state });
    parts.push(...(await searchParts(sql, { ...selection, queueIds, state })));
  }
  const searchedDownTo = sortedIds(parts.flatMap((part) => part.searchedDownTo ?? [])).at(-1) ?? null;
  const newest = parts
    .flatMap(({ found }) => found)
    .filter(({ id }) => searchedDownTo === null || compareTaskIds(id, searchedDownTo) >= 0)
    .sort((left, right) => compareTaskIds(right.id, left.id))
    .slice(0, rows);
  return {
    rows: await toRecords(sql, newest),
    searchedDownTo: newest.length < rows ? searchedDownTo : null,
  };
};

const isFinishedState = (state: TaskState | undefined): state is FinishedState =>
  state !== undefined && state in finishedState;

export const phaseConditions: Readonly<Record<NonNullable<TaskQuery['phase']>, string>> = {
  paused: 'l.slot IS NULL AND q.paused = 1',
  waiting: 'l.slot IS NULL AND q.paused = 0 AND t.ready_at IS NULL',
  backoff: 'l.slot IS NULL AND q.paused = 0 AND t.ready_at > NOW(3) AND t.attempt > 0',
  scheduled: 'l.slot IS NULL AND q.paused = 0 AND t.ready_at > NOW(3) AND t.attempt = 0',
  ready: 'l.slot IS NULL AND q.paused = 0 AND t.ready_at <= NOW(3)',
};

/** The conditions on tasks `t` of every table. */
export const sharedConditions = ({
  queueIds,
  threadKeys,
  type,
  priority,
  limitKey,
  tag,
  joinId,
  from,
  to,
}: Omit<TaskSelection, 'belowId' | 'rows'>): Condition[] => {
  const conditions: Condition[] = [];
  if (queueIds !== null) conditions.push(['t.queue_id IN (?)', queueIds]);
  if (threadKeys !== null) conditions.push(['t.thread_key IN (?)', bytesOf(threadKeys)]);
  if (type !== undefined) conditions.push(['t.type = ?', Buffer.from(type, 'utf8')]);
  if (priority !== undefined) conditions.push(['t.priority = ?', priority]);
  if (limitKey !== undefined) conditions.push(['t.limit_key = ?', Buffer.from(limitKey, 'utf8')]);
  if (tag !== undefined) conditions.push(hasTag(tag));
  if (joinId !== undefined) conditions.push(['t.join_id = ?', BigInt(joinId)]);
  if (from !== undefined) conditions.push(['t.enqueued_at >= ?', new Date(from)]);
  if (to !== undefined) conditions.push(['t.enqueued_at < ?', new Date(to)]);
  return conditions;
};

const bytesOf = (keys: readonly string[]): Buffer[] => keys.map((key) => Buffer.from(key, 'hex'));

/** The further conditions on live tasks, their leases `l` and their queues `q`. */
export const liveConditions = ({
  state,
  phase,
  workerId,
}: Pick<TaskSelection, 'state' | 'phase' | 'workerId'>): Condition[] => {
  const conditions: Condition[] = [];
  if (state === 'ENQUEUED') conditions.push(['l.slot IS NULL']);
  if (state === 'IN_PROGRESS') conditions.push(['l.slot IS NOT NULL']);
  if (phase !== undefined) conditions.push([phaseConditions[phase]]);
  if (workerId !== undefined) conditions.push(['l.worker_id = ?', Buffer.from(workerId, 'utf8')]);
  return conditions;
};

/** The tables that can hold the selected tasks. */
const sourcesOf = (selection: TaskSelection): TaskSource[] => {
  const { state, phase, workerId } = selection;
  const shared = sharedConditions(selection);
  const sources: TaskSource[] = [];
  if (state === undefined || state === 'ENQUEUED' || state === 'IN_PROGRESS')
    sources.push({ table: 'tasks', conditions: [...shared, ...liveConditions(selection)] });
  // Only a live task has a phase or a worker.
  if (phase !== undefined || workerId !== undefined) return sources;
  if (state === undefined || state === 'DEAD') sources.push({ table: 'dead_tasks', conditions: shared });
  if (state === undefined) sources.push({ table: 'finished_tasks', conditions: shared });
  else if (isFinishedState(state))
    sources.push({
      table: 'finished_tasks',
      conditions: [...shared, ['t.state = ?', finishedState[state]]],
    });
  return sources;
};

const withExpiry = (sources: TaskSource[], { expired }: TaskSelection): TaskSource[] =>
  expired === undefined
    ? sources
    : sources.flatMap(({ table, conditions }): TaskSource | [] => {
        if (table === 'tasks') return expired ? [] : { table, conditions };
        return { table, conditions: [...conditions, [`${expired ? '' : 'NOT '}${hasExpired[table]}`]] };
      });

const hasTexts = ({ texts = [] }: TaskSelection): boolean => texts.length > 0;

const withTexts = ({ table, conditions }: TaskSource, { texts = [], state }: TaskSelection): TaskSource => ({
  table,
  conditions: [...conditions, ...texts.map((text) => textCondition(table, text, state))],
});

const denseStates = new Set<TaskSelection['state']>([undefined, 'ENQUEUED', 'COMPLETED', 'DEAD']);

/** Whether nearly every row fits, so that a read along the primary key fills a page at once. */
const isDense = ({
  state,
  queueIds,
  threadKeys,
  phase,
  type,
  priority,
  limitKey,
  tag,
  joinId,
  workerId,
  from,
  to,
  expired,
}: TaskSelection): boolean =>
  denseStates.has(state) &&
  queueIds === null &&
  threadKeys === null &&
  [phase, type, priority, limitKey, tag, joinId, workerId, from, to, expired].every(
    (filter) => filter === undefined,
  );

const read = (
  sql: Sql,
  { table, conditions }: TaskSource,
  range: readonly Condition[],
  rows: number,
): Promise<TaskViewRow[]> => {
  const all = [...range, ...conditions];
  return sql.rows<TaskViewRow>(`${selectView(table)} WHERE ${whereOf(all)} ORDER BY t.id DESC LIMIT ?`, [
    ...valuesOf(all),
    rows,
  ]);
};

/** The ranges of the ready index that hold a phase; the other conditions of the phase are checked row by row. */
const rangesOfPhase = async (sql: Sql, phase: NonNullable<TaskQuery['phase']>): Promise<string> => {
  switch (phase) {
    case 'paused':
      return 'TRUE';
    case 'waiting':
      return `${inMainLane} AND ready_at IS NULL`;
    case 'backoff':
    case 'scheduled':
      return `${await readLanesWithFuture(sql)} AND ready_at > NOW(3)`;
    case 'ready':
      return `(${inMainLane} AND ${isDue} OR lane > '')`;
  }
};

const threadIndexes = { tasks: 'tasks_line', dead_tasks: 'dead_tasks_by_thread', finished_tasks: null };
const queueIndexes = {
  tasks: 'tasks_ready',
  dead_tasks: 'dead_tasks_by_queue',
  finished_tasks: 'finished_tasks_by_end',
};

/** The narrowest index that finds the selected tasks of a table, with the ranges to read; null for none. */
const indexOf = async (
  sql: Sql,
  table: TaskTable,
  { queueIds, threadKeys, state, phase }: TaskSelection,
): Promise<{ readonly from: string; readonly ranges: readonly Condition[] } | null> => {
  const threadIndex = threadIndexes[table];
  if (threadKeys !== null && threadIndex !== null) {
    const ofThread: Condition = ['thread_key IN (?)', bytesOf(threadKeys)];
    return { from: `${table} FORCE INDEX (${threadIndex})`, ranges: [ofThread] };
  }
  if (queueIds === null) return null;
  const ranges: Condition[] = [['queue_id IN (?)', queueIds]];
  if (table === 'tasks' && phase !== undefined) ranges.push([await rangesOfPhase(sql, phase)]);
  if (table === 'finished_tasks' && isFinishedState(state)) ranges.push(['state = ?', finishedState[state]]);
  // With FORCE, MySQL estimates the ranges by averages, and scans the whole index where one queue has most rows.
  return { from: `${table} USE INDEX (${queueIndexes[table]})`, ranges };
};

/**
 * The ids in the ranges of an index; null without an index, or with too many ids. Any condition other than a range of
 * the index could make the server read without bound before the limit.
 */
const findCandidates = async (
  sql: Sql,
  table: TaskTable,
  selection: TaskSelection,
): Promise<readonly string[] | null> => {
  const index = await indexOf(sql, table, selection);
  if (index === null) return null;
  const { from, ranges } = index;
  const rows = await sql.rows<{ id: string }>(`SELECT id FROM ${from} WHERE ${whereOf(ranges)} LIMIT ?`, [
    ...valuesOf(ranges),
    maxCandidates + 1,
  ]);
  return rows.length > maxCandidates ? null : rows.map((row) => row.id);
};

/** Reads the newest candidates that meet the conditions, a chunk at a time. Texts are compared for a bounded time. */
const readCandidates = async (
  sql: Sql,
  source: TaskSource,
  ids: readonly string[],
  selection: TaskSelection,
): Promise<SearchedRows> => {
  const { belowId, rows, budgetMs = searchBudgetMs } = selection;
  const { idsPerChunk } = stepOf(selection);
  const deadlineMs = hasTexts(selection) ? performance.now() + budgetMs : Infinity;
  const eligible = belowId === null ? ids : ids.filter((id) => compareTaskIds(id, belowId) < 0);
  const newestFirst = sortedIds(eligible).toReversed();
  const found: TaskViewRow[] = [];
  for (let from = 0; from < newestFirst.length && found.length < rows; from += idsPerChunk) {
    const searchedDownTo = newestFirst[from - 1];
    if (searchedDownTo !== undefined && performance.now() > deadlineMs) return { found, searchedDownTo };
    const chunk: Condition = ['t.id IN (?)', newestFirst.slice(from, from + idsPerChunk)];
    found.push(...(await read(sql, source, [chunk], rows)));
  }
  return { found, searchedDownTo: null };
};

const selectsLeased = ({ state, workerId }: TaskSelection): boolean =>
  state === 'IN_PROGRESS' || workerId !== undefined;

/** Reads tasks in progress through their leases. They are the oldest of a backlog, so a walk would reach them last. */
const readLeased = async (sql: Sql, source: TaskSource, selection: TaskSelection): Promise<SearchedRows> => {
  const { queueIds, state, workerId, texts = [], belowId } = selection;
  const conditions = liveConditions({ workerId });
  for (const text of texts)
    if (text.field === 'worker' && state === 'IN_PROGRESS')
      conditions.push(textCondition('tasks', text, state));
  if (queueIds !== null) conditions.push(['l.queue_id IN (?)', queueIds]);
  if (belowId !== null) conditions.push(['l.task_id < ?', belowId]);
  const leases = await sql.rows<{ id: string }>(
    `SELECT /* scan: one row for each task in progress */ l.task_id AS id FROM leases l
     WHERE ${whereOf(conditions)} ORDER BY l.task_id DESC LIMIT ?`,
    [...valuesOf(conditions), maxCandidates],
  );
  const { found, searchedDownTo } = await readCandidates(sql, source, idsOf(leases), selection);
  return { found, searchedDownTo: searchedDownTo ?? leases[maxCandidates - 1]?.id ?? null };
};

/** Reads finished tasks that expired, which are few among the completed ones. Null where that does not apply. */
const readExpired = async (
  sql: Sql,
  source: TaskSource,
  selection: TaskSelection,
): Promise<SearchedRows | null> => {
  const { expired, queueIds, belowId } = selection;
  if (expired !== true || source.table !== 'finished_tasks' || queueIds === null) return null;
  const ids = await findFinishedByExpiry(sql, queueIds, { belowId, limit: maxCandidates });
  if (ids === null) return null;
  const { found, searchedDownTo } = await readCandidates(sql, source, ids, selection);
  return { found, searchedDownTo: searchedDownTo ?? ids[maxCandidates - 1] ?? null };
};

const highestId = async (
  sql: Sql,
  sources: readonly TaskSource[],
  belowId: string | null,
): Promise<bigint | null> => {
  let highest: bigint | null = null;
  for (const { table } of sources) {
    const [row] = await sql.rows<{ id: string }>(
      `SELECT id FROM ${table} ${belowId === null ? '' : 'WHERE id < ?'} ORDER BY id DESC LIMIT 1`,
      belowId === null ? [] : [belowId],
    );
    if (row !== undefined && (highest === null || BigInt(row.id) > highest)) highest = BigInt(row.id);
  }
  return highest;
};

/** The ids that one step of a walk reads, and the lowest of them; null when no ids are below. */
interface IdWindow {
  readonly range: Condition;
  readonly lowestId: string | null;
}

/** The next ids below `belowId`: those of the selected tag, else all of a range. Null when there are none. */
const nextWindow = async (
  sql: Sql,
  sources: readonly TaskSource[],
  selection: TaskSelection,
): Promise<IdWindow | null> => {
  const { tag, belowId } = selection;
  const { idsPerWindow, idsPerChunk } = stepOf(selection);
  if (sources.length === 0) return null;
  if (tag !== undefined) {
    const ids = await findTagged(sql, tag, { belowId, limit: idsPerChunk });
    return ids.length === 0 ? null : { range: ['t.id IN (?)', ids], lowestId: ids[idsPerChunk - 1] ?? null };
  }
  const top = await highestId(sql, sources, belowId);
  if (top === null) return null;
  const floor = top - idsPerWindow;
  return {
    range: ['/* scan: a window of ids */ t.id > ? AND t.id <= ?', String(floor), String(top)],
    lowestId: floor <= 0n ? null : String(floor + 1n),
  };
};

/** A walk for a large join begins at its last task, however many tasks have arrived since. */
const startOfWalk = async (sql: Sql, { belowId, joinId }: TaskSelection): Promise<string | null> => {
  if (belowId !== null || joinId === undefined) return belowId;
  const lastId = await readLastTaskOfJoin(sql, joinId);
  return lastId === null ? null : String(lastId + 1n);
};

/** Walks tables down their ids, a window at a time, until enough rows are found or the time budget ends. */
const walk = async (
  sql: Sql,
  sources: readonly TaskSource[],
  selection: TaskSelection,
): Promise<SearchedRows> => {
  const { rows, budgetMs = searchBudgetMs } = selection;
  const found: TaskViewRow[] = [];
  const deadlineMs = performance.now() + budgetMs;
  let belowId = await startOfWalk(sql, selection);
  for (;;) {
    const window = await nextWindow(sql, sources, { ...selection, belowId });
    if (window === null) return { found, searchedDownTo: null };
    for (const source of sources) found.push(...(await read(sql, source, [window.range], rows)));
    belowId = window.lowestId;
    if (belowId === null || found.length >= rows || performance.now() > deadlineMs)
      return { found, searchedDownTo: belowId };
  }
};

/** Compares a column with a searched text. */
type Comparison = (column: string) => Condition;

/** Ignores case; `*` matches any text. */
const matches = (pattern: string): Comparison => {
  const like = pattern.replaceAll(/[\\%_]/g, String.raw`\$&`).replaceAll('*', '%');
  return (column) => [`LOWER(CONVERT(${column} USING utf8mb4) COLLATE utf8mb4_bin) LIKE LOWER(?)`, like];
};

const equals =
  (text: string): Comparison =>
  (column) => [`${column} = ?`, Buffer.from(text, 'utf8')];

const anyOf = (conditions: readonly Condition[]): Condition => [
  `(${conditions.map(([text]) => text).join(' OR ')})`,
  ...valuesOf(conditions),
];

type RunField = 'worker' | 'error';

/** The columns about the last run of tasks `t` with leases `l`, and about their failed attempts `a`. */
const runColumns: Readonly<Record<TaskTable | 'failed_attempts', Record<RunField, readonly string[]>>> = {
  tasks: { worker: ['l.worker_id'], error: [] },
  dead_tasks: { worker: [], error: ['t.error_type', 't.error_message'] },
  finished_tasks: { worker: ['t.worker_id'], error: ['t.error_type', 't.error_message'] },
  failed_attempts: { worker: ['a.worker_id'], error: ['a.error_type', 'a.error_message'] },
};

/** Most tasks have never failed, and need no lookup of their attempts. */
const mayHaveFailed: Readonly<Record<TaskTable, string>> = {
  tasks: 't.attempt > 0',
  dead_tasks: 'TRUE',
  finished_tasks: `(t.attempt > 1 OR t.state <> ${finishedState.COMPLETED})`,
};

/** The subquery is scalar, because an optimizer may turn EXISTS into a read of all failed attempts. */
const inAnyRun = (table: TaskTable, fields: readonly RunField[], compare: Comparison): Condition => {
  const [failed, ...values] = anyOf(
    fields.flatMap((field) => runColumns.failed_attempts[field]).map(compare),
  );
  const inFailedAttempt = `(${mayHaveFailed[table]} AND (
    SELECT /* scan: every attempt of the task */ 1 FROM failed_attempts a FORCE INDEX (PRIMARY)
    WHERE a.task_id = t.id AND ${failed} LIMIT 1) IS NOT NULL)`;
  return anyOf([
    ...fields.flatMap((field) => runColumns[table][field]).map(compare),
    [inFailedAttempt, ...values],
  ]);
};

const nameColumns = { queue: 'q.name', type: 't.type', thread: 't.thread_id' };

const wordCondition = (table: TaskTable, word: string): Condition => {
  const contains = matches(`*${word}*`);
  const byId: Condition[] = taskId.safeParse(word).success ? [['t.id = ?', BigInt(word)]] : [];
  return anyOf([
    ...byId,
    ...Object.values(nameColumns).map(contains),
    contains('t.tags'),
    inAnyRun(table, ['worker', 'error'], contains),
  ]);
};

/**
 * The condition that a searched text sets on a view of tasks. It uses no index, so the statement must bound its rows.
 * Among tasks in progress, a worker matches only those that it holds now.
 */
const textCondition = (
  table: TaskTable,
  { field, text }: SearchedText,
  state: TaskState | undefined,
): Condition => {
  switch (field) {
    case 'word':
      return wordCondition(table, text);
    case 'queue':
    case 'type':
    case 'thread':
      return matches(text)(nameColumns[field]);
    case 'worker': {
      const compare = text.includes('*') ? matches(text) : equals(text);
      return state === 'IN_PROGRESS' ? compare('l.worker_id') : inAnyRun(table, ['worker'], compare);
    }
    case 'error':
      return inAnyRun(table, ['error'], matches(`*${text}*`));
    case 'payload':
      return ['LOCATE(?, CAST(t.payload AS BINARY)) > 0', Buffer.from(text, 'utf8')];
  }
};
