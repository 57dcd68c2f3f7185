/** Reads that cover many queues at once, to find those in which a waiting caller has nothing to get. */
import type { Sql } from '../database/pipelined-session.js';
import { selectEach } from './sql.js';
import { withStoppersBefore } from './stoppers.js';

/** A marker gets its time before its commit, so the last commit need not have the latest marker. */
const latestMarkers = 50;
const selectCommitsDigest = `
  SELECT SUM(CRC32(m.mark)) AS digest FROM (
    SELECT mark FROM transaction_marks FORCE INDEX (transaction_marks_by_age)
    WHERE made_at <= NOW(3) ORDER BY made_at DESC LIMIT ${latestMarkers}) m`;
const selectQueuesDigest = `
  SELECT /* scan: one row per queue */
    CONCAT_WS(' ', COUNT(*), SUM(id), SUM(version), SUM(IF(paused = 1, CRC32(id), 0))) AS digest FROM queues`;
const selectStates = 'SELECT /* scan: one row per queue */ id, version, paused FROM queues';
const countDueEntries = (ranges: number): string => `
  SELECT IF(e.ready_at <= NOW(3) + INTERVAL ? MICROSECOND, e.queue_id, 0) AS due_in, COUNT(*) AS entries FROM (
    SELECT queue_id, ready_at FROM tasks FORCE INDEX (tasks_ready)
    WHERE ${Array<string>(ranges).fill('queue_id BETWEEN ? AND ?').join(' OR ')} LIMIT ?) e
  GROUP BY due_in`;
const selectAnyLane = '(SELECT queue_id FROM lanes FORCE INDEX (PRIMARY) WHERE queue_id = ? LIMIT 1)';

const readDigest = async (sql: Sql, statement: string): Promise<string> =>
  String((await sql.rows<{ digest: string | number | null }>(statement))[0]?.digest);

/** A text that changes when any replica commits a transaction. */
export const readCommitsDigest = (sql: Sql): Promise<string> => readDigest(sql, selectCommitsDigest);

/** A text that changes when a queue is created, configured, paused, resumed or deleted. */
export const readQueuesDigest = (sql: Sql): Promise<string> => readDigest(sql, selectQueuesDigest);

export interface QueueStates {
  readonly digest: string;
  readonly byId: ReadonlyMap<number, { readonly version: number; readonly isPaused: boolean }>;
}

/** Needs a snapshot, so that the digest is that of the states. */
export const readQueueStates = async (sql: Sql): Promise<QueueStates> => {
  const [digest, rows] = await Promise.all([
    readQueuesDigest(sql),
    sql.rows<{ id: number; version: number; paused: number }>(selectStates),
  ]);
  return {
    digest,
    byId: new Map(rows.map(({ id, version, paused }) => [id, { version, isPaused: paused === 1 }])),
  };
};

/** Consecutive ids share a range, in which an empty queue costs nothing. */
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
  /** Stoppers need a transaction. */
  readonly hasStoppers: boolean;
}

/** The queues that have a task due within `aheadMs`, in any lane. Null if they have too many entries to read them all. */
export const scanForDue = async (sql: Sql, scan: Scan): Promise<Set<number> | null> => {
  const ranges = rangesOf(scan.queueIds);
  const read = () =>
    sql.rows<{ due_in: number | string; entries: number | string }>(countDueEntries(ranges.length), [
      scan.aheadMs * 1_000,
      ...ranges.flat(),
      scan.maxEntries,
    ]);
  const nextIds = ranges.map(([, last]) => last + 1);
  const rows = await (scan.hasStoppers ? withStoppersBefore(sql, nextIds, read) : read());
  if (rows.reduce((sum, row) => sum + Number(row.entries), 0) === scan.maxEntries) return null;
  return new Set(rows.map((row) => Number(row.due_in)).filter((id) => id !== 0));
};

/** Those of these queues that may have parked tasks. */
export const findQueuesWithLanes = async (sql: Sql, queueIds: readonly number[]): Promise<number[]> => {
  const rows = await selectEach<{ queue_id: number }>(
    sql,
    selectAnyLane,
    queueIds.map((id) => [id]),
  );
  return rows.map((row) => row.queue_id);
};
