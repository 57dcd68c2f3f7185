import type { MigrationInterface, QueryRunner } from 'typeorm';

const createSuspectHolders = `
CREATE TABLE IF NOT EXISTS suspect_holders (
  worker_id VARBINARY(400) NOT NULL,
  task_id   BIGINT NOT NULL,
  locked_at DATETIME(3) NOT NULL,
  PRIMARY KEY (worker_id)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

/**
 * Adds what claims need to give suspects to separate workers. A suspect is a task that may be crashing its workers
 * (R33). Older replicas can keep running; they just hand out suspects like any other task.
 */
export class SeparateSuspects1764792000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'SeparateSuspects1764792000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createSuspectHolders);
    if (!(await runner.hasColumn('tasks', 'lapses')))
      await runner.query('ALTER TABLE tasks ADD COLUMN lapses TINYINT UNSIGNED NOT NULL DEFAULT 0');
  }
}
