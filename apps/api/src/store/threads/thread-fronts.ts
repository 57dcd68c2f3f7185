/**
 * Reads the data that shows whether a thread is stuck or running. To avoid checking every idle thread, this file also
 * takes samples of the threads most likely to qualify, such as those with a lease or a long-waiting task.
 */
import { batchesWithin } from '@spool/contracts';
import { type FrontState, stuckOf, type ThreadState } from '@spool/thread-engine';
import type { Sql } from '../../database/pipelined-session.js';
import { hourMs } from '../../shared/time.js';
import { finishedState } from '../tasks/finished-tasks.js';
import { sampleParked } from '../monitoring/parked-tasks.js';
import { waitStart } from '../monitoring/overdue-members.js';
import { fromFirstReady, fromMainLane } from '../claim/ready-index.js';
import { msOrNull } from '../sql/column-values.js';
import { keyValues } from '../sql/key-lists.js';
import { likePrefix, selectEach } from '../sql/statements.js';
import type { ThreadIdentity } from './threads.js';

export interface ThreadFront extends ThreadIdentity, ThreadState {
  readonly front: (FrontState & { readonly id: string; readonly queueId: number }) | null;
  /** The queue under which the thread's hold is listed. */
  readonly holdQueueId: number | null;
}

const selectFronts = `
  SELECT t.thread_key, t.thread_id, t.scope_queue_id, t.size, t.pinned, f.id, f.queue_id, f.ready_at, f.enqueued_at,
    q.paused, IF(q.overridden = 0, 0, (SELECT COUNT(*) FROM overrides o FORCE INDEX (PRIMARY)
      WHERE o.queue_id = f.queue_id AND o.limit_key = f.limit_key AND o.paused_until > NOW(3))) AS key_paused,
    l.started_at, h.held_at, h.queue_id AS hold_queue_id
  FROM threads t FORCE INDEX (PRIMARY)
  LEFT JOIN tasks f FORCE INDEX (PRIMARY) ON f.id = t.front_task_id
  LEFT JOIN queues q FORCE INDEX (PRIMARY) ON q.id = f.queue_id
  LEFT JOIN leases l FORCE INDEX (PRIMARY) ON l.slot = t.thread_key
  LEFT JOIN thread_holds h FORCE INDEX (PRIMARY) ON h.thread_key = t.thread_key
  WHERE t.thread_key IN (?)`;
const selectNextDue = `(
  SELECT thread_key, ${waitStart} AS at FROM tasks FORCE INDEX (tasks_line)
  WHERE thread_key = ? AND id <> ? ORDER BY scheduled_at, id LIMIT 1)`;
const selectLastEnd = `(
  SELECT thread_key, finished_at AS at FROM finished_tasks FORCE INDEX (finished_tasks_by_thread)
  WHERE finished_hour IN (?) AND thread_key = ? AND state = ${finishedState.COMPLETED}
  ORDER BY finished_hour DESC, finished_at DESC LIMIT 1)`;

interface KeyRow {
  readonly thread_key: Buffer;
}

interface FrontRow extends KeyRow {
  readonly thread_id: Buffer;
  readonly scope_queue_id: number;
  readonly size: number;
  readonly pinned: number;
  readonly id: string | null;
  readonly queue_id: number;
  readonly ready_at: Date | null;
  readonly enqueued_at: Date;
  readonly paused: number;
  readonly key_paused: number | string | null;
  readonly started_at: Date | null;
  readonly held_at: Date | null;
  readonly hold_queue_id: number | null;
}

const keyOf = (row: KeyRow): string => row.thread_key.toString('hex');
const keysAtOnce = 1_000;

/** Lists the `finished_hour` values from `fromMs` to `nowMs`. */
export const hoursSince = (fromMs: number, nowMs: number): number[] => {
  const first = Math.floor(fromMs / hourMs);
  return Array.from({ length: Math.floor(nowMs / hourMs) - first + 1 }, (_, later) => first + later);
};

const readTimes = async (sql: Sql, select: string, parameters: unknown[][]): Promise<Map<string, number>> =>
  new Map(
    (await selectEach<KeyRow & { at: Date }>(sql, select, parameters)).map((row) => [
      keyOf(row),
      row.at.getTime(),
    ]),
  );

const frontOf = (row: FrontRow, longTaskIds: ReadonlySet<string>): ThreadFront['front'] =>
  row.id === null
    ? null
    : {
        id: row.id,
        queueId: row.queue_id,
        startedAtMs: msOrNull(row.started_at),
        readyAtMs: msOrNull(row.ready_at),
        enqueuedAtMs: row.enqueued_at.getTime(),
        // A paused limit key is treated like a paused queue when deciding whether the thread is stuck.
        isQueuePaused: row.paused === 1 || Number(row.key_paused) === 1,
        isRunLong: longTaskIds.has(row.id),
      };

/**
 * Reads each thread's state and its front task (the running task, or else the head), in no particular order. Threads
 * without live tasks are left out. `longTaskIds` has the tasks that have been running unusually long.
 */
export const readThreadFronts = async (
  sql: Sql,
  keys: Iterable<string>,
  longTaskIds: ReadonlySet<string>,
  nowMs: number,
): Promise<ThreadFront[]> => {
  const rows: FrontRow[] = [];
  for (const some of batchesWithin(keys, keysAtOnce, () => 1))
    rows.push(...(await sql.rows<FrontRow>(selectFronts, [keyValues(some)])));
  // Find out since when the next task has been due, in the threads whose front task is pinned. Only a pinned task can
  // stay at the front while another task is due earlier.
  const blocking = rows.filter((row) => row.pinned === 1 && row.size > 1 && row.held_at === null);
  const nextDue = await readTimes(
    sql,
    selectNextDue,
    blocking.map((row) => [row.thread_key, BigInt(row.id ?? 0)]),
  );
  const threads = rows.map((row): ThreadFront => ({
    key: keyOf(row),
    threadId: row.thread_id.toString('utf8'),
    scopeQueueId: row.scope_queue_id,
    size: row.size,
    heldAtMs: msOrNull(row.held_at),
    holdQueueId: row.hold_queue_id,
    front: frontOf(row, longTaskIds),
    nextDueAtMs: nextDue.get(keyOf(row)) ?? null,
    lastEndedAtMs: null,
  }));
  // A thread's wait counts from its latest completion at the earliest, so a recent completion can only make it look
  // less stuck. Look up completions only for the threads that seem stuck without them.
  const waiting = threads.filter((thread) => ['ready', 'retry'].includes(stuckOf(thread, nowMs)?.kind ?? ''));
  const lastEnds = await readTimes(
    sql,
    selectLastEnd,
    waiting.map(({ key }) => [hoursSince(nowMs - hourMs, nowMs), Buffer.from(key, 'hex')]),
  );
  return threads.map((thread) => ({ ...thread, lastEndedAtMs: lastEnds.get(thread.key) ?? null }));
};

/**
 * How many rows to sample when looking for threads by lease, by ready or waiting task, or by id prefix. All sizes but the
 * last are divided among the queues, so that more queues do not mean a much slower read.
 */
export const mostSampled = { leases: 2_000, ready: 500, waiting: 1_000, ofPrefix: 200 } as const;
const fewestOfQueue = 10;

const selectLeased = `(
  SELECT queue_id, slot AS thread_key FROM leases FORCE INDEX (leases_by_queue) WHERE queue_id = ? LIMIT ?)`;
const selectReady = `(SELECT queue_id, thread_key ${fromFirstReady})`;
const selectWaiting = `(SELECT queue_id, thread_key ${fromMainLane} AND ready_at IS NULL LIMIT ?)`;
const selectOfPrefix = `
  SELECT thread_key FROM threads FORCE INDEX (threads_by_id) WHERE thread_id LIKE ? ORDER BY thread_id LIMIT ?`;

export interface KeySample {
  readonly found: readonly { readonly key: string; readonly queueId: number }[];
  /** The queues that reached their sample limit, and so may have more rows. */
  readonly cutQueueIds: ReadonlySet<number>;
}

const shareOf = (most: number, queueIds: readonly number[]): number =>
  Math.max(fewestOfQueue, Math.ceil(most / queueIds.length));

const sampleQueues = async (
  sql: Sql,
  select: string,
  queueIds: readonly number[],
  most: number,
): Promise<KeySample> => {
  const share = shareOf(most, queueIds);
  const rows = await selectEach<{ queue_id: number; thread_key: Buffer | null }>(
    sql,
    select,
    queueIds.map((id) => [id, share]),
  );
  const full = [...Map.groupBy(rows, (row) => row.queue_id)].filter(([, some]) => some.length === share);
  return {
    found: rows.flatMap(({ thread_key: key, queue_id: queueId }) =>
      key === null ? [] : { key: key.toString('hex'), queueId },
    ),
    cutQueueIds: new Set(full.map(([id]) => id)),
  };
};

/**
 * Samples the threads that have a running task, by reading the keys of leases. The sample can include the lease keys of
 * tasks without a thread, which simply match no thread.
 */
export const sampleLeasedThreads = (sql: Sql, queueIds: readonly number[]): Promise<KeySample> =>
  sampleQueues(sql, selectLeased, queueIds, mostSampled.leases);

/** Samples the threads of the first ready tasks in each queue's main lane, which have waited longest. */
export const sampleReadyThreads = (sql: Sql, queueIds: readonly number[]): Promise<KeySample> =>
  sampleQueues(sql, selectReady, queueIds, mostSampled.ready);

/** Samples the threads of the first ready tasks in the lanes of limit keys. */
export const sampleParkedThreads = async (sql: Sql, queueIds: readonly number[]): Promise<KeySample> => {
  const { tasks, cutQueueIds } = await sampleParked(sql, queueIds, shareOf(mostSampled.ready, queueIds));
  const found = tasks.flatMap(({ threadKey: key, queueId }) => (key === null ? [] : { key, queueId }));
  return { found, cutQueueIds };
};

/** Samples the threads in which tasks of each queue wait behind another task or a hold. */
export const sampleWaitingThreads = (sql: Sql, queueIds: readonly number[]): Promise<KeySample> =>
  sampleQueues(sql, selectWaiting, queueIds, mostSampled.waiting);

export const sampleThreadsOfPrefix = async (sql: Sql, prefix: string): Promise<string[]> =>
  (await sql.rows<KeyRow>(selectOfPrefix, [likePrefix(prefix), mostSampled.ofPrefix])).map(keyOf);
