import type { MigrationInterface, QueryRunner } from 'typeorm';

const addAwaited = 'ALTER TABLE tasks ADD COLUMN awaited TINYINT NOT NULL DEFAULT 0';

/** `record` is the ended task as JSON, without its payload and result. */
const createAwaitedEndings = `
CREATE TABLE IF NOT EXISTS awaited_endings (
  id         BIGINT NOT NULL,
  expires_at DATETIME(3) NOT NULL,
  record     MEDIUMTEXT NOT NULL,
  payload    MEDIUMTEXT NOT NULL,
  result     TEXT NULL,
  PRIMARY KEY (id),
  KEY awaited_endings_by_expiry (expires_at)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

/**
 * Stores a short-lived copy of an ended task if a caller is waiting for its outcome. The caller then gets the outcome
 * even if the queue does not retain the task.
 */
export class CreateAwaitedEndings1764753000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateAwaitedEndings1764753000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createAwaitedEndings);
    if (!(await runner.hasColumn('tasks', 'awaited'))) await runner.query(addAwaited);
  }
}
