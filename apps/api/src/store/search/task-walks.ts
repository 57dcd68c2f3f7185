/**
 * Strategies for scanning a task table during a search. Such a scan is called a walk: it goes from the highest id down,
 * in steps that each have a bounded cost (ADR 36).
 */
import { batchesWithin } from '@spool/contracts';
import { compareTaskIds } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { findFinishedByExpiry, hasFewNotCompleted } from '../tasks/expired-tasks.js';
import { type IdRanges, isInRanges } from './id-spans.js';
import { findTasksOfJoin, findTasksOfSmallJoin } from '../joins/join-tasks.js';
import { idValues, sortedIds } from '../sql/key-lists.js';
import { type Condition, valuesOf, whereOf } from '../sql/statements.js';
import {
  hasEndTimes,
  liveConditions,
  sourcesOf,
  type TaskSelection,
  type TaskSource,
} from './task-conditions.js';
import { findNewest, hasAtMost, indexOf, type IndexPart } from './task-indexes.js';
import { findRarelyTagged, findTagged } from '../tasks/task-tags.js';
import type { TaskTable } from '../tasks/task-views.js';
import { textCondition } from './text-conditions.js';

export interface Step {
  readonly index: string;
  /** The id ranges to read, highest first. Each range is a separate query. */
  readonly ranges: readonly (readonly Condition[])[];
  /** The lowest id that the step covers, or null if this is the last step. */
  readonly lowestId: string | null;
}

type Steps = AsyncGenerator<Step, void> | Generator<Step, void>;

export interface Walk {
  readonly source: TaskSource;
  readonly steps: Steps;
}

export interface WalkedSelection extends TaskSelection {
  readonly idRanges: IdRanges | undefined;
}

/** How many rows a step reads. A text search reads fewer, because each row costs more to check. */
const rowsPerStep = ({ texts = [] }: TaskSelection): number => {
  if (texts.some(({ field }) => field === 'payload')) return 500;
  return texts.length > 0 ? 2_000 : 5_000;
};
/**
 * How many rows the first step of a scan reads. The number is small, because a few rows are usually enough to fill a
 * page.
 */
const rowsOfFirstWindow = 500;
const idsPerStatement = 1_000;
/** If an index range has at most this many entries, the search sorts them without trying a table scan first. */
const fewEntries = 5_000;
const idsPerSort = 20_000;

/** Builds the conditions that restrict an id column to the search's time range, and to ids not yet visited. */
type Bounds = (column: string) => Condition[];

const boundsOf =
  ({ idRanges, belowId }: WalkedSelection): Bounds =>
  (column) => [
    ...isInRanges(column, idRanges),
    ...(belowId === null ? [] : [[`${column} < ?`, BigInt(belowId)] as const]),
  ];

const inBatches = (ids: readonly string[], size: number): string[][] => [
  ...batchesWithin(ids, size, () => 1),
];

function* throughIds(
  newestFirst: readonly string[],
  selection: TaskSelection,
  isLast: boolean,
): Generator<Step, void> {
  for (const ids of inBatches(newestFirst, rowsPerStep(selection)))
    yield {
      index: 'PRIMARY',
      ranges: inBatches(ids, idsPerStatement).map((some) => [['t.id IN (?)', idValues(some)]]),
      lowestId: isLast && ids.at(-1) === newestFirst.at(-1) ? null : (ids.at(-1) ?? null),
    };
}

/**
 * Yields search steps for the task ids that `find` returns, and calls `find` again for lower ids until none are left.
 * `find` must return the highest `limit` ids within the given bounds.
 */
async function* throughFound(
  selection: WalkedSelection,
  limit: number,
  find: (bounds: Bounds, limit: number) => Promise<readonly string[]>,
): AsyncGenerator<Step, void> {
  let { belowId } = selection;
  do {
    const ids = await find(boundsOf({ ...selection, belowId }), limit);
    belowId = ids[limit - 1] ?? null;
    yield* throughIds(ids, selection, belowId === null);
  } while (belowId !== null);
}

/** An index that is ordered by task id once `prefix` has fixed its leading columns. */
interface OrderedIndex {
  readonly table: TaskTable;
  readonly index: string;
  readonly prefix: readonly Condition[];
}

/** Walks an index in windows. A window is a number of rows, not a range of ids, since the ids can be far apart. */
async function* throughWindows(
  sql: Sql,
  { table, index, prefix }: OrderedIndex,
  selection: WalkedSelection,
  firstRows = rowsOfFirstWindow,
): AsyncGenerator<Step, void> {
  let { belowId } = selection;
  let rows = firstRows;
  do {
    const rest = [...prefix, ...boundsOf({ ...selection, belowId })('t.id')];
    const [end] = await sql.rows<{ id: string }>(
      `SELECT t.id FROM ${table} t FORCE INDEX (${index}) WHERE ${whereOf(rest)} ORDER BY t.id DESC LIMIT 1 OFFSET ?`,
      [...valuesOf(rest), rows - 1],
    );
    belowId = end?.id ?? null;
    const window: Condition = ['/* scan: a window of rows */ t.id >= ?', BigInt(belowId ?? 0)];
    yield { index, ranges: [[...rest, window]], lowestId: belowId };
    rows = rowsPerStep(selection);
  } while (belowId !== null);
}

const throughSorted = (sql: Sql, part: IndexPart, selection: WalkedSelection): Steps =>
  throughFound(selection, idsPerSort, (bounds, limit) => findNewest(sql, part, bounds('t.id + 0'), limit));

const windowsBeforeSort = 2;

/**
 * Scans a table from its newest rows, because those often fill the page. If two steps are not enough, switches to
 * `part`, the index range for the searched threads or queues. That means reading the whole range and sorting it by id,
 * so the table scan continues instead if the range is too large.
 */
async function* throughTable(
  sql: Sql,
  table: TaskTable,
  part: IndexPart | null,
  selection: WalkedSelection,
): AsyncGenerator<Step, void> {
  let windows = 0;
  for await (const step of throughWindows(sql, { table, index: 'PRIMARY', prefix: [] }, selection)) {
    yield step;
    windows += 1;
    if (windows !== windowsBeforeSort || part === null || step.lowestId === null) continue;
    if (!(await hasAtMost(sql, part, part.maxSorted))) continue;
    yield* throughSorted(sql, part, { ...selection, belowId: step.lowestId });
    return;
  }
}

/**
 * Finds running tasks through the `leases` table. In a backlog, the running tasks are the oldest ones, so a scan of
 * `tasks` from the newest down would reach them last.
 */
const throughLeases = (sql: Sql, selection: WalkedSelection): Steps => {
  const { queueIds, state, workerId, texts = [] } = selection;
  const conditions = liveConditions({ workerId });
  for (const text of texts)
    if (text.field === 'worker' && state === 'IN_PROGRESS')
      conditions.push(textCondition('tasks', text, state));
  if (queueIds !== null) conditions.push(['l.queue_id IN (?)', queueIds]);
  return throughFound(selection, fewEntries, async (bounds, limit) => {
    const all = [...conditions, ...bounds('l.task_id')];
    const select = `SELECT /* scan: one row for each task in progress */ l.task_id AS id FROM leases l
      WHERE ${whereOf(all)} ORDER BY l.task_id DESC LIMIT ?`;
    return idsOf(await sql.rows<{ id: string }>(select, [...valuesOf(all), limit]));
  });
};

const narrowestWay = async (sql: Sql, table: TaskTable, selection: WalkedSelection): Promise<Steps> => {
  const { queueIds, state, workerId, expired, tag, joinId } = selection;
  if (state === 'IN_PROGRESS' || workerId !== undefined) return throughLeases(sql, selection);
  const part = await indexOf(sql, table, selection);
  if (part !== null && (await hasAtMost(sql, part, fewEntries))) return throughSorted(sql, part, selection);
  if (
    expired === true &&
    table === 'finished_tasks' &&
    queueIds !== null &&
    (await hasFewNotCompleted(sql, queueIds))
  )
    return throughFound(selection, fewEntries, (bounds, limit) =>
      findFinishedByExpiry(sql, queueIds, { bounds: bounds('j.id'), limit }),
    );
  if (tag !== undefined)
    return throughFound(selection, idsPerStatement, (bounds, limit) =>
      findTagged(sql, tag, { bounds: bounds('task_id'), limit }),
    );
  // Use `join_tasks` only if it still has entries for this join. The entries can be deleted before the tasks are.
  if (joinId !== undefined && (await findTasksOfJoin(sql, joinId, { limit: 1 })).length > 0)
    return throughFound(selection, idsPerStatement, (bounds, limit) =>
      findTasksOfJoin(sql, joinId, { bounds: bounds('task_id'), limit }),
    );
  return throughTable(sql, table, part, selection);
};

/**
 * The maximum number of queues that a search scans separately. With more queues, so much of the table matches that the
 * search scans the primary key once instead.
 */
const maxWalkedQueues = 25;

/**
 * Plans a separate scan of `finished_tasks` for each selected queue. Returns null for other tables, for too many
 * queues, or if the search has another filter that can use an index.
 */
const throughQueues = (sql: Sql, table: TaskTable, selection: WalkedSelection): Steps[] | null => {
  const { queueIds, threadKeys, state = 'COMPLETED', expired, tag, joinId } = selection;
  if (table !== 'finished_tasks' || queueIds === null || queueIds.length > maxWalkedQueues) return null;
  if (state !== 'COMPLETED' || expired === true || (threadKeys ?? tag ?? joinId) !== undefined) return null;
  if (hasEndTimes(selection)) return null;
  const firstRows = Math.ceil(rowsOfFirstWindow / queueIds.length);
  return queueIds.map((id) =>
    throughWindows(
      sql,
      { table, index: 'finished_tasks_by_queue', prefix: [['t.queue_id = ?', id]] },
      selection,
      firstRows,
    ),
  );
};

/**
 * Plans a search as a list of walks (stepwise scans of a task table). Together they visit each selected task exactly
 * once.
 */
export const walksOf = async (sql: Sql, selection: WalkedSelection): Promise<Walk[]> => {
  const { queueIds, tag, joinId, belowId } = selection;
  if (queueIds?.length === 0) return [];
  const few = (await findRarelyTagged(sql, tag)) ?? (await findTasksOfSmallJoin(sql, joinId));
  if (few !== null) {
    const ids = sortedIds(
      few.filter((id) => belowId === null || compareTaskIds(id, belowId) < 0),
    ).toReversed();
    return sourcesOf(selection).map((source) => ({ source, steps: throughIds(ids, selection, true) }));
  }
  const walks: Walk[] = [];
  for (const source of sourcesOf(selection)) {
    const ways = throughQueues(sql, source.table, selection) ?? [
      await narrowestWay(sql, source.table, selection),
    ];
    walks.push(...ways.map((steps) => ({ source, steps })));
  }
  return walks;
};
