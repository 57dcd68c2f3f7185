/** The ways through a table of tasks, from the highest id down and in steps of a bounded cost (ADR 36). */
import { compareTaskIds } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { batchesWithin, idsOf } from '../../shared/collections.js';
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
  /** Each range takes one statement. The highest comes first. */
  readonly ranges: readonly (readonly Condition[])[];
  /** The lowest id that the step covers; null if the walk ends with it. */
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

/** The rows that a step reads. A search for text reads fewer, because each row costs more. */
const rowsPerStep = ({ texts = [] }: TaskSelection): number => {
  if (texts.some(({ field }) => field === 'payload')) return 500;
  return texts.length > 0 ? 2_000 : 5_000;
};
/** Most pages fill from the first step. */
const rowsOfFirstWindow = 500;
const idsPerStatement = 1_000;
/** An index with up to this many entries is sorted at once. */
const fewEntries = 5_000;
const idsPerSort = 20_000;

/** The conditions on an id column that keep a walk within its time range, and below the ids that it has covered. */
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

/** Walks the ids that `find` returns, which are the highest within the bounds. */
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

/** An index that has the tasks in the order of their ids, after an optional prefix. */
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
 * Reads the newest rows of the table first, because they often fill the page. Only then does it consider a sort, which
 * reads every entry of a large thread or queue.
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

/** Tasks in progress are the oldest of a backlog, so a walk of their table would reach them last. */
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
  // The tasks of a join can outlive their entries in `join_tasks`.
  if (joinId !== undefined && (await findTasksOfJoin(sql, joinId, { limit: 1 })).length > 0)
    return throughFound(selection, idsPerStatement, (bounds, limit) =>
      findTasksOfJoin(sql, joinId, { bounds: bounds('task_id'), limit }),
    );
  return throughTable(sql, table, part, selection);
};

/** With more queues than this, enough of the table matches for a walk along its primary key. */
const maxWalkedQueues = 25;

/** One walk per queue, if only their queues narrow down the finished tasks. Otherwise null. */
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

/** Walks that together pass each selected task once. */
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
