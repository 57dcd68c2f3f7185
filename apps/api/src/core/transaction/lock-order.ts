/**
 * To avoid deadlocks, every transaction locks tables in this order, and rows within a table by primary key. Unlisted
 * tables have no contention: their rows are new, or belong to a task or thread that the transaction has locked. The
 * same goes for the rows inserted when a task moves to `dead_tasks` or `finished_tasks`.
 *
 * There are two exceptions:
 * - A claim may lock `tasks` after `leases` (in an exchange), `breakers`, `rate_buckets` and `suspect_holders`. That is
 *   safe, because it skips locked tasks instead of waiting for them.
 * - Choosing a thread's head, or ending a superseded task, may lock another task of the locked thread after `leases`.
 *   Only a claim can hold that task's lock, and a claim never waits for a thread.
 *
 * A claim inserts its leases last. Nobody else locks those rows, but a gap lock would block the insert. READ COMMITTED
 * has such locks in one case: while a transaction is in an `INSERT … ON DUPLICATE KEY UPDATE`, MySQL turns its row locks
 * into gap locks wherever a page splits, in any table. An exchange that waited for a queue's limits in an upsert would
 * thus block the claim that holds them. So it waits in a `SELECT … FOR UPDATE`.
 *
 * An upsert still waits for a row of limits that has just been created, and in other tables, such as `threads` and
 * `suspect_holders`. Such a wait can end in a deadlock, after which the transaction runs again.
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
