/** Selects what "retry now" changes, and gives each task its time (R30). */
import { firstTokenOf } from './first-runs.js';
import { type Condition, type Prepared, valuesOf, whereOf } from './sql.js';
import { liveConditions } from './task-search.js';
import { joinLease } from './task-views.js';

const columns = 'r.id, r.queue_id, r.thread_key, r.thread_id, r.scheduled_at';

/** Whether a live task `t` has failed, or restarts a dead one. A restart that was given a later time keeps that time. */
export const hasFailed: Condition = [
  '(t.attempt > 0 OR (t.restarted_from IS NOT NULL AND t.scheduled_at <= NOW(3)))',
];

/**
 * The subjects of an operation, with their new time as `since`. `failed` selects ENQUEUED tasks that have failed. The
 * failed members of their threads get the milliseconds before the earliest time of the thread. Equal times would not
 * do, because ids do not give the order of first runs.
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
  const placeFromEnd = `ROW_NUMBER() OVER (
    PARTITION BY r.thread_key ORDER BY r.first_token IS NULL DESC, r.first_token DESC, r.id DESC)`;
  return [
    `SELECT ${columns}, r.earliest_at - INTERVAL r.place / 1000 SECOND AS since, NULL AS error_group, FALSE AS is_pinned,
       r.first_token AS run_token
     FROM (SELECT r.*, ${placeFromEnd} AS place FROM (${members}) r) r
     UNION ALL
     SELECT ${columns}, NOW(3), NULL, FALSE, NULL FROM (${failed}) r WHERE r.thread_key IS NULL AND r.scheduled_at > NOW(3)`,
    [...failedValues, ...valuesOf(conditions), ...failedValues],
  ];
};
