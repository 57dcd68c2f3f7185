import { setTimeout as pause } from 'node:timers/promises';
import type { Connection } from 'mysql2/promise';
import { stallTimeoutMs } from '../workloads/workload.js';
import { readNumber } from './connection.js';
import { keptForMs, nightlyQueue, queueIdOf } from './shape.js';

const pollMs = 25;
/** The queues before the nightly one, whose tasks end in the order of their ids. */
const lastQueueId = queueIdOf(nightlyQueue) - 1;

/** One statement, because the job must find all queues changed in the same run. */
const setRetention = (connection: Connection, completedMs: number) =>
  connection.query(
    `UPDATE queues SET configuration = JSON_SET(configuration, '$.retention.completedMs', ?), version = version + 1
     WHERE id <= ?`,
    [completedMs, lastQueueId],
  );

const readCompleted = (connection: Connection): Promise<number> =>
  readNumber(connection, 'SELECT SUM(completed) FROM counters WHERE queue_id <= ?', [lastQueueId]);

const untilAtMost = async (connection: Connection, target: number): Promise<void> => {
  for (let last = { count: Infinity, atMs: 0 }; ; await pause(pollMs)) {
    const count = await readCompleted(connection);
    if (count <= target) return;
    if (count < last.count) last = { count, atMs: performance.now() };
    if (performance.now() - last.atMs > stallTimeoutMs)
      throw new Error(`Retention has left ${count - target} tasks.`);
  }
};

/**
 * Has retention delete the day's oldest `count` completed tasks, and starts the work with the first deletion.
 * `elapsedMs` lasts until both have ended.
 */
export const besideRetention = async <Result>(
  connection: Connection,
  count: number,
  work: () => Promise<Result>,
) => {
  const before = await readCompleted(connection);
  const ageMs = await readNumber(
    connection,
    `SELECT TIMESTAMPDIFF(MICROSECOND, finished_at, UTC_TIMESTAMP(3)) DIV 1000 FROM finished_tasks FORCE INDEX (PRIMARY)
     WHERE state = 1 AND queue_id <= ? ORDER BY id LIMIT ?, 1`,
    [lastQueueId, count],
  );
  await setRetention(connection, ageMs);
  await untilAtMost(connection, before - 1);
  const startedAtMs = performance.now();
  const [result] = await Promise.all([work(), untilAtMost(connection, before - count)]);
  const elapsedMs = performance.now() - startedAtMs;
  await setRetention(connection, keptForMs);
  return { result, elapsedMs };
};
