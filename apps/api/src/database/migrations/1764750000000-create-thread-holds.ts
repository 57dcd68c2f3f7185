import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * One row for each thread that is on hold. The hold remains even if the thread's row in `threads` is deleted.
 * `queue_id` is the queue under which the hold is listed, or 0 for none.
 */
const createThreadHolds = `
CREATE TABLE IF NOT EXISTS thread_holds (
  thread_key     BINARY(16) NOT NULL,
  thread_id      VARBINARY(255) NOT NULL,
  scope_queue_id INT UNSIGNED NOT NULL,
  queue_id       INT UNSIGNED NOT NULL,
  reason         VARCHAR(500) NOT NULL,
  held_by        VARBINARY(420) NOT NULL,
  held_at        DATETIME(3) NOT NULL,
  expires_at     DATETIME(3) NULL,
  dead_task_id   BIGINT NULL,
  error_group    BINARY(8) NULL,
  PRIMARY KEY (thread_key),
  KEY thread_holds_by_age (held_at, thread_key),
  KEY thread_holds_by_queue (queue_id, held_at, dead_task_id),
  KEY thread_holds_by_expiry (expires_at)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

/**
 * Creates the table of thread holds. Also adds `threads.pinned`, which says that the thread's first task stays first,
 * whatever its scheduled time (ADR 38).
 */
export class CreateThreadHolds1764750000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateThreadHolds1764750000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createThreadHolds);
    if (!(await runner.hasColumn('threads', 'pinned')))
      await runner.query('ALTER TABLE threads ADD COLUMN pinned TINYINT NOT NULL DEFAULT 0');
  }
}
