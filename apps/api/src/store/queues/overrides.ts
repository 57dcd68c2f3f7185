/**
 * Stores overrides, which pause a limit key or give the key its own limits (L10, L11). Lock the queue's row before
 * writing an override.
 */
import type { Limit, Overridden, Override, OverridePart } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { textOrNull } from '../sql/column-values.js';
import { keyValues, sortedBytes } from '../sql/key-lists.js';
import { fromExpired, pruningByExpiry } from '../sql/pruning.js';
import { overriddenNumbers } from './queues.js';

export interface StoredTerms extends OverridePart {
  readonly sinceMs: number;
  readonly setBy: string;
  readonly reason: string | null;
}

export type StoredOverride = Override<StoredTerms, StoredTerms & Limit>;

export interface KeyOverrideRecord extends StoredOverride {
  readonly queueId: number;
  readonly limitKey: string;
}

interface OverrideRow {
  queue_id: number;
  limit_key: Buffer;
  paused_at: Date | null;
  paused_until: Date | null;
  paused_by: Buffer | null;
  pause_reason: string | null;
  max_in_progress: number | null;
  rate_tasks: number | null;
  rate_per_ms: number | null;
  rate_burst: number | null;
  limited_at: Date | null;
  limited_until: Date | null;
  limited_by: Buffer | null;
  limit_reason: string | null;
  now: Date;
}

/** The end time stored for an override that never ends, so that one time comparison finds all active overrides. */
const endlessMs = Date.parse('9999-12-31T23:59:59.999Z');

const valueColumns = [
  'paused_at',
  'paused_until',
  'paused_by',
  'pause_reason',
  'limited_at',
  'limited_until',
  'limited_by',
  'limit_reason',
  'max_in_progress',
  'rate_tasks',
  'rate_per_ms',
  'rate_burst',
  'expires_at',
];
const columns = `queue_id, limit_key, ${valueColumns.join(', ')}`;
const fromOverrides = 'FROM overrides FORCE INDEX (PRIMARY)';
const selectOfKeys = (queues: number): string => `
  SELECT /* any order */ ${columns}, NOW(3) AS now ${fromOverrides}
  WHERE ${Array<string>(queues).fill('queue_id = ? AND limit_key IN (?)').join(' OR ')}`;
const selectPage = (ofKey: string): string => `
  SELECT /* scan: ended overrides are passed until they are pruned */ ${columns}, NOW(3) AS now ${fromOverrides}
  WHERE queue_id IN (?) AND ${ofKey} AND (queue_id > ? OR queue_id = ? AND limit_key > ?) AND expires_at > NOW(3)
  ORDER BY queue_id, limit_key LIMIT ?`;
const upsert = `
  INSERT INTO overrides (${columns}) VALUES ?
  ON DUPLICATE KEY UPDATE ${valueColumns.map((column) => `${column} = VALUES(${column})`).join(', ')}`;
const deleteOfKey = 'DELETE FROM overrides WHERE queue_id = ? AND limit_key = ?';
const deleteOfQueue = 'DELETE /* scan: the overrides of a deleted queue */ FROM overrides WHERE queue_id = ?';
const countOfQueue = `
  SELECT /* scan: a queue has a limited number of overrides */ COUNT(*) AS count, MAX(limited_until) > NOW(3) AS has_limits
  ${fromOverrides} WHERE queue_id = ? AND expires_at > NOW(3)`;
const updateQueue =
  'UPDATE queues SET overridden = ?, overrides_version = overrides_version + 1, had_limits = 1 WHERE id = ?';
export const fromOutdatedQueues = `
  FROM /* scan: one row per queue */ queues q WHERE q.overridden > 0 AND (
    SELECT 1 ${fromOverrides} WHERE queue_id = q.id
      AND IF(q.overridden = ${overriddenNumbers.limits}, limited_until, expires_at) > NOW(3) LIMIT 1) IS NULL`;
const selectOutdatedQueues = `SELECT q.id ${fromOutdatedQueues} ORDER BY q.id`;
const lockFreeQueue = 'SELECT name FROM queues FORCE INDEX (PRIMARY) WHERE id = ? FOR UPDATE SKIP LOCKED';
const selectPausedLeases = `
  SELECT l.slot FROM leases l FORCE INDEX (PRIMARY)
  STRAIGHT_JOIN overrides o FORCE INDEX (PRIMARY) ON o.queue_id = l.queue_id AND o.limit_key = l.limit_key
  WHERE l.slot IN (?) AND o.paused_until > NOW(3)`;

const termsOf = (
  since: Date | null,
  until: Date | null,
  setBy: Buffer | null,
  reason: string | null,
): StoredTerms | null =>
  since === null || until === null
    ? null
    : {
        sinceMs: since.getTime(),
        untilMs: until.getTime() >= endlessMs ? Infinity : until.getTime(),
        setBy: textOrNull(setBy) ?? '',
        reason,
      };

const limitOf = (row: OverrideRow): Limit => ({
  ...(row.max_in_progress !== null && { maxInProgress: row.max_in_progress }),
  ...(row.rate_tasks !== null && {
    rate: { tasks: row.rate_tasks, perMs: row.rate_per_ms ?? 1, burst: row.rate_burst ?? 0 },
  }),
});

/** A stored override, with the database's time when it was read. Its pause or its limits may already have ended. */
export interface OverrideNow extends KeyOverrideRecord {
  readonly nowMs: number;
}

const overrideOf = (row: OverrideRow): OverrideNow => {
  const limited = termsOf(row.limited_at, row.limited_until, row.limited_by, row.limit_reason);
  return {
    queueId: row.queue_id,
    limitKey: row.limit_key.toString('utf8'),
    pause: termsOf(row.paused_at, row.paused_until, row.paused_by, row.pause_reason),
    limits: limited && { ...limitOf(row), ...limited },
    nowMs: row.now.getTime(),
  };
};

/** Reads the overrides of the given limit keys in several queues. Returns one list for each element of `parts`. */
export const readOverrides = async (
  sql: Sql,
  parts: readonly { readonly queueId: number; readonly limitKeys: readonly string[] }[],
): Promise<OverrideNow[][]> => {
  const rows = await sql.rows<OverrideRow>(
    selectOfKeys(parts.length),
    parts.flatMap(({ queueId, limitKeys }) => [queueId, sortedBytes(limitKeys)]),
  );
  const found = new Map(rows.map(overrideOf).map((one) => [`${one.queueId} ${one.limitKey}`, one]));
  return parts.map(({ queueId, limitKeys }) =>
    limitKeys.flatMap((key) => found.get(`${queueId} ${key}`) ?? []),
  );
};

export interface OverrideSelection {
  readonly queueIds: readonly number[];
  readonly limitKey: string | undefined;
  readonly after: readonly [queueId: number, limitKey: string];
  readonly rows: number;
}

/** Lists a page of the active overrides, sorted by queue id and limit key. */
export const listOverrides = async (
  sql: Sql,
  { queueIds, limitKey, after: [afterId, afterKey], rows }: OverrideSelection,
): Promise<OverrideNow[]> => {
  if (queueIds.length === 0) return [];
  const [ofKey, ...key] =
    limitKey === undefined ? ['TRUE'] : ['limit_key = ?', Buffer.from(limitKey, 'utf8')];
  const values = [queueIds, ...key, afterId, afterId, Buffer.from(afterKey, 'utf8'), rows];
  return (await sql.rows<OverrideRow>(selectPage(ofKey), values)).map(overrideOf);
};

const timeOf = (ms: number): Date => new Date(Math.min(ms, endlessMs));

const termValues = (terms: StoredTerms | null): unknown[] =>
  terms === null
    ? [null, null, null, null]
    : [timeOf(terms.sinceMs), timeOf(terms.untilMs), Buffer.from(terms.setBy, 'utf8'), terms.reason];

/**
 * Writes a key's override, or deletes it if it has no pause and no limits. Call {@link summarizeOverrides} afterwards.
 */
export const storeOverride = (sql: Sql, { queueId, limitKey, pause, limits }: KeyOverrideRecord): void => {
  const key = [queueId, Buffer.from(limitKey, 'utf8')];
  if (pause === null && limits === null) {
    sql.defer(deleteOfKey, key);
    return;
  }
  const rate = limits?.rate;
  const numbers = [limits?.maxInProgress, rate?.tasks, rate?.perMs, rate?.burst].map((one) => one ?? null);
  const expiresAt = timeOf(Math.max(pause?.untilMs ?? 0, limits?.untilMs ?? 0));
  sql.defer(upsert, [[[...key, ...termValues(pause), ...termValues(limits), ...numbers, expiresAt]]]);
};

/**
 * Updates a queue's row after its overrides have changed: stores which kind is active (none, pauses or limits), and
 * increments `overrides_version`. The queue must be locked. Returns the number of active overrides.
 */
export const summarizeOverrides = async (sql: Sql, queueId: number): Promise<number> => {
  const [row] = await sql.rows<{ count: number | string; has_limits: number | string | null }>(countOfQueue, [
    queueId,
  ]);
  const count = Number(row?.count);
  const kind: Overridden = Number(row?.has_limits) === 1 ? 'limits' : 'pauses';
  sql.defer(updateQueue, [overriddenNumbers[count === 0 ? 'none' : kind], queueId]);
  return count;
};

/** Deletes up to `limit` overrides that have ended; returns how many. */
export const pruneOverrides = pruningByExpiry('overrides', 'limit_key');
export const fromExpiredOverrides = fromExpired('overrides');

/**
 * Finds the queues that are still flagged as having overrides that have since ended, and corrects the flag
 * (`queues.overridden`). Claims then stop doing extra work for those overrides. Returns the number of queues updated.
 */
export const summarizeEndedOverrides = async (sql: Sql): Promise<number> => {
  let count = 0;
  for (const { id } of await sql.rows<{ id: number }>(selectOutdatedQueues)) {
    if ((await sql.rows(lockFreeQueue, [id])).length === 0) continue;
    await summarizeOverrides(sql, id);
    count += 1;
  }
  return count;
};

/** Deletes the overrides of a deleted queue. */
export const removeOverrides = (sql: Sql, queueId: number): void => sql.defer(deleteOfQueue, [queueId]);

/** Returns those of `leaseKeys` for which the leased task has a paused limit key. */
export const findPausedLeases = async (sql: Sql, leaseKeys: readonly string[]): Promise<Set<string>> => {
  const rows =
    leaseKeys.length === 0
      ? []
      : await sql.rows<{ slot: Buffer }>(selectPausedLeases, [keyValues(leaseKeys)]);
  return new Set(rows.map(({ slot }) => slot.toString('hex')));
};
