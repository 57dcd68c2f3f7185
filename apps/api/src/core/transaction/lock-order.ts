/**
 * To avoid deadlocks, every transaction locks tables in this order, and rows within a table by primary key. Unlisted
 * tables have no contention: their rows are new, or belong to a task or thread that the transaction has locked. The
 * same goes for the rows inserted when a task moves to `dead_tasks` or `finished_tasks`.
 *
 * There are two exceptions:
 * - A claim may lock `tasks` after `leases` (in an exchange), `breakers`, `rate_buckets` and `suspect_holders`. That is
 *   safe, because it skips locked tasks instead of waiting for them.
 * - Choosing a thread's head may lock another task of the locked thread after `leases`. Only a claim can hold that
 *   task's lock, and a claim never waits for a thread.
 */
export const lockOrder = [
  'primary_server',
  'idempotency_keys',
  'operations',
  'schedules',
  'queues',
  'push_targets',
  'schema_floor',
  'overrides',
  'alert_channels',
  'alert_silences',
  'dedup_keys',
  'dead_tasks',
  'joins',
  'threads',
  'tasks',
  'leases',
  'breakers',
  'finished_tasks',
  'operation_tasks',
  'operation_creations',
  'error_group_folds',
  'error_groups',
  'change_marks',
  'rate_buckets',
  'suspect_holders',
  'lanes',
  'join_counts',
  'counters',
  'operation_counts',
  'recent_attempts',
  'slow_queues',
] as const;
