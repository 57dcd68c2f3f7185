/**
 * Reads that use or maintain a queue's bookmark: a position in the ready index from which reads start, to skip deleted
 * entries (see `bookmarks.ts`). Reads from a bookmark need a transaction, because they insert temporary rows that end
 * the scan (see `bookmarks/stoppers.ts`).
 */
import type { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import type { Bookmarks } from './bookmarks.js';
import {
  type Bookmark,
  findReady,
  firstPosition,
  indexStart,
  inMainLane,
  isAtBookmark,
  isDueSoon,
  lanesColumn,
  ofPriority,
  positionColumns,
  type PositionRow,
  priorities,
  type QueueWait,
  type ReadyStep,
  readWaits,
  stoppedAtEnds,
  waitOf,
  type WaitRow,
} from '../claim/ready-index.js';
import { typeCondition } from '../claim/ready-steps.js';
import { revisionColumn } from '../queues/queues.js';
import { selectEach } from '../sql/statements.js';
import { type Timed, timed } from './timed-reads.js';

const selectFirstDue = (index: string, isOfType = ''): string => `
  (SELECT ready_priority, ready_at FROM tasks t FORCE INDEX (${index}) ${ofPriority}
    AND t.ready_at >= ? AND t.ready_at <= NOW(3) ${isOfType} ORDER BY t.ready_at, t.id LIMIT 1)`;
const timedEntries = 10;
const selectWaitAtBookmark = `
  SELECT q.id AS queue_id, TIMESTAMPDIFF(MICROSECOND, NOW(3), (
    SELECT ready_at FROM tasks FORCE INDEX (tasks_ready)
    WHERE queue_id = ? AND ${inMainLane} AND ${isDueSoon} AND ${isAtBookmark}
    ORDER BY ${positionColumns} LIMIT 1)) / 1000 AS wait_ms, ${lanesColumn}, q.paused, ${revisionColumn}
  FROM queues q WHERE q.id = ?`;

/** No queue has this id, so its range lies at the end of the index, where no deleted entries follow. */
const lastQueueId = 2 ** 32 - 1;

export interface ReadTimes {
  readonly readMs: number;
  /** The time of the same read in a range without any entries. It grows only if the server is overloaded. */
  readonly controlMs: number;
}

/** Measures how long the database takes to read a queue's first ready tasks without a bookmark. */
export const timeReadFromStart = async (sql: Sql, queueId: number): Promise<ReadTimes> => {
  const timeOf = async (id: number): Promise<number> =>
    (await timed(sql, () => findReady(sql, { queueId: id, after: firstPosition, entries: timedEntries })))
      .tookMs;
  const [controlMs, readMs] = await Promise.all([timeOf(lastQueueId), timeOf(queueId)]);
  return { readMs, controlMs };
};

/** For each priority, the time of the first due task at or after a bookmark. Infinity if there is no such task. */
export const findFirstDue = async (
  sql: Sql,
  range: Pick<ReadyStep, 'queueId' | 'type'>,
  from: Bookmark,
): Promise<Timed<number[]>> => {
  const [isOfType, ...types] = range.type === undefined ? [] : typeCondition([range.type]);
  const select =
    isOfType === undefined
      ? selectFirstDue('tasks_ready')
      : selectFirstDue('tasks_by_type', `AND ${isOfType}`);
  const parameters = from.map((atMs, priority) => [range.queueId, priority, new Date(atMs), ...types]);
  const { result: rows, ...times } = await stoppedAtEnds(sql, range, () =>
    timed(sql, () => selectEach<Omit<PositionRow, 'id'>>(sql, select, parameters)),
  );
  const firstMs = new Map(rows.map((row) => [row.ready_priority, row.ready_at.getTime()]));
  return { result: priorities.map((priority) => firstMs.get(priority) ?? Infinity), ...times };
};

/**
 * Looks in the main lane of each queue for a task that is due within `aheadMs`. The read begins at the queue's
 * bookmark, if it has one. The result leaves out deleted queues.
 */
export const pollQueues = async (
  database: Database,
  bookmarks: Bookmarks,
  queueIds: readonly number[],
  aheadMs: number,
): Promise<Map<number, QueueWait>> => {
  if (queueIds.length === 0) return new Map();
  const others = queueIds.filter((id) => !bookmarks.byQueue.has(id));
  const marked = queueIds.filter((id) => bookmarks.byQueue.has(id));
  const startedAtMs = performance.now();
  const waits = await database.read((sql) => readWaits(sql, others, aheadMs));
  for (const id of others) bookmarks.noteUse(id, (performance.now() - startedAtMs) / others.length);
  if (marked.length === 0) return waits;
  const rows = await database.readInTransaction((sql) =>
    Promise.all(
      marked.map((id) => {
        const times = (bookmarks.of(id) ?? indexStart).map((atMs) => new Date(atMs));
        const values = [id, aheadMs * 1_000, ...times, id];
        return stoppedAtEnds(sql, { queueId: id }, () => sql.rows<WaitRow>(selectWaitAtBookmark, values));
      }),
    ),
  );
  return new Map([...waits, ...rows.flat().map((row) => [row.queue_id, waitOf(row)] as const)]);
};
