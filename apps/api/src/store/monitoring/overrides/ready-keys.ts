/**
 * Counts ready tasks by limit key, to find the key that has most of a backlog. `queues/key-backlogs.ts` would include
 * held and future tasks, and scans too much of the index to run every few seconds.
 *
 * A scrape reads several thousand rows of a queue with paused or limited keys. It may not learn the wait of a small
 * key that stands behind 5,000 tasks of other such keys.
 */
import type { Sql } from '../../../database/pipelined-session.js';
import { fromParked } from '../../claim/lanes.js';
import { fromFirstReady, inMainLane, isDue } from '../../claim/ready-index.js';
import { textOrNull } from '../../sql/column-values.js';
import { selectEach } from '../../sql/statements.js';
import { isSampled, sampleBound } from '../id-sample.js';

export interface ReadyKeys {
  /** Map from limit key to its number of ready tasks. Null stands for the tasks without a key. */
  readonly counts: ReadonlyMap<string | null, number>;
  /** Whether every ready task was counted. */
  readonly isWhole: boolean;
}

/** The queues share this many tasks of their main lanes, and as many parked tasks. */
export const mostTasks = 5_000;

const countMainLane = `(
  SELECT /* scan: the first ready tasks, up to a limit */ r.queue_id, r.limit_key, COUNT(*) AS tasks, COUNT(*) AS due
  FROM (SELECT queue_id, limit_key ${fromFirstReady}) r GROUP BY r.queue_id, r.limit_key)`;
const countParked = `(
  SELECT /* scan: index entries, up to a limit */ r.queue_id, r.lane AS limit_key, COUNT(*) AS tasks, SUM(r.ready_at <= NOW(3)) AS due
  FROM (SELECT queue_id, lane, ready_at ${fromParked} LIMIT ?) r GROUP BY r.queue_id, r.lane)`;
/** The database tests the sample inside the index only if it also needs a column of the row, such as `enqueued_at`. */
const countSample = `(
  SELECT /* scan: a sample of the ready tasks, up to a limit */ r.queue_id, r.limit_key, COUNT(*) AS tasks, COUNT(r.enqueued_at) AS due
  FROM (SELECT queue_id, limit_key, enqueued_at FROM tasks FORCE INDEX (tasks_ready)
    WHERE queue_id = ? AND (${inMainLane} OR lane > '') AND ${isDue} AND ${isSampled} LIMIT ?) r GROUP BY r.queue_id, r.limit_key)`;
/** A sample has at least one in this many tasks, which bounds the index entries that it passes. */
const longestStep = 250;

interface KeyRow {
  readonly queue_id: number;
  readonly limit_key: Buffer | null;
  readonly tasks: number | string;
  readonly due: number | string | null;
}

const tasksOf = (rows: readonly KeyRow[], id: number): number =>
  rows.reduce((sum, row) => sum + (row.queue_id === id ? Number(row.tasks) : 0), 0);

/** Returns a map from queue id to the limit keys of its ready tasks. `ready` is the number of those tasks. */
export const readReadyKeys = async (
  sql: Sql,
  queues: readonly { readonly id: number; readonly ready: number }[],
): Promise<Map<number, ReadyKeys>> => {
  const limit = Math.ceil(mostTasks / queues.length);
  const parameters = queues.map(({ id }) => [id, limit]);
  const [main, parked] = await Promise.all([
    selectEach<KeyRow>(sql, countMainLane, parameters),
    selectEach<KeyRow>(sql, countParked, parameters),
  ]);
  const isWhole = (id: number): boolean => tasksOf(main, id) < limit && tasksOf(parked, id) < limit;
  // Lanes are sorted by name, so the first parked tasks say nothing about the other keys. Such a queue gets an even
  // sample, which aims at half the limit so that it reaches the last lane.
  const needsSample = (id: number): boolean => !isWhole(id) && tasksOf(parked, id) > 0;
  const sampled = await selectEach<KeyRow>(
    sql,
    countSample,
    queues
      .filter(({ id }) => needsSample(id))
      .map(({ id, ready }) => [
        id,
        sampleBound(Math.min(longestStep, Math.ceil((2 * ready) / limit) || 1)),
        limit,
      ]),
  );
  return new Map(
    queues.map(({ id }) => {
      const counts = new Map<string | null, number>();
      for (const row of needsSample(id) ? sampled : [...main, ...parked]) {
        const key = textOrNull(row.limit_key);
        if (row.queue_id === id) counts.set(key, (counts.get(key) ?? 0) + Number(row.due));
      }
      return [id, { counts, isWhole: isWhole(id) }];
    }),
  );
};
