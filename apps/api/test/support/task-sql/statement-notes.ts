/** What the page "The SQL of a task" says about each statement. */
export interface StatementNote {
  readonly name: string;
  /** The source of the statement, below `apps/api/src`. */
  readonly file: string;
  /** Matches this statement and no other. */
  readonly pattern: RegExp;
  /** What the statement locks, why, and the number of the rule that needs it. */
  readonly sentence: string;
}

export const statementNotes: readonly StatementNote[] = [
  {
    name: 'share-queue',
    file: 'store/queues/queues.ts',
    pattern: /WHERE q\.id IN \(\?\) LOCK IN SHARE MODE$/,
    sentence: 'Takes a shared lock on the queue, so that no deletion can lose the new task (R13).',
  },
  {
    name: 'open-thread',
    file: 'store/threads/threads.ts',
    pattern: /^INSERT INTO threads .* UPDATE size = size$/,
    sentence: 'Creates or locks the thread, so that one transaction at a time decides its order (R2, R10).',
  },
  {
    name: 'read-thread',
    file: 'store/threads/threads.ts',
    pattern: / AS member_id,/,
    sentence: 'Reads the thread, its head and the clock, to place the new task in order (R3, R4).',
  },
  {
    name: 'insert-task',
    file: 'store/tasks/task-inserts.ts',
    pattern: /^INSERT INTO tasks .* payload_bytes\) VALUES \?$/,
    sentence: 'Inserts the task, with a `ready_at` only if it may run next (R2).',
  },
  {
    name: 'mark-ids',
    file: 'database/server/commit-markers.ts',
    pattern: /^INSERT INTO transaction_marks \(mark, made_at, first_id,/,
    sentence:
      "Inserts a marker, from which Spool learns the outcome and the generated id if the commit's response is lost (R13).",
  },
  {
    name: 'update-thread',
    file: 'store/threads/threads.ts',
    pattern: /^INSERT INTO threads .* UPDATE front_task_id = /,
    sentence: "Stores the locked thread's head and size (R2).",
  },
  {
    name: 'count',
    file: 'store/queues/counters.ts',
    pattern: /^INSERT INTO counters /,
    sentence:
      "Locks and updates one of the queue's 256 rows of task counts, so that transactions seldom share one.",
  },
  {
    name: 'check-writable',
    file: 'database/server/commit-markers.ts',
    pattern: /^UPDATE transaction_marks /,
    sentence: 'Touches no row, but fails on a read-only server, whose commits a failover would lose (R34).',
  },
  {
    name: 'lock-ready',
    file: 'store/claim/ready-steps.ts',
    pattern: / AS entry_id,/,
    sentence:
      'Finds the most urgent ready tasks without locks (R20), then locks them by primary key, skipping locked ones (R1).',
  },
  {
    name: 'read-queue-now',
    file: 'store/queues/queues.ts',
    pattern: /AS now FROM queues q WHERE/,
    sentence: "Reads the queue's settings and pause (R14), and the clock that decides all times (R15).",
  },
  {
    name: 'take-task',
    file: 'store/claim/ready-index.ts',
    pattern: /t\.attempt = t\.attempt \+ 1 WHERE/,
    sentence: 'Hides the locked task from other claims (R1), and counts the attempt (R11).',
  },
  {
    name: 'insert-lease',
    file: 'store/leases/leases.ts',
    pattern: /^INSERT INTO leases .* VALUES \?$/,
    sentence:
      'Inserts the lease, whose primary key is the thread, so the database refuses a second running task (R1).',
  },
  {
    name: 'locate-task',
    file: 'store/tasks/tasks.ts',
    pattern: / t\.id, t\.queue_id, t\.thread_key FROM tasks /,
    sentence: "Reads the key of the task's lease (R12).",
  },
  {
    name: 'try-lease',
    file: 'store/leases/leases.ts',
    pattern: /FROM leases .* FOR UPDATE SKIP LOCKED$/,
    sentence: "Locks the lease without waiting, to check the worker's token (R12).",
  },
  {
    name: 'read-queue',
    file: 'store/queues/queues.ts',
    pattern: /`updatedAtMs` FROM queues q WHERE q\.id IN \(\?\)$/,
    sentence: 'Reads the queue, here for its time limits (R7).',
  },
  {
    name: 'read-clock',
    file: 'store/sql/clock.ts',
    pattern: /^SELECT NOW\(3\) AS now$/,
    sentence: 'Reads the clock (R15).',
  },
  {
    name: 'extend-lease',
    file: 'store/leases/leases.ts',
    pattern: / SET l\.expires_at = j\.expires,/,
    sentence: "Postpones the locked lease's expiry (R7).",
  },
  {
    name: 'mark',
    file: 'database/server/commit-markers.ts',
    pattern: /^INSERT INTO transaction_marks \(mark, made_at, queue_ids\) VALUES \(\?, IF/,
    sentence: 'Inserts a marker that proves the commit (R13), and fails on a read-only server (R34).',
  },
  {
    name: 'lock-thread',
    file: 'store/threads/threads.ts',
    pattern: /FROM threads .* FOR UPDATE$/,
    sentence: 'Locks the thread and any hold on it, so that one transaction chooses the next head (R2, R22).',
  },
  {
    name: 'lock-task',
    file: 'store/tasks/tasks.ts',
    pattern: /FROM tasks t FORCE INDEX \(PRIMARY\) WHERE t\.id IN \(\?\) FOR UPDATE$/,
    sentence: 'Locks the task, so that it gets only one outcome (R13).',
  },
  {
    name: 'lock-next',
    file: 'store/threads/earliest-members.ts',
    pattern: /t\.thread_key FROM tasks t FORCE INDEX \(tasks_line\)/,
    sentence: "Locks the thread's next task, if any, and its entry in `tasks_line` (R2).",
  },
  {
    name: 'lock-lease',
    file: 'store/leases/leases.ts',
    pattern: /FROM leases .* FOR UPDATE$/,
    sentence: "Locks the lease, to check the worker's token (R12) or the expiry (R7).",
  },
  {
    name: 'insert-finished',
    file: 'store/tasks/finished-tasks.ts',
    pattern: /^INSERT INTO finished_tasks .* STRAIGHT_JOIN leases /,
    sentence: 'Copies the locked task into the history (R13).',
  },
  {
    name: 'delete-task',
    file: 'store/tasks/tasks.ts',
    pattern: /^DELETE FROM tasks /,
    sentence: 'Deletes the locked task, which is now in another table (R13).',
  },
  {
    name: 'delete-lease',
    file: 'store/leases/leases.ts',
    pattern: /^DELETE FROM leases /,
    sentence: 'Deletes the locked lease, which frees the thread (R1).',
  },
  {
    name: 'promote',
    file: 'store/threads/threads.ts',
    pattern: /h\.front_task_id = t\.id,/,
    sentence: "Makes the locked next task ready, as the locked thread's head (R2).",
  },
  {
    name: 'find-lapsed',
    file: 'store/leases/leases.ts',
    pattern: /\(leases_by_expiry\)/,
    sentence: 'Finds expired leases (R7).',
  },
  {
    name: 'probe',
    file: 'database/server/commit-markers.ts',
    pattern: /^INSERT INTO transaction_marks \(mark, made_at, queue_ids\) VALUES \(\?, NOW/,
    sentence: 'Inserts a marker to test commits, because an outage must not end leases (R7).',
  },
  {
    name: 'count-lapse',
    file: 'store/claim/suspects.ts',
    pattern: / SET t\.lapses = /,
    sentence: "Counts the locked task's lapses, to isolate tasks that crash workers (R33).",
  },
  {
    name: 'insert-failure',
    file: 'store/tasks/failed-attempts.ts',
    pattern: /^INSERT INTO failed_attempts /,
    sentence: 'Inserts the failed attempt (R7).',
  },
  {
    name: 'reschedule',
    file: 'store/tasks/tasks.ts',
    pattern: / SET t\.scheduled_at = j\.scheduled,/,
    sentence: "Schedules the locked task's retry (R5).",
  },
  {
    name: 'find-holders',
    file: 'store/claim/suspects.ts',
    pattern: / FROM suspect_holders /,
    sentence: 'Finds outdated records of that isolation.',
  },
  {
    name: 'insert-dead',
    file: 'store/dead-tasks/dead-tasks.ts',
    pattern: /^INSERT INTO dead_tasks /,
    sentence: 'Copies the locked task into the dead letter queue (R6).',
  },
  {
    name: 'insert-event',
    file: 'store/threads/task-events.ts',
    pattern: /^INSERT INTO task_events .* STRAIGHT_JOIN tasks /,
    sentence: 'Adds the death to the history of the thread (R35).',
  },
  {
    name: 'ensure-event',
    file: 'store/threads/task-events.ts',
    pattern: /^INSERT INTO task_events .* STRAIGHT_JOIN dead_tasks /,
    sentence: 'Adds the death to the history, if an earlier release has not (R35).',
  },
  {
    name: 'insert-restart-event',
    file: 'store/threads/task-events.ts',
    pattern: /^INSERT INTO task_events .* STRAIGHT_JOIN task_events /,
    sentence: 'Links that death to its restart (R35).',
  },
  {
    name: 'note-death',
    file: 'store/dead-tasks/error-group-changes.ts',
    pattern: /^INSERT INTO error_group_changes .* d\.died_at, 1,/,
    sentence: 'Inserts a note for the counts of errors.',
  },
  {
    name: 'delete-thread',
    file: 'store/threads/threads.ts',
    pattern: /^DELETE FROM threads /,
    sentence: 'Deletes the locked thread, which is empty (R10).',
  },
  {
    name: 'read-dead',
    file: 'store/dead-tasks/dead-tasks.ts',
    pattern: /^SELECT d\.id, d\.queue_id FROM .* ON d\.id = j\.id$/,
    sentence: "Finds the task's queue, which is locked first.",
  },
  {
    name: 'read-first-run',
    file: 'store/dead-tasks/first-runs.ts',
    pattern: / AS first_token FROM /,
    sentence: 'Reads which task ran first, to restart several in order (R29).',
  },
  {
    name: 'lock-dead',
    file: 'store/dead-tasks/dead-tasks.ts',
    pattern: /^SELECT d\.id, d\.queue_id, .* FOR UPDATE$/,
    sentence: 'Locks the dead task, so that it restarts once (R9).',
  },
  {
    name: 'read-payload',
    file: 'store/tasks/payloads.ts',
    pattern: /^SELECT t\.id, IF\(t\.payload = ''/,
    sentence: 'Reads the payload for the copy (R9).',
  },
  {
    name: 'insert-copy',
    file: 'store/tasks/task-inserts.ts',
    pattern: /^INSERT INTO tasks .* lane\) VALUES \?$/,
    sentence: 'Inserts the copy with a new id (R9).',
  },
  {
    name: 'insert-restarted',
    file: 'store/tasks/finished-tasks.ts',
    pattern: /^INSERT INTO finished_tasks .* STRAIGHT_JOIN dead_tasks /,
    sentence: 'Inserts a record that names the copy (R13).',
  },
  {
    name: 'note-removal',
    file: 'store/dead-tasks/error-group-changes.ts',
    pattern: /^INSERT INTO error_group_changes .* d\.died_at, -1,/,
    sentence: 'Inserts a note that lowers the counts of errors.',
  },
  {
    name: 'delete-dead',
    file: 'store/dead-tasks/dead-tasks.ts',
    pattern: /^DELETE d FROM .* dead_tasks /,
    sentence: 'Deletes the locked dead task (R9).',
  },
  {
    name: 'audit',
    file: 'store/access/audit-log.ts',
    pattern: /^INSERT INTO audit_log /,
    sentence: 'Inserts who restarted the task.',
  },
  {
    name: 'any-ready',
    file: 'store/claim/ready-index.ts',
    pattern: /^SELECT queue_id FROM tasks /,
    sentence: 'Checks that no ready task has to go first (R20).',
  },
  {
    name: 'insert-new-lease',
    file: 'store/leases/leases.ts',
    pattern: /^INSERT INTO leases .*LAST_INSERT_ID\(\)/,
    sentence: "Inserts the new task's lease, one per thread (R1).",
  },
  {
    name: 'lock-whole-next',
    file: 'store/threads/earliest-members.ts',
    pattern: /AS payload FROM tasks t FORCE INDEX \(tasks_line\)/,
    sentence: "Locks the thread's next task, and reads it for this worker (R2).",
  },
];
