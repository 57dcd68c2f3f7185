import { overdueAfterExpiryMs } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { textOrNull } from '../sql/column-values.js';

/** A lease that looks wrong: it has lasted unusually long, its worker is silent, or it expired long ago. */
export interface LeaseFacts {
  readonly queueId: number;
  readonly taskId: string;
  readonly workerId: string;
  readonly startedAtMs: number;
  readonly expiresAtMs: number;
  /** When the worker last extended the lease, or else when it took the lease. */
  readonly heardAtMs: number;
  /**
   * Whether the worker seems to have stopped sending keepalives: the time since the last one exceeds both the queue's
   * `silentMs` threshold and half of the requested lease time.
   */
  readonly isSilent: boolean;
  /**
   * Set if the lease expired so long ago that Spool should have ended it. The caller of `readLongLeases` fills this in,
   * because it depends on the grace period that the replica gives expired leases.
   */
  readonly isOverdue?: true;
  /** Null for a task without a thread. */
  readonly thread: { readonly id: string; readonly scopeQueueId: number; readonly waiting: number } | null;
}

/** A queue's thresholds for reporting a lease as too long (`heldMs`), or its worker as silent (`silentMs`). */
export interface LeaseBounds {
  readonly heldMs: number;
  readonly silentMs: number;
}

/** Read limits: how many of the oldest leases to scan, and how many long leases to return. */
export const mostLeases = { oldest: 20_000, long: 1_000 } as const;

/**
 * Matches a lease that is more than halfway from its last keepalive to its expiry. Only then does its worker count as
 * silent, because a worker can ask for a longer lease than the queue's timeout.
 */
const isPastHalf = 'TIMESTAMPDIFF(SECOND, l.heard_at, NOW(3)) > TIMESTAMPDIFF(SECOND, NOW(3), l.expires_at)';
/**
 * Selects the leases that exceed their queue's thresholds or expired long ago. Sorting by token puts the oldest leases
 * first. Queues with the same thresholds share one OR branch.
 */
const selectLongLeases = (partCount: number): string => `
  SELECT /* scan: the oldest leases: a lease has no index by the queue whose bound it may exceed */
    l.queue_id, l.task_id, l.worker_id, l.started_at, l.expires_at, l.heard_at, ${isPastHalf} AS is_past_half,
    t.thread_id, t.scope_queue_id, t.size
  FROM (SELECT slot, queue_id, task_id, worker_id, started_at, COALESCE(heard_at, started_at) AS heard_at, expires_at
    FROM leases FORCE INDEX (leases_by_token) WHERE token > 0 ORDER BY token LIMIT ${mostLeases.oldest}) l
  LEFT JOIN threads t FORCE INDEX (PRIMARY) ON t.thread_key = l.slot
  WHERE l.expires_at < ? OR ${Array.from({ length: partCount }, () => `(l.queue_id IN (?) AND (l.started_at < ? OR l.heard_at < ? AND ${isPastHalf}))`).join(' OR ')}
  LIMIT ?`;

interface LeaseRow {
  readonly queue_id: number;
  readonly task_id: string;
  readonly worker_id: Buffer;
  readonly started_at: Date;
  readonly expires_at: Date;
  readonly heard_at: Date;
  readonly is_past_half: number | string;
  readonly thread_id: Buffer | null;
  readonly scope_queue_id: number | null;
  readonly size: number | null;
}

const leaseOf = (row: LeaseRow, silentBeforeMs: number): LeaseFacts => ({
  queueId: row.queue_id,
  taskId: row.task_id,
  workerId: row.worker_id.toString('utf8'),
  startedAtMs: row.started_at.getTime(),
  expiresAtMs: row.expires_at.getTime(),
  heardAtMs: row.heard_at.getTime(),
  isSilent: Number(row.is_past_half) === 1 && row.heard_at.getTime() < silentBeforeMs,
  thread:
    row.thread_id === null
      ? null
      : {
          id: textOrNull(row.thread_id) ?? '',
          scopeQueueId: row.scope_queue_id ?? 0,
          waiting: Math.max(0, (row.size ?? 1) - 1),
        },
});

/**
 * Finds up to 1,000 leases that exceed their queue's thresholds or expired long ago. Only the 20,000 oldest leases are
 * checked.
 */
export const readLongLeases = async (
  sql: Sql,
  queues: readonly { readonly id: number; readonly bounds: LeaseBounds }[],
  nowMs: number,
): Promise<LeaseFacts[]> => {
  const alike = Map.groupBy(queues, ({ bounds: { heldMs, silentMs } }) => `${heldMs} ${silentMs}`);
  const parts = [...alike.values()].flatMap((some) => {
    const [first] = some;
    if (first === undefined) return [];
    const { heldMs, silentMs } = first.bounds;
    return [[some.map(({ id }) => id), new Date(nowMs - heldMs), new Date(nowMs - silentMs)] as const];
  });
  if (parts.length === 0) return [];
  const parameters = [new Date(nowMs - overdueAfterExpiryMs), ...parts.flat(), mostLeases.long];
  const rows = await sql.rows<LeaseRow>(selectLongLeases(parts.length), parameters);
  const silentMs = new Map(queues.map(({ id, bounds }) => [id, bounds.silentMs]));
  return rows.map((row) => leaseOf(row, nowMs - (silentMs.get(row.queue_id) ?? 0)));
};
