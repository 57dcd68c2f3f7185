/**
 * Counts ready tasks by limit key, to find the key that has most of a backlog. `queues/key-backlogs.ts` would include
 * held and future tasks, and scans too much of the index to run every few seconds.
 */
import type { Sql } from '../../../database/pipelined-session.js';
import { fromParked } from '../../claim/lanes.js';
import { fromFirstReady } from '../../claim/ready-index.js';
import { textOrNull } from '../../sql/column-values.js';
import { selectEach } from '../../sql/statements.js';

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

interface KeyRow {
  readonly queue_id: number;
  readonly limit_key: Buffer | null;
  readonly tasks: number | string;
  readonly due: number | string | null;
}

/** Returns a map from queue id to the limit keys of its ready tasks. */
export const readReadyKeys = async (
  sql: Sql,
  queueIds: readonly number[],
): Promise<Map<number, ReadyKeys>> => {
  const limit = Math.ceil(mostTasks / queueIds.length);
  const parameters = queueIds.map((id) => [id, limit]);
  const found = await Promise.all(
    [countMainLane, countParked].map((count) => selectEach<KeyRow>(sql, count, parameters)),
  );
  return new Map(
    queueIds.map((id) => {
      const parts = found.map((rows) => rows.filter((row) => row.queue_id === id));
      const counts = new Map<string | null, number>();
      for (const row of parts.flat()) {
        const key = textOrNull(row.limit_key);
        counts.set(key, (counts.get(key) ?? 0) + Number(row.due));
      }
      const isWhole = parts.every((rows) => rows.reduce((sum, { tasks }) => sum + Number(tasks), 0) < limit);
      return [id, { counts, isWhole }];
    }),
  );
};
