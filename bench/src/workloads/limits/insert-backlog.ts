import type { Connection } from 'mysql2/promise';
import { readNumber } from '../../day/connection.js';

/** The SQL expression of each column of `tasks`. It can use `n`, which numbers the tasks. */
export type Columns = Readonly<Record<string, string | number>>;

const now = 'UTC_TIMESTAMP(3)';
const usualColumns: Columns = {
  type: "'report'",
  attempt: 0,
  max_attempts: 3,
  ready_at: now,
  scheduled_at: now,
  enqueued_at: now,
  payload: "'{}'",
  payload_bytes: 2,
};

/** Writes ready tasks into an empty queue, with their lanes and their count. That is much faster than enqueues. */
export const insertBacklog = async (
  connection: Connection,
  queue: string,
  count: number,
  given: Columns,
): Promise<void> => {
  const queueId = await readNumber(connection, 'SELECT id FROM queues WHERE name = ?', [queue]);
  const columns = { ...usualColumns, ...given, queue_id: queueId };
  const statements = [
    `SET SESSION transaction_isolation = 'READ-COMMITTED', cte_max_recursion_depth = ${count}, tmp_table_size = ${2 ** 28}`,
    'BEGIN',
    `INSERT INTO tasks (${Object.keys(columns).join(', ')})
     WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < ${count})
     SELECT ${Object.values(columns).join(', ')} FROM numbers`,
    `INSERT INTO lanes (queue_id, lane, ready_priority, ready_at, id)
     SELECT queue_id, lane, MIN(ready_priority), MIN(ready_at), MIN(id) FROM tasks
     WHERE queue_id = ${queueId} AND lane > '' GROUP BY queue_id, lane`,
    `INSERT INTO counters (queue_id, slot, live, in_progress, waiting, dead, completed)
     VALUES (${queueId}, 0, ${count}, 0, 0, 0, 0) ON DUPLICATE KEY UPDATE live = live + ${count}`,
    'COMMIT',
  ];
  for (const statement of statements) await connection.query(statement);
};
