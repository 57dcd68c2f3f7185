/** Reads the room of the keys that have their own limits: how many more of their tasks may start. */
import { freeSlots, freeTokens, type Limit, limitOfKey, overrideAt, type Usage } from '@spool/thread-engine';
import type { Sql } from '../../../database/pipelined-session.js';
import { indexBy } from '../../../shared/collections.js';
import { readBuckets } from '../../claim/limit-usage.js';
import { readOverrides } from '../../queues/overrides.js';
import type { QueueRecord } from '../../queues/queues.js';
import { sortedBytes } from '../../sql/key-lists.js';

/** A limited key's use of its limits at one instant. */
export interface KeyUsage extends Usage {
  /** The key's own limits, with those of `perKey` where it has none. */
  readonly limit: Limit;
  /** How many of its running tasks have started within the last second. */
  readonly justStarted: number;
  readonly nowMs: number;
}

const countLeases = `
  SELECT /* scan: the leases of limited keys */ limit_key, COUNT(*) AS running,
    SUM(started_at > NOW(3) - INTERVAL 1 SECOND) AS just_started
  FROM leases FORCE INDEX (leases_by_queue) WHERE queue_id = ? AND limit_key IN (?) GROUP BY limit_key`;

/** Returns a map from limit key to its usage. Paused keys and keys without their own limits are left out. */
export const readKeyUsages = async (
  sql: Sql,
  { id: queueId, configuration, overridden }: QueueRecord,
  limitKeys: readonly string[],
): Promise<Map<string, KeyUsage>> => {
  if (overridden !== 'limits' || limitKeys.length === 0) return new Map();
  const [[overrides = []], [buckets], leases] = await Promise.all([
    readOverrides(sql, [{ queueId, limitKeys }]),
    readBuckets(sql, [{ queueId, limitKeys }]),
    sql.rows<{ limit_key: Buffer; running: number | string; just_started: number | string }>(countLeases, [
      queueId,
      sortedBytes(limitKeys),
    ]),
  ]);
  const leasesByKey = indexBy(leases, (row) => row.limit_key.toString('utf8'));
  const usages = new Map<string, KeyUsage>();
  for (const { limitKey, nowMs, ...stored } of overrides) {
    const { pause, limits } = overrideAt(stored, nowMs);
    if (pause !== null || limits === null) continue;
    usages.set(limitKey, {
      limit: limitOfKey(configuration.limits.perKey ?? {}, limits),
      inProgress: Number(leasesByKey.get(limitKey)?.running ?? 0),
      justStarted: Number(leasesByKey.get(limitKey)?.just_started ?? 0),
      bucket: buckets?.get(limitKey) ?? null,
      nowMs,
    });
  }
  return usages;
};

/** A key that keeps up with its rate takes each token sooner than this. */
const idleBucketMs = 250;

/** Whether a key takes clearly fewer tokens than its rate allows. */
export const leavesTokens = (usage: KeyUsage): boolean => {
  const { limit, bucket, nowMs } = usage;
  if (bucket === null) return true;
  const capacity = freeTokens(limit, { inProgress: 0, bucket: null }, nowMs);
  const afterLastStart = freeTokens(limit, usage, bucket.atMs);
  return afterLastStart * 2 >= capacity || freeTokens(limit, usage, nowMs - idleBucketMs) >= capacity;
};

/**
 * Whether a key has more free slots than its short tasks explain. A slot is free from the end of one task to the start
 * of the next. Without a running task, only `hasJustMoved` shows that tasks of the key come and go.
 */
export const leavesSlots = (usage: KeyUsage, hasJustMoved: boolean): boolean =>
  usage.limit.maxInProgress === undefined ||
  (usage.inProgress === 0 ? !hasJustMoved : freeSlots(usage.limit, usage) > usage.justStarted);
