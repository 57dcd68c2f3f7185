/**
 * Reads the first tasks of the lanes of limit keys, without a lock. The row of a lane is only a lower bound: a claim
 * does not write it, so it can be far behind the lane's first task (see `claim/lanes.ts`). The rows therefore only
 * choose the lanes, and the tasks come from the ready index.
 */
import { batchesWithin } from '@spool/contracts';
import { comparePositions, type ReadyPosition } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { indexBy } from '../../shared/collections.js';
import {
  everyPriority,
  isDue,
  positionColumns,
  positionOf,
  type PositionRow,
  priorities,
} from '../claim/ready-index.js';
import { rowTable } from '../sql/key-lists.js';
import { selectEach } from '../sql/statements.js';

/** A ready task in the lane of its limit key. */
export interface ParkedTask extends ReadyPosition {
  readonly queueId: number;
  readonly limitKey: string;
  readonly priority: number;
  readonly readyAtMs: number;
  readonly enqueuedAtMs: number;
  readonly threadKey: string | null;
}

/** A queue can have a lane for each task, so every read has a limit. */
export const mostLanes = {
  /** The lanes of a first read. A queue with fewer lanes is read whole. */
  inPage: 100,
  /** The further lanes whose rows say that they may have an older task. All queues share them. */
  further: 2_000,
  /** The lanes of which a sample has more than the first tasks. */
  sampledDeeply: 20,
  inStatement: 1_000,
} as const;

const selectLanes = (condition: string): string => `
  (SELECT queue_id, lane, ready_priority, ready_at FROM lanes FORCE INDEX (lanes_by_position)
    WHERE queue_id = ? ${condition} ORDER BY ${positionColumns} LIMIT ?)`;
const selectFirstLanes = selectLanes('');
const selectLanesOfPriority = selectLanes('AND ready_priority = ?');
const selectLongestOpen = `
  (SELECT queue_id, lane, ready_priority, ready_at FROM lanes FORCE INDEX (lanes_in_ring)
    WHERE queue_id = ? AND wait_rate = '' AND wait_until_ms = 0 AND ready_priority = ? ORDER BY place, lane LIMIT ?)`;

const taskColumns = 't.queue_id, t.lane, t.ready_priority, t.ready_at, t.id, t.enqueued_at, t.thread_key';
const laneTable = rowTable({ queue: 'BIGINT', hex: 'VARCHAR(510) CHARACTER SET ascii', priority: 'BIGINT' });
/** ORDER BY names the lane too, or MySQL would sort all of its tasks. */
const lookUp = (column: string, condition: string, order: 'ASC' | 'DESC'): string => `(
  SELECT m.${column} FROM tasks m FORCE INDEX (tasks_ready)
  WHERE m.queue_id = j.queue AND m.lane = UNHEX(j.hex) ${condition}
  ORDER BY m.queue_id ${order}, m.lane ${order}, m.ready_priority ${order}, m.ready_at ${order}, m.id ${order} LIMIT 1)`;
/** `LIMIT 1000000` keeps the database from inlining `e`, which would repeat the lookups. */
const frontsOf = (condition: string, lastPriority: string): string => `
  SELECT ${taskColumns}, e.last_priority, t.ready_at <= NOW(3) AS is_due FROM (
    SELECT ${lookUp('id', condition, 'ASC')} AS id, ${lastPriority} AS last_priority FROM ${laneTable} j LIMIT 1000000) e
  STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = e.id WHERE t.lane <> '' AND t.ready_at IS NOT NULL`;
const selectFronts = frontsOf('', lookUp('ready_priority', '', 'DESC'));
const selectFrontsOfPriority = frontsOf('AND m.ready_priority = j.priority', 'j.priority');

const selectParked = `(SELECT ${taskColumns} FROM tasks t FORCE INDEX (tasks_ready)
  WHERE t.queue_id = ? AND t.lane > '' AND t.ready_at IS NOT NULL LIMIT ?)`;
const selectOfLane = `(SELECT ${taskColumns} FROM tasks t FORCE INDEX (tasks_ready)
  WHERE t.queue_id = ? AND t.lane = ? AND ${everyPriority} AND ${isDue} ORDER BY ${positionColumns} LIMIT ?)`;

interface LaneRow {
  readonly queue_id: number;
  readonly lane: Buffer;
  readonly ready_priority: number;
  readonly ready_at: Date;
}

type TaskRow = LaneRow & PositionRow & { readonly enqueued_at: Date; readonly thread_key: Buffer | null };
type FrontRow = TaskRow & { readonly last_priority: number | string; readonly is_due: number | string };

const taskOf = (row: TaskRow): ParkedTask => ({
  queueId: row.queue_id,
  limitKey: row.lane.toString('utf8'),
  priority: row.ready_priority,
  readyAtMs: row.ready_at.getTime(),
  enqueuedAtMs: row.enqueued_at.getTime(),
  threadKey: row.thread_key?.toString('hex') ?? null,
  ...positionOf(row),
});

const nameOf = (row: LaneRow): string => `${row.queue_id} ${row.lane.toString('hex')}`;

const lookUpAll = async (sql: Sql, select: string, lanes: readonly LaneRow[]): Promise<FrontRow[]> => {
  const given = lanes.map((row) => ({
    queue: row.queue_id,
    hex: row.lane.toString('hex'),
    priority: row.ready_priority,
  }));
  const reads = Array.from(
    batchesWithin(given, mostLanes.inStatement, () => 1),
    (some) => sql.rows<FrontRow>(select, [JSON.stringify(some)]),
  );
  return (await Promise.all(reads)).flat();
};

/** Reads the first task of each priority in each lane. Most lanes have one priority, and need no second statement. */
const readFronts = async (sql: Sql, lanes: readonly LaneRow[]): Promise<ParkedTask[]> => {
  const firsts = await lookUpAll(sql, selectFronts, lanes);
  const lessUrgent = firsts.flatMap((row) =>
    priorities
      .filter((priority) => priority > row.ready_priority && priority <= Number(row.last_priority))
      .map((priority) => ({ ...row, ready_priority: priority })),
  );
  return [...firsts, ...(await lookUpAll(sql, selectFrontsOfPriority, lessUrgent))]
    .filter((row) => Number(row.is_due) === 1)
    .map(taskOf);
};

/** When a task began to wait. A task can be enqueued with a time in the past. */
export const waitStartMsOf = (task: Pick<ParkedTask, 'readyAtMs' | 'enqueuedAtMs'>): number =>
  Math.max(task.readyAtMs, task.enqueuedAtMs);

/**
 * Reads the first task of each priority in the lanes of these queues, except in the lanes of the keys `skipped`. Of a
 * queue with many lanes, it reads those that may have the oldest task. A queue without lanes costs one look at an index.
 */
export const readLaneFronts = async (
  sql: Sql,
  queueIds: readonly number[],
  skipped: ReadonlySet<string> = new Set(),
): Promise<ParkedTask[]> => {
  const seen = new Set<string>();
  const readUnseen = (lanes: readonly LaneRow[]): Promise<ParkedTask[]> => {
    const unseen = [...indexBy(lanes, nameOf)].filter(
      ([name, { lane }]) => !seen.has(name) && !skipped.has(lane.toString('utf8')),
    );
    for (const [name] of unseen) seen.add(name);
    return readFronts(
      sql,
      unseen.map(([, lane]) => lane),
    );
  };
  const page = mostLanes.inPage + skipped.size;
  const lastOfFullPages = (lanes: readonly LaneRow[], pageOf: (row: LaneRow) => string): LaneRow[] =>
    [...Map.groupBy(lanes, pageOf).values()].flatMap((rows) => rows[page - 1] ?? []);

  const first = await selectEach<LaneRow>(
    sql,
    selectFirstLanes,
    queueIds.map((id) => [id, page]),
  );
  // Urgent tasks must not hide those that starve. Such a task has a lane of its priority, or it keeps the lane of
  // more urgent tasks open.
  const pages = lastOfFullPages(first, (row) => `${row.queue_id}`).flatMap((row) =>
    priorities.map((priority) => [row.queue_id, priority, page]),
  );
  const [byPriority, longestOpen] = await Promise.all([
    selectEach<LaneRow>(sql, selectLanesOfPriority, pages),
    selectEach<LaneRow>(sql, selectLongestOpen, pages),
  ]);
  const fronts = await readUnseen([...first, ...byPriority, ...longestOpen]);
  const byQueue = Map.groupBy(fronts, ({ queueId }) => queueId);
  const open = lastOfFullPages(byPriority, (row) => `${row.queue_id} ${row.ready_priority}`).filter((row) =>
    (byQueue.get(row.queue_id) ?? []).every((task) => row.ready_at.getTime() < waitStartMsOf(task)),
  );
  const further = await selectEach<LaneRow>(
    sql,
    selectLanesOfPriority,
    open.map((row) => [row.queue_id, row.ready_priority, page + Math.ceil(mostLanes.further / open.length)]),
  );
  return [...fronts, ...(await readUnseen(further))];
};

export interface ParkedSample {
  /** In the order of their positions. */
  readonly tasks: readonly ParkedTask[];
  /** The queues that have more parked tasks than the sample. */
  readonly cutQueueIds: ReadonlySet<number>;
}

/**
 * Reads the parked tasks of each queue, if it has fewer than `count`. Of a larger queue it reads the fronts of the
 * lanes, and about `count` tasks from the lanes that have waited longest, so that one backlog cannot fill the sample.
 */
export const sampleParked = async (
  sql: Sql,
  queueIds: readonly number[],
  count: number,
): Promise<ParkedSample> => {
  const byName = await selectEach<TaskRow>(
    sql,
    selectParked,
    queueIds.map((id) => [id, count]),
  );
  const full = [...Map.groupBy(byName, (row) => row.queue_id)].filter(([, rows]) => rows.length === count);
  const cutQueueIds = new Set(full.map(([id]) => id));
  const fronts = (await readLaneFronts(sql, [...cutQueueIds])).sort(
    (left, right) => waitStartMsOf(left) - waitStartMsOf(right),
  );
  const deeper = await selectEach<TaskRow>(
    sql,
    selectOfLane,
    [...Map.groupBy(fronts, ({ queueId }) => queueId)].flatMap(([id, ofQueue]) => {
      const keys = [...new Set(ofQueue.map(({ limitKey }) => limitKey))].slice(
        0,
        Math.min(mostLanes.sampledDeeply, Math.floor(count / 2)),
      );
      return keys.map((key) => [id, Buffer.from(key, 'utf8'), Math.ceil(count / keys.length)]);
    }),
  );
  const read = [...byName.filter((row) => !cutQueueIds.has(row.queue_id)), ...deeper].map(taskOf);
  const firsts = [...Map.groupBy(fronts, ({ queueId }) => queueId).values()].flatMap((some) =>
    some.slice(0, count),
  );
  const tasks = [...indexBy([...firsts, ...read], ({ id }) => id).values()].sort(comparePositions);
  return { tasks, cutQueueIds };
};
