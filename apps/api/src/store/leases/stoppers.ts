/**
 * InnoDB checks the end of a range only at entries that are not deleted. A read that reaches the end of its range
 * therefore goes on through all deleted entries behind it, such as those of the next queue. A stopper is a row that ends
 * the read. It exists only inside a savepoint: no other session sees it, and the rollback leaves no deleted entry.
 */
import { randomInt } from 'node:crypto';
import type { Sql } from '../../database/pipelined-session.js';
import type { Prepared } from '../sql/statements.js';

/** The place of a stopper in the ready index: behind the due tasks of a lane and a priority. */
export interface ReadyEnd {
  readonly lane: string;
  readonly priority: number;
}

const soon = 'NOW(3) + INTERVAL 1 MINUTE';
const insertIntoReady = (count: number, readyAt: string): string => `
  INSERT INTO tasks (id, queue_id, lane, ready_priority, ready_at, attempt, max_attempts, scheduled_at, enqueued_at,
    payload, payload_bytes)
  VALUES ${Array<string>(count).fill(`(?, ?, ?, ?, ${readyAt}, 0, 0, NOW(3), NOW(3), '', 0)`).join(', ')}`;
const insertIntoLeases = `
  INSERT INTO leases (slot, token, task_id, queue_id, worker_id, started_at, expires_at)
  VALUES (?, ?, 0, 0, '', NOW(3), NOW(3) + INTERVAL 1 SECOND)`;

/** An id for a stopper. It is negative, so no real row has it, and random, so sessions do not wait for each other. */
const unusedId = (): number => -randomInt(2 ** 20, 2 ** 47);

/** `read` must send its statements at once, and lock nothing: the rollback may release those locks. */
const stopped = <Result>(sql: Sql, insert: Prepared, read: () => Promise<Result>): Promise<Result> => {
  sql.defer('SAVEPOINT stoppers');
  sql.defer(...insert);
  const result = read();
  sql.defer('ROLLBACK TO SAVEPOINT stoppers');
  return result;
};

/** Reads the ready index of a queue with stoppers, in a transaction. */
export const withReadyStoppers = <Result>(
  sql: Sql,
  queueId: number,
  ends: readonly ReadyEnd[],
  read: () => Promise<Result>,
): Promise<Result> => {
  const firstId = unusedId();
  const values = ends.flatMap(({ lane, priority }, place) => [firstId + place, queueId, lane, priority]);
  return stopped(sql, [insertIntoReady(ends.length, soon), values], read);
};

/** Reads the ready index with a stopper before the first entry of each of these queues, in a transaction. */
export const withStoppersBefore = <Result>(
  sql: Sql,
  queueIds: readonly number[],
  read: () => Promise<Result>,
): Promise<Result> => {
  const firstId = unusedId();
  const values = queueIds.flatMap((queueId, place) => [firstId + place, queueId, '', 0]);
  return stopped(sql, [insertIntoReady(queueIds.length, 'NULL'), values], read);
};

/** Reads the leases that have lapsed with a stopper behind them, in a transaction. */
export const withLapseStopper = <Result>(sql: Sql, read: () => Promise<Result>): Promise<Result> => {
  const token = unusedId();
  // No real lease has this key: a thread's key begins with a set bit, and a task's key with eight zero bytes.
  const slot = Buffer.from(`7f${(-token).toString(16).padStart(30, '0')}`, 'hex');
  return stopped(sql, [insertIntoLeases, [slot, token]], read);
};
