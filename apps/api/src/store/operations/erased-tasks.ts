/** Finds the tasks that an erasure selects: live, dead and finished ones, and those of which only events are left (R32). */
import { batchesWithin, type DeadLetterRecord } from '@spool/contracts';
import { compareTaskIds } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { finishedOfThreads } from '../search/finished-by-thread.js';
import { isPinnedTask } from '../tasks/finished-tasks.js';
import { readFollowUpIdsOfAll } from '../tasks/follow-up-ids.js';
import { type IdRanges, isInRanges, isNarrow } from '../search/id-spans.js';
import { hexOrNull } from '../sql/column-values.js';
import { idValues } from '../sql/key-lists.js';
import { type Condition, type Prepared, valuesOf, whereOf } from '../sql/statements.js';
import { sharedConditions, type TaskSelection } from '../search/task-conditions.js';
import { leaseKeyOfTask } from '../leases/leases.js';
import { type TaskTable, taskTables } from '../tasks/task-views.js';
import { eventKinds, eventSteps } from '../threads/task-events.js';

/** Selects tasks in any state, using the same filters as the task list. */
export interface ErasureSelection extends Omit<TaskSelection, 'belowId' | 'rows'> {
  readonly ids?: readonly string[] | undefined;
  readonly idRanges?: IdRanges | undefined;
  /**
   * The maximum number of rows to read from each task table, when only a sample is needed. A LIMIT on the union of the
   * tables is not enough, because the database builds the whole union first.
   */
  readonly rowsPerTable?: number;
  /**
   * The ids of tasks that are linked to a matching task, as its restart, its forwarded copy or its original. These
   * tasks are selected even if they do not match the filter.
   */
  readonly linkedIds?: readonly string[] | undefined;
}

/**
 * An erasure deletes tasks in this order. A waiting task is deleted before whatever blocks it, so it cannot start
 * during the erasure.
 */
const stage = { enqueued: 0, pinned: 1, running: 2, dead: 3, finished: 4, gone: 5 } as const;

const isRunning = `(SELECT l.task_id FROM leases l FORCE INDEX (PRIMARY) WHERE l.slot = ${leaseKeyOfTask('t')}) = t.id`;

const sources = [
  {
    table: 'tasks',
    stageOfTask: `IF(${isRunning}, ${stage.running}, IF(${isPinnedTask}, ${stage.pinned}, ${stage.enqueued}))`,
    successor: 'NULL',
    byQueue: 'tasks_ready',
    byThread: 'tasks_line',
  },
  {
    table: 'dead_tasks',
    stageOfTask: stage.dead,
    successor: 'NULL',
    byQueue: 'dead_tasks_by_queue',
    byThread: 'dead_tasks_by_thread',
  },
  {
    table: 'finished_tasks',
    stageOfTask: stage.finished,
    successor: 't.successor_id',
    byQueue: 'finished_tasks_by_queue',
    byThread: null,
  },
  {
    table: 'task_events',
    stageOfTask: stage.gone,
    successor: `COALESCE(IF(t.kind = ${eventKinds.forwarded}, t.successor_id, NULL), (
      SELECT r.successor_id FROM task_events r FORCE INDEX (PRIMARY) WHERE r.id = t.id AND r.step = ${eventSteps.restarted}))`,
    byQueue: 'task_events_by_age',
    byThread: 'task_events_by_thread',
  },
] as const;
type Source = (typeof sources)[number];
const [, , finishedSource, goneSource] = sources;

/** A column of the task tables that an event lacks. */
const ofTask = ({ table }: Source, column: string, otherwise = 'NULL'): string =>
  table === 'task_events' ? otherwise : `t.${column}`;

const isIn = (table: TaskTable): string =>
  `(SELECT 1 FROM ${table} o FORCE INDEX (PRIMARY) WHERE o.id = t.id) IS NOT NULL`;

/** The first event of a task stands for the task once no task table has it. */
const standsForTask = ({ table }: Source): Condition[] =>
  table === 'task_events'
    ? [[`t.step = ${eventSteps.left} AND NOT (${taskTables.map(isIn).join(' OR ')})`]]
    : [];

const joinQueue = 'STRAIGHT_JOIN queues q FORCE INDEX (PRIMARY) ON q.id = t.queue_id';
const fromIndex = ({ table }: Source, index = 'PRIMARY'): Prepared => [
  `${table} t FORCE INDEX (${index}) ${joinQueue}`,
  [],
];

const hasId = (ids: readonly string[]): Condition =>
  ids.length === 0 ? ['FALSE'] : ['t.id IN (?)', idValues(ids)];

/**
 * Builds the condition that a task was enqueued between `from` and `to`. A join's final task also matches if the join
 * was created in that range, even if the task itself was enqueued later.
 */
const isInTime = ({ from, to }: ErasureSelection): Condition[] => {
  const bounds = [
    ...(from === undefined ? [] : [{ test: '>= ?', ms: from }]),
    ...(to === undefined ? [] : [{ test: '< ?', ms: to }]),
  ];
  if (bounds.length === 0) return [];
  const within = (time: string): string => bounds.map(({ test }) => `${time} ${test}`).join(' AND ');
  return [
    [
      `(${within('t.enqueued_at')} OR ${within(`JSON_EXTRACT(t.ended_join, '$.createdAtMs') + 0`)})`,
      ...bounds.map(({ ms }) => new Date(ms)),
      ...bounds.map(({ ms }) => ms),
    ],
  ];
};

const conditionsOf = (source: Source, selection: ErasureSelection): Condition[] => {
  const { tag } = selection;
  const hasOwnTags = source.table === 'task_events' && tag !== undefined;
  return [
    ...sharedConditions({ ...selection, from: undefined, to: undefined, tag: hasOwnTags ? undefined : tag }),
    ...(hasOwnTags ? [['JSON_CONTAINS(t.tags, ?)', JSON.stringify(tag)] as const] : []),
    ...isInTime(selection),
    ...standsForTask(source),
  ];
};

/** Chooses the most selective index for a table. Returns the FROM clause, followed by the conditions on `t`. */
const searchOf = (source: Source, selection: ErasureSelection): readonly [from: Prepared, ...Condition[]] => {
  const { table, byQueue, byThread } = source;
  const { ids, tag, threadKeys, queueIds, idRanges } = selection;
  const conditions = conditionsOf(source, selection);
  if (ids !== undefined) return [fromIndex(source), hasId(ids), ...conditions];
  if (threadKeys !== null) {
    if (byThread !== null) return [fromIndex(source, byThread), ...conditions];
    const [finished, keys] = finishedOfThreads(threadKeys);
    return [[`${finished} ${joinQueue}`, keys], ...conditionsOf(source, { ...selection, threadKeys: null })];
  }
  if (tag !== undefined && table !== 'task_events')
    return [
      [
        `task_tags g FORCE INDEX (PRIMARY) STRAIGHT_JOIN ${table} t FORCE INDEX (PRIMARY) ON t.id = g.task_id ${joinQueue}`,
        [],
      ],
      ['g.tag = ?', Buffer.from(tag, 'utf8')],
      ...conditionsOf(source, { ...selection, tag: undefined }),
    ];
  const isByQueue = queueIds !== null && (table === 'finished_tasks' || !isNarrow(idRanges));
  return [fromIndex(source, isByQueue ? byQueue : 'PRIMARY'), ...isInRanges('t.id', idRanges), ...conditions];
};

/**
 * Combines the selects into one statement. They then share a snapshot, so a task that moves between tables is found
 * exactly once.
 */
const unionOf = (selects: readonly Prepared[]): Prepared => [
  selects.map(([select]) => select).join(' UNION ALL '),
  selects.flatMap(([, parameters]) => parameters),
];

const selectFrom = (
  columns: string,
  [from, values]: Prepared,
  ...conditions: readonly Condition[]
): Prepared => [
  `SELECT ${columns} FROM ${from} WHERE ${whereOf(conditions)}`,
  [...values, ...valuesOf(conditions)],
];

/**
 * Builds the SELECTs for one task table: one for the tasks that match the filter, and one for `linkedIds` if there are
 * any. No task appears in both.
 */
const selectsOf = (
  source: Source,
  { linkedIds = [], ...selection }: ErasureSelection,
  columns: string,
  ...further: readonly Condition[]
): Prepared[] => {
  const search = searchOf(source, selection);
  if (linkedIds.length === 0) return [selectFrom(columns, ...search, ...further)];
  // The `+ 0` stops the planner from using the primary key for NOT IN. It would scan every range between the linked
  // ids, which amounts to the whole table.
  return [
    selectFrom(columns, ...search, ['t.id + 0 NOT IN (?)', idValues(linkedIds)], ...further),
    selectFrom(columns, fromIndex(source), hasId(linkedIds), ...standsForTask(source), ...further),
  ];
};

/**
 * Builds the query for all tasks to erase. Each row includes the task's `join_id`, and its `stage`, which determines
 * the order of deletion.
 */
export const selectErased = ({ rowsPerTable, ...selection }: ErasureSelection): Prepared =>
  unionOf(
    sources.flatMap((source) => {
      const columns = `t.id, t.queue_id, t.thread_key, ${ofTask(source, 'thread_id')} AS thread_id,
        ${ofTask(source, 'scheduled_at', 't.at')} AS scheduled_at, t.enqueued_at AS since,
        NULL AS error_group, t.join_id, ${source.stageOfTask} AS stage`;
      return selectsOf(source, selection, columns).map(([select, values]): Prepared =>
        rowsPerTable === undefined ? [select, values] : [`(${select} LIMIT ?)`, [...values, rowsPerTable]],
      );
    }),
  );

/** Builds separate queries for the ids of the tasks to erase, so that a count can stop once it reaches its limit. */
export const selectErasedIds = (selection: ErasureSelection): Prepared[] =>
  sources.flatMap((source) => selectsOf(source, selection, 't.id'));

/** Finds up to `limit` matching tasks of which only events are left. */
export const findGoneTasks = async (
  sql: Sql,
  selection: ErasureSelection,
  limit: number,
): Promise<string[]> => {
  if (selection.queueIds?.length === 0) return [];
  const columns = '/* scan: events have no index by tag */ t.id';
  const [select, parameters] = selectFrom(columns, ...searchOf(goneSource, selection));
  return idsOf(await sql.rows<{ id: string }>(`${select} LIMIT ?`, [...parameters, limit]));
};

/** Finds up to `limit` matching tasks that are linked to another task by a restart or by forwarding. */
export const findTasksWithLinks = async (
  sql: Sql,
  selection: ErasureSelection,
  limit: number,
): Promise<string[]> => {
  if (selection.queueIds?.length === 0) return [];
  const [select, parameters] = unionOf(
    sources.map((source) =>
      selectFrom('/* scan: everything that the filter selects */ t.id', ...searchOf(source, selection), [
        `(t.restarted_from IS NOT NULL OR ${ofTask(source, 'dead_letter')} IS NOT NULL OR ${source.successor} IS NOT NULL)`,
      ]),
    ),
  );
  return idsOf(await sql.rows<{ id: string }>(`${select} LIMIT ?`, [...parameters, limit]));
};

/** A task in any state. */
export interface LinkedTask {
  readonly id: string;
  readonly table: Source['table'];
  readonly queue: string;
  readonly queueId: number;
  readonly threadKey: string | null;
  /**
   * The ids of the tasks that this task was restarted or forwarded from, and the id of its own restart or forwarded
   * copy. Those tasks may no longer exist.
   */
  readonly linkedIds: readonly string[];
}

interface LinkedRow {
  id: string;
  source: Source['table'];
  name: string;
  queue_id: number;
  thread_key: Buffer | null;
  restarted_from: string | null;
  dead_letter: string | null;
  successor_id: string | null;
}

/** Reads tasks in any state by id, without locking them. Unknown ids are left out. */
export const readLinkedTasks = async (sql: Sql, ids: readonly string[]): Promise<LinkedTask[]> => {
  if (ids.length === 0) return [];
  const selects = sources.map((source) =>
    selectFrom(
      `t.id, '${source.table}' AS source, q.name, t.queue_id, t.thread_key, t.restarted_from, ${ofTask(source, 'dead_letter')} AS dead_letter, ${source.successor} AS successor_id`,
      fromIndex(source),
      hasId(ids),
      ...standsForTask(source),
    ),
  );
  return (await sql.rows<LinkedRow>(...unionOf(selects))).map((row) => {
    const originId =
      row.dead_letter === null ? null : (JSON.parse(row.dead_letter) as DeadLetterRecord).taskId;
    return {
      id: row.id,
      table: row.source,
      queue: row.name,
      queueId: row.queue_id,
      threadKey: hexOrNull(row.thread_key),
      linkedIds: [row.restarted_from, originId, row.successor_id].filter((id) => id !== null),
    };
  });
};

/** Counts of the selected tasks in one join. `joinId` is null for the tasks without a join. */
export interface ErasedOfJoin {
  readonly joinId: string | null;
  readonly live: number;
  readonly inDlq: number;
  /** The number of threads that are on hold because one of these tasks died. */
  readonly holds: number;
}

export const countErasedByJoin = async (sql: Sql, selection: ErasureSelection): Promise<ErasedOfJoin[]> => {
  if (selection.queueIds?.length === 0) return [];
  const [select, parameters] = selectErased(selection);
  const rows = await sql.rows<{ join_id: string | null } & Record<'live' | 'in_dlq' | 'holds', string>>(
    `SELECT /* scan: everything that the filter selects */ e.join_id, SUM(e.stage < ${stage.dead}) AS live,
       SUM(e.stage = ${stage.dead}) AS in_dlq, COUNT(o.dead_task_id) AS holds
     FROM (${select}) e LEFT JOIN thread_holds o FORCE INDEX (PRIMARY) ON o.thread_key = e.thread_key AND o.dead_task_id = e.id
     GROUP BY e.join_id ORDER BY e.join_id`,
    parameters,
  );
  return rows.map((row) => ({
    joinId: row.join_id,
    live: Number(row.live),
    inDlq: Number(row.in_dlq),
    holds: Number(row.holds),
  }));
};

const originsAtOnce = 10;

const selectIds = async (sql: Sql, selection: ErasureSelection): Promise<string[]> => {
  const [select, parameters] = selectErased(selection);
  return idsOf(await sql.rows<{ id: string }>(select, parameters));
};

/**
 * Finds the follow-ups that an erasure would leave behind: their parent task is selected, but they are not. Checks up
 * to `limit` parents, and returns only follow-ups in `coveredQueueIds`.
 */
export const findRemainingFollowUps = async (
  sql: Sql,
  selection: ErasureSelection,
  coveredQueueIds: readonly number[] | null,
  limit: number,
): Promise<string[]> => {
  if (selection.queueIds?.length === 0) return [];
  const columns = '/* scan: everything that the filter selects */ t.id';
  const [select, parameters] = unionOf(
    selectsOf(finishedSource, selection, columns, ['t.follow_up_ids IS NOT NULL']),
  );
  const origins = await sql.rows<{ id: string }>(`${select} LIMIT ?`, [...parameters, limit]);
  const linked = new Set(selection.linkedIds);
  const named = selection.ids && new Set(selection.ids);
  const remaining = new Set<string>();
  for (const originIds of batchesWithin(idsOf(origins), originsAtOnce, () => 1)) {
    const followUpIds = [...(await readFollowUpIdsOfAll(sql, originIds)).values()].flat();
    const ids = followUpIds.filter((id) => named?.has(id) ?? true);
    const selected = new Set(await selectIds(sql, { ...selection, ids, linkedIds: [] }));
    const others = followUpIds.filter((id) => !selected.has(id) && !linked.has(id));
    for (const { id, queueId } of await readLinkedTasks(sql, others))
      if (coveredQueueIds?.includes(queueId) ?? true) remaining.add(id);
  }
  return [...remaining].sort(compareTaskIds);
};
