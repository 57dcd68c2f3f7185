/** Finds stalled tasks in queues that have more waiting tasks than one read can cover. */
import type { Sql } from '../../database/pipelined-session.js';
import { positionColumns, priorities } from '../claim/ready-index.js';
import { idValues } from '../sql/key-lists.js';
import { selectEach } from '../sql/statements.js';

/** A task begins to wait when it is enqueued or becomes due, whichever is later. */
export const waitStart = 'GREATEST(scheduled_at, enqueued_at)';
/** The columns of a {@link MemberRow}. */
export const memberColumns = `id, queue_id, thread_key, limit_key, ${waitStart} AS since`;

export interface MemberRow {
  readonly id: string;
  readonly queue_id: number;
  readonly thread_key: Buffer;
  readonly limit_key: Buffer | null;
  readonly since: Date;
}

/**
 * Matches tasks whose `ready_at` is NULL. The comparison with '1000-01-01' never matches, and only steers the query
 * planner. With `IS NULL` alone, the database would sort all waiting tasks instead of following the index.
 */
const isWaiting = "(ready_at IS NULL OR ready_at = '1000-01-01')";
/** The waiting tasks of a queue. The parameters are the queue's id and, for each priority, the id to begin after. */
const fromWaitingAfter = `FROM tasks FORCE INDEX (tasks_ready) WHERE queue_id = ? AND lane = '' AND ${isWaiting}
  AND (${priorities.map((one) => `ready_priority = ${one} AND id > ?`).join(' OR ')}) ORDER BY ${positionColumns}`;
/**
 * Selects the stalled members in one page of waiting tasks. Members that wait for a due or running task in their own
 * queue are left out: they are an ordinary backlog, which other problem checks report.
 */
const selectStalled = `(
  SELECT w.id, w.queue_id, w.thread_key, w.limit_key, w.since FROM (SELECT ${memberColumns} ${fromWaitingAfter} LIMIT ?) w
  STRAIGHT_JOIN threads t FORCE INDEX (PRIMARY) ON t.thread_key = w.thread_key
  LEFT JOIN tasks f FORCE INDEX (PRIMARY) ON f.id = t.front_task_id
  LEFT JOIN thread_holds h FORCE INDEX (PRIMARY) ON h.thread_key = t.thread_key
  WHERE w.since < ? AND (f.queue_id <> w.queue_id OR f.ready_at > NOW(3) OR h.held_at IS NOT NULL))`;
const selectPageEnd = `(SELECT queue_id, ready_priority, id ${fromWaitingAfter} LIMIT 1 OFFSET ?)`;
const selectStillOverdue = `
  SELECT ${memberColumns} FROM tasks FORCE INDEX (PRIMARY)
  WHERE id IN (?) AND thread_key IS NOT NULL AND ready_at IS NULL AND ${waitStart} < ?`;

interface EndRow {
  readonly queue_id: number;
  readonly ready_priority: number;
  readonly id: string;
}

const largestId = 2n ** 63n - 1n;

const idsAfter = (end: EndRow | undefined): bigint[] =>
  priorities.map((priority) => {
    if (end === undefined || priority > end.ready_priority) return 0n;
    return priority === end.ready_priority ? BigInt(end.id) : largestId;
  });

/** Walks over the waiting tasks of queues. Each read continues where the last one ended. */
export class WaitingWalk {
  /** Whether the walk has reached the end of each queue at least once. */
  isWhole = true;
  private walkedIds = new Set<number>();
  private ends = new Map<number, EndRow>();
  private watchedIds: readonly string[] = [];

  /** `tasksPerRead` is divided among the queues, so a read does not get slower with more queues. */
  constructor(private readonly tasksPerRead = 20_000) {}

  /**
   * Reads the next page of waiting tasks, and rechecks the tasks passed to {@link watch}. Returns those that have
   * waited since earlier than `before`, and so may be stalled.
   */
  async next(sql: Sql, queueIds: readonly number[], before: Date): Promise<MemberRow[]> {
    const limit = Math.ceil(this.tasksPerRead / queueIds.length);
    const ofEach = (...rest: unknown[]): unknown[][] =>
      queueIds.map((id) => [id, ...idsAfter(this.ends.get(id)), ...rest]);
    const [ends, found, watched] = await Promise.all([
      selectEach<EndRow>(sql, selectPageEnd, ofEach(limit - 1)),
      selectEach<MemberRow>(sql, selectStalled, ofEach(limit, before)),
      queueIds.length === 0 || this.watchedIds.length === 0
        ? []
        : sql.rows<MemberRow>(selectStillOverdue, [idValues(this.watchedIds), before]),
    ]);
    this.ends = new Map(ends.map((end) => [end.queue_id, end]));
    this.walkedIds = new Set(queueIds.filter((id) => this.walkedIds.has(id) || !this.ends.has(id)));
    this.isWhole = this.walkedIds.size === queueIds.length;
    return [...found, ...watched];
  }

  /** Makes the next read recheck these tasks, so that their problem stays listed while other pages are scanned. */
  watch(taskIds: readonly string[]): void {
    this.watchedIds = taskIds;
  }
}
