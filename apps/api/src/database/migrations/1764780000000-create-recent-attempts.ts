import type { MigrationInterface, QueryRunner } from 'typeorm';

const createRecentAttempts = `
CREATE TABLE IF NOT EXISTS recent_attempts (
  queue_id          INT UNSIGNED NOT NULL,
  last_completed_at DATETIME(3) NULL,
  failures          TEXT NULL,
  responses         TEXT NULL,
  PRIMARY KEY (queue_id)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

/** Records how the latest attempts of each queue ended. Older replicas can keep running; they just record nothing. */
export class CreateRecentAttempts1764780000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreateRecentAttempts1764780000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createRecentAttempts);
  }
}
