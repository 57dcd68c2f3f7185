import type { Sql } from '../../database/pipelined-session.js';
import type { LeaseFacts } from './long-leases.js';
import { waitStart } from './overdue-members.js';
import { inMainLane } from '../claim/ready-index.js';
import { selectEach } from '../sql/statements.js';

/** A thread that is blocked because its head is waiting for a retry, and no other member may run first (R24). */
export interface BlockingRetry {
  readonly queueId: number;
  readonly taskId: string;
  readonly dueAtMs: number;
  readonly thread: NonNullable<LeaseFacts['thread']>;
  /** When the longest-waiting blocked member began to wait. */
  readonly waitingSinceMs: number;
}

/** Read limits per queue: how many not-yet-due tasks to scan, and how many blocked threads to return. */
export const retriesRead = { tasks: 2_000, threads: 20 } as const;
const selectPinnedHeads = `(
  SELECT h.id, h.queue_id, h.ready_at, h.thread_key, t.thread_id, t.scope_queue_id, t.size
  FROM (SELECT id, queue_id, ready_at, thread_key FROM tasks FORCE INDEX (tasks_ready)
    WHERE queue_id = ? AND ${inMainLane} AND ready_at > NOW(3) LIMIT ${retriesRead.tasks}) h
  STRAIGHT_JOIN threads t FORCE INDEX (PRIMARY) ON t.thread_key = h.thread_key
  WHERE t.pinned = 1 AND t.size > 1 ORDER BY t.size DESC, h.id LIMIT ${retriesRead.threads})`;
const selectEarliestOther = `(
  SELECT thread_key, scheduled_at, ${waitStart} AS since FROM tasks FORCE INDEX (tasks_line)
  WHERE thread_key = ? AND id <> ? ORDER BY scheduled_at, id LIMIT 1)`;
/**
 * How many of a thread's earliest and latest candidate tasks to read when looking for the longest wait. The first task
 * is not enough: if it was enqueued with a time in the past, it sorts before tasks that have waited longer.
 */
const membersAtEnd = 500;
const selectLongestWaits = ['ASC', 'DESC']
  .map(
    (order) => `(
  SELECT MIN(since) AS since FROM (SELECT ${waitStart} AS since FROM tasks FORCE INDEX (tasks_line)
    WHERE thread_key = ? AND id <> ? AND scheduled_at < ? ORDER BY scheduled_at ${order} LIMIT ${membersAtEnd}) m)`,
  )
  .join(' UNION ALL ');

interface OtherRow {
  readonly thread_key: Buffer;
  readonly scheduled_at: Date;
  readonly since: Date;
}

interface PinnedHeadRow {
  readonly id: string;
  readonly queue_id: number;
  readonly ready_at: Date;
  readonly thread_key: Buffer;
  readonly thread_id: Buffer;
  readonly scope_queue_id: number;
  readonly size: number;
}

const readWaitStartMs = async (sql: Sql, head: PinnedHeadRow, earliest: OtherRow): Promise<number> => {
  const sinceMs = earliest.since.getTime();
  if (earliest.scheduled_at.getTime() === sinceMs) return sinceMs;
  const range = [head.thread_key, BigInt(head.id), earliest.since];
  const rows = await sql.rows<{ since: Date | null }>(selectLongestWaits, [...range, ...range]);
  return Math.min(sinceMs, ...rows.map(({ since }) => since?.getTime() ?? sinceMs));
};

export const readBlockingRetries = async (
  sql: Sql,
  queueIds: readonly number[],
): Promise<BlockingRetry[]> => {
  const heads = await selectEach<PinnedHeadRow>(
    sql,
    selectPinnedHeads,
    queueIds.map((id) => [id]),
  );
  const others = await selectEach<OtherRow>(
    sql,
    selectEarliestOther,
    heads.map((head) => [head.thread_key, BigInt(head.id)]),
  );
  const earliest = new Map(others.map((row) => [row.thread_key.toString('hex'), row]));
  const retries = heads.map(async (head) => {
    const other = earliest.get(head.thread_key.toString('hex'));
    if (other === undefined) return [];
    return {
      queueId: head.queue_id,
      taskId: head.id,
      dueAtMs: head.ready_at.getTime(),
      thread: {
        id: head.thread_id.toString('utf8'),
        scopeQueueId: head.scope_queue_id,
        waiting: head.size - 1,
      },
      waitingSinceMs: await readWaitStartMs(sql, head, other),
    };
  });
  return (await Promise.all(retries)).flat();
};
