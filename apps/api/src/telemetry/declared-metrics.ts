/**
 * Every metric of the service. Names begin with `spool_` and end with their unit. `npm run docs:reference` writes the
 * tables of docs/reference/metrics-and-traces.md from these declarations.
 */

/** The metrics of the whole installation, which each replica reads from the database. */
export const metricsOfInstallation = {
  spool_queue_tasks: {
    type: 'gauge',
    labels: ['queue', 'phase'],
    help: 'The number of tasks in each phase. Besides the phases of enqueued tasks, `phase` can be `in_progress`, `dead` or `completed`.',
  },
  spool_queue_oldest_ready_age_seconds: {
    type: 'gauge',
    labels: ['queue'],
    help: 'How long the oldest ready task has waited, or 0 if no task is ready. The tasks of `spool_queue_overridden_tasks` do not count.',
  },
  spool_queue_overridden_tasks: {
    type: 'gauge',
    labels: ['queue'],
    help: 'The number of ready tasks that wait on purpose, because their limit key is paused, or its own lower limits leave no slot or token for them.',
  },
  spool_queue_held_thread_age_seconds: {
    type: 'gauge',
    labels: ['queue'],
    help: 'The longest time that a task has been running while other tasks of its thread wait behind it, or 0 if there is no such task. Despite its name, this metric is not about holds.',
  },
  spool_queue_workers: {
    type: 'gauge',
    labels: ['queue'],
    help: 'The number of workers that asked the queue for tasks in the last five minutes.',
  },
  spool_queue_thread_holds: {
    type: 'gauge',
    labels: ['queue'],
    help: 'The number of threads that are on hold.',
  },
  spool_queue_unhandled_tasks: {
    type: 'gauge',
    labels: ['queue'],
    help: 'The number of ready tasks whose type no worker has asked for in the last half minute, unless such a worker is busy. Spool checks only the first 2,000 ready tasks.',
  },
  spool_queue_limit: {
    type: 'gauge',
    labels: ['queue', 'scope', 'limit'],
    help: 'The value of each limit that you have set on the queue. `scope` is `queue` or `key`, and `limit` is `live`, `in_progress` or `rate` (in tasks per second).',
  },
  spool_queue_paused: {
    type: 'gauge',
    labels: ['queue'],
    help: '1 if the queue is paused, and otherwise 0.',
  },
  spool_queue_breaker_open: {
    type: 'gauge',
    labels: ['queue'],
    help: '1 if the queue’s breaker is open, and otherwise 0.',
  },
  spool_problems: {
    type: 'gauge',
    labels: ['kind', 'severity'],
    help: 'The number of current problems that need the attention of an operator.',
  },
  spool_schedules_late: {
    type: 'gauge',
    labels: [],
    help: 'The number of schedules whose next run is more than ten seconds overdue.',
  },
  spool_schema_version: {
    type: 'gauge',
    labels: [],
    help: 'The timestamp in the name of the newest migration that has been applied to the database.',
  },
  spool_queues_folded: {
    type: 'gauge',
    labels: [],
    help: 'The number of queues that are reported together under the queue name `(other)`, because you have more queues than `SPOOL_METRICS_QUEUES`.',
  },
  spool_queues_folded_in_trouble: {
    type: 'gauge',
    labels: ['trouble'],
    help: 'The number of queues in `(other)` that meet the condition of `SpoolQueueWithoutWorkers` with a task that is ready for five minutes (`no_workers`), or `SpoolDeadTasksRise` (`dead_tasks_rise`).',
  },
} as const;

/** The metrics that each replica reports about its own work. */
export const metricsOfReplica = {
  spool_tasks_enqueued_total: {
    type: 'counter',
    labels: ['queue'],
    help: 'The number of tasks that were enqueued.',
  },
  spool_tasks_dequeued_total: {
    type: 'counter',
    labels: ['queue'],
    help: 'The number of times that a task was given to a worker.',
  },
  spool_tasks_completed_total: {
    type: 'counter',
    labels: ['queue'],
    help: 'The number of tasks that were completed.',
  },
  spool_tasks_retried_total: {
    type: 'counter',
    labels: ['queue'],
    help: 'The number of failed attempts after which the task was scheduled for a retry.',
  },
  spool_tasks_died_total: {
    type: 'counter',
    labels: ['queue'],
    help: 'The number of tasks that died.',
  },
  spool_tasks_expired_total: {
    type: 'counter',
    labels: ['queue'],
    help: 'The number of tasks that died or were cancelled because they expired.',
  },
  spool_lease_lapses_total: {
    type: 'counter',
    labels: ['queue'],
    help: 'The number of attempts that failed because the lease expired or an operator took the task back.',
  },
  spool_attempts_refunded_total: {
    type: 'counter',
    labels: ['queue'],
    help: 'The number of failed attempts that did not count against their task, because the breaker refunded them.',
  },
  spool_thread_overtakes_total: {
    type: 'counter',
    labels: ['queue'],
    help: 'The number of attempts in which a task overtook an older task of its thread. When an attempt ends, Spool looks at the next task of the thread, and counts the attempt if that task was enqueued earlier.',
  },
  spool_task_wait_seconds: {
    type: 'histogram',
    labels: ['queue'],
    help: 'How long a task waited until a worker dequeued it.',
  },
  spool_task_run_seconds: {
    type: 'histogram',
    labels: ['queue'],
    help: 'The time from the dequeue of a task until the attempt ended.',
  },
  spool_push_duration_seconds: {
    type: 'histogram',
    labels: ['outcome'],
    help: 'The time that each push took. `outcome` is `completed`, `failed`, or `refused` if Spool did not allow the address.',
  },
  spool_request_duration_seconds: {
    type: 'histogram',
    labels: ['method', 'route', 'status'],
    help: 'The time from a request to its response. For a long poll, this includes the time spent waiting for a task.',
  },
  spool_transaction_duration_seconds: {
    type: 'histogram',
    labels: ['kind'],
    help: 'The time that each database transaction took, including its retries. `kind` says what the transaction was for.',
  },
  spool_transaction_callers: {
    type: 'histogram',
    labels: ['kind'],
    help: 'The number of calls that shared one database transaction.',
  },
  spool_transaction_retries_total: {
    type: 'counter',
    labels: ['trouble'],
    help: 'The number of times that Spool retried a transaction. `trouble` gives the cause, such as a deadlock, a lock timeout or a lost connection.',
  },
  spool_transactions_given_up_total: {
    type: 'counter',
    labels: ['trouble'],
    help: 'The number of transactions and reads that failed and that Spool did not retry again. The callers got status 503 or 500.',
  },
  spool_database_reachable: {
    type: 'gauge',
    labels: [],
    help: '1 if the replica’s last attempt to read metrics from the database succeeded, and otherwise 0.',
  },
  spool_database_stalled: {
    type: 'gauge',
    labels: [],
    help: '1 while the replica refuses writes because commits hang, and otherwise 0.',
  },
  spool_database_connections: {
    type: 'gauge',
    labels: ['pool', 'state'],
    help: 'The number of open database connections. `pool` is `main` or `urgent`, and `state` is `in_use` or `idle`.',
  },
  spool_database_connections_limit: {
    type: 'gauge',
    labels: ['pool'],
    help: 'The maximum number of connections in each pool.',
  },
  spool_database_connections_waited_for: {
    type: 'gauge',
    labels: ['pool'],
    help: 'The number of calls that are waiting for a free database connection.',
  },
  spool_follow_ups_total: {
    type: 'counter',
    labels: [],
    help: 'The number of follow-ups that were enqueued.',
  },
  spool_joins_closed_total: {
    type: 'counter',
    labels: [],
    help: 'The number of joins whose final task was enqueued.',
  },
  spool_bookmarked_queues: {
    type: 'gauge',
    labels: [],
    help: 'The number of queues for which the replica uses a bookmark, a position behind the rows that the database has not purged.',
  },
  spool_bookmarked_reads_total: {
    type: 'counter',
    labels: [],
    help: 'The number of searches for ready tasks that started at a bookmark.',
  },
  spool_dequeue_callers: {
    type: 'gauge',
    labels: [],
    help: 'The number of dequeue requests that are waiting for a task or being served.',
  },
  spool_event_streams: {
    type: 'gauge',
    labels: [],
    help: 'The number of open event streams.',
  },
  spool_job_duration_seconds: {
    type: 'histogram',
    labels: ['name'],
    help: 'The time that each run of a background job took. Most jobs run only while they have work.',
  },
  spool_job_failures_total: {
    type: 'counter',
    labels: ['name'],
    help: 'The number of runs of background jobs that failed.',
  },
  spool_operation_subjects_total: {
    type: 'counter',
    labels: ['action', 'result'],
    help: 'The number of tasks and threads that bulk operations have processed. `result` is `done`, `failed` or `undone`.',
  },
  spool_reconciliation_repairs_total: {
    type: 'counter',
    labels: ['kind'],
    help: 'The number of inconsistent database rows that Spool has found and repaired. This number should stay 0: each repair means a bug, or a change to the database from outside Spool.',
  },
  spool_refused_leases_total: {
    type: 'counter',
    labels: [],
    help: 'The number of times that the database refused a lease because the task or its thread already had a lease. This number should stay 0: each refusal means a bug, or a change to the database from outside Spool.',
  },
  spool_build_info: {
    type: 'gauge',
    labels: ['version', 'node'],
    help: 'Always 1. The labels give the versions of Spool and Node.js.',
  },
} as const;

export const declaredMetrics = { ...metricsOfInstallation, ...metricsOfReplica };

type Declared = typeof declaredMetrics;

/** The name of any metric, or of a metric of one type. */
export type MetricName<Type = string> = {
  [Name in keyof Declared]: Declared[Name]['type'] extends Type ? Name : never;
}[keyof Declared];

export type LabelOf<Name extends MetricName> = Declared[Name]['labels'][number];
