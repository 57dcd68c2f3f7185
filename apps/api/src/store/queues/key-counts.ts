/** Counts the tasks of a queue by limit key. It reads index entries, and one row for each key and each running task. */
import { type LimitKeyCounts, limits } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';

/** The counts of one key, as if its queue were not paused. */
export interface KeyCounts extends Omit<LimitKeyCounts, 'paused'> {
  readonly oldestReadyMs: number | null;
}

export interface QueueKeyCounts {
  readonly byKey: ReadonlyMap<string, KeyCounts>;
  /** The ENQUEUED tasks among those counted, with or without a key. */
  readonly enqueued: number;
  /** False if the queue has more live or dead tasks than one read counts. */
  readonly isComplete: boolean;
}

export const noTasks: KeyCounts = {
  ready: 0,
  waiting: 0,
  scheduled: 0,
  backoff: 0,
  running: 0,
  failing: 0,
  dead: 0,
  oldestReadyMs: null,
};

/**
 * A task that is enqueued with a time in the past has not waited since that time. The index lacks `enqueued_at`, so a
 * key's wait begins no earlier than the enqueue of the first of its ready tasks.
 */
const countLive = `
  SELECT /* scan: the index entries of a queue, up to a limit */ k.limit_key, k.tasks, k.ready, k.unready, k.backoff, k.attempted,
    CAST(GREATEST(k.ready_at, f.enqueued_at) AS DATETIME(3)) AS since
  FROM (
    SELECT limit_key, COUNT(*) AS tasks, SUM(ready_at <= NOW(3)) AS ready, SUM(ready_at IS NULL) AS unready,
      SUM(ready_at > NOW(3) AND attempt > 0) AS backoff, SUM(attempt > 0) AS attempted,
      MIN(ready_at) AS ready_at, MIN(IF(ready_at <= NOW(3), id, NULL)) AS first_id
    FROM (SELECT id, limit_key, ready_at, attempt FROM tasks FORCE INDEX (tasks_ready) WHERE queue_id = ? LIMIT ?) e
    GROUP BY limit_key) k
  LEFT JOIN tasks f FORCE INDEX (PRIMARY) ON f.id = k.first_id`;
const countRunning = `
  SELECT /* scan: the running tasks of a queue */ t.limit_key, COUNT(*) AS tasks, SUM(t.attempt = 1) AS first_attempts
  FROM leases l FORCE INDEX (leases_by_queue) STRAIGHT_JOIN tasks t FORCE INDEX (PRIMARY) ON t.id = l.task_id
  WHERE l.queue_id = ? GROUP BY t.limit_key`;
const countDead = `
  SELECT /* scan: the index entries of a queue, up to a limit */ limit_key, COUNT(*) AS tasks
  FROM (SELECT limit_key FROM dead_tasks FORCE INDEX (dead_tasks_by_key) WHERE queue_id = ? AND limit_key IS NOT NULL LIMIT ?) e
  GROUP BY limit_key`;

type Row<Count extends string = never> = { readonly limit_key: Buffer | null } & Readonly<
  Record<'tasks' | Count, number | string | null>
>;
type LiveRow = Row<'ready' | 'unready' | 'backoff' | 'attempted'> & { readonly since: Date | null };

/** No key is empty, so the empty text stands for the tasks without one. */
const keyOf = (row: Row): string => row.limit_key?.toString('utf8') ?? '';
const tasksOf = (rows: readonly Row[]): number => rows.reduce((sum, row) => sum + Number(row.tasks), 0);

/**
 * Counts the live and the dead tasks of each key. Call it in a snapshot: a running task looks like a waiting one in the
 * index, so its lease is subtracted. All statements are sent at once.
 */
export const countByKey = async (
  sql: Sql,
  queueId: number,
  mostTasks: number = limits.countedByKey,
): Promise<QueueKeyCounts> => {
  const [live, running, dead] = await Promise.all([
    sql.rows<LiveRow>(countLive, [queueId, mostTasks + 1]),
    sql.rows<Row<'first_attempts'>>(countRunning, [queueId]),
    sql.rows<Row>(countDead, [queueId, mostTasks + 1]),
  ]);
  const byKey = new Map<string, KeyCounts>();
  for (const row of live) {
    const [ready, waiting, backoff] = [Number(row.ready), Number(row.unready), Number(row.backoff)];
    byKey.set(keyOf(row), {
      ...noTasks,
      ready,
      waiting,
      scheduled: Number(row.tasks) - ready - waiting - backoff,
      backoff,
      failing: Number(row.attempted),
      oldestReadyMs: row.since?.getTime() ?? null,
    });
  }
  for (const row of running) {
    const counts = byKey.get(keyOf(row)) ?? noTasks;
    // A read that has reached its limit may have missed running tasks.
    byKey.set(keyOf(row), {
      ...counts,
      running: Number(row.tasks),
      waiting: Math.max(0, counts.waiting - Number(row.tasks)),
      failing: Math.max(0, counts.failing - Number(row.first_attempts)),
    });
  }
  for (const row of dead)
    byKey.set(keyOf(row), { ...(byKey.get(keyOf(row)) ?? noTasks), dead: Number(row.tasks) });
  const enqueued = byKey.values().reduce((sum, counts) => sum + enqueuedOf(counts), 0);
  byKey.delete('');
  return { byKey, enqueued, isComplete: Math.max(tasksOf(live), tasksOf(dead)) <= mostTasks };
};

export const enqueuedOf = ({ ready, waiting, scheduled, backoff }: KeyCounts): number =>
  ready + waiting + scheduled + backoff;

const selectQueuesOfKey = `
  SELECT /* any order */ queue_id FROM overrides FORCE INDEX (PRIMARY) WHERE queue_id IN (?) AND limit_key = ? AND expires_at > NOW(3)
  UNION SELECT queue_id FROM lanes FORCE INDEX (PRIMARY) WHERE queue_id IN (?) AND lane = ?
  UNION SELECT /* scan: the running tasks of one key */ queue_id FROM leases FORCE INDEX (leases_by_queue) WHERE queue_id IN (?) AND limit_key = ?`;

/** Finds the queues in which a key has an override, parked tasks or running tasks. Unlike a shared count, this is current. */
export const findQueuesOfKey = async (
  sql: Sql,
  queueIds: readonly number[],
  limitKey: string,
): Promise<Set<number>> => {
  if (queueIds.length === 0) return new Set();
  const values = [queueIds, Buffer.from(limitKey, 'utf8')];
  const rows = await sql.rows<{ queue_id: number }>(selectQueuesOfKey, [...values, ...values, ...values]);
  return new Set(rows.map((row) => row.queue_id));
};
