import { type Breaker, type BreakerPolicy, newBreaker } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import type { QueueRecord } from '../queues/queues.js';
import { readClock } from '../sql/clock.js';
import { idValues } from '../sql/key-lists.js';

const lockByQueues = 'INSERT INTO breakers (queue_id) VALUES ? ON DUPLICATE KEY UPDATE turns = turns + 1';
const selectByQueues =
  'SELECT /* any order */ queue_id, state FROM breakers FORCE INDEX (PRIMARY) WHERE queue_id IN (?)';
const storeByQueues =
  'INSERT INTO breakers (queue_id, state) VALUES ? ON DUPLICATE KEY UPDATE state = VALUES(state)';
const deleteByQueue = 'DELETE FROM breakers WHERE queue_id = ?';
const refundById = `
  UPDATE tasks t FORCE INDEX (PRIMARY)
  SET t.max_attempts = t.max_attempts + 1, t.refunded_attempts = t.refunded_attempts + 1 WHERE t.id IN (?)`;

/** A queue's breaker, with the database's time when it was read. */
export interface BreakerNow {
  readonly policy: BreakerPolicy;
  readonly breaker: Breaker;
  readonly nowMs: number;
}

/** Whether a queue is configured with a breaker. */
export const hasBreaker = ({ configuration }: QueueRecord): boolean => configuration.breaker !== null;

/**
 * Locks the queues' breakers in order of queue id, until the transaction ends. Skips queues without a breaker.
 *
 * The SELECT does the waiting, because an upsert that waits can gain gap locks in `leases` (see `lock-order.ts`).
 */
export const lockBreakers = (sql: Sql, queues: readonly QueueRecord[]): void => {
  const ids = [...new Set(queues.filter(hasBreaker).map(({ id }) => id))].sort((left, right) => left - right);
  if (ids.length === 0) return;
  sql.defer(`${selectByQueues} FOR UPDATE`, [ids]);
  sql.defer(lockByQueues, [ids.map((id) => [id])]);
};

/** Returns a map from queue id to breaker. Runs no statement if none of the queues has a breaker. */
export const readBreakers = async (
  sql: Sql,
  queues: readonly QueueRecord[],
): Promise<Map<number, BreakerNow>> => {
  const configured = queues.flatMap(({ id, configuration: { breaker: policy } }) =>
    policy === null ? [] : [{ id, policy }],
  );
  if (configured.length === 0) return new Map();
  const [rows, nowMs] = await Promise.all([
    sql.rows<{ queue_id: number; state: string | null }>(selectByQueues, [configured.map(({ id }) => id)]),
    readClock(sql),
  ]);
  // The cast is safe, because this service wrote the JSON from the same type.
  const stored = new Map(
    rows.map((row) => [row.queue_id, JSON.parse(row.state ?? 'null') as Breaker | null]),
  );
  return new Map(
    configured.map(({ id, policy }) => [id, { policy, breaker: stored.get(id) ?? newBreaker, nowMs }]),
  );
};

/** Writes the states of locked breakers. */
export const storeBreakers = (
  sql: Sql,
  breakers: readonly { readonly queueId: number; readonly breaker: Breaker }[],
): void => {
  const rows = breakers.map(({ queueId, breaker }) => [queueId, JSON.stringify(breaker)]);
  if (rows.length > 0) sql.defer(storeByQueues, [rows]);
};

/** Deletes the state of a queue's breaker. */
export const removeBreaker = (sql: Sql, queueId: number): void => sql.defer(deleteByQueue, [queueId]);

/** Gives each of these locked tasks one more attempt (B5). */
export const refundAttempts = (sql: Sql, ids: readonly string[]): void => {
  if (ids.length > 0) sql.defer(refundById, [idValues(ids)]);
};
