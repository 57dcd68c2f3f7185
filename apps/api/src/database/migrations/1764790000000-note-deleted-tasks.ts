import type { MigrationInterface, QueryRunner } from 'typeorm';

const createDeletedTasks = `
CREATE TABLE IF NOT EXISTS deleted_tasks (
  task_id    BIGINT NOT NULL,
  queue_id   INT UNSIGNED NOT NULL,
  deleted_at DATETIME(3) NOT NULL,
  PRIMARY KEY (task_id),
  KEY deleted_tasks_by_age (deleted_at),
  KEY deleted_tasks_by_queue (queue_id, deleted_at)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

/** What keeps the text of a deleted task from being written again (R8). Older replicas ignore it. */
export class NoteDeletedTasks1764790000000 implements MigrationInterface {
  readonly name = 'NoteDeletedTasks1764790000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createDeletedTasks);
    if (!(await runner.hasColumn('recent_attempts', 'erased_at')))
      await runner.query('ALTER TABLE recent_attempts ADD COLUMN erased_at DATETIME(3) NULL');
  }

  async down(runner: QueryRunner): Promise<void> {
    if (await runner.hasColumn('recent_attempts', 'erased_at'))
      await runner.query('ALTER TABLE recent_attempts DROP COLUMN erased_at');
    await runner.query('DROP TABLE IF EXISTS deleted_tasks');
  }
}
