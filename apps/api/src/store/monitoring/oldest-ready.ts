/**
 * Finds the ready task that has waited longest. A task has waited since its enqueue or its `ready_at`, whichever is
 * later. The index is ordered by `ready_at`, so its first task has waited longest, unless that task was enqueued with a
 * time in the past.
 */
import type { Sql } from '../../database/pipelined-session.js';
import { groupBy } from '../../shared/collections.js';
import { secondMs } from '../../shared/time.js';
import { fromParked } from '../claim/lanes.js';
import { fromMainLane, isDue, ofPriority, positionColumns } from '../claim/ready-index.js';
import { selectEach } from '../sql/statements.js';

/**
 * Read limits for an index range that is too large to scan: the tasks at each end, and at each sample point between.
 */
const most = { atEnd: 2_000, atSample: 100 } as const;
/** The ages of the sample points: from 16 seconds to 48 days, each twice the one before. */
const sampleAgesMs = Array.from({ length: 19 }, (_, step) => 16 * secondMs * 2 ** step);

const selectFirsts = `
  (SELECT queue_id, ready_priority, ready_at, enqueued_at, 0 AS is_parked ${fromMainLane} AND ${isDue}
    AND ready_priority >= ? ORDER BY ${positionColumns} LIMIT 1)
  UNION ALL (SELECT n.queue_id, n.ready_priority, n.ready_at, t.enqueued_at, 1
    FROM (SELECT queue_id, lane, ${positionColumns} FROM lanes FORCE INDEX (lanes_by_position)
      WHERE queue_id = ? AND ready_priority >= ? ORDER BY ${positionColumns} LIMIT 1) n
    LEFT JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = n.id AND t.lane = n.lane AND t.ready_at = n.ready_at)`;
/**
 * Counts the ready tasks in the subquery `tasks`, and finds when the longest wait among them began. Without the cast,
 * MySQL 8.0.21 returns that time as text.
 */
const longestWaitOf = (tasks: string): string => `
  (SELECT COUNT(*) AS tasks, CAST(MIN(GREATEST(ready_at, enqueued_at)) AS DATETIME(3)) AS since
    FROM (${tasks}) r WHERE ready_at <= NOW(3))`;
const selectInRange = (order: 'ASC' | 'DESC'): string =>
  longestWaitOf(`SELECT t.ready_at, t.enqueued_at FROM tasks t FORCE INDEX (tasks_ready) ${ofPriority}
    AND t.ready_at >= ? AND t.ready_at < ? ORDER BY t.ready_at ${order} LIMIT ?`);
/**
 * Finds the longest wait in three samples of parked tasks: each lane's first task, and both ends of the index range.
 */
const selectParked = [
  `SELECT t.ready_at, t.enqueued_at FROM (SELECT id FROM lanes FORCE INDEX (lanes_by_position)
    WHERE queue_id = ? ORDER BY ${positionColumns} LIMIT ${most.atEnd}) n
    STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = n.id WHERE t.lane <> ''`,
  `SELECT ready_at, enqueued_at ${fromParked} ORDER BY lane LIMIT ${most.atEnd}`,
  `SELECT ready_at, enqueued_at ${fromParked} ORDER BY lane DESC LIMIT ${most.atEnd}`,
]
  .map(longestWaitOf)
  .join(' UNION ALL ');

interface FirstRow {
  readonly queue_id: number;
  readonly ready_priority: number;
  readonly ready_at: Date;
  /** Null if a row of `lanes` points to a task that has since left the lane. */
  readonly enqueued_at: Date | null;
  readonly is_parked: number | string;
}

interface WaitRow {
  readonly tasks: number | string;
  readonly since: Date | null;
}

const isParked = (row: FirstRow): boolean => Number(row.is_parked) === 1;

const earliestMsOf = (rows: readonly WaitRow[]): number =>
  Math.min(...rows.map(({ since }) => since?.getTime() ?? Infinity));

/** For each queue and priority, reads the first ready task in the main lane and the first row of `lanes`. */
const readFirsts = async (sql: Sql, queueIds: readonly number[]): Promise<FirstRow[]> => {
  const firsts: FirstRow[] = [];
  let unread = queueIds.map((id) => ({ id, priority: 0 }));
  while (unread.length > 0) {
    const rows = await selectEach<FirstRow>(
      sql,
      selectFirsts,
      unread.map(({ id, priority }) => [id, priority, id, priority]),
    );
    unread = [...groupBy(rows, (row) => row.queue_id)].map(([id, ofQueue]) => {
      const priority = Math.min(...ofQueue.map((row) => row.ready_priority));
      firsts.push(...ofQueue.filter((row) => row.ready_priority === priority));
      return { id, priority: priority + 1 };
    });
  }
  return firsts;
};

/**
 * Returns when the longest wait began, among the tasks that became due between `first` and `beforeMs`. If there are
 * many such tasks, reads only both ends of that range and some samples in between.
 */
const searchBehind = async (sql: Sql, first: FirstRow, beforeMs: number): Promise<number> => {
  const firstMs = first.ready_at.getTime();
  const read = (order: 'ASC' | 'DESC', startsMs: readonly number[], limit: number): Promise<WaitRow[]> =>
    selectEach(
      sql,
      selectInRange(order),
      startsMs.map((ms) => [first.queue_id, first.ready_priority, new Date(ms), new Date(beforeMs), limit]),
    );
  const front = await read('ASC', [firstMs], most.atEnd);
  if (Number(front[0]?.tasks) < most.atEnd) return earliestMsOf(front);
  const samplesMs = sampleAgesMs.map((ageMs) => beforeMs - ageMs).filter((ms) => ms > firstMs);
  const rest = await Promise.all([
    read('DESC', [firstMs], most.atEnd),
    read('ASC', samplesMs, most.atSample),
  ]);
  return earliestMsOf([front, ...rest].flat());
};

const oldestOfQueue = async (sql: Sql, id: number, firsts: readonly FirstRow[]): Promise<number> => {
  const knownMs = Math.min(
    ...firsts.map((row) => Math.max(row.ready_at.getTime(), row.enqueued_at?.getTime() ?? Infinity)),
  );
  const hiding = firsts.filter((row) => row.ready_at.getTime() < knownMs);
  const searches = hiding.filter((row) => !isParked(row)).map((row) => searchBehind(sql, row, knownMs));
  if (hiding.some(isParked)) searches.push(sql.rows<WaitRow>(selectParked, [id, id, id]).then(earliestMsOf));
  return Math.min(knownMs, ...(await Promise.all(searches)));
};

/** Returns a map from queue id to the time when its longest-waiting ready task began to wait. */
export const readOldestReady = async (
  sql: Sql,
  queueIds: readonly number[],
): Promise<Map<number, number>> => {
  const byQueue = groupBy(await readFirsts(sql, queueIds), (row) => row.queue_id);
  const oldest = await Promise.all(
    [...byQueue].map(async ([id, firsts]) => [id, await oldestOfQueue(sql, id, firsts)] as const),
  );
  return new Map(oldest.filter(([, sinceMs]) => sinceMs < Infinity));
};
