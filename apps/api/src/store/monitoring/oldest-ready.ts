/**
 * Finds the ready task that has waited longest. A task has waited since its enqueue or its `ready_at`, whichever is
 * later. Each priority of each lane is ordered by `ready_at`, so its first task has waited longest, unless that task
 * was enqueued with a time in the past.
 *
 * The first task of each priority of each limit key is a candidate. If more than 100 keys have ready tasks, only the
 * keys that may have waited longest are read, up to about 2,000.
 */
import type { Sql } from '../../database/pipelined-session.js';
import { secondMs } from '../../shared/time.js';
import { fromParked } from '../claim/lanes.js';
import { fromMainLane, isDue, positionColumns } from '../claim/ready-index.js';
import { selectEach } from '../sql/statements.js';
import { type ParkedTask, readLaneFronts, waitStartMsOf } from './parked-tasks.js';

/**
 * Read limits for an index range that is too large to scan: the tasks at each end, and at each sample point between.
 */
const most = { atEnd: 2_000, atSample: 100 } as const;
/** In how many lanes of a queue to search behind a task with a time in the past. */
const searchedLanes = 3;
/** The ages of the sample points: from 16 seconds to 48 days, each twice the one before. */
const sampleAgesMs = Array.from({ length: 19 }, (_, step) => 16 * secondMs * 2 ** step);

const selectFirst = `
  (SELECT queue_id, ready_priority, ready_at, enqueued_at ${fromMainLane} AND ${isDue}
    AND ready_priority >= ? ORDER BY ${positionColumns} LIMIT 1)`;
/**
 * Counts the ready tasks in the subquery `tasks`, and finds when the longest wait among them began. Without the cast,
 * MySQL 8.0.21 returns that time as text.
 */
const longestWaitOf = (tasks: string): string => `
  (SELECT COUNT(*) AS tasks, CAST(MIN(GREATEST(ready_at, enqueued_at)) AS DATETIME(3)) AS since
    FROM (${tasks}) r WHERE ready_at <= NOW(3))`;
const selectInRange = (order: 'ASC' | 'DESC'): string =>
  longestWaitOf(`SELECT t.ready_at, t.enqueued_at FROM tasks t FORCE INDEX (tasks_ready)
    WHERE t.queue_id = ? AND t.lane = ? AND t.ready_priority = ? AND t.ready_at >= ? AND t.ready_at < ? ORDER BY t.ready_at ${order} LIMIT ?`);
/** Finds the longest wait at both ends of the index range of parked tasks. */
const selectParked = [
  `SELECT ready_at, enqueued_at ${fromParked} ORDER BY lane LIMIT ${most.atEnd}`,
  `SELECT ready_at, enqueued_at ${fromParked} ORDER BY lane DESC LIMIT ${most.atEnd}`,
]
  .map(longestWaitOf)
  .join(' UNION ALL ');

interface FirstRow {
  readonly queue_id: number;
  readonly ready_priority: number;
  readonly ready_at: Date;
  readonly enqueued_at: Date;
}

/** The first ready task of one priority in one lane. The `limitKey` of the main lane is empty. */
type First = Pick<ParkedTask, 'queueId' | 'limitKey' | 'priority' | 'readyAtMs' | 'enqueuedAtMs'>;

interface WaitRow {
  readonly tasks: number | string;
  readonly since: Date | null;
}

const earliestMsOf = (rows: readonly WaitRow[]): number =>
  Math.min(...rows.map(({ since }) => since?.getTime() ?? Infinity));

/** For each queue and priority, reads the first ready task in the main lane. */
const readFirsts = async (sql: Sql, queueIds: readonly number[]): Promise<First[]> => {
  const firsts: FirstRow[] = [];
  let unread = queueIds.map((id) => [id, 0]);
  while (unread.length > 0) {
    const rows = await selectEach<FirstRow>(sql, selectFirst, unread);
    firsts.push(...rows);
    unread = rows.map((row) => [row.queue_id, row.ready_priority + 1]);
  }
  return firsts.map((row) => ({
    queueId: row.queue_id,
    limitKey: '',
    priority: row.ready_priority,
    readyAtMs: row.ready_at.getTime(),
    enqueuedAtMs: row.enqueued_at.getTime(),
  }));
};

/**
 * Returns when the longest wait began, among the tasks that became due between `first` and `beforeMs`. If there are
 * many such tasks, reads only both ends of that range and some samples in between.
 */
const searchBehind = async (sql: Sql, first: First, beforeMs: number): Promise<number> => {
  const firstMs = first.readyAtMs;
  const range = [first.queueId, Buffer.from(first.limitKey, 'utf8'), first.priority];
  const read = (order: 'ASC' | 'DESC', startsMs: readonly number[], limit: number): Promise<WaitRow[]> =>
    selectEach(
      sql,
      selectInRange(order),
      startsMs.map((ms) => [...range, new Date(ms), new Date(beforeMs), limit]),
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

const oldestOfQueue = async (sql: Sql, id: number, firsts: readonly First[]): Promise<number> => {
  const knownMs = firsts.reduce((earliest, first) => Math.min(earliest, waitStartMsOf(first)), Infinity);
  const hiding = firsts
    .filter(({ readyAtMs }) => readyAtMs < knownMs)
    .sort((left, right) => left.readyAtMs - right.readyAtMs);
  const parked = hiding.filter(({ limitKey }) => limitKey !== '');
  const searches = [
    ...hiding.filter(({ limitKey }) => limitKey === ''),
    ...parked.slice(0, searchedLanes),
  ].map((first) => searchBehind(sql, first, knownMs));
  if (parked.length > searchedLanes)
    searches.push(sql.rows<WaitRow>(selectParked, [id, id]).then(earliestMsOf));
  return Math.min(knownMs, ...(await Promise.all(searches)));
};

/** Returns a map from queue id to the time when its longest-waiting ready task began to wait. */
export const readOldestReady = async (
  sql: Sql,
  queueIds: readonly number[],
): Promise<Map<number, number>> => {
  // Tasks move from the main lane into the other lanes, so reading in this order misses none.
  const found = [await readFirsts(sql, queueIds), await readLaneFronts(sql, queueIds)];
  const byQueue = Map.groupBy(found.flat(), ({ queueId }) => queueId);
  const oldest = await Promise.all(
    [...byQueue].map(async ([id, firsts]) => [id, await oldestOfQueue(sql, id, firsts)] as const),
  );
  return new Map(oldest.filter(([, sinceMs]) => sinceMs < Infinity));
};
