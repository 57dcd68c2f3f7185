/** Queries that check many queues at once, to find the queues that have no task for their waiting callers. */
import { batchesWithin } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { inMainLane, isDueSoon, type QueueWait } from './ready-index.js';
import { revisionColumn } from '../queues/queues.js';
import { selectEach } from '../sql/statements.js';
import { withStoppersBefore } from '../bookmarks/stoppers.js';

const queuesDigest =
  "CONCAT_WS(' ', COUNT(*), SUM(id), SUM(version + overrides_version), SUM(IF(paused = 1, CRC32(id), 0)))";
const selectQueuesDigest = `SELECT /* scan: one row per queue */ ${queuesDigest} AS digest FROM queues`;
const selectStates = `SELECT /* scan: one row per queue */ q.id, ${revisionColumn}, q.paused, q.had_limits FROM queues q`;
const countDueEntries = (ranges: number): string => `
  SELECT IF(e.ready_at <= NOW(3) + INTERVAL ? MICROSECOND, e.queue_id, 0) AS due_in, COUNT(*) AS entries,
    TIMESTAMPDIFF(MICROSECOND, NOW(3), MIN(IF(e.lane = '', e.ready_at, NULL))) / 1000 AS wait_ms, NULL AS digest FROM (
    SELECT queue_id, lane, ready_at FROM tasks FORCE INDEX (tasks_ready)
    WHERE ${Array<string>(ranges).fill('queue_id BETWEEN ? AND ?').join(' OR ')} LIMIT ?) e
  GROUP BY due_in
  UNION ALL SELECT /* scan: one row per queue */ 0, 0, NULL, ${queuesDigest} FROM queues`;
/** Each queue adds a range for each priority, and the optimizer gives up on a range scan if there are too many. */
const queuesAtOnce = 50;
const dueEntriesAtOnce = 100;
const selectDueEntries = `
  SELECT queue_id FROM tasks FORCE INDEX (tasks_ready)
  WHERE queue_id IN (?) AND ${inMainLane} AND ${isDueSoon} ORDER BY queue_id LIMIT ${dueEntriesAtOnce}`;
const selectAnyLane = '(SELECT queue_id FROM lanes FORCE INDEX (PRIMARY) WHERE queue_id = ? LIMIT 1)';

/**
 * Returns a digest that changes when a queue is created, configured, paused, resumed or deleted, or when a queue's
 * overrides change.
 */
const readQueuesDigest = async (sql: Sql): Promise<string> =>
  String((await sql.rows<{ digest: string }>(selectQueuesDigest))[0]?.digest);

export interface QueueStates {
  readonly digest: string;
  readonly byId: ReadonlyMap<number, Omit<QueueWait, 'waitMs'>>;
}

/** Reads the state of every queue, and a digest of those states. Call this in a snapshot, so that the two agree. */
export const readQueueStates = async (sql: Sql): Promise<QueueStates> => {
  const [digest, rows] = await Promise.all([
    readQueuesDigest(sql),
    sql.rows<{ id: number; revision: number | string; paused: number; had_limits: number }>(selectStates),
  ]);
  return {
    digest,
    byId: new Map(
      rows.map((row) => [
        row.id,
        { revision: Number(row.revision), isPaused: row.paused === 1, mayHaveLanes: row.had_limits === 1 },
      ]),
    ),
  };
};

/** Merges consecutive queue ids into ranges. An empty queue within a range adds nothing to the read. */
const rangesOf = (ids: readonly number[]): [first: number, last: number][] => {
  const ranges: [number, number][] = [];
  for (const id of ids.toSorted((left, right) => left - right)) {
    const range = ranges.at(-1);
    if (range?.[1] === id - 1) range[1] = id;
    else ranges.push([id, id]);
  }
  return ranges;
};

interface Scan {
  readonly queueIds: readonly number[];
  readonly aheadMs: number;
  readonly maxEntries: number;
  /** Whether to insert temporary rows that end the index scans (see `bookmarks/stoppers.ts`). Needs a transaction. */
  readonly hasStoppers: boolean;
}

export interface Scanned {
  /**
   * Map from queue id to the time until a task in its main lane is due. A queue is included only if one of its tasks,
   * parked or not, is due within `aheadMs`. Null if the scan was cut off at `maxEntries`.
   */
  readonly waitsMs: Map<number, number> | null;
  /** The digest of all queues' settings and states, comparable with the digest in {@link QueueStates}. */
  readonly digest: string;
}

export const scanForDue = async (sql: Sql, scan: Scan): Promise<Scanned> => {
  if (scan.queueIds.length === 0) return { waitsMs: new Map(), digest: await readQueuesDigest(sql) };
  const ranges = rangesOf(scan.queueIds);
  const read = () =>
    sql.rows<{
      due_in: number | string;
      entries: number | string;
      wait_ms: number | string | null;
      digest: string | null;
    }>(countDueEntries(ranges.length), [scan.aheadMs * 1_000, ...ranges.flat(), scan.maxEntries]);
  const nextIds = ranges.map(([, last]) => last + 1);
  const rows = await (scan.hasStoppers ? withStoppersBefore(sql, nextIds, read) : read());
  const digest = String(rows.find((row) => row.digest !== null)?.digest);
  if (rows.reduce((sum, row) => sum + Number(row.entries), 0) === scan.maxEntries)
    return { waitsMs: null, digest };
  const due = rows.filter((row) => Number(row.due_in) !== 0);
  return {
    waitsMs: new Map(due.map((row) => [Number(row.due_in), Math.max(0, Number(row.wait_ms ?? Infinity))])),
    digest,
  };
};

/**
 * Finds the queues with a task in the main lane that is due within `aheadMs`, and reads no later task. A queue with many
 * due tasks can fill the read, so that the queues after it stay unread.
 */
export const findQueuesWithDue = async (
  sql: Sql,
  queueIds: readonly number[],
  aheadMs: number,
): Promise<{ readonly dueIds: number[]; readonly unreadIds: number[] }> => {
  const reads = Array.from(
    batchesWithin(queueIds, queuesAtOnce, () => 1),
    async (ids) => {
      const rows = await sql.rows<{ queue_id: number }>(selectDueEntries, [ids, aheadMs * 1_000]);
      const lastId = rows[dueEntriesAtOnce - 1]?.queue_id ?? Infinity;
      return { dueIds: rows.map((row) => row.queue_id), unreadIds: ids.filter((id) => id > lastId) };
    },
  );
  const found = await Promise.all(reads);
  return {
    dueIds: [...new Set(found.flatMap(({ dueIds }) => dueIds))],
    unreadIds: found.flatMap(({ unreadIds }) => unreadIds),
  };
};

/** The given queues that may have parked tasks (see `lanes.ts`). */
export const findQueuesWithLanes = async (sql: Sql, queueIds: readonly number[]): Promise<number[]> => {
  const rows = await selectEach<{ queue_id: number }>(
    sql,
    selectAnyLane,
    queueIds.map((id) => [id]),
  );
  return rows.map((row) => row.queue_id);
};
