/** The locks that serialize the claims of a limited queue: the queue's row in `rate_buckets`, and its breaker's row. */
import { isLimiting } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import type { QueueRecord } from '../queues/queues.js';
import { hasBreaker, lockBreakers } from './breakers.js';

/**
 * Locks each queue's row in `rate_buckets`, creating it if needed. The statement increments `claims`, because claims on
 * two Galera nodes conflict only if they really change the row (ADR 34).
 */
const lockQueueBuckets = (count: number): string => `
  INSERT INTO rate_buckets (queue_id, limit_key, missing_tokens, counted_at)
  VALUES ${Array<string>(count).fill("(?, '', 0, NOW(3))").join(', ')} ON DUPLICATE KEY UPDATE claims = claims + 1`;
const selectBuckets =
  "SELECT /* any order */ queue_id, claims AS turns FROM rate_buckets FORCE INDEX (PRIMARY) WHERE queue_id IN (?) AND limit_key = ''";
const shareQueueBucket =
  "SELECT claims FROM rate_buckets WHERE queue_id = ? AND limit_key = '' LOCK IN SHARE MODE";
const selectBreakers =
  'SELECT /* any order */ queue_id, turns FROM breakers FORCE INDEX (PRIMARY) WHERE queue_id IN (?)';

/**
 * Whether claims must lock the queue's row in `rate_buckets`. If the queue's only limit is its breaker, locking the
 * breaker is enough.
 */
const hasBucketRow = ({ configuration: { limits }, overridden }: QueueRecord): boolean =>
  isLimiting(limits) || isLimiting(limits.perKey) || overridden === 'limits';

const sortedIds = (queues: readonly QueueRecord[]): number[] =>
  queues.map(({ id }) => id).sort((left, right) => left - right);

/**
 * Locks the queues' limits, so that other claims on these queues wait until this transaction ends (L1, B2). To avoid
 * deadlocks, every transaction locks breakers before buckets, each in order of queue id.
 *
 * The SELECT does the waiting, because an upsert that waits can gain gap locks in `leases` (see `lock-order.ts`).
 */
export const lockLimits = (sql: Sql, queues: readonly QueueRecord[]): void => {
  lockBreakers(sql, queues);
  const ids = sortedIds(queues.filter(hasBucketRow));
  if (ids.length === 0) return;
  sql.defer(`${selectBuckets} FOR UPDATE`, [ids]);
  sql.defer(lockQueueBuckets(ids.length), ids);
};

/** Takes the lock of the limits in a queue that has none, so that claims can wait until its tasks are parked. */
export const lockForParking = (sql: Sql, queueId: number): void => sql.defer(lockQueueBuckets(1), [queueId]);

/**
 * Makes the next statement wait for the holder of {@link lockForParking}. On OceanBase, a locking read does not wait for
 * a row whose insert is not committed, and a queue's first parking inserts that row.
 */
export const awaitParking = (sql: Sql, queueId: number): void =>
  sql.defer(sql.serverKind === 'oceanbase' ? lockQueueBuckets(1) : shareQueueBucket, [queueId]);

interface TurnsRow {
  queue_id: number;
  turns: string | number;
}

const findBusyRows = async (sql: Sql, select: string, ids: readonly number[]): Promise<TurnsRow[]> => {
  if (ids.length === 0) return [];
  const locked = await sql.rows<TurnsRow>(`${select} FOR UPDATE SKIP LOCKED`, [ids]);
  const missed = ids.filter((id) => !locked.some((row) => row.queue_id === id));
  // A row missing from the result is either locked or not created yet. A plain read tells the two cases apart.
  return missed.length === 0 ? [] : await sql.rows<TurnsRow>(select, [missed]);
};

/**
 * Tries to lock the queues' limits without waiting, and returns the queues that another transaction has locked. The
 * result maps each queue id to a counter that grows whenever a holder of the lock commits.
 */
export const findBusyLimits = async (
  sql: Sql,
  queues: readonly QueueRecord[],
): Promise<Map<number, number>> => {
  const rows = await Promise.all([
    findBusyRows(sql, selectBreakers, sortedIds(queues.filter(hasBreaker))),
    findBusyRows(sql, selectBuckets, sortedIds(queues.filter(hasBucketRow))),
  ]);
  const busy = new Map<number, number>();
  for (const { queue_id: id, turns } of rows.flat()) busy.set(id, Math.max(busy.get(id) ?? 0, Number(turns)));
  return busy;
};
