/**
 * A stopper is a temporary row that ends an index range scan. InnoDB checks for the end of a range only at entries that
 * are not deleted. Without a stopper, a scan runs on through all deleted entries after its range, such as the next
 * queue's.
 *
 * A stopper exists only inside a savepoint, so no other session sees it, and the rollback leaves no deleted entry.
 */
import { randomInt } from 'node:crypto';
import type { Sql } from '../../database/pipelined-session.js';
import type { Prepared } from '../sql/statements.js';

/** Where to put stoppers in the indexes of ready tasks: after the main lane's due tasks of each priority. */
export interface ReadyEnds {
  readonly queueId: number;
  readonly type: string | null;
  readonly priorities: readonly number[];
}

const soon = 'NOW(3) + INTERVAL 1 MINUTE';
const insertIntoReady = (count: number, readyAt: string): string => `
  INSERT INTO tasks (id, queue_id, type, ready_priority, ready_at, attempt, max_attempts, scheduled_at, enqueued_at,
    payload, payload_bytes)
  VALUES ${Array<string>(count).fill(`(?, ?, ?, ?, ${readyAt}, 0, 0, NOW(3), NOW(3), '', 0)`).join(', ')}`;
const insertIntoLeases = `
  INSERT INTO leases (slot, token, task_id, queue_id, worker_id, started_at, expires_at)
  VALUES (?, ?, 0, 0, '', NOW(3), NOW(3) + INTERVAL 1 SECOND)`;

/** An id for a stopper. It is negative, so no real row has it, and random, so sessions do not wait for each other. */
const unusedId = (): number => -randomInt(2 ** 20, 2 ** 47);

/**
 * Inserts stoppers, runs `read` and rolls the insert back. `read` must send its statements immediately. It must not
 * take locks, because the rollback may release them.
 */
const stopped = <Result>(sql: Sql, insert: Prepared, read: () => Promise<Result>): Promise<Result> => {
  sql.defer('SAVEPOINT stoppers');
  sql.defer(...insert);
  const result = read();
  sql.defer('ROLLBACK TO SAVEPOINT stoppers');
  return result;
};

/** Runs `read` with a stopper at each of these ends. Requires a transaction. */
export const withReadyStoppers = <Result>(
  sql: Sql,
  { queueId, type, priorities }: ReadyEnds,
  read: () => Promise<Result>,
): Promise<Result> => {
  const firstId = unusedId();
  const bytes = type === null ? null : Buffer.from(type, 'utf8');
  const values = priorities.flatMap((priority) => [firstId + priority, queueId, bytes, priority]);
  return stopped(sql, [insertIntoReady(priorities.length, soon), values], read);
};

/** Runs `read` with a stopper just before each queue's entries in the ready index. Requires a transaction. */
export const withStoppersBefore = <Result>(
  sql: Sql,
  queueIds: readonly number[],
  read: () => Promise<Result>,
): Promise<Result> => {
  const firstId = unusedId();
  const values = queueIds.flatMap((queueId, place) => [firstId + place, queueId, null, 0]);
  return stopped(sql, [insertIntoReady(queueIds.length, 'NULL'), values], read);
};

/** Runs `read` with a stopper just after the lapsed leases in the expiry index. Requires a transaction. */
export const withLapseStopper = <Result>(sql: Sql, read: () => Promise<Result>): Promise<Result> => {
  const token = unusedId();
  // No real lease has this key: a thread's key begins with a set bit, and a task's key with eight zero bytes.
  const slot = Buffer.from(`7f${(-token).toString(16).padStart(30, '0')}`, 'hex');
  return stopped(sql, [insertIntoLeases, [slot, token]], read);
};
