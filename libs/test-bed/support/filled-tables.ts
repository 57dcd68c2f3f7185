import type { Database } from '@spool/api/database/database.js';
import {
  addStatistics,
  bucketOf,
  emptyHistogram,
  everyQueueId,
  type Histogram,
  histogramBuckets,
  type StatisticsRow,
} from '@spool/api/store/monitoring/queue-stats.js';
import { carriedFrom, carriedInto } from '@spool/api/store/tasks/tasks.js';
import { threadKeyOf } from '@spool/api/store/threads/threads.js';
import type { BareStore, PlainTask } from './bare-store.js';
import type { TestSpool } from './spool.js';

const queuesBeside = ['invoices', 'emails', 'reports'] as const;
const membersOfThread = 20;
const tasksAtOnce = 1_000;

const buckets = Array.from({ length: histogramBuckets }, (_, bucket) => bucket);

/** Copies of the live tasks as dead, finished and leased ones. */
const taskCopies = [
  `INSERT INTO dead_tasks (id, ${carriedInto}, died_at, error_type, error_message, error_group, settled_token)
   SELECT t.id + 1000000, ${carriedFrom('t')}, NOW(3) - INTERVAL t.id SECOND, 'HTTP_503', 'Refused', UNHEX(LPAD(HEX(t.id % 50), 16, '0')), t.id
   FROM tasks t`,
  `INSERT INTO finished_tasks (id, ${carriedInto}, state, finished_at, error_message)
   SELECT t.id + 2000000, ${carriedFrom('t')}, 1 + t.id % 3, NOW(3) - INTERVAL t.id SECOND, 'Refused' FROM tasks t`,
  `INSERT INTO leases (slot, task_id, queue_id, worker_id, started_at, expires_at)
   SELECT UNHEX(LPAD(HEX(t.id), 32, '0')), t.id, t.queue_id, 'worker-1', NOW(3), NOW(3) + INTERVAL t.id - 100 SECOND
   FROM tasks t`,
];

/** Copies of the live tasks for the other tables. */
const copies = [
  `INSERT INTO error_groups (error_group, queue_id, message, dead, threads, first_seen_at, last_seen_at, sample_task_id)
   SELECT UNHEX(LPAD(HEX(t.id), 16, '0')), t.queue_id, 'Refused', t.id % 100, t.id % 50, NOW(3) - INTERVAL t.id SECOND,
     NOW(3) - INTERVAL t.id SECOND, t.id + 1000000 FROM tasks t`,
  `INSERT INTO error_group_hours (error_group, hour_at, deaths)
   SELECT UNHEX(LPAD(HEX(t.id), 16, '0')), NOW() - INTERVAL 1 HOUR, 1 FROM tasks t`,
  `INSERT INTO error_group_threads (error_group, thread_key, dead)
   SELECT UNHEX(LPAD(HEX(t.id), 16, '0')), t.thread_key, 1 FROM tasks t WHERE t.thread_key IS NOT NULL`,
  `INSERT INTO error_group_changes (task_id, died_at, step, times, queue_id)
   SELECT t.id + 1000000, NOW(3), 1, 1, t.queue_id FROM tasks t`,
  `INSERT INTO statistics (queue_id, width_s, bucket_at, enqueued, completed, failed, died, depth, in_progress, dead,
     ${['wait', 'run'].flatMap((kind) => buckets.map((bucket) => `${kind}_${bucket}`)).join(', ')})
   SELECT t.queue_id, 10, NOW() - INTERVAL 10 * t.id SECOND, 1, 1, 1, 1, 1, 1, 1, ${buckets.map(() => '1, 1').join(', ')}
   FROM tasks t`,
  `INSERT INTO failed_attempts (task_id, attempt, token, lapsed, worker_id, started_at, ended_at, error_message)
   SELECT t.id, 1, t.id, 0, 'worker-1', NOW(3), NOW(3), 'Refused' FROM tasks t`,
  `INSERT INTO thread_holds (thread_key, thread_id, scope_queue_id, queue_id, reason, held_by, held_at, expires_at)
   SELECT UNHEX(LPAD(HEX(t.id), 32, '0')), t.id, 0, t.queue_id, 'audit', 'system', t.scheduled_at,
     NOW(3) + INTERVAL t.id - 100 SECOND FROM tasks t`,
  `INSERT INTO task_logs (task_id, log) SELECT t.id, '{}' FROM tasks t`,
  `INSERT INTO awaited_endings (id, expires_at, record, payload)
   SELECT t.id + 3000000, NOW(3) + INTERVAL t.id - 100 SECOND, '{}', t.payload FROM tasks t`,
  `INSERT INTO idempotency_keys (digest, expires_at)
   SELECT UNHEX(LPAD(HEX(t.id), 32, '0')), NOW(3) + INTERVAL t.id - 100 SECOND FROM tasks t`,
  `INSERT INTO dedup_keys (queue_id, dedup_key, task_id, expires_at)
   SELECT t.queue_id, t.id, t.id, NOW(3) + INTERVAL t.id - 100 SECOND FROM tasks t`,
  `INSERT INTO transaction_marks (mark, made_at) SELECT UNHEX(LPAD(HEX(t.id), 32, '0')), NOW(3) FROM tasks t`,
  `INSERT INTO operations (action, state, attention, filter, created_by, is_past_canary, total, done, failed, undone, paced_until_us,
     created_at, finished_at)
   SELECT 'restart', 'completed', t.id % 3, '{}', 'key:1', 0, 1, 1, 0, 0, 0, NOW(3), NOW(3) - INTERVAL t.id HOUR FROM tasks t`,
  `INSERT INTO operation_queues (operation_id, queue_id, name) SELECT 1 + t.id % 20, 1000 + t.id, 'orders' FROM tasks t`,
  `INSERT INTO operation_tasks (operation_id, place, task_id, queue_id, died_at, error_group, outcome, new_id)
   SELECT 1 + t.id % 20, t.id, t.id + 2000000, 1000 + t.id, NOW(3), UNHEX(LPAD(HEX(t.id % 50), 16, '0')), 1 + t.id DIV 20 % 8, t.id FROM tasks t`,
  `INSERT INTO operation_counts (operation_id, kind, error_group, slot, count, sample_id)
   SELECT t.id, 1 + t.id % 4, UNHEX(LPAD(HEX(t.id % 50), 16, '0')), 0, 1, t.id FROM tasks t`,
  `INSERT INTO audit_log (at, actor, actor_type, actor_name, action, target)
   SELECT NOW(3) - INTERVAL t.id SECOND, CONCAT('operator:', t.id % 20), 'operator', t.id % 20,
     IF(t.id % 2 = 0, 'queue.pause', 'queue.resume'), CONCAT('queue:', t.id % 50) FROM tasks t`,
  'UPDATE audit_log SET is_indexed = 1',
  `INSERT INTO audit_mentions SELECT CONCAT('task:', a.id), a.at, a.id FROM audit_log a`,
  'INSERT INTO audited_tasks SELECT t.id, t.id % 20, NOW(3) - INTERVAL t.id SECOND FROM tasks t',
  `INSERT INTO schedules (name, queue_id, configuration, payload, payload_bytes, tick_at, run_at, runs, created_at, updated_at)
   SELECT CONCAT('schedule-', t.id), t.queue_id, '{}', 'null', 4, NOW(3) + INTERVAL t.id - 3 SECOND, NOW(3) + INTERVAL t.id - 3 SECOND,
     100, NOW(3), NOW(3) FROM tasks t`,
  `INSERT INTO schedule_runs (schedule_id, due_at, number, outcome)
   SELECT 1 + t.id DIV 100, '2026-01-01' + INTERVAL t.id SECOND, 1 + t.id % 100, 3 FROM tasks t`,
  `INSERT INTO lanes (queue_id, lane, ready_priority, ready_at, id)
   SELECT t.queue_id, t.id, t.id % 10, t.scheduled_at, t.id FROM tasks t`,
  `INSERT INTO rate_buckets (queue_id, limit_key, missing_tokens, counted_at, expires_at)
   SELECT t.queue_id, t.id, 1, NOW(3), NOW(3) + INTERVAL t.id - 100 SECOND FROM tasks t`,
  `INSERT INTO overrides (queue_id, limit_key, paused_at, paused_until, paused_by, expires_at)
   SELECT t.queue_id, t.id, NOW(3), NOW(3) + INTERVAL t.id - 100 SECOND, 'key:1', NOW(3) + INTERVAL t.id - 100 SECOND FROM tasks t`,
  `INSERT INTO task_tags (tag, task_id) SELECT CONCAT('order:', t.id % 5000), t.id FROM tasks t`,
  `INSERT INTO joins (queue_id, state, wait_for_dead, final_queue_id, final_task, final_payload, created_at, closed_at, kept_from)
   SELECT t.queue_id, IF(t.id % 2, 'open', 'closed'), 1, t.queue_id, '{}', '1', NOW(3), IF(t.id % 2, NULL, NOW(3)), IF(t.id % 4, NULL, NOW(3)) FROM tasks t`,
  'INSERT INTO join_counts SELECT t.id, 0, 1, 0, 0, 0, 0, 0 FROM tasks t',
  'INSERT INTO deleted_tasks SELECT t.id, t.queue_id, NOW(3) FROM tasks t',
  'INSERT INTO join_tasks SELECT t.id % 100, t.id FROM tasks t',
  'INSERT INTO expiry_checks SELECT t.id, NOW(3) + INTERVAL t.id - 100 SECOND FROM tasks t',
  'INSERT INTO worker_attempts SELECT t.queue_id, NOW() - INTERVAL t.id % 15 MINUTE, t.id, 1, 0 FROM tasks t',
  'INSERT INTO suspect_holders SELECT t.id, t.id, NOW(3) FROM tasks t',
  'INSERT INTO id_spans SELECT t.id, t.id, t.enqueued_at, t.enqueued_at, NULL FROM tasks t',
  'INSERT INTO breakers (queue_id) SELECT t.id FROM tasks t',
  'INSERT INTO recent_attempts (queue_id) SELECT t.id FROM tasks t',
  // In front of the ready tasks: urgent ones that are not due, and parked ones.
  'UPDATE tasks SET priority = 0, ready_priority = 0 WHERE ready_at > NOW(3)',
  `UPDATE tasks SET limit_key = 'a', lane = 'a' WHERE ready_at <= NOW(3) AND id % 3 = 0`,
  `INSERT INTO workers (worker_id, queue_id, last_call_at) SELECT t.id, t.queue_id, NOW(3) FROM tasks t`,
];
const filledTables = [
  'queues',
  'tasks',
  'threads',
  'thread_holds',
  'leases',
  'dead_tasks',
  'statistics',
  'error_groups',
  'error_group_hours',
  'error_group_threads',
  'error_group_changes',
  'finished_tasks',
  'failed_attempts',
  'task_logs',
  'awaited_endings',
  'idempotency_keys',
  'dedup_keys',
  'transaction_marks',
  'workers',
  'worker_attempts',
  'suspect_holders',
  'audit_log',
  'audit_mentions',
  'audited_tasks',
  'operations',
  'operation_queues',
  'operation_tasks',
  'operation_counts',
  'schedules',
  'schedule_runs',
  'task_tags',
  'joins',
  'join_counts',
  'join_tasks',
  'deleted_tasks',
  'expiry_checks',
  'id_spans',
  'breakers',
  'recent_attempts',
  'lanes',
  'rate_buckets',
  'overrides',
  // It keeps its one row. MySQL would count the first opening of the table among the reads of a statement.
  'primary_server',
  'missing_commits',
];

/** Half of the tasks have no thread, half are in threads of twenty; some are due, some much later. */
const plainTaskOf = (number: number): PlainTask => ({
  scheduledAtMs: Date.now() + (number % 5 === 0 ? 3_600_000 + number : -number),
  ...(number % 2 === 0 ? {} : { thread: `thread-${Math.floor(number / membersOfThread)}` }),
});

/** Fills the tables of tasks and the leases with this number of rows each, most in the queue `orders`. */
export const fillTasks = async (store: BareStore, rows: number): Promise<void> => {
  for (const queue of queuesBeside) await store.addQueue(queue);
  for (let from = 0; from < rows; from += tasksAtOnce) {
    const count = Math.min(tasksAtOnce, rows - from);
    const tasks = Array.from({ length: count }, (_, index) => plainTaskOf(from + index));
    await store.enqueue(tasks, from % (10 * tasksAtOnce) === tasksAtOnce ? 'invoices' : 'orders');
  }
  for (const copy of taskCopies) await store.byHand(copy);
  await store.database.read((sql) => sql.rows('ANALYZE TABLE tasks, dead_tasks, finished_tasks, leases'));
};

/** Fills every large table with this number of rows, and analyses the tables. */
export const fillTables = async (store: BareStore, rows: number): Promise<void> => {
  await fillTasks(store, rows);
  for (const copy of copies) await store.byHand(copy);
  await store.database.read((sql) => sql.rows(`ANALYZE TABLE ${filledTables.join(', ')}`));
};

const rowsAtOnce = 100_000;
/** Far above the ids of the service in a test; each queue has its own range, and one group of errors. */
const idsOfQueue = 1_000_000_000;

const digits =
  '(SELECT 0 AS d' + Array.from({ length: 9 }, (_, index) => ` UNION ALL SELECT ${index + 1}`).join('') + ')';
/** Selects each `number` from 0 to 99,999. */
export const numbers = `
  SELECT a.d + 10 * b.d + 100 * c.d + 1000 * e.d + 10000 * f.d AS number
  FROM ${digits} a, ${digits} b, ${digits} c, ${digits} e, ${digits} f`;
const insertManyDead = `
  INSERT INTO dead_tasks (id, queue_id, attempt, max_attempts, scheduled_at, enqueued_at, payload, payload_bytes, died_at,
    error_type, error_message, error_group)
  SELECT ? + n.number, ?, 1, 1, NOW(3) - INTERVAL n.number SECOND, NOW(3), '{"order":1}', 11, NOW(3), 'HTTP_503', 'Refused',
    UNHEX(LPAD(HEX(?), 16, '0'))
  FROM (${numbers}) n WHERE n.number < ?`;

/** Inserts dead tasks into a queue's DLQ, with their counters and group. */
export const fillDlq = async (database: Database, queue: string, count: number): Promise<void> => {
  await database.write(async (sql) => {
    const [row] = await sql.rows<{ id: number }>('SELECT id FROM queues WHERE name = ?', [queue]);
    const queueId = row?.id ?? 0;
    const firstId = queueId * idsOfQueue;
    for (let from = 0; from < count; from += rowsAtOnce)
      await sql.change(insertManyDead, [
        firstId + from,
        queueId,
        queueId,
        Math.min(rowsAtOnce, count - from),
      ]);
    await sql.change(
      `INSERT INTO counters (queue_id, slot, live, in_progress, waiting, dead, completed) VALUES (?, 0, 0, 0, 0, ?, 0)
       ON DUPLICATE KEY UPDATE dead = dead + VALUES(dead)`,
      [queueId, count],
    );
    await sql.change(
      `INSERT INTO error_groups (error_group, queue_id, message, dead, threads, first_seen_at, last_seen_at, sample_task_id)
       VALUES (UNHEX(LPAD(HEX(?), 16, '0')), ?, 'Refused', ?, 0, NOW(3), NOW(3), ?)`,
      [queueId, queueId, count, firstId],
    );
  });
};

/** Inserts completed copies of a live task with their counters: a third finished two days ago, the rest within an hour. */
export const fillFinished = async (
  { database }: Pick<TestSpool, 'database'>,
  { queue, modelId, count }: { readonly queue: string; readonly modelId: string; readonly count: number },
): Promise<void> => {
  const first = Number(modelId) + 1_000;
  for (let from = 0; from < count; from += rowsAtOnce) {
    const rows = Math.min(rowsAtOnce, count - from);
    await database.write((sql) =>
      sql.change(
        `INSERT INTO finished_tasks (id, ${carriedInto}, state, finished_at, worker_id, started_at)
         SELECT ? + n.number, ${carriedFrom('t')}, 1,
           CASE WHEN n.number % 3 = 0 THEN NOW(3) - INTERVAL 2 DAY ELSE NOW(3) - INTERVAL n.number % 3600 SECOND END, 'worker-1', NOW(3)
         FROM (${numbers}) n JOIN tasks t ON t.id = ? WHERE n.number < ?`,
        [first + from, modelId, rows],
      ),
    );
  }
  await database.write(async (sql) => {
    await sql.change(
      `INSERT INTO counters (queue_id, slot, live, in_progress, waiting, dead, completed)
       SELECT id, 255, 0, 0, 0, 0, ? FROM queues WHERE name = ?
       ON DUPLICATE KEY UPDATE completed = completed + VALUES(completed)`,
      [count, queue],
    );
  });
  await database.read((sql) => sql.change(`ALTER TABLE tasks AUTO_INCREMENT = ${first + count}`));
  await database.read((sql) => sql.rows('ANALYZE TABLE finished_tasks'));
};

/** Inserts dead copies of a live task with many errors; the scheduled job adds their groups. */
export const fillDead = async (
  { database }: Pick<TestSpool, 'database'>,
  { queue, modelId, count }: { readonly queue: string; readonly modelId: string; readonly count: number },
): Promise<void> => {
  const first = Number(modelId) + 5_000_000;
  const key = Buffer.from(threadKeyOf(0, 'dead'), 'hex');
  await database.write((sql) =>
    sql.change(
      `INSERT INTO dead_tasks (id, ${carriedInto}, died_at, error_type, error_message, error_group)
       SELECT ? + n.number, ${carriedFrom('t')}, NOW(3) - INTERVAL n.number SECOND, 'Refused', CONCAT('Refused by shard ', n.number % 50),
         UNHEX(LPAD(HEX(n.number % 50), 16, '0'))
       FROM (${numbers}) n JOIN tasks t ON t.id = ? WHERE n.number < ? AND ? IS NOT NULL`,
      [first, modelId, count, key],
    ),
  );
  await database.write((sql) =>
    sql.change(
      `INSERT INTO counters (queue_id, slot, live, in_progress, waiting, dead, completed)
       SELECT id, 254, 0, 0, 0, ?, 0 FROM queues WHERE name = ?
       ON DUPLICATE KEY UPDATE dead = dead + VALUES(dead)`,
      [count, queue],
    ),
  );
};

const minuteMs = 60_000;
const minutes = 61;

/** Whether the receiver failed then: for ten minutes, half an hour ago. */
const isOutage = (minutesAgo: number): boolean => minutesAgo > 25 && minutesAgo <= 35;

/** Most durations are usual, a tenth is slow. */
const histogramOf = (count: number, usualMs: number, slowMs: number): Histogram => {
  const histogram = emptyHistogram();
  histogram[bucketOf(usualMs)] = Math.floor(count * 0.9);
  histogram[bucketOf(slowMs)] = Math.ceil(count * 0.1);
  return histogram;
};

const trafficOf = (minutesAgo: number): StatisticsRow => {
  const enqueued = Math.round(140 + 50 * Math.sin(minutesAgo / 7) + 12 * Math.sin(minutesAgo * 2.3));
  const failed = isOutage(minutesAgo) ? Math.round(enqueued * 0.4) : minutesAgo % 9 === 0 ? 3 : 0;
  const completed = enqueued - failed + (minutesAgo > 20 && minutesAgo <= 25 ? 40 : 0);
  const [waitMs, runMs] = isOutage(minutesAgo) ? [800, 2_500] : [90, 250];
  return {
    queueId: everyQueueId,
    counts: { enqueued, completed, failed, died: 0, expired: 0, refused: 0 },
    wait: histogramOf(completed, waitMs / 2, waitMs),
    run: histogramOf(completed, runMs / 2, runMs),
    depth: 0,
    inProgress: 0,
    dead: 0,
  };
};

/** Writes the statistics of an hour, for charts. */
export const noteBusyHour = (database: Database): Promise<void> =>
  database.write(async (sql) => {
    const nowMs = Date.now();
    for (let minutesAgo = 1; minutesAgo <= minutes; minutesAgo += 1)
      await addStatistics(sql, [trafficOf(minutesAgo)], nowMs - minutesAgo * minuteMs);
  });

const sizeFactor = Number(process.env['SPOOL_TEST_SIZE'] ?? '1');

/** A number of the size tests, times SPOOL_TEST_SIZE. */
export const howMany = (count: number): number => Math.max(1, Math.round(count * sizeFactor));
