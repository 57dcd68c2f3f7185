/**
 * Finds the queues that use a limit key. Tasks are not indexed by limit key, so this scans live tasks for a limited
 * time.
 */
import type { Sql } from '../../database/pipelined-session.js';

const tasksInStep = 5_000;
const budgetMs = 500;
const aboveEveryId = 2n ** 63n - 1n;

const selectIndexed = `
  SELECT /* any order */ queue_id FROM overrides FORCE INDEX (PRIMARY) WHERE queue_id IN (?) AND limit_key = ? AND expires_at > NOW(3)
  UNION SELECT queue_id FROM lanes FORCE INDEX (PRIMARY) WHERE queue_id IN (?) AND lane = ?
  UNION SELECT /* scan: the running tasks of one key */ queue_id FROM leases FORCE INDEX (leases_by_queue) WHERE queue_id IN (?) AND limit_key = ?`;
const selectStep = (order: 'ASC' | 'DESC'): string => `
  SELECT /* scan: a step of live tasks */ IF(limit_key = ?, queue_id, 0) AS found_in, COUNT(*) AS tasks,
    COUNT(limit_key) AS keyed, CAST(MIN(id) AS CHAR) AS lowest_id
  FROM (SELECT id, queue_id, limit_key FROM tasks FORCE INDEX (PRIMARY) WHERE id < ? ORDER BY id ${order} LIMIT ${tasksInStep}) t
  GROUP BY found_in`;

type StepRow = Readonly<Record<'found_in' | 'tasks' | 'keyed' | 'lowest_id', number | string>>;

const sumOf = (rows: readonly StepRow[], name: 'tasks' | 'keyed'): number =>
  rows.reduce((sum, row) => sum + Number(row[name]), 0);

/**
 * Scans one batch of the oldest live tasks, then batches from the newest backwards until the time budget runs out.
 * Stops early if no task in the oldest or the newest batch has any limit key.
 */
const searchLiveTasks = async (sql: Sql, key: Buffer): Promise<StepRow[]> => {
  const deadlineMs = performance.now() + budgetMs;
  const rows = await sql.rows<StepRow>(selectStep('ASC'), [key, aboveEveryId]);
  let [belowId, hasMore] = [aboveEveryId, sumOf(rows, 'tasks') === tasksInStep];
  while (hasMore) {
    const step = await sql.rows<StepRow>(selectStep('DESC'), [key, belowId]);
    rows.push(...step);
    for (const row of step) if (BigInt(row.lowest_id) < belowId) belowId = BigInt(row.lowest_id);
    hasMore =
      sumOf(step, 'tasks') === tasksInStep && sumOf(rows, 'keyed') > 0 && performance.now() < deadlineMs;
  }
  return rows;
};

/**
 * Returns those of `queueIds` in which the limit key has an override or a live task. The scan of tasks has a time
 * budget, so it can miss a queue.
 */
export const findQueuesOfLimitKey = async (
  sql: Sql,
  limitKey: string,
  queueIds: readonly number[],
): Promise<number[]> => {
  if (queueIds.length === 0) return [];
  const key = Buffer.from(limitKey, 'utf8');
  const indexed = await sql.rows<{ queue_id: number }>(selectIndexed, [
    queueIds,
    key,
    queueIds,
    key,
    queueIds,
    key,
  ]);
  const searched = await searchLiveTasks(sql, key);
  const found = new Set([
    ...indexed.map((row) => row.queue_id),
    ...searched.map((row) => Number(row.found_in)),
  ]);
  return queueIds.filter((id) => found.has(id));
};
