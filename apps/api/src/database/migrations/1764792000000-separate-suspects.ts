import type { MigrationInterface, QueryRunner } from 'typeorm';

const createSuspectHolders = `
CREATE TABLE IF NOT EXISTS suspect_holders (
  worker_id VARBINARY(400) NOT NULL,
  task_id   BIGINT NOT NULL,
  locked_at DATETIME(3) NOT NULL,
  PRIMARY KEY (worker_id)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

/**
 * Lets claims keep suspects apart, which are tasks that are suspected of crashing workers (R33). Older replicas hand
 * them out like any other task, so the schema floor is not raised.
 */
export class SeparateSuspects1764792000000 implements MigrationInterface {
  readonly name = 'SeparateSuspects1764792000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createSuspectHolders);
    if (!(await runner.hasColumn('tasks', 'lapses')))
      await runner.query('ALTER TABLE tasks ADD COLUMN lapses TINYINT UNSIGNED NOT NULL DEFAULT 0');
  }

  async down(runner: QueryRunner): Promise<void> {
    if (await runner.hasColumn('tasks', 'lapses')) await runner.query('ALTER TABLE tasks DROP COLUMN lapses');
    await runner.query('DROP TABLE IF EXISTS suspect_holders');
  }
}
