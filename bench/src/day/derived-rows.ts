import { membersPerWaitingThread, scopeOfQueue } from './task-rows.js';

const insertAttempts = (tasks: string): string => `
  INSERT INTO failed_attempts (task_id, attempt, token, lapsed, worker_id, started_at, ended_at, error_type,
    error_message, queue_id, thread_key)
  SELECT id, n, settled_token - 2 + n, 0, 'worker-0', enqueued_at + INTERVAL n * 1000000 - 5000 MICROSECOND,
    enqueued_at + INTERVAL n SECOND, error_type, error_message, queue_id, thread_key
  FROM (SELECT 1 AS n UNION ALL SELECT 2) attempts, ${tasks} ORDER BY id, n`;

const insertTags = (table: string): string =>
  `INSERT INTO task_tags (tag, task_id) SELECT tags ->> '$[0]', id FROM ${table} WHERE tags IS NOT NULL`;

const countOf = (table: string, condition = 'TRUE'): string =>
  `(SELECT COUNT(*) FROM ${table} WHERE queue_id = q.id AND ${condition})`;

/** The statements that write what the service keeps beside its tasks. They need the indexes of the tasks' tables. */
export const insertDerivedRows: readonly string[] = [
  `INSERT INTO threads (thread_key, thread_id, scope_queue_id, front_task_id, size, created_at)
   SELECT thread_key, thread_id, ${scopeOfQueue}, id, ${membersPerWaitingThread}, enqueued_at
   FROM tasks FORCE INDEX (PRIMARY) WHERE ready_at IS NOT NULL ORDER BY thread_key`,
  insertAttempts('dead_tasks'),
  insertAttempts('finished_tasks WHERE queue_id IN (SELECT id FROM queues) AND state = 2'),
  ...['tasks', 'dead_tasks', 'finished_tasks'].map(insertTags),
  `INSERT INTO error_groups (error_group, queue_id, error_type, message, dead, threads, first_seen_at, last_seen_at,
     sample_task_id)
   SELECT error_group, MIN(queue_id), MIN(error_type), MIN(error_message), COUNT(*), COUNT(DISTINCT thread_key),
     MIN(died_at), MAX(died_at), MAX(id)
   FROM dead_tasks GROUP BY error_group`,
  `INSERT INTO error_group_threads (error_group, thread_key, dead)
   SELECT error_group, thread_key, COUNT(*) FROM dead_tasks GROUP BY 1, 2 ORDER BY 1, 2`,
  `INSERT INTO error_group_hours (error_group, hour_at, deaths)
   SELECT error_group, DATE_FORMAT(died_at, '%Y-%m-%d %H:00:00'), COUNT(*) FROM dead_tasks GROUP BY 1, 2`,
  `REPLACE INTO counters (queue_id, slot, live, in_progress, waiting, dead, completed)
   SELECT q.id, 0, ${countOf('tasks')}, 0, ${countOf('tasks', 'ready_at IS NULL')}, ${countOf('dead_tasks')},
     ${countOf('finished_tasks', 'state = 1')}
   FROM queues q`,
];
