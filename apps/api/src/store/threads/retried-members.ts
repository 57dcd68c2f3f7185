/** Selects the tasks that "retry now" reschedules, and computes their new times (R30). */
import { byFirstRun, firstTokenOf } from '../dead-tasks/first-runs.js';
import { type Condition, type Prepared, valuesOf, whereOf } from '../sql/statements.js';
import { liveConditions } from '../search/task-conditions.js';
import { joinLease } from '../tasks/task-views.js';

const columns = 'r.id, r.queue_id, r.thread_key, r.thread_id, r.scheduled_at';
const startOfTimes = "CAST('1970-01-01' AS DATETIME(3))";

/**
 * Matches a live task `t` that has failed an attempt, or that is the restart of a dead task. A restart that has not run
 * yet matches only once it is due.
 */
export const hasFailed: Condition = [
  '(t.attempt > 0 OR (t.restarted_from IS NOT NULL AND t.scheduled_at <= NOW(3)))',
];

/**
 * Selects the tasks for a "retry now", with each task's new scheduled time as `since`. `failed` is a query for ENQUEUED
 * tasks that have failed.
 *
 * A thread's failed tasks must run before its other tasks, in the order in which they first ran. So they are scheduled
 * one millisecond apart, just before the thread's earliest task (or before now, if that is earlier). With equal times,
 * they would run in id order instead.
 *
 * If those times would fall before 1970, which is not allowed, they start at 1970 instead. The time then advances only
 * where id order would be wrong. Keeping the times this low lets the tasks run before newer tasks that are also
 * scheduled for the start of 1970.
 */
export const selectRetried = (
  [failed, failedValues]: Prepared,
  coveredQueueIds: readonly number[] | null,
): Prepared => {
  const conditions = [...liveConditions({ state: 'ENQUEUED' }), hasFailed];
  if (coveredQueueIds !== null) conditions.push(['t.queue_id IN (?)', coveredQueueIds]);
  const threads = `
    SELECT m.thread_key, LEAST(MIN(m.scheduled_at), NOW(3)) AS earliest_at
    FROM (SELECT DISTINCT f.thread_key FROM (${failed}) f WHERE f.thread_key IS NOT NULL) k
    STRAIGHT_JOIN tasks m FORCE INDEX (tasks_line) ON m.thread_key = k.thread_key
    GROUP BY m.thread_key`;
  const members = `
    SELECT t.id, t.queue_id, t.thread_key, t.thread_id, t.scheduled_at, w.earliest_at, ${firstTokenOf('t')} AS first_token
    FROM (${threads}) w STRAIGHT_JOIN tasks t FORCE INDEX (tasks_line) ON t.thread_key = w.thread_key
    ${joinLease} WHERE ${whereOf(conditions)}`;
  const inOrder = `PARTITION BY r.thread_key ORDER BY ${byFirstRun('r')}`;
  const placed = `
    SELECT r.*, ROW_NUMBER() OVER (${inOrder}) AS place, LAG(r.id) OVER (${inOrder}) AS previous_id,
      COUNT(*) OVER (PARTITION BY r.thread_key) AS retried
    FROM (${members}) r`;
  const stepped = `
    SELECT r.*, TIMESTAMPDIFF(MICROSECOND, ${startOfTimes}, r.earliest_at) >= r.retried * 1000 AS has_room,
      COUNT(IF(r.previous_id > r.id, 1, NULL)) OVER (
        PARTITION BY r.thread_key ORDER BY r.place ROWS UNBOUNDED PRECEDING) AS steps
    FROM (${placed}) r`;
  const time = `IF(r.has_room, r.earliest_at - INTERVAL (r.retried + 1 - r.place) * 1000 MICROSECOND,
    ${startOfTimes} + INTERVAL r.steps * 1000 MICROSECOND)`;
  return [
    `SELECT ${columns}, CAST(${time} AS DATETIME(3)) AS since, NULL AS error_group, FALSE AS is_pinned,
       r.first_token AS run_token
     FROM (${stepped}) r
     UNION ALL
     SELECT ${columns}, NOW(3), NULL, FALSE, NULL FROM (${failed}) r WHERE r.thread_key IS NULL AND r.scheduled_at > NOW(3)`,
    [...failedValues, ...valuesOf(conditions), ...failedValues],
  ];
};
