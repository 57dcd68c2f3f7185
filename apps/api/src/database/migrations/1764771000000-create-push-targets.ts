import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Push secrets have their own table, so that a queue's configuration can be shown and audited without redaction. */
const createPushTargets = `
CREATE TABLE IF NOT EXISTS push_targets (
  queue_id        INT UNSIGNED NOT NULL,
  url             TEXT NOT NULL,
  headers         MEDIUMTEXT NOT NULL,
  secret          VARCHAR(100) NOT NULL,
  previous_secret VARCHAR(100) NULL,
  previous_until  DATETIME(3) NULL,
  refusal         TEXT NULL,
  refused_since   DATETIME(3) NULL,
  refused_at      DATETIME(3) NULL,
  PRIMARY KEY (queue_id)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin`;

/**
 * Creates the table for push delivery. The schema floor, which locks out older replicas, is raised only when a queue
 * first uses push.
 */
export class CreatePushTargets1764771000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'CreatePushTargets1764771000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(createPushTargets);
  }
}
