/** Finds the queues in which paused operations have work left. */
import type { Sql } from '../../database/pipelined-session.js';
import { outcomeNumber } from '../operations/operation-tasks.js';
import { type PausedOperation, readPausedOperations } from '../operations/paused-operations.js';
import { selectEach } from '../sql/statements.js';

export interface StoppedOperation extends PausedOperation {
  /**
   * Map from queue name to the number of pending tasks there. In a large operation, only the next tasks are counted.
   * Empty if the operation has a single queue, or if its pending threads belong to no queue.
   */
  readonly pendingByQueue: ReadonlyMap<string, number>;
}

/** The operations share this many pending tasks. */
const mostTasks = 5_000;

const countPending = `(
  SELECT /* scan: the next tasks of the operation, up to a limit */ p.operation_id, n.name, COUNT(*) AS tasks
  FROM (SELECT operation_id, queue_id FROM operation_tasks FORCE INDEX (operation_tasks_by_outcome)
    WHERE operation_id = ? AND outcome = ${outcomeNumber.pending} ORDER BY outcome, place LIMIT ?) p
  STRAIGHT_JOIN operation_queues n FORCE INDEX (PRIMARY) ON n.operation_id = p.operation_id AND n.queue_id = p.queue_id
  GROUP BY p.operation_id, n.name)`;

/** The paused operations that have work left, newest first. */
export const readStoppedOperations = async (sql: Sql): Promise<StoppedOperation[]> => {
  const paused = await readPausedOperations(sql);
  const spanning = paused.filter(({ queues }) => queues.length > 1);
  const rows = await selectEach<{ operation_id: string; name: string; tasks: number | string }>(
    sql,
    countPending,
    spanning.map(({ id }) => [BigInt(id), Math.ceil(mostTasks / spanning.length)]),
  );
  return paused.map((operation) => ({
    ...operation,
    pendingByQueue: new Map(
      rows.filter((row) => row.operation_id === operation.id).map(({ name, tasks }) => [name, Number(tasks)]),
    ),
  }));
};
